package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertsRotateCommandTest {
  @TempDir private Path top;

  private FakeSessions.Ran run(String... args) {
    return new FakeSessions(new FakeWorld(ExampleCluster.config()), top.resolve("host")).run(args);
  }

  private FakeSessions.Ran rotate(String... more) {
    List<String> args = new ArrayList<>(List.of("certs", "rotate", "--seed", top + "/seed"));
    args.addAll(List.of(more));
    return run(args.toArray(String[]::new));
  }

  private void init(String... more) {
    List<String> args = new ArrayList<>(List.of("seed", "init", "--dir", top + "/seed"));
    args.addAll(List.of("--cluster", "edge", "--member", "a=10.0.0.1"));
    args.addAll(List.of(more));
    assertThat(run(args.toArray(String[]::new)).exit()).isZero();
  }

  @Test
  void createsANextAuthorityAndNamesTheNextCommand() throws IOException {
    init();
    FakeSessions.Ran ran = rotate("--ca-dir", top + "/seed-ca");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(ran.out())
        .contains(
            "created a certificate authority, valid until ",
            "/seed/next/a.pem: issued, for 10.0.0.1")
        .contains(" up --ca-dir %1$s/seed-ca --seed %1$s/seed\n".formatted(top));
    assertThat(top.resolve("seed-ca/next/ca-key.pem")).exists();

    String made = Files.readString(top.resolve("seed/next/client.pem"));
    assertThat(rotate().out()).doesNotContain("issued");
    assertThat(top.resolve("seed/next/client.pem")).hasContent(made);
  }

  @Test
  @Tag(TestClasses.EXTENDED)
  void requiresAPassphraseIfTheOldKeyHasOne() throws IOException {
    Path word = Files.writeString(top.resolve("word"), "correct horse\n");
    String[] encrypted = {"--passphrase-file", word.toString()};
    init(encrypted);
    FakeSessions.Ran ran = rotate();
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).contains("/ca-key.pem is encrypted with a passphrase, and the new one");
    assertThat(top.resolve("seed/next")).doesNotExist();

    assertThat(rotate(encrypted).exit()).isZero();
    assertThat(top.resolve("seed-ca/next/ca-key.pem")).content().contains("ENCRYPTED");
  }
}
