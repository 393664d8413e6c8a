package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.Renumbering.Move;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps after a new router. Only a quorum can change a member's address, so the members get
 * their old ones back for a while.
 */
public record WaysBack(Renumbering change) {
  private static final String COMMAND = "     ";

  /**
   * Returns the two ways back, the one that loses nothing first.
   *
   * @param file the cluster.yml that the owner has to edit
   * @param apply returns the lines that bring an edit to the named Pis
   * @param restore the line that restores a member's own data
   */
  public List<Remedy> lines(String file, Function<String, List<Remedy>> apply, Remedy restore) {
    List<Move> moved = change.moved();
    List<Remedy> lines = new ArrayList<>();
    if (moved.stream()
        .anyMatch(
            move -> change.members().stream().anyMatch(other -> other.from().equals(move.to())))) {
      lines.add(
          Remedy.of(
              "To lose nothing, give each Pi its old address again, in the router or in /etc/network/interfaces. Then:"));
      addEdit(lines, file, moved, Move::from, apply.apply("each Pi"));
    } else {
      lines.add(
          Remedy.of(
              "This way loses nothing, and needs no old router. Keep this text, be root on the Pis, and reboot none until the end."));
      lines.add(
          Remedy.of(
              "1. Add the old addresses. The quorum returns once most Pis have taken the change."));
      moved.forEach(move -> lines.add(Remedy.of(addOldAddress(move))));
      addEdit(lines, file, moved, Move::from, apply.apply("each Pi"));
      for (int i = 0; i < moved.size(); i++) {
        Move move = moved.get(i);
        List<Move> later = moved.subList(i + 1, moved.size());
        lines.add(Remedy.of("%d. If the last run has succeeded, move %s.", i + 2, move.name()));
        // The kernel deletes the routes of step 1 together with their source address.
        lines.add(Remedy.of(address(move, "del") + routes(later.stream().map(Move::from), "")));
        addEdit(
            lines,
            file,
            List.of(move),
            Move::to,
            apply.apply(later.isEmpty() ? move.name() + ", then on the others" : move.name()));
      }
    }
    lines.add(
        Remedy.of(
            "Or restore the newest data that a member has. That is quicker, but may lose the last writes:"));
    lines.add(restore.after(COMMAND));
    return lines;
  }

  /** etcd accepts a peer only from the address in its certificate, so the routes set the source. */
  private String addOldAddress(Move own) {
    Stream<IpAddress> others =
        change.members().stream()
            .filter(move -> !move.equals(own))
            .flatMap(move -> Stream.of(move.from(), move.to()));
    return address(own, "add") + routes(others, " src " + own.from());
  }

  private String address(Move move, String verb) {
    return COMMAND
        + "on %s: ip address %s %s/%d dev %s"
            .formatted(
                move.name(), verb, move.from(), move.from().isV4() ? 32 : 128, change.device());
  }

  private String routes(Stream<IpAddress> to, String source) {
    String addresses = to.distinct().map(IpAddress::value).collect(Collectors.joining(" "));
    return addresses.isEmpty()
        ? ""
        : "; for a in %s; do ip route replace $a dev %s%s; done"
            .formatted(addresses, change.device(), source);
  }

  private static void addEdit(
      List<Remedy> lines,
      String file,
      List<Move> moves,
      Function<Move, IpAddress> address,
      List<Remedy> apply) {
    lines.add(
        Remedy.of(
            COMMAND
                + "in %s, write ".formatted(file)
                + moves.stream()
                    .map(move -> move.name() + ": " + address.apply(move))
                    .collect(Collectors.joining(", "))));
    apply.forEach(line -> lines.add(line.after(COMMAND)));
  }
}
