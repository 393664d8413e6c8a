package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** `up` makes the usual changes to a cluster while clients write. */
@Tag("variants")
@Covers("owner/up/etcd/")
class UpUnderLoadHostsTest {
  private static final String NEW = "3.5.35";

  @Test
  void noAcknowledgedWriteIsLost() throws IOException {
    try (Laptop laptop = Laptop.withHosts(UpUnderLoadHostsTest.class, 5)) {
      SavedCluster.ETCD.putInto(laptop);

      laptop.newCards(2);
      upUnderLoad("a new card", laptop, 3);

      String settings = "tuning: {election-timeout: 6000}\n";
      Files.writeString(laptop.seed("cluster.yml"), settings, StandardOpenOption.APPEND);
      laptop.run("certs", "renew", "--seed", "seed").expect(0);
      upUnderLoad("a setting and certificates", laptop, 3);

      upUnderLoad("two more members", laptop, 5, Laptop.login(4), Laptop.login(5));

      laptop.want(NEW);
      upUnderLoad("another version", laptop, 5);
      assertThat(laptop.up().expect(0).out()).contains("| x-k3s-m-5 |").contains(NEW);
    }
  }

  /**
   * @param members the number of members that must have every write in the end; clients write to
   *     the first three
   */
  private static void upUnderLoad(String what, Laptop laptop, int members, String... hosts) {
    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3))) {
      double seconds = laptop.up(hosts).expect(0).seconds();
      Integer[] all = IntStream.rangeClosed(1, members).boxed().toArray(Integer[]::new);
      System.out.printf("%s: up took %.1f s; %s%n", what, seconds, load.endAndFindAll(all));
    }
  }
}
