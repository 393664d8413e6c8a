package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.bake.BootRule;
import io.github.etcdbootstrap.owner.bake.BootedMedium;
import io.github.etcdbootstrap.owner.bake.RepackedOverlay;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CardOverlayTest {
  @TempDir private Path folder;
  private BootedMedium card;

  @BeforeEach
  void bootFromIt() throws IOException {
    BootMedium medium = BootMedium.of(TestMedium.make(folder));
    medium.write(TestMedium.overlay("x-k3s-m-1"));
    card = BootedMedium.from(folder);
  }

  @ParameterizedTest
  @EnumSource
  void followsEachRuleOfAlpine(BootRule rule) {
    rule.requireOn(card);
  }

  @Test
  void setsNameAddressAndKeys() {
    assertThat(card.texts())
        .containsEntry(
            "etc/hosts",
            "127.0.0.1\tx-k3s-m-1 localhost localhost.localdomain\n"
                + "::1\tlocalhost localhost.localdomain\n")
        .containsEntry("etc/resolv.conf", "nameserver 192.168.7.1\n")
        .containsEntry("etc/etcd-bootstrap/card", TestMedium.NUMBER + "\n")
        .containsEntry("root/.ssh/authorized_keys", TestMedium.LOGIN + "\n")
        .containsEntry("etc/ssh/ssh_host_ed25519_key", TestMedium.HOST_KEY.privateKey().text())
        .containsEntry(
            "etc/ssh/sshd_config.d/etcd-bootstrap.conf",
            "HostKey /etc/ssh/ssh_host_ed25519_key\nPasswordAuthentication no\nKbdInteractiveAuthentication no\n")
        .containsEntry(
            "etc/network/interfaces",
            """
            auto lo
            iface lo inet loopback

            auto eth0
            iface eth0 inet static
            \taddress 192.168.7.11
            \tnetmask 255.255.255.0
            \tgateway 192.168.7.1
            """);
  }

  @Test
  void addsTheShortNameOfAHost() throws IOException {
    String name = "pi.edge.example.org";
    BootMedium.of(folder).write(TestMedium.overlay(name));
    assertThat(BootedMedium.from(folder).texts().get("etc/hosts"))
        .contains("\t" + name + " pi localhost");
  }

  /**
   * `lbu commit` writes the overlay again with the owner's changes. Such an overlay must be kept.
   */
  @Test
  void recognizesItsOwnOverlay() throws IOException {
    Content own = TestMedium.overlay("x").toContent();
    assertThat(own.size()).isLessThan(4096);
    assertThat(CardOverlay.numberOf(own)).contains(TestMedium.NUMBER);
    assertThat(CardOverlay.numberOf(RepackedOverlay.of(own))).isEmpty();
    assertThat(CardOverlay.numberOf(Content.of("no gzip"))).isEmpty();
  }
}
