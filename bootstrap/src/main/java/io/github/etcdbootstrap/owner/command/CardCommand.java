package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.k3s.K3sNetworks;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.pki.SshHostKey;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.seed.SeedKeys;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.card.AssignedNetwork;
import io.github.etcdbootstrap.owner.card.BootMedium;
import io.github.etcdbootstrap.owner.card.CardNetwork;
import io.github.etcdbootstrap.owner.card.CardOverlay;
import io.github.etcdbootstrap.owner.card.LocalNetworks;
import io.github.etcdbootstrap.owner.card.LoginKeys;
import io.github.etcdbootstrap.owner.card.MountedCard;
import io.github.etcdbootstrap.owner.card.NewCard;
import io.github.etcdbootstrap.owner.card.PrivateKeySearch;
import io.github.etcdbootstrap.owner.card.TypedHost;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "card",
    footer = "etcd-bootstrap card x-k3s-m-1=192.168.7.11",
    description = {
      "Prepare a card for one host; a blank one gets Alpine first.",
      "The host then boots with this name, this address and your ssh key.",
      "`up` may erase the card once, to install Alpine on it.",
      "Your keys and network settings default to those of the earlier cards."
    })
public final class CardCommand extends Subcommand implements Callable<Integer> {
  @Parameters(
      arity = "0..*",
      paramLabel = "NAME[=ADDRESS]",
      description = "The host. If the seed knows it, its name is enough.")
  private List<String> host = List.of();

  @Option(names = "--spare", description = "Prepare a card for whichever Pi will need it.")
  private boolean isSpare;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Public keys for root (default: your agent's, ~/.ssh).")
  private String key;

  @Mixin private final MediumOption mediumOption = new MediumOption();
  @Mixin private final AlpineOptions alpineOptions = new AlpineOptions(System.getenv());

  @Mixin private final CardNetworkOptions networkOptions = new CardNetworkOptions();
  @Spec private CommandSpec command;

  @Override
  public Integer call() {
    if (isSpare && !host.isEmpty()) {
      throw new BadInput(
          "--spare is for a card that fits any Pi, but %s is named"
              .formatted(SafeText.text(String.join(" ", host))),
          "leave one of the two out");
    } else if (!isSpare && host.isEmpty()) {
      throw new BadInput(
          "no host is named",
          "write it like x-k3s-m-1=192.168.7.11, or --spare for a card that fits any Pi");
    }
    try (Console console = new Console(options)) {
      if (isSpare) {
        prepareSpareCard(console);
      } else {
        prepareCardOfHost(console);
      }
    }
    return ExitCode.OK;
  }

  private void prepareCardOfHost(Console console) {
    OwnersFolder seed = options.ownersSeed();
    String inventory = seed.nameOf(ClusterSpec.FILE);
    Optional<ClusterSpec> spec =
        seed.read(ClusterSpec.FILE).map(text -> ClusterFile.read(inventory, text));
    CardSettings settings = new CardSettings(seed);
    List<CardSettings.Card> earlierCards = settings.all();
    SeedKeys.warnings(seed).forEach(console::warning);
    SeedHosts known = SeedHosts.of(seed, spec, earlierCards);
    TypedHost typed = TypedHost.of(host);
    Member member = known.find(typed);
    PreparedCards cards = new PreparedCards(seed);
    // Reports a damaged list of cards before the card is changed.
    List<PreparedCards.Card> unused = cards.unused();
    Optional<CardSettings.Card> earlier = CardNetwork.earlier(member, earlierCards);
    LocalNetworks local = LocalNetworks.here(System.getenv());
    CardNetwork network = networkOptions.network(member.address(), typed.prefix(), earlier, local);
    List<String> earlierKeys =
        settings.withoutStolen(earlier.map(CardSettings.Card::keys).orElse(List.of()));
    LoginKeys logins = logins(earlierKeys, console);
    K3sNetworks.USUAL
        .overlap(member.address())
        .ifPresent(
            range ->
                console.warning(
                    "%s belongs to %s: use another network, or `up --k3s` will ask for other ones"
                        .formatted(member.address(), range)));
    MountedCard mounted = mediumOption.card(member.name(), console);
    List<String> replaced = mounted.numbers();
    cards.requireFreeAddress(member, replaced);
    BootMedium medium = alpineOptions.withAlpine(mounted, seed, console);
    NewCard card = NewCard.of(member, network, logins, key == null ? earlierKeys : logins.lines());
    String before = write(card.overlay(medium.release()), medium, seed);
    card.recordIn(seed);
    privateKey(logins).noteIn(seed, member.address().value()).ifPresent(console::warning);
    local.warning(member.address()).ifPresent(console::warning);
    List<String> words = TypedOptions.without(host, command);
    Optional<Member> without =
        unused.stream()
            .filter(old -> replaced.contains(old.number()))
            .map(PreparedCards.Card::host)
            .filter(other -> !other.clashesWith(member))
            .findFirst();
    CardNextStep next = new CardNextStep(member, typed.prefix(), without, words, seed);
    console.result(
        Remedy.of(
            """
            %s: %s
            %sRoot can log in with the ssh key of %s.
            Eject %s, and put the card into its Pi.
            Connect the network cable, and switch the Pi on.
            %s
            """,
            member.name(),
            network,
            before,
            logins,
            medium.place(),
            next.in(spec, known.isRepairedByUp(member))));
  }

  private void prepareSpareCard(Console console) {
    OwnersFolder seed = options.ownersSeed();
    SpareCards spareCards = new SpareCards(seed);
    MemberName name = spareCards.unusedName();
    CardSettings settings = new CardSettings(seed);
    AssignedNetwork network = networkOptions.assigned();
    LoginKeys logins =
        logins(
            settings.withoutStolen(
                settings.all().stream()
                    .reduce((older, newer) -> newer)
                    .map(CardSettings.Card::keys)
                    .orElse(List.of())),
            console);
    BootMedium medium = alpineOptions.withAlpine(mediumOption.card(name, console), seed, console);
    SshHostKey hostKey = SshHostKey.generate();
    String number = NewCard.newNumber();
    String before =
        write(
            new CardOverlay(name, network, medium.release(), logins, hostKey, number),
            medium,
            seed);
    spareCards.add(new SpareCards.Card(name, hostKey.publicKey(), number));
    privateKey(logins).noteIn(seed, name.value()).ifPresent(console::warning);
    console.result(
        Remedy.of(
            """
            %s: fits any Pi, and gets its address from your router
            %sRoot can log in with the ssh key of %s.
            Eject %s, and keep the card where you find it on a bad day.
            When the card of a Pi is dead, put this one in, and switch the Pi on. A minute later:
              %s
            """,
            name, before, logins, medium.place(), Remedies.UP));
  }

  /**
   * Writes the settings to the card, and forgets what it was prepared for before.
   *
   * @return a line about that, or an empty text
   */
  private static String write(CardOverlay overlay, BootMedium medium, OwnersFolder seed) {
    List<String> replaced = medium.numbers();
    Optional<String> before = medium.host().filter(name -> !name.equals(overlay.host().value()));
    medium.write(overlay);
    AlpineOptions.rememberRelease(medium, seed);
    replaced.forEach(new PreparedCards(seed)::markUsed);
    replaced.forEach(new SpareCards(seed)::remove);
    return before.map("This card was for %s before.\n"::formatted).orElse("");
  }

  private PrivateKeySearch privateKey(LoginKeys logins) {
    return new PrivateKeySearch(logins, Optional.ofNullable(key), System.getenv());
  }

  private LoginKeys logins(List<String> earlier, Console console) {
    LoginKeys logins = logins(earlier);
    logins.leftOut().forEach(left -> console.warning(left.inOneLine()));
    return logins;
  }

  private LoginKeys logins(List<String> earlier) {
    if (key != null) {
      return LoginKeys.of(OwnersFile.at("--key", key));
    }
    return earlier.isEmpty()
        ? LoginKeys.ofUser(System.getenv())
        : LoginKeys.again(earlier, System.getenv());
  }
}
