package io.github.etcdbootstrap.core.text;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;
import org.yaml.snakeyaml.serializer.Serializer;

/** Writes a document that {@link YamlReader} has read. Comments are lost. */
public final class YamlWriter {
  private static final Map<Yaml.Kind, Tag> TAGS =
      Map.of(
          Yaml.Kind.STRING, Tag.STR,
          Yaml.Kind.INTEGER, Tag.INT,
          Yaml.Kind.DECIMAL, Tag.FLOAT,
          Yaml.Kind.BOOLEAN, Tag.BOOL,
          Yaml.Kind.EMPTY, Tag.NULL);

  private YamlWriter() {}

  public static String write(Yaml document) {
    DumperOptions options = new DumperOptions();
    options.setSplitLines(false);
    StringWriter text = new StringWriter();
    Serializer serializer =
        new Serializer(new Emitter(text, options), new Resolver(), options, null);
    return Unchecked.of(
        () -> {
          serializer.open();
          serializer.serialize(node(document));
          serializer.close();
          return text.toString();
        });
  }

  /** Returns a key and its value on one line. */
  public static String inline(Map.Entry<String, Yaml> entry) {
    String key = entry.getKey();
    return (key.matches("\\w[\\w.-]*") ? key : YamlString.of(key))
        + ": "
        + inline(entry.getValue());
  }

  private static String inline(Yaml yaml) {
    if (yaml instanceof Yaml.Scalar scalar) {
      return scalar.kind() == Yaml.Kind.STRING ? YamlString.of(scalar.text()) : scalar.text();
    } else if (yaml instanceof Yaml.Sequence sequence) {
      return sequence.items().stream()
          .map(YamlWriter::inline)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return ((Yaml.Mapping) yaml)
        .entries().entrySet().stream()
            .map(YamlWriter::inline)
            .collect(Collectors.joining(", ", "{", "}"));
  }

  private static Node node(Yaml yaml) {
    if (yaml instanceof Yaml.Scalar scalar) {
      return scalar(TAGS.get(scalar.kind()), scalar.text());
    } else if (yaml instanceof Yaml.Sequence sequence) {
      List<Node> items = sequence.items().stream().map(YamlWriter::node).toList();
      return new SequenceNode(Tag.SEQ, items, DumperOptions.FlowStyle.BLOCK);
    }
    List<NodeTuple> entries = new ArrayList<>();
    ((Yaml.Mapping) yaml)
        .entries()
        .forEach((key, value) -> entries.add(new NodeTuple(scalar(Tag.STR, key), node(value))));
    return new MappingNode(Tag.MAP, entries, DumperOptions.FlowStyle.BLOCK);
  }

  private static Node scalar(Tag tag, String text) {
    return new ScalarNode(tag, text, null, null, DumperOptions.ScalarStyle.PLAIN);
  }
}
