package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.pki.MisplacedCaKey;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Needs("openssl")
@Tag(TestClasses.SLOW)
class SeedInitCommandTest {
  @TempDir Path top;

  private Path seed;

  @BeforeEach
  void folder() {
    seed = top.resolve("seed");
  }

  @Test
  void createsASeedAndNamesTheNextSteps() throws IOException {
    FakeSessions.Ran ran =
        init("--cluster", "x", "--member", "a=10.0.0.1", "--member", "b=10.0.0.2");
    assertThat(ran.err()).isEmpty();
    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .contains("certificates issued for members and clients: 5\n")
        .doesNotContain("a-server.pem")
        .contains("cp -r " + seed, " /media/usb/\n", "java -jar /media/usb/")
        .contains(" up --seed " + seed + "\n")
        .doesNotContain("PRIVATE KEY");
    assertKeysArePrivate();
    assertThat(init().out()).startsWith("nothing to make: everything exists and fits\n");
  }

  @Test
  void saysWhatOptionsDoToAnExistingSeed() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");

    assertThat(init("--etcd", "3.6.15").out())
        .contains("cluster.yml: now names etcd 3.6.15\n")
        .doesNotContain("nothing to make");
    assertThat(init("--etcd", "3.6.15").out()).startsWith("nothing to make");
    assertThat(init("--member", "c=10.0.0.3").err())
        .contains("cluster.yml already exists", "write `c: 10.0.0.3` under `members`");
    assertThat(Files.readString(seed.resolve("cluster.yml"))).doesNotContain("10.0.0.3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.2", "3.6.15"})
  void theLinesThatATemplateLacksCompleteIt(String version) throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1", "--etcd", version);
    Path template = Files.writeString(seed.resolve("conf.yml.in"), "name: {{ node }}\n");
    assertThat(init().err()).contains("NODENAME", "NODEIP");

    Files.writeString(template, "name: NODENAME\nmax-wals: 2\nelection-timeout: 1000\n");
    String note = init().err();
    assertThat(note)
        .contains("\nelection-timeout: 5000\n", "\nenable-log-rotation: true\n")
        .doesNotContain("max-wals");

    Files.writeString(template, "max-wals: 2" + note.substring(note.indexOf("\n#")));
    assertThat(init().err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca-key.pem", "root.key"})
  void theCommandForACaKeyInTheSeedOverwritesNothing(String name) throws Exception {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Path other = top.resolve("seed-ca/ca-key.pem");
    String key = Files.readString(Files.move(other, seed.resolve(name)));
    Files.writeString(other, "another key");

    String warning = init().err();
    assertThat(warning).startsWith("warning: " + seed.resolve(name) + " is the CA's key");
    assertThat(
            new ProcessBuilder(
                    "sh",
                    "-c",
                    warning.substring(warning.indexOf("mkdir")).lines().findFirst().orElseThrow())
                .start()
                .waitFor())
        .isZero();

    assertThat(seed.resolve(name)).doesNotExist();
    assertThat(other).hasContent("another key");
    assertThat(top.resolve("seed-ca/ca-2-key.pem")).hasContent(key);
  }

  @Test
  void aCaKeyIsNotMovedToAnotherFolderOfTheStick() {
    Problem problem =
        new MisplacedCaKey("/media/usb/seed/ca-key.pem")
            .problem(OwnersFolder.at("/media/usb/seed-ca"));

    assertThat(RemedyPrinter.PLAIN.text(problem.remedy()))
        .contains("--ca-dir")
        .doesNotContain("/media/usb/seed-ca");
  }

  @Test
  void verboseListsEachCertificate() {
    assertThat(init("--cluster", "x", "--member", "a=10.0.0.1", "--verbose").out())
        .contains(seed + "/a-server.pem: issued, for 10.0.0.1, a, 127.0.0.1");
  }

  @Test
  void acceptsNamesThatAreKeywordsOfYaml() throws IOException {
    FakeSessions.Ran ran =
        init("--cluster", "1e3", "--member", "no=10.0.0.1", "--member", "NULL=fd00::2");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(seed.resolve("no.pem")).exists();
    assertThat(seed.resolve("null.pem")).exists();
    assertThat(Files.readString(seed.resolve("cluster.yml")))
        .contains("cluster: \"1e3\"", "\"no\": 10.0.0.1", "\"NULL\": \"fd00::2\"");
  }

  @Test
  void readsATableOfHosts() throws IOException {
    FakeSessions.Ran ran =
        init("--cluster", "x", "--from", "../test-fixtures/seeds/owner/hosts.csv");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(Files.readString(seed.resolve("cluster.yml"))).contains("x-k3s-m-3: 192.168.7.13");
    assertThat(ran.out()).startsWith("../test-fixtures/seeds/owner/hosts.csv:1: ");
  }

  @Test
  void printsTheMembersOfAnInventoryOrTheCommandThatNamesThem() throws IOException {
    String hosts = "[%s]\na ip=10.0.0.1\n[workers]\nb ip=10.0.0.2\n";
    Path file = Files.writeString(top.resolve("hosts.ini"), hosts.formatted("leaders"));
    FakeSessions.Ran unclear = init("--cluster", "x", "--from", file.toString());
    assertThat(unclear.exit()).isEqualTo(2);
    assertThat(unclear.err())
        .contains(" --cluster x --member a=10.0.0.1\n")
        .doesNotContain("--from");
    assertThat(seed).doesNotExist();

    Files.writeString(file, hosts.formatted("master"));
    assertThat(init("--cluster", "x", "--from", file.toString()).out())
        .contains("the members are a=10.0.0.1\n");
  }

  @Test
  void aDamagedInventoryIsNotSaidToDefineTheCluster() throws IOException {
    Path file =
        Files.writeString(top.resolve("hosts.yml"), "all:\n  hosts:\n\tpi1: {ip: 10.0.0.1}\n");

    assertThat(init("--cluster", "x", "--from", file.toString()).err())
        .contains("hosts.yml:3", "tab")
        .doesNotContain("whole cluster");
  }

  @Test
  void copiesAClusterYmlUnchanged() throws IOException {
    Path example = Path.of("../conf/cluster.example.yml");
    FakeSessions.Ran ran = init("--from", example.toString());
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(seed.resolve("cluster.yml")).hasSameTextualContentAs(example);
  }

  /**
   * The passphrase comes from a pipe, which can be read only once, like `<(pass show x)` in a
   * shell.
   */
  @Test
  void encryptsTheKeyOfTheCa() throws Exception {
    Path pipe = top.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process writer = new ProcessBuilder("sh", "-c", "echo correct horse >" + pipe).start();
    FakeSessions.Ran ran =
        init("--cluster", "x", "--member", "a=10.0.0.1", "--passphrase-file", pipe.toString());
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(writer.waitFor()).isZero();
    Path key = top.resolve("seed-ca/ca-key.pem");
    assertThat(Files.readString(key)).startsWith("-----BEGIN ENCRYPTED PRIVATE KEY-----");
    Path secret = Files.writeString(top.resolve("secret"), "correct horse\n");
    openssl(top, "pkey -in seed-ca/ca-key.pem -noout -passin file:" + secret);
    Files.delete(seed.resolve("a.pem"));
    assertThat(init("--passphrase-file", "" + secret).exit()).isZero();
    assertThat(seed.resolve("a.pem")).exists();
  }

  /** openssl encrypts the key here, because it is faster. */
  @Test
  void requiresThePassphraseOfAnEncryptedKey() throws Exception {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Files.delete(seed.resolve("a.pem"));
    Path key = top.resolve("seed-ca/ca-key.pem");
    Path open = Files.move(key, top.resolve("open.pem"));
    openssl(top, "pkcs8 -topk8 -v2 aes-256-cbc -passout pass:x -in " + open + " -out " + key);
    FakeSessions.Ran silent = init();
    assertThat(silent.exit()).isEqualTo(2);
    assertThat(silent.err()).contains("the CA's key needs a passphrase");
    Path secret = Files.writeString(top.resolve("secret"), "wrong\n");
    assertThat(init("--passphrase-file", "" + secret).err())
        .contains(key + " cannot be decrypted with this passphrase");
    assertThat(seed.resolve("a.pem")).doesNotExist();
  }

  @Test
  void warnsThatAnExistingKeyIsNotEncrypted() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Path secret = Files.writeString(top.resolve("secret"), "correct horse\n");
    FakeSessions.Ran ran = init("--passphrase-file", secret.toString());
    assertThat(ran.exit()).isZero();
    assertThat(ran.err())
        .startsWith(
            "warning: " + top + "/seed-ca/ca-key.pem: already existed, and is not encrypted");
    assertThat(init().err()).isEmpty();
  }

  @Test
  void reportsAnInvalidAlertAddress() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Files.writeString(seed.resolve("alert"), "ftp://x\n");
    assertThat(init().err()).startsWith("error: " + seed + "/alert:1 ");
  }

  @Test
  void warnsOfSettingsInAFileThatIsNotUsed() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Files.writeString(seed.resolve("conf.yaml"), "snapshot-count: 5000\n");
    assertThat(init().err())
        .isEqualTo(
            "warning: %s/conf.yaml is not used: put your own settings for etcd into conf.yml.in\n"
                .formatted(seed));
    Files.writeString(seed.resolve("conf.yml.in"), "snapshot-count: 5000\n");
    assertThat(init().err()).doesNotContain("warning");
  }

  /** The CA has an encrypted RSA key, and a certificate with text and Windows line ends. */
  @Test
  void usesACaThatOpensslCreated() throws Exception {
    Path ca = Files.createDirectory(top.resolve("seed-ca"));
    openssl(ca, "genrsa -aes256 -passout pass:x -out ca-key.pem 2048");
    openssl(
        ca, "req -x509 -new -key ca-key.pem -passin pass:x -days 400 -subj /CN=own -text -out c");
    Files.writeString(
        ca.resolve("ca.pem"), Files.readString(ca.resolve("c")).replace("\n", "\r\n"));
    Path secret = Files.writeString(top.resolve("secret"), "x");
    FakeSessions.Ran ran =
        init("--cluster", "x", "--member", "a=10.0.0.1", "--passphrase-file", secret.toString());
    assertThat(ran.exit()).as(ran.err()).isZero();
    openssl(seed, "verify -purpose sslserver -CAfile ca.pem a-server.pem");
    assertThat(ran.out()).doesNotContain("created a certificate authority");
  }

  private static void openssl(Path folder, String arguments) throws Exception {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(said).isZero();
  }

  /** TLS supports such a key, but this program cannot sign with it. */
  @Test
  void refusesACaWithAnEdDsaKey() throws Exception {
    Path ca = Files.createDirectory(top.resolve("seed-ca"));
    openssl(ca, "genpkey -algorithm ed25519 -out ca-key.pem");
    openssl(ca, "req -x509 -new -key ca-key.pem -days 400 -subj /CN=own -out ca.pem");
    FakeSessions.Ran ran = init("--cluster", "x", "--member", "a=10.0.0.1");
    assertThat(ran.exit()).as(ran.err()).isEqualTo(2);
    assertThat(ran.err())
        .contains(
            "/ca-key.pem is an EdDSA key, expected EC or RSA\n"
                + "  do: create a certificate authority");
    assertThat(seed).isDirectoryNotContaining("glob:**.{pem,yml}");
  }

  /** Hosts that trust the first CA would reject the certificates of a second one. */
  @Test
  void createsNoSecondCa() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Files.move(seed.resolve("ca.pem"), seed.resolve("ca.crt"));
    Files.delete(seed.resolve("a.pem"));
    assertThat(init().out()).contains("/a.pem: issued, for ").doesNotContain("authority, valid");
    assertThat(seed.resolve("ca.pem")).doesNotExist();

    Files.move(seed.resolve("ca.crt"), seed.resolve("root-of-all.crt"));
    Path keys = top.resolve("other");
    FakeSessions.Ran ran = init("--ca-dir", keys.toString());
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err())
        .startsWith(
            "error: %s/root-of-all.crt is a CA certificate, and there is no ca.pem\n"
                .formatted(seed));
    assertThat(keys).doesNotExist();
  }

  @Test
  void doesNotTakeTheCaOfTheNasForTheClustersCa() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Path other = Files.createDirectory(top.resolve("other"));
    Files.copy(seed.resolve("ca.pem"), other.resolve("nas.crt"));
    Files.writeString(
        other.resolve("volume-store"), "rest:https://nas/\nRESTIC_CACERT=~/nas.crt\n");

    FakeSessions.Ran ran = init("--dir", "" + other, "--cluster", "y", "--member", "a=10.0.0.1");

    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(Files.mismatch(other.resolve("ca.pem"), other.resolve("nas.crt"))).isNotNegative();
  }

  /** All commands look for the seed in the same way. */
  @Test
  void findsTheSeedOnAStick() {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    FakeSessions.Ran ran =
        init("--dir", top.toString(), "--cluster", "y", "--member", "a=10.0.0.1");
    assertThat(ran.err()).startsWith("error: " + seed + "/cluster.yml: already exists");
    assertThat(top.resolve("cluster.yml")).doesNotExist();
  }

  @Test
  void doesNotExplainTheFirstStartOfARunningCluster() throws IOException {
    init("--cluster", "x", "--member", "a=10.0.0.1");
    Files.createFile(Files.createDirectory(seed.resolve("members")).resolve("a-1.started"));
    assertThat(init().out()).isEqualTo("nothing to make: everything exists and fits\n");
    Files.delete(seed.resolve("a.pem"));
    assertThat(init().out())
        .contains("2. Run etcd-bootstrap with this seed on each host")
        .doesNotContain("Take the stick from host to host");
  }

  @Test
  void helpListsOnlyItsOwnOptions() {
    assertThat(init("--help").out()).contains("--seed", "--ca-dir").doesNotContain("--dir");
  }

  @Test
  void suggestsANameWithoutAnUnderscore() {
    assertThat(init("--cluster", "x", "--member", "pi_1=10.0.0.1").err())
        .contains("`members.pi_1` is not a host name", "rename the host", "write pi-1 here");
  }

  /** There is no cluster.yml yet that the owner could correct. */
  @Test
  void reportsWrongOptionsByTheirNames() throws IOException {
    assertThat(init("--cluster", "x", "--member", "a=10.0.0.1", "--member", "a=10.0.0.2").err())
        .isEqualTo("error: --member names a twice\n  do: name each host once\n");
    assertThat(init("--cluster", "x", "--member", "a=pi.lan").err())
        .startsWith("error: --member a=pi.lan: pi.lan is not an address\n  do: write the host's");
    assertThat(init("--cluster", "x", "--member", "a=10.0.0.1", "--member", "b=10.0.0.1").err())
        .startsWith("error: cluster.yml as these options make it:5: `members.b` has 10.0.0.1, ");
    assertThat(init("--cluster", "x", "--member", "a=10.0.0.1", "--domain", "").err())
        .isEqualTo("error: --domain is empty\n  do: give a name, or leave the option out\n");
    Path file = Files.writeString(top.resolve("my.yml"), "cluster: x\nmembers: {a: here}\n");
    assertThat(init("--from", file.toString()).err())
        .startsWith("error: --from " + file + ":2: `members.a` has here, ");
    assertThat(seed).doesNotExist();
  }

  /** `card`, `up` and tables accept the same forms. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a=10.0.0.1,b=fd00::2",
        " a = root@10.0.0.1/24 ; b = [fd00::2]/64 ",
        "10.0.0.1=a,fd00::2=b",
        "\u200ba=10\u30020\u30020\u30021,b=fd00::2",
      })
  void readsMembersInEachForm(String typed) {
    assertThat(TypedMembers.of(List.of(typed)))
        .containsExactly(Map.entry("a", "10.0.0.1"), Map.entry("b", "fd00::2"));
  }

  @ParameterizedTest
  @CsvSource({"30d, 30", "' 30 Days', 30", "1y, 366", "10 years, 3653"})
  void readsATimeInEachForm(String typed, long days) {
    assertThat(new AuthorityOptions.Days().convert(typed)).isEqualTo(Duration.ofDays(days));
  }

  @Test
  void readsATableWithAnyFileName() throws IOException {
    Path table = Files.writeString(top.resolve("HOSTS.CSV"), "IP;Host\n10.0.0.1;a\n");
    assertThat(init("--cluster", "x", "--from", table.toString()).exit()).isZero();
    assertThat(seed.resolve("a.pem")).exists();
  }

  /**
   * openssl or another terminal might read these bytes differently, and could not decrypt the key.
   */
  @Test
  void refusesAnAmbiguousPassphrase() throws IOException {
    Path latin1 = Files.write(top.resolve("secret"), new byte[] {'g', 'r', (byte) 0xfc, 'n'});
    FakeSessions.Ran ran =
        init("--cluster", "x", "--member", "a=10.0.0.1", "--passphrase-file", latin1.toString());
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).contains("/secret is not UTF-8, or ");
    Files.writeString(latin1, "correct horse \n");
    assertThat(
            init("--cluster", "x", "--member", "a=10.0.0.1", "--passphrase-file", "" + latin1)
                .err())
        .contains("the passphrase begins or ends with a space");
    PassphraseOptions lines = new PassphraseOptions();
    lines.environment = Map.of(PassphraseOptions.VARIABLE, "one\ntwo");
    assertThatThrownBy(lines::forNewKey)
        .hasMessageContaining(PassphraseOptions.VARIABLE + " has more than one line");
  }

  /**
   * Notepad and PowerShell add a byte order mark and a line end, which do not belong to the
   * passphrase.
   */
  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \ufeff", "UTF-16LE, \ufeff"})
  void readsAPassphraseFromAnySystem(String encoding, String mark) throws IOException {
    Path file = top.resolve("secret");
    String saved = mark + "‘grün’ 🔑\r\nwhat follows is not meant\n";
    Files.writeString(file, saved, Charset.forName(encoding));
    PassphraseOptions given =
        CommandLine.populateCommand(new PassphraseOptions(), "--passphrase-file", "" + file);
    PassphraseOptions variable = new PassphraseOptions();
    variable.environment = Map.of(PassphraseOptions.VARIABLE, mark + "‘grün’ 🔑\r");
    for (PassphraseOptions options : List.of(given, variable)) {
      assertThat(options.forExistingKey("ca-key.pem")).containsExactly("‘grün’ 🔑".toCharArray());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--cluster x",
        "--member a=10.0.0.1",
        "--cluster x --member a",
        "--cluster x --member a=10.0.0.1 --member a=10.0.0.2",
        "--cluster x --member a=10.0.0.1 --member b=10.0.0.1",
        "--cluster x --member a=10.0.0.256",
        "--cluster x --member a=10.0.0.1 --domain -",
        "--cluster x --member a=10.0.0.1 --validity 1w",
        "--cluster x --member a=10.0.0.1 --validity 0d",
        "--cluster x --member a=10.0.0.1 --validity 99999d",
        "--cluster x --member a=10.0.0.1 --from ../test-fixtures/seeds/owner/hosts.csv",
        "--cluster x --from ../conf/cluster.example.yml",
        "--from nowhere.yml",
        "--cluster x --member a=10.0.0.1 --ca-dir seed/ca",
        "--cluster x --member a=10.0.0.1 --passphrase-file nowhere",
        "--cluster x --member a=10.0.0.1 --seed here",
        "--cluster x --member a=10.0.0.1 --ca-dir ../conf/cluster.example.yml",
        "--cluster x --member a=10.0.0.1 --ca-dir ../conf/cluster.example.yml/ca"
      })
  void wrongInputCreatesNothing(String options) {
    List<String> args = new ArrayList<>();
    for (String option : options.isEmpty() ? new String[0] : options.split(" ")) {
      args.add(option.startsWith("seed/") ? top.resolve(option).toString() : option);
    }
    FakeSessions.Ran ran = init(args.toArray(String[]::new));
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).startsWith("error: ").contains("\n  do: ").doesNotContain("bug");
    assertThat(ran.out()).isEmpty();
    assertThat(seed.resolve("cluster.yml")).doesNotExist();
    assertThat(top.resolve("seed-ca/ca-key.pem")).doesNotExist();
  }

  private FakeSessions.Ran init(String... options) {
    List<String> args = new ArrayList<>(List.of("seed", "init"));
    if (!List.of(options).contains("--dir")) {
      args.addAll(List.of("--dir", seed.toString()));
    }
    args.addAll(List.of(options));
    return new FakeSessions(new FakeWorld(ExampleCluster.config()), top.resolve("host"))
        .run(args.toArray(String[]::new));
  }

  private void assertKeysArePrivate() throws IOException {
    try (Stream<Path> files = Stream.concat(Files.list(seed), Files.list(top.resolve("seed-ca")))) {
      for (Path file : files.toList()) {
        if (Files.readString(file).contains("PRIVATE KEY")) {
          assertThat(Files.getPosixFilePermissions(file))
              .as(file.toString())
              .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
      }
    }
  }

  @Test
  void keepsTheKeysOutOfGit() {
    init("--cluster", "x", "--member", "a=10.0.0.1");

    String stage = "cd \"$0\" && git init -q && git add -A seed seed-ca && git ls-files";
    assertThat(
            new Commands(Commands.PATH)
                .run(Duration.ofMinutes(1), "sh", "-c", stage, top.toString())
                .out()
                .lines())
        .containsExactly("seed/.gitignore", "seed/cluster.yml");
  }

  @Test
  void aSeedThatBeginsWithAFolderInsideItIsKeptOutOfGitToo() {
    OwnersFolder.ofSeed(seed.toString())
        .related(seed + "/snapshots")
        .make(Folder.Access.OWNER_ALONE);

    assertThat(seed.resolve(".gitignore")).content().contains("\n*\n");
    assertThat(seed.resolve("snapshots")).isEmptyDirectory();
  }
}
