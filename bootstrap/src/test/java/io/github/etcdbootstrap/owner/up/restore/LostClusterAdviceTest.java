package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostClusterAdviceTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAMemberThatHasStartedCountsAsALostCard(boolean haveStarted) {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pi(2).newCard();
    fleet.pi(3).newCard();
    fleet.rest();
    for (String mark : fleet.seed().asSeed().list(Seed.MARKS)) {
      if (!haveStarted && mark.matches("x-k3s-m-[23]-.*")) {
        fleet.seed().remove(Seed.MARKS + "/" + mark);
        fleet.pi(1).delete(Layout.PRIVATE_SEED + "/members/" + mark);
      }
    }

    assertThat(fleet.type("up --plan").out().contains(Phrases.HAS_LOST_ITS_QUORUM_FOR_GOOD))
        .isEqualTo(haveStarted);
  }
}
