package io.github.etcdbootstrap.owner.inventory;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Hosts in rows and columns, whatever the file looked like.
 *
 * @param header the names of the columns; empty if the file has none
 * @param rows one for each host
 * @param example a host as such a file should list it
 */
record HostTable(Optional<Row> header, List<Row> rows, String example) {
  /**
   * One line of a table.
   *
   * @param line its number in the file
   */
  record Row(int line, List<String> cells) {
    Row {
      cells = List.copyOf(cells);
    }

    /** Returns a cell, or an empty text if the row is shorter. */
    String cell(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }

    List<String> filled() {
      return cells.stream().filter(cell -> !cell.isEmpty()).toList();
    }

    boolean hasAddress() {
      return cells.stream().anyMatch(cell -> HostWords.address(cell).isPresent());
    }

    @Override
    public String toString() {
      return String.join(",", filled());
    }
  }

  /**
   * One host as a file lists it that names each value.
   *
   * @param line the line where it begins
   */
  record Fields(int line, Map<String, String> values) {}

  /** Returns the names of the columns; none if the file has no header, or it cannot be read. */
  List<String> columnNames() {
    return header.map(Row::cells).orElse(List.of());
  }

  /** Returns a table with a column for each name of a value. */
  static HostTable of(List<Fields> hosts, String example) {
    Set<String> names = new LinkedHashSet<>();
    hosts.forEach(host -> names.addAll(host.values().keySet()));
    List<Row> rows =
        hosts.stream()
            .map(
                host ->
                    new Row(
                        host.line(),
                        names.stream().map(name -> host.values().getOrDefault(name, "")).toList()))
            .toList();
    return new HostTable(Optional.of(new Row(1, new ArrayList<>(names))), rows, example);
  }
}
