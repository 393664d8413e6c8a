package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.owner.inventory.HostTable.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads hosts from the settings of a router, which have a section for each fixed address.
 *
 * @param start matches the beginning of what the file says about one host; a first group has its
 *     name
 * @param end the text after it; it also ends where the next host begins
 * @param value matches a key and its value in between
 * @param example a host in this format
 */
record HostSections(Pattern start, String end, Pattern value, String example) {
  private static final List<HostSections> ALL =
      List.of(
          // OpenWrt
          new HostSections(
              Pattern.compile("(?m)^[ \\t]*config host\\b()"),
              "config ",
              Pattern.compile("option\\s+(\\S+)\\s+['\"]?([^'\"\\n]*)"),
              "config host, option name 'node-1', option ip '192.168.7.11'"),
          // ISC's dhcpd
          new HostSections(
              Pattern.compile("(?m)^[ \\t]*host\\s+(\\S+)\\s*\\{"),
              "}",
              Pattern.compile("(fixed-address)\\s+([^;]*)"),
              "host node-1 { fixed-address 192.168.7.11; }"),
          // pfSense and OPNsense
          new HostSections(
              Pattern.compile("<(?:staticmap|reservation)\\b()"),
              "</staticmap>",
              Pattern.compile("<(\\w+)>([^<]*)</"),
              "<staticmap><ipaddr>192.168.7.11</ipaddr><hostname>node-1</hostname></staticmap>"),
          // MikroTik
          new HostSections(
              Pattern.compile("(?m)^[ \\t]*add(?=[^\\n]*\\saddress=)()"),
              "\n",
              Pattern.compile("([\\w-]+)=\"?((?<=\")[^\"]*|\\S*)"),
              "add address=192.168.7.11 comment=node-1"));

  private static final Pattern DNSMASQ =
      Pattern.compile("(?m)^[ \\t]*(?:dhcp-host|host-record)\\s*=\\s*([^#\\n]*)");

  /** Matches a comment, or a text in quotes, which may contain a `#`. The group has that text. */
  private static final Pattern COMMENT = Pattern.compile("(\"[^\"\\n]*+\"|'[^'\\n]*+')|#.*");

  private static final Pattern XML_COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");

  /** Returns the hosts; empty if these settings are not known. */
  static Optional<HostTable> read(String text) {
    String joined = withoutComments(text).replaceAll("\\\\\\n\\s*", "");
    return Stream.concat(Stream.of(dnsmasq(text)), ALL.stream().map(format -> format.hosts(joined)))
        .filter(table -> !table.rows().isEmpty())
        .findFirst();
  }

  /** Keeps the number of lines. */
  private static String withoutComments(String text) {
    return text.stripLeading().startsWith("<")
        ? XML_COMMENT.matcher(text).replaceAll(comment -> comment.group().replaceAll(".", ""))
        : COMMENT.matcher(text).replaceAll("$1");
  }

  private HostTable hosts(String text) {
    List<MatchResult> starts = start.matcher(text).results().toList();
    List<Fields> hosts = new ArrayList<>();
    int line = 1;
    int counted = 0;
    for (int i = 0; i < starts.size(); i++) {
      line += lines(text, counted, starts.get(i).start());
      counted = starts.get(i).start();
      int next = i + 1 < starts.size() ? starts.get(i + 1).start() : text.length();
      String all = text.substring(starts.get(i).end(), next);
      Map<String, String> values = new LinkedHashMap<>();
      if (!starts.get(i).group(1).isEmpty()) {
        values.put("hostname", starts.get(i).group(1));
      }
      value
          .matcher(all.indexOf(end) < 0 ? all : all.substring(0, all.indexOf(end)))
          .results()
          .forEach(
              pair -> values.put(pair.group(1).toLowerCase(Locale.ROOT), pair.group(2).strip()));
      hosts.add(new Fields(line, values));
    }
    return HostTable.of(hosts, example);
  }

  /** Reads settings of dnsmasq, which tells names, addresses and times by their form. */
  private static HostTable dnsmasq(String text) {
    List<Fields> hosts = new ArrayList<>();
    int line = 1;
    int counted = 0;
    Matcher found = DNSMASQ.matcher(text);
    while (found.find()) {
      line += lines(text, counted, found.start());
      counted = found.start();
      Map<String, String> values = new LinkedHashMap<>();
      for (String part : found.group(1).replaceAll("[\"']", "").split(",")) {
        if (HostWords.address(part.strip()).isPresent()) {
          values.putIfAbsent("address", part.strip());
        } else if (HostWords.isName(part.strip()) && part.indexOf(':') < 0) {
          values.putIfAbsent("hostname", part.strip());
        }
      }
      hosts.add(new Fields(line, values));
    }
    return HostTable.of(hosts, "dhcp-host=192.168.7.11,node-1");
  }

  /** Returns how many lines end in this part of the text. */
  private static int lines(String text, int from, int to) {
    return (int) text.substring(from, to).chars().filter(c -> c == '\n').count();
  }
}
