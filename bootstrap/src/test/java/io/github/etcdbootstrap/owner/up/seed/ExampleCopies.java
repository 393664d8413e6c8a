package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.pki.ExamplePairs;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes a copy of the seed from a few words, such as `2 m2 store1 > m2 store2`: the number of its
 * revision, the files that this has recorded, and the present ones if they differ. Number 0 is no
 * revision. Each copy has the member m1 and the first CA, unless a word says otherwise.
 *
 * <ul>
 *   <li>`m2`, `agent2`, `card2` and `ssh2` are entries of the lists, and `mark2` is a mark of m2.
 *       `m2@3` has the address of m3.
 *   <li>`store1`, `mirror1` and `conf1` are versions of three settings; `hosts` is in cluster.yml.
 *   <li>`a1` is one of the {@link ExamplePairs} as client.pem, and `+a1` lists it in the revision;
 *       `=a1` does so without its key.
 *   <li>`ca2` is the second CA, and `token1` a token of K3s. `bom1` is the same with a byte order
 *       mark, and `garbled` one that is not text.
 *   <li>`-FILE` is missing, and `!FILE` cannot be parsed.
 * </ul>
 */
final class ExampleCopies {
  private static final String CLIENT = "client.pem";

  private final Map<String, Content> files = new HashMap<>();
  private final Set<String> listed = new LinkedHashSet<>();
  private final List<Mark> marks = new ArrayList<>();

  private ExampleCopies(String words) {
    append(ClusterSpec.FILE, "cluster: edge\nmembers:\n");
    Stream.of(("ca1 m1 " + words).split(" +")).forEach(this::add);
  }

  static Map<String, Content> files(String words) {
    return new ExampleCopies(words).files;
  }

  static SeedCopy here(String words) {
    String[] versions = words.strip().substring(1).split(">");
    int number = Integer.parseInt(words.strip().substring(0, 1));
    ExampleCopies recorded = new ExampleCopies(versions[0]);
    Sha256 sum = SeedRevision.NONE.next(recorded.files, List.of()).checksum();
    SeedRevision revision =
        number == 0
            ? SeedRevision.NONE
            : new SeedRevision(number, sum, List.copyOf(recorded.listed));
    return new SeedCopy("here", revision, files(versions[versions.length - 1]), recorded.marks);
  }

  /** Returns the copies on pi1, pi2 and so on, which are separated by commas. */
  static List<SeedCopy> hosts(String copies) {
    List<SeedCopy> hosts = new ArrayList<>();
    for (String words : copies.split(",")) {
      SeedCopy copy = here(words);
      Map<String, Content> files = new HashMap<>(copy.files());
      if (copy.revision().number() > 0) {
        files.put(SeedRevision.FILE, copy.revision().toContent());
      }
      hosts.add(new SeedCopy("pi" + (hosts.size() + 1), copy.revision(), files, copy.marks()));
    }
    return hosts;
  }

  /** Returns a cluster with these members, agents and token; `?` is one that does not answer. */
  static ClusterAnswers cluster(String words) {
    List<ListedMember> members = new ArrayList<>();
    List<String> keys = new ArrayList<>();
    for (String word : words.split(" +")) {
      if (word.startsWith("m")) {
        members.add(new ListedMember(new EtcdId(1), word, List.of(), List.of(), false));
      }
      if (word.matches("(token|bom).")) {
        String token = files(word).get(Seed.K3S_TOKEN).text();
        keys.add(Token.ENCRYPTED + Token.of(token).orElseThrow().sum());
      }
      keys.add(K3sNode.KEYS + word);
    }
    return new Answers(
        new ListedMembers(members), words.equals("?") ? Optional.empty() : Optional.of(keys));
  }

  private record Answers(ListedMembers members, Optional<List<String>> all)
      implements ClusterAnswers {
    @Override
    public Optional<List<String>> keys(String prefix) {
      return all.map(keys -> keys.stream().filter(key -> key.startsWith(prefix)).toList());
    }
  }

  private void add(String entry) {
    String word = entry.replaceFirst("@.*", "");
    String digit = entry.substring(entry.length() - 1);
    String address = "192.168.7." + digit;
    switch (word.replaceAll("\\d", "")) {
      case "m" -> append(ClusterSpec.FILE, "  %s: \"%s\"\n".formatted(word, address));
      case "hosts" -> append(ClusterSpec.FILE, "manage-hosts: true\n");
      case "mark" ->
          marks.add(new Mark("m" + digit, Optional.empty(), Mark.State.FOUND, Optional.empty()));
      case "agent" -> addAgent(word, address);
      case "card" -> append(CardSettings.FILE, "%s: {address: %s}\n".formatted(word, address));
      case "ssh" -> append(Seed.STOLEN_SSH_KEYS, word + "\n");
      case "store" -> append(Seed.VOLUME_STORE, word);
      case "mirror" -> append(Seed.REGISTRIES, word);
      case "conf" -> append(Seed.TEMPLATE, word);
      case "token" -> append(Seed.K3S_TOKEN, word);
      case "bom" -> append(Seed.K3S_TOKEN, "\uFEFFtoken" + digit);
      case "garbled" -> append(Seed.K3S_TOKEN, SavedText.UNDECODABLE + word);
      case "ca" -> files.put(CertificateFiles.CA, ExamplePairs.authority(Integer.parseInt(digit)));
      default -> addFile(word);
    }
  }

  private void addFile(String word) {
    String rest = word.substring(1);
    switch (word.charAt(0)) {
      case '-' -> files.remove(rest);
      case '!' -> files.put(rest, Content.of("{\n{"));
      case '=' -> listed.add(ExamplePairs.named(rest).fingerprint());
      case '+' -> {
        listed.add(ExamplePairs.named(rest).fingerprint());
        listed.add(KeyOrder.fingerprint(CLIENT, ExamplePairs.named(rest)));
      }
      default -> {
        files.put(CLIENT, ExamplePairs.named(word).certificate());
        files.put(CertificateFiles.keyOf(CLIENT), ExamplePairs.named(word).key());
      }
    }
  }

  private void addAgent(String name, String address) {
    Map<String, Destination> agents = AgentList.read(Optional.ofNullable(files.get(Seed.AGENTS)));
    agents.put(name, Destination.of("root@" + address));
    files.put(Seed.AGENTS, AgentList.text(agents));
  }

  private void append(String name, String text) {
    files.merge(name, Content.of(text), (old, more) -> Content.of(old.text() + more.text()));
  }
}
