package io.github.etcdbootstrap.core.text;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Why a TLS handshake has failed, as far as the libraries' messages tell. */
public enum TlsFault {
  /** Java's words, then Netty's. */
  NO_TLS("it does not use TLS", "unrecognized SSL message|not an SSL/TLS record"),
  VALIDITY("its certificate is not valid at this machine's time", "validity check failed"),
  OTHER_CA(
      "its certificate is from a CA that is not trusted here",
      "does not chain|unable to find valid certification path|signature check failed|Signature does not match");

  private final String words;
  private final Pattern said;

  TlsFault(String words, String said) {
    this.words = words;
    this.said = Pattern.compile(said);
  }

  /** Returns the fault behind a failure or one of its causes. */
  public static Optional<TlsFault> of(Throwable failure) {
    Optional<TlsFault> fault = in(String.valueOf(failure.getMessage()));
    return fault.isPresent() || failure.getCause() == null ? fault : of(failure.getCause());
  }

  /** Returns the fault that the message of a library names. */
  static Optional<TlsFault> in(String message) {
    return Stream.of(values()).filter(fault -> fault.said.matcher(message).find()).findFirst();
  }

  String words() {
    return words;
  }
}
