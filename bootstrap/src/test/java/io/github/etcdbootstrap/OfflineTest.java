package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.NetworkInterface;
import org.junit.jupiter.api.Test;

/**
 * The addresses in tests may belong to somebody's machines. So Maven starts all tests with
 * `test-fixtures/offline/bin/java`, in a network from which nothing can be reached.
 */
@Needs(Needs.LINUX)
class OfflineTest {
  @Test
  void testsHaveNoNetwork() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "unshare --net true").start().waitFor() == 0,
        "this machine does not allow network namespaces");

    assertThat(NetworkInterface.networkInterfaces())
        .extracting(NetworkInterface::getName)
        .containsExactly("lo");
  }
}
