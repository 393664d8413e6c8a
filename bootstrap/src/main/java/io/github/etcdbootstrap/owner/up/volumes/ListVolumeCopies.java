package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Prints a table of all copies of K3s' volumes, as the stores list them. It includes the copies of
 * volumes that were deleted, and of nodes that are off. The exit code is 1 if a store did not
 * answer, since the table may then be incomplete.
 *
 * @param claim such as `home/photos`; empty for all volumes
 */
public record ListVolumeCopies(UpContext context, Optional<String> claim) implements UnplannedStep {

  private static final List<String> HEAD =
      List.of("VOLUME", "TAKEN", "COPY", "SIZE", "NODE", "STORES", "FOLDER");

  @Override
  public Fleet run(Fleet fleet) {
    Progress view = context.view();
    CopyReaders readers = new CopyReaders(fleet.hosts(), fleet.survey(HostRole.AGENT).hosts());
    List<String> failures = new ArrayList<>();
    List<List<String>> rows = rows(context.members(), readers, failures);
    String table = rows.isEmpty() ? "" : Table.of(HEAD, rows);
    view.end();
    String none =
        "The stores that answer have no copy"
            + claim.map(SafeText::text).map(" of "::concat).orElse("")
            + ".";
    Optional<Problem> unread = new VolumeKeys(context.seed().folder()).lacking(fleet.nodes().all());
    if (!table.isEmpty() || unread.isEmpty()) {
      view.say(table.isEmpty() ? none : table.stripTrailing());
    }
    unread.ifPresent(problem -> view.warning(problem.cause(), problem.remedy()));
    failures.forEach(failure -> view.say("warning: " + failure));
    return fleet.withFailure(
        Subject.VOLUMES, failures.isEmpty() && unread.isEmpty() ? ExitCode.OK : ExitCode.FAILED);
  }

  /**
   * Asks the stores.
   *
   * @param failures gets a line for each store or node whose copies may be missing from the table
   * @throws HostFailure if none of these hosts makes copies
   */
  private List<List<String>> rows(
      List<Member> members, CopyReaders readers, List<String> failures) {
    List<String> nodes = new VolumeKeys(context.seed().folder()).nodes().toList();
    if (readers.able().isEmpty() || nodes.isEmpty()) {
      throw new HostFailure(
          "no Pi that answers makes copies of K3s' volumes, or this machine lacks their passwords",
          "switch the Pis on, and run `up`; to turn copies on, add --volume-copies on");
    }
    List<List<String>> rows = new ArrayList<>();
    for (String node : nodes) {
      try {
        NodeStores stores =
            new NodeStores(context.seed(), members, readers.of(node), node, context.view());
        CopyList list = stores.list(readers.members());
        rows.addAll(rows(stores, list));
        if (!list.failed().isEmpty()) {
          failures.add(node + ": " + list.failures());
        }
      } catch (HostFailure e) {
        failures.add(node + ": " + CopyList.unknown(e.problem().cause()).failures());
      }
    }
    rows.sort(
        Comparator.comparing((List<String> row) -> row.get(0))
            .thenComparing(row -> row.get(1), Comparator.reverseOrder()));
    return rows;
  }

  private List<List<String>> rows(NodeStores stores, CopyList list) {
    return list.all().stream()
        .filter(copy -> claim.map(copy::isOf).orElse(true))
        .filter(copy -> list.sources(copy).get(0).equals(copy))
        .map(copy -> row(stores, copy, list))
        .toList();
  }

  private static List<String> row(NodeStores stores, VolumeCopy copy, CopyList list) {
    return List.of(
        copy.claim(),
        TimeFormat.date(copy.taken()),
        copy.kind(),
        MembersTable.size(copy.bytes()),
        stores.node(),
        list.sources(copy).stream()
            .map(source -> stores.nameOf(source.store()))
            .distinct()
            .collect(Collectors.joining(", ")),
        // The beginning of the UID tells the volumes of one claim apart.
        SafeText.text(copy.name(), "pvc-12345678".length()));
  }
}
