package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Spelled;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PrintedAdviceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "STICK | run etcd-bootstrap on each Pi --k3s --k3s-extra-args x | an option follows",
        "STICK | on your own machine: etcd-bootstrap up | it needs ssh",
        "MANAGED_PI | etcd-bootstrap host reboot pi | it does not work on a Pi",
        "LAPTOP | etcd-bootstrap defrag | it only works on a Pi",
        "LAPTOP | ssh root@pi /usr/local/bin/etcd-bootstrap up | it would run on a Pi",
        "LAPTOP | etcd-bootstrap repair | is rejected",
        "LAPTOP | java -jar etcd-bootstrap.jar up --k3s-version v1.34 | is rejected",
        "LAPTOP | see java.security.cert.CertPathValidatorException | a Java exception"
      })
  void findsWrongAdvice(Reader reader, String remedy, String mistake) {
    assertThat(PrintedAdvice.mistakes(MessageText.toDo(remedy), () -> Optional.of(reader)))
        .singleElement()
        .asString()
        .contains(mistake);
  }

  @Test
  void judgesOnlyWhatStaysOnATerminal() {
    String split = "see `ssh root@pi\r\n/usr/local/bin/etcd-bootstrap plan`\r\n";
    String cut = "do: etcd-bootstrap host reboot --grace\r\n";
    String screen =
        "\033[?7l%s\033[?7h\033[2F\033[Jetcd-bootstrap defrag\r\n\033[?7l%s".formatted(split, cut);

    assertThat(PrintedAdvice.mistakes(screen, () -> Optional.of(Reader.LAPTOP)))
        .containsExactly("it only works on a Pi: etcd-bootstrap defrag");
  }

  @Test
  void readsThePlaceFromTheLineAboveOnATerminal() {
    String screen = "  do: measure its disk on\r\r\npi: etcd-bootstrap verify\r\r\n";

    assertThat(PrintedAdvice.mistakes(screen, () -> Optional.of(Reader.LAPTOP))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void eachRemedyWorksForEachReader(Reader reader) throws IllegalAccessException {
    List<Remedy> remedies =
        new ArrayList<>(
            List.of(
                Remedies.repair(List.of("pi")),
                Remedies.remove("pi"),
                Remedies.reboot("pi"),
                Remedies.shutDown("pi"),
                Remedies.replaceCard("pi"),
                Remedies.finishK3sUpgrade("v1.34.3+k3s1"),
                Remedies.raiseQuota(1 << 30),
                Remedies.upgradeEtcd(
                    EtcdUpgrade.from(EtcdVersion.DEFAULT, PinnedReleases.load()::newestOf))));
    for (Field constant : Remedies.class.getFields()) {
      boolean isForEachReader =
          constant.get(null) instanceof Remedy one && one.commands().isEmpty();
      if (isForEachReader) {
        remedies.add((Remedy) constant.get(null));
      }
    }
    RemedyPrinter printer = Spelled.printer(reader, " --seed 'my seed'");

    assertThat(remedies)
        .flatMap(
            remedy ->
                PrintedAdvice.mistakes(
                    MessageText.toDo(printer.text(remedy)), () -> Optional.of(reader)))
        .isEmpty();
  }

  @Test
  void leavesOutAScreenOfWatchThatWrapsACommand() {
    String wrapped = "  do: java -jar /long/etcd-bootstrap.jar up --seed\r\n/long/seed\r\n";

    assertThat(PrintedAdvice.mistakes(wrapped, Optional::empty)).isNotEmpty();
    assertThat(PrintedAdvice.mistakes("\u001b[?1049h" + wrapped + "\u001b[?1049l", Optional::empty))
        .isEmpty();
  }
}
