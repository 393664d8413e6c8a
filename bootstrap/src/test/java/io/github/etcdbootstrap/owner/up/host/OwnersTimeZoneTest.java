package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnersTimeZoneTest {
  @ParameterizedTest
  @CsvSource({"480, UTC-8:00, true", "-210, UTC+3:30, true", "0, UTC-0:00, false"})
  void isWrittenAsTheVariableTz(int minutes, String text, boolean isNeeded) {
    OwnersTimeZone zone = new OwnersTimeZone(Duration.ofMinutes(minutes));
    assertThat(zone.file().content().text()).isEqualTo(text + "\n");
    assertThat(zone.isMissingOn(ModelFleets.bare().pi(1).reached())).isEqualTo(isNeeded);
  }
}
