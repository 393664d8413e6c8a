package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Terminal;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchScreenTest {
  @Test
  void aFrameFitsAWindowOfAnySize() {
    List<String> lines =
        List.of("Failure: x-k3s-m-3 does not answer.", "", "one", "two", "three", "four");

    String frame = WatchScreen.frame(lines, "12:00", new Terminal(30, 5));

    assertThat(frame.replaceAll("\u001b\\[\\d?[A-Z]", "").split("\r\n"))
        .containsExactly(
            "Failure: x-k3s-m-3 does not", "answer.", "one", "two", "12:00  (2 more rows: status)");
  }
}
