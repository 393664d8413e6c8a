package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.MarkWriter;
import java.util.List;

/** Repairs on the host itself, whatever happens in its cluster. */
final class LocalStories {
  private static final HostPath KEY = Layout.ETC.child("x-k3s-m-1-key.pem");

  private LocalStories() {}

  private static FactsBuilder newer(ClusterSpec spec) {
    return aHealthyMember(ExampleCluster.config(spec, 1))
        .file(Layout.CURRENT, FileState.link("v3.5.16", Ownership.root(0777)))
        .file(Layout.DATA_VERSION, FileState.file(Content.of("3.5.16\n"), MarkWriter.OWNERSHIP))
        .runningOtherProgram()
        .writer("3.5.16");
  }

  static List<Story> all() {
    return List.of(
        new Story(
            "local-files-readable-for-all",
            "Somebody has made a key and the data folder readable for all users.",
            aHealthyMember()
                .file(KEY, new Ownership("root", "etcd", 0644))
                .file(ExampleCluster.DATA, new Ownership("etcd", "etcd", 0755))),
        new Story(
            "local-queue-script-missing",
            "An older program has set this member up. Its queue is shortened without a restart.",
            aHealthyMember().file(Layout.QUEUE_SCRIPT, FileState.ABSENT)),
        new Story(
            "local-files-with-wrong-owner",
            "Somebody has copied a certificate as root, and has changed the owner of etcd-run.",
            aHealthyMember()
                .file(Layout.ETC.child("ca.pem"), Ownership.root(0640))
                .file(Layout.RUNNER, new Ownership("etcd", "etcd", 0755))),
        new Story(
            "local-certificate-renewed-for-the-same-key",
            "The seed has a new certificate for the same key. They match at any moment.",
            aHealthyMember()
                .file(
                    Layout.ETC.child("x-k3s-m-1.pem"),
                    FileState.file(Content.of("old"), new Ownership("root", "etcd", 0640)))),
        new Story(
            "local-pair-interrupted",
            "A run was interrupted when a new pair was in place, but also still staged. The"
                + " whole step is repeated.",
            aHealthyMember()
                .file(
                    Layout.nextOf(Layout.ETC.child("x-k3s-m-1.pem")),
                    FileState.file(Content.of("new"), new Ownership("root", "etcd", 0640)))),
        new Story(
            "local-certificate-renewed",
            "The seed has a new certificate and a new key. No copy of the old key is kept.",
            aHealthyMember()
                .file(
                    KEY, FileState.file(Content.of("old key"), new Ownership("root", "etcd", 0640)))
                .file(
                    Layout.ETC.child("x-k3s-m-1.pem"),
                    FileState.file(Content.of("old"), new Ownership("root", "etcd", 0640)))),
        new Story(
            "local-tuning-changed",
            "The tuning in cluster.yml has changed.",
            aHealthyMember()
                .file(Layout.CONF, conf().replace("interval: 500", "interval: 100"))
                .runningConf("", conf().replace("interval: 500", "interval: 100"))),
        new Story(
            "local-conf-edited",
            "Somebody has edited conf.yml after etcd was started.",
            aHealthyMember().file(Layout.CONF, conf().replace("interval: 500", "interval: 100"))),
        new Story(
            "local-conf-of-an-etcd-started-by-hand",
            "etcd was not started by etcd-run, so it probably uses the conf.yml that is there.",
            aHealthyMember()
                .file(Layout.CONF, conf().replace("interval: 500", "interval: 100"))
                .withoutRunningConf()),
        new Story(
            "local-conf-many-differences",
            "The owner's own conf.yml is replaced. A copy is kept, and the differences are listed.",
            aHealthyMember()
                .file(
                    Layout.CONF,
                    """
                    name: other
                    data-dir: /var/lib/etcd
                    listen-peer-urls: ""
                    initial-cluster: other=https://192.168.7.11:2380
                    log-outputs: [stderr, /tmp/x]
                    """)),
        new Story(
            "local-conf-not-yaml",
            "conf.yml is not valid YAML.",
            aHealthyMember().file(Layout.CONF, "name: [\n")),
        new Story(
            "local-conf-comments",
            "Only a comment in conf.yml has changed.",
            aHealthyMember().file(Layout.CONF, conf() + "# mine\n")),
        new Story(
            "local-own-init-script",
            "The init script and settings of Alpine or the owner are moved aside.",
            aHealthyMember()
                .file(Layout.INIT_SCRIPT, "#!/sbin/openrc-run\ncommand=/usr/bin/etcd\n")
                .file(Layout.CONF_D, "ETCD_NAME=x\n")),
        new Story(
            "local-links-in-place-of-files",
            "The owner's init script and conf.yml are links, which are kept.",
            aHealthyMember()
                .file(Layout.INIT_SCRIPT, link("/srv/etcd.initd"))
                .file(Layout.CONF, link("/srv/conf.yml"))),
        new Story(
            "input-links-in-place-of-folders",
            "The data folder and the program's own folder are links to folders that do not"
                + " belong to this program.",
            aHealthyMember()
                .file(ExampleCluster.DATA, link("/mnt/ssd/etcd"))
                .file(Layout.STATE, link("/mnt/ssd/etcd-bootstrap"))),
        new Story(
            "local-older-init-script-of-this-program",
            "An older init script of this program is replaced without a copy.",
            aHealthyMember()
                .file(
                    Layout.INIT_SCRIPT, "#!/sbin/openrc-run\n# Written by etcd-bootstrap.\nx=1\n")),
        new Story(
            "local-not-in-runlevel",
            "Somebody has removed the service from its runlevel.",
            aHealthyMember().runlevels()),
        new Story(
            "local-wrong-runlevel",
            "Somebody has put the service into the runlevel boot instead.",
            aHealthyMember().runlevels("boot")),
        new Story(
            "local-account-with-another-number",
            "The account was created again with another number. The data gets the new owner,"
                + " and etcd is restarted.",
            aHealthyMember()
                .runningAs("100")
                .strays(Layout.member(ExampleCluster.DATA), 12)
                .strays(Layout.MARKS, 1)
                .file(ExampleCluster.DATA, new Ownership("100", "etcd", 0700))),
        new Story(
            "local-account-of-a-cluster-made-by-hand",
            "etcd runs under the owner's account, and only that account can read its keys"
                + " and certificates. One certificate was renewed.",
            aHealthyMember()
                .runningAs("db")
                .withoutRunningConf()
                .strays(Layout.member(ExampleCluster.DATA), 12)
                .file(Layout.ETC.child("server-key.pem"), new Ownership("db", "db", 0600))
                .file(
                    Layout.ETC.child("client.pem"),
                    FileState.file(Content.of("former"), new Ownership("db", "db", 0644)))
                .file(Layout.CONF, new Ownership("db", "db", 0644))),
        new Story(
            "local-account-missing",
            "The account is missing while etcd runs. Its new number is known only after it"
                + " was created.",
            aHealthyMember().runningAs("100").withoutEtcdAccount()),
        new Story(
            "local-apk-etcd",
            "Alpine's package has installed another etcd in /usr/bin, which is left alone.",
            aHealthyMember()
                .file(Layout.APK_PROGRAM, FileState.file(Content.of("ELF"), Ownership.root(0755)))),
        new Story(
            "local-leftovers",
            "One run was interrupted while it unpacked a release, and another one while it"
                + " wrote a key.",
            aHealthyMember()
                .leftover(Layout.RELEASES.child(".staging-0011aabb"))
                .leftover(Layout.ETC.child(".x-k3s-m-1-key.pem.etcd-bootstrap-0011aabb"))),
        new Story(
            "local-restart-pending",
            "A run was interrupted after it had written conf.yml. The next one sees that"
                + " etcd still needs a restart.",
            aHealthyMember().runningConf("", conf().replace("interval: 500", "interval: 100"))),
        new Story(
            "local-restart-of-two",
            "One of two members needs a restart, which costs the quorum for a moment. The"
                + " plan says so.",
            aHealthyMember(ExampleCluster.config(ExampleCluster.spec(2), 1)).runningAs("etcd2")),
        new Story(
            "local-restart-of-one",
            "The only member needs a restart.",
            aHealthyMember(ExampleCluster.config(ExampleCluster.spec(1), 1)).runningOtherProgram()),
        new Story(
            "local-initial-cluster-needs-no-restart",
            "After its first start, etcd runs with initial-cluster. That is not a reason for"
                + " a restart.",
            aHealthyMember()
                .runningConf(
                    "",
                    conf().replace("\"existing\"", "\"new\"")
                        + "initial-cluster: x\ninitial-cluster-token: y\n")),
        new Story(
            "local-ca-changed",
            "The new ca.pem is installed, but etcd was started with the old one.",
            aHealthyMember().runningConf("00", conf())),
        new Story(
            "local-program-damaged-while-etcd-runs",
            "The file of the program is damaged, but not the etcd that runs. No restart is needed.",
            aHealthyMember().damagedProgram("etcd")),
        new Story(
            "local-program-damaged",
            "A program is not as it was installed, so the release is installed again.",
            aHealthyMember().damagedProgram("etcdctl")),
        new Story(
            "local-program-mode",
            "A program is not executable for others any more.",
            aHealthyMember()
                .file(
                    HostPath.of("/usr/local/lib/etcd/v3.5.2/etcd"),
                    new Ownership("etcd", "etcd", 0700))),
        new Story(
            "local-folders-with-wrong-owner",
            "Some folders and notes have the wrong owner or mode.",
            aHealthyMember()
                .file(Layout.RELEASES, Ownership.root(0700))
                .file(
                    HostPath.of("/usr/local/lib/etcd/v3.5.2"),
                    new Ownership("nobody", "nobody", 0755))
                .file(
                    HostPath.of("/usr/local/lib/etcd/v3.5.2/SHA256SUMS"),
                    new Ownership("nobody", "nobody", 0666))
                .file(Layout.RUNNER.parent(), Ownership.root(0777))
                .file(
                    Layout.DATA_DISK,
                    FileState.file(Content.of("SERIAL-1\nx\n"), new Ownership("etcd", "etcd", 0)))),
        new Story(
            "local-program-in-the-way",
            "Somebody has put another program into /usr/local/bin, which is moved aside.",
            aHealthyMember()
                .file(
                    Layout.PROGRAMS.child("etcd"),
                    FileState.file(Content.of("ELF"), Ownership.root(0755)))),
        new Story(
            "version-raised",
            "cluster.yml names a newer etcd than the installed one.",
            aHealthyMember()
                .file(Layout.CURRENT, FileState.link("v3.5.1", Ownership.root(0777)))
                .runningOtherProgram()
                .writer("3.5.1")),
        new Story(
            "version-lowered",
            "cluster.yml names an older etcd than the one that wrote the data.",
            newer(ExampleCluster.withVersion())),
        new Story(
            "version-lowered-by-default",
            "The data is from a newer etcd than the default, and cluster.yml names no version.",
            newer(ExampleCluster.spec())),
        new Story(
            "version-lowered-unattended",
            "cluster.yml names an older etcd than the one that wrote the data, and the run"
                + " is unattended.",
            newer(ExampleCluster.withVersion()).options(RunOptions.UNATTENDED)),
        new Story(
            "version-lowered-at-a-take-over",
            "cluster.yml names an older etcd than the one that runs, which this program has"
                + " never started.",
            newer(ExampleCluster.withVersion()).file(Layout.DATA_VERSION, FileState.ABSENT)),
        new Story(
            "version-of-another-minor",
            "The data is from a minor version from which this program has no upgrade.",
            aHealthyMember().writer("3.4.9")),
        new Story(
            "version-newer-without-data",
            "The installed etcd is newer than the one that cluster.yml names, and there is"
                + " no data yet.",
            aBareHost()
                .birth()
                .file(Layout.CURRENT, FileState.link("v3.5.16", Ownership.root(0777)))),
        new Story(
            "local-hosts-file",
            "The block in the managed hosts file is corrected, and the owner's line stays.",
            aHealthyMember(ExampleCluster.config(ExampleCluster.named(), 1))
                .file(
                    Layout.HOSTS,
                    """
                    127.0.0.1 localhost
                    # etcd-bootstrap begin (manage-hosts in cluster.yml)
                    192.168.7.99 x-k3s-m-1.edge.huatai.me x-k3s-m-1
                    # etcd-bootstrap end
                    192.168.7.1 router
                    """)),
        new Story(
            "local-repair-without-dns",
            "A file needs a repair while DNS does not work. The repair does not depend on it.",
            aHealthyMember().file(Layout.PROFILE, "x=1\n").name("x-k3s-m-2")),
        new Story(
            "input-all-problems-together",
            "All problems with the input are reported together, and nothing is planned.",
            aBareHost()
                .notRoot()
                .withoutOpenRc()
                .certificates(
                    new Certificates.Verdict(
                        List.of(
                            new Problem("x-k3s-m-1.pem has expired", "make a new one with cfssl")),
                        List.of()))
                .name("x-k3s-m-2")),
        new Story(
            "local-certificate-warning",
            "A warning about the certificates is added to every plan.",
            aHealthyMember()
                .certificates(
                    new Certificates.Verdict(
                        List.of(),
                        List.of(Remedy.of("server.pem does not cover the service's name"))))));
  }

  private static FileState link(String target) {
    return FileState.link(target, Ownership.root(0777));
  }

  private static String conf() {
    return ConfYml.conf(ExampleCluster.config()).text();
  }
}
