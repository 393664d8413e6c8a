package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Sha256;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Edits the mapping `etcd` in the text of a `cluster.yml`, in flow or in block style. It does not
 * understand all of YAML, so the caller reads the result to check it.
 *
 * @param text the whole file
 */
record EtcdSection(String text) {
  private static final String KEY = "(?m)^etcd[ \t]*:";

  /** Matches the key and as little as possible of what follows it. */
  private static final String UP_TO = KEY + "(?s:.*?)";

  private static final String SUMS = "sha256[ \t]*:[ \t]*\\{[^}]*\\}";
  private static final Pattern FLOW = Pattern.compile(KEY + "\\s*\\{");

  /** Matches the key's line. The group is the indentation of its first entry. */
  private static final Pattern BLOCK =
      Pattern.compile(KEY + ".*(?=(?:\\R[ \t]*(?:#.*)?)*?\\R( +)[^\\s#]|)");

  private static final Pattern VERSION =
      Pattern.compile("(" + UP_TO + "[{,\\s]version[ \t]*:[ \t]*)[\"']?[0-9.]+[\"']?");
  private static final Pattern SUMS_IN_FLOW =
      Pattern.compile("(" + UP_TO + ")(?:,\\s*" + SUMS + "|" + SUMS + "(?:\\s*,[ \t]*)?)");

  /** Matches the key `sha256` with its value, on the same line or indented below it. */
  private static final Pattern SUMS_IN_BLOCK =
      Pattern.compile("(" + UP_TO + ")\\R( +)(?:" + SUMS + ".*|sha256[ \t]*:.*(?:\\R\\2 .*)*)");

  EtcdSection withoutSums() {
    Pattern sums = FLOW.matcher(text).find() ? SUMS_IN_FLOW : SUMS_IN_BLOCK;
    return new EtcdSection(sums.matcher(text).replaceFirst("$1"));
  }

  EtcdSection withVersion(EtcdVersion version) {
    Matcher named = VERSION.matcher(text);
    return named.find()
        ? new EtcdSection(named.replaceFirst("$1" + version))
        : withEntry("version: " + version);
  }

  /** Adds checksums to a section that has none. */
  EtcdSection withSums(Map<Architecture, Sha256> sums) {
    if (sums.isEmpty()) {
      return this;
    }
    String entry =
        sums.entrySet().stream()
            .map(sum -> sum.getKey() + ": \"" + sum.getValue() + "\"")
            .sorted()
            .collect(Collectors.joining(", ", "sha256: {", "}"));
    Matcher version = VERSION.matcher(text);
    return FLOW.matcher(text).find() && version.find()
        ? inserted(version.end(), ", " + entry)
        : withEntry(entry);
  }

  /** Adds an entry before all others. */
  private EtcdSection withEntry(String entry) {
    Matcher flow = FLOW.matcher(text);
    if (flow.find()) {
      boolean isEmpty = text.substring(flow.end()).stripLeading().startsWith("}");
      return inserted(flow.end(), isEmpty ? entry : entry + ", ");
    }
    String newline = text.contains("\r\n") ? "\r\n" : "\n";
    Matcher block = BLOCK.matcher(text);
    if (block.find()) {
      String indentation = block.group(1) == null ? "  " : block.group(1);
      return inserted(block.end(), newline + indentation + entry);
    }
    String endOfLastLine = text.endsWith("\n") ? "" : newline;
    return inserted(text.length(), endOfLastLine + "etcd: {" + entry + "}" + newline);
  }

  private EtcdSection inserted(int position, String added) {
    return new EtcdSection(text.substring(0, position) + added + text.substring(position));
  }
}
