package io.github.etcdbootstrap.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitTimeTest {
  @ParameterizedTest
  @CsvSource({
    "PT5M, (1:05 of 5:00 min)",
    "PT150M, (1:05 of 150:00 min)",
    "P1D, (1:05 min of 24 h)"
  })
  void theTimeAdvancesAndTheTimeoutStays(Duration timeout, String shown) {
    assertThat(WaitTime.advance("copying" + WaitTime.of(timeout), Duration.ofSeconds(65)))
        .isEqualTo("copying " + shown);
  }
}
