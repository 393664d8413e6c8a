package io.github.etcdbootstrap.scripts;

import static io.github.etcdbootstrap.scripts.EtcdRunHost.INSTALL_ID;
import static io.github.etcdbootstrap.scripts.EtcdRunHost.STRANGER;
import static io.github.etcdbootstrap.scripts.EtcdRunHost.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.scripts.EtcdRunHost.Finished;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the shell script through which etcd is always started, in a real shell. */
@Needs(Needs.BUSYBOX)
class EtcdRunTest extends EtcdRunFixture {
  // --- With a log ---

  @Test
  void existingDataStartsWithConfYml() throws Exception {
    host.addLog();

    assertStarts("unknown");

    assertThat(host.starts()).containsExactly("--config-file=" + host.conf);
  }

  @Test
  void ignoresAPermitIfThereIsData() throws Exception {
    host.addLog();
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);

    host.runToEnd();

    assertThat(host.starts()).containsExactly("--config-file=" + host.conf);
    assertThat(host.run.resolve("first.yml")).doesNotExist();
  }

  /**
   * With a blank log, etcd would start without any members. Such a member has not contacted the
   * others yet, so it may start as a new one.
   */
  @Test
  void aBlankLogCountsAsMissing() throws Exception {
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addBlankLog();
    assertRefused("nothing was written yet", "no permit");
    assertThat(host.markNames()).containsExactly(MEMBER + ".intended");

    host.addFirstEntry();
    assertStarts("unknown");
    assertStarted(MEMBER);
  }

  // --- With a permit ---

  @Test
  void aPermitAllowsOneStart() throws Exception {
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);
    Files.writeString(host.disk().resolve("device/cid"), "CARD-2\n");
    Files.writeString(host.marks.resolve("data-disk"), "CARD-1\n/sys/x\n");

    assertThat(host.runToEnd().status()).isZero();
    assertThat(host.marks.resolve("data-disk")).content().startsWith("CARD-2\n");
    assertRefusedAfterwards(host.data.toString(), "no permit", COMMAND);

    assertThat(host.starts()).containsExactly("--config-file=" + host.run.resolve("used.yml"));
    assertThat(host.run.resolve("first.yml")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nobody-1f", "x-k3s-m-1-unknown", "../marks/" + MEMBER, ""})
  void refusesAPermitWithoutAMark(String stem) throws Exception {
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(stem);
    assertRefused("belongs to no mark");
    assertThat(host.run.resolve("first.yml")).exists();
  }

  @Test
  void refusesAPermitOfAnotherCard() throws Exception {
    host.addMark(MEMBER, "intended", STRANGER);
    host.addPermit(MEMBER);
    assertRefused("belongs to no mark");
  }

  @ParameterizedTest
  @ValueSource(strings = {"started", "left"})
  void refusesAPermitForAMemberThatHasRun(String state) throws Exception {
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addMark(MEMBER, state, INSTALL_ID);
    host.addPermit(MEMBER);
    assertRefused("has run before");
  }

  // --- Refusals ---

  @Test
  void refusesToStartWithoutLogAndPermit() throws Exception {
    Files.createDirectories(host.data.resolve("member/snap"));
    Files.writeString(host.data.resolve("member/snap/db"), "old");

    assertRefused(host.data.toString(), "member/wal/*.wal", "no permit", COMMAND);
  }

  @Test
  void delaysTheNextStartAfterARefusal() throws Exception {
    long began = System.nanoTime();
    host.setting("ETCD_RUN_REFUSAL_SECONDS", "1").runToEnd();
    assertThat(System.nanoTime() - began).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  void canBeStoppedDuringTheDelay() throws Exception {
    Process refusal = host.setting("ETCD_RUN_REFUSAL_SECONDS", "61").start();
    // Earlier children are short commands, during which the script ignores signals.
    eventually(() -> refusal.children().anyMatch(EtcdRunTest::isDelay));
    List<ProcessHandle> children = refusal.children().toList();
    refusal.toHandle().destroy();

    assertThat(host.end(refusal).status()).isEqualTo(1);
    eventually(() -> children.stream().noneMatch(ProcessHandle::isAlive));
  }

  private static boolean isDelay(ProcessHandle child) {
    return EtcdRunHost.commandLine(child).strip().equals("sleep 61");
  }

  @Test
  void theDataFolderIsNeverCreated() throws Exception {
    Files.delete(host.data);
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);

    assertRefused(host.data.toString(), "is missing");

    assertThat(host.data).doesNotExist();
    assertThat(host.run.resolve("first.yml")).exists();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusesToStartIfNoMarkCanBeWritten(boolean log) throws Exception {
    host.command("sync", "exit 1");
    host.addMark(MEMBER, "intended", INSTALL_ID);
    if (log) {
      host.addLog();
    } else {
      host.addPermit(MEMBER);
    }

    assertRefused(host.marks + " cannot be written");

    assertThat(host.markNames()).containsExactly(MEMBER + ".intended");
    assertThat(Files.exists(host.run.resolve("first.yml"))).isNotEqualTo(log);
  }

  @Test
  void refusesToStartWithoutTheFolderForMarks() throws Exception {
    host.addLog();
    Files.delete(host.marks);
    assertRefused(host.marks + " is missing");
  }

  @Test
  void keepsThePermitIfTheProgramIsMissing() throws Exception {
    host.setting("ETCD_PROGRAM", "/nowhere/etcd");
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);
    assertRefused("/nowhere/etcd");
    assertThat(host.run.resolve("first.yml")).exists();
  }

  // --- The option --check, and the length of the log ---

  @Test
  void checkChangesNothing() throws Exception {
    host.setting("ETCD_RUN_REFUSAL_SECONDS", "61");
    Files.writeString(host.log, "x".repeat(300_000));
    assertCheck(1);
    host.addMark(MEMBER, "intended", INSTALL_ID);
    host.addPermit(MEMBER);
    assertCheck(0);
    host.addLog();
    assertCheck(0);
    Files.writeString(host.disk().resolve("device/cid"), "CARD-2\n");
    Files.writeString(host.marks.resolve("data-disk"), "CARD-1\n/sys/x\n");
    assertCheck(1);
  }

  private void assertCheck(int status) throws Exception {
    var before = host.fileStates();
    Finished answer = host.runToEnd("--check");
    assertThat(answer.status()).isEqualTo(status);
    assertThat(answer.output().lines()).hasSize(status);
    assertThat(host.fileStates()).isEqualTo(before);
  }

  @Test
  void shortensALongLog() throws Exception {
    Files.writeString(host.log, "x".repeat(300_000) + "\nlast line\n");
    Object file = Files.getAttribute(host.log, "unix:ino");

    host.runToEnd();

    assertThat(Files.size(host.log)).isEqualTo(65_536);
    assertThat(host.log).content().endsWith("x\nlast line\n");
    assertThat(Files.getAttribute(host.log, "unix:ino")).isEqualTo(file);
  }

  @Test
  void keepsAShortLog() throws Exception {
    Files.writeString(host.log, "x".repeat(260_000));
    host.runToEnd();
    assertThat(Files.size(host.log)).isEqualTo(260_000);
  }
}
