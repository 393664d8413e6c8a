package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Ipv4Network;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.k3s.AddressHolder;
import java.util.List;
import java.util.Optional;

/** Judges the address that K3s' servers share: each can take it, and exactly one has it. */
record AddressFindings(SharedAddress address, List<KnownPi> pis) {
  /**
   * @param holder who answers at the address; only a Pi can ask that
   */
  List<Finding> all(Optional<AddressHolder> holder) {
    List<KnownPi> servers = pis.stream().filter(KnownPi::isK3sServer).toList();
    if (servers.stream().noneMatch(pi -> pi.k3s().isUp())) {
      return List.of();
    }
    Findings findings = new Findings();
    List<String> holders = KnownPi.names(pis.stream().filter(this::holds).toList());
    boolean areAllAsked =
        servers.stream()
            .allMatch(pi -> pi.vitals().isPresent() || pi.reading().isSilent() && pi.isOff());
    if (holder.filter(found -> found.name().isEmpty()).isPresent()) {
      findings.add(
          new Finding(
              FindingKind.ADDRESS, Severity.FAILURE, holder.get().words(), Remedies.NEEDS_UP));
    } else if (holders.isEmpty() && areAllAsked) {
      String text = new AddressHolder(address, Optional.empty(), false).words();
      findings.add(new Finding(FindingKind.ADDRESS, Severity.FAILURE, text, Remedies.NEEDS_UP));
    } else if (holders.size() > 1) {
      findings.add(
          new Finding(
              FindingKind.ADDRESS,
              Severity.FAILURE,
              "%s hold K3s' address %s at the same time"
                  .formatted(Enumeration.and(holders), address),
              Remedy.of(
                  "let VRRP (IP protocol 112) through the firewall between them, then: %s",
                  Remedies.NEEDS_UP)));
    }
    for (KnownPi pi : servers) {
      if (pi.vitals().filter(this::lacksKeepalived).isPresent()) {
        findings.add(
            FindingKind.ADDRESS,
            Severity.WARNING,
            "%s cannot take over K3s' address " + address,
            pi,
            Remedies.NEEDS_UP);
      }
    }
    return findings.all();
  }

  private boolean holds(KnownPi pi) {
    return pi.vitals().stream().anyMatch(vitals -> vitals.network().holds(address.address()));
  }

  /** A server in another network cannot have the address. */
  private boolean lacksKeepalived(Vitals vitals) {
    Ipv4Network shared = Ipv4Network.of(address.address());
    return !new PiFiles(vitals).isProgram(SharedAddress.CHECK)
        && vitals.network().networks().anyMatch(network -> network.contains(shared));
  }
}
