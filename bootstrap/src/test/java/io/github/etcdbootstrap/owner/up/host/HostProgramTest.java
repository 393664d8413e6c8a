package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import org.junit.jupiter.api.Test;

class HostProgramTest {
  @Test
  void saysHowToReachTheShellForWhichARemedyIsMeant() {
    Remedy remedy = Remedy.here("  do: on the card: ", "poweroff").then("\n");
    ModelPi host = ModelFleets.bare().pi(1);
    host.answer(
        "program plan",
        0,
        new Message(Message.Kind.PROBLEM, remedy).json(RemedyPrinter.PLAIN)
            + "\n"
            + new Message(Message.Kind.PROBLEM, "  do: rm /only/words\n")
                .json(RemedyPrinter.PLAIN));

    assertThat(host.reached().program().ask("plan").problem())
        .isEqualTo(
            "  do: on the card: poweroff   # there: ssh root@192.168.7.11\n  do: rm /only/words");
  }
}
