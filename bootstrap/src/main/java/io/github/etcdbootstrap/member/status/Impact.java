package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.status.Finding.Severity;
import java.util.List;

/**
 * How grave it is that a Pi's etcd or K3s does not work. A cause is as grave as its effect, and is
 * listed before it: so it becomes the verdict.
 */
record Impact(List<KnownPi> pis, MemberStates members) {
  Severity ofEtcd(KnownPi pi) {
    if (!pi.hasLostEtcd()) {
      return ofK3s(pi);
    }
    return !members.hasMajority() || ofK3s(pi) == Severity.OUTAGE
        ? Severity.OUTAGE
        : Severity.FAILURE;
  }

  Severity ofK3s(KnownPi pi) {
    if (!hasNoK3s(pi)) {
      return Severity.NOTE;
    }
    boolean isLastServer =
        pi.isK3sServer() && pis.stream().filter(KnownPi::isK3sServer).allMatch(Impact::hasNoK3s);
    return isLastServer ? Severity.OUTAGE : Severity.FAILURE;
  }

  private static boolean hasNoK3s(KnownPi pi) {
    return pi.k3s().isDown() || pi.k3s() == KnownPi.K3s.UNKNOWN && pi.hasLostEtcd();
  }
}
