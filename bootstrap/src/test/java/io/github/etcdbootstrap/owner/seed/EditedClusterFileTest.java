package io.github.etcdbootstrap.owner.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.BadInput;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditedClusterFileTest {
  private static final String ONE = "cluster: x\nmembers: {a: 10.0.0.1}\n";
  private static final String SUM = "a".repeat(64);

  private static EditedClusterFile file(String text) {
    return new EditedClusterFile("cluster.yml", Content.of(text));
  }

  private static String added(String text) {
    return file(text).with(Map.entry("c", "10.0.0.3")).text();
  }

  private static String version(String text) {
    return file(text).with(new EtcdVersion(3, 5, 33), Map.of()).text();
  }

  @Test
  void addsAMemberAfterTheLastOneAndKeepsEverythingElse() {
    String text = "# mine\ncluster: x # y\nmembers:\n    a: 10.0.0.1\n    b: 10.0.0.2 # shed\n";
    assertThat(added(text + "domain: edge.example.org\n"))
        .isEqualTo(text + "    c: \"10.0.0.3\"\ndomain: edge.example.org\n");
    assertThat(added("cluster: x\nmembers: {a: 10.0.0.1, b: 10.0.0.2}\n"))
        .isEqualTo("cluster: x\nmembers: {a: 10.0.0.1, b: 10.0.0.2, c: \"10.0.0.3\"}\n");
  }

  private static String without(String name, String text) {
    return file(text).without(new MemberName(name)).text();
  }

  @Test
  void removesAMemberAndKeepsEverythingElse() {
    String text =
        "cluster: x\nmembers:\n  a: 10.0.0.1 # shed\n  b: 10.0.0.2\ndomain: x.example.org\n";
    assertThat(without("a", text)).isEqualTo(text.replace("  a: 10.0.0.1 # shed\n", ""));
    assertThat(without("b", text)).isEqualTo(text.replace("  b: 10.0.0.2\n", ""));
    String inBraces = "cluster: x\nmembers: {a: 10.0.0.1, b: 10.0.0.2, ab: 10.0.0.3}\n";
    assertThat(without("a", inBraces)).isEqualTo(inBraces.replace("a: 10.0.0.1, ", ""));
    assertThat(without("b", inBraces)).isEqualTo(inBraces.replace(", b: 10.0.0.2", ""));
    assertThat(without("ab", inBraces)).isEqualTo(inBraces.replace(", ab: 10.0.0.3", ""));
    assertThatThrownBy(
            () -> without("a", "cluster: x\nmembers:\n  ? a\n  : 10.0.0.1\n  b: 10.0.0.2\n"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("delete its line");
  }

  /** Notepad's Unicode, and the colons of a Chinese keyboard. */
  @Test
  void editsEveryEncodingThatIsRead() {
    String text = "cluster：x\nmembers：\n　　a：10.0.0.1\n";
    assertThat(added(text)).isEqualTo("cluster: x\nmembers:\n  a: 10.0.0.1\n  c: \"10.0.0.3\"\n");
    assertThat(version(text + "etcd：{version：3.5.2}\n")).endsWith("\netcd: {version: 3.5.33}\n");
    Content utf16 = Content.of(("\ufeff" + ONE).getBytes(StandardCharsets.UTF_16LE));
    assertThat(new EditedClusterFile("x", utf16).with(Map.entry("c", "10.0.0.3")).text())
        .isEqualTo("cluster: x\nmembers: {a: 10.0.0.1, c: \"10.0.0.3\"}\n");
  }

  @Test
  void replacesOrAddsTheVersion() {
    assertThat(version(ONE)).isEqualTo(ONE + "etcd: {version: 3.5.33}\n");
    assertThat(version(ONE + "etcd: {version: 3.5.2}\n"))
        .isEqualTo(ONE + "etcd: {version: 3.5.33}\n");
    String block = "etcd:\n  sources: [https://mirror.example/etcd]\n  version: '3.5.2' # old\n";
    assertThat(version(ONE + block)).contains("\n  version: 3.5.33 # old\n").contains("mirror");
    String same = ONE + "etcd: {version: 3.5.33} # mine\n";
    assertThat(version(same)).isEqualTo(same);
  }

  @Test
  void replacesTheChecksumsWithTheVersion() {
    String own = ONE + "etcd: {version: 3.5.2, sha256: {amd64: \"" + SUM + "\"}}\n";
    assertThat(version(own)).isEqualTo(ONE + "etcd: {version: 3.5.33}\n");
    assertThat(
            file(ONE)
                .with(new EtcdVersion(3, 5, 99), Map.of(Architecture.ARM64, new Sha256(SUM)))
                .text())
        .endsWith("etcd: {version: 3.5.99, sha256: {arm64: \"" + SUM + "\"}}\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "etcd: {}\n",
        "etcd: {version: 3.5.2}\n",
        "etcd: {sources: [https://mirror.example/etcd]} # mine\n",
        "etcd: {sha256: {amd64: SUM}, version: 3.5.2}\n",
        "etcd:\n    # mine\n\n    version: 3.5.2\nsnapshots: false\n",
        "etcd:\r\n  version: 3.5.2 # mine\r\n",
        "etcd:\n  sources:\n    - https://mirror.example/etcd\n  sha256: {amd64: SUM}",
        "etcd:\n  sha256:\n    amd64: SUM\n  version: 3.5.2 # mine\n",
        "# etcd: {version: 3.5.33, sha256: {amd64: SUM}} # mine\n"
      })
  void addsAChecksumThatTheNextVersionReplaces(String etcd) {
    String text = ONE + etcd.replace("SUM", SUM);
    ClusterSpec before = read(text);
    Sha256 published = new Sha256("b".repeat(64));

    String added = file(text).withSum(Architecture.ARM64, published).text();

    assertThat(read(added).sums())
        .containsAllEntriesOf(before.sums())
        .containsEntry(Architecture.ARM64, published);
    assertThat(read(added).versionNamed()).isEqualTo(before.versionNamed());
    assertThat(added.contains("# mine")).isEqualTo(etcd.contains("# mine"));
    assertThat(read(version(added)).sums()).isEmpty();
    Map<Architecture, Sha256> next = Map.of(Architecture.AMD64, published);
    assertThat(read(file(added).with(new EtcdVersion(3, 5, 99), next).text()).sums())
        .isEqualTo(next);
    assertThat(read(file(added).with(EtcdVersion.DEFAULT, Map.of()).text()).sums())
        .isEqualTo(read(added).sums());
  }

  private static ClusterSpec read(String text) {
    return ClusterFile.read("cluster.yml", Content.of(text));
  }

  @Test
  void leavesUnusualFilesToTheOwner() {
    assertThatThrownBy(() -> added("cluster: x\nmembers:\n  ? a\n  : 10.0.0.1\n"))
        .isInstanceOf(BadInput.class);
    assertThatThrownBy(() -> version(ONE + "etcd:\n  ? version\n  : 3.5.2\n"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("etcd: {version: 3.5.33}");
  }
}
