package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.MembersTableTest;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.Golden;
import io.github.etcdbootstrap.member.plan.Plan;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pins the fields of `--json`, which other programs read. */
class JsonShapesTest {
  @Test
  void aPlan() {
    Plan plan = new FakeWorld(ExampleCluster.config()).planning().get();

    check("plan.json", PlanJson.of("x-k3s-m-1", plan, RemedyPrinter.PLAIN));
  }

  @Test
  void aRefusedPlan() {
    Refusal refusal = Refusal.mayPass("why → \"so\"", List.of("seen 1", "seen 2"), "do <this>");

    check(
        "plan-refused.json",
        PlanJson.of(
            "x-k3s-m-1",
            new Plan(List.of(), Optional.of(refusal), List.of(Remedy.of("w")), Optional.of(17)),
            RemedyPrinter.PLAIN));
  }

  @Test
  void anEmptyPlan() {
    assertThat(PlanJson.of("x", Plan.of(List.of(), List.of()), RemedyPrinter.PLAIN).toString())
        .isEqualTo("{\"host\":\"x\",\"changes\":[],\"refusal\":null,\"row\":null}");
  }

  @Test
  void aStatus() {
    check("status.json", StatusCommand.json("k3s-edge", MembersTableTest.three()));
  }

  @Test
  void aStatusWithoutMembers() {
    assertThat(StatusCommand.json("k3s-edge", List.of()).toString())
        .isEqualTo("{\"cluster\":{\"id\":null,\"name\":\"k3s-edge\"},\"members\":[]}");
  }

  private static void check(String file, com.google.gson.JsonElement json) {
    Golden.check("cli/" + file, Json.write(json) + "\n");
  }
}
