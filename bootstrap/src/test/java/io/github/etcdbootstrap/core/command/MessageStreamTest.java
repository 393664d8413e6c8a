package io.github.etcdbootstrap.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.message.Message.Kind;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageStreamTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private void print(boolean isJson) {
    MessageStream stream = new MessageStream(out, isJson);
    stream.println("waiting");
    stream.print(
        Kind.PROBLEM, Remedy.of("error: no\n  do: \"this\" → that\n"), RemedyPrinter.PLAIN);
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
  void aRemedyKeepsItsCommandsPlacesAndConditions() {
    MessageStream stream = new MessageStream(out, true);
    List<Remedy> remedies =
        List.of(
            Remedy.when("if it hangs: ", Remedy.shell("poweroff")),
            Remedy.on("b", "restore"),
            Remedy.of("  do: rm /words/decide/nothing"));
    remedies.forEach(remedy -> stream.print(Kind.PROBLEM, remedy, RemedyPrinter.PLAIN));

    assertThat(
            out.toString(StandardCharsets.UTF_8).lines().map(Message::read).flatMap(List::stream))
        .extracting(Message::text)
        .isEqualTo(remedies);
  }

  @Test
  void anOlderUpFindsTheFieldsThatItKnows() {
    new MessageStream(out, true)
        .print(Kind.PROBLEM, Remedy.on("b", "restore"), RemedyPrinter.PLAIN);

    assertThat(Json.readFlat("a message", out.toString(StandardCharsets.UTF_8)))
        .containsEntry("text", "on b: etcd-bootstrap restore")
        .containsEntry("command", "etcd-bootstrap restore")
        .containsEntry("member", "b");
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
