package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.pki.Passphrase;
import io.github.etcdbootstrap.core.pki.SeedLog;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link SeedMaker} in a temporary folder. */
public abstract class SeedMakerFixture {
  public static final List<Map.Entry<String, String>> TWO =
      List.of(Map.entry("x-k3s-m-1", "192.168.7.11"), Map.entry("x-k3s-m-2", "fd00::12"));

  @TempDir public Path top;

  public final Clock clock = new SystemClock();
  public final List<String> messages = new ArrayList<>();
  public final List<String> droppedNames = new ArrayList<>();
  public Path seed;

  @BeforeEach
  void folder() {
    seed = top.resolve("seed");
  }

  public ClusterSpec make(List<Map.Entry<String, String>> members) {
    return maker(top.resolve("ca"))
        .make(members.isEmpty() ? Optional.empty() : Optional.of(clusterYml(members)));
  }

  public SeedMaker maker(Path authority) {
    return new SeedMaker(
        OwnersFolder.at(seed.toString()),
        OwnersFolder.at(authority.toString()),
        Passphrase.NONE,
        SeedMaker.TEN_YEARS,
        clock,
        (kind, line) -> {
          messages.add(line);
          if (kind == SeedLog.Kind.DROPPED_NAME) {
            droppedNames.add(line);
          }
        });
  }

  public static Content clusterYml(List<Map.Entry<String, String>> members) {
    return NewClusterFile.of(
        "k3s-edge", members, Optional.of("edge.huatai.me"), Optional.of("etcd.edge.huatai.me"));
  }

  public Map<String, Content> contents() throws IOException {
    Map<String, Content> contents = new TreeMap<>();
    for (String name : names(seed)) {
      contents.put(name, Content.of(Files.readAllBytes(seed.resolve(name))));
    }
    return contents;
  }

  public static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(f -> f.getFileName().toString()).toList();
    }
  }
}
