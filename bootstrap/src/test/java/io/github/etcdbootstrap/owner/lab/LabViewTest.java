package io.github.etcdbootstrap.owner.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.owner.lab.LabView.Row;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@Needs(Needs.LINUX)
class LabViewTest {
  private static final Row LEADER = up(1, "leader", "20 kB");
  private static final Row FOLLOWER = up(2, "follower", "20 kB");
  private static final Row DOWN = down();

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private static Row up(int number, String state, String size) {
    return new Row(member(number), state, List.of(number + " " + state + " " + size));
  }

  private static Row down() {
    FakeHost host = new FakeHost("lab-2", member(2).address());
    host.makeFolder(Layout.LOGS, Ownership.root(0755));
    host.write(new NodeFile(Layout.SERVICE_LOG, Content.of("fatal: no\n"), Ownership.root(0644)));
    return Row.of(member(2), Optional.empty(), host);
  }

  private static Member member(int number) {
    return new Member(new MemberName("lab-" + number), new IpAddress("127.23.79." + number));
  }

  private LabView view(boolean terminal) {
    return new LabView(new PrintStream(printed, true, StandardCharsets.UTF_8), terminal);
  }

  /** Returns the lines that were printed since the last call. */
  private List<String> lines() {
    String text = printed.toString(StandardCharsets.UTF_8);
    printed.reset();
    return text.lines().toList();
  }

  @Test
  void printsOnlyChangesToALog() {
    LabView view = view(false);
    view.show(List.of(LEADER, FOLLOWER));
    assertThat(lines()).hasSize(2);

    view.show(List.of(up(1, "leader", "40 kB"), FOLLOWER));
    assertThat(lines()).isEmpty();

    view.show(List.of(LEADER, DOWN));
    assertThat(lines())
        .containsExactly("lab-2    127.23.79.2 down       term -    db -", "         fatal: no");
  }

  @Test
  void redrawsTheTableOnATerminal() {
    LabView view = view(true);
    view.show(List.of(LEADER, DOWN));
    assertThat(lines()).hasSize(4).noneMatch(line -> line.contains("\u001b[J"));

    view.show(List.of(LEADER, FOLLOWER));
    assertThat(lines()).hasSize(3).first().asString().startsWith("\u001b[3F\u001b[J");

    view.say("lab-2: start etcd");
    List<String> lines = lines();
    assertThat(lines).hasSize(4);
    assertThat(lines.get(0)).isEqualTo("\u001b[2F\u001b[Jlab-2: start etcd");
    assertThat(lines.get(2)).contains("follower");
  }

  @Test
  void printsNothingAboutMembersAfterTheEnd() {
    LabView view = view(false);
    view.close("ending");
    view.show(List.of(DOWN));
    view.say("lab-2: error");
    assertThat(lines()).containsExactly("ending");
  }
}
