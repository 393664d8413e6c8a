package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.ContractHosts;
import io.github.etcdbootstrap.owner.up.contract.Contract;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the contract of the fleet in memory against test hosts, and writes each answer to
 * `target/contract.log`. `-Dcontract.cases=PATTERN` selects cases.
 */
@Tag("jobs")
@Covers({"sh/ssh/", "tests/Contract*", "tests/*Cases"})
@Execution(ExecutionMode.SAME_THREAD)
class ContractHostsTest {
  private final ContractHosts hosts = new ContractHosts();

  @TestFactory
  Stream<DynamicTest> keepTheContract() throws IOException {
    hosts.build();
    PrintStream log = new PrintStream("target/contract.log", StandardCharsets.UTF_8);
    return new Contract(
            hosts, text -> log.printf("%d s: %s%n", hosts.clock().sinceStart().toSeconds(), text))
        .cases(System.getProperty("contract.cases", ".*"))
        .onClose(log::close);
  }

  @AfterEach
  void switchOff() {
    hosts.close();
  }
}
