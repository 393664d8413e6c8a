package io.github.etcdbootstrap.owner.bake;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.IpAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageAddressesTest {
  private static final IpAddress WANTED = new IpAddress("192.168.7.12");

  @TempDir private Path top;

  /** A semicolon stands for the end of a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          iface eth0 inet static; address 192.168.7.11; gateway 192.168.7.12      | 192.168.7.11
          iface eth0;address\t192.168.7.120/24 # was 192.168.7.12                 | 192.168.7.120
          iface eth0 inet manual; post-up /sbin/ip -4 addr add 10.0.0.5/8 dev eth0 | 10.0.0.5
          iface eth0 inet static; address 192.168.7.11; #iface eth0 inet dhcp     | 192.168.7.11
          iface eth0 inet6 dhcp; iface eth0 inet static; address 192.168.7.11     | 192.168.7.11
          source /etc/network/interfaces.d/*.conf                                 | 192.168.7.13
          source-directory interfaces.d; source /etc/network/interfaces           | 192.168.7.13
          source /etc/network/interfaces.d/*.cfg; source; address; address x      |
          iface eth0 inet static; #address 192.168.7.11; address 192.168.7.12/24  |
          iface eth1; address 10.0.0.5/8; iface eth0; address 192.168.7.12/24     |
          iface eth1; address 10.0.0.5/8; iface eth0; use dhcp                    |
          iface eth0 inet dhcp; iface eth1 inet static; address 10.0.0.5          |
          iface lo inet loopback; address 127.0.0.1/8                             |
          """)
  void findsTheAddressThatACardHasInPlaceOfItsMembers(String lines, String found) {
    TestImage image = new TestImage(top, TestImage.ARM64);
    image.root.put("etc/network/interfaces", lines.replace(";", "\r\n"));
    image.root.put("etc/network/interfaces.d/eth0.conf", "iface eth0\n address 192.168.7.13/24\n");

    assertThat(new ImageAddresses(image.host()).inPlaceOf(WANTED).map(f -> f.address().value()))
        .isEqualTo(Optional.ofNullable(found));
  }

  @Test
  void followsALinkWithinTheCard() {
    TestImage image = new TestImage(top, TestImage.ARM64);
    image.root.put("etc/network/home", "iface eth0\n address 192.168.7.11/24\n");
    image.root.link("etc/network/interfaces", "home");

    assertThat(new ImageAddresses(image.host()).inPlaceOf(WANTED).orElseThrow().file())
        .hasToString("/etc/network/home");
  }
}
