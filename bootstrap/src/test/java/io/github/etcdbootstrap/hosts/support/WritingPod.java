package io.github.etcdbootstrap.hosts.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;

/**
 * A pod that writes to an SQLite database in a volume of K3s all the time. The stand-in for K3s
 * lists both, but runs no pods: this one is a process with the mount and the cgroup of a pod.
 */
public final class WritingPod {
  private static final String STORAGE = "/var/lib/rancher/k3s/storage/";
  private static final String ETCDCTL = ". /etc/profile; etcdctl put ";
  private static final Duration COPYING = Duration.ofMinutes(5);

  /** The volume home/photos of x-k3s-m-3, as K3s stores it. */
  private static final Path VOLUME = Path.of("src/test/resources/k3s/volume");

  /** The cgroup outlives a power cut, unlike that of a Pi. */
  private static final String START =
      """
      cgroups=/sys/fs/cgroup group=%1$s
      mountpoint -q $cgroups || mount -t cgroup2 cgroup2 $cgroups || exit
      mkdir -p $group/app %2$s /run/pod
      echo 0 >$group/cgroup.freeze
      # This comes before the first reader, whose lock would make it fail.
      sqlite3 %2$s/db 'pragma journal_mode = wal; create table if not exists t(b)' >/dev/null || exit
      (
        echo 0 >$group/app/cgroup.procs
        exec setsid unshare -m sh -c '
          mount --bind %2$s /run/pod && cd /run/pod || exit
          while echo "insert into t values(randomblob(20000));"; do sleep 0.2; done | sqlite3 db'
      ) >/dev/null 2>&1 </dev/null &
      until [ "$(sqlite3 -readonly %2$s/db 'select count(*) from t')" -gt 5 ]; do sleep 0.2; done
      """;

  private static final String STOP =
      """
      while [ -e %1$s ]; do
        kill -9 $(cat %1$s/app/cgroup.procs)
        rmdir %1$s/app %1$s || sleep 0.1
      done 2>/dev/null
      """;

  private final Laptop laptop;
  private final int host;
  private final String id = UUID.randomUUID().toString();
  private final String cgroup = "/sys/fs/cgroup/kubepods/besteffort/pod" + id;

  /** The namespace and name of the claim. */
  public final String claim;

  /** The folder of the volume. */
  public final String folder;

  /**
   * @param name the name of the claim, which has six letters
   */
  public WritingPod(Laptop laptop, int host, String name) {
    this(laptop, host, name, STORAGE);
  }

  /**
   * @param storage the folder of the volume's folder, whose path is as long as the default one
   */
  public WritingPod(Laptop laptop, int host, String name, String storage) {

    this.laptop = laptop;
    this.host = host;
    this.claim = "home/" + name;
    this.folder = storage + "pvc-6f1f4b0e-1111-4222-8333-444455556666_home_" + name;
    try {
      byte[] photos = Base64.getDecoder().decode(Files.readString(VOLUME).strip());
      String volume =
          new String(photos, ISO_8859_1)
              .replace("photos", name)
              .replace(STORAGE, storage)
              .replace("x-k3s-m-3", TestHosts.name(host));
      Files.write(laptop.shared("volumes").resolve(name), volume.getBytes(ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String put = ETCDCTL + "/registry/persistentvolumes/%1$s </opt/ssh/volumes/%1$s";
    laptop.hosts.shell(1, put.formatted(name)).expect(0);
  }

  /** Returns the pod as K3s lists it. */
  public String json() {
    return """
        {"metadata": {"uid": "%s", "name": "%s", "ownerReferences": [{"kind": "ReplicaSet"}]}, \
        "spec": {"containers": [{}], "volumes": [{"persistentVolumeClaim": {"claimName": "%s"}}]}}\
        """
        .formatted(id, name(), claim.replace("home/", ""));
  }

  public String name() {
    return "app-" + host;
  }

  /** Lets K3s list these pods. */
  public static void list(Laptop laptop, String json) {
    String put = ETCDCTL + "/stand-in/pods '{\"items\": [%s]}'";
    laptop.hosts.shell(1, put.formatted(json)).expect(0);
  }

  /** Starts the application, and returns once it has written something. */
  public void start() {
    laptop.hosts.shell(host, START.formatted(cgroup, folder)).expect(0);
  }

  public void stop() {
    laptop.hosts.shell(host, STOP.formatted(cgroup));
  }

  public boolean isFrozen() {
    return laptop.hosts.exec(host, "cat", cgroup + "/cgroup.events").out().contains("frozen 1");
  }

  /** Copies the volume. On a busy machine, another attempt may be needed for a good copy. */
  public void copy() {
    Wait.until(
        claim + " has a good copy",
        COPYING,
        () -> {
          Result copied = copies("copy");
          return copied.exit() == 0 && copied.err().isEmpty();
        });
  }

  /** Runs the script that copies the volumes of this host. */
  public Result copies(String... arguments) {
    String[] command = new String[arguments.length + 1];
    command[0] = "/usr/local/lib/etcd-bootstrap/k3s-volumes";
    System.arraycopy(arguments, 0, command, 1, arguments.length);
    return laptop.hosts.exec(host, COPYING, command);
  }

  /** Returns the number of rows in a copy of the database, which has to be intact. */
  public int rows(String copy) {
    String query = "cd %s && sqlite3 db 'pragma integrity_check; select count(*) from t'";
    String[] said = laptop.hosts.shell(host, query.formatted(copy)).expect(0).out().split("\n");
    assertThat(said[0]).isEqualTo("ok");
    return Integer.parseInt(said[1]);
  }
}
