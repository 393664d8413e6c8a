package io.github.etcdbootstrap.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.SystemNote;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UpdateReminderTest {
  private static String words(String value) {
    return new UpdateReminder(List.of(SystemNote.read("pi", value)), LocalDate.parse("2026-12-31"))
        .findings(false, note -> true).stream()
            .map(Finding::toString)
            .collect(Collectors.joining());
  }

  @Test
  void namesWhatIsToBeDone() {
    assertThat(words("2026-12-01 current")).isEmpty();
    assertThat(words("2026-11-30 current"))
        .isEqualTo(
            "note: Alpine "
                + Phrases.HAS_NOT_BEEN_UPDATED_ON
                + " pi since 2026-11-30\n  do: etcd-bootstrap host update");
    assertThat(words("2026-10-31 current"))
        .startsWith("warning: Alpine " + Phrases.HAS_NOT_BEEN_UPDATED_ON);
    assertThat(words("2026-12-30 outdated"))
        .startsWith("note: pi needs a restart to use the updated packages\n");
    assertThat(words("2026-12-30 updating 3.23"))
        .isEqualTo("warning: An update or restart was interrupted on pi\n  do: etcd-bootstrap up");
    assertThat(words("2026-12-30 awaiting-card"))
        .isEqualTo(
            "warning: pi was switched off for a new card\n  do: once that is in: etcd-bootstrap up");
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
