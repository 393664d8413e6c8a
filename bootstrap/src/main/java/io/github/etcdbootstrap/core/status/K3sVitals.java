package io.github.etcdbootstrap.core.status;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a Pi's report that is about K3s. Problems are whole sentences. */
public record K3sVitals(Vitals vitals) {
  public Stream<String> arguments() {
    return vitals.texts(VitalsKey.K3S_ARGUMENT);
  }

  /** Returns the settings files that were written after its start. */
  public Stream<String> unreadFiles() {
    return vitals.texts(VitalsKey.K3S_UNREAD);
  }

  /** Returns the owner's settings files, as lines `PATH:BASE64`. */
  public String encodedFiles() {
    return vitals.values(VitalsKey.K3S_CONFIG).collect(Collectors.joining("\n"));
  }

  /** Returns the host name, which is that of its node unless an option names another. */
  public Optional<String> hostname() {
    return vitals.texts(VitalsKey.HOSTNAME).findFirst();
  }

  public Stream<String> serverTokens() {
    return vitals.values(VitalsKey.K3S_TOKEN);
  }

  public Stream<String> agentTokens() {
    return vitals.values(VitalsKey.K3S_AGENT_TOKEN);
  }

  public boolean hasLostLease() {
    return vitals.has(VitalsKey.K3S_LOST_LEASE);
  }

  public Stream<String> missingProgram() {
    return vitals.texts(VitalsKey.K3S_LACKS);
  }

  public Stream<String> missingRoute() {
    return vitals.texts(VitalsKey.K3S_WITHOUT_ROUTE);
  }

  public Stream<String> missingDatastore() {
    return vitals.texts(VitalsKey.K3S_WITHOUT_ETCD);
  }

  public Stream<String> unmetNeeds() {
    return vitals.texts(VitalsKey.K3S_NEED);
  }
}
