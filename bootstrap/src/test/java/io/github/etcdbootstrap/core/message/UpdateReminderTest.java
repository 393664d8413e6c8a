package io.github.etcdbootstrap.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.SystemNote;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpdateReminderTest {
  private static String words(String value) {
    return new UpdateReminder(
            List.of(SystemNote.read("pi", value)), LocalDate.parse("2026-12-31"), "up")
        .words();
  }

  @Test
  void namesWhatIsToBeDone() {
    assertThat(words("2026-12-01 current")).isEmpty();
    assertThat(words("2026-11-30 current"))
        .isEqualTo("Alpine has had no updates on pi since 2026-11-30. To get them: host update\n");
    assertThat(words("2026-12-30 outdated"))
        .isEqualTo("pi runs older programs than are installed. To restart it: host update\n");
    assertThat(words("2026-12-30 updating 3.23"))
        .isEqualTo("An update or restart was interrupted on pi. To finish it: up\n");
    assertThat(words("2026-12-30 awaiting-card"))
        .isEqualTo("pi was switched off for a new card. Once that is in: up\n");
  }

  @Test
  void readsItsOwnValuesAndIgnoresOthers() {
    for (String value :
        List.of(
            "2026-12-30 updating 3.23",
            "unknown closed",
            "unknown awaiting-card",
            "2026-12-30 current")) {
      assertThat(SystemNote.read("pi", value).value()).isEqualTo(value);
    }
    assertThat(SystemNote.read("pi", "")).isEqualTo(SystemNote.of("pi"));
    assertThat(SystemNote.read("pi", "x y z")).isEqualTo(SystemNote.of("pi"));
  }
}
