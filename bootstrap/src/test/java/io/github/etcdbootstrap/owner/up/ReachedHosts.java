package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Reaches Pis in memory, for the tests of single classes. */
public final class ReachedHosts {

  private ReachedHosts() {}

  /**
   * @param lines as the script `look` prints them
   */
  public static ReachedHost host(String name, List<String> lines) {
    String said = "name " + name + "\n" + String.join("\n", lines);
    HostReport look = new HostReport(said);
    return new ReachedHost(
        Destination.of("root@" + name), ModelFleets.bare().pi(1).connect(), look);
  }

  public static List<ReachedHost> of(List<ModelPi> pis) {
    return pis.stream().map(ModelPi::reached).toList();
  }

  /** Returns a survey in which only the first Pis answer. */
  public static HostSurvey survey(List<ModelPi> pis, int reached) {
    return new HostSurvey(
        of(pis.subList(0, reached)),
        pis.stream()
            .skip(reached)
            .map(
                pi ->
                    new HostSurvey.Missing(
                        pi.reached().destination(), new Problem("is off", "look")))
            .toList());
  }

  /** Lets a Pi report a healthy etcd, for tests that bring a seed of their own. */
  public static void reportHealthy(ModelPi pi) {
    pi.report("etcd runs", "health {\"health\":\"true\",\"reason\":\"\"}");
  }

  /** Returns a list that collects all changing calls from now on. */
  public static List<String> changesIn(ModelFleet fleet) {
    List<String> calls = new CopyOnWriteArrayList<>();
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void after(ModelPi pi, HostCall call) {
            if (!call.onlyReads()) {
              calls.add(pi + " " + call);
            }
          }
        });
    return calls;
  }
}
