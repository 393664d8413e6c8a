package io.github.etcdbootstrap.owner.up.contract;

import static io.github.etcdbootstrap.owner.up.contract.K3sCases.NOT_READY;
import static io.github.etcdbootstrap.owner.up.contract.K3sCases.server;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.ETCDCTL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.FILE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.GATE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_TRIAL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.KUBECTL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.LOCK;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.LOOK;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.SNAPSHOT;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.contract.Contract.Case;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.util.List;

/** Each {@link LastingFault}, and its end. */
record FaultCases(Contract on) {
  private static final HostCall CHECK_AGENT = K3S.call("check", "", "", "k3s-agent", ModelK3s.DATA);

  List<Case> all() {
    return List.of(
        new Case("fault: K3s exits", this::exits),
        new Case("fault: K3s hangs", this::hangs),
        new Case("fault: K3s fails at its start", this::failsAtStart),
        new Case("fault: full disk", this::full),
        new Case("fault: read-only disk", this::readOnly));
  }

  private void exits() {
    on.fleet.inflict(4, LastingFault.K3S_EXITS);
    on.await(4, CHECK_AGENT, NOT_READY, "K3s has exited: .+");
    on.look(4, "k3s-agent-runs yes.*");
    on.fleet.cure(4);
    on.await(4, CHECK_AGENT, 0);
  }

  private void hangs() {
    on.fleet.inflict(2, LastingFault.K3S_HANGS);
    on.expect(2, server("check"), 1, "K3s does not answer in time");
    on.look(2, "k3s-runs yes", "k3s-answers yes", "health .*true.*");
    on.await(1, KUBECTL.call("nodes"), 0, "x-k3s-m-2 +NotReady.*");
    on.expect(2, server("restart"), 0);
  }

  private void failsAtStart() {
    on.fleet.inflict(2, LastingFault.K3S_FAILS_AT_START);
    on.expect(2, server("check"), 0);
    on.expect(2, server("restart"), NOT_READY, "K3s keeps exiting: .+");
    on.fleet.cure(2);
    on.expect(2, server("restart"), 0);
  }

  private void full() {
    on.fleet.inflict(3, LastingFault.DISK_FULL);
    on.look(
        3, "free 0", "disk-fault x-k3s-m-3: the disk of / is nearly full: .+", "health .*true.*");
    on.expect(3, server("check"), 0);
    on.expect(3, Contract.program("plan"), 0);
    on.expect(3, SNAPSHOT.call(), 5, "2> .*[Nn]o space left.*");
    on.expect(3, K3S_TRIAL.call("begin", "/etc/init.d/k3s"), 1, "2> .*No space left.*");
    on.fleet.cure(3);
    on.look(3, "!disk-fault .*");
  }

  private void readOnly() {
    on.fleet.inflict(3, LastingFault.DISK_READ_ONLY);
    on.await(1, ETCDCTL.call("put", "/notes/fault", "x"), 0);
    // The root of a test host is an overlay, which hides the state of the card in /proc/mounts.
    on.await(3, LOOK.call(), 0, "!health .*true.*");
    on.expect(3, LOCK.call(), 0, "locked");
    on.expect(
        3,
        FILE.call("write", "/root/x").withInput(Content.of("x")),
        1,
        "2> .*Read-only file system.*");
    on.expect(3, Contract.program("apply --wait 5"), ExitCode.FAILED, "(?i).*read-only.*");
    on.await(1, GATE.call(), 0, "down x-k3s-m-3", "permit no");
    on.expect(3, GATE.call(), 0, "permit yes");
    on.takeDown(3, "restart");
    on.await(3, LOOK.call(), 0, "!disk-fault .*", "health .*true.*");
    on.expect(3, server("await"), 0);
  }
}
