package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.port.World;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A bare host, its stick, and silent peers, all in memory. */
public final class FakeWorld {
  public NodeConfig config;
  public final FakeHost host;
  public final FakeClock clock = new FakeClock();
  public final FakeCluster cluster = new FakeCluster(() -> config);
  public final FakeSeed seed;
  public final FakeReport report = new FakeReport();
  public final Map<Content, Sha256> sums = new HashMap<>();

  /** The source that is reported for etcd's release. */
  public Optional<URI> source = Optional.empty();

  public Certificates.Verdict certificates = new Certificates.Verdict(List.of(), List.of());

  public FakeWorld(NodeConfig config) {
    this(config, new FakeSeed());
  }

  public FakeWorld(NodeConfig config, FakeSeed seed) {
    this.config = config;
    this.seed = seed;
    Member self = config.self();
    host = new FakeHost(self.name().value(), self.address());
    seed.files.putAll(ExampleCluster.certificates(config));
  }

  public World world() {
    return world(report);
  }

  public World world(Report to) {
    FakeReleases releases =
        (release, staging) -> {
          source.ifPresent(from -> to.downloading(from, OptionalLong.empty()).close());
          return unpack(release, staging);
        };
    return new World(host, cluster, cluster.display(), seed, releases, new Judge(), to, clock);
  }

  public Instant certificatesEnd = Instant.parse("2036-01-01T00:00:00Z");

  /** The depth of the last check of the certificates. */
  public Certificates.Depth depth = Certificates.Depth.FULL;

  /** True if the seed's CA has signed the installed certificates. */
  public boolean sameAuthority = true;

  private final class Judge implements Certificates {
    @Override
    public boolean isSignedBy(Content pem, Content authorities) {
      return sameAuthority;
    }

    @Override
    public Verdict check(NodeConfig checked, Depth wanted) {
      depth = wanted;
      return certificates;
    }

    @Override
    public Optional<End> firstToEnd(Collection<String> files) {
      return files.stream().sorted().findFirst().map(file -> new End(file, certificatesEnd));
    }

    @Override
    public Optional<Sha256> fingerprint(Content pem) {
      return Optional.ofNullable(sums.get(pem));
    }
  }

  public static Map<String, Sha256> unpack(Release release, Staging staging) {
    Map<String, Sha256> sums = new HashMap<>();
    for (String program : Release.PROGRAMS) {
      byte[] bytes = (program + " " + release.version()).getBytes(StandardCharsets.UTF_8);
      try (OutputStream out = staging.append(program)) {
        out.write(bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      sums.put(program, Sha256.of(bytes));
    }
    return sums;
  }

  /** Plans as one run does: random values are drawn once. */
  public Supplier<Plan> planning() {
    return planning(RunOptions.NONE);
  }

  public Supplier<Plan> planning(RunOptions options) {
    return new Session(world(), config, ExampleCluster.SERVICE_FILES, options)::plan;
  }

  /** Writes a write-ahead log. */
  public void writeLog() {
    HostPath wal = Layout.wal(config.dataDir());
    Ownership etcds = new Ownership("etcd", "etcd", 0700);
    Stream.of(config.dataDir(), wal.parent(), wal)
        .forEach(folder -> host.files.putIfAbsent(folder, FileState.folder(etcds)));
    host.files.put(wal.child("0-0.wal"), FileState.file(Content.of("x"), etcds));
  }
}
