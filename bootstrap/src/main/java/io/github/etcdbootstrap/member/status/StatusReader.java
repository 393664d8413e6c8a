package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks etcd and the Pis, and has their answers judged. */
public final class StatusReader {
  /** A Pi has so long to accept a login. */
  static final Duration PATIENCE = Duration.ofSeconds(7);

  /** A Pi that has accepted it may be busy, and has so long for its report. */
  private static final Duration LONGEST_REPORT = Duration.ofSeconds(30);

  private final Session session;
  private final PiProbe probe;
  private final Supplier<List<String>> spares;
  private final Reader reader;
  private final WantedFiles files;

  /**
   * @param spares returns the names of the spare cards
   */
  public StatusReader(
      Session session,
      PiProbe probe,
      SentFiles sent,
      Supplier<List<String>> spares,
      Reader reader) {
    this.session = session;
    this.probe = probe;
    this.spares = spares;
    this.reader = reader;
    this.files = new WantedFiles(session, sent, reader);
  }

  public Session session() {
    return session;
  }

  public PiProbe probe() {
    return probe;
  }

  public boolean isOnPi() {
    return reader.isOnPi();
  }

  /** Returns the members and agents. */
  List<String> names() {
    return Stream.concat(
            session.config().members().stream().map(member -> member.name().value()),
            probe.agents().stream())
        .distinct()
        .toList();
  }

  /** Starts to ask all Pis at once. The result waits for those that answer in time. */
  private Supplier<Map<String, PiReading>> askPis() {
    Map<String, CompletableFuture<PiReading>> asked = new HashMap<>();
    List<String> names = names();
    names.forEach(name -> asked.put(name, askPi(name, names.size())));
    return () ->
        asked.keySet().stream()
            .collect(Collectors.toMap(name -> name, name -> asked.get(name).join()));
  }

  private CompletableFuture<PiReading> askPi(String name, int questions) {
    CompletableFuture<PiReading> first = new CompletableFuture<>();
    CompletableFuture<PiReading> last = new CompletableFuture<>();
    Consumer<PiReading> receiver =
        reading -> {
          first.complete(reading);
          if (!reading.equals(PiReading.PENDING)) {
            last.complete(reading);
          }
        };
    Daemon.start("status", () -> probe.read(name, false, receiver));
    long queue = probe.longestQueue(name, questions).toMillis();
    last.completeOnTimeout(
        PiReading.PENDING, queue + LONGEST_REPORT.toMillis(), TimeUnit.MILLISECONDS);
    return first
        .completeOnTimeout(PiReading.SILENT, queue + PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(reading -> reading.equals(PiReading.PENDING) ? last : first);
  }

  Supplier<NetworkAnswers> askNetwork() {
    return reader.isOnPi()
        ? () -> NetworkAnswers.onPi(session)
        : NetworkAnswers.fromOutside(session);
  }

  /** Asks everybody once. */
  public Answers ask() {
    List<Member> silent =
        session.config().members().stream()
            .filter(member -> probe.isKnownSilent(member.name().value()))
            .toList();
    session.world().display().assumeSilent(silent);
    Supplier<Map<String, PiReading>> readings = askPis();
    Supplier<NetworkAnswers> network = askNetwork();
    MemberStates members = MemberStates.read(session);
    return new Answers(
        members, ClusterRecords.read(session, members), readings.get(), network.get());
  }

  public Overview overview(Answers answers) {
    return new Verdict(session, answers, reader).overview(spares.get(), files);
  }
}
