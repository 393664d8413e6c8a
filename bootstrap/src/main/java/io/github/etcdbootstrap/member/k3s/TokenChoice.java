package io.github.etcdbootstrap.member.k3s;

import static java.util.stream.Collectors.toSet;

import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Keys;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the token for K3s on this host. All servers need the same one, so a token that exists is
 * used, or reported if it is wrong. The right token opens the keys that K3s has encrypted in the
 * cluster. Before K3s has written any, the cluster remembers the checksum of the first token that a
 * host was given: if two hosts created one each, the second server would not start.
 */
final class TokenChoice {
  /** The key with the checksum of the first token, and the host that was given it. */
  static final String FIRST = "/etcd-bootstrap/k3s-token";

  private final World world;
  private final NodeConfig config;
  private final ServerSettings settings;
  private final Keys keys;
  private final List<String> encrypted;
  private final Optional<String> first;
  private final List<Candidate> found = new ArrayList<>();
  private final List<Problem> unusable = new ArrayList<>();

  /**
   * @param startsOver whether K3s' data on this host is to be moved aside
   */
  TokenChoice(
      World world, NodeConfig config, ServerSettings settings, Keys keys, boolean startsOver) {
    this.world = world;
    this.config = config;
    this.settings = settings;
    this.keys = keys;
    this.encrypted = keys.names(Token.ENCRYPTED);
    this.first = keys.value(FIRST);
    String kept = settings.dataDir().child("token").value();
    look(kept);
    Set<String> configured =
        found.stream().filter(TokenChoice::isOurs).map(f -> f.token().sum()).collect(toSet());
    // K3s does not need these tokens. Our own file is written again in any case. K3s' data folder
    // is moved aside, or has the token from that file.
    found.removeIf(
        f ->
            (isOurs(f)
                    || f.place().equals(kept)
                        && (startsOver || configured.contains(f.token().sum())))
                && isKnown()
                && !isRight(f));
  }

  private static boolean isOurs(Candidate one) {
    return one.place().startsWith(K3sCommandLine.FILE.value());
  }

  /**
   * A token that exists.
   *
   * @param removal what to do if it is the wrong one
   */
  private record Candidate(Token token, String place, Remedy removal) {}

  /** Looks for tokens in their order of priority: the owner's settings come before our own file. */
  private void look(String kept) {
    String there = "remove it there";
    for (ServerSettings.Entry said : settings.of("token-file")) {
      Optional<String> text = ServerSettings.path(said.value()).flatMap(settings::text);
      add(text.orElse(""), said.place(), Remedy.of(there));
    }
    settings.of("token").stream()
        .sorted(Comparator.comparing(said -> said.file().equals(K3sCommandLine.FILE)))
        .forEach(said -> add(said.value(), said.place(), Remedy.of(there)));
    String stop = settings.isInstalled() ? "rc-service k3s stop; " : "";
    settings
        .text(HostPath.of(kept))
        .ifPresent(t -> add(t, kept, Remedy.shell(stop + settings.aside())));
    Seed seed = world.seed();
    String shared = seed.nameOf(Seed.K3S_TOKEN);
    SavedTokens.read(seed, Seed.K3S_TOKEN, encrypted)
        .ifPresent(t -> add(t, shared, Remedy.of("remove that file")));
    for (String name : SavedTokens.among(world.host().list(Layout.SNAPSHOTS))) {
      HostPath file = Layout.SNAPSHOTS.child(name);
      settings.text(file).ifPresent(t -> addSaved(t, file.value()));
    }
    for (String name : SavedTokens.of(seed)) {
      SavedTokens.read(seed, name, encrypted).ifPresent(t -> addSaved(t, seed.nameOf(name)));
    }
  }

  /**
   * Adds a saved token only if it is the right one. The others belong to other snapshots, and stay.
   */
  private void addSaved(String text, String place) {
    if (SavedTokens.opens(text, encrypted)) {
      add(text, place, Remedy.NONE);
    }
  }

  private void add(String text, String place, Remedy removal) {
    Optional<Token> token = Token.of(text.strip());
    if (token.isPresent()) {
      found.add(new Candidate(token.get(), place, removal));
    } else {
      Remedy fix = Remedy.of("write only the token there, or %s, then run again", removal);
      unusable.add(new Problem(place + " has no token that a K3s server accepts", fix));
    }
  }

  /** Returns why a server with this host's token could not start or join the others. */
  List<Problem> problems() {
    if (!unusable.isEmpty() || !isKnown()) {
      return unusable;
    } else if (found.isEmpty()) {
      String place = world.seed().missingSeed().orElse("the seed does not have it either");
      return List.of(
          new Problem("the token %s is not on this host; %s".formatted(which(), place), copy()));
    }
    Candidate leading = found.get(0);
    if (isRight(leading)) {
      return List.of();
    }
    Remedy remedy =
        found.stream()
            .filter(this::isRight)
            .findFirst()
            .map(right -> Remedy.of(", then run again: the right one is in " + right.place()))
            .orElseGet(() -> copy().after("; then "));
    return List.of(
        new Problem(
            leading.place() + " is not the token " + which(), leading.removal().then(remedy)));
  }

  Token token() {
    return found.stream()
        .findFirst()
        .map(Candidate::token)
        .orElseGet(() -> Token.of(world.host().randomHex(16)).orElseThrow());
  }

  private boolean isRight(Candidate one) {
    return encrypted.isEmpty()
        ? one.token().sum().equals(first.orElseThrow().replaceFirst(" .*", ""))
        : one.token().opens(encrypted);
  }

  /**
   * The right token is known. Until K3s has started, the host that was given the first token may
   * still change it.
   */
  private boolean isKnown() {
    return !encrypted.isEmpty()
        || first.isPresent() && !firstHost().equals(config.self().name().value());
  }

  private String firstHost() {
    return first.orElseThrow().replaceFirst("[^ ]* ?", "");
  }

  private String which() {
    return encrypted.isEmpty()
        ? "for K3s that " + firstHost() + " was given"
        : "that K3s uses in this cluster";
  }

  /**
   * Returns the command that copies the token from another host. A server that has run stores the
   * token in its data folder; before that, only its settings contain it.
   */
  private Remedy copy() {
    if (encrypted.isEmpty()) {
      String from =
          config.members().stream()
              .filter(m -> m.name().value().equals(firstHost()))
              .map(m -> m.address().toString())
              .findFirst()
              .orElse(firstHost());
      return Remedy.of(
          "copy it, %s; or, if that host does not need it any more: etcdctl del %s",
          copy(K3sCommandLine.FILE, from), FIRST);
    }
    Remedy copy =
        config.others().stream()
            .findFirst()
            .map(other -> copy(settings.dataDir().child("token"), other.address().toString()))
            .map(command -> command.after("copy it from a server on which K3s runs, "))
            .orElse(Remedy.of("write it into " + ServerSettings.CONFIG + ": `token: …`"));
    return Remedy.of("%s; if it is lost: %s", copy, Remedy.program("k3s --start-over"));
  }

  /** The command runs on the owner's machine, since the hosts have no ssh keys for each other. */
  private Remedy copy(HostPath file, String from) {
    // The file is only replaced once the token has arrived.
    String write =
        "umask 77; mkdir -p %s; grep . >%2$s.new && mv %2$s.new %2$s"
            .formatted(file.parent(), file);
    return Remedy.of(
        "on the machine with your ssh key: %s | %s",
        Remedy.shell("cat " + file).at(Place.over("ssh root@" + from)),
        Remedy.shell(write).at(Place.over("ssh root@" + config.self().address())));
  }

  /**
   * Records the checksum in the cluster before the token is written anywhere.
   *
   * @throws HostFailure if another host was faster
   */
  void claim(Token token) {
    String ours = token.sum() + " " + config.self().name();
    boolean known = isKnown() || first.filter(ours::equals).isPresent();
    if (!known && !keys.compareAndSet(FIRST, first, ours)) {
      throw new HostFailure("another host was given a token for K3s at the same time", "run again");
    }
  }

  /** Writes the token into the shared seed, from which the other hosts get it. */
  void share(Token token) {
    Seed seed = world.seed();
    String name = seed.nameOf(Seed.K3S_TOKEN);
    Optional<Candidate> there = found.stream().filter(f -> f.place().equals(name)).findFirst();
    if (there.isEmpty()) {
      world
          .report()
          .applying(new K3sStep(name, "save K3s' token in " + name + ", for the other hosts"));
      seed.publish(
          Seed.K3S_TOKEN, Content.of(token.password() + "\n"), config.self().name().value());
    } else if (!there.get().token().sum().equals(token.sum())) {
      world.report().warning(name + " is not K3s' token: remove that file, then run again");
    }
  }
}
