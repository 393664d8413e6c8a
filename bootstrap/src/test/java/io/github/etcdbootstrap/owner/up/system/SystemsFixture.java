package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three simulated machines that are due for an update, and a way to run a request on them. */
abstract class SystemsFixture {
  static final String KERNEL = "change Upgrading linux-rpi (6.12.1-r0 -> 6.12.5-r0)";

  @TempDir Path folder;
  final FakeClock clock = new FakeClock();
  final List<String> done = Collections.synchronizedList(new ArrayList<>());
  final RecordedProgress view = new RecordedProgress();
  final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private OwnersFolder seed;

  static SystemRequest request(Work work) {
    return new SystemRequest(work, Optional.empty(), Optional.empty());
  }

  /** Starts three members, of which the first one is the leader. */
  @BeforeEach
  void startCluster() {
    seed = OwnersFolder.at(folder.toString());
    String members = "  x-k3s-m-1: 192.168.7.11\n  x-k3s-m-2: 192.168.7.12\n";
    seed.replace(
        ClusterSpec.FILE,
        Content.of("cluster: k3s\nmembers:\n" + members + "  x-k3s-m-3: 192.168.7.13\n"),
        Folder.Access.ALL);
    for (FakeRemote host : hosts) {
      host.healthy().look.add("boot first");
      host.look.add("outdated kernel");
      host.kept = TestDatabase.snapshot();
      host.says.put("update plan", "alpine 3.22.1\n" + KERNEL);
      host.onReboot =
          () -> {
            host.look.replaceAll(line -> line.equals("boot first") ? "boot second" : line);
            host.look.remove("outdated kernel");
          };
    }
    hosts.get(0).look.add("etcd_server_is_leader 1");
    view.yes = true;
  }

  int run(SystemRequest request) {
    return run(request, hosts.size());
  }

  int run(SystemRequest request, int answering) {
    HostSurvey survey = FakeRemote.survey(hosts, answering);
    Fleet fleet =
        Fleet.unknown()
            .with(survey)
            .with(survey.hosts().stream().map(host -> HostResult.of(host, ExitCode.OK)).toList())
            .withExit(survey.missing().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
    return run(request, fleet);
  }

  private UpContext all() {
    UpSeed whole = new UpSeed(seed, null, "k3s", Optional.empty());
    TypedCommand line =
        new TypedCommand(
            List.of(), List.of(), Duration.ofMinutes(5), new SuggestedCommand("", "--up"));
    return TestContext.of(
        whole,
        line,
        (to, mayAsk) ->
            hosts.stream()
                .filter(host -> host.reached().destination().equals(to) && !host.isOff)
                .findFirst()
                .orElseThrow(() -> new HostFailure("off", "on")),
        null,
        view,
        true);
  }

  List<String> restarted() {
    return done.stream().filter(what -> what.matches(".* (reboot|poweroff)")).toList();
  }

  void runK3sOnTheThird() throws IOException {
    String node = Files.readString(Path.of("src/test/resources/k3s/node")).strip();
    for (FakeRemote host : hosts) {
      host.look.add("k3s-runs yes");
      host.says.put("minions", "{\"kvs\":[{\"value\":\"%s\"}]}".formatted(node));
    }
  }

  int run(SystemRequest request, Fleet fleet) {
    return new UpdateSystems(all(), request, false, clock).run(fleet).exit();
  }
}
