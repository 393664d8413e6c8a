package io.github.etcdbootstrap.owner.up.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the contract against the fleet in memory, and checks that it covers that model. */
@Execution(ExecutionMode.SAME_THREAD)
class ModelContractTest implements ContractFleet {
  private final ModelFleet fleet = ModelFleets.complete();
  private final Contract contract = new Contract(this, line -> {});
  private final Set<HostScript> called = new HashSet<>();
  private final Set<String> keysOfLook = new TreeSet<>();

  @TestFactory
  Stream<DynamicTest> keepsTheContract() {
    addRelease();
    return Stream.concat(
        contract.cases(".*"),
        Stream.of(
            DynamicTest.dynamicTest("each script has a case", this::eachScriptHasACase),
            DynamicTest.dynamicTest("each key of look has a case", this::eachKeyHasACase)));
  }

  private void eachScriptHasACase() {
    RemoteHost host = ModelFleets.complete().pi(1).connect();
    for (HostScript script : HostScript.values()) {
      if (!called.contains(script)) {
        assertThat(catchThrowable(() -> host.run(script.call())))
            .as("the model answers %s, which needs a case", script)
            .hasMessageEndingWith("no model of: " + script);
      }
    }
  }

  private void eachKeyHasACase() {
    contract.expected.get(HostScript.LOOK).forEach(line -> keysOfLook.remove(key(line)));
    assertThat(keysOfLook).as("keys that the model prints, and no case expects").isEmpty();
  }

  private static String key(String line) {
    return line.replaceFirst("^!?([\\w-]*).*", "$1");
  }

  @Override
  public Commands.Outcome run(int pi, HostCall call) {
    called.add(call.script());
    Commands.Outcome answer = fleet.pi(pi).connect().run(call);
    if (call.script() == HostScript.LOOK) {
      answer.out().lines().forEach(line -> keysOfLook.add(key(line)));
    }
    return answer;
  }

  @Override
  public void up(String options) {
    fleet.type("up " + options).expect(0);
  }

  @Override
  public Path seed() {
    return fleet.home.resolve("seed");
  }

  /** Puts etcd's release into the seed, as the laptop of the test hosts has it. */
  private void addRelease() {
    String tarball = "etcd-v%s-linux-arm64.tar.gz".formatted(fleet.pi(1).member().version());
    Unchecked.of(() -> Files.writeString(seed().resolve(tarball), "etcd"));
  }

  @Override
  public Clock clock() {
    return fleet;
  }

  @Override
  public boolean isOn(int pi) {
    return fleet.pi(pi).isOn;
  }

  @Override
  public void cutPower(int pi) {
    fleet.pi(pi).cutPower();
  }

  @Override
  public void switchOn(int pi) {
    fleet.pi(pi).switchOn();
  }

  @Override
  public void newCard(int pi) {

    fleet.pi(pi).newCard();
  }

  @Override
  public void inflict(int pi, LastingFault fault) {
    fleet.pi(pi).inflict(fault);
  }

  @Override
  public void cure(int pi) {
    fleet.pi(pi).cure();
  }

  @Override
  public Content insertImage() {
    ModelPi pi = fleet.pi(BLANK);
    pi.system().insertImage(pi.name(), pi.address, "1234");
    return Content.of("an overlay");
  }

  @Override
  public void offerNewKernel(int pi) {
    fleet.offeredKernel = "6.2-rpi";
  }
}
