package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.IpAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Needs(Needs.LINUX)
class ResolverTest {
  private static final IpAddress ADDRESS = new IpAddress("192.168.7.11");

  /** If no server answers, each name takes the longest possible time. */
  @Test
  void resolvesAllNamesAtOnce() {
    CountDownLatch asked = new CountDownLatch(3);
    Resolver resolver =
        new Resolver(
            name -> {
              asked.countDown();
              return all(asked) ? List.of(ADDRESS) : List.of();
            });

    assertThat(resolver.resolve(Set.of("a", "b", "c")))
        .hasSize(3)
        .allSatisfy((name, addresses) -> assertThat(addresses).containsExactly(ADDRESS));
  }

  private static boolean all(CountDownLatch asked) {
    try {
      return asked.await(4, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      return false;
    }
  }
}
