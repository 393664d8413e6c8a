package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder on this machine with the files that K3s' documentation lists for hosts without Internet:
 * K3s, its images and its installer. The checksums that K3s publishes with a release verify the
 * first two.
 */
public record K3sFiles(OwnersFolder folder) {
  private static final int LONGEST = 300;
  private static final Duration TRANSFER_TIMEOUT = Duration.ofHours(1);

  static final HostPath PROGRAM = HostPath.of("/usr/local/bin/k3s");

  private static final String INSTALLER = "install.sh";
  private static final String RELEASES =
      "download it from https://github.com/k3s-io/k3s/releases, all files from the same release";

  /**
   * Checks that the folder has all files that these hosts need, and that they are intact.
   *
   * @throws BadInput if a file is missing or damaged
   */
  public void check(List<ReachedHost> hosts) {
    List<Problem> problems = new ArrayList<>();
    hosts.stream()
        .flatMap(host -> host.identity().architecture().stream())
        .distinct()
        .forEach(architecture -> problems.addAll(problems(architecture)));
    // A server may have sent an error page in place of the script, and no shell accepts Windows
    // line ends.
    String installer = folder.read(INSTALLER).map(Content::text).orElse("");
    if (!installer.startsWith("#!") || installer.contains("\r")) {
      problems.add(
          new Problem(
              shown(INSTALLER) + ": the installer of K3s is missing or damaged",
              "curl -fLo %s https://get.k3s.io".formatted(shown(INSTALLER))));
    }
    BadInput.throwIfAny(problems);
  }

  private List<Problem> problems(Architecture architecture) {
    String sums = "sha256sum-" + architecture + ".txt";
    List<String> files = List.of(program(architecture), images(architecture));
    List<Problem> missing =
        Stream.concat(Stream.of(sums), files.stream())
            .filter(name -> !has(name))
            .map(
                name ->
                    new Problem(
                        shown(name) + " is missing",
                        NearestWord.hint(name, folder.names()) + RELEASES))
            .toList();
    return missing.isEmpty()
        ? files.stream()
            .filter(name -> lines(sums).noneMatch((sum(name) + "  " + name)::equals))
            .map(
                name ->
                    new Problem(shown(name) + " does not match its checksum in " + sums, RELEASES))
            .toList()
        : missing;
  }

  private static String program(Architecture architecture) {
    return architecture == Architecture.AMD64 ? "k3s" : "k3s-" + architecture;
  }

  /** Returns the first archive that exists; they differ only in their compression. */
  private String images(Architecture architecture) {
    String images = "k3s-airgap-images-" + architecture;
    return Stream.of(".tar.zst", ".tar.gz", ".tar")
        .map(images::concat)
        .filter(this::has)
        .findFirst()
        .orElse(images + ".tar.zst");
  }

  private boolean has(String name) {
    return folder.names().contains(name);
  }

  private Stream<String> lines(String name) {
    return folder.read(name).stream()
        .flatMap(file -> SavedText.of(shown(name), file.bytes()).lines());
  }

  private Sha256 sum(String name) {
    MessageDigest digest = Sha256.digest();
    try {
      write(name, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    } catch (IOException e) {
      throw new BadInput(
          shown(name) + " cannot be read: " + FileErrors.reason(e),
          "check its owner and mode with `ls -l`, or download it again");
    }
    return Sha256.finish(digest);
  }

  private void write(String name, OutputStream to) throws IOException {
    try (InputStream in = folder.asSeed().uriOf(name).orElseThrow().toURL().openStream()) {
      in.transferTo(to);
      to.flush();
    }
  }

  private String shown(String name) {
    return SafeText.text(folder.nameOf(name), LONGEST);
  }

  /**
   * Copies the files to a host.
   *
   * @throws HostFailure if that fails
   */
  public void copyTo(ReachedHost host, InstallLine line, Progress progress) {
    Architecture architecture = host.identity().architecture().orElseThrow();
    String images = images(architecture);
    String data = line.dataDir().orElseGet(() -> host.k3sDataDir().value());
    copyTo(host, INSTALLER, "644", InstallLine.INSTALLER.value(), progress);
    copyTo(host, images, "644", data + "/agent/images/" + images, progress);
    copyTo(host, program(architecture), "755", PROGRAM.value(), progress);
  }

  /**
   * Copies the files to an agent, which has to run the version of the servers.
   *
   * @throws HostFailure if the files are of another one, or if that fails
   */
  public void copyToAgent(
      ReachedHost host, InstallLine line, K3sVersion servers, Progress progress) {
    String program = program(host.identity().architecture().orElseThrow());
    String checked = PROGRAM + ".new";
    copyTo(host, program, "755", checked, progress);
    Optional<K3sVersion> version = versionOf(host, HostPath.of(checked));
    if (!version.equals(Optional.of(servers))) {
      host.deleteLeftover(HostPath.of(checked), progress);
      throw new HostFailure(
          "%s: the servers run K3s %s, and %s is %s"
              .formatted(
                  host.label(),
                  servers,
                  shown(program),
                  version.map(K3sVersion::toString).orElse("no K3s that runs there")),
          "put the files of %s into that folder; or upgrade the servers first, with --k3s-version"
              .formatted(servers));
    }
    host.requireSuccess(
        host.run(HostScript.FILE.call("move", checked, PROGRAM.value())),
        "K3s cannot be moved to " + PROGRAM,
        "check whether its card is full or worn out, then run the same command again");
    copyTo(host, line, progress);
  }

  /** Returns the version of a program on a host; empty if it is no K3s that runs there. */
  static Optional<K3sVersion> versionOf(ReachedHost host, HostPath program) {
    return K3sVersion.in(host.run(HostScript.K3S_VERSION.call("file", program.value())).out());
  }

  private void copyTo(ReachedHost host, String name, String mode, String to, Progress progress) {
    progress.detail(host.destination(), "copying " + name);
    HostCall call = HostScript.SAVE_FILE.call(sum(name).hex(), mode, to);
    host.requireSuccess(
        host.run(call.within(TRANSFER_TIMEOUT).withInput(stdin -> write(name, stdin))),
        to + " could not be copied there",
        "check whether its card is full or worn out, then run the same command again");
  }
}
