package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.Cleanup;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What the tests of K3s on the fleet in memory share. */
public final class K3sFleets {
  /** The pattern of all calls that start K3s, also by its installer. */
  public static final String STARTS = "k3s (start|restart|renew|reload|install|upgrade)";

  static final String CONFIG = ModelK3s.SETTINGS + "/config.yaml";
  static final String INSTALL = "up --k3s --yes";

  private static final Map<String, ModelFleet> BUILT = new ConcurrentHashMap<>();

  private K3sFleets() {}

  /**
   * Returns three servers that were installed with `--agent-token swordfish --disable servicelb`.
   */
  public static ModelFleet withOptions() {
    return installedWith("--k3s-extra-args '--agent-token swordfish --disable servicelb'");
  }

  static ModelFleet installedWith(String options) {
    return BUILT
        .computeIfAbsent(options, any -> Cleanup.never(() -> install(options)))
        .copyInto(ModelHome.create());
  }

  private static ModelFleet install(String options) {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.type(INSTALL + " " + options).expect(0);
    fleet.rest();
    return fleet;
  }

  public static List<ModelPi> members(ModelFleet fleet) {
    return fleet.pis.subList(0, 3);
  }

  /** Returns a file of the seed; empty if it is missing. */
  public static String inSeed(ModelFleet fleet, String file) {
    return fleet.seed().read(file).map(Content::text).orElse("");
  }

  public static void saveInSeed(ModelFleet fleet, String file, String text) {
    fleet.seed().replace(file, Content.of(text), Folder.Access.OWNER_ALONE);
  }

  /** Gives a node other options by hand, and restarts it. */
  public static void editService(ModelFleet fleet, int number, String options) {
    ModelPi pi = fleet.pi(number);
    boolean isAgent = pi.k3s().isAgent();
    pi.write(
        isAgent ? "/etc/init.d/k3s-agent" : "/etc/init.d/k3s",
        "command_args=\"%s %s >>log\"".formatted(isAgent ? "agent" : "server", options));
    pi.k3s().restart();
    fleet.rest();
  }

  /** Puts another version on a node by hand, and restarts it. */
  public static void runVersion(ModelFleet fleet, int number, String version) {
    fleet.pi(number).write("/usr/local/bin/k3s", version);
    fleet.pi(number).k3s().restart();
    fleet.rest();
  }
}
