package io.github.etcdbootstrap.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class FailureLogTest {
  @Test
  void theErrorThatEndsACommandReachesItsLog(@TempDir Path folder) {
    FakeSessions sessions = new FakeSessions(new FakeWorld(ExampleCluster.config()), folder);
    CommandLine line = Main.commandLine(sessions, List.of("seed"));
    List<String> log = new ArrayList<>();
    ((CommonOptions) line.getMixins().get("options")).failureLog = log::add;

    line.execute("seed", "init", "--seed", folder + "/seed", "--from", folder + "/absent");

    assertThat(log).singleElement().asString().contains("absent");
  }
}
