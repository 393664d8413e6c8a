package io.github.etcdbootstrap.owner.lab;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostFolders;
import io.github.etcdbootstrap.core.host.Processes;
import io.github.etcdbootstrap.core.host.RunLock;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.release.ReleaseDownload;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.files.FetchedTarball;
import io.github.etcdbootstrap.owner.files.UserCache;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The folder of a lab. It contains the seed, the key of the certificate authority, and a folder for
 * each host.
 */
public record LabFolder(Path folder, RunLock lock) implements AutoCloseable {
  /** The lock file, by which a lab's folder is also recognised. */
  private static final String LOCK = "lab.lock";

  private static final String SEED = "seed";
  private static final String CLUSTER = "lab";
  private static final int USUAL = 3;
  private static final Set<Integer> COUNTS = Set.of(1, 3, 5, 7);

  /**
   * Loopback addresses that hardly anybody uses. 127.0.0.1 would clash with an etcd that already
   * runs on this machine.
   */
  private static final String NETWORK = "127.23.79.";

  private static final String ENVIRONMENT = "etcdctl.env";

  private static final Pattern TARBALL =
      Pattern.compile("(?:.*/)?(etcd-v(\\d+\\.\\d+\\.\\d+)-linux-(amd64|arm64)\\.tar\\.gz)");

  /** The release in an inventory, in the form in which a lab writes it. */
  private static final Pattern OWN_RELEASE = Pattern.compile("(?m)^etcd:\\n(  .*\\n)*");

  /**
   * Opens the folder of a lab, or makes it, and locks it against other labs.
   *
   * @param given the folder that the owner has named; otherwise one in the user's cache is used
   * @throws BadInput if the folder cannot be used for a lab
   * @throws io.github.etcdbootstrap.core.port.HostFailure if a lab already runs in it
   */
  public static LabFolder open(Optional<String> given, Map<String, String> environment) {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new BadInput(
          "a lab needs Linux, and this is " + System.getProperty("os.name"),
          "run it in a virtual machine with Linux");
    }
    Path named =
        given
            .map(dir -> Path.of(OwnersFolder.at(dir).place()))
            .orElseGet(() -> ofUser(environment));
    try {
      // The lab itself stays with the user who runs the programs in it.
      FolderOwner.createFolders(named.resolveSibling(""));
      Files.createDirectories(named);
      Path folder = named.toRealPath();
      check(folder);
      RunLock lock =
          RunLock.acquire(
              folder.resolve(LOCK),
              "a lab runs in " + folder + ", or is starting there",
              "end that one (Ctrl-C), or name another folder with --dir");
      return new LabFolder(folder, lock);
    } catch (AccessDeniedException e) {
      throw new BadInput(named + ": permission denied", "name a folder of your own with --dir");
    } catch (IOException e) {
      throw FileErrors.of("making the folder", named, e);
    }
  }

  private static Path ofUser(Map<String, String> environment) {
    return UserCache.of(environment)
        .map(folder -> folder.resolve("lab"))
        .orElseThrow(
            () ->
                new BadInput(
                    "this user has no home folder: the variable HOME is not set",
                    "name a folder with --dir"));
  }

  /**
   * Checks the folder's name, because it will be part of configuration files and scripts, and its
   * content, because that will be replaced.
   */
  private static void check(Path folder) throws IOException {
    if (!folder.toString().matches("[A-Za-z0-9/._+@:=-]+")) {
      throw new BadInput(
          SafeText.text(folder.toString()) + " has spaces or other unusual characters in its name",
          "use --dir with a path that has only letters, digits and ._+@:=-");
    }
    OptionalInt own = new Processes(Path.of("/proc")).uidOf(ProcessHandle.current().pid());
    int owner = (Integer) Files.getAttribute(folder, "unix:uid");
    if (own.isPresent() && own.getAsInt() != owner) {
      throw new BadInput(
          folder + " belongs to another user (UID " + owner + ")",
          "name a folder of your own with --dir");
    }
    // The order matters: a lab that is just starting creates its lock before anything else.
    if (!HostFolders.names(folder).isEmpty() && !Files.exists(folder.resolve(LOCK))) {
      throw new BadInput(
          folder + " contains something other than a lab", "name an empty folder with --dir");
    }
  }

  public String place() {
    return folder.toString();
  }

  public String seed() {
    return folder.resolve(SEED).toString();
  }

  /**
   * Writes the file that lets a shell use etcdctl, and returns its place.
   *
   * @param programs the folder with etcdctl
   */
  String writeEnvironment(String programs, String endpoints) {
    String text =
        """
        export PATH=$PATH:%1$s
        export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=%2$s
        export ETCDCTL_CACERT=%3$s/ca.pem ETCDCTL_CERT=%3$s/client.pem ETCDCTL_KEY=%3$s/client-key.pem
        # K3s, in /etc/rancher/k3s/config.yaml on this machine:
        # datastore-endpoint: %2$s
        # datastore-cafile: %3$s/ca.pem
        # datastore-certfile: %3$s/client.pem
        # datastore-keyfile: %3$s/client-key.pem
        """
            .formatted(programs, endpoints, seed());
    OwnersFolder.at(place()).replace(ENVIRONMENT, Content.of(text), Folder.Access.ALL);
    return place() + "/" + ENVIRONMENT;
  }

  LabHost host(MemberName name, IpAddress address) {
    return new LabHost(folder.resolve(name.value()), name, address, folder.resolve(SEED));
  }

  /**
   * Downloads a release into the seed, once for all hosts that need it. Each host then verifies the
   * copy itself.
   */
  void fetchRelease(Release release, List<LabHost> hosts, ReleaseDownload download) {
    String tarball = release.tarball();
    HostPath installed = Layout.RELEASES.child("v" + release.version());
    if (hosts.stream().noneMatch(host -> host.list(installed).isEmpty())
        || Files.exists(Path.of(seed(), tarball))) {
      return;
    }
    String remedy =
        "check the network; or, with the file at hand, start: lab --dir %s --etcd %s"
            .formatted(folder, tarball);
    FetchedTarball.into(seed(), tarball, staging -> download.fetch(release, staging, remedy));
  }

  /**
   * Makes the seed that all hosts share, or uses the one of the previous lab.
   *
   * @param members the number of members, if the owner has given one
   * @param tarball a release to use instead of a download; only for a lab in which no member has
   *     run yet
   * @param said receives notes for the owner, one line each
   * @throws RefusedChange if certificates are needed while the clock is wrong
   */
  public ClusterSpec makeSeed(
      Optional<Integer> members, Optional<String> tarball, Clock clock, Consumer<String> said) {
    if (members.filter(n -> !COUNTS.contains(n)).isPresent()) {
      throw new BadInput(
          "--members " + members.get() + ": expected 1, 3, 5 or 7",
          "pass one of these numbers, such as --members 3");
    }
    // A wrong file is reported before anything is created.
    Optional<Tarball> release = tarball.map(Tarball::read);
    OwnersFolder seed = OwnersFolder.at(seed());
    Optional<Content> inventory =
        Optional.of(members.orElse(USUAL))
            .filter(any -> seed.read(ClusterSpec.FILE).isEmpty())
            .map(LabFolder::inventory);
    ClusterSpec spec =
        SeedMaker.quiet(seed, OwnersFolder.at(place() + "/ca"), clock).make(inventory);
    int there = spec.members().size();
    if (members.filter(n -> n != there).isPresent()) {
      throw new BadInput(
          "--members %d: the lab in %s has %d".formatted(members.get(), folder, there),
          "leave --members out, or name another folder with --dir, or remove that one");
    }
    return release.map(given -> with(given, seed, spec, said)).orElse(spec);
  }

  private static Content inventory(int members) {
    List<Map.Entry<String, String>> names =
        IntStream.rangeClosed(1, members)
            .mapToObj(i -> Map.entry(CLUSTER + "-" + i, NETWORK + i))
            .toList();
    String text = NewClusterFile.of(CLUSTER, names, Optional.empty(), Optional.empty()).text();
    return Content.of(
        text + "etcd:\n  version: %s\n".formatted(PinnedReleases.load().recommended()));
  }

  /** A release that the owner has built or downloaded. In this lab, its checksum counts. */
  private record Tarball(Matcher name, Content content) {
    static Tarball read(String file) {
      Matcher name = TARBALL.matcher(file);
      if (!name.matches()) {
        throw new BadInput(
            "--etcd " + SafeText.text(file) + " is not named like a release",
            "name a file etcd-vX.Y.Z-linux-amd64.tar.gz (or arm64)");
      }
      return new Tarball(
          name, Content.of(FileErrors.reading(file, Path.of(file), Files::readAllBytes)));
    }

    boolean isOf(ClusterSpec spec) {
      Architecture architecture = Architecture.of(name.group(3)).orElseThrow();
      return PinnedReleases.load()
          .of(spec, architecture, Optional.empty())
          .sum()
          .equals(content.sum());
    }
  }

  /** Uses the owner's release, unless the members already run another build. */
  private ClusterSpec with(
      Tarball release, OwnersFolder seed, ClusterSpec spec, Consumer<String> said) {
    Matcher name = release.name;
    boolean ran = hasInstalled();
    if (ran && !spec.version().equals(EtcdVersion.parse(name.group(2)))) {
      throw new BadInput(
          "--etcd %s: the lab in %s runs etcd %s".formatted(name.group(1), folder, spec.version()),
          "leave --etcd out, or name another folder with --dir, or remove that one");
    } else if (ran && !release.isOf(spec)) {
      said.accept("the members keep their own build of etcd " + spec.version());
      return spec;
    }
    seed.replace(name.group(1), release.content, Folder.Access.ALL);
    if (ran) {
      return spec;
    }
    String old = seed.read(ClusterSpec.FILE).orElseThrow().text();
    String etcd =
        "etcd:\n  version: %s\n  sha256: {%s: %s}\n"
            .formatted(name.group(2), name.group(3), release.content.sum());
    Content changed = Content.of(OWN_RELEASE.matcher(old).replaceAll("") + etcd);
    ClusterSpec read = ClusterFile.read(seed.nameOf(ClusterSpec.FILE), changed);
    seed.replace(ClusterSpec.FILE, changed, Folder.Access.ALL);
    return read;
  }

  private boolean hasInstalled() {
    String releases = Layout.RELEASES.value().substring(1);
    return FileErrors.reading(folder, folder, HostFolders::names).stream()
        .anyMatch(host -> Files.exists(folder.resolve(host).resolve(releases)));
  }

  @Override
  public void close() {
    lock.close();
  }
}
