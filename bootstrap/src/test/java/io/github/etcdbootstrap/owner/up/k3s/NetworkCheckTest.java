package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Some shared connections of laptops and some routers use the network of K3s' pods. */
class NetworkCheckTest {
  private final ModelPi host = ModelFleets.bare().pi(1);

  private List<Problem> problems(String address, String... typed) {
    host.reported = List.of("address " + address);
    return new NetworkCheck(List.of(typed), K3sNodes.NONE).problems(host.reached());
  }

  @Test
  void namesTheNetworkAndTheOptionsForAnother() {
    Problem problem = problems("10.42.0.11 eth0 24", "--disable=traefik").get(0);
    assertThat(problem.cause())
        .isEqualTo(
            "x-k3s-m-1: "
                + Phrases.THIS_HOST_USES
                + " 10.42.0.11 (eth0), "
                + Phrases.WHICH_BELONGS_TO_K3S_PODS
                + " (10.42.0.0/16)");
    assertThat(Spelled.text(problem.remedy()))
        .contains("--k3s-extra-args '--disable=traefik --cluster-cidr=10.52.0.0/16");
    assertThat(
            Spelled.text(problems("10.42.0.11 eth0 24", "--agent-token=swordfish").get(0).remedy()))
        .contains("--agent-token=<hidden>", " --cluster-cidr=10.52.0.0/16")
        .doesNotContain("swordfish");
    assertThat(problems("10.43.7.1 eth0 8")).as("an address in a larger network").hasSize(1);
  }

  @Test
  void acceptsOtherNetworksThatAreTypedOrInTheSettingsOfTheHost() {
    assertThat(problems("192.168.7.11 eth0 24")).isEmpty();
    assertThat(problems("10.42.0.11 eth0 24", "--cluster-cidr=10.52.0.0/16")).isEmpty();
    assertThat(problems("10.42.0.1 cni0 24")).as("K3s' own interface").isEmpty();
    host.write(K3sFleets.CONFIG, "cluster-cidr: 10.52.0.0/16\n");
    assertThat(problems("10.42.0.11 eth0 24")).isEmpty();
  }
}
