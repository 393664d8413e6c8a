package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.seed.IdentityFiles;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs("ssh-keygen")
class PrivateKeySearchTest {
  @TempDir private Path home;

  private String key(String name, String passphrase) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    new Commands(Commands.PATH)
        .run(
            Duration.ofMinutes(1),
            "ssh-keygen",
            "-qt",
            "ed25519",
            "-a1",
            "-N",
            passphrase,
            "-f",
            file.toString())
        .orFail("");
    return file.toString();
  }

  private Optional<String> search(String key, Optional<String> named) {
    LoginKeys onCard = LoginKeys.of(OwnersFile.at("--key", key + ".pub"));
    return new PrivateKeySearch(
            onCard, named, Map.of("HOME", home.toString(), "PATH", Commands.PATH))
        .noteIn(OwnersFolder.at(home.toString()), "pi");
  }

  private List<String> noted() {
    return new IdentityFiles(OwnersFolder.at(home.toString())).all();
  }

  @Test
  void notesKeysThatSshWouldNotFind() throws IOException {
    key(".ssh/another", "");
    String own = key(".ssh/id_ed25519_github", "a passphrase");
    String elsewhere = key("my keys/pi", "");

    assertThat(search(own, Optional.empty())).isEmpty();
    assertThat(search(elsewhere, Optional.of(elsewhere + ".pub"))).isEmpty();
    assertThat(noted()).containsExactly(elsewhere, own);
  }

  @Test
  void warnsIfThePrivateKeyIsNotHere() throws IOException {
    String key = key("pi", "");
    Files.delete(Path.of(key));

    assertThat(search(key, Optional.of(key + ".pub")).orElseThrow()).contains("no private key");
    assertThat(noted()).isEmpty();
  }
}
