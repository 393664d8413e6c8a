package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The states in which a job is left if the laptop dies, before and after each call to a host. Calls
 * between which nothing changes leave the same state, which is kept once.
 */
final class JobCuts implements ModelFleet.Observer {
  private static final Map<String, JobCuts> KNOWN = new ConcurrentHashMap<>();

  /**
   * @param calls the number of calls that have ended
   */
  private record Cut(FleetOwner owner, int calls) {}

  private final FleetOwner owner;
  private final List<Cut> cuts = new ArrayList<>();
  private final List<String> calls = new ArrayList<>();
  private final ModelRun whole;
  private Object last;
  private int changingCalls;

  private JobCuts(FleetJob job) {
    try (FleetOwner fresh = new FleetOwner(job)) {
      owner = fresh;
      last = state();
      owner.fleet.observers.add(this);
      whole = owner.typeJob();
    }
  }

  static JobCuts of(FleetJob job) {
    return KNOWN.computeIfAbsent(job.toString(), any -> new JobCuts(job));
  }

  /** Returns whether a call may change something for longer than the run. */
  static boolean isChanging(HostCall call) {
    return !call.onlyReads() && call.script() != HostScript.LOCK;
  }

  private Object state() {
    return List.of(changingCalls, ModelHome.read(owner.fleet.home));
  }

  @Override
  public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
    cut();
    return Optional.empty();
  }

  @Override
  public void after(ModelPi pi, HostCall call) {
    calls.add("  > " + pi + " " + call);
    if (isChanging(call)) {
      changingCalls++;
      cut();
    }
  }

  private void cut() {
    Object state = state();
    if (!state.equals(last)) {
      last = state;
      cuts.add(new Cut(owner.fork(), calls.size()));
    }
  }

  int count() {
    return cuts.size();
  }

  int calls() {
    return whole.calls().size();
  }

  int changingCalls() {
    return changingCalls;
  }

  /** Returns the owner after a cut, who has seen the warnings of the job. */
  FleetOwner at(int index) {
    Cut cut = cuts.get(index);
    FleetOwner after = cut.owner.fork();
    after.judge.hear(whole);
    after.transcript.add("$ " + whole.line());
    after.transcript.addAll(calls.subList(0, cut.calls));
    after.transcript.add("# the laptop dies " + calls.get(Math.max(0, cut.calls - 1)));
    return after;
  }
}
