package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests the commands that messages suggest after a line of `up`. */
class UpCommandTest {
  private static UnfinishedCommand after(String typed) {
    UpCommand up = new UpCommand();
    up.options = new CommonOptions();
    new CommandLine(up).parseArgs(typed.split(" "));
    return up.unfinished();
  }

  @ParameterizedTest
  @CsvSource({
    "--restore x.db --yes --cluster a --alert, up",
    "--restore --etcd=3.6.17 root@one, up --etcd 3.6.17",
    "--restore x.db --k3s --yes --k3s-extra-args=--disable=traefik --defrag,"
        + " up --k3s --yes --k3s-extra-args --disable=traefik --defrag",
    "--install --ca-dir keys --wait 10, up --ca-dir keys --wait 10",
    "--agent root@a --agent root@b, up --agent root@a --agent root@b",
    "--yes --update, host update --yes",
    "--off --wait 5 --reboot pi, host shutdown pi --wait 5",
    "--restore --yes --defrag, cluster defrag",
    "--update --defrag, up --update --defrag",
    "--reboot pi --ca-dir keys, up --reboot pi --ca-dir keys"
  })
  void theNextCommandRepeatsOnlyWhatIsNotDone(String typed, String next) {
    assertThat(Spelled.text(after(typed).again())).isEqualTo("etcd-bootstrap " + next);
  }

  @ParameterizedTest
  @CsvSource({
    "--restore --ca-dir keys, --ca-dir keys --yes",
    "--k3s --yes --etcd 3.6, --etcd 3.6 --yes && etcd-bootstrap up --k3s --yes --etcd 3.6",
    "--update, --yes && etcd-bootstrap host update"
  })
  void aSuggestedRestoreKeepsTheRestOfTheLine(String typed, String rest) {
    assertThat(Spelled.text(after(typed).withoutQuestion(RestoreJob.of("my file"))))
        .isEqualTo("etcd-bootstrap cluster restore 'my file' " + rest);
  }
}
