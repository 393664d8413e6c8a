package io.github.etcdbootstrap.member.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.change.EtcdLogCauses;
import io.github.etcdbootstrap.member.plan.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads logs that real etcds wrote, each with one damage or one wrong setting. */
class EtcdLogTest {
  private static final Path RECORDED = Path.of("src/test/resources/etcdlog");
  private static final String RUN = "2026-11-23T16:38:50Z etcd-run: starting etcd 3.5.2";
  private static final String START =
      "{\"level\":\"info\",\"ts\":\"2026-11-23T16:38:50.058Z\",\"msg\":\"Running: \"}";
  private static final String DAMAGED =
      "{\"level\":\"fatal\",\"ts\":\"2026-11-23T16:38:50.060Z\",\"msg\":\"discovery failed\","
          + "\"error\":\"walpb: crc mismatch\"}";

  static Stream<Path> recorded() throws IOException {
    try (Stream<Path> files = Files.walk(RECORDED)) {
      return files
          .filter(f -> f.toString().endsWith(".txt") && !f.endsWith("summary.txt"))
          .sorted()
          .collect(Collectors.toList())
          .stream();
    }
  }

  @Test
  void everyRecordedLogIsUnderstood() throws IOException {
    StringBuilder summary = new StringBuilder();
    for (Path file : recorded().toList()) {
      EtcdLog read = read(file);
      summary.append("# " + RECORDED.relativize(file) + "\n");
      read.corrupt().ifPresent(c -> summary.append("corrupt: " + c + "\n"));
      EtcdLogCauses.of(read)
          .ifPresent(
              c -> summary.append("cause: " + c.cause() + "\ndo: " + Spelled.text(c.remedy())));
      summary.append(EtcdLogCauses.of(read).isPresent() ? "\n\n" : "nothing to say\n\n");
    }
    Golden.check("etcdlog/summary.txt", summary.toString());
  }

  @ParameterizedTest
  @MethodSource("recorded")
  void linesOfAnEarlierStartAreIgnored(Path file) throws IOException {
    List<String> log = part(file, "etcd.log");
    List<String> service = part(file, "service.log");

    EtcdLog read =
        EtcdLog.read(
            Stream.concat(log.stream(), Stream.of(START.replace("-11-23", "-11-24"))).toList(),
            Stream.concat(service.stream(), Stream.of(RUN.replace("-11-23", "-11-24"))).toList());

    assertThat(read.corrupt()).isEmpty();
    assertThat(EtcdLogCauses.of(read)).isEmpty();
  }

  @Test
  void theLogIsIgnoredIfTheLastAttemptDidNotReachIt() {
    assertThat(EtcdLog.read(List.of(START, DAMAGED), List.of(RUN)).corrupt()).isPresent();

    assertThat(EtcdLog.read(List.of(START, DAMAGED), List.of(RUN, RUN.replace("38:50", "39:50"))))
        .extracting(EtcdLogCauses::of)
        .isEqualTo(java.util.Optional.empty());
  }

  @Test
  void zerosThatAPowerCutLeftBeforeALineAreIgnored() {
    String lost = "\0".repeat(52);
    assertThat(EtcdLog.read(List.of(lost + START, lost + DAMAGED), List.of(lost + RUN)))
        .isEqualTo(EtcdLog.read(List.of(START, DAMAGED), List.of(RUN)));
  }

  /** An owner's template without `log-outputs` makes etcd write to the service's log. */
  @ParameterizedTest
  @MethodSource("recorded")
  void theServicesLogIsReadInTheSameWay(Path file) throws IOException {
    List<String> both =
        Stream.of(
                List.of(RUN),
                part(file, "etcd.log"),
                part(file, "service.log").stream().skip(1).toList())
            .flatMap(List::stream)
            .toList();
    boolean beforeItsLog = part(file, "service.log").stream().anyMatch(l -> l.contains("Running"));

    if (!beforeItsLog) {
      EtcdLog read = EtcdLog.read(List.of(), both);
      assertThat(read.corrupt().isPresent()).isEqualTo(read(file).corrupt().isPresent());
      assertThat(EtcdLogCauses.of(read).map(Spelled::remedy))
          .isEqualTo(EtcdLogCauses.of(read(file)).map(Spelled::remedy));
    }
  }

  @Test
  void aRefusalByEtcdRunIsTheCause() {
    EtcdLog read =
        EtcdLog.read(
            List.of(START, DAMAGED),
            List.of(
                RUN,
                "2026-11-23T16:39:50Z etcd-run: not starting etcd: /etc/etcd/conf.yml is missing;"
                    + " run etcd-bootstrap on this host"));

    assertThat(read.corrupt()).isEmpty();
    assertThat(EtcdLogCauses.of(read).orElseThrow().cause())
        .isEqualTo("etcd-run: not starting etcd: /etc/etcd/conf.yml is missing");
  }

  /** Messages that were not recorded, but are in the source of etcd and Go. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          couldn't find local name x in the initial cluster configuration | list of members
          it has y=https://a:2380 but missing from --initial-advertise-peer-urls | list of members
          error validating peerURLs: member count is unequal | list of members
          PeerURLs: no match found for existing member (7, [https://a:2380]) | list of members
          remote error: tls: unknown certificate authority | the other side does not trust
          tls: private key does not match public key | its key do not match
          x509: certificate signed by unknown authority | the other side does not trust
          x509: certificate signed by unknown authority (possibly because of x509: cannot verify signature: insecure algorithm ECDSA-SHA1) | this etcd does not accept
          x509: negative serial number | this etcd does not accept
          x509: unhandled critical extension | this etcd does not accept
          x509: a root or intermediate certificate is not authorized to sign for this name: DNS name localhost | this etcd does not accept
          tls: failed to sign handshake: crypto/rsa: 1000-bit keys are insecure | this etcd does not accept
          x509: cannot validate certificate for a because it doesn't contain any IP SANs | does not name
          tls: a does not match any of DNSNames [b] | does not name
          x509: certificate is valid for a, not b | does not name
          mvcc: database space exceeded | quota
          etcdserver: no space | quota
          error unmarshaling JSON: cannot unmarshal number into Go struct field | its configuration
          error converting YAML to JSON: yaml: line 3: mapping values are not allowed | its configuration
          dial tcp: lookup x-k3s-m-2.edge.huatai.me: no such host | this host cannot resolve
          dial tcp: lookup pi.home on 192.168.7.1:53: read: connection refused | this host cannot resolve
          write /var/lib/etcd/member/wal/0.tmp: no space left on device | the disk is full
          open /var/lib/etcd/member/snap/db: permission denied | may not read or write
          open /var/lib/etcd/member/snap/db: read-only file system | may not read or write
          """)
  void otherErrorsHaveACause(String error, String cause) {
    EtcdLog read = EtcdLog.read(List.of(START, fatal(error)), List.of(RUN));

    assertThat(read.corrupt()).isEmpty();
    assertThat(EtcdLogCauses.of(read).orElseThrow().cause()).contains(cause).endsWith(error + "\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failed to read WAL, cannot be repaired: unexpected block type 9",
        "wal: max entry size limit exceeded",
        "wal: file not found",
        "wal: slice bounds out of range",
        "failed to open database: checksum error",
        "failed to open database: version mismatch",
        "failed to open database: file size too small 1",
        "failed to open database: unexpected EOF",
        "failed to open database: EOF"
      })
  void otherMessagesMeanDamage(String error) {
    assertThat(EtcdLog.read(List.of(START, fatal(error)), List.of(RUN)).corrupt())
        .contains("discovery failed: " + error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failed to read WAL, cannot be repaired: no space left on device",
        "failed to read WAL, cannot be repaired: truncate 0-0.wal: read-only file system",
        "failed to recover v3 backend from snapshot: rename 1.snap.db db: permission denied"
      })
  void anErrorOfTheSystemIsNoDamage(String error) {
    assertThat(EtcdLog.read(List.of(START, fatal(error)), List.of(RUN)).corrupt()).isEmpty();
  }

  @Test
  void aLineWhoseReasonWasCutOffProvesNoDamage() {
    String cut =
        "{\"level\":\"fatal\",\"msg\":\"failed to read WAL, cannot be repaired\",\"error\":\"no sp";

    assertThat(EtcdLog.read(List.of(START, cut), List.of(RUN)).corrupt()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "panic: runtime error: index out of range [5] with length 2",
        "[signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x1]",
        "[signal SIGBUS: bus error code=0x2 addr=0x1 pc=0x1]",
        "unexpected fault address 0x1"
      })
  void aCrashMeansDamageOnlyInTheDatabaseLibrary(String fault) {
    List<String> inDatabase =
        List.of(RUN, fault, "", "goroutine 1:", "go.etcd.io/bbolt.(*DB).page");
    List<String> elsewhere =
        List.of(RUN, fault, "", "goroutine 1:", "go.etcd.io/etcd/raft.stepLeader");

    assertThat(EtcdLog.read(List.of(START), inDatabase).corrupt()).isPresent();
    assertThat(EtcdLog.read(List.of(START), elsewhere).corrupt()).isEmpty();
  }

  @Test
  void anUnknownErrorIsQuoted() {
    EtcdLog read = EtcdLog.read(List.of(START, fatal("never seen before")), List.of(RUN));
    assertThat(EtcdLogCauses.of(read).orElseThrow().cause())
        .isEqualTo("it says \"discovery failed: never seen before\"");
  }

  private static String fatal(String error) {
    return DAMAGED.replace("walpb: crc mismatch", error);
  }

  /** If the log's beginning is not read, only the refusal shows that the rest is older. */
  @Test
  void afterARefusalTheLogIsIgnored() {
    String refused = RUN.replace("starting", "not starting") + ": /etc/etcd/conf.yml is missing";
    assertThat(EtcdLog.read(List.of(DAMAGED), List.of(refused)).corrupt()).isEmpty();
  }

  @Test
  void onlyTheLastStartCounts() {
    String earlier = START.replace("16:38:50", "15:38:50");
    assertThat(EtcdLog.read(List.of(earlier, START, DAMAGED), List.of(RUN)).corrupt()).isPresent();
    assertThat(EtcdLog.read(List.of(earlier, DAMAGED, START), List.of(RUN)).corrupt()).isEmpty();
  }

  @Test
  void timesInDifferentZonesAreCompared() {
    String local = START.replace("16:38:50.058Z", "17:38:50.058123+0100");
    assertThat(EtcdLog.read(List.of(local, DAMAGED), List.of(RUN)).corrupt()).isPresent();
    String hourBefore = local.replace("17:38", "16:38");
    assertThat(EtcdLog.read(List.of(hourBefore, DAMAGED), List.of(RUN)).corrupt()).isEmpty();
  }

  @Test
  void withoutAStartAllLinesCount() {
    assertThat(EtcdLog.read(List.of(DAMAGED), List.of()).corrupt()).isPresent();
    assertThat(EtcdLogCauses.of(EtcdLog.read(List.of(), List.of()))).isEmpty();
  }

  private static EtcdLog read(Path file) throws IOException {
    return EtcdLog.read(part(file, "etcd.log"), part(file, "service.log"));
  }

  private static List<String> part(Path file, String name) throws IOException {
    List<String> lines = Files.readAllLines(file);
    int from = lines.indexOf("== " + name) + 1;
    List<String> rest = lines.subList(from, lines.size());
    return rest.stream().takeWhile(l -> !l.startsWith("== ")).toList();
  }

  @Test
  void whatEtcdLogsAtAnOrderlyStopIsNoCause() {
    String signal = START.replace("Running: ", "received signal; shutting down");
    String closed =
        fatal("accept tcp 127.0.0.1:2379: use of closed network connection")
            .replace("fatal", "error");
    EtcdLog read = EtcdLog.read(List.of(START, signal, closed), List.of(RUN));

    assertThat(EtcdLogCauses.of(read)).isEmpty();
    assertThat(EtcdLogCauses.whyDown(read).orElseThrow().cause()).startsWith("it was stopped");
  }
}
