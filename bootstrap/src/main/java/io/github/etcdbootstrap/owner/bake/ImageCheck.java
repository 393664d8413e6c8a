package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostRoot;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.release.Elf;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks whether a folder can become the root of a machine, by its files alone. */
record ImageCheck(HostRoot root, Host image) {
  /** The places of Java in a service's PATH, in order. */
  private static final List<HostPath> JAVAS =
      Stream.of("/bin/java", "/usr/bin/java", "/usr/local/bin/java").map(HostPath::of).toList();

  private static final HostPath JVMS = HostPath.of("/usr/lib/jvm");
  private static final HostPath LBU = HostPath.of("/etc/lbu/lbu.conf");
  private static final Pattern MEDIA = Pattern.compile("(?m)^\\s*LBU_MEDIA=.*\\w");
  private static final Pattern MEDIUM = Pattern.compile("\\.alpine-release|.+\\.apkovl\\.tar\\.gz");
  private static final Pattern ROOT = Pattern.compile("(?m)^[ \\t]*[^#\\s]\\S*\\s+/\\s");
  private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d+)");
  private static final Pattern NAMED = Pattern.compile(".*/java-(?:1\\.)?(\\d+).*");
  private static final String PACKAGE = "openjdk17-jre-headless";
  private static final int NEEDED = 17;
  private static final int LARGEST = 64 << 10;

  /**
   * Programs of which every Alpine has at least one. The first one that exists shows the type of
   * the processor.
   */
  private static final List<HostPath> PROGRAMS =
      Stream.of(
              "/bin/busybox",
              "/sbin/apk",
              "/sbin/openrc-run",
              "/lib/ld-musl-aarch64.so.1",
              "/lib/ld-musl-x86_64.so.1",
              "/bin/bash")
          .map(HostPath::of)
          .toList();

  /** Returns the processor type in the header of the image's programs; empty if there are none. */
  OptionalInt machine() {
    return PROGRAMS.stream().map(this::machineOf).flatMapToInt(OptionalInt::stream).findFirst();
  }

  /** Returns why the image cannot be baked at all. Only the first reason is reported. */
  List<Problem> problems() {
    if (isDiskless()) {
      return List.of(
          new Problem(
              root + " belongs to a diskless Alpine, which forgets changes at its next boot",
              "install Alpine on the card in the mode sys (setup-alpine), and mount that root"));
    }
    OptionalInt machine = machine();
    if (machine.isEmpty()) {
      return List.of(
          new Problem(
              root
                  + " is not the root file system of a Pi: it has no "
                  + PROGRAMS.get(0)
                  + ", nor any of its other programs",
              "mount the card's root partition, and name that folder"));
    } else if (Architecture.ofElf(machine.getAsInt()).isEmpty()) {
      return List.of(
          new Problem(
              "etcd is not released for the processor of %s (ELF machine %d)"
                  .formatted(root, machine.getAsInt()),
              "use Alpine for aarch64 or x86_64"));
    }
    return Stream.of(openRc().stream(), java(machine.getAsInt()).stream(), accounts())
        .flatMap(some -> some)
        .toList();
  }

  private Optional<Problem> openRc() {
    return image.identity().openRc()
        ? Optional.empty()
        : Optional.of(
            new Problem(
                name() + " has no OpenRC, which starts etcd at boot",
                "install it: apk %sadd alpine-base"
                    .formatted(isEntered() ? "" : "--root " + Shell.quote(root.toString()) + " ")));
  }

  /** Returns whether this program runs inside the image. */
  private boolean isEntered() {
    return root.toString().equals("/");
  }

  private String name() {
    return isEntered() ? "this image" : root.toString();
  }

  /** Checks the files to which the first boot adds etcd's account. */
  private Stream<Problem> accounts() {
    return Stream.of("/etc/passwd", "/etc/group", "/etc/shadow", "/etc/gshadow")
        .map(HostPath::of)
        .filter(file -> Files.exists(root.follow(file)))
        .filter(file -> !Files.isRegularFile(root.follow(file)))
        .map(
            file ->
                new Problem(
                    file + " is not a file",
                    "move it away and put a plain file there, or install Alpine on the card again; then run again"));
  }

  /**
   * Returns whether the system runs from RAM: from a boot medium with an overlay, or from a root
   * whose changes `lbu commit` saves. A system that setup-disk has copied from such a machine has
   * the same settings, but also its disk in fstab.
   */
  private boolean isDiskless() {
    boolean medium =
        image.list(HostPath.of("/")).stream().anyMatch(name -> MEDIUM.matcher(name).matches());
    boolean saved = MEDIA.matcher(text(LBU)).find() && !ROOT.matcher(text(Layout.FSTAB)).find();
    return medium || saved;
  }

  /** Checks the Java that the launcher will use. packaging/etcd-bootstrap has the same rule. */
  private Optional<Problem> java(int machine) {
    List<HostPath> programs =
        Stream.concat(
                JAVAS.stream(),
                image.list(JVMS).stream().map(j -> JVMS.child(j).child("bin").child("java")))
            .filter(path -> Files.isRegularFile(root.follow(path)))
            .toList();
    Optional<HostPath> taken =
        programs.stream()
            .filter(java -> release(java).orElse(NEEDED) >= NEEDED)
            .findFirst()
            .or(() -> programs.stream().findFirst());
    if (taken.isEmpty()) {
      return Optional.of(noJava("has no Java"));
    } else if (machineOf(taken.get()).orElse(machine) != machine) {
      return Optional.of(noJava("has a Java for another processor, " + taken.get()));
    }
    return release(taken.get()).stream()
        .filter(release -> release < NEEDED)
        .mapToObj(release -> noJava("has Java " + release))
        .findFirst();
  }

  private Problem noJava(String what) {
    return new Problem(
        "%s %s, and the first boot needs Java %d".formatted(name(), what, NEEDED),
        isEntered()
            ? "install it: apk add %s (from the community repository)".formatted(PACKAGE)
            : "install it: apk --root %s --no-scripts add %s (from the community repository; if there is no"
                    .formatted(root, PACKAGE)
                + " 17, take 21 or 25), and run on the Pi once it has booted: update-ca-certificates,"
                + " without which Java trusts no download server");
  }

  /**
   * Returns the version in the file next to `bin`. Some packages lack that file; then the folder's
   * name counts.
   */
  private OptionalInt release(HostPath java) {
    HostPath home = root.pathOf(root.follow(java)).parent().parent();
    return Stream.of(RELEASE.matcher(text(home.child("release"))), NAMED.matcher(home.value()))
        .filter(Matcher::find)
        .mapToInt(version -> Integer.parseInt(version.group(1)))
        .findFirst();
  }

  private OptionalInt machineOf(HostPath program) {
    byte[] head = head(program, Elf.HEAD);
    return Elf.machine(head, head.length);
  }

  private String text(HostPath file) {
    return new String(head(file, LARGEST), StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns the start of a regular file. Links are followed within the root. Empty for anything
   * else.
   */
  private byte[] head(HostPath file, int most) {
    Path real = root.follow(file);
    if (!Files.isRegularFile(real)) {
      return new byte[0];
    }
    try (InputStream in = Files.newInputStream(real)) {
      return in.readNBytes(most);
    } catch (IOException e) {
      throw FileErrors.of("reading", real, e);
    }
  }
}
