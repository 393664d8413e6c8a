package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of several tokens, keys and authorities a merge takes. */
class SeedChoicesTest {
  private static final SeedRevision LATEST = new SeedRevision(2, Content.of("").sum(), List.of());

  /** A token that begins with `old-` is in a copy with an older revision. */
  private static SeedCopy copyWith(String token) {
    Map<String, Content> files =
        token == null ? Map.of() : Map.of(Seed.K3S_TOKEN, Content.of(token));
    boolean isOld = token != null && token.startsWith("old-");
    return new SeedCopy("", isOld ? SeedRevision.NONE : LATEST, files, List.of());
  }

  /** K3s uses no token before its first start, and an unknown one while etcd is silent. */
  @ParameterizedTest
  @CsvSource({
    "b, a, a a b, b",
    "a, a, b b b, a",
    "a, a, b b b, c",
    "a, a, b b b, none",
    "b, , a b b, none",
    "b, a, b b, unknown",
    "a, a, b, unknown",
    "b, old-a, old-a old-a b, unknown",
    "old-b, old-a, old-b old-b, unknown"
  })
  void theTokenThatK3sUsesWins(String winner, String own, String onHosts, String used) {
    ClusterAnswers cluster = mock(ClusterAnswers.class);
    List<String> keys =
        used.equals("none")
            ? List.of()
            : List.of(Token.ENCRYPTED + Token.of(used).orElseThrow().sum());
    when(cluster.keys(Token.ENCRYPTED))
        .thenReturn(used.equals("unknown") ? Optional.empty() : Optional.of(keys));
    List<SeedCopy> hosts = Stream.of(onHosts.split(" ")).map(SeedChoicesTest::copyWith).toList();

    assertThat(new TokenVote(copyWith(own), hosts, LATEST, cluster).winner())
        .contains(Content.of(winner));
  }

  private static NewerSeed newer(ModelFleet fleet) {
    return new SeedSync(fleet.seed()).newer(ReachedHosts.of(fleet.pis.subList(0, 3)));
  }

  /** The passwords of volumes are distrusted then. */
  @ParameterizedTest
  @ValueSource(strings = {"alert", "cluster.yml"})
  void anotherAuthorityIsNoticedAfterAChangeHere(String changed) {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.copySeedToSecondMachine();
    fleet.type("cluster lock-out --yes").expect(0);
    OwnersFolder seed = fleet.onMachine(2).seed();
    if (changed.equals(ClusterSpec.FILE)) {
      seed.remove(changed);
    } else {
      seed.replace(changed, Content.of("https://example.org/\n"), Folder.Access.ALL);
    }

    NewerSeed newer = newer(fleet);

    assertThat(newer.hasOtherAuthority()).isTrue();
    assertThat(newer.merged.files().values())
        .doesNotContain(
            seed.read("client-key.pem").orElseThrow(), seed.read("ca.pem").orElseThrow());
  }

  @Test
  void anAuthorityThatWasChangedHereNeedsTheLatestSeed() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.copySeedToSecondMachine();
    fleet.seed().replace(Seed.ALERT, Content.of("https://example.org/\n"), Folder.Access.ALL);
    fleet.type("up").expect(0);
    String trusted = fleet.pi(1).member().trusted();
    fleet.onMachine(2).seed().replace("ca.pem", Content.of(trusted + trusted), Folder.Access.ALL);

    assertThatThrownBy(() -> newer(fleet)).hasMessageContaining("they differ in ca.pem");
  }
}
