package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import io.github.etcdbootstrap.member.facts.EtcdLogLine;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains why etcd failed at its last start, and what to do. The patterns match the log lines of
 * etcd 3.5.2 and 3.5.35.
 */
public final class EtcdLogCauses {
  private static final Remedy REPLACE =
      Remedy.of(
          "run %s on this host: it moves the data aside and replaces the member from its peers",
          Remedy.PROGRAM);

  /** etcd only waits then, and does not log this line as an error. */
  private static final String LOCKED = "db file is flocked by another process";

  private static final List<Rule> RULES =
      List.of(
          rule(
              "couldn't find local name|missing from --initial-advertise-peer-urls"
                  + "|member count is unequal|no match found for existing member",
              "the list of members for its first start differs from the cluster's",
              Remedy.of("run %s on this host again: it reads the list again", Remedy.PROGRAM)),
          rule(
              "cannot fetch cluster info from peer urls",
              "it must ask its peers for its first start, but none answers",
              "start the peers, check the cables and their certificates, then run again"),
          rule(
              "has already been bootstrapped",
              "a member with this ID has run before, and its data is lost",
              REPLACE),
          rule(
              "the member has been permanently removed from the cluster",
              "the cluster has removed this member",
              Remedy.of("run %s on this host: it joins again as a new member", Remedy.PROGRAM)),
          rule(
              "invalid downgrade",
              "its cluster already runs a later minor version of etcd",
              Remedy.of(
                  "set the version that the others run in cluster.yml, and run %s here",
                  Remedy.PROGRAM)),
          rule(
              "cluster ID mismatch",
              "it and a peer belong to different clusters",
              Remedy.of(
                  "`%s` shows the cluster of each: run %s on the host that is in the wrong one",
                  Remedy.program("status"), Remedy.PROGRAM)),
          rule(
              "certificate has expired or is not yet valid",
              "a certificate has expired, or is not valid yet by this host's clock",
              Remedy.of(
                  "check `date` on both hosts, then `%s`; once the seed has valid certificates, run again on every host",
                  Remedy.owners("certs check"))),
          rule(
              "private key does not match public key",
              "a certificate in /etc/etcd and its key do not match",
              Remedy.of("run %s on this host: it copies the pair from the seed", Remedy.PROGRAM)),
          // This must come before the next rule: for an unsupported signature etcd logs both
          // lines.
          rule(
              "insecure algorithm|algorithm unimplemented|keys are insecure|negative serial number"
                  + "|unhandled critical extension|incorrectly marked critical"
                  + "|not authorized to sign for this name|parent certificate cannot sign"
                  + "|unsupported certificate curve",
              "a certificate has a form that this etcd does not accept",
              Remedy.of(
                  "`%s` names it; issue it again, then run again on every host",
                  Remedy.owners("certs check --seed FOLDER"))),
          rule(
              "certificate signed by unknown authority|unknown certificate authority",
              "one side's certificate is from a CA that the other side does not trust",
              "if only this host has the problem, it was locked out as stolen, or has missed a new"
                  + " CA: repair it with the current seed, or give it a new card. Otherwise put"
                  + " certificates of one CA into the seed, then run again on every host"),
          rule(
              "incompatible key usage",
              "a certificate is not for both serverAuth and clientAuth",
              "issue it again for both, put it into the seed, then run again"),
          rule(
              "x509: certificate is valid for .*, not .*|doesn't contain any IP SANs"
                  + "|does not match any of DNSNames",
              "a host uses an address that its certificate does not name",
              "issue it again with that address among its SANs, put it into the seed, then run"
                  + " again"),
          rule(
              "remote error: tls: ",
              "the other side refuses this host's certificate",
              "the other host's log names the reason"),
          rule(
              "mvcc: database space exceeded|etcdserver: no space",
              "the database has reached its quota",
              AlarmAdvice.SEE_STEPS),
          rule(
              "found data inconsistency with peers",
              "its data differs from a peer's, and etcd does not say whose is wrong",
              Remedy.here("`", "etcdctl endpoint hashkv --cluster")
                  .then(
                      Remedy.of(
                          "` shows it: stop etcd on the host whose hash differs from the majority's, move the folder `member` in its data folder aside, and run %s there",
                          Remedy.PROGRAM))),
          rule(
              "etcdserver: corrupt cluster",
              "the members have different data, and the alarm CORRUPT is raised",
              AlarmAdvice.SEE_STEPS),
          rule(
              "expected IP in URL for binding",
              "a URL to listen on has a name instead of an address",
              Remedy.of("run %s on this host: it writes conf.yml again", Remedy.PROGRAM)),
          rule(
              "error unmarshaling JSON|error converting YAML|failed to verify flags",
              "it cannot read its configuration",
              Remedy.of(
                  "run %s on this host: it writes conf.yml again; if that does not help, check conf.yml.in in the seed and `tuning` in cluster.yml",
                  Remedy.PROGRAM)),
          rule(
              LOCKED,
              "another etcd uses this data",
              "stop it: `fuser` on member/snap/db in the data folder shows its PID"),
          rule(
              "no such host|lookup \\S+( on \\S+)?: ",
              "this host cannot resolve a member's name",
              "add the name to the DNS, or set `manage-hosts: true` in cluster.yml, then run"
                  + " again"),
          rule(
              "address already in use",
              "another program listens on its port",
              "stop it: `netstat -lntp` shows it"),
          rule(
              "cannot assign requested address",
              "no network interface of this host has its address",
              "bring the interface up, or correct the address in cluster.yml, then run again"),
          rule(
              "no space left on device",
              "the disk is full",
              "make room (`df -h` shows where), then run again"),
          rule(
              "permission denied|read-only file system",
              "it may not read or write a file that it needs",
              Remedy.of(
                  "run %s on this host: it corrects the files' owner; a card that turned read-only must be replaced",
                  Remedy.PROGRAM)),
          rule(
              "no such file or directory",
              "a file that its configuration names is missing",
              Remedy.of("run %s on this host: it writes that file again", Remedy.PROGRAM)));

  private EtcdLogCauses() {}

  /** Returns why etcd does not run or is not healthy, if its log tells. */
  public static Optional<Problem> of(EtcdLog whole) {
    EtcdLog log = whole.beforeStop();
    return whole
        .corrupt()
        .map(words -> new Problem("its data is corrupt: it says \"" + words + "\"", REPLACE))
        .or(() -> refusedStart(log.service()))
        .or(() -> knownCause(log.log(), log.service()))
        .or(() -> lastError(log.log(), log.service()));
  }

  /**
   * Does the same for an etcd that somebody else may have stopped. Its earlier errors are no cause
   * of that.
   */
  public static Optional<Problem> whyDown(EtcdLog log) {
    boolean wasStopped = !log.beforeStop().equals(log) && log.corrupt().isEmpty();
    return wasStopped
        ? Optional.of(
            new Problem(
                "it was stopped, and has not been started since",
                Remedy.of("run %s on this host", Remedy.PROGRAM)))
        : of(log);
  }

  private record Rule(Pattern line, String cause, Remedy remedy) {}

  private static Rule rule(String line, String cause, String byHand) {
    return rule(line, cause, Remedy.of(byHand));
  }

  private static Rule rule(String line, String cause, Remedy remedy) {
    return new Rule(Pattern.compile(line), cause, remedy);
  }

  /** Returns why the service script did not start etcd at all. */
  private static Optional<Problem> refusedStart(List<EtcdLogLine> service) {
    return service.stream()
        .findFirst()
        .filter(l -> l.isAttempt() && !l.isStart() && !l.isLaunch())
        .map(l -> l.text().replaceFirst("^\\S+ ", "").split("; run etcd-bootstrap", 2)[0])
        .map(
            why ->
                new Problem(EtcdLog.shown(why), Remedy.of("run %s on this host", Remedy.PROGRAM)));
  }

  /**
   * The line with which etcd ended tells more than earlier errors, and these more than warnings.
   */
  private static Optional<Problem> knownCause(List<EtcdLogLine> log, List<EtcdLogLine> service) {
    return Stream.<Predicate<EtcdLogLine>>of(
            EtcdLogLine::isFatal,
            EtcdLogLine::isError,
            l -> l.level().equals("warn"),
            l -> l.text().startsWith(LOCKED))
        .flatMap(kind -> Stream.of(service, log).flatMap(lines -> EtcdLog.newest(lines, kind)))
        .flatMap(
            l ->
                RULES.stream()
                    .filter(r -> r.line().matcher(l.text()).find())
                    .map(
                        r ->
                            new Problem(
                                r.cause() + ": \"" + EtcdLog.shown(l.text()) + "\"", r.remedy())))
        .findFirst();
  }

  private static Optional<Problem> lastError(List<EtcdLogLine> log, List<EtcdLogLine> service) {
    return Stream.of(
            EtcdLog.newest(log, EtcdLogLine::isFatal),
            EtcdLog.newest(service, EtcdLogLine::isFatal),
            EtcdLog.newest(service, l -> l.text().startsWith("panic: ")),
            EtcdLog.newest(service, l -> l.text().startsWith("fatal error: ")),
            EtcdLog.newest(log, EtcdLogLine::isError),
            EtcdLog.newest(service, EtcdLogLine::isError))
        .flatMap(lines -> lines)
        .findFirst()
        .map(l -> "it says \"" + EtcdLog.shown(l.text()) + "\"")
        .map(words -> new Problem(words, "fix that, then run again"));
  }
}
