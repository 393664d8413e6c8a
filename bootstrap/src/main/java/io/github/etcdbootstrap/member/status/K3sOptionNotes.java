package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.DifferingOptions;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.OwnEtcdOptions;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Notes K3s' servers whose options differ or have no effect, and settings that K3s has not read
 * yet.
 */
record K3sOptionNotes(List<KnownPi> pis, List<K3sNode> nodes) {
  /**
   * Returns the notes.
   *
   * @param address the address that the servers share
   */
  List<Finding> all(Optional<SharedAddress> address) {
    List<Finding> notes = new ArrayList<>();
    DifferingOptions.of(nodes, address, this::inServices)
        .map(found -> Finding.note(found.difference(), found.remedy()))
        .ifPresent(notes::add);
    List<String> listed = nodes.stream().flatMap(node -> node.options().stream()).toList();
    OwnEtcdOptions.among(K3sOption.parse(listed))
        .ifPresent(idle -> notes.add(Finding.note(idle.cause(), idle.remedy())));
    pis.forEach(pi -> pi.vitals().flatMap(vitals -> unread(pi, vitals)).ifPresent(notes::add));
    return notes;
  }

  private List<K3sOption> inServices() {
    return KnownPi.vitalsOf(pis)
        .flatMap(vitals -> K3sOption.parse(vitals.k3s().arguments().toList()).stream())
        .toList();
  }

  private static Optional<Finding> unread(KnownPi pi, Vitals vitals) {
    List<String> files = vitals.k3s().unreadFiles().toList();
    // A restart with a file that K3s cannot read would take it down.
    if (files.isEmpty() || K3sFindings.mistakeInOwnersFiles(vitals).isPresent()) {
      return Optional.empty();
    }
    String restart = "rc-service %s restart".formatted(vitals.k3sService().orElse("k3s"));
    return Optional.of(
        Finding.note(
            "%s changed on %s after K3s had started".formatted(Enumeration.and(files), pi.name()),
            Remedy.of("to apply that, on one Pi at a time: %s", vitals.shell(restart))));
  }
}
