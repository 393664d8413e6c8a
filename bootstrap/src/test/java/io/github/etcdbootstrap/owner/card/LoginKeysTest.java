package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Needs("ssh-keygen")
class LoginKeysTest {
  private static final String MINE = TestMedium.LOGIN;

  private static final String RSA =
      "AAAAB3NzaC1yc2EAAAADAQABAAAAgQDoUAWWO2849vtNUSosVZOmsIt3mfyF4o5QwgGzn2coYz0enxEM8qoZV2vKuXiV"
          + "jhfZIK+ZnM6OZTZXHTYjvW3n2RBiR/8ov4P37bneKeOupBISBzGcdd7wT/0kLrFI8pFCwLeo+3Is5FwzKIDNKEs2"
          + "UkbUsNqbPdhHCWqkF9VAcw==";

  private static final String OLD = "ssh-rsa " + RSA;

  private static final String STICK =
      "sk-ssh-ed25519@openssh.com"
          + " AAAAGnNrLXNzaC1lZDI1NTE5QG9wZW5zc2guY29tAAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4fAAAABHNzaDo="
          + " stick";

  private static final String CERTIFICATE =
      "ssh-ed25519-cert-v01@openssh.com"
          + " AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9wZW5zc2guY29tAAAABnh4eHh4eA== me@laptop";

  @TempDir private Path home;

  private LoginKeys keys() {
    return LoginKeys.ofUser(Map.of("HOME", home.toString(), "PATH", home + ":/usr/bin:/bin"));
  }

  private void setAgentOutput(String line) throws IOException {
    Path agent = Files.writeString(home.resolve("ssh-add"), "#!/bin/sh\n" + line + "\n");
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
  }

  private void pair(String name, String text, Charset charset) throws IOException {
    Files.createDirectories(home.resolve(".ssh"));
    Files.writeString(home.resolve(".ssh").resolve(name), "secret");
    Files.writeString(home.resolve(".ssh").resolve(name + ".pub"), text, charset);
  }

  private LoginKeys in(byte[] saved) throws IOException {
    return LoginKeys.of(OwnersFile.at("--key", "" + Files.write(home.resolve("x.pub"), saved)));
  }

  private LoginKeys in(String text) throws IOException {
    return in(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "id_ed25519.pub|PUBLIC|add: --key ",
        "id_ed25519|-----BEGIN OPENSSH PRIVATE KEY-----|ssh-keygen -y -f ",
        "pi.ppk|PuTTY-User-Key-File-3: ssh-ed25519|PuTTYgen"
      })
  void namesHalfAKeyInPlaceOfAdviceThatWouldReplaceIt(String name, String text, String remedy)
      throws IOException {
    setAgentOutput("exit 1");
    Files.writeString(
        Files.createDirectories(home.resolve(".ssh")).resolve(name), text.replace("PUBLIC", MINE));

    assertThatThrownBy(this::keys)
        .hasMessageContainingAll(name, remedy)
        .hasMessageNotContaining("ssh-keygen -t");
  }

  /** The folder may also contain public keys of other people. */
  @Test
  void takesOnlyKeysWithAPrivateKey() throws IOException {
    setAgentOutput("echo '" + STICK + "'; echo '" + CERTIFICATE + "'; echo '" + MINE + "'");
    pair("id_ed25519", MINE.replace("me@laptop", "the same"), StandardCharsets.UTF_8);
    pair("id_rsa", OLD + "\r\n", StandardCharsets.UTF_8);
    Files.writeString(home.resolve(".ssh/bob.pub"), OLD.replace("AQAB", "AQAC") + " bob\n");
    assertThat(keys().lines()).containsExactly(STICK, MINE, OLD);
    assertThat(keys().leftOut()).isEmpty();
    assertThat(keys()).hasToString("stick, me@laptop, ssh-rsa");
  }

  @Test
  void reportsUnreadableFilesAndUsesTheOthers() throws IOException {
    setAgentOutput("exit 1");
    pair("id_a", MINE.replace("me@laptop", "j\u00fcrgen"), StandardCharsets.ISO_8859_1);
    pair("id_b", OLD.substring(0, 90) + "\n", StandardCharsets.UTF_8);
    Files.createDirectories(home.resolve(".ssh/id_c.pub"));
    Files.createFile(home.resolve(".ssh/id_c"));
    assertThat(keys()).hasToString("j\ufffdrgen");
    assertThat(keys().leftOut())
        .extracting(Problem::cause)
        .satisfiesExactly(
            b -> assertThat(b).endsWith("/id_b.pub:1 has a key that is cut short"),
            c -> assertThat(c).contains("/id_c.pub cannot be read"));
    Files.delete(home.resolve(".ssh/id_a"));
    assertThatThrownBy(this::keys).hasMessageContaining("/id_b.pub:1 has a key that is cut short");
  }

  @Test
  void explainsHowToCreateAKey() throws IOException {
    setAgentOutput("echo 'The agent has no identities.'; exit 1");
    assertThatThrownBy(this::keys)
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("there is no ssh key in " + home + "/.ssh")
        .hasMessageContaining("ssh-keygen");
    assertThatThrownBy(() -> LoginKeys.ofUser(Map.of())).hasMessageContaining("WSL");
  }

  /** The forms come from PowerShell, Notepad, an e-mail, a YAML list and PuTTYgen. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssh-rsa %s",
        "ssh-rsa\u00a0%s\r\n",
        "Hello, my ssh-key is\n> ssh-rsa %s\nand I use ssh-add for it",
        "ssh-rsa\n%s\n",
        "ssh_authorized_keys:\n  - ssh-rsa %s",
        "---- BEGIN SSH2 PUBLIC KEY ----\n%s\n---- END SSH2 PUBLIC KEY ----\n",
        "---- BEGIN SSH2 PUBLIC KEY ----\nSubject: a\\\nb\n%s\n",
      })
  void readsKeysInEachForm(String text) throws IOException {
    for (String key : new String[] {RSA, RSA.replaceAll("(.{70})", "$1\n"), RSA.replace("=", "")}) {
      String saved = text.formatted(key);
      assertThat(in(saved).lines()).as(saved).containsExactly(OLD);
      assertThat(in(saved).leftOut()).as(saved).isEmpty();
      assertThat(in(("\ufeff" + saved).getBytes(StandardCharsets.UTF_16LE)).lines()).hasSize(1);
    }
  }

  @Test
  void takesTheNameFromPuttysComment() throws IOException {
    String text =
        "---- BEGIN SSH2 PUBLIC KEY ----\n"
            + "Comment: \"rsa-key\"\n"
            + "%s\n"
            + "---- END SSH2 PUBLIC KEY ----\n";
    assertThat(in(text.formatted(RSA))).hasToString("rsa-key");
  }

  /** The options restrict the key. sshd ignores a line with unknown options. */
  @Test
  void keepsTheOptionsBeforeAKey() throws IOException {
    String options = "from=\"192.168.7.0/24, 10.0.0.1\",no-agent-forwarding ";
    String backup = "restrict,command=\"echo \\\"x\\\"\" " + OLD + " backup";
    LoginKeys keys = in(options + MINE + "\n" + backup + "\n#" + STICK);
    assertThat(keys.lines()).containsExactly(options + MINE, backup);
    assertThat(keys).hasToString("me@laptop");
    assertThatThrownBy(() -> in(backup)).hasMessageContaining("allows no login");
  }

  @ParameterizedTest
  @CsvSource({
    "fom=\"10.0.0.0/8\" KEY, has `fom=\"10.0.0.0/8\"` before the key",
    "192.168.7.11 KEY, has `192.168.7.11` before the key",
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOn1yXe me, has a key that is cut short",
    "ssh-rsa AAAAC3NzaC1lZDI1NTE5AAAAIOn1yXeIGuEkX8AVhrVbQCSxBXUqKZ3HGffB+sBjy7QN, has a key that is cut",
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOn1yXeIGuEkX8AVhrVbQCSxBXUqKZ3HGffB+sBjy7QNsBjy, has a key"
        + " that is dam",
    "ssh-dss AAAAB3NzaC1kc3MAAAAFBwcHBwcAAAAFBwcHBwc=, is a DSA key",
    "ssh-ed25519-cert-v01@openssh.com AAAAIHNzaC1lZDI1NTE5LWNlcnQtdjAxQG9w, is a certificate",
    "AAAAC3NzaC1lZDI1NTE5AAAAIOn1yXeIGuEkX8AVhrVbQCSx, 'has a key, but not as ssh writes it'",
  })
  void reportsEachInvalidKey(String line, String why) throws IOException {
    String bad = line.replace("KEY", MINE);
    String cause = "--key " + home.resolve("x.pub") + ":2 " + why;
    assertThat(in("\n" + bad + "\n" + OLD).leftOut())
        .singleElement()
        .satisfies(problem -> assertThat(problem.cause()).startsWith(cause));
    assertThatThrownBy(() -> in("\n" + bad))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "-----BEGIN OPENSSH PRIVATE KEY-----, ends with .pub",
    "PuTTY-User-Key-File-3: ssh-rsa, PuTTYgen",
    "-----BEGIN PUBLIC KEY-----, ssh-keygen -i -m PKCS8 -f",
    "me@laptop, name a file such as",
  })
  void suggestsARemedyForOtherFiles(String text, String remedy) {
    assertThatThrownBy(() -> in(text))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("x.pub has no public ssh key")
        .hasMessageContaining(remedy);
  }
}
