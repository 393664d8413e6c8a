package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The columns of a table that have the names and the addresses of its hosts. */
record HostColumns(int name, int address) {
  /**
   * Finds the columns by their names in the header. If that does not tell, host names are in the
   * only column that can have them, or in a table without a header beside the addresses.
   *
   * @throws BadInput if no column is known to have host names
   */
  static HostColumns of(String source, HostTable table) {
    int address = address(table);
    List<Integer> others = columns(table).filter(column -> column != address).boxed().toList();
    List<Integer> likely = others.stream().filter(column -> areNames(table, column)).toList();
    int beside = address == 0 ? 1 : address - 1;
    Optional<Integer> neighbour =
        Optional.of(beside).filter(column -> table.header().isEmpty() && others.contains(column));
    Optional<Integer> name =
        best(table, HostWords::nameRank, others.stream().filter(c -> hasName(table, c)).toList())
            .or(() -> best(table, HostWords::remarkRank, likely))
            .or(() -> neighbour.filter(likely::contains))
            .or(() -> likely.stream().filter(any -> likely.size() == 1 && isPlain(table)).findAny())
            // Names that are listed twice are reported later.
            .or(() -> neighbour.filter(column -> hasNamesOnly(table, column)));
    if (name.isEmpty()) {
      throw new BadInput(
          source + " does not show the names of its hosts",
          "call their column or key `hostname`, or write each host like this: " + table.example());
    }
    return new HostColumns(name.get(), address);
  }

  /** Returns the column with the hosts' own addresses, and not those of a router or a network. */
  private static int address(HostTable table) {
    ToLongFunction<Integer> addresses =
        column -> cells(table, column).filter(HostColumns::isAddress).count();
    List<Integer> possible =
        columns(table).boxed().filter(column -> addresses.applyAsLong(column) > 0).toList();
    Comparator<Integer> fullest =
        Comparator.comparingLong(addresses).thenComparing(Comparator.reverseOrder());
    return best(table, HostWords::addressRank, possible)
        .orElseGet(() -> Collections.max(possible, fullest));
  }

  /** Returns a line that says which columns were taken; none if the table does not name them. */
  List<String> names(String source, HostTable table) {
    return table.header().stream()
        .filter(header -> !header.cells().isEmpty())
        .map(
            header ->
                "%s:%d: names from the column %s, addresses from %s"
                    .formatted(
                        source,
                        header.line(),
                        SafeText.text(header.cell(name)),
                        SafeText.text(header.cell(address))))
        .toList();
  }

  private static boolean isAddress(String cell) {
    return HostWords.address(cell).isPresent();
  }

  private static Optional<Integer> best(
      HostTable table, ToIntFunction<String> rank, List<Integer> possible) {
    return table
        .header()
        .flatMap(
            header ->
                possible.stream()
                    .filter(column -> rank.applyAsInt(header.cell(column)) >= 0)
                    .min(Comparator.comparingInt(column -> rank.applyAsInt(header.cell(column)))));
  }

  /** Returns true if no header says what the columns are, or there are no others. */
  private static boolean isPlain(HostTable table) {
    return table.header().isEmpty() || columns(table).count() <= 2;
  }

  private static boolean hasNamesOnly(HostTable table, int column) {
    return hasName(table, column) && cells(table, column).allMatch(HostWords::isName);
  }

  private static boolean hasName(HostTable table, int column) {
    return cells(table, column).anyMatch(HostWords::isName);
  }

  /** Returns whether all hosts have another word in this column, which can be a host name. */
  private static boolean areNames(HostTable table, int column) {
    List<String> cells = cells(table, column).toList();
    return cells.size() == table.rows().size()
        && new HashSet<>(cells).size() == cells.size()
        && cells.stream().allMatch(cell -> HostWords.isName(cell) && cell.matches("[\\w.-]+"));
  }

  private static IntStream columns(HostTable table) {
    return IntStream.range(
        0, table.rows().stream().mapToInt(row -> row.cells().size()).max().orElse(0));
  }

  private static Stream<String> cells(HostTable table, int column) {
    return table.rows().stream().map(row -> row.cell(column)).filter(cell -> !cell.isEmpty());
  }
}
