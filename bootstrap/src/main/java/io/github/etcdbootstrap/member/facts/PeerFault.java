package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TlsFault;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The reason why this host cannot read a member's page on its peer port.
 *
 * @param seen the error of the connection
 */
public record PeerFault(Member peer, Kind kind, String seen) {
  /** The advice for members that run, but do not reach each other. */
  public static final String OPEN_PORTS =
      "let TCP ports 2379 and 2380 through the firewall of each Pi";

  /** The kinds of faults, each with its likely causes. */
  public enum Kind {
    ABSENT("it may be switched off, or have another address, or a firewall is in the way"),
    BLOCKED("its Pi is on, so a firewall is the likely cause"),
    REFUSED("its Pi is on, so etcd is down there, or a firewall rejects the port"),
    EXPIRED("its certificate has expired, unless this host's clock is wrong"),
    UNTRUSTED("one of the two does not accept the other's certificate"),
    NO_TLS("this program has not set up the etcd that runs there"),
    BUSY("its etcd may be starting, or hang");

    private final String causes;

    Kind(String causes) {
      this.causes = causes;
    }
  }

  /** Returns a fault for each of these pages that could not be read. */
  public static List<PeerFault> among(List<PeerPage> pages, Host host, Member self) {
    return pages.stream()
        .filter(page -> !page.readable())
        .map(page -> new PeerFault(page.peer(), kind(page, host, self), page.reason()))
        .toList();
  }

  /** Returns whether an error says that a machine has refused the connection, and so is on. */
  public static boolean isRefusal(String error) {
    return error.contains("Connection refused");
  }

  private static Kind kind(PeerPage page, Host host, Member self) {
    if (page.has(TlsFault.VALIDITY)) {
      return Kind.EXPIRED;
    } else if (page.has(TlsFault.NO_TLS)) {
      return Kind.NO_TLS;
    } else if (page.answer() == PeerPage.Answer.UNREADABLE) {
      return page.reason().matches("TLS: .*(PKIX|certific|unknown_ca|subject alternative).*")
          ? Kind.UNTRUSTED
          : Kind.BUSY;
    } else if (isRefusal(page.reason())) {
      return Kind.REFUSED;
    }
    return isOn(page.peer(), host, self) ? Kind.BLOCKED : Kind.ABSENT;
  }

  /** Returns whether a peer's Pi answers ARP, which it does behind a firewall too. */
  public static boolean isOn(Member peer, Host host, Member self) {
    return host.identity()
        .interfaceOf(self.address())
        .filter(device -> host.isInUse(new Host.NetworkAddress(device, peer.address())))
        .isPresent();
  }

  /** Returns what was seen, and the likely causes. */
  public String words() {
    return "%s (%s), port 2380: %s; %s".formatted(peer.name(), peer.address(), seen, kind.causes);
  }

  /**
   * Returns one remedy for each kind of these faults.
   *
   * @param isForUp true if `up` shows them, which has just run on each host that it reaches
   */
  public static List<Remedy> remedies(List<PeerFault> faults, boolean isForUp) {
    return faults.stream()
        .map(PeerFault::kind)
        .distinct()
        .map(kind -> remedy(kind, names(faults, kind), isForUp))
        .distinct()
        .toList();
  }

  private static String names(List<PeerFault> faults, Kind kind) {
    return faults.stream()
        .filter(fault -> fault.kind == kind)
        .map(fault -> fault.peer.name().value())
        .collect(Collectors.joining(", "));
  }

  private static Remedy remedy(Kind kind, String names, boolean isForUp) {
    Remedy run = Remedies.runOn(names);
    return switch (kind) {
      case ABSENT ->
          Remedy.of(
              "check power, cable, address and card of %s%s",
              names,
              isForUp
                  ? Remedy.NONE
                  : Remedy.of("; then run %s on each that is still silent", Remedy.PROGRAM));
      case BLOCKED -> Remedy.of(OPEN_PORTS);
      case REFUSED ->
          Remedy.of("%sif etcd runs there, %s", isForUp ? Remedy.NONE : run.then("; "), OPEN_PORTS);
      case EXPIRED ->
          isForUp
              ? Remedy.of("check `date` on each Pi")
              : run.then(", with renewed certificates in the seed");
      case UNTRUSTED ->
          Remedy.of(
              "check `date` on each Pi%s",
              isForUp ? Remedy.NONE : Remedy.of(", then %s with the same seed", run));
      case NO_TLS -> Remedy.of("see \"A cluster without TLS\" in docs/each-pi.md");
      case BUSY -> Remedy.when("if that lasts, ", "look at %s on %s", Layout.BOTH_LOGS, names);
    };
  }
}
