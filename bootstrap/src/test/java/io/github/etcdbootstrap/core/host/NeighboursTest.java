package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.IpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class NeighboursTest {
  @TempDir private Path proc;

  @Test
  void readsTheHardwareAddressOfAMachineThatAnswered() throws IOException {
    Files.createDirectories(proc.resolve("net"));
    Files.writeString(
        proc.resolve("net/arp"),
        """
        IP address       HW type     Flags       HW address            Mask     Device
        192.168.7.12     0x1         0x2         02:00:c0:a8:07:0c     *        eth0
        192.168.7.50     0x1         0x0         00:00:00:00:00:00     *        eth0
        """);
    Neighbours neighbours = new Neighbours(proc);

    assertThat(neighbours.inTable(new IpAddress("192.168.7.12"))).contains("02:00:c0:a8:07:0c");
    assertThat(neighbours.inTable(new IpAddress("192.168.7.50"))).isEmpty();
    assertThat(neighbours.inTable(new IpAddress("192.168.7.1"))).isEmpty();
  }
}
