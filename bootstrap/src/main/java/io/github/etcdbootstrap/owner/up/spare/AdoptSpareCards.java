package io.github.etcdbootstrap.owner.up.spare;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.MacAddresses;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the name and address of a silent member or K3s agent to a Pi with a spare card. Without a
 * question it does so only on the Pi that this host ran on: the old card cannot be running there.
 *
 * @param named the host that the owner has named for a spare card in any other Pi
 * @param stolen the member whose Pi was stolen, which is removed and not replaced
 */
public record AdoptSpareCards(UpContext context, Optional<String> named, Optional<String> stolen)
    implements FleetStep {
  /**
   * A search takes some seconds. So an agent that has been silent for longer is taken for switched
   * off, and only `--spare` looks for its new card.
   */
  private static final Duration LONGEST_SILENCE = Duration.ofDays(1);

  private static final Remedy NO_CARDS =
      Remedy.of(
          "copy the file spare-cards from the seed of the machine that prepared it, since this seed lists none; or prepare it again: %s",
          Remedy.owners("card --spare"));

  /**
   * The Pis with spare cards.
   *
   * @param adopted those that become members or agents
   * @param others those in other Pis
   * @param silent the hosts that are still silent then
   */
  private record Found(Map<SparePi, Member> adopted, List<SparePi> others, List<Member> silent) {
    void adopt(SparePi pi, Member member) {
      adopted.put(pi, member);
      silent.remove(member);
    }
  }

  @Override
  public Changes changes(Fleet reached) {
    Fleet fleet = withoutReplacedPis(reached);
    Found found = find(fleet);
    List<String> words = new ArrayList<>();
    found.adopted.forEach(
        (pi, member) ->
            words.add(
                "%s: make its spare card that of %s, and restart it"
                    .formatted(pi.host().login(), member.name())));
    found.others.forEach(pi -> words.add(pi + ": ask whether this Pi replaces a silent member"));
    return Changes.found(fleet)
        .then(now -> Changes.found(askAndAdopt(now, found)))
        .describedAs(words)
        .reaching(found.adopted.isEmpty() ? Changes.Reach.LATER_STEPS : Changes.Reach.EVERYTHING);
  }

  private Fleet askAndAdopt(Fleet fleet, Found found) {
    if (found.silent.stream().anyMatch(this::mayHaveUnknownCard)
        && context.seed().hasRun(fleet.hosts())
        && hasNoCards()) {
      context.view().say(Remedy.when("If you have put in a spare card, ", NO_CARDS));
    }
    SparePrompt question = new SparePrompt(macAddresses(), fleet.hosts(), context.clock().now());
    for (SparePi pi : found.others) {
      if (found.silent.isEmpty()) {
        context.view().say(pi + " stays a spare card: no other host is silent.");
      } else {
        question
            .ask(pi, found.silent, context.view(), context.terminal())
            .ifPresent(member -> found.adopt(pi, member));
      }
    }
    if (found.adopted.isEmpty()) {
      return fleet;
    }
    // A later step connects to the agents that were silent until now.
    HostSurvey agents = new HostSurvey(fleet.survey(HostRole.AGENT).hosts(), List.of());
    return fleet.with(adopt(found.adopted, fleet)).with(HostRole.AGENT, agents);
  }

  private Fleet withoutReplacedPis(Fleet fleet) {
    return context
        .seed()
        .spec()
        .map(spec -> fleet.with(new ReplacedPis(spec, macAddresses()).leaveOut(fleet.survey())))
        .orElse(fleet);
  }

  /** A seed that an older program copied from the hosts has no note, but may not know this Pi. */
  private boolean mayHaveUnknownCard(Member silent) {
    return SpareCards.areUnknown(context.seed().folder()) || !macAddresses().isKnown(silent);
  }

  private boolean hasNoCards() {
    return new SpareCards(context.seed().folder()).all().isEmpty();
  }

  /** Writes the cards, and returns all hosts once the Pis have started again. */
  private HostSurvey adopt(Map<SparePi, Member> adopted, Fleet fleet) {
    CardExchange exchange = new CardExchange(context.seed().folder(), System.getenv());
    AgentList agents = new AgentList(context.seed().folder());
    adopted.forEach(
        (pi, member) -> {
          exchange.give(pi, member);
          if (agents.all().containsKey(member.name().value())) {
            context.seed().intake().takeAgent(member, loginOnNewCard(member));
          }
          context.view().say("%s is the new card of %s.".formatted(pi, member.name()));
        });
    List<HostSurvey.Missing> others =
        fleet.survey().missing().stream()
            .filter(host -> adopted.values().stream().noneMatch(member -> leadsTo(host, member)))
            .toList();
    List<Destination> restarting =
        adopted.values().stream().map(AdoptSpareCards::loginOnNewCard).toList();
    HostSurvey restarted = members(context.search().awaitRestart(restarting));
    // The reports of the other hosts are minutes old by now, above all their clocks.
    return new HostSurvey(fleet.hosts(), others).again().plus(restarted);
  }

  private static Destination loginOnNewCard(Member host) {
    return Destination.of("root@" + host.address());
  }

  /** Leaves K3s agents to a later step, which repairs them. */
  private HostSurvey members(HostSurvey restarted) {
    return restarted.only(to -> context.members().stream().anyMatch(to::leadsTo));
  }

  /** Looks for Pis with spare cards if a host is silent, in the first pass only. */
  private Found find(Fleet fleet) {
    SpareCards cards = new SpareCards(context.seed().folder());
    List<Member> silent =
        context.seed().spec().filter(any -> fleet.isFirstPass()).stream()
            .flatMap(
                cluster ->
                    Stream.concat(
                        cluster.members().stream().filter(m -> isSilent(m, fleet.survey())),
                        cards.all().isEmpty() || fleet.healthy().isEmpty()
                            ? Stream.empty()
                            : silentAgents(fleet)))
            .filter(host -> stolen.filter(host.name()::matchesHostname).isEmpty())
            .toList();
    Found found = new Found(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>(silent));
    Optional<Member> wanted =
        named.filter(any -> fleet.isFirstPass()).map(name -> silentMember(name, silent));
    if (silent.isEmpty()) {
      return found;
    }
    for (SparePi pi : new SparePiSearch(context, cards).near(silent, fleet.hosts())) {
      macAddresses()
          .hostOn(pi.host().report().macAddresses(), found.silent)
          .ifPresentOrElse(member -> found.adopt(pi, member), () -> found.others.add(pi));
    }
    if (found.adopted.isEmpty() && found.others.isEmpty()) {
      context.requireAnyAnswer(fleet.survey());
    }
    if (wanted.filter(found.silent::contains).isPresent()) {
      if (found.others.isEmpty()) {
        throw new BadInput(
            "no Pi with a spare card answers that could replace " + wanted.get().name(),
            hasNoCards()
                ? NO_CARDS
                : Remedy.of(
                    "put one in, switch the Pi on, and run the same command a minute later"));
      }
      found.adopt(found.others.remove(0), wanted.get());
    }
    return found;
  }

  private Stream<Member> silentAgents(Fleet fleet) {
    AgentList list = new AgentList(context.seed().folder());
    List<Destination> missing =
        context.requested(fleet.survey(HostRole.AGENT).missing()).stream()
            .filter(HostSurvey.Missing::mayBeStarting)
            .map(HostSurvey.Missing::destination)
            .toList();
    return list.hosts().stream()
        .filter(agent -> missing.contains(list.all().get(agent.name().value())))
        .filter(agent -> isWorthASearch(agent, fleet.hosts()));
  }

  private boolean isWorthASearch(Member agent, List<ReachedHost> members) {
    return named.isPresent()
        || K3sNodes.lastSign(members, agent)
            .filter(context.clock().now().minus(LONGEST_SILENCE)::isAfter)
            .isEmpty();
  }

  private Member silentMember(String name, List<Member> silent) {
    return silent.stream()
        .filter(member -> member.name().matchesHostname(name))
        .findFirst()
        .orElseThrow(() -> notSilent(name));
  }

  private BadInput notSilent(String name) {
    String cause =
        "--spare %s: no silent member or agent has this name".formatted(SafeText.text(name));
    return context.line().hosts().isEmpty()
        ? new BadInput(cause, "name the one whose Pi or card is dead")
        : new BadInput(cause + " among the hosts that you typed", "run it again without them");
  }

  private MacAddresses macAddresses() {
    return new MacAddresses(context.seed().folder());
  }

  private boolean isSilent(Member member, HostSurvey survey) {
    return context.requested(survey.missing()).stream()
        .anyMatch(host -> host.mayBeStarting() && leadsTo(host, member));
  }

  private boolean leadsTo(HostSurvey.Missing host, Member member) {
    return host.destination().leadsTo(member) || host.destination().equals(context.loginOf(member));
  }
}
