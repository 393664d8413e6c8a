package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.inventory.HostTable.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads a table of hosts that a person, a spreadsheet or another program has written: with any
 * separator, with or without a header, also below a title. Lines of /etc/hosts work too.
 */
final class TableText {
  private static final String EXAMPLE = "192.168.7.11,node-1";
  private static final String SEPARATORS = "\t;|,";
  private static final int LONGEST_HEADING = 2000;
  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** The begin of a cell in a header whose columns are aligned: a single space does not end one. */
  private static final Pattern ALIGNED = Pattern.compile("(?<!\\S )(?<!\\S)\\S");

  private static final Pattern WORD = Pattern.compile("\\S+");

  /** The line below such a header. */
  private static final Pattern RULER = Pattern.compile("[-=]+ [-= ]+");

  /** A comment, the separator line for Excel, or a line below a header. */
  private static final Pattern NO_ROW = Pattern.compile("#.*|(?i:\"?sep=.*)|[-+=:|\\s]*");

  /**
   * Text that was meant as an address. No header contains such text, so a line with it is an error
   * and not a heading.
   */
  private static final Pattern LIKE_ADDRESS =
      Pattern.compile("[0-9.]+|.*\\d\\.\\d.*|\\S*:\\S*:\\S*");

  /** A title, such as the network of the hosts, or when they were exported. */
  private static final Pattern TITLE =
      Pattern.compile("\\D*|[\\d.]+\\.0/\\d+.*|(?!.*(\\d+\\.){3}[1-9]).*\\s.*");

  private final String source;
  private final List<String> headings = new ArrayList<>();
  private boolean spaced;

  TableText(String source) {
    this.source = source;
  }

  /** Returns the lines that are neither hosts nor a known header, which the owner should check. */
  List<String> headings() {
    return headings;
  }

  HostTable read(String text) {
    List<Row> rows = rows(text);
    int known = lastKnownHeader(rows);
    Optional<Row> header = known < 0 ? Optional.empty() : Optional.of(rows.get(known));
    int next = known + 1;
    while (header.isEmpty() && next < rows.size() && isHeading(rows.get(next))) {
      Row row = rows.get(next++);
      headings.add("%s:%d: %s".formatted(source, row.line(), SafeText.text(row.toString())));
      header = Optional.of(row).filter(line -> !isTitle(line));
    }
    List<Row> hosts = rows.subList(next, rows.size());
    return new HostTable(
        header.map(names -> isAbove(names, hosts) ? names : unreadable(names)), hosts, EXAMPLE);
  }

  /** Returns false if the columns were separated by spaces, and some cells have spaces or none. */
  private boolean isAbove(Row header, List<Row> hosts) {
    return !spaced || hosts.stream().allMatch(host -> host.cells().size() == header.cells().size());
  }

  /** Returns the row that names columns of names and addresses; what is above it are titles. */
  private static int lastKnownHeader(List<Row> rows) {
    return IntStream.range(0, firstHost(rows))
        .filter(i -> rows.get(i).cells().stream().anyMatch(cell -> HostWords.nameRank(cell) >= 0))
        .filter(
            i -> rows.get(i).cells().stream().anyMatch(cell -> HostWords.addressRank(cell) >= 0))
        .reduce((above, below) -> below)
        .orElse(-1);
  }

  /** Returns the index of the first row with an address, or the number of rows if none has one. */
  private static int firstHost(List<Row> rows) {
    return (int) rows.stream().takeWhile(row -> !row.hasAddress()).count();
  }

  private static Row unreadable(Row header) {
    return new Row(header.line(), List.of());
  }

  private static boolean isHeading(Row row) {
    return row.toString().length() <= LONGEST_HEADING
        && (isTitle(row) || row.filled().stream().noneMatch(LIKE_ADDRESS.asMatchPredicate()));
  }

  private static boolean isTitle(Row row) {
    return row.filled().size() == 1 && TITLE.matcher(row.filled().get(0)).matches();
  }

  /** Splits the text by the first separator that sets an address apart. */
  private List<Row> rows(String text) {
    for (char separator : SEPARATORS.toCharArray()) {
      List<Row> rows = separated(text, separator, true);
      // Lines of /etc/hosts have tabs as well, but no header, and several names in one cell.
      if (rows.stream().anyMatch(row -> row.filled().size() > 1 && row.hasAddress())
          && (separator != '\t' || hasHeader(rows))) {
        return rows;
      }
    }
    List<Row> aligned = aligned(text.lines().toList());
    spaced = aligned.isEmpty();
    return spaced ? spaced(text) : aligned;
  }

  /** Returns whether the first host is below a row with as many cells. */
  private static boolean hasHeader(List<Row> rows) {
    int first = firstHost(rows);
    return first > 0
        && first < rows.size()
        && rows.get(first - 1).cells().size() > 1
        && rows.get(first - 1).cells().size() >= rows.get(first).cells().size();
  }

  /**
   * Cuts lines where the columns of the header begin, as PowerShell and kubectl print them: some
   * cells may be empty. Returns nothing if this is no such table.
   */
  private static List<Row> aligned(List<String> lines) {
    int ruler =
        IntStream.range(1, lines.size())
            .filter(i -> RULER.matcher(lines.get(i)).matches())
            .findFirst()
            .orElse(0);
    int header = ruler > 0 ? ruler - 1 : rowIndexes(lines, 0).findFirst().orElse(0);
    List<Integer> starts =
        (ruler > 0 ? WORD : ALIGNED)
            .matcher(lines.isEmpty() ? "" : lines.get(Math.max(ruler, header)))
            .results()
            .map(MatchResult::start)
            .toList();
    List<Row> rows =
        rowIndexes(lines, header).mapToObj(i -> new Row(i + 1, cut(lines.get(i), starts))).toList();
    boolean fits = rows.stream().noneMatch(row -> row.cells().isEmpty());
    return fits && hasHeader(rows) ? rows : List.of();
  }

  private static IntStream rowIndexes(List<String> lines, int from) {
    return IntStream.range(from, lines.size())
        .filter(i -> !NO_ROW.matcher(lines.get(i).strip()).matches());
  }

  /** Returns the cells of a line; none if one of them reaches into the next column. */
  private static List<String> cut(String line, List<Integer> starts) {
    List<String> cells = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      int start = Math.min(starts.get(i), line.length());
      int end = i + 1 < starts.size() ? Math.min(starts.get(i + 1), line.length()) : line.length();
      if (start > 0 && start < line.length() && line.charAt(start - 1) != ' ') {
        return List.of();
      }
      cells.add(line.substring(start, end).strip());
    }
    return cells;
  }

  private static List<Row> spaced(String text) {
    List<String> lines = text.lines().toList();
    return rowIndexes(lines, 0)
        .mapToObj(
            i ->
                new Row(
                    i + 1, List.of(SPACES.split(lines.get(i).replaceAll("\\s#.*", "").strip()))))
        .filter(row -> !isStandardEntry(row.cell(0)))
        .toList();
  }

  /** Returns true for the entries of every /etc/hosts: `localhost`, and IPv6's multicast groups. */
  private static boolean isStandardEntry(String address) {
    return address.matches("127\\..*|::1|fe00::0|ff0\\d::.*")
        && HostWords.address(address).isPresent();
  }

  /**
   * Splits the text into rows (RFC 4180).
   *
   * @param quotes whether cells in quotes may contain separators and line ends
   */
  private static List<Row> separated(String text, char separator, boolean quotes) {
    List<Row> rows = new ArrayList<>();
    List<String> cells = new ArrayList<>();
    StringBuilder cell = new StringBuilder();
    boolean quoted = false;
    int line = 1;
    int start = 1;
    for (int i = 0; i <= text.length(); i++) {
      char c = i < text.length() ? text.charAt(i) : '\n';
      if (c == '"' && quotes && (quoted || cell.toString().isBlank())) {
        if (quoted && i + 1 < text.length() && text.charAt(i + 1) == '"') {
          cell.append(text.charAt(i++));
        } else {
          quoted = !quoted;
        }
      } else if (quoted && i < text.length() || c != separator && c != '\n') {
        cell.append(c);
      } else {
        cells.add(cell.toString().strip());
        cell.setLength(0);
        if (c == '\n') {
          add(rows, start, cells);
          cells.clear();
          start = line + 1;
        }
      }
      line += c == '\n' ? 1 : 0;
    }
    return quoted ? separated(text, separator, false) : rows;
  }

  private static void add(List<Row> rows, int line, List<String> cells) {
    String text = String.join("", cells);
    if (!NO_ROW.matcher(text).matches() && !text.replace("\"", "").isEmpty()) {
      rows.add(new Row(line, cells));
    }
  }
}
