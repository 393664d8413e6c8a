package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.member.plan.PlannedAction.has;
import static io.github.etcdbootstrap.member.plan.PlannedAction.startsAdded;
import static io.github.etcdbootstrap.member.plan.PlannedAction.trustsCopy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.text.Cases;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.FirstStartChange;
import io.github.etcdbootstrap.member.change.MemberChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.membership.Decision;
import io.github.etcdbootstrap.member.membership.MembershipTable;
import io.github.etcdbootstrap.member.plan.ExpectedDecision.Action;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Rules that must hold for any facts, checked with thousands of random combinations. */
class MembershipInvariantsTest {
  private static final int CASES = Cases.of(20_000);
  private static final long SEED = 352;

  /** The order of the steps of a first start. The first three are optional. */
  private static final List<Class<? extends Change>> ORDER =
      List.of(
          FirstStartChange.DrawBirth.class,
          ServiceChange.StopService.class,
          FirstStartChange.MoveDataAside.class,
          FirstStartChange.WriteMark.class,
          FirstStartChange.MeetFounders.class,
          FirstStartChange.PermitFirstStart.class,
          ServiceChange.StartService.class,
          FirstStartChange.ConfirmStarted.class);

  /**
   * The order of the steps of a replacement. If it is interrupted, the next run finds row 13, 14 or
   * 15.
   */
  private static final List<Class<? extends Change>> REPLACE =
      List.of(
          FileChange.TakeSnapshot.class,
          MemberChange.Prove.class,
          ServiceChange.StopService.class,
          MemberChange.RememberUnattended.class,
          MemberChange.RemoveMember.class,
          FirstStartChange.MoveDataAside.class,
          MemberChange.AddLearner.class);

  /** The order of the steps of a member that is not listed, so that no ID has to be removed. */
  private static final List<Class<? extends Change>> JOIN =
      List.of(
          FileChange.TakeSnapshot.class,
          MemberChange.Prove.class,
          MemberChange.RememberUnattended.class,
          MemberChange.RememberGivenUp.class,
          ServiceChange.StopService.class,
          FirstStartChange.MoveDataAside.class,
          MemberChange.AddLearner.class);

  private static final List<Class<? extends Change>> STAY_OUT =
      List.of(
          ServiceChange.StopService.class,
          ServiceChange.DisableService.class,
          FirstStartChange.MoveDataAside.class);

  private static final Map<MembershipCase, Plan> PLANS = new LinkedHashMap<>();

  @BeforeAll
  static void planAll() {
    planEach(PLANS::put);
  }

  static void planEach(BiConsumer<MembershipCase, Plan> planned) {
    Random random = new Random(SEED);
    Map<MembershipCase.CardState, DesiredState> desired =
        new EnumMap<>(MembershipCase.CardState.class);
    for (int i = 0; i < CASES; i++) {
      MembershipCase example = MembershipCase.random(random);
      Facts facts = example.facts();
      DesiredState wanted =
          desired.computeIfAbsent(
              example.card(),
              card ->
                  DesiredState.of(ExampleCluster.config(), facts, ExampleCluster.SERVICE_FILES));
      planned.accept(example, Planner.plan(facts, wanted));
    }
  }

  @Test
  void allActionsOccur() {
    Map<Action, Integer> actions = new EnumMap<>(Action.class);
    PLANS.forEach((example, plan) -> actions.merge(PlannedAction.of(plan), 1, Integer::sum));

    assertThat(actions).containsOnlyKeys(Action.values());
    assertThat(actions.values())
        .allSatisfy(n -> assertThat(n).isGreaterThanOrEqualTo(Cases.of(16)));
  }

  /** The program does everything that docs/membership.md allows, and nothing else. */
  @Test
  void theFirstRowThatFitsDecides() {
    never(
        "does not decide as the page on membership does",
        (example, plan) -> PlannedAction.of(plan) != new ExpectedDecision(example).action());
  }

  @Test
  void onlyAMemberThatNeverRanGetsAFirstStart() {
    never(
        "starts a member for the first time that may have run",
        (example, plan) -> {
          ExpectedDecision expected = new ExpectedDecision(example);
          boolean ran =
              startsAdded(plan)
                  ? !expected.mayStartAdded()
                  : example.birth().isThere()
                      && (!expected.neverStarted() || expected.isShownAsPublished());
          boolean emptied =
              expected.hasNoUsableData() || has(plan, FirstStartChange.MoveDataAside.class);
          return has(plan, FirstStartChange.PermitFirstStart.class) && (ran || !emptied);
        });
  }

  @Test
  void withoutASharedSeedTheFoundersMeetFirst() {
    never(
        "founds on the word of a seed that is not shared",
        (example, plan) ->
            has(plan, FirstStartChange.PermitFirstStart.class)
                && !startsAdded(plan)
                && example.shared() == has(plan, FirstStartChange.MeetFounders.class));
  }

  @Test
  void aBirthIsCreatedOnlyIfNobodyKnowsOne() {
    never(
        "draws a birth although somebody may know of one",
        (example, plan) -> {
          ExpectedDecision expected = new ExpectedDecision(example);
          boolean remembered = !expected.hasNoMarks() || !expected.noPeerIsInACluster();
          boolean runs = example.quorum().isOfBirth() && example.data() == Data.Kind.VALID;
          boolean observed = has(plan, FirstStartChange.RecordMark.class) || runs;
          return has(plan, FirstStartChange.DrawBirth.class)
              && (!example.birth().isMissing()
                  || !example.shared()
                  || (observed ? !runs : remembered));
        });
  }

  /** An interrupted take-over must not lead to a new first start. */
  @Test
  void aTakeOverWritesItsMarksBeforeTheBirth() {
    never(
        "remembers a birth before its members",
        (example, plan) ->
            new ExpectedDecision(example).action() == Action.TAKE_OVER
                && !(plan.changes().get(plan.changes().size() - 1)
                    instanceof FirstStartChange.DrawBirth));
  }

  @Test
  void onlyALostMemberIsRemovedAndOnlyByItsOwnHost() {
    never(
        "removes a member that it must not remove",
        (example, plan) -> {
          ExpectedDecision expected = new ExpectedDecision(example);
          EtcdId own =
              example.quorum().listsAddedId()
                  ? ExampleCluster.ADDED_ID
                  : ExampleCluster.ownId(ExampleCluster.BIRTH);
          boolean keepsItsData =
              example.data() == Data.Kind.VALID && example.quorum().listsFirstId()
                  || Set.of(Data.Kind.FOREIGN, Data.Kind.UNKNOWN).contains(example.data());
          return plan.changes().stream()
              .anyMatch(
                  c ->
                      c instanceof MemberChange.RemoveMember r
                          && (!r.id().equals(own)
                              || r.list().member(own).isEmpty()
                              || !expected.hasQuorum()
                              || !expected.canRemove()
                              || keepsItsData));
        });
  }

  @Test
  void noMemberIsAddedTwice() {
    never(
        "adds what is listed",
        (example, plan) ->
            plan.changes().stream()
                .anyMatch(
                    c ->
                        c instanceof MemberChange.AddLearner a
                            && (a.list().at(a.peerUrl()).isPresent()
                                || a.list()
                                    .member(ExampleCluster.ownId(ExampleCluster.BIRTH))
                                    .isPresent()
                                || a.list().member(ExampleCluster.ADDED_ID).isPresent()
                                || !new ExpectedDecision(example).canAdd()
                                || example.quorum() != MembershipCase.Listing.NOT_LISTED
                                    && !has(plan, MemberChange.RemoveMember.class))));
  }

  @Test
  void theStepsOfAReplaceAreInOrder() {
    never(
        "has the steps of a replace in another order",
        (example, plan) -> {
          List<Class<? extends Change>> steps = kinds(plan);
          int snapshot = steps.indexOf(FileChange.TakeSnapshot.class);
          if (snapshot < 0) {
            return has(plan, MemberChange.AddLearner.class)
                || has(plan, MemberChange.RemoveMember.class);
          }
          List<Class<? extends Change>> replace = steps.subList(snapshot, steps.size());
          boolean locked =
              plan.changes().stream()
                  .noneMatch(c -> c instanceof ServiceChange.StopService s && s.lock().isEmpty());
          boolean removes = has(plan, MemberChange.RemoveMember.class);
          return !replace.equals(sorted(replace, removes ? REPLACE : JOIN))
              || removes && !locked
              || example.running() && !replace.contains(ServiceChange.StopService.class)
              || !replace.contains(MemberChange.Prove.class);
        });
  }

  @Test
  void aMemberThatLeftStaysOut() {
    never(
        "brings a member back that has left",
        (example, plan) ->
            new ExpectedDecision(example).hasLeft()
                && example.options() != MembershipCase.Options.REJOIN
                && !STAY_OUT.containsAll(kinds(plan)));
  }

  @Test
  void anUnattendedReplacementIsRememberedFirst() {
    never(
        "replaces a member that nobody watches, and may do so for ever",
        (example, plan) ->
            new ExpectedDecision(example).isUnattended()
                && has(plan, MemberChange.RemoveMember.class)
                && (new ExpectedDecision(example).wasReplacedUnattended()
                    || !has(plan, MemberChange.RememberUnattended.class)));
    never(
        "moves valid data aside, and nobody watches",
        (example, plan) ->
            new ExpectedDecision(example).isUnattended()
                && example.data() == Data.Kind.VALID
                && has(plan, FirstStartChange.MoveDataAside.class));
  }

  @Test
  void aRefusalChangesNothing() {
    never(
        "refuses and changes something",
        (example, plan) -> plan.refusal().isPresent() && !plan.changes().isEmpty());
  }

  @Test
  void onlyUselessDataIsMovedAside() {
    never(
        "moves data aside that is in use, or nobody's to move",
        (example, plan) -> {
          ExpectedDecision expected = new ExpectedDecision(example);
          boolean inUse =
              example.data() == Data.Kind.VALID
                  && !expected.hasLeft()
                  && !(expected.hasQuorum()
                      && example.idKnown()
                      && !example.quorum().listsFirstId());
          boolean damaged =
              Set.of(Data.Kind.CORRUPT, Data.Kind.COPY).contains(example.data())
                  && !expected.hasQuorum()
                  && !expected.hasLeft();
          boolean nobodys = example.data() == Data.Kind.FOREIGN;
          boolean unknown = example.data() == Data.Kind.UNKNOWN && !expected.hasLeft();
          return has(plan, FirstStartChange.MoveDataAside.class)
              && (inUse || damaged || nobodys || unknown);
        });
  }

  @Test
  void leftoversAreMovedAsideBeforeAFirstStart() {
    never(
        "starts without data over what lies in `member`",
        (example, plan) ->
            has(plan, FirstStartChange.PermitFirstStart.class)
                && (example.hasMemberFolder() || example.data() == Data.Kind.EARLIER)
                && !has(plan, FirstStartChange.MoveDataAside.class));
  }

  @Test
  void theStepsOfAFirstStartAreInOrder() {
    never(
        "has the steps of a first start in another order",
        (example, plan) -> {
          List<Class<? extends Change>> steps = kinds(plan);
          List<Class<? extends Change>> first = steps.stream().filter(ORDER::contains).toList();
          int last = steps.size() - 2 - (has(plan, MemberChange.PromoteMember.class) ? 1 : 0);
          return has(plan, FirstStartChange.PermitFirstStart.class)
              && (!first.equals(sorted(first, ORDER))
                  || !steps.contains(FileChange.KeepSeed.class)
                  || steps.get(last) != FirstStartChange.ConfirmStarted.class
                  || steps.get(last - 1) != ServiceChange.StartService.class
                  || steps.get(last - 2) != FirstStartChange.PermitFirstStart.class);
        });
  }

  /**
   * Without the seed there is no first start, no mark, and no data is moved. Everything else is as
   * with the seed.
   */
  @Test
  void withoutTheSeedOnlyMembersWithDataAreStarted() {
    Facts any = PLANS.keySet().iterator().next().facts();
    DesiredState wanted =
        DesiredState.of(ExampleCluster.config(), any, ExampleCluster.SERVICE_FILES);
    PLANS.keySet().stream()
        .limit(CASES / 4)
        .forEach(
            example -> {
              Decision decision =
                  MembershipTable.decide(example.factsWithoutTheSeed(), ExampleCluster.config())
                      .decision();
              assertThat(decision)
                  .as(example.toString())
                  .isInstanceOfAny(Decision.Refuse.class, Decision.Keep.class);
              Plan plan = Planner.plan(example.factsWithoutTheSeed(), wanted);
              assertThat(plan.changes())
                  .as(example.toString())
                  .doesNotHaveAnyElementsOfTypes(
                      FirstStartChange.DrawBirth.class,
                      FirstStartChange.MoveDataAside.class,
                      MemberChange.Prove.class,
                      MemberChange.RemoveMember.class,
                      MemberChange.AddLearner.class,
                      MemberChange.PromoteMember.class,
                      MemberChange.ChangePeerUrl.class,
                      FirstStartChange.RecordMark.class,
                      FirstStartChange.WriteMark.class,
                      FirstStartChange.PermitFirstStart.class,
                      FirstStartChange.ConfirmStarted.class,
                      FileChange.KeepSeed.class);
            });
  }

  @Test
  void aRunningEtcdIsStoppedBeforeItsDataIsMoved() {
    never(
        "permits a first start beside an etcd that runs",
        (example, plan) ->
            has(plan, FirstStartChange.PermitFirstStart.class)
                && example.running()
                && !has(plan, ServiceChange.StopService.class));
    never(
        "starts a second etcd beside one that runs",
        (example, plan) ->
            has(plan, ServiceChange.StartService.class)
                && example.running()
                && !has(plan, ServiceChange.StopService.class));
  }

  @Test
  void withoutAPermitOnlyAMemberWithItsDataIsStarted() {
    never(
        "starts what has no data",
        (example, plan) ->
            has(plan, ServiceChange.StartService.class)
                && !has(plan, FirstStartChange.PermitFirstStart.class)
                && !trustsCopy(plan)
                && example.data() != Data.Kind.VALID);
  }

  @Test
  void permitAndMarksAreForTheOwnId() {
    never(
        "marks or permits another ID than this member's",
        (example, plan) -> {
          Birth birth = birthOf(plan);
          EtcdId own = startsAdded(plan) ? ExampleCluster.ADDED_ID : ExampleCluster.ownId(birth);
          String token = birth.token();
          return plan.changes().stream()
              .anyMatch(
                  c ->
                      c instanceof FirstStartChange.WriteMark w && !w.mark().isOf(own)
                          || c instanceof FirstStartChange.WriteMark v
                              && !v.mark().isWrittenBy(example.ownInstallId())
                          || c instanceof FirstStartChange.ConfirmStarted s && !s.mark().isOf(own)
                          || c instanceof FirstStartChange.PermitFirstStart p
                              && !p.first().content().text().contains(token));
        });
  }

  private static Birth birthOf(Plan plan) {
    return plan.changes().stream()
        .flatMap(
            c -> c instanceof FirstStartChange.DrawBirth d ? Stream.of(d.birth()) : Stream.empty())
        .findFirst()
        .orElse(ExampleCluster.BIRTH);
  }

  private static List<Class<? extends Change>> kinds(Plan plan) {
    List<Class<? extends Change>> kinds = new ArrayList<>();
    plan.changes().stream()
        .filter(c -> !(c instanceof FirstStartChange.MeetFounders meet && meet.lookOnly()))
        .forEach(c -> kinds.add(c.getClass()));
    return kinds;
  }

  /** Returns the kinds in the given order, each once. */
  private static List<Class<? extends Change>> sorted(
      List<Class<? extends Change>> kinds, List<Class<? extends Change>> order) {
    return order.stream().filter(kinds::contains).toList();
  }

  private static void never(String what, BiPredicate<MembershipCase, Plan> broken) {
    PLANS.forEach(
        (example, plan) -> {
          if (broken.test(example, plan)) {
            fail("it %s:%n%s%n%s", what, example, plan.text());
          }
        });
  }
}
