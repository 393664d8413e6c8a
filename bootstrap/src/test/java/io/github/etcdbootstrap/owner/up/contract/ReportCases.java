package io.github.etcdbootstrap.owner.up.contract;

import static io.github.etcdbootstrap.owner.up.contract.Contract.program;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ADDRESS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ADDRESS_CONFLICT;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ALERT;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ETCDCTL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ETCD_REASON;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.FILE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.GATE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_FOLDER;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_NEEDS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_SETTINGS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_VERSION;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.KUBECTL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.LIST_TRUSTED_CAS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.LOCK;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.NETWORK;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.NODE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.STORED;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.VITALS;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.contract.Contract.Case;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import java.util.List;

/** What the scripts report of a healthy fleet. */
record ReportCases(Contract on) {
  List<Case> all() {
    return List.of(
        new Case("look", this::look),
        new Case("etcd reports", this::etcd),
        new Case("etcdctl", this::etcdctl),
        new Case("K3s reports", this::k3s),
        new Case("network", this::network));
  }

  private void look() {
    on.look(
        1,
        "user 0",
        "name x-k3s-m-1",
        "machine \\w+",
        "openrc yes",
        "apk yes",
        "free \\d+",
        "system.*",
        "clock \\d{10}",
        "boot \\S+",
        "root (?!tmpfs)\\S+",
        "card",
        "settings-id.*",
        "card-id \\w{12}",
        "reached 192.168.7.11",
        "address 192.168.7.11 eth0 24",
        "mac [0-9a-f:]{17}",
        "java /usr/bin/java",
        "!outdated .*");
    on.look(
        2,
        "etcd runs",
        "health \\{\"health\":\"true\".*",
        "etcd_server_version\\{server_version=\"3[.\\d]+\"} 1",
        "etcd_server_is_leader [01]",
        "etcd_mvcc_db_total_size_in_bytes \\S+",
        "etcd_mvcc_db_total_size_in_use_in_bytes \\S+",
        "etcd_debugging_mvcc_current_revision \\d+",
        "data /var/lib/etcd/member/wal/.*wal",
        "peer \"?https://192.168.7.12:2380\"?",
        "release 3[.\\d]+",
        "token \\S+",
        "!earlier .*",
        "sum \\w{64}  /etc/etcd-bootstrap/seed/cluster.yml",
        "file birth.yml",
        "file revision.yml",
        "file x-k3s-m-2-.*started",
        "line token: .*");
    on.look(
        3,
        "k3s token",
        "k3s-installed yes",
        "k3s-runs yes",
        "k3s-answers yes",
        "!k3s-first-start yes",
        "file k3s.yaml",
        "file conf.yml",
        "k3s-service k3s " + ModelK3s.DATA,
        "file k3s.crt",
        "!k3s-need missing.*",
        "!k3s-(agent|stopped|ready) .*");
    on.look(
        4,
        "k3s token",
        "k3s-installed yes",
        "k3s-agent /etc/init.d/k3s-agent",
        "k3s-agent-runs yes k3s version v1.34.3.k3s1.*",
        "file agent.yaml",
        "k3s-service k3s-agent " + ModelK3s.DATA,
        "file k3s.crt",
        "!(k3s-runs|etcd|health|data|peer|token|release) .+");
  }

  private void etcd() {
    on.expect(1, GATE.call(), 0, "voters 3", "self up", "permit yes", "!down .*");
    on.expect(4, GATE.call(), 0, "permit yes", "!voters .*");
    on.expect(1, ETCD_REASON.call(), 0, "!.+");
    on.expect(
        1, VITALS.call("x-k3s-m-1"), 0, "etcd_server_has_leader 1", "etcd_server_is_learner 0");
    String sum = on.fetch(1, FILE.call("print", "/etc/etcd/ca.pem")).sum().hex();
    on.expect(1, LIST_TRUSTED_CAS.call(), 0, "etcd " + sum, "k3s runs", "!k3s-older .*");
    on.expect(1, LOCK.call(), 0, "locked", "!busy");
    on.expect(1, ALERT.call("try"), 1);
    on.expect(1, program("plan"), 0, ".*nothing to change.*");
    on.expect(
        1,
        program("verify --json"),
        0,
        ".*changes\\W+\\[ ?].*",
        ".*healthy\\W+true.*",
        ".*served\\W+true.*");
    on.expect(4, program("plan"), 127);
  }

  private void etcdctl() {
    on.expect(
        1,
        ETCDCTL.call("member", "list"),
        0,
        "\\w+, started, x-k3s-m-2, https://192.168.7.12:2380, https://192.168.7.12:2379, false");
    on.expect(1, ETCDCTL.call("put", "/notes/a", "one two"), 0, "OK");
    on.expect(2, ETCDCTL.call("get", "--prefix", "/notes/"), 0, "/notes/a", "one two");
    on.expect(
        2, ETCDCTL.call("get", "--keys-only", "--prefix", "/notes/"), 0, "/notes/a", "!one two");
    on.expect(2, ETCDCTL.call("get", "--print-value-only", "/notes/a"), 0, "!/notes/a", "one two");
    on.expect(2, ETCDCTL.call("get", "--print-value-only", "/notes/"), 0, "!.+");
    on.expect(
        2,
        ETCDCTL.call("get", "--write-out=json", "--prefix", K3sNode.KEYS),
        0,
        ".*\"kvs\":(.*?\"value\":\"azhz){4}.*");
    String note = "/etcd-bootstrap/system/other";
    on.expect(1, ETCDCTL.call("put", note, "x"), 0);
    on.expect(2, STORED.call(), 0, ".*\"kvs\":(.*?\"value\":\"azhz){4}.*", note, "x");
    on.expect(1, ETCDCTL.call("del", note), 0);
    on.expect(3, ETCDCTL.call("del", "/notes/a"), 0, "1");
    on.expect(3, ETCDCTL.call("del", "/notes/a"), 0, "0");
  }

  private void k3s() {
    on.expect(1, K3S_FOLDER.call(), 0, ModelK3s.DATA);
    on.expect(1, K3S_SETTINGS.call(), 0, "/etc/rancher/k3s/config.yaml.d/etcd.yaml:\\S+");
    on.expect(1, K3S_NEEDS.call("meet"), 0);
    on.expect(1, K3S_NEEDS.call("coredns"), 0);
    on.expect(1, K3S_NEEDS.call("check"), 0, "!missing .*");

    on.expect(1, K3S_VERSION.call("file", "/usr/local/bin/k3s"), 0, "k3s version v1.34.3.k3s1.*");
    on.expect(1, K3S_VERSION.call("channel", "v1.34"), 0, "https://.*/tag/v1.34.3.k3s1");
    on.await(
        1, KUBECTL.call("nodes"), 0, "/usr/local/bin/k3s", "NAME +STATUS.*", "x-k3s-m-4 +Ready.*");
    on.expect(3, KUBECTL.call("users", "home", "photos"), 0, "!.+");
    on.expect(3, KUBECTL.call("delete-pods", "home", "app"), 0);
    on.expect(1, NODE.call("pods", "x-k3s-m-4"), 0, "!.+");
    on.expect(1, NODE.call("close", "x-k3s-m-4", "60"), 0);
    on.expect(2, NODE.call("open", "x-k3s-m-4"), 0);
    on.expect(1, program("k3s"), 0, "!.*rc-service.*");
  }

  private void network() {

    on.expect(1, NETWORK.call("routes"), 0, "default via 192.168.7.1 dev eth0.*");
    on.expect(1, NETWORK.call("sources", "192.168.7.12"), 0, "\\d+: eth0 +inet 192.168.7.11/24 .*");
    on.expect(
        1, ADDRESS_CONFLICT.call().withInput(Program.serviceFiles().addressCheck()), 0, "!.+");
    on.expect(1, ADDRESS.call("is-free", "192.168.7.50", "eth0"), 0);
    on.expect(1, ADDRESS.call("is-free", "192.168.7.12", "eth0"), 1);
  }
}
