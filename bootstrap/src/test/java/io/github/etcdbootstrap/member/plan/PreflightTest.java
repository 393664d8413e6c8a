package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.anInstalledHost;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightTest {
  private static final long MEGABYTE = 1 << 20;
  private static final long PLENTY = 8000 * MEGABYTE;

  @Test
  void aNormalHostHasNoProblems() {
    assertThat(problems(aBareHost().mount("/", true, PLENTY))).isEmpty();
  }

  @Test
  void aRunWithoutRootIsRefusedFirst() {
    Host.Identity identity = aBareHost().notRoot().facts().identity();
    assertThatThrownBy(() -> Preflight.requireRoot(identity))
        .isInstanceOf(BadInput.class)
        .hasMessage(
            "etcd-bootstrap is not running as root\n  run it as root: put doas or sudo before the command");
    Preflight.requireRoot(aBareHost().facts().identity());
  }

  @Test
  void withoutRootInPasswdNoOwnerCanBeSet() {
    assertThat(problems(aBareHost().withoutRootAccount()))
        .containsExactly("/etc/passwd has no user root: it is damaged or unreadable");
  }

  @Test
  void aNameMustNotResolveToAnotherHost() {
    FactsBuilder host =
        aBareHost()
            .name("x-k3s-m-1")
            .name("x-k3s-m-2", "192.168.7.99")
            .name("x-k3s-m-3", "192.168.7.13");
    assertThat(problems(host))
        .containsExactly(
            "the name x-k3s-m-1 does not resolve on this host, but peers are told to use it",
            "the name x-k3s-m-2 belongs to another host: here it resolves to 192.168.7.99, but"
                + " cluster.yml says 192.168.7.12");
  }

  /**
   * The peers know the member by its address. If they got a name that does not resolve, they would
   * lose it.
   */
  @Test
  void aMemberGetsANewNameOnlyIfThatResolves() {
    FactsBuilder member = aHealthyMember().withoutLeader().page(2, FORMED, 1, 2, 3);

    assertThat(problems(member.quorum(MemberLists.ALL).name("x-k3s-m-1"))).isEmpty();
    assertThat(problems(member.quorum(MemberLists.moved(MemberLists.ALL, 1, "192.168.7.9"))))
        .containsExactly(
            "the name x-k3s-m-1 does not resolve on this host, but peers are told to use it");
  }

  @Test
  void onlyTheHostsOwnNameMayResolveToTheLoopback() {
    assertThat(problems(aBareHost().name("x-k3s-m-1", "127.0.1.1"))).isEmpty();
    assertThat(problems(aBareHost().name("x-k3s-m-2", "127.0.1.1"))).hasSize(1);
  }

  /** etcd tries the wrong address too, and maybe first. */
  @Test
  void aNameThatResolvesToAnotherHostTooIsAWarning() {
    FactsBuilder host =
        aBareHost()
            .name("x-k3s-m-1", "127.0.1.1", "192.168.7.11")
            .name("x-k3s-m-2", "192.168.7.99", "192.168.7.12")
            .name("x-k3s-m-3", "192.168.7.13", "fd00::13");
    assertThat(problems(host)).isEmpty();
    assertThat(Spelled.texts(host.plan().warnings()))
        .containsExactly(
            "the name x-k3s-m-2 resolves to 192.168.7.12 here, and to 192.168.7.99 too, which"
                + " cluster.yml does not know");
  }

  @Test
  void theOwnersLinesInTheHostsFileMustNotMisdirectAMember() {
    String lines =
        """
        127.0.1.1 x-k3s-m-1.edge.huatai.me
        192.168.7.98  X-k3s-m-2.edge.huatai.me\tx-k3s-m-2 # the old Pi
        192.168.7.99 x-k3s-m-2.edge.huatai.me
        192.168.7.13 x-k3s-m-3.edge.huatai.me
        # 192.168.7.97 x-k3s-m-3.edge.huatai.me
        somewhere x-k3s-m-3.edge.huatai.me
        192.168.7.96 not-x-k3s-m-3.edge.huatai.me
        """;
    String problem =
        "a line in /etc/hosts has 192.168.7.98, 192.168.7.99 for"
            + " x-k3s-m-2.edge.huatai.me, but cluster.yml says 192.168.7.12";

    assertThat(
            problems(
                aBareHost(ExampleCluster.config(ExampleCluster.named(), 1))
                    .file(Layout.HOSTS, lines)))
        .containsExactly(problem);
    FactsBuilder member = aHealthyMember(ExampleCluster.config(ExampleCluster.named(), 1));
    String block = member.facts().file(Layout.HOSTS).content().orElseThrow().text();
    assertThat(Spelled.texts(member.file(Layout.HOSTS, lines + block).plan().warnings()))
        .singleElement()
        .asString()
        .startsWith(problem + "; delete that line");
    assertThat(Spelled.texts(member.file(Layout.HOSTS, block).plan().warnings())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, 2379, true",
    "::, 2380, true",
    "192.168.7.11, 2380, true",
    "127.0.0.1, 2379, true",
    "127.0.0.1, 2381, true",
    "127.0.0.1, 2380, false",
    "192.168.7.11, 2381, false",
    "0.0.0.0, 2382, false"
  })
  void aPortIsTakenByAddress(String address, int port, boolean taken) {
    List<String> problems = problems(aBareHost().listener(address, port, "nginx", 12));
    String words = "port %d, which etcd needs, is taken by nginx (PID 12)";
    assertThat(problems).isEqualTo(taken ? List.of(words.formatted(port)) : List.of());
  }

  /** K3s cannot move its etcd to other ports. Three taken ports are one problem. */
  @Test
  void theEtcdOfK3sIsRecognized() {
    assertThat(
            problems(
                aBareHost()
                    .listener("192.168.7.11", 2379, "k3s-server", 12)
                    .listener("192.168.7.11", 2380, "k3s-server", 12)))
        .containsExactly(
            Phrases.K3S_ALREADY_HAS_ITS_OWN_ETCD + ", on the ports that this one needs");
  }

  @Test
  void anEtcdOutsideTheServiceIsATemporaryRefusal() {
    Plan plan = aBareHost().listener("192.168.7.11", 2379, "etcd", 12).plan();
    Refusal refusal = plan.refusal().orElseThrow();
    assertThat(refusal.reason())
        .isEqualTo(
            "etcd (PID 12) listens on port 2379 of this host, but the service etcd is not running");
    assertThat(refusal.mayPass()).isTrue();
  }

  @Test
  void spaceIsNeededOnlyForFilesThatAreMissing() {
    assertThat(problems(aHealthyMember().mount("/", true, 0))).isEmpty();
    assertThat(problems(anInstalledHost().mount("/", true, 100 * MEGABYTE)))
        .containsExactly(
            "no room on the file system at / for /var/lib/etcd: free 100 MiB, needed 150 MiB");
    assertThat(problems(aBareHost().mount("/usr/local/lib/etcd", true, 20 * MEGABYTE)))
        .containsExactly(
            "no room on the file system at /usr/local/lib/etcd for /usr/local/lib/etcd/v3.5.2,"
                + " /usr/local/lib/etcd/current: free 20 MiB, needed 89 MiB");
  }

  /** Data that was moved aside still needs space, and the owner may not need it any more. */
  @Test
  void afterStartingOverTheOldDataIsNamed() {
    FactsBuilder host =
        anInstalledHost()
            .data(Facts.Data.Kind.EARLIER)
            .movedAside("member-20260101T080000Z")
            .mount("/", true, 100 * MEGABYTE);

    BadInput thrown = catchThrowableOfType(BadInput.class, host::plan);

    assertThat(thrown.problems())
        .singleElement()
        .satisfies(p -> assertThat(p.cause()).endsWith("free 100 MiB, needed 150 MiB"))
        .satisfies(
            p ->
                assertThat(Spelled.text(p.remedy()))
                    .endsWith("not needed: rm -r /var/lib/etcd/aside/member-20260101T080000Z"));
  }

  @Test
  void eachFileSystemIsReportedOnce() {
    FactsBuilder host =
        aBareHost()
            .mount("/", true, PLENTY)
            .mount("/etc", true, 4096)
            .mount("/var/lib/etcd", true, MEGABYTE);
    assertThat(problems(host))
        .satisfiesExactly(
            etc -> assertThat(etc).startsWith("no room on the file system at /etc for"),
            data -> assertThat(data).contains("/var/lib/etcd: free 1 MiB, needed 151 MiB"));
  }

  @Test
  void aReadOnlyFileSystemMattersOnlyIfItIsWrittenTo() {
    assertThat(problems(aHealthyMember().mount("/", false, PLENTY))).isEmpty();
    assertThat(
            problems(
                aHealthyMember().file(Layout.CONF_D, "# etcd-bootstrap\n").mount("/", false, 0)))
        .containsExactly(
            "the file system at / is read-only, but /etc/conf.d/etcd must be written there");
    assertThat(problems(aBareHost().mount("/", false, PLENTY)).get(0))
        .startsWith("the file system at / is read-only, but /usr/local/lib/etcd/v3.5.2, ")
        .endsWith(" more must be written there");
  }

  @Test
  void aFileInPlaceOfAFolderIsLeftToTheOwner() {
    FileState file = FileState.file(Content.of("x"), Ownership.root(0644));
    FileState folder = FileState.folder(Ownership.root(0755));
    FileState fifo =
        new FileState(
            FileState.Kind.OTHER,
            Optional.of(Ownership.root(0644)),
            Optional.empty(),
            Optional.empty());
    FactsBuilder host =
        aBareHost()
            .file(Layout.ETC, file)
            .file(Layout.CONF, folder)
            .file(Layout.CONF_D, fifo)
            .file(Layout.CURRENT, folder);
    assertThat(problems(host))
        .containsExactly(
            "/usr/local/lib/etcd/current is a folder, expected a link",
            "/etc/etcd is a file, expected a folder",
            "/etc/conf.d/etcd is neither file nor folder, expected a file",
            "/etc/etcd/conf.yml is a folder, expected a file");
  }

  /** The owner's lines would be lost, and only the members' block would be left. */
  @Test
  void anUnreadableHostsFileIsNotReplaced() {
    Ownership owner = Ownership.root(0644);
    FileState large =
        new FileState(FileState.Kind.FILE, Optional.of(owner), Optional.empty(), Optional.empty());
    FileState link = FileState.link("/srv/hosts", owner);
    FactsBuilder managed = aBareHost(ExampleCluster.config(ExampleCluster.named(), 1));

    assertThat(problems(managed.file(Layout.HOSTS, link)))
        .containsExactly(
            "/etc/hosts is a link to /srv/hosts, so the members' block cannot be written there");
    assertThat(problems(managed.file(Layout.HOSTS, FileState.folder(owner))))
        .containsExactly("/etc/hosts is a folder, so the members' block cannot be written there");
    assertThat(problems(managed.file(Layout.HOSTS, large)))
        .containsExactly(
            "/etc/hosts is larger than 1 MiB, so the members' block cannot be written there");
    assertThat(problems(managed.file(Layout.HOSTS, FileState.ABSENT))).isEmpty();
    assertThat(problems(aBareHost().file(Layout.HOSTS, large))).isEmpty();
  }

  @Test
  void parentFoldersMustBeFoldersToo() {
    FileState file = FileState.file(Content.of("x"), Ownership.root(0644));
    FileState link = FileState.link("/mnt/seed", Ownership.root(0777));
    assertThat(problems(aBareHost().file(Layout.RELEASES, file).file(Layout.RUNNER.parent(), file)))
        .containsExactly(
            "/usr/local/lib/etcd is a file, expected a folder",
            "/usr/local/lib/etcd-bootstrap is a file, expected a folder");
    assertThat(problems(aBareHost().file(Layout.KEPT_SEED, file)))
        .containsExactly("/var/lib/etcd-bootstrap/seed is a file, expected a folder");
    assertThat(problems(aBareHost().file(Layout.KEPT_SEED, link)))
        .containsExactly("/var/lib/etcd-bootstrap/seed is a link to /mnt/seed, expected a folder");
    assertThat(problems(aBareHost().file(Layout.RELEASES, link))).isEmpty();
  }

  private static List<String> problems(FactsBuilder scenario) {
    BadInput thrown = catchThrowableOfType(BadInput.class, scenario::plan);
    return thrown == null ? List.of() : thrown.problems().stream().map(Problem::cause).toList();
  }
}
