package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.NodeSetting;
import io.github.etcdbootstrap.core.k3s.OwnEtcdOptions;
import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.util.List;
import java.util.Optional;

/**
 * Refuses added options that would have no effect. It refuses a wrong file of the seed for K3s only
 * while there is no cluster that could need a repair.
 */
public record CheckK3sInput(SmallFiles seed, InstallLine typed, boolean hasJob, Progress view)
    implements Check {
  @Override
  public void check(Fleet fleet) {
    if (!hasJob
        && seed.read(Birth.FILE).isEmpty()
        && fleet.hosts().stream().noneMatch(host -> host.report().hasData())) {
      Registries.in(seed);
      NodeSetting.check(seed);
    }
    List<K3sOption> options = K3sOption.parse(typed.arguments());
    Optional<Problem> idle = OwnEtcdOptions.among(options);
    if (idle.isPresent()) {
      List<K3sOption> present = K3sSettings.inServices(fleet.hosts());
      List<K3sOption> added = options.stream().filter(one -> !present.contains(one)).toList();
      BadInput.throwIfAny(OwnEtcdOptions.among(added).stream().toList());
      view.warning(idle.get().cause(), idle.get().remedy());
    }
  }
}
