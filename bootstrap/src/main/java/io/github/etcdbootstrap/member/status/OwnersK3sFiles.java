package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.ConfigFiles;
import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files on a Pi that the owner may edit, and that K3s reads when it starts. */
record OwnersK3sFiles(Vitals vitals) {
  /** Returns a warning if K3s cannot read one of them. */
  Optional<Finding> mistake() {
    String lines = vitals.values("k3s-config").collect(Collectors.joining("\n"));
    Map<HostPath, Content> files = Parse.of(ConfigFiles::decode, lines).orElseGet(HashMap::new);
    try {
      Optional.ofNullable(files.remove(Registries.FILE)).ifPresent(Registries::requireReadable);
      new ConfigFiles(files);
      return Optional.empty();
    } catch (BadInput e) {
      Problem why = e.problems().get(0);
      return Optional.of(
          new Finding(
              Finding.Severity.WARNING,
              "K3s cannot read its settings on %s: %s".formatted(vitals.host(), why.cause()),
              why.fix().between("in that file on " + vitals.host() + ", ", "")));
    }
  }
}
