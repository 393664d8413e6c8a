package io.github.etcdbootstrap.core.text;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Explains network errors in words that do not need knowledge of Java. */
public final class NetworkErrors {
  private static final int LONGEST = 300;

  private static final String OTHER_CA = "its certificate is from a CA that is not trusted here";
  private static final Pattern UNKNOWN_ISSUER =
      Pattern.compile(
          "does not chain|unable to find valid certification path|signature check failed|Signature does not match");
  private static final Pattern CLASS_NAME =
      Pattern.compile("\\b(?:[a-z]\\w*\\.)+[\\w$]*(?:Exception|Error)\\b(?:: )?");

  private NetworkErrors() {}

  /**
   * Returns whether the other side's certificate is why a connection has failed, since its CA is
   * unknown.
   */
  public static boolean isOtherCa(String described) {
    return described.contains(OTHER_CA);
  }

  /** Returns the message of a library without the names of its classes. */
  public static String inPlainWords(String message) {
    if (UNKNOWN_ISSUER.matcher(message).find()) {
      return OTHER_CA;
    }
    return CLASS_NAME.matcher(message).replaceAll("");
  }

  /** Returns the URI without its user name and password. */
  public static URI withoutLogin(URI uri) {
    return URI.create(uri.toString().replaceFirst("//[^/]*@", "//"));
  }

  /** Explains why a connection failed. */
  public static String describe(IOException failure) {
    String said =
        failure.getMessage() == null
            ? "the transfer broke off"
            : inPlainWords(failure.getMessage());
    String message = SafeText.text(said, LONGEST);
    if (failure instanceof UnknownHostException) {
      return "the name " + message.replaceAll(":.*", "") + " does not resolve";
    } else if (failure instanceof SocketTimeoutException) {
      return message.startsWith("too slow") ? "it is " + message : "no answer in time";
    } else if (failure instanceof ConnectException || failure instanceof NoRouteToHostException) {
      return "no connection: " + message;
    } else if (failure instanceof SSLException) {
      return "TLS: " + message;
    }
    return failure instanceof FileNotFoundException ? "cannot be read: " + message : message;
  }
}
