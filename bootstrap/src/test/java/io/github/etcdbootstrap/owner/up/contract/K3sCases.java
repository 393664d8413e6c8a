package io.github.etcdbootstrap.owner.up.contract;

import static io.github.etcdbootstrap.owner.up.contract.Contract.program;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ADDRESS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ETCDCTL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.FILE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_DOWNLOAD;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_READY;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_SERVICE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_TRIAL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_VERSION;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.KUBECTL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.LOOK;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.NODE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ROTATE;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.owner.up.contract.Contract.Case;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.util.List;
import java.util.Optional;

/** K3s that is stopped, ends, crashes and waits, its shared address, and its token. */
record K3sCases(Contract on) {
  static final int NOT_READY = 3;

  List<Case> all() {
    return List.of(
        new Case("K3s is stopped", this::stopped),
        new Case("K3s ends", this::ends),
        new Case("K3s crashes", this::crashes),
        new Case("K3s waits", this::waits),
        new Case("download", this::download),
        new Case("agent", this::agent),
        new Case("shared address", this::address),
        new Case("token", this::token));
  }

  static HostCall server(String action) {
    return K3S.call(action, "", "", "k3s", "");
  }

  private void stopped() {
    on.expect(2, server("check"), 0);
    on.expect(2, K3S_SERVICE.call("pause"), 0);
    on.expect(2, server("check"), NOT_READY, "its service k3s does not run.*");
    on.look(2, "k3s-stopped yes", "k3s-installed yes", "!k3s-(runs|respawns|service) .*");
    on.expect(2, KUBECTL.call("nodes"), 1, "2> .*refused.*");
    on.expect(2, NODE.call("open", "x-k3s-m-4"), 1, "2> .*refused.*");
    on.expect(2, program("k3s"), 0, ".*rc-service k3s (re)?start.*");
    on.await(1, KUBECTL.call("nodes"), 0, "x-k3s-m-2 +NotReady.*");
    on.expect(1, server("check"), 0);
    on.expect(2, K3S_SERVICE.call("start"), 0);
    on.expect(2, server("await"), 0);
    on.look(2, "!k3s-stopped .*", "k3s-runs yes");
  }

  private void ends() {
    on.expect(2, FILE.call("move", "/usr/local/bin/k3s", "/root/k3s"), 0);
    on.expect(2, server("restart"), 1);
    on.expect(2, server("check"), NOT_READY, "its service k3s does not run.*");
    on.look(2, "!k3s-runs .*");
    on.expect(2, FILE.call("move", "/root/k3s", "/usr/local/bin/k3s"), 0);
    on.expect(2, server("start"), 0);
  }

  private void crashes() {
    InstallLine line =
        InstallLine.of(
            Optional.of(ModelFleets.K3S_VERSION),
            "stable",
            ModelK3s.AUDIT_OPTION + "/srv/audit.yaml");
    on.expect(2, K3S_TRIAL.call("begin", "/etc/init.d/k3s"), 0);
    on.expect(
        2,
        K3S.call("upgrade", line.withoutInternet().toString(), "", "k3s", ""),
        NOT_READY,
        "K3s keeps exiting: .+");
    on.look(2, "k3s-runs yes", "k3s-respawns yes");
    on.expect(2, server("check"), NOT_READY, "K3s has exited: .+");
    on.write(
        2,
        "/srv/audit.yaml",
        "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}");
    on.await(2, server("check"), 0);
    on.expect(2, K3S_TRIAL.call("undo"), 0);
    on.expect(2, FILE.call("delete", "/srv/audit.yaml"), 0);
    on.expect(2, server("restart"), 0);
    on.expect(2, K3S_TRIAL.call("end"), 0);
    on.look(2, "!k3s-respawns .*");
  }

  /** `k3s restart` would wait for three minutes here, which K3sScriptTest covers. */
  private void waits() {
    on.expect(3, K3S_TRIAL.call("begin", ModelK3s.REGISTRIES), 0);
    on.write(
        3,
        ModelK3s.REGISTRIES,
        "configs:\n  nas.example:\n    tls:\n      insecure_skip_verify: \"true\"\n");
    on.expect(3, server("check"), 0);
    on.expect(3, K3S_SERVICE.call("stop"), 0);
    on.expect(3, K3S_SERVICE.call("start"), 0);
    on.expect(
        3,
        server("check"),
        NOT_READY,
        "its node is not ready: Waiting to retrieve agent configuration.*");
    on.look(3, "k3s-runs yes", "!k3s-respawns .*");
    on.expect(3, K3S_TRIAL.call("undo"), 0);
    on.await(3, server("check"), 0);
    on.expect(3, K3S_TRIAL.call("end"), 0);
  }

  private void download() {
    String version = ModelFleets.K3S_VERSION;
    HostCall place = K3S.call("restart", "", "", "k3s", "", version);
    on.write(2, "/run/offline", "yes");
    on.expect(2, K3S_DOWNLOAD.call(version), 1, "cannot download https://get.k3s.io");
    on.look(2, "!k3s-download .*");
    on.expect(2, place, 1, "its download of K3s .* is gone");
    on.expect(2, FILE.call("delete", "/run/offline"), 0);
    on.expect(2, K3S_DOWNLOAD.call("v1.35.1+k3s1"), 0);
    on.look(2, "k3s-download v1.35.1.k3s1");
    on.expect(2, K3S_VERSION.call("file", "/usr/local/bin/k3s"), 0, "k3s version v1.34.3.k3s1.*");
    on.expect(2, place, 1, "its download of K3s .* is gone");
    on.expect(2, K3S_DOWNLOAD.call(version), 0);
    on.expect(2, place, 0);
    on.look(2, "!k3s-download .*");
  }

  private void agent() {
    on.expect(4, K3S.call("renew", "", ModelFleets.K3S_VERSION, "k3s-agent", ModelK3s.DATA), 0);
    on.expect(4, K3S.call("check", "", "", "k3s-agent", ModelK3s.DATA), 0);
  }

  private void address() {
    on.expect(1, K3S_READY.call(), 127);
    on.fleet.up("--k3s-address 192.168.7.50");
    on.expect(1, ADDRESS.call("stop"), 0);
    on.expect(2, ADDRESS.call("stop"), 0);
    on.look(1, "!(k3s-ready|shared) .*", "!sum .*(keepalived|zz-address).*");
    on.expect(3, ADDRESS.call("restart"), 0);
    on.await(
        3, LOOK.call(), 0, "k3s-ready 0 runs", "shared 192.168.7.50", "!address 192.168.7.50.*");
    on.expect(3, K3S_READY.call("shared"), 0);
    on.expect(1, ADDRESS.call("is-free", "192.168.7.50", "eth0"), 1);
    on.expect(3, K3S_SERVICE.call("stop"), 0);
    on.expect(3, K3S_READY.call(), 7);
    on.await(3, LOOK.call(), 0, "k3s-ready 7 runs", "!shared .*");
    on.expect(3, ADDRESS.call("stop"), 0);
  }

  /** After this case, no server can start again. */
  private void token() {
    HostCall keys = ETCDCTL.call("get", "--keys-only", "--prefix", "/bootstrap/");
    String before = on.expect(1, keys, 0, "/bootstrap/\\w{12}");
    HostCall deleteTokens = ROTATE.call(ModelK3s.DATA, "joining", "");
    on.expect(1, KUBECTL.call("create-token", "a test"), 0, "K10[0-9a-f]{64}::\\w{6}\\.\\w{16}");
    on.expect(1, KUBECTL.call("tokens"), 0, "\\S{8} +YSB0ZXN0");
    on.expect(1, deleteTokens, 0, "secret \"bootstrap-token-\\w{6}\" deleted.*");
    on.expect(1, deleteTokens, 0, "!.+");
    on.expect(1, ROTATE.call(ModelK3s.DATA, "token", ""), 0);
    on.expect(1, keys, 0, "/bootstrap/\\w{12}", "!" + before);

    on.expect(2, server("check"), 0);
    on.expect(2, server("restart"), NOT_READY, "K3s keeps exiting: .+");
    on.expect(2, K3S_SERVICE.call("stop"), 0);
    on.expect(2, ROTATE.call(ModelK3s.DATA, "certificates", ""), 0);
  }
}
