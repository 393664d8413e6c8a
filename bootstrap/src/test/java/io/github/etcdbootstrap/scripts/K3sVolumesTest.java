package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of `k3s-volumes`, with a fake restic. */
@Timeout(300)
@Tag(TestClasses.EXTENDED)
@Needs(Needs.BUSYBOX)
class K3sVolumesTest {
  private static final int HOUR = 3600;
  private static final int DAY = 24 * HOUR;
  private static final long MIDNIGHT = 1_800_000_000L / DAY * DAY;

  /** Prints what is in the files, and notes its arguments. */
  private static final String RESTIC =
      """
      cd %s
      echo "${*%% -o rest.connections=2}" >>calls
      env >>environment
      case "$*" in
        snapshots*) cat snapshots ;;
        *--dry-run*) echo '{"data_added_packed": 1100000000}' ;;
        backup*) cat summary ;;
      esac
      """;

  /** The output of restic until its time is over. */
  private static final String NO_ANSWER =
      """
      echo 'Stat(<config/>) returned error, retrying after 1.4s: Head "https://pi": dial tcp: connection refused
      signal terminated received, cleaning up
      Fatal: unable to open config file: context canceled
      Is there a repository at the following location?' >&2
      exit 1
      """;

  /** Uses the time in the file `now`, also for `date -d 2:00`. */
  private static final String DATE =
      """
      now=$(cat %1$s/now)
      case $1 in
        -d) exec %2$s/date -d "$(%2$s/date -d "@$now" +%%Y-%%m-%%d) $2" "$3" ;;
        *) exec %2$s/date -d "@$now" "$@" ;;
      esac
      """;

  @TempDir private Path root;
  private VolumeHost host;
  private long now = MIDNIGHT;

  @BeforeEach
  void aHost() throws Exception {
    host = new VolumeHost(root);
    host.useDisk();
    host.command("restic", RESTIC.formatted(root));
    host.command("nc", "");
    host.command("date", DATE.formatted(root, root.resolve("applets")));
    host.command("touch", "exec %1$s/applets/touch -d \"@$(cat %1$s/now)\" \"$@\"".formatted(root));
    Files.setLastModifiedTime(
        host.file("etc/etcd-bootstrap/volumes/settings"), FileTime.fromMillis(0));
    copies();
    size(1000);
  }

  private void size(long bytes) throws Exception {
    host.put(
        "summary",
        "{\"snapshot_id\": \"new\", \"total_bytes_processed\": %d, \"data_added_packed\": 5}"
            .formatted(bytes));
  }

  /** Lets the disk have copies, each `ID VOLUME DAYS-AGO TAGS BYTES`. */
  private void copies(String... copies) throws Exception {
    host.put(
        "snapshots",
        Stream.of(copies)
            .map(copy -> copy.split(" "))
            .map(
                copy ->
                    """
                    {"id": "%s", "short_id": "%1$s", "paths": ["/storage/%s"], "time": "%s",
                    "tags": ["%s"], "summary": {"total_bytes_processed": %s}}\
                    """
                        .formatted(
                            copy[0],
                            copy[1],
                            Instant.ofEpochSecond(now - Long.parseLong(copy[2]) * DAY),
                            copy[3].replace(",", "\", \""),
                            copy[4]))
            .collect(Collectors.joining(",", "[", "]")));
  }

  private int run(String... arguments) throws Exception {
    host.put("now", now + "\n");
    return host.run(arguments);
  }

  private List<String> calls(String beginning) throws Exception {
    return host.text("calls").lines().filter(call -> call.startsWith(beginning)).toList();
  }

  @Test
  void copiesOnceANightOrAsSoonAsTheHostIsOn() throws Exception {
    StringBuilder hours = new StringBuilder();
    for (int hour : new int[] {0, 1, 2, 3, 29, 50}) {
      int before = calls("backup").size();
      now = MIDNIGHT + hour * HOUR;
      assertThat(run()).as(host.text("out")).isZero();
      hours.append(calls("backup").size() > before ? hour + " " : "");
    }
    assertThat(hours).hasToString("0 2 29 50 ");
    assertThat(host.text("out")).isEmpty();
  }

  /** A Pi has no clock chip, and its time may be far behind until NTP has set it. */
  @Test
  void doesNothingBeforeTheClockIsSet() throws Exception {
    host.put("etc/runlevels/default/chronyd", "");
    host.put("proc/uptime", "60.0 1.0\n");
    host.command("adjtimex", "echo '    status:       64 (UNSYNC)'");
    run();
    assertThat(calls("")).isEmpty();
    assertThat(host.text(VolumeHost.STATUS)).contains("the clock of this host is not set");
    host.command("adjtimex", "echo '    status:       0 ()'");
    run();
    assertThat(calls("backup")).hasSize(2);

    Files.delete(host.file("etc/runlevels/default/chronyd"));
    host.command("adjtimex", "echo '    status:       64 (UNSYNC)'");
    now -= DAY;
    Files.delete(host.file("calls"));
    run("copy");
    assertThat(calls("")).as("without NTP, and earlier than the last copy").isEmpty();
    now -= 400 * DAY;
    run();
    assertThat(calls("backup")).as("after a copy with a clock that was far ahead").hasSize(2);
  }

  @Test
  void theNightIsTheOwners() throws Exception {
    host.put("etc/etcd-bootstrap/time-zone", "UTC-08:00\n");
    run();
    now = MIDNIGHT + 17 * HOUR;
    run();
    assertThat(calls("tag")).hasSize(1);
    now += HOUR;
    run();
    assertThat(calls("tag")).hasSize(2);
  }

  /** The other hourly jobs, such as etcd's snapshots, wait for this one. */
  @Test
  void cronDoesNotWaitForTheCopy() throws Exception {
    host.command("restic", "until [ -e %1$s/go ]; do sleep 0.1; done; exit 1".formatted(root));
    host.put("now", now + "\n");
    Path job = Files.createDirectories(host.file("etc/periodic/hourly")).resolve("k3s-volumes");
    Files.createSymbolicLink(job, host.file("usr/local/lib/etcd-bootstrap/k3s-volumes"));
    host.program("cron", "#!/bin/sh\n" + job);
    assertThat(host.runProgram("cron")).isZero();
    host.put("go", "");
    VolumeHost.await(
        "it has ended", () -> Files.exists(host.file("run/etcd-bootstrap/volumes/published")));
  }

  /**
   * Each copy is `ID DAYS-AGO TAGS`, and today is Friday, 15 January. The volume is listed,
   * deleted, or K3s gives no list.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all of the last week    | listed  | a 1 good; b 1 good; c 6 good; d 6 good |
          seven days with a copy  | listed  | a 19 good; b 20 good; c 21 good; d 22 good; e 23 good; f 24 good; g 25 good; h 26 good; i 27 good | i
          four weeks              | listed  | DAYS; a 12 good; b 13 good; c 19 good; d 20 good; e 26 good | b d e
          six months              | listed  | DAYS; a 15 good; b 46 good; c 47 good; d 76 good; e 107 good; f 137 good; g 168 good | c g
          the last three held     | listed  | DAYS; a 8 good,held; b 9 good,held; c 10 good,held; d 11 good,held | d
          unfrozen until good     | listed  | a 1 good; b 2 unfrozen | b
          three unfrozen          | listed  | a 1 unfrozen; b 2 unfrozen; c 3 unfrozen; d 4 unfrozen; e 400 good | d
          future replaces none    | listed  | a -400 good; b 1 unfrozen; c 2 good |
          future takes no day     | listed  | z -400 good; a 19 good; b 20 good; c 21 good; d 22 good; e 23 good; f 24 good; g 25 good |
          incomplete until whole  | listed  | a 2 good; b 2 repaired; c 3 repaired; d 200 repaired | b d
          incomplete is not good  | listed  | a 1 good,repaired; b 2 unfrozen |
          deleted lately          | deleted | a 29 good; b 70 good |
          deleted long ago        | deleted | a 31 good; b 70 good,held; c -400 good | a b
          not known to be deleted | unknown | a 31 good |
          """)
  void thinsOutOldCopies(String rule, String state, String copies, String deleted)
      throws Exception {
    String days = "d0 0 good; d1 1 good; d2 2 good; d3 3 good; d4 4 good; d5 5 good; d6 6 good";
    String volume = state.equals("listed") ? host.volume : "pvc-1_default_old";
    if (!state.equals("unknown")) {
      host.list(host.path() + " default/db x-k3s-m-3");
    }
    copies(
        Stream.of(copies.replace("DAYS", days).split("; "))
            .map(copy -> copy.replaceFirst(" ", " " + volume + " ") + " 1")
            .toArray(String[]::new));
    run();
    assertThat(String.join("", calls("forget")))
        .isEqualTo(deleted == null ? "" : "forget --quiet " + deleted);
  }

  @Test
  void theThirtyDaysBeginWhenAVolumeIsDeleted() throws Exception {
    copies("old pvc-1_default_old 90 good 1");
    host.list("/ssd/pvc-1_default_old default/old x-k3s-m-3");
    run();
    host.list();
    now += 29 * DAY;
    run();
    assertThat(calls("forget")).isEmpty();
    assertThat(calls("prune")).containsExactly("prune --quiet --max-unused 20%");
    now += 2 * DAY;
    run();
    assertThat(calls("forget")).containsExactly("forget --quiet old");
    assertThat(calls("prune")).as("once a week").hasSize(1);
  }

  @Test
  void copiesWhatK3sListsOnAServerAndOnAnAgent() throws Exception {
    for (String folder : List.of("ssd/pvc-1_a_db.before-upgrade", "srv/my films", "srv/other")) {
      host.put(folder + "/file", "");
    }
    Files.delete(host.folder());
    host.set("hour 2", "also a/films");
    host.list(
        "/ssd/pvc-1_a_db.before-upgrade a/db.before-upgrade x-k3s-m-3",
        "/srv/my films/ a/films x-k3s-m-3 by-hand",
        "/srv/other a/other x-k3s-m-3 by-hand",
        "/ssd/pvc-2_a_far a/far x-k3s-m-1",
        "/gone/pvc-3_a_gone a/gone x-k3s-m-3");
    for (String role : List.of("server", "agent")) {
      run("copy");
      assertThat(host.report().volumes())
          .as(role)
          .map(volume -> volume.claim() + " " + volume.isMade() + " " + volume.trouble())
          .containsExactly(
              "a/db.before-upgrade true ",
              "a/films true ",
              "a/gone false its folder /gone/pvc-3_a_gone is missing");
      becomeAgent();
    }
  }

  /** Gives the host the list that it has shared as a server. */
  private void becomeAgent() throws Exception {
    String list = host.text("shared").strip().replaceFirst(".*volume-list=", "");
    host.put(
        "node",
        "{\"metadata\": {\"annotations\": {\"etcd-bootstrap/volume-list\": \"%s\"}}}"
            .formatted(list.replace("\"", "\\\"")));
    Files.deleteIfExists(host.file("etc/rancher/k3s/k3s.yaml"));
    Files.delete(host.file("var/lib/etcd-bootstrap/volumes/listed"));
  }

  @Test
  void leavesOutAReleasedVolumeOnceItsClaimHasAnother() throws Exception {
    host.put("ssd/pvc-2_a_kept/file", "");
    host.list(
        host.path() + " default/db x-k3s-m-3",
        "/ssd/pvc-2_a_kept a/kept x-k3s-m-3",
        "/ssd/pvc-3_default_db default/db x-k3s-m-1");
    String released = "{\"status\": {\"phase\": \"Released\"}, \"metadata\"";
    host.put(
        "volumes",
        host.text("volumes").replaceAll("(?s)\\{\"metadata\"(?=.*\"metadata\")", released));

    for (String role : List.of("server", "agent")) {
      run("copy");
      assertThat(host.report().volumes())
          .as(role)
          .map(volume -> volume.claim())
          .containsExactly("a/kept");
      becomeAgent();
    }
  }

  @Test
  void notesTheDiskOfEachVolumeAndKeepsItWhileTheDiskIsAway() throws Exception {
    host.put("srv/byhand/file", "");
    Files.createDirectories(host.file("disk/films"));
    host.list(host.path() + " a/db x-k3s-m-3", "/srv/byhand a/wiki x-k3s-m-3 by-hand");
    run();
    assertThat(calls("backup")).isNotEmpty().allMatch(call -> call.contains(",disk=/ "));
    assertThat(host.report().disks()).isEqualTo(Map.of(host.path(), "/", "/srv/byhand", "/"));

    host.list("/disk/films a/films x-k3s-m-3 by-hand", "/gone a/gone x-k3s-m-3 by-hand");
    run();
    Map<String, String> onDisk = Map.of("/disk/films", root + "/disk");
    assertThat(host.report().disks()).as("in the next hour").isEqualTo(onDisk);
    assertThat(host.text("annotated")).contains("/disk/films");

    host.put("proc/self/mountinfo", VolumeHost.CARD);
    run("copy");
    assertThat(host.report().disks()).isEqualTo(onDisk);

    host.put("disk/films/file", "");
    run();
    assertThat(host.report().disks()).isEqualTo(Map.of("/disk/films", "/"));
  }

  @Test
  void readsAnotherPartOfTheStoreEachNight() throws Exception {
    host.put("var/lib/etcd-bootstrap/volumes/read-elsewhere", "27\n");
    run("copy");
    run("copy");
    assertThat(calls("check"))
        .map(call -> call.replaceFirst(".*=", ""))
        .containsExactly("28/28", "1/28");
  }

  @Test
  void aDateInTheFutureIsNotTheNewestCopy() throws Exception {
    copies("a %s -400 good 1".formatted(host.volume), "b %s 3 good 1".formatted(host.volume));
    run();
    assertThat(host.report().volumes().get(0).good())
        .contains(Instant.ofEpochSecond(now - 3 * DAY));
  }

  @Test
  void theOwnersVariablesAreForTheOwnersPlaceAlone() throws Exception {
    host.set("hour 2", "store 192.0.2.1");
    host.put(
        "etc/etcd-bootstrap/volumes/elsewhere",
        "RESTIC_REPOSITORY=sftp:pi@192.0.2.5:/pis\nRESTIC_CACERT=/nas.pem\nSSH_KEY=/key\n");
    host.command(
        "restic",
        """
        case "$RESTIC_CACERT $*" in *nas.pem*'-i /key'*)
          echo 'subprocess ssh: pi@192.0.2.5: Permission denied (publickey).
        Fatal: unable to start the sftp session' >&2; exit 1 ;;
        esac
        """
            + RESTIC.formatted(root));
    run("copy");
    assertThat(host.text("out"))
        .isEqualTo(
            "nothing is copied to elsewhere: pi@192.0.2.5: Permission denied (publickey).\n");
    assertThat(calls("tag")).hasSize(1);
    assertThat(host.text("environment")).doesNotContain("nas.pem");
    assertThat(run("try")).isOne();
    assertThat(host.text("out")).isEqualTo("pi@192.0.2.5: Permission denied (publickey).\n");
  }

  /** The guard is a fake that allows the pause, or what a probe allows. */
  @ParameterizedTest
  @CsvSource({
    "3600, hour 2, 10, 'write this line into volumes.yml, and run `up`: pause default/db: 90'",
    "3600, pause default/db 100, 100, 'write this line into volumes.yml, and run `up`: pause default/db: 200'",
    "16, pause default/db 100, 16, let the liveness probe of a/b tolerate 180 s without an answer",
  })
  void saysHowToAllowALongerPause(int probe, String setting, int allowed, String remedy)
      throws Exception {
    host.set("hour 2", setting);
    host.put("summary", "{\"total_duration\": 41.5}");
    host.program(
        "freeze-pods",
        """
        #!/bin/sh
        case $1 in
          limit) echo $(($3 < %1$d ? $3 : %1$d)) ;;
          probe) [ $3 -le %1$d ] || echo the liveness probe of a/b ;;
          until-copied) cat >/dev/null; exit 1 ;;
        esac
        """
            .formatted(probe));
    run("copy");
    assertThat(host.text("out"))
        .isEqualTo(
            "default/db: its pods may be frozen for %d s, and a copy takes longer; %s\n"
                .formatted(allowed, remedy));
  }

  @Test
  void keepsTheLastCopyBeforeAVolumeLostMostOfItsContent() throws Exception {
    copies("yesterday %s 1 good 5000".formatted(host.volume));
    size(2600);
    run("copy");
    assertThat(calls("tag")).containsExactly("tag --quiet --add good --remove unfrozen new");
    size(2400);
    run("copy");
    assertThat(calls("tag"))
        .endsWith(
            "tag --quiet --add held yesterday", "tag --quiet --add good --remove unfrozen new");
  }

  @Test
  void copiesAVolumeThatChangesMuchOnlyIfTheOwnerAgrees() throws Exception {
    host.command("du", "printf '2000000\\t.'");
    run("copy");
    assertThat(calls("tag")).as("the first copy").hasSize(1);
    copies("yesterday %s 1 good 1000".formatted(host.volume));
    run("copy");
    assertThat(calls("tag")).hasSize(1);
    assertThat(host.text("out")).startsWith("default/db: it changes by more than 1 GB a night");
    host.set("hour 2", "large default/db");
    run("copy");
    assertThat(calls("tag")).hasSize(2);
  }

  @Test
  void usesAnotherStoreIfTheFirstOneHasNoRoom() throws Exception {
    host.set("hour 2", "store 192.0.2.1", "store 192.0.2.2");
    host.command(
        "restic",
        """
        case "$1 $RESTIC_REPOSITORY" in
          backup*@192.0.2.1*) echo 'Fatal: unexpected HTTP response (507)' >&2; exit 1 ;;
          snapshots*@192.0.2.2*) ;;
          snapshots*) echo []; exit ;;
          copy*) echo "${RESTIC_FROM_REPOSITORY#*@} $RESTIC_REPOSITORY" >>%s/copied; exit ;;
        esac
        """
                .formatted(root)
            + RESTIC.formatted(root));
    copies("new %s 0 good 1000".formatted(host.volume));
    run("copy");
    assertThat(calls("tag")).hasSize(1);
    assertThat(host.text("copied"))
        .matches("(192.0.2.2:.*@192.0.2.1:.*\\n192.0.2.2:.*/disk/.*\\n)+");
    assertThat(host.text("out"))
        .isEqualTo("not all is copied to 192.0.2.1: there is no room left\n");
  }

  /** restic would try again for half a minute each time. */
  @Test
  void doesNotWaitForAStoreThatIsOff() throws Exception {
    host.set("hour 2", "store 192.0.2.1");
    copies("yesterday %s 1 good 1000".formatted(host.volume));
    host.command("nc", "[ \"$3\" != 192.0.2.1 ]");
    run("copy");
    assertThat(host.text("out")).isEqualTo("nothing is copied to 192.0.2.1: it does not answer\n");
    assertThat(host.text("environment")).doesNotContain("@192.0.2.1");
  }

  @Test
  void keepsThePasswordFromOtherUsers() throws Exception {
    host.set("hour 2", "store 192.0.2.1");
    host.put("etc/ssl/certs/ca-certificates.crt", "for the store of somebody else");
    run("copy");
    String sum =
        HexFormat.of()
            .formatHex(
                MessageDigest.getInstance("SHA-256")
                    .digest(("login " + VolumeHost.PASSWORD).getBytes(StandardCharsets.UTF_8)));
    assertThat(host.text("calls")).doesNotContain(VolumeHost.PASSWORD, sum);
    assertThat(host.text("environment"))
        .contains("RESTIC_REPOSITORY=rest:https://x-k3s-m-3:" + sum + "@192.0.2.1:2382/x-k3s-m-3/");
    assertThat(host.text("environment"))
        .contains("/volumes/ca.pem," + host.file("etc/ssl/certs/ca-certificates.crt") + "\n");
    for (String folder : List.of("var/lib/etcd-bootstrap/volumes", "run/etcd-bootstrap/volumes")) {
      assertThat(Files.getPosixFilePermissions(host.file(folder)))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  /** Returns the report that K3s got last. */
  private VolumeReport published() throws Exception {
    return VolumeReport.read(host.text("annotated").replaceFirst(".*bootstrap/volumes=", ""));
  }

  /** Linux refuses an argument of more than 128 KiB. The limits in the manual are below that. */
  @ParameterizedTest
  @CsvSource({"200, 500, false", "400, 900, true"})
  void saysSoIfTheReportOrTheListCannotBeSent(int own, int all, boolean isUnsent) throws Exception {
    String folder = "/var/lib/rancher/k3s/storage/pvc-%036d_monitoring_data-prometheus-%1$d";
    host.list(
        IntStream.range(0, all)
            .mapToObj(n -> (folder + " monitoring/data-prometheus-%1$d x-k3s-m-1").formatted(n))
            .toArray(String[]::new));
    run();
    String entry =
        """
        {"claim":"monitoring/data-prometheus-%1$d","good":"%2$s","trouble":"","remedy":"","folder":"%3$s",\
        "copies":{"192.168.7.11":"%2$s","192.168.7.12":"%2$s","elsewhere":"%2$s"},"disk":"","made":true,"read":false}\
        """;
    String time = "2027-01-15T00:00:00Z";
    host.put(
        VolumeHost.STATUS,
        IntStream.range(0, own)
            .mapToObj(n -> entry.formatted(n, time, folder.formatted(n)))
            .collect(Collectors.joining(",", "{\"tried\":\"" + time + "\",\"volumes\":[", "]}")));

    run();

    assertThat(published().tried()).isPresent();
    assertThat(published().volumes()).hasSize(isUnsent ? 0 : own);
    assertThat(published().areVolumesUnsent()).isEqualTo(isUnsent);
    assertThat(published().isListUnsent()).isEqualTo(isUnsent);

    host.list();
    run("copy");
    assertThat(published().areVolumesUnsent() || published().isListUnsent()).isFalse();
  }

  /** Other machines read the status at the node in K3s. */
  @Test
  void publishesTheStatusOnce() throws Exception {
    copies("yesterday %s 1 good 1000".formatted(host.volume));
    run();
    String status = host.text(VolumeHost.STATUS).strip();
    assertThat(status)
        .contains("\"claim\":\"default/db\",\"good\":\"2027-01-14T00:00:00Z\",\"trouble\":\"\"");
    assertThat(host.text("annotated"))
        .endsWith("annotate --overwrite node x-k3s-m-3 etcd-bootstrap/volumes=" + status + "\n");
    Files.delete(host.file("annotated"));
    run();
    assertThat(host.file("annotated")).doesNotExist();

    host.command("restic", NO_ANSWER);
    now += DAY;
    run();
    assertThat(host.text("annotated"))
        .contains("nothing is copied to elsewhere: dial tcp: connection refused\"")
        .contains("\"good\":\"2027-01-14T00:00:00Z\"");
  }
}
