package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.pki.SshHostKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds host keys with the real ssh and ssh-keygen, which open no connection for that. */
@Needs("ssh-keygen")
class HostKeysTest {
  @TempDir private Path folder;

  private static String newKey() {
    return SshHostKey.generate().publicKey();
  }

  @Test
  void findsAHostByEachOfItsNamesInAllFiles() throws IOException {
    List<String> keys = List.of(newKey(), newKey(), newKey());
    Path own =
        Files.writeString(
            folder.resolve("my hosts"),
            "192.168.7.13 %s\n192.168.7.12 %s\n[192.168.7.13]:2222 %s\n"
                .formatted(keys.get(0), newKey(), keys.get(2)));
    Path seeds =
        Files.writeString(
            folder.resolve("seed"),
            "192.168.7.99,x-k3s-m-3 %s\n@revoked * %s\n".formatted(keys.get(1), newKey()));
    Path config =
        Files.writeString(
            folder.resolve("config"),
            "UserKnownHostsFile /none \"%s\"\nHost third\nHostName 192.168.7.13\n".formatted(own));
    Files.writeString(
            folder.resolve("ssh"), "#!/bin/sh\nexec /usr/bin/ssh -F %s \"$@\"\n".formatted(config))
        .toFile()
        .setExecutable(true);
    Commands commands = new Commands(folder + ":/usr/bin:/bin");
    commands.run(Duration.ofMinutes(1), "ssh-keygen", "-H", "-f", own.toString()).orFail("");
    HostKeys known = new HostKeys(commands, List.of(seeds.toString()));

    assertThat(known.trustedFor(Destination.of("root@third").withKnownName("x-k3s-m-3")))
        .containsExactlyInAnyOrder(keys.get(0), keys.get(1));
    assertThat(known.trustedFor(Destination.of("root@third:2222"))).containsExactly(keys.get(2));
  }
}
