package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks this host's certificates before etcd uses them. */
public interface Certificates {
  /**
   * How long before its end a certificate is named, so that an owner who looks only now and then
   * sees it in time.
   */
  Duration NOTICE = Duration.ofDays(60);

  /**
   * Checks the seed's certificate files for this host the way etcd will: the PEM format, the key
   * that belongs to the certificate, the chain to `ca.pem`, the validity period, the allowed uses,
   * and whether the certificate covers the member's address and advertised names.
   */
  Verdict check(NodeConfig config, Depth depth);

  /** The end of a certificate in a file. */
  record End(String file, Instant time) {}

  /** Returns the certificate that ends first, among these files of the seed and that of K3s. */
  default Optional<End> firstToEnd(Collection<String> files) {
    return Optional.empty();
  }

  /** How much has to be checked. */
  enum Depth {
    FULL,
    /**
     * A newer etcd will be installed: check everything, and the certificates that the other members
     * present.
     */
    UPGRADE,
    /**
     * The member is healthy with exactly these files: check only what can change with time or the
     * inventory.
     */
    UNCHANGED
  }

  /**
   * Returns the SHA-256 of the first certificate in a file, which is the one that a server
   * presents; empty if there is none.
   */
  default Optional<Sha256> fingerprint(Content pem) {
    return Optional.empty();
  }

  /**
   * Returns whether a certificate was signed with the key of one of these authorities. The
   * authority's own certificate may have been renewed since.
   */
  default boolean isSignedBy(Content pem, Content authorities) {
    return true;
  }

  /**
   * The result of a check.
   *
   * @param problems what etcd or its clients would reject
   * @param clockProblems those of the problems that may only exist because this host's clock is
   *     behind
   * @param warnings what will cause trouble later, or with a later etcd
   * @param expiring the certificates that expire soon, or have expired without keeping etcd from
   *     its work
   * @param expired the latter alone
   * @param validFrom the time from which all certificates are valid
   */
  record Verdict(
      List<Problem> problems,
      List<Problem> clockProblems,
      List<Remedy> warnings,
      List<Remedy> expiring,
      List<String> expired,
      Instant validFrom) {
    public Verdict(
        List<Problem> problems,
        List<Problem> clockProblems,
        List<Remedy> warnings,
        List<Remedy> expiring,
        Instant validFrom) {
      this(problems, clockProblems, warnings, expiring, List.of(), validFrom);
    }

    public Verdict(List<Problem> problems, List<Remedy> warnings) {
      this(problems, List.of(), warnings, List.of(), Instant.EPOCH);
    }

    /** Returns the same result with one more problem. */
    public Verdict and(Problem problem) {
      List<Problem> all = Stream.concat(problems.stream(), Stream.of(problem)).toList();
      return new Verdict(all, clockProblems, warnings, expiring, expired, validFrom);
    }

    /** Returns the same result with a certificate that etcd does not need. */
    public Verdict andExpiring(String certificate, boolean isOver) {
      List<String> one = List.of(certificate);
      List<Remedy> all =
          Stream.concat(expiring.stream(), Stream.of(Remedy.of(certificate))).toList();
      return new Verdict(problems, clockProblems, warnings, all, isOver ? one : expired, validFrom);
    }

    /** Returns the problems that exist whatever the clock says. */
    public List<Problem> problemsAtAnyTime() {
      return problems.stream().filter(p -> !clockProblems.contains(p)).toList();
    }
  }
}
