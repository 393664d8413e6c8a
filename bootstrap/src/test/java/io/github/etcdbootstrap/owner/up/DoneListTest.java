package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a run names the work that was asked for, and nothing that belongs to another job. */
class DoneListTest {
  private final ModelFleet fleet = ModelFleets.etcd(3);

  @Test
  void namesNewAlerts(@TempDir Path folder) throws IOException {
    Path address = Files.writeString(folder.resolve("address"), "https://ntfy.example/pis\n");

    fleet.type("up --alert-file " + address).expect(0).says("set up alerts");
  }

  @Test
  void namesALockout() {
    fleet.type("cluster lock-out --yes").expect(0).says("locked out the stolen keys");
  }

  @Test
  void onlyUpNamesAPreparedCard() {
    Member host = new Member(new MemberName("pi-9"), new IpAddress("192.168.7.19"));
    new PreparedCards(fleet.seed())
        .issue(new PreparedCards.Card(host, "0".repeat(32), List.of()), "ssh-ed25519 AAAA");

    fleet.type("up").says("pi-9");
    fleet.type("cluster defrag").neverSays("pi-9");
  }
}
