package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import java.util.List;

/**
 * The address of K3s that moves between its servers: one that is ready holds it, in addition to its
 * own address. In the seed it is a file with one line.
 */
public record SharedAddress(IpAddress address) {
  /**
   * The end of the label that the address has on its network interface, as in `eth0:k3s`. Because
   * of that label, it is never taken for the host's own.
   */
  public static final String LABEL = ":k3s";

  /** The script by which keepalived decides whether this host may hold the address. */
  public static final HostPath CHECK = HostPath.of("/etc/keepalived/k3s-ready");

  /** K3s reads this file last, so that no other one replaces the address. */
  public static final HostPath K3S_SETTINGS =
      HostPath.of("/etc/rancher/k3s/config.yaml.d/zz-address.yaml");

  private static final int LONGEST = 60;

  /**
   * Reads the address.
   *
   * @param source the name of the file or option, for messages
   * @throws BadInput if it is not a single IPv4 address
   */
  public static SharedAddress read(String source, Content content) {
    List<String> lines =
        SavedText.of(source, content.bytes())
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    String text = String.join(" ", lines);
    return IpAddress.read(text)
        .filter(IpAddress::isV4)
        .map(SharedAddress::new)
        .orElseThrow(
            () ->
                new BadInput(
                    "%s: \"%s\" is not an IPv4 address"
                        .formatted(source, SafeText.text(text, LONGEST)),
                    "choose one free address in the network of the Pis, such as 192.168.7.50"));
  }

  public Content toContent() {
    return Content.of(address + "\n");
  }

  /** Returns the setting that adds the address to K3s' certificate. */
  public Content k3sSettings() {
    return Content.of("# Written by etcd-bootstrap up.\ntls-san+: \"" + address + "\"\n");
  }

  @Override
  public String toString() {
    return address.value();
  }
}
