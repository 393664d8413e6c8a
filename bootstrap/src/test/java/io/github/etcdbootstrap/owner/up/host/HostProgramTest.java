package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class HostProgramTest {
  @Test
  void saysHowToReachTheShellForWhichARemedyIsMeant() {
    Remedy remedy = Remedy.here("  do: on the card: ", "poweroff").then("\n");
    FakeRemote host = FakeRemote.hosts(1, new ArrayList<>()).get(0);
    host.says.put(
        "plan",
        new Message(Message.Kind.PROBLEM, remedy.text(), remedy.command()).json()
            + "\n"
            + new Message(Message.Kind.PROBLEM, "  do: rm /only/words\n").json());

    assertThat(host.reached().program().ask("plan").problem())
        .isEqualTo(
            "  do: on the card: poweroff   # there: ssh root@x-k3s-m-1\n  do: rm /only/words");
  }
}
