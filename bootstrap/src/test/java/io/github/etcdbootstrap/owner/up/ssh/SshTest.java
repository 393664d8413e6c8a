package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replaces ssh by a program that runs the remote commands on this machine. */
@Needs({Needs.OWN_NETWORK, "ssh"})
class SshTest {
  private static final String FAKE =
      """
      #!/bin/sh
      # ssh OPTION... HOST LINE
      here=${0%/*} master= ask=
      echo "$*" >>"$here/calls"
      while :; do
        case $1 in
          -M) master=yes ;;
          -S) socket=$2 && shift ;;
          -oBatchMode=no) ask=yes ;;
          -oIdentityAgent=*) agent=${1#*=} ;;
          -G) printf 'identityfile %s\\n' "$here/calls" "$here/none"; exit ;;
          -*) ;;
          *) break ;;
        esac
        shift
      done
      case $1 in
        *new) [ "$ask" ] || [ -e "$socket" ] || { echo 'Host key verification failed.' >&2; exit 255; } ;;
        *changed) echo '@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @' >&2; exit 255 ;;
        *waits) sleep 30 ;;
        *locked) [ -S "$agent" ] && { [ "$ask" ] || [ -e "$agent.key" ]; } && : >"$agent.key" ||
          { echo 'Permission denied (publickey).' >&2; exit 255; } ;;
        *greets) printf 'Welcome to this Pi' ;;
        *off) echo 'ssh: connect to host off port 22: No route to host' >&2; exit 255 ;;
      esac
      [ ! "$master" ] || echo $$ >"$socket"
      exec sh -c "$2"
      """;

  @TempDir Path folder;
  private final RecordedProgress progress = new RecordedProgress();
  private Map<String, String> environment;

  @BeforeEach
  void install() throws IOException {
    program("ssh", FAKE.replaceFirst("#!/bin/sh\n", ""));
    environment = Map.of("PATH", folder + ":/usr/bin:/bin:/usr/sbin:/sbin");
  }

  @Test
  void remembersOnlyAHostAtWhichNothingAnswered() {
    try (Ssh ssh = Ssh.create(environment)) {
      for (String host : List.of("off", "changed")) {
        assertThatThrownBy(() -> ssh.connect(Destination.of(host), false))
            .isInstanceOf(SshException.class);
      }

      assertThat(ssh.silence(Destination.of("root@off"))).isPresent();
      assertThat(ssh.silence(Destination.of("changed"))).isEmpty();
    }
  }

  @Test
  @Timeout(60)
  void usesOneConnectionUntilTheProgramEnds() throws IOException {
    Path socket;
    try (Ssh ssh = Ssh.create(environment)) {
      RemoteHost host = ssh.connect(Destination.of("root@pi"), false);
      var outcome = host.run(script("echo \"it's $1\"; exit 3", "a  b"));
      assertThat(outcome.out()).isEqualTo("it's a  b");
      assertThat(outcome.exit()).isEqualTo(3);
      String calls = Files.readString(folder.resolve("calls"));
      assertThat(calls.lines()).hasSizeGreaterThan(1).first().asString().contains(" -M -S /tmp/");
      socket = Path.of(calls.replaceFirst("(?s).*? -S (\\S+) .*", "$1"));
      assertThat(socket).exists();
    }
    assertThat(socket.getParent()).doesNotExist();
  }

  @Test
  @Timeout(60)
  void reportsTheTimeoutOfTheLoginAndOfEachCommand() {
    List<String> heard = new ArrayList<>();
    try (Ssh ssh = Ssh.create(environment)) {
      ssh.reportingTo((to, timeout) -> heard.add(to.login() + " " + timeout.toSeconds()));
      ssh.connect(Destination.of("root@pi"), false)
          .run(script("true").within(Duration.ofSeconds(20)));
    }
    assertThat(heard).containsExactly("root@pi 120", "root@pi 20");
  }

  /** The script dies as the ssh-keyscan of macOS does at a closed port. */
  @Test
  void theSearchForHostKeysSurvivesAClosedPort() throws IOException {
    program("ssh-keyscan", "kill -PIPE $$\nshift 5\necho \"$1 ssh-ed25519 AAAA\"\n");
    try (Ssh ssh = Ssh.create(environment)) {
      assertThat(ssh.hostKeys(List.of("127.0.0.2", "127.0.0.3")))
          .isEqualTo(Map.of("127.0.0.3", "ssh-ed25519 AAAA"));
    }
  }

  /** The file is binary, and the greeting may not end with a line break. */
  @Test
  @Timeout(60)
  void leavesTheGreetingOutOfACopiedFile() throws IOException {
    byte[] bytes = new byte[100_000];
    new Random(1).nextBytes(bytes);
    Path there = Files.write(folder.resolve("there"), bytes);
    Path here = folder.resolve("here");
    try (Ssh ssh = Ssh.create(environment)) {
      RemoteHost host = ssh.connect(Destination.of("root@greets"), false);
      HostCall call = HostScript.FILE.call("print", there.toString()).into(here.toString());
      assertThat(host.run(call).exit()).isZero();
      assertThat(here).hasBinaryContent(bytes);
      Files.delete(there);
      var outcome = host.run(call);
      assertThat(outcome.exit()).isEqualTo(1);
      assertThat(outcome.err()).contains("there: No such file");
    }
  }

  @Test
  @Timeout(60)
  void becomesRootWithoutAPasswordIfPossible() throws IOException {
    program("id", "echo 1000");
    program("doas", "[ \"$1\" = -n ] && shift; AS=root exec \"$@\"");
    try (Ssh ssh = Ssh.create(environment)) {
      RemoteHost host = ssh.connect(Destination.of("pi@pi"), false);
      var outcome = host.run(script("echo $AS"));
      assertThat(outcome.out()).isEqualTo("root");
    }
  }

  /** doas or sudo on the host ask on the terminal, for example for a password. */
  @Test
  @Timeout(60)
  void asksForThePasswordOnlyOnce() throws IOException {
    program("id", "echo 1000");
    program(
        "doas",
        "[ \"$1\" != -n ] || exit 1; echo asked >>%s/asked; AS=root exec \"$@\"".formatted(folder));
    program("sudo", "exit 1");
    String terminal = Files.createFile(folder.resolve("terminal")).toString();
    List<Destination> all = List.of(Destination.of("pi@pi"));
    try (Ssh ssh = Ssh.create(environment, terminal, Duration.ofSeconds(50))) {
      assertThat(ssh.connect(all.get(0), false).needsPassword()).isTrue();
      assertThat(folder.resolve("asked")).doesNotExist();

      RemoteHost host = ssh.connect(all.get(0), true);
      assertThat(host.needsPassword()).isFalse();
      HostCall call = script("echo \"$AS $1\"; echo \"it's\"; echo no >&2; exit 3", "a  b's");
      for (int time = 0; time < 2; time++) {
        var outcome = host.run(call);
        assertThat(outcome.out()).isEqualTo("root a  b's\nit's");
        assertThat(outcome.err()).isEqualTo("no");
        assertThat(outcome.exit()).isEqualTo(3);
      }
      assertThat(folder.resolve("asked")).hasContent("asked");
    }
  }

  /** Two cards of one host have two keys. A test with a real ssh shows which of them it accepts. */
  @Test
  @Timeout(60)
  void passesExtraKnownHostsToEachSession() throws IOException {
    String file = folder.resolve("my seed/known_hosts").toString();
    try (Ssh ssh = Ssh.create(environment).withKnownHosts(file)) {
      RemoteHost host = ssh.connect(Destination.of("root@pi"), false);
      host.run(script("true"));
    }
    assertThat(Files.readAllLines(folder.resolve("calls")))
        .filteredOn(line -> line.contains("-oBatchMode="))
        .hasSize(2)
        .allMatch(line -> line.contains("-oGlobalKnownHostsFile=\"" + file + "\" /etc/ssh/"));
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** The command would otherwise continue while the laptop sleeps or its cable is unplugged. */
  @Test
  @Timeout(60)
  void endsTheProgramWhenItsInputEnds() {
    String line = HostScript.PROGRAM.line(List.of("300")).replace(Layout.LAUNCHER.value(), "sleep");
    CommandInput cut = stdin -> Thread.sleep(500);
    var outcome =
        new Commands(Commands.PATH)
            .run(Duration.ofSeconds(50), cut, OutputListener.NONE, "sh", "-c", line);
    assertThat(outcome.exit()).isEqualTo(143);
  }

  @Test
  @Timeout(60)
  void passesOnOnlyTheScriptsOwnLines() {
    List<String> heard = new ArrayList<>();
    try (Ssh ssh = Ssh.create(environment)) {
      HostCall call =
          script("echo one; printf two").withListener(new OutputListener(heard::add, heard::add));
      assertThat(ssh.connect(Destination.of("root@greets"), false).run(call).out())
          .isEqualTo("one\ntwo");
    }
    assertThat(heard).containsExactly("one", "two");
  }

  @Test
  @Timeout(60)
  void givesNoPartOfAnAnswerThatWasCutOff() {
    try (Ssh ssh = Ssh.create(environment)) {
      RemoteHost host = ssh.connect(Destination.of("root@pi"), false);
      HostCall cut = script("echo half; kill $PPID");
      assertThat(List.of(host.run(cut), host.run(cut.into(folder + "/file"))))
          .allMatch(outcome -> outcome.exit() == RemoteHost.INCOMPLETE && outcome.out().isEmpty());
    }
  }

  /** Returns a call of the script that runs its input. */
  @Test
  @Timeout(60)
  void makesControlCharactersVisibleButLeavesFilesAsTheyAre() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "a\u001bb");
    List<String> heard = new CopyOnWriteArrayList<>();
    HostCall call =
        script("printf 'out\\033[2J\\tx\\r\\n'; printf 'err\\033]0;\\007\\ry' >&2")
            .withListener(new OutputListener(heard::add, heard::add));
    try (Ssh ssh = Ssh.create(environment)) {
      RemoteHost host = ssh.connect(Destination.of("root@pi"), false);

      var outcome = host.run(call);

      String[] shown = {"out\\u001b[2J\tx", "err\\u001b]0;\\u0007\\u000dy"};
      assertThat(List.of(outcome.out(), outcome.err())).containsExactly(shown);
      assertThat(heard).containsExactlyInAnyOrder(shown);
      assertThat(host.run(HostScript.FILE.call("read", file.toString())).out())
          .isEqualTo("a\u001bb");
    }
  }

  private static HostCall script(String text, String... arguments) {
    return HostScript.STATUS.call(arguments).withInput(Content.of(text));
  }

  @Test
  @Timeout(60)
  void asksOnlyOnATerminalAndReportsAllProblemsTogether() {
    List<Destination> all =
        List.of("root@changed", "root@new", "root@off").stream().map(Destination::of).toList();
    try (Ssh ssh = Ssh.create(environment)) {
      HostSurvey survey = HostSurvey.of(ssh, all, false, progress);
      assertThat(survey.hosts()).isEmpty();
      assertThat(survey.missing())
          .extracting(missing -> Spelled.text(missing.problem().remedy()))
          .containsExactly(
              "if the card is new, remove the old key: ssh-keygen -R changed",
              "log in once and say yes: ssh root@new",
              Phrases.CHECK_THAT_IT_IS_ON + ", and that this works: ssh root@off");
      assertThat(progress.said).isEmpty();

      HostSurvey asked = HostSurvey.of(ssh, all, true, progress);
      assertThat(progress.passed).containsSubsequence("new: not reached", "new: reached");
      assertThat(asked.hosts())
          .extracting(host -> host.destination().host())
          .containsExactly("new");
    }
  }

  /** The login shell may start a program that waits for a key press. */
  @Test
  @Timeout(20)
  void givesUpOnAShellThatDoesNotRespond() {
    try (Ssh ssh = Ssh.create(environment, "/dev/null", Duration.ofSeconds(2))) {
      assertThatThrownBy(() -> ssh.connect(Destination.of("root@waits"), false))
          .isInstanceOfSatisfying(
              SshException.class,
              e ->
                  assertThat(e.problem())
                      .hasToString(
                          "root@waits did not respond within 2 s\n"
                              + "  see whether it waits for you: ssh root@waits true"));
    }
  }

  @Test
  void reportsAMissingSsh() {
    assertThatThrownBy(() -> Ssh.create(Map.of("PATH", folder.resolve("none").toString())))
        .isInstanceOf(BadInput.class);
  }

  @Test
  @Timeout(60)
  void aPassphraseThatWasTypedOnceOpensAllLaterLogins() {
    Destination first = Destination.of("root@locked");
    try (Ssh ssh = Ssh.create(environment)) {
      assertThatThrownBy(() -> ssh.connect(first, false)).hasMessageContaining("was rejected");

      ssh.connect(first, true);

      assertThat(ssh.connect(first, false)).isNotNull();
      assertThat(ssh.connect(Destination.of("root@also-locked"), false)).isNotNull();
    }
  }

  @Test
  @Timeout(60)
  void offersTheKeyOfTheCardsBeforeThoseOfSsh() throws IOException {
    Path key = Files.createFile(folder.resolve("my 1% key"));
    try (Ssh ssh = Ssh.create(environment).withKeyFiles(List.of(key.toString()))) {
      ssh.connect(Destination.of("root@pi"), false);
    }

    assertThat(folder.resolve("calls"))
        .content()
        .contains(
            "-oIdentityFile=\""
                + folder
                + "/my 1%% key\" -oIdentityFile=\""
                + folder
                + "/calls\" -x");
  }
}
