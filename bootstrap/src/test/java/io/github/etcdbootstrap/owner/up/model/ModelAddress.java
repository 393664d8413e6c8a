package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.model.SharedAddress;
import java.util.Optional;

/**
 * keepalived on a Pi. Of the servers that pass its check, the first one holds the shared address.
 */
public record ModelAddress(ModelPi pi) {
  private static final String CHECK = SharedAddress.CHECK.value();
  private static final String ENABLED = "/etc/runlevels/default/keepalived";
  private static final String RUNNING = "/run/keepalived";
  private static final int NO_CONNECTION = 7;
  private static final int OTHER_CERTIFICATE = 60;

  private String address() {
    return pi.read(CHECK).replaceFirst("(?s).*?\naddress=(\\S+).*", "$1");
  }

  private int check() {
    return !pi.k3s().isReady()
        ? NO_CONNECTION
        : pi.k3s().arguments().contains("--tls-san=" + address()) ? 0 : OTHER_CERTIFICATE;
  }

  /** Returns whether keepalived runs with its present settings, and could take this address. */
  public boolean canHold(String address) {
    return pi.has(RUNNING)
        && pi.read(RUNNING).equals(pi.read("/etc/keepalived/keepalived.conf"))
        && address().equals(address)
        && check() == 0;
  }

  private Optional<ModelPi> holder(String address) {
    return pi.fleet.running().filter(other -> other.sharedAddress().canHold(address)).findFirst();
  }

  void boot() {
    if (pi.has(ENABLED)) {
      pi.write(RUNNING, pi.read("/etc/keepalived/keepalived.conf"));
    }
  }

  String report() {
    return !pi.has(CHECK)
        ? ""
        : "k3s-ready %d %s\n".formatted(check(), pi.has(RUNNING) ? "runs" : "")
            + (holder(address()).equals(Optional.of(pi)) ? "shared " + address() + "\n" : "");
  }

  String ready(boolean isShared) {
    int code = !isShared ? check() : holder(address()).isPresent() ? 0 : NO_CONNECTION;
    return ScriptExit.unless(code == 0, code, "");
  }

  String run(String action, String address) {
    switch (action) {
      case "is-free" ->
          ScriptExit.unless(
              holder(address).or(() -> pi.fleet.at(address)).filter(other -> other != pi).isEmpty(),
              "");
      case "install" -> pi.write("/etc/init.d/keepalived", "installed");
      case "stop" ->
          pi.delete(
              RUNNING,
              ENABLED,
              "/etc/init.d/keepalived",
              "/etc/keepalived",
              "/etc/conf.d/keepalived",
              SharedAddress.K3S_SETTINGS.value());
      default -> {
        pi.write(ENABLED, "");
        boot();
      }
    }
    return "";
  }
}
