package io.github.etcdbootstrap.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.Remedies;
import org.junit.jupiter.api.Test;

class RemedyPrinterTest {
  private static final String JAR = "java -jar '/media/my stick/etcd-bootstrap.jar'";
  private static final String SEED = " --seed other";
  private static final RemedyPrinter LAPTOP =
      new RemedyPrinter(Reader.LAPTOP, SEED, new RemedyPrinter.Start(JAR, false, false));
  private static final RemedyPrinter STICK =
      new RemedyPrinter(Reader.STICK, SEED, new RemedyPrinter.Start(JAR, true, true));

  @Test
  void theOwnersCommandsGetTheSeedOfThisRunUnlessTheyNameOne() {
    assertThat(LAPTOP.text(Remedies.UP.with("--k3s"))).isEqualTo(JAR + " up --k3s" + SEED);
    assertThat(LAPTOP.text(Remedies.UP.with("--seed x"))).isEqualTo(JAR + " up --seed x");
  }

  @Test
  void aPisJarAndSeedAreOfNoUseOnTheOwnersMachine() {
    assertThat(STICK.text(Remedies.elsewhere("certs check")))
        .isEqualTo("on your own machine: etcd-bootstrap certs check");
  }

  @Test
  void aPiStartsTheProgramAsThisRunWasStarted() {
    Remedy run = Remedy.of("run %s there", Remedy.PROGRAM);

    assertThat(STICK.text(run)).isEqualTo("run " + JAR + " there");
    assertThat(LAPTOP.text(run)).isEqualTo("run etcd-bootstrap there");
    assertThat(LAPTOP.text(Remedy.on("x", "verify"))).isEqualTo("on x: etcd-bootstrap verify");
    assertThat(STICK.text(Remedies.runOn("x")))
        .endsWith(" on x (on a new card, the JAR from the stick)");
    assertThat(STICK.text(Remedies.remove("x"))).isEqualTo(JAR + " leave x" + SEED);
    assertThat(STICK.text(Remedy.program("status"))).isEqualTo("etcd-bootstrap status");
  }

  @Test
  void wordsStayAsTheyAre() {
    String name = "run etcd-bootstrap up 100%s";

    assertThat(STICK.text(Remedy.of(name))).isEqualTo(name);
    assertThat(STICK.text(Remedy.of("%2$s: %1$s", Remedy.shell("ls"), name)))
        .isEqualTo(name + ": ls");
  }

  @Test
  void linesKeepTheirCommands() {
    Remedy both = Remedy.of("a: %s\nb: %s", Remedy.shell("ls"), Remedies.UP);

    assertThat(both.lines()).containsExactly(Remedy.here("a: ", "ls"), Remedies.UP.after("b: "));
    assertThat(Remedy.NONE.lines()).isEmpty();
  }
}
