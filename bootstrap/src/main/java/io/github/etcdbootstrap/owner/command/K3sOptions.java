package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.k3s.K3sFiles;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the installation of K3s, with the names of k3sup where it has them. */
final class K3sOptions {
  private static final String ADDRESS = "--k3s-address";

  @Option(names = "--k3s", description = "Install K3s, after asking.")
  private boolean isWanted;

  @Option(
      names = K3sCommandLine.BEGIN_EMPTY,
      description = "Let K3s start without the deployments it has.")
  private boolean beginEmpty;

  @Option(
      names = "--k3s-version",
      paramLabel = "VERSION",
      description = "Install or upgrade to it, such as v1.34.2+k3s1.")
  private Optional<String> version = Optional.empty();

  @Option(
      names = "--k3s-channel",
      paramLabel = "CHANNEL",
      description = "Take the version from stable, latest or v1.34.")
  private Optional<String> channel = Optional.empty();

  @Option(
      names = "--k3s-extra-args",
      paramLabel = "ARGS",
      description = "Set K3s' options, such as '--disable traefik'.")
  private Optional<String> arguments = Optional.empty();

  @Option(
      names = "--k3s-airgap",
      paramLabel = "FOLDER",
      description = "Install K3s from these files, without Internet.")
  private Optional<String> files = Optional.empty();

  @Option(
      names = ADDRESS,
      paramLabel = "ADDRESS",
      description = "One free address for all servers, or `none`.")
  private Optional<String> address = Optional.empty();

  /** Returns the address that the servers are to share; an empty text takes it off. */
  Optional<Content> address() {
    return address.map(
        typed ->
            typed.equalsIgnoreCase("none")
                ? Content.of("")
                : SharedAddress.read(ADDRESS, Content.of(typed)).toContent());
  }

  /**
   * @param yes true to install K3s without asking
   * @param addsAgents true if agents are to join, which are installed from the same files
   */
  K3sRequest request(boolean yes, boolean addsAgents) {
    List<String> needingK3s = optionsThatNeedK3s(addsAgents);
    if (beginEmpty && !isWanted) {
      throw new BadInput(
          K3sCommandLine.BEGIN_EMPTY + " applies only to K3s: etcd keeps its data",
          "add --k3s, or leave it out");
    } else if (!needingK3s.isEmpty() && !isWanted) {
      throw new BadInput(
          needingK3s.get(0) + " requires --k3s",
          "add --k3s, or leave out " + Enumeration.and(needingK3s));
    } else if (files.isPresent() && (version.isPresent() || channel.isPresent())) {
      throw new BadInput(
          "--k3s-airgap already determines the version of K3s by its files",
          "leave --k3s-version and --k3s-channel out");
    }
    InstallLine line = InstallLine.of(version, channel.orElse("stable"), arguments.orElse(""));
    return new K3sRequest(
        isWanted,
        beginEmpty,
        files.isEmpty() ? line : line.withoutInternet(),
        version.isPresent() || channel.isPresent(),
        arguments.isPresent(),
        files
            .map(path -> OwnersFolder.at(OwnersFolder.typedFor("--k3s-airgap", path)))
            .map(K3sFiles::new),
        isWanted && yes);
  }

  private List<String> optionsThatNeedK3s(boolean addsAgents) {
    List<String> typed = new ArrayList<>();
    version.ifPresent(any -> typed.add("--k3s-version"));
    channel.ifPresent(any -> typed.add("--k3s-channel"));
    arguments.ifPresent(any -> typed.add("--k3s-extra-args"));
    if (files.isPresent() && !addsAgents) {
      typed.add("--k3s-airgap");
    }
    return typed;
  }
}
