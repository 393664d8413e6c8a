package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs("ssh-keygen")
class SshHostKeyTest {
  @TempDir private Path folder;

  /** OpenSSH itself derives the public key from the private one. */
  @Test
  void openSshReadsTheKey() throws IOException, InterruptedException {
    SshHostKey key = SshHostKey.generate();
    Path file =
        Files.createFile(
            folder.resolve("key"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(file, key.privateKey().bytes());
    Process keygen =
        new ProcessBuilder("ssh-keygen", "-y", "-P", "", "-f", file.toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(keygen.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(keygen.waitFor()).as(said).isZero();
    assertThat(said.strip()).isEqualTo(key.publicKey());
    assertThat(SshHostKey.generate().publicKey()).isNotEqualTo(key.publicKey());
  }
}
