package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.owner.up.model.ModelEtcd;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;

/** Three members, of which the first one is the leader. Their mirror has a new kernel. */
abstract class SystemsFixture {
  static final String TAKE_DOWN = "take-down";

  ModelFleet fleet = withNewKernel(ModelFleets.etcd(3));

  private static ModelFleet withNewKernel(ModelFleet fleet) {
    fleet.offeredKernel = "6.2-rpi";
    return fleet;
  }

  void runK3s() {
    fleet = withNewKernel(ModelFleets.servers(3));
  }

  ModelEtcd etcd() {
    return fleet.etcd().orElseThrow();
  }

  /** Leaves the note of an interrupted run about a Pi. */
  void note(int pi, String text) {
    etcd().put(SystemNote.KEYS + fleet.pi(pi), text);
  }

  String noteOf(int pi) {
    String key = SystemNote.KEYS + fleet.pi(pi);
    return (String) etcd().withPrefix(key).get(key);
  }

  void cordon(int pi) {
    fleet.pi(pi).connect().run(HostScript.NODE.call("close", fleet.pi(pi).name()));
  }

  boolean isCordoned(int pi) {
    return etcd().node(fleet.pi(pi).name()).orElseThrow().isCordoned();
  }

  /** Types a command, which has to restart or switch off exactly these Pis. */
  ModelRun takesDown(String line, Integer... pis) {
    ModelRun run = fleet.type(line);
    assertThat(run.pisOf(TAKE_DOWN)).as(run::toString).containsExactly(pis);
    return run;
  }
}
