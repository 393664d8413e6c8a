package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.status.Finding;
import java.util.List;

/** Compares what this program has written on a Pi with what it would write now. */
interface FileCheck {
  /** Returns the findings about all but K3s' settings. Their texts have `%s` for the Pi. */
  List<Finding> files(KnownPi pi, List<KnownPi> pis);

  List<Finding> k3sSettings(KnownPi pi, List<KnownPi> pis);
}
