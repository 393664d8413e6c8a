package io.github.etcdbootstrap.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.message.Message.Kind;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageStreamTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private void print(boolean isJson) {
    MessageStream stream = new MessageStream(out, isJson);
    stream.println("waiting");
    stream.print(Kind.PROBLEM, "error: no\n  do: \"this\" → that\n");
    stream.printAsIs("{}\n");
  }

  @Test
  void printsTextForPeople() {
    print(false);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("waiting\nerror: no\n  do: \"this\" → that\n{}\n");
  }

  @Test
  void printsOneLineOfJsonForEachMessageIfUpReadsThem() {
    print(true);
    assertThat(
            out.toString(StandardCharsets.UTF_8).lines().map(Message::read).flatMap(List::stream))
        .containsExactly(
            new Message(Kind.PROGRESS, "waiting\n"),
            new Message(Kind.PROBLEM, "error: no\n  do: \"this\" → that\n"),
            new Message(Kind.RESULT, "{}\n"));
  }

  @Test
  void aRemedyKeepsItsCommandAndItsHost() {
    MessageStream stream = new MessageStream(out, true);
    stream.print(Kind.PROBLEM, Remedy.here("  do: on the card: ", "poweroff"));
    stream.print(Kind.PROBLEM, Remedy.on("b", "  do: over there: ", "etcd-bootstrap restore"));
    stream.print(Kind.PROBLEM, "  do: rm /words/decide/nothing");

    assertThat(
            out.toString(StandardCharsets.UTF_8).lines().map(Message::read).flatMap(List::stream))
        .extracting(Message::command)
        .containsExactly(
            Optional.of(new Remedy.HostCommand("poweroff", Optional.empty())),
            Optional.of(new Remedy.HostCommand("etcd-bootstrap restore", Optional.of("b"))),
            Optional.empty());
  }

  /** The shell may print something too, and an older program prints text. */
  @Test
  void readsAnythingElseAsText() {
    for (String line : new String[] {"Welcome!", "", "{}", "{\"kind\":\"x\",\"text\":\"\"}", "{"}) {
      assertThat(Message.read(line)).containsExactly(new Message(Kind.OTHER, line + "\n"));
    }
    assertThat(Message.areJson(Map.of())).isFalse();
    assertThat(Message.areJson(Map.of("ETCD_BOOTSTRAP_MESSAGES", "json"))).isTrue();
  }
}
