package io.github.etcdbootstrap.core.text;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Explains network errors in words that do not need knowledge of Java. */
public final class NetworkErrors {
  private static final int LONGEST = 300;

  private NetworkErrors() {}

  /** Returns the URI without its user name and password. */
  public static URI withoutLogin(URI uri) {
    return URI.create(uri.toString().replaceFirst("//[^/]*@", "//"));
  }

  /** Explains why a connection failed. */
  public static String describe(IOException failure) {
    String said = failure.getMessage() == null ? failure.toString() : failure.getMessage();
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
