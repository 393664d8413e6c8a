package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The founding of a cluster: `birth.yml` in the seed. It is written once and never changed.
 *
 * @param token the initial-cluster-token. It contains a random part, so that a cluster that is
 *     started over gets new IDs.
 * @param observed whether the cluster existed before this program did; its IDs were then not made
 *     from the token
 * @param when the time in ISO 8601, on the clock of the machine that wrote it. A host whose clock
 *     shows an earlier time is told that its clock is wrong.
 * @param by the member that wrote it
 */
public record Birth(
    String token,
    List<Founder> founders,
    EtcdId clusterId,
    boolean observed,
    String when,
    String by) {
  public static final String FILE = "birth.yml";

  public Birth {
    founders = List.copyOf(founders);
  }

  /** Creates a birth with these founders, and the IDs that etcd will give them. */
  public static Birth of(String token, List<Named> founders, String when, String by) {
    List<Founder> withIds =
        founders.stream()
            .map(f -> new Founder(f.name, f.peerUrl, EtcdId.ofFounder(f.peerUrl, token)))
            .toList();
    EtcdId cluster = EtcdId.ofCluster(withIds.stream().map(Founder::id).toList());
    return new Birth(token, withIds, cluster, false, when, by);
  }

  /** Creates a birth with all members of the inventory as founders. */
  public static Birth of(ClusterSpec spec, String tokenSuffix, String when, String by) {
    return of(spec.cluster() + "-" + tokenSuffix, named(spec), when, by);
  }

  private static List<Named> named(ClusterSpec spec) {
    return spec.members().stream().map(m -> new Named(m.name(), spec.peerUrl(m))).toList();
  }

  /** Returns whether the founders are exactly the members of this inventory. */
  public boolean matches(ClusterSpec spec) {
    return founders.equals(of(token, named(spec), when, by).founders);
  }

  /** Returns the birth of an existing cluster, with the IDs that it has. */
  public static Birth observed(
      String token, List<Founder> founders, EtcdId clusterId, String when, String by) {
    return new Birth(token, founders, clusterId, true, when, by);
  }

  /** A founder without its ID, which depends on the token. */
  public record Named(MemberName name, String peerUrl) {}

  /** Returns whether a file with this name is the birth of an earlier cluster: `birth-TIME.yml`. */
  public static boolean isEarlierFile(String name) {
    return name.startsWith("birth-") && name.endsWith(".yml");
  }

  public Optional<Founder> founder(MemberName name) {
    return founders.stream().filter(f -> f.name().equals(name)).findFirst();
  }

  public Optional<Founder> founder(EtcdId id) {
    return founders.stream().filter(f -> f.id().equals(id)).findFirst();
  }

  /** Returns the value of `initial-cluster` for a founder's first start. */
  public String initialCluster() {
    return founders.stream()
        .map(f -> f.name() + "=" + f.peerUrl())
        .collect(Collectors.joining(","));
  }

  public Content toContent() {
    StringBuilder text = new StringBuilder();
    text.append("# How this cluster was born. Written by etcd-bootstrap, once; never edit it.\n");
    text.append("token: \"").append(token).append("\"\n");
    text.append("cluster-id: \"").append(clusterId).append("\"\n");
    text.append(observed ? "observed: true\n" : "");
    text.append("founders:\n");
    for (Founder founder : founders) {
      text.append("  - name: \"").append(founder.name()).append("\"\n");
      text.append("    peer-url: \"").append(founder.peerUrl()).append("\"\n");
      text.append("    member-id: \"").append(founder.id()).append("\"\n");
    }
    text.append("when: \"").append(when).append("\"\n");
    text.append("by: \"").append(by).append("\"\n");
    text.append("# end\n");
    return Content.of(text.toString());
  }

  /**
   * Reads a file that {@link #toContent} has written.
   *
   * @throws BadInput if it is incomplete or not YAML, or if its IDs do not match its token
   */
  public static Birth read(String source, Content content) {
    // Owners also paste this text into a file by hand. It may then be indented, and lack the last
    // line end.
    String text = SavedText.of(source, content.bytes()).stripTrailing();
    if (!text.endsWith("# end")) {
      throw unreadable(source, "it is incomplete");
    }
    try {
      YamlFields fields = new YamlFields(source, text);
      List<Founder> founders = new ArrayList<>();
      for (Yaml item : ((Yaml.Sequence) fields.node("founders").orElseThrow()).items()) {
        founders.add(founder(new YamlFields(source, (Yaml.Mapping) item)));
      }
      Birth birth =
          new Birth(
              fields.string("token").orElseThrow(),
              founders,
              EtcdId.parse(fields.string("cluster-id").orElse("")),
              fields.rawText("observed").filter("true"::equals).isPresent(),
              fields.string("when").orElse(""),
              fields.string("by").orElse(""));
      if (!birth.observed && !birth.equals(birth.derived())) {
        throw unreadable(source, "its IDs do not match its token and founders");
      }
      return birth;
    } catch (BadInput e) {
      throw e;
    } catch (RuntimeException e) {
      throw unreadable(source, "it was changed after it was written");
    }
  }

  /** Reads a birth; empty if that is not possible. */
  public static Optional<Birth> ifReadable(Content content) {
    try {
      return Optional.of(read(FILE, content));
    } catch (BadInput e) {
      return Optional.empty();
    }
  }

  private static Founder founder(YamlFields fields) {
    return new Founder(
        new MemberName(fields.string("name").orElseThrow()),
        fields.string("peer-url").orElseThrow(),
        EtcdId.parse(fields.string("member-id").orElseThrow()));
  }

  private Birth derived() {
    return of(
        token, founders.stream().map(f -> new Named(f.name(), f.peerUrl())).toList(), when, by);
  }

  private static BadInput unreadable(String source, String why) {
    return new BadInput(
        source + " cannot be used: " + why,
        "add .damaged to its name, then run again on a host that has been in this cluster: that"
            + " restores the host's own copy, or says how (use another host only if none ever"
            + " ran)");
  }
}
