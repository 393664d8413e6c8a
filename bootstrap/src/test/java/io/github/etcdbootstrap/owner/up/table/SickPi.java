package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A lasting fault on one Pi of the fleet with two agents. */
record SickPi(LastingFault fault, int number) {
  /** The Pi that the jobs for a single member are about. */
  static final int TARGET = 3;

  static final Predicate<SickPi> NONE = any -> false;
  static final Predicate<SickPi> ANY = any -> true;
  static final Predicate<SickPi> ON_TARGET = sick -> sick.number == TARGET;
  static final Predicate<SickPi> ON_SERVER = sick -> FleetJobs.MEMBERS.contains(sick.number);
  static final Predicate<SickPi> ON_AGENT = ON_SERVER.negate();
  static final Predicate<SickPi> HANGING = sick -> sick.fault == LastingFault.K3S_HANGS;
  static final Predicate<SickPi> READ_ONLY = sick -> sick.fault == LastingFault.DISK_READ_ONLY;
  static final Predicate<SickPi> BAD_DISK =
      READ_ONLY.or(sick -> sick.fault == LastingFault.DISK_FULL);
  static final Predicate<SickPi> ETCD_DOWN = READ_ONLY.and(ON_SERVER);
  static final Predicate<SickPi> NOT_READY =
      HANGING.or(ETCD_DOWN).or(sick -> sick.fault == LastingFault.K3S_EXITS);

  /** The faults with which K3s is not ready after its restart. */
  static final Predicate<SickPi> BAD_START = HANGING.negate();

  /** Returns the faults of a fleet. A K3s that has failed at its start counts as one that exits. */
  static List<SickPi> in(ModelFleet fleet) {
    List<SickPi> all = new ArrayList<>();
    for (ModelPi pi : fleet.pis) {
      Optional<SickPi> sick = pi.sickness().map(fault -> new SickPi(fault, pi.number));
      sick.ifPresent(all::add);
      if (sick.filter(NOT_READY.negate()).isPresent() && !pi.k3s().isReady()) {
        all.add(new SickPi(LastingFault.K3S_EXITS, pi.number));
      }
    }
    return all;
  }

  String name() {
    return "x-k3s-m-" + number;
  }
}
