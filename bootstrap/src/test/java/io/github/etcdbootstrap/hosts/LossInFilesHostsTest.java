package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Bytes;
import io.github.etcdbootstrap.hosts.support.LogFile;
import io.github.etcdbootstrap.hosts.support.Loss;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member's files are damaged, which etcd itself notices. */
@Covers({"core/storage/", "member/facts/", "member/membership/"})
class LossInFilesHostsTest extends Loss {
  private static final String DATABASE = DATA + "/member/snap/db";
  private static final int PAGE = 4096;

  /** The position of the page type in the header of a page. */
  private static final int KIND = 8;

  /** A position in a meta page that its checksum covers. */
  private static final int META = 40;

  private static final Duration SNAPSHOT = Duration.ofMinutes(5);

  private static final String OWNERS = "chown -R etcd:etcd " + DATA + "\n";

  LossInFilesHostsTest() {
    super(CURRENT, 3);
  }

  /** etcd removes the torn record and starts, but the leader remembers that the log was longer. */
  @Test
  @Tag("variants")
  void replacesAMemberWithATruncatedLog() {
    follow(1);
    isReplaced(
        "WAL truncated",
        1,
        () -> {
          byHand(1, STOP);
          LogFile log = LogFile.of(cluster, 1);
          byHand(1, "truncate -s " + log.middle().middle() + " " + log.path());
          byHand(1, START);
        });
  }

  @Tag("losses")
  @Test
  void replacesAMemberWithADamagedLog() {
    isReplaced(
        "byte of the WAL flipped",
        2,
        () -> {
          byHand(2, STOP);
          LogFile log = LogFile.of(cluster, 2);
          flip(2, log.path(), log.middle().middle());
        });
  }

  @Test
  @Tag("variants")
  void replacesAMemberWithAnEmptyLog() {
    isReplaced(
        "WAL emptied",
        3,
        () -> {
          byHand(3, STOP);
          byHand(3, ": >" + LogFile.of(cluster, 3).path() + "\n" + START);
        });
  }

  @Test
  @Tag("variants")
  void replacesAMemberWithDamagedMetaPages() {
    isReplaced(
        "meta pages of the database flipped",
        1,
        () -> {
          byHand(1, STOP);
          flip(1, DATABASE, META);
          flip(1, DATABASE, PAGE + META);
          byHand(1, START);
        });
  }

  @Test
  @Tag("variants")
  void replacesAMemberWithDamagedPageHeaders() {
    isReplaced(
        "page headers of the database flipped",
        2,
        () -> {
          byHand(2, STOP);
          byHand(
              2,
              """
              pages=$(($(wc -c <%1$s) / %2$d)); page=2; [ $pages -lt 300 ] || pages=300
              while [ $page -lt $pages ]; do
                printf '\\377\\377' | dd of=%1$s bs=1 seek=$((page * %2$d + %3$d)) conv=notrunc
                page=$((page + 1))
              done 2>/dev/null
              """
                  .formatted(DATABASE, PAGE, KIND));
        });
  }

  /**
   * The database can be read, but differs from the others. etcd compares the hashes when it starts.
   */
  @Test
  void replacesAMemberWithADamagedValue() {
    String canary = "canary-in-the-database";
    cluster.etcdctl(1, "put canary " + canary).expect(0);
    isReplaced(
        "value in the database flipped",
        3,
        () -> {
          Wait.until("a snapshot", SNAPSHOT, () -> hasSnapshot(3));
          byHand(3, STOP);
          Bytes database = new Bytes(cluster, 3, DATABASE);
          database.find(canary).forEach(database::flip);
          byHand(3, START);
        });
  }

  /**
   * The owner has put back an old copy of the data, but the leader remembers that the log was
   * longer.
   */
  @Tag("losses")
  @Test
  void replacesAMemberWithOldData() {
    follow(2);
    byHand(2, STOP + "cp -a " + DATA + "/member /root/older\n" + START);
    cluster.awaitHealthy(2);
    follow(2);
    String older = "rm -r DATA/member; mv /root/older DATA/member\n".replace("DATA", DATA);
    isReplaced("older log put in place", 2, () -> byHand(2, STOP + older + OWNERS + START));
  }

  private boolean hasSnapshot(int host) {
    return cluster.hosts.shell(host, "ls " + DATA + "/member/snap/*.snap").exit() == 0;
  }

  private void flip(int host, String file, long at) {
    new Bytes(cluster, host, file).flip(at);
  }
}
