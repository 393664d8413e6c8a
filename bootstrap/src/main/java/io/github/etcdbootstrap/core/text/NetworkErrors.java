package io.github.etcdbootstrap.core.text;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Explains network errors in words that do not need knowledge of Java. */
public final class NetworkErrors {
  private static final int LONGEST = 300;

  private static final Pattern CLASS_NAME =
      Pattern.compile("\\b(?:[a-z]\\w*\\.)+[\\w$]*(?:Exception|Error)\\b(?:: )?");

  private NetworkErrors() {}

  /**
   * Returns whether the other side's certificate is why a connection has failed, since its CA is
   * unknown.
   */
  public static boolean isOtherCa(String described) {
    return described.contains(TlsFault.OTHER_CA.words());
  }

  /** Returns the message of a library without the names of its classes. */
  public static String inPlainWords(String message) {
    return TlsFault.in(message)
        .map(TlsFault::words)
        .orElseGet(
            () ->
                CLASS_NAME
                    .matcher(message)
                    .replaceAll("")
                    .replace(" (connect failed)", "")
                    .replaceFirst("\\s*Channel Pipeline: .*", ""));
  }

  /**
   * Puts the clock before the usual remedy for a download, if a certificate's dates were refused.
   */
  public static String remedy(List<IOException> failures, String usual) {
    boolean mayBeClock =
        failures.stream().map(TlsFault::of).anyMatch(Optional.of(TlsFault.VALIDITY)::equals);
    return mayBeClock
        ? "check this machine's clock with `date`. If it is wrong, set it (on Alpine: setup-ntp chrony), then run again; otherwise "
            + usual
        : usual;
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
      return TlsFault.of(failure).equals(Optional.of(TlsFault.NO_TLS))
          ? message
          : "TLS: " + message;
    }
    return failure instanceof FileNotFoundException ? "cannot be read: " + message : message;
  }
}
