package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.pki.CertificateWithKey;
import io.github.etcdbootstrap.core.pki.ExamplePairs;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a merge takes, without a whole command. A row has this machine's copy, those on the hosts,
 * the merged files, and a part of what is said. {@link ExampleCopies} explains the words.
 */
class SeedChoicesTest {
  private static SeedMerge.Merged merge(SeedCopy here, String hosts, String cluster) {
    return SeedMerge.of(
        here, ExampleCopies.hosts(hosts), ExampleCopies.cluster(cluster), Optional.empty());
  }

  /** Merges with the record of the files before `>`. */
  private static SeedMerge.Merged merge(String here, String hosts, String cluster) {
    SeedCopy base = ExampleCopies.here(here.split(">")[0]);
    Optional<RecordedFiles> record =
        RecordedFiles.of(base).flatMap(file -> RecordedFiles.read(file, base.revision()));
    return SeedMerge.of(
        ExampleCopies.here(here),
        ExampleCopies.hosts(hosts),
        ExampleCopies.cluster(cluster),
        record);
  }

  private static void assertMerge(
      String here, String hosts, String cluster, String merged, String said) {
    SeedMerge.Merged result = merge(here, hosts, cluster);

    assertThat(result.seed().files()).isEqualTo(ExampleCopies.files(merged));
    List<String> lines = new ArrayList<>(result.warnings());
    result.changedHere().forEach(name -> lines.add("own " + name));
    result.problem().ifPresent(problem -> lines.add("stop: " + problem.cause()));
    List<String> parts = said == null ? List.of() : List.of(said.split(", "));
    assertThat(lines).zipSatisfy(parts, (line, part) -> assertThat(line).contains(part));
    SeedCopy seed = result.seed();
    SeedRevision recorded = seed.revision().next(seed.files(), seed.newFingerprints());
    SeedCopy next = merge(seed.with(recorded), hosts, cluster).seed();
    assertThat(next.files()).as("the next merge").isEqualTo(seed.files());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 store1 > store2 | 1 store1 | store2 |
          1 store1 > store2 | 2 store1 | store2 |
          1 store1 | 1 store1, 3 store3, 2 store2 | store3 |
          2 store2 > store3 | 1 store1 | store3 |
          0 store1 -ca.pem | 2 store2 | store2 |
          3 store1 -cluster.yml | 2 store2 | store2 |
          1 store1 > store2 | 2 store1 mirror1 | store2 mirror1 | own volume-store
          1 conf1 > conf1 store1 | 2 | store1 | own volume-store
          1 store1 > mirror1 | 2 store1 mirror1 conf1 | store1 mirror1 conf1 | own volume-store
          1 > store1 | 2 store1 conf1 | store1 conf1 |
          1 > hosts | 2 store1 | hosts store1 | own cluster.yml
          # The recorded version is gone, or there is no common one.
          1 store1 > ssh1 | 2 store2 | store2 ssh1 | own stolen-ssh-keys
          2 ssh1 | 2 ssh2 | ssh2 ssh1 |
          """)
  void eachFileComesFromTheSideThatHasChangedIt(
      String here, String hosts, String merged, String said) {
    assertMerge(here, hosts, "?", merged, said);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 > store1 | 2 store2 | they differ in volume-store | move volume-store out
          2 store1 | 2 store2 | they differ in volume-store | move volume-store out
          2 store1 > store1 mirror1 | 2 store1 conf1 | they differ in conf.yml.in and registries.yaml | move only cluster.yml
          1 > ca2 | 2 store1 | they differ in ca.pem | move only cluster.yml
          1 > hosts | 2 m2 | its cluster.yml says | move only cluster.yml
          """)
  void theOwnerDecidesIfBothHaveChangedAFile(
      String here, String hosts, String cause, String remedy) {
    assertThatThrownBy(() -> merge(ExampleCopies.here(here), hosts, "?"))
        .isInstanceOf(BadInput.class)
        .hasMessageContainingAll(cause, remedy);
  }

  /** The third column is what the cluster lists. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 > m2 | 2 m3 | m1 | m3 m2 |
          1 m2 | 2 | m1 | '' |
          1 m2 | 2 | m1 m2 | m2 |
          1 m2 | 2 | ? | m2 |
          1 m2 | 2 mark2 | ? | '' |
          1 m2 | 2 m2@3 | m1 m2 | m2@3 |
          1 m2 > m2 store1 | 2 m3 | m1 m3 | m3 store1 | own volume-store
          2 m2 | 2 m3 | m1 | m3 m2 |
          2 m2 > store1 | 2 m2 | m1 | store1 |
          2 | 1 m2 | m1 | '' |
          3 | 2 m2, 1 m3@2 | m1 m2 m3 | m2 |
          2 > m2 | 1 m3 | m1 m3 | m2 m3 |
          0 m2 -ca.pem | 1 | m1 m2 | '' |
          1 > agent1 agent2 | 2 agent3 | agent1 | agent1 agent3 |
          1 > agent1 | 2 agent2 | ? | agent1 agent2 |
          1 > agent1 agent2 | 2 agent1@3 agent4@2 | ? | agent1@3 agent4@2 |
          1 > ssh1 ssh2 | 2 ssh2 ssh3 | ? | ssh2 ssh3 ssh1 |
          1 ssh1 > ssh1 ssh2 | 2 ssh1 store1 | ? | ssh1 ssh2 store1 | own stolen-ssh-keys
          1 ssh1 > ssh1 store1 | 2 | ? | store1 | own volume-store
          """)
  void listsAreJoinedWithoutWhatWasRemoved(
      String here, String hosts, String cluster, String merged, String said) {
    assertMerge(here, hosts, cluster, merged, said);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | 3 > store3, 2 store2 | store2 | pi1: its copy of the seed is damaged or was edited
          1 | 3 !agents.yml, 2 store2 | store2 | is replaced: agents.yml cannot be read
          1 | 3 -cluster.yml | '' |
          1 | 0 !revision.yml | '' | pi1
          1 | 2 store1 > store2, 3 store3 > store4, 1 | '' | pi2, pi1, stop: pi2 has a newer seed
          1 | 2 > store2 | '' | pi1
          2 | 2 store1 > store2 | '' | pi1
          3 | 2 store1 > store2, 2 store1 > store2, 1 | '' | pi1, pi2
          1 | 2 store1 > store2, 2 store1 > store2, 3 store3 | store3 | pi1, pi2
          0 -cluster.yml | 0 store1 | store1 |
          0 -cluster.yml | 0 store1 !alert | store1 | no better one: alert cannot be read
          0 -cluster.yml | 2 store1 > store2, 1 | '' | is replaced
          3 -cluster.yml | 2 store1 > store2, 2 store1 > store2, 1 | store2 | no better one, is replaced
          0 -cluster.yml | 3 !cluster.yml, 2 !ca.pem | -cluster.yml | pi1, pi2, stop: pi1
          0 -cluster.yml | 1 -cluster.yml | -cluster.yml |
          """)
  void aDamagedCopyIsOnlyUsedIfThereIsNoOther(
      String here, String hosts, String merged, String said) {
    assertMerge(here, hosts, "?", merged, said);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 a2 +a1 | 1 a1 +a1 | a2 |
          1 +a1 | 1 a1 +a1 | a1 |
          1 +a1 | 1 a1 +a1 !client-key.pem | '' |
          1 a1 +a1 | 2 a2 +a1 +a2 | a2 |
          1 a1 +a1 | 1 a1 +a1, 2 b1 +a1 +b1 | b1 |
          1 c1 +a1 | 2 b1 +a1 +b1 | c1 |
          1 b1 +a1 | 2 a1 +a1 store1 | b1 store1 |
          1 a1 +a1 > a1 store1 | 2 b1 +a1 +b1 | b1 store1 |
          2 a2 +a1 +a2 | 3 a4 +a1 +a3 +a4 | a2 |
          # A renewal of a key that another machine has replaced.
          1 a2 +a1 | 2 b1 +a1 +b1 | b1 | replaced the keys of client.pem
          1 a2 +a1 | 1 a1 +a1, 2 b1 +a1 +b1 | b1 | replaced the keys of client.pem
          3 a3 +a1 +a2 +a3 | 2 b1 +a1 +b1 | b1 |
          2 b1 +a1 +b1 | 3 a3 +a1 +a2 +a3 | b1 |
          # The Pi with the new key is off.
          1 a1 +a1 | 2 +a1 +b1 | '' |
          1 a2 +a1 | 2 +a1 +b1 | '' | replaced the keys of client.pem
          1 a1 +a1 | 2 b1 +a1 +b1 !client-key.pem | '' |
          1 a1 +a1 !client-key.pem | 2 +a1 +b1 | '' |
          1 a2 +a1 | 1 a1 +a1, 2 +a1 +b1 | a2 |
          1 a1 +a1 | 2 a2 +a1 +a2 !client-key.pem | a1 |
          # Another CA.
          1 a1 +a1 | 2 ca2 B1 +a1 +B1, 1 a1 +a1 | ca2 B1 |
          1 a1 +a1 | 2 ca2 +a1 | ca2 |
          1 a2 +a1 | 2 ca2 +a1 | ca2 |
          1 B1 +a1 | 1 a1 +a1 | a1 |
          1 B1 +a1 | 1 +a1 | B1 |
          # A stick has brought a certificate that no revision lists.
          1 a1 +a1 | 1 b1 +a1 | b1 |
          2 c1 +a1 +c1 | 1 b1 +a1 | c1 |
          1 c1 +c1 | 1 b1 +c1 > b1 -cluster.yml | c1 |
          # Older programs list nothing, or no keys.
          0 b1 | 0 a1 | b1 |
          1 a1 | 2 b1 +b1 | b1 |
          1 a1 +a1 | 2 b1 | b1 |
          1 c1 +a1 | 2 b1 | c1 |
          1 c1 +a1 +c1 | 2 b1 =a1 =c1 =b1 | b1 |
          1 a2 +a1 | 2 +b1 | '' | replaced the keys
          1 a2 +a1 | 1 a1 +a1, 2 b1 +b1 | b1 | replaced the keys
          """)
  void theNewestKeyWinsAndThenItsNewestCertificate(
      String here, String hosts, String merged, String said) {
    assertMerge(here, hosts, "?", merged, said);
  }

  /** The third column has the token that K3s uses, if it has started. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 token1 | 1 token1, 1 token1, 1 token2 | token2 | token2 | pi1: its copy of k3s-token is wrong, pi2
          2 token1 | 1 token2, 1 token2 | token1 | token1 |
          2 token1 | 1 token2, 1 token2 | token3 | token1 |
          2 token1 | 1 token2, 1 token2 | m1 | token1 |
          1 | 1 token1, 1 token2, 1 token2, 1 | m1 | token2 | pi1
          1 token1 | 1 token2, 1 token2 | ? | token2 |
          1 token1 | 1 token2 | ? | token1 | pi1
          1 token1 | 1 token1, 1 token1, 2 token2 | ? | token2 |
          1 token1 | 1 token2, 1 token2, 2 | ? | token2 |
          1 token1 | 1 !k3s-token, 1 !k3s-token | ? | token1 | pi1, pi2
          1 token1 | 1 garbled, 1 garbled | ? | token1 | pi1, pi2
          1 token1 | 1 bom2 | token2 | bom2 |
          1 token1 | 1 bom2 | bom2 | bom2 |
          1 !k3s-token | 1 token2 | token2 | token2 |
          """)
  void theTokenThatK3sUsesWins(
      String here, String hosts, String cluster, String merged, String said) {
    assertMerge(here, hosts, cluster, merged, said);
  }

  /** Without a place in the list, the old certificate would count as issued here. */
  @Test
  void aCertificateFromBeforeTheListStaysTheOldest() {
    SeedCopy merged = merge(ExampleCopies.here("1 a1"), "2 +b1", "?").seed();

    assertThat(merge(merged, "2 b1 +b1", "?").seed().files()).isEqualTo(ExampleCopies.files("b1"));
  }

  @Test
  void theCardsOfBothMachinesStay() {
    SeedCopy merged = merge(ExampleCopies.here("1 > card1"), "2 card2", "?").seed();

    assertThat(merged.files().get(CardSettings.FILE).text()).contains("card1", "card2");
  }

  /** Their order follows from their checksums. */
  @Test
  void ofTwoCopiesWithOneNumberNeitherIsOutdated() {
    assertThat(merge(ExampleCopies.here("1"), "2 m2, 2 m3", "m1").seed().spec().members())
        .hasSize(3);
  }

  @Test
  void theRevisionOfAnOlderProgramGetsNoList() {
    assertThat(merge(ExampleCopies.here("1 a1 +a1"), "2", "?").seed().revision().certificates())
        .isEmpty();
  }

  @Test
  void theNewKeyOfAnotherCertificateReplacesNone() {
    CertificateWithKey pair = ExamplePairs.named("a1");
    KeyOrder order =
        new KeyOrder(
            List.of(KeyOrder.fingerprint("m1.pem", pair), KeyOrder.fingerprint("m2.pem", pair)));

    assertThat(order.isReplaced("m1.pem", pair)).isFalse();
  }

  @Test
  void theChecksumOfAnOlderProgramCoversTheCertificatesOnOtherHosts() {
    StringBuilder sums = new StringBuilder();
    new TreeMap<>(ExampleCopies.files("a1"))
        .forEach((name, file) -> sums.append(name + " " + file.sum() + "\n"));
    SeedRevision older = new SeedRevision(1, Content.of(sums.toString()).sum(), List.of());
    List<SeedCopy> hosts =
        ExampleCopies.hosts("1, 1 a1").stream().map(copy -> copy.with(older)).toList();

    assertThat(new HostCopies(ExampleCopies.here("1"), hosts).usable()).hasSize(2);
  }
}
