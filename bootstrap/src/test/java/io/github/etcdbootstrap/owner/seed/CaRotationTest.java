package io.github.etcdbootstrap.owner.seed;

import static io.github.etcdbootstrap.owner.seed.CaRotation.State.IN_USE;
import static io.github.etcdbootstrap.owner.seed.CaRotation.State.ONLY_TRUSTED;
import static io.github.etcdbootstrap.owner.seed.CaRotation.State.TRUSTED;
import static io.github.etcdbootstrap.owner.seed.CaRotation.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.CaRotation.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replacing the certificate authority of a seed, step by step. */
class CaRotationTest {
  @TempDir private Path top;
  private Path seed;
  private Path keys;
  private SeedMaker maker;

  @BeforeEach
  void createSeed() {
    seed = top.resolve("seed");
    keys = top.resolve("seed-ca");
    maker = maker(seed, keys);
    maker.make(
        Optional.of(
            NewClusterFile.of(
                "edge",
                List.of(Map.entry("a", "10.0.0.1"), Map.entry("b", "10.0.0.2")),
                Optional.empty(),
                Optional.empty())));
  }

  private static SeedMaker maker(Path seed, Path keys) {
    return SeedMaker.quiet(
        OwnersFolder.at(seed.toString()), OwnersFolder.at(keys.toString()), new SystemClock());
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, String> files(Path folder) {
    try (Stream<Path> all = Files.walk(folder)) {
      Map<String, String> files = new TreeMap<>();
      all.filter(Files::isRegularFile)
          .forEach(file -> files.put(folder.relativize(file).toString(), text(file)));
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<State> advanceToTheEnd() {
    List<State> states = new ArrayList<>();
    for (Optional<State> at = maker.next().state(); at.isPresent(); at = maker.next().state()) {
      states.add(at.get());
      maker.next().advance();
    }
    return states;
  }

  @Test
  void readsTheNextStepFromTheFilesOfTheSeed() {
    Map<String, String> old = files(seed);
    String oldKey = text(keys.resolve("ca-key.pem"));
    assertThat(maker.next().state()).isEmpty();

    maker.makeNext();
    String newCa = text(seed.resolve("next/ca.pem"));
    String newKey = text(keys.resolve("next/ca-key.pem"));
    assertThat(maker.next().state()).contains(WAITING);
    assertThat(files(seed)).containsAllEntriesOf(old);

    maker.next().advance();
    assertThat(maker.next().state()).contains(TRUSTED);
    assertThat(text(seed.resolve("ca.pem"))).isEqualTo(old.get("ca.pem") + newCa);
    assertThat(text(seed.resolve("a.pem"))).isEqualTo(old.get("a.pem"));

    maker.next().advance();
    assertThat(maker.next().state()).contains(IN_USE);
    assertThat(text(seed.resolve("ca.pem"))).isEqualTo(old.get("ca.pem") + newCa);
    assertThat(files(seed)).doesNotContainValue(old.get("a-key.pem")).hasSize(14 + 11);
    assertThat(text(keys.resolve("ca-key.pem")))
        .as("the old key stays until the last step")
        .isEqualTo(oldKey);

    maker.next().advance();
    assertThat(maker.next().state()).contains(ONLY_TRUSTED);
    assertThat(text(seed.resolve("ca.pem"))).isEqualTo(newCa);

    maker.next().advance();
    assertThat(maker.next().state()).isEmpty();
    assertThat(files(seed)).containsOnlyKeys(old.keySet());
    assertThat(files(keys)).hasSize(5).containsEntry("ca-key.pem", newKey).containsValue(oldKey);
    maker.renew(false);
  }

  /**
   * Interrupts the replacement after each step.
   *
   * @param steps the number of completed steps
   * @param copies the copies that are made before the interruption, each as FROM:TO
   */
  @ParameterizedTest
  @CsvSource({
    "1, seed/next/a.pem:seed/.a.pem-next",
    "1, seed/next/a.pem:seed/.a.pem-next seed/next/a-key.pem:seed/a-key.pem",
    "1, seed/next/a-key.pem:seed/a-key.pem seed/next/a.pem:seed/a.pem",
    "3, seed-ca/next/ca-key.pem:seed-ca/ca-key.pem",
    "3, seed-ca/next/ca-key.pem:seed-ca/ca-key.pem seed-ca/next/ca.pem:seed-ca/ca.pem",
  })
  void continuesAfterAnInterruption(int steps, String copies) throws IOException {
    maker.makeNext();
    Map<String, String> waiting = files(seed.resolve("next"));
    for (int step = 0; step < steps; step++) {
      maker.next().advance();
    }
    for (String copy : copies.split(" ")) {
      String[] paths = copy.split(":");
      Files.copy(top.resolve(paths[0]), top.resolve(paths[1]), StandardCopyOption.REPLACE_EXISTING);
    }

    maker.make(Optional.empty());
    assertThat(advanceToTheEnd()).endsWith(ONLY_TRUSTED);

    assertThat(files(seed)).containsAllEntriesOf(waiting).doesNotContainKey("next/ca.pem");
    maker.renew(false);
  }

  @Test
  void includesAMemberThatWasAddedMeanwhile() throws IOException {
    maker.makeNext();
    maker.next().advance();
    maker.next().advance();
    Path clusterYml = seed.resolve("cluster.yml");
    Files.writeString(clusterYml, text(clusterYml).replace("members:", "members:\n  c: 10.0.0.3"));

    maker.make(Optional.empty());
    maker.makeNext();

    assertThat(maker.next().state()).contains(TRUSTED);
    assertThat(advanceToTheEnd()).containsExactly(TRUSTED, IN_USE, ONLY_TRUSTED);
    assertThat(maker.plan(maker.make(Optional.empty()), (spec, member) -> true)).isEmpty();
  }

  /**
   * Certificates made with cfssl: one server.pem for all members, and the CA key in another folder.
   */
  @Test
  void renamesTheOwnersCertificatesToTheNamesInTheSeed() throws IOException {
    Path own = top.resolve("own");
    Files.createDirectories(own);
    Files.copy(seed.resolve("cluster.yml"), own.resolve("cluster.yml"));
    maker(own, top.resolve("own-ca")).make(Optional.empty());
    Path next = Files.createDirectories(seed.resolve("next"));
    for (String name : List.of("ca.pem", "a.pem", "a-key.pem", "b.pem", "b-key.pem")) {
      Files.copy(own.resolve(name), next.resolve(name));
    }
    for (String name : List.of("client.pem", "client-key.pem")) {
      Files.copy(own.resolve(name), next.resolve(name));
    }
    for (String host : List.of("a", "b")) {
      Files.copy(own.resolve(host + "-server.pem"), next.resolve(host + "-server.crt"));
      Files.copy(own.resolve(host + "-server-key.pem"), next.resolve(host + "-server.key"));
    }

    maker.makeNext();

    assertThat(advanceToTheEnd()).containsExactly(WAITING, TRUSTED, IN_USE, ONLY_TRUSTED);
    assertThat(text(seed.resolve("b-server.pem"))).isEqualTo(text(own.resolve("b-server.pem")));
    assertThat(files(keys))
        .as("the old certificate is moved aside")
        .hasSize(3)
        .doesNotContainKey("ca.pem");
    maker(seed, top.resolve("own-ca")).renew(false);
  }
}
