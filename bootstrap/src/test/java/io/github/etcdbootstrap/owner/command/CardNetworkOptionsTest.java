package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.owner.card.LocalNetworks;
import io.github.etcdbootstrap.owner.card.Subnet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CardNetworkOptionsTest {
  /** A machine whose preferred route leads into a VPN. */
  private static final LocalNetworks LAPTOP =
      new LocalNetworks(
          List.of(
              new Subnet(new IpAddress("10.8.0.2"), 8), new Subnet(new IpAddress("10.0.4.20"), 22)),
          List.of(new IpAddress("10.8.0.1"), new IpAddress("10.0.7.254")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.0.5.11    | --interface=eth0   | /22 on eth0, gateway 10.0.7.254, DNS 10.0.7.254
          10.0.5.11    | --gateway=10.0.4.1 | /22 on eth0, gateway 10.0.4.1, DNS 10.0.4.1
          10.0.5.11    | --prefix=24        | /24 on eth0, gateway 10.0.5.1, DNS 10.0.5.1
          192.168.7.11 | --interface=eth0   | /24 on eth0, gateway 192.168.7.1, DNS 192.168.7.1
          """)
  void takesWhatIsNotTypedFromThisMachinesNetwork(String address, String option, String settings) {
    CardNetworkOptions options = CommandLine.populateCommand(new CardNetworkOptions(), option);

    assertThat(options.network(new IpAddress(address), Optional.empty(), Optional.empty(), LAPTOP))
        .hasToString(address + settings);
  }
}
