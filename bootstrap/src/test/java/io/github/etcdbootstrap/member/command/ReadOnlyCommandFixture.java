package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Provides a host with a cluster of one member, for tests of commands that change nothing. */
abstract class ReadOnlyCommandFixture {
  @TempDir Path root;

  static final URI PEERS = URI.create("https://192.168.7.11:2380");
  static final URI CLIENTS = URI.create("https://192.168.7.11:2379");
  static final String SERVED =
      "certificates: those on this host are served at " + PEERS + ", " + CLIENTS + "\n";

  /** The lines of `verify` about the host itself, before its first snapshot. */
  static final String HOST_REPORT =
      "snapshots: none yet, the first is taken within an hour\n"
          + "alerts: none are set up: the seed has no file `alert`\n"
          + "disk of /var/lib/etcd: fast enough: 99 % of flushes within 5.0 ms\n";

  FakeSessions sessions;

  @BeforeEach
  void aBareHost() {
    FakeWorld world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(1), 1));
    new FakeEtcd().runsOn(world);
    presentInstalledCertificates(world);
    sessions = new FakeSessions(world, root);
    sessions.warnings.add("look here");
  }

  static void presentInstalledCertificates(FakeWorld world) {
    ExampleCluster.certificates(world.config)
        .values()
        .forEach(pem -> world.sums.put(pem, sum(pem)));
    present(world, PEERS, world.config.certificates().peer());
    present(world, CLIENTS, world.config.certificates().server());
  }

  static void present(FakeWorld world, URI url, String file) {
    Sha256 checksum = sum(ExampleCluster.certificates(world.config).get(file));
    world.cluster.served.put(url, () -> checksum);
  }

  static Sha256 sum(Content pem) {
    return Sha256.of(pem.bytes());
  }

  static JsonObject json(Ran ran) {
    assertThat(ran.out()).startsWith("{").endsWith("}\n");
    return JsonParser.parseString(ran.out()).getAsJsonObject();
  }
}
