package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All certificates that can end under a cluster: those of etcd, and the one with which this machine
 * logs in to K3s. Each run, `verify`, `status`, `up` and the alerts name what this finds.
 *
 * @param k3s returns the certificate of K3s on a Pi, or that of the kubeconfig on the owner's
 *     machine; empty if K3s does not run
 */
public record ClusterCertificates(
    Certificates etcd, Supplier<Optional<K3sCertificate>> k3s, Clock clock)
    implements Certificates {
  @Override
  public Verdict check(NodeConfig config, Depth depth) {
    Instant now = clock.now();
    Verdict verdict = etcd.check(config, depth);
    return k3s.get()
        .filter(certificate -> certificate.endsSoon(now))
        .map(its -> verdict.andExpiring(its.warning(now), its.hasEnded(now)))
        .orElse(verdict);
  }

  @Override
  public Optional<End> firstToEnd(Collection<String> files) {
    return Stream.of(etcd.firstToEnd(files), k3s.get().map(own -> new End(own.file(), own.end())))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(End::time));
  }

  @Override
  public Optional<Sha256> fingerprint(Content pem) {
    return etcd.fingerprint(pem);
  }

  @Override
  public boolean isSignedBy(Content pem, Content authorities) {
    return etcd.isSignedBy(pem, authorities);
  }
}
