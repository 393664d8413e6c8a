package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.owner.inventory.HostTable.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hosts in a file that was not made for this program: a table, an export of a router or an IPAM
 * program, or the inventory of another tool. The content decides what it is, not its name.
 */
public final class ImportedHosts {
  private static final int MOST_LINES = 10_000;

  /** A router knows many hosts, but a cluster has few members. */
  private static final int MOST_MEMBERS = 7;

  private final String source;

  /** The address of each name, in the order of the file. */
  private final Map<String, String> hosts = new LinkedHashMap<>();

  private final Map<String, Integer> lineOf = new HashMap<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private ImportedHosts(String source) {
    this.source = source;
  }

  /**
   * Reads a file.
   *
   * @param command `seed init` as it was typed, without `--from`, for a remedy that names the
   *     members
   * @return empty if it is a `cluster.yml` of this program
   * @throws BadInput naming each line that is not a host, or what else prevents that it is read
   */
  public static Optional<ImportedHosts> read(String source, Content content, Remedy command) {
    String text = SavedText.of(source, content.bytes());
    if (text.lines().anyMatch(line -> line.startsWith("-----BEGIN "))) {
      throw new BadInput(
          source + " is a key or a certificate, not a table of hosts",
          "name a file with lines such as: 192.168.7.11 x-k3s-m-1");
    }
    ImportedHosts imported = new ImportedHosts(source);
    YamlInventory yaml = new YamlInventory(source, text);
    if (yaml.isClusterFile()) {
      return Optional.empty();
    }
    AnsibleMembers ansible = new AnsibleMembers(source, command, imported.notes::add);
    Optional<HostTable> known =
        yaml.ansible()
            .map(ansible::among)
            .or(yaml::hosts)
            .or(() -> AnsibleText.read(source, text).map(ansible::among))
            .or(() -> HostSections.read(text))
            .or(new SshConfigHosts(source, text, imported.notes::add)::read);
    HostTable table = known.orElseGet(() -> imported.table(text));
    HostColumns columns = imported.add(table);
    if (known.isEmpty()) {
      imported.notes.addAll(columns.names(source, table));
    }
    return Optional.of(imported);
  }

  private HostTable table(String text) {
    if (text.lines().count() > MOST_LINES) {
      throw new BadInput(
          source + " is too long for a table of hosts", "keep only the lines of your Pis");
    }
    TableText reader = new TableText(source);
    HostTable table = reader.read(text);
    reader.headings().forEach(line -> notes.add(line + ": treated as a heading"));
    return table;
  }

  /** Returns the hosts in the order of the file: names with addresses. */
  public List<Map.Entry<String, String>> hosts() {
    return List.copyOf(hosts.entrySet());
  }

  /** Returns lines that tell the owner how the file was understood. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  private HostColumns add(HostTable table) {
    Map<Boolean, List<Row>> complete =
        table.rows().stream()
            .collect(Collectors.partitioningBy(row -> row.filled().size() > 1 && row.hasAddress()));
    List<Row> rows = complete.get(true);
    complete.get(false).forEach(row -> problem(table, row, "expected an address and a name"));
    if (rows.isEmpty()) {
      if (problems.isEmpty()) {
        problems.add(
            new Problem(source + " names no host", "write lines such as " + table.example()));
      }
      // This is some other file, and its first bad line is enough.
      throw new BadInput(problems.subList(0, 1));
    }
    BadInput.throwIfAny(problems);
    HostTable clean = new HostTable(table.header(), rows, table.example());
    HostColumns columns = HostColumns.of(source, clean);
    boolean hasServers = rows.stream().anyMatch(row -> role(clean, row).mayBeServer());
    rows.forEach(row -> add(clean, row, columns, hasServers));
    if (hosts.size() > MOST_MEMBERS) {
      throw new BadInput(
          "%s has %d hosts, expected 1 to %d members".formatted(source, hosts.size(), MOST_MEMBERS),
          "keep only the lines of the Pis that are to be members");
    }
    BadInput.throwIfAny(problems);
    return columns;
  }

  private void add(HostTable table, Row row, HostColumns columns, boolean hasServers) {
    String name = row.cell(columns.name()).replaceFirst("\\.$", "");
    Optional<String> address = HostWords.address(row.cell(columns.address())).map(Object::toString);
    int width = table.columnNames().isEmpty() ? Integer.MAX_VALUE : table.columnNames().size();
    RoleName role = role(table, row);
    if (role == RoleName.AGENT) {
      notes.add("%s:%d: %s is an agent, and left out".formatted(source, row.line(), name));
    } else if (role == RoleName.NONE && hasServers) {
      notes.add(
          "%s:%d: %s is no server of the cluster, and left out"
              .formatted(source, row.line(), name));
    } else if (row.cells().size() > width && Math.max(columns.name(), columns.address()) > 1) {
      problem(table, row, "which has more columns than the header");
    } else if (address.isEmpty() || name.isEmpty() || !HostWords.isName(name)) {
      problem(table, row, "expected an address and a name");
    } else {
      add(row, name, address.get());
    }
  }

  private void add(Row row, String name, String address) {
    String first = hosts.putIfAbsent(name, address);
    lineOf.putIfAbsent(name, row.line());
    if (first != null && !first.equals(address)) {
      problems.add(
          new Problem(
              "%s:%d names %s again, after line %d"
                  .formatted(source, row.line(), SafeText.text(name), lineOf.get(name)),
              "name each host once"));
    }
  }

  private void problem(HostTable table, Row row, String why) {
    problems.add(
        new Problem(
            "%s:%d is %s, %s".formatted(source, row.line(), SafeText.text(row.toString()), why),
            "write it like this: " + table.example()));
  }

  /** A host may have several roles. `kubectl get nodes` shows none for an agent. */
  private static RoleName role(HostTable table, Row row) {
    List<String> names = table.columnNames();
    return RoleName.ofAny(
        IntStream.range(0, names.size())
            .filter(column -> names.get(column).matches("(?i)roles?"))
            .mapToObj(column -> row.cell(column).replace("<none>", "agent").replace(' ', '_'))
            .flatMap(roles -> Stream.of(roles.split("_*[,+;]_*"))));
  }
}
