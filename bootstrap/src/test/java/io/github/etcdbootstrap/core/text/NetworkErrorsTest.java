package io.github.etcdbootstrap.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class NetworkErrorsTest {
  @Test
  void aCertificateThatIsNotValidYetNamesTheClock() {
    IOException refused =
        new SSLHandshakeException(
            "(bad_certificate) PKIX path validation failed: validity check failed");
    IOException wrapped = new IOException(NetworkErrors.describe(refused), refused);

    assertThat(NetworkErrors.describe(wrapped))
        .isEqualTo("TLS: its certificate is not valid at this machine's time");
    assertThat(NetworkErrors.remedy(List.of(new IOException("reset"), wrapped), "do this"))
        .startsWith("check this machine's clock")
        .endsWith("otherwise do this");
    assertThat(NetworkErrors.remedy(List.of(new IOException("reset")), "do this"))
        .isEqualTo("do this");
  }
}
