package io.github.etcdbootstrap.core.text;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads a YAML document strictly: no aliases, no duplicate keys, no custom tags, and limits on size
 * and depth. The types of scalars follow YAML 1.1, like those of etcd's own reader.
 */
public final class YamlReader {
  /**
   * The parsed document needs about a hundred times as much memory as the text, and a Pi has little
   * to spare.
   */
  static final int LARGEST = 128 << 10;

  private static final int DEEPEST = 20;
  private static final String FILL_OR_REMOVE = "write its keys, or remove it";

  /**
   * A placeholder of Ansible, Helm or a similar program. The pattern looks at each line and brace
   * only once.
   */
  private static final Pattern UNFILLED =
      Pattern.compile("(?dm)^[^#\n]*?(\\{\\{[^{}\n]*}}|\\{%[^%\n]*%})");

  private static final Map<Tag, Yaml.Kind> KINDS =
      Map.of(
          Tag.STR, Yaml.Kind.STRING,
          Tag.TIMESTAMP, Yaml.Kind.STRING,
          Tag.MERGE, Yaml.Kind.STRING,
          Tag.INT, Yaml.Kind.INTEGER,
          Tag.FLOAT, Yaml.Kind.DECIMAL,
          Tag.BOOL, Yaml.Kind.BOOLEAN,
          Tag.NULL, Yaml.Kind.EMPTY);

  /** The number of parsed files to keep. A run reads the same files several times. */
  private static final int MOST_CACHED = 256;

  private static final Map<Document, Yaml.Mapping> READ = new ConcurrentHashMap<>();

  private final String source;
  private final List<Problem> duplicates = new ArrayList<>();

  private YamlReader(String source) {
    this.source = source;
  }

  /**
   * Reads a mapping.
   *
   * @param source the file's name, for messages
   * @throws BadInput if {@code text} is not a single strict YAML document with a mapping at the top
   */
  public static Yaml.Mapping readMapping(String source, String text) {
    if (READ.size() >= MOST_CACHED) {
      READ.clear();
    }
    return READ.computeIfAbsent(
        new Document(source, text), any -> new YamlReader(source).top(text, FILL_OR_REMOVE));
  }

  /** A text that was read, with its name in messages. */
  private record Document(String source, String text) {}

  /** Reads a file that its owner saved, as {@link SavedText} describes. */
  public static Yaml.Mapping readMapping(String source, byte[] saved) {
    return readMapping(source, saved, FILL_OR_REMOVE);
  }

  /**
   * Reads a file that its owner saved.
   *
   * @param ifEmpty the remedy to show if the file contains no keys
   */
  public static Yaml.Mapping readMapping(String source, byte[] saved, String ifEmpty) {
    YamlReader reader = new YamlReader(source);
    if (saved.length > LARGEST) {
      throw reader.tooLarge();
    }
    return reader.top(SavedText.of(source, saved), ifEmpty);
  }

  /**
   * Reads a document with anything at the top, such as a list in JSON.
   *
   * @throws BadInput if {@code text} is not a single strict YAML document
   */
  public static Yaml read(String source, String text) {
    return new YamlReader(source).document(text, FILL_OR_REMOVE);
  }

  private Yaml document(String text, String ifEmpty) {
    if (text.length() > LARGEST) {
      throw tooLarge();
    }
    Node node = compose(text);
    if (node == null) {
      throw new BadInput(source + " is empty", ifEmpty);
    }
    Yaml top = convert(node, lineOf(node));
    BadInput.throwIfAny(duplicates);
    return top;
  }

  private Yaml.Mapping top(String text, String ifEmpty) {
    try {
      Yaml top = document(text, ifEmpty);
      if (top instanceof Yaml.Mapping mapping) {
        return mapping;
      }
      throw bad(top.line(), "expected `key: value` lines at the top");
    } catch (BadInput e) {
      List<Problem> unfilled = unfilled(text);
      throw unfilled.isEmpty() ? e : new BadInput(unfilled);
    }
  }

  /**
   * Returns the placeholders that were never filled in. They explain why a template is not valid
   * YAML.
   */
  private List<Problem> unfilled(String text) {
    boolean isTemplate = source.matches("(?i).*conf\\.ya?ml\\.in[^/]*");
    String forEachPi =
        isTemplate ? "; write NODENAME for each Pi's name, and NODEIP for its address" : "";
    return UNFILLED
        .matcher(text)
        .results()
        .map(
            found ->
                new Problem(
                    "%s:%d has the placeholder %s, which was never filled in"
                        .formatted(
                            source, lineAt(text, found.start()), SafeText.text(found.group(1))),
                    "replace it with the value" + forEachPi))
        .toList();
  }

  private Node compose(String text) {
    LoaderOptions options = new LoaderOptions();
    // No limit is needed here: converting the document stops at the first anchor.
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    options.setNestingDepthLimit(DEEPEST);
    options.setCodePointLimit(LARGEST + 1);
    try {
      // These are the parts of SnakeYAML that are needed. Its usual entry point would load many
      // more classes.
      StreamReader reader = new StreamReader(new StringReader(text));
      return new Composer(new ParserImpl(reader, options), new Resolver(), options).getSingleNode();
    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
      throw invalid(line, String.valueOf(e.getProblem()));
    } catch (ReaderException e) {
      int at = text.offsetByCodePoints(0, Math.min(e.getPosition(), text.length()));
      throw bad(
          lineAt(text, at),
          "the control character U+%04X is not allowed".formatted(e.getCodePoint()));
    } catch (YAMLException e) {
      String message = String.valueOf(e.getMessage());
      throw wrongFile(
          message.startsWith("Nesting Depth")
              ? "is nested more than " + DEEPEST + " deep"
              : "is not valid YAML: " + SafeText.text(message));
    } catch (NumberFormatException e) {
      throw wrongFile("is not valid YAML: an escape such as \\x is cut short");
    }
  }

  /** Explains common mistakes that the parser describes in a confusing way. */
  private BadInput invalid(int line, String problem) {
    if (problem.startsWith("but found another document")) {
      return bad(line, "a second document begins here, expected one");
    }
    String how = problem.contains("(TAB)") ? ": write spaces in place of the tab" : "";
    return bad(
        line,
        "not valid YAML: " + SafeText.text(problem),
        problem.startsWith("mapping values are not allowed")
            ? ", or the one above: `key: value`, with a space after the colon"
            : how);
  }

  private BadInput tooLarge() {
    return wrongFile("is larger than 128 KiB");
  }

  private BadInput wrongFile(String what) {
    return new BadInput(source + " " + what, "check that this is the right file");
  }

  private BadInput bad(int line, String what) {
    return bad(line, what, "");
  }

  private BadInput bad(int line, String what, String how) {
    return new BadInput(
        source + ":" + line + ": " + what, "correct line " + line + " of " + source + how);
  }

  static int lineAt(String text, int end) {
    return 1 + (int) text.substring(0, end).chars().filter(c -> c == '\n').count();
  }

  /** Turns SnakeYAML's nodes into our own, and rejects what a strict document must not contain. */
  private Yaml convert(Node node, int line) {
    if (node.getAnchor() != null) {
      String anchor = SafeText.text(node.getAnchor());
      throw bad(lineOf(node), "anchors and aliases (&" + anchor + ") are not supported here");
    }
    Tag tag = node.getTag();
    if (node instanceof ScalarNode scalar && KINDS.containsKey(tag)) {
      return new Yaml.Scalar(line, KINDS.get(tag), text(scalar));
    } else if (node instanceof SequenceNode sequence && tag.equals(Tag.SEQ)) {
      return new Yaml.Sequence(
          line, sequence.getValue().stream().map(item -> convert(item, lineOf(item))).toList());
    } else if (node instanceof MappingNode mapping && tag.equals(Tag.MAP)) {
      return mapping(mapping, line);
    }
    throw bad(lineOf(node), "the tag " + SafeText.text(tag.getValue()) + " is not supported here");
  }

  private Yaml.Mapping mapping(MappingNode node, int line) {
    Map<String, Yaml> entries = new LinkedHashMap<>();
    for (NodeTuple tuple : node.getValue()) {
      Yaml key = convert(tuple.getKeyNode(), lineOf(tuple.getKeyNode()));
      Yaml value = convert(tuple.getValueNode(), key.line());
      Yaml first = entries.putIfAbsent(name(key), value);
      if (first != null) {
        String again = "`%s` is set a second time; the first is in line %d";
        String what = again.formatted(SafeText.text(name(key)), first.line());
        duplicates.addAll(bad(key.line(), what).problems());
      }
    }
    return new Yaml.Mapping(line, entries);
  }

  private String name(Yaml key) {
    if (!(key instanceof Yaml.Scalar scalar)) {
      throw bad(key.line(), "a key must be a plain word");
    }
    if (scalar.kind() == Yaml.Kind.EMPTY || scalar.text().isEmpty()) {
      throw bad(key.line(), "there is a value without a key");
    }
    return scalar.text();
  }

  /**
   * Returns a scalar's text. Bytes that are not UTF-8 only matter here; in a comment they do no
   * harm.
   */
  private String text(ScalarNode node) {
    if (node.getValue().indexOf(SavedText.UNDECODABLE) >= 0) {
      throw new BadInput(
          source + ":" + lineOf(node) + " " + SavedText.NOT_UTF_8, SavedText.SAVE_AS_UTF_8);
    }
    return node.getValue();
  }

  private static int lineOf(Node node) {
    return node.getStartMark().getLine() + 1;
  }
}
