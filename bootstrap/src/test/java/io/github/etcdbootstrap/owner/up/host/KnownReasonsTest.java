package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownReasonsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "WARNING: updating and opening http://m/vendor: UNTRUSTED signature; ERROR: unable to select packages|/etc/apk/keys",
        "ERROR: Unable to lock database: temporary error (try again later)|the other apk",
        "error:0A000086:SSL routines::certificate verify failed|the clock",
        "ERROR: Failed to create usr/lib/jvm/x: No space left on device|make room"
      })
  void theRemedyFitsTheReason(String said, String remedy) {
    assertThat(KnownReasons.remedy(said).orElseThrow()).contains(remedy).doesNotContain("Internet");
  }

  @Test
  void guessesNothing() {
    assertThat(KnownReasons.remedy("exit code 7")).isEmpty();
  }
}
