package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.owner.seed.SeedMakerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedKeysTest extends SeedMakerFixture {
  private static final Member OTHER =
      new Member(new MemberName("b"), new IpAddress("192.168.7.12"));

  private OwnersFolder with(String file, String text) throws IOException {
    Files.writeString(top.resolve(file), text);
    return OwnersFolder.at(top.toString());
  }

  @Test
  void namesAndKeepsAnUnknownKeyOfACard() throws IOException {
    OwnersFolder folder =
        with(
            "card-settings.yml",
            "a: {address: 192.168.7.11, gatway: 192.168.7.1, vlan: {id: 7, tags: [x]}}\n");

    new CardSettings(folder)
        .add(new CardSettings.Card(OTHER, "eth0", 24, Optional.empty(), List.of(), List.of()));

    assertThat(top.resolve("card-settings.yml"))
        .content()
        .contains(", gatway: \"192.168.7.1\", vlan: {id: 7, tags: [\"x\"]}}\nb: ");
    assertThat(SeedKeys.warnings(folder))
        .hasSize(2)
        .first()
        .asString()
        .contains(":2: `a.gatway` is unknown", "did you mean `gateway`?");
  }

  @Test
  void namesAndKeepsAnUnknownKeyOfAPreparedCard() throws IOException {
    OwnersFolder folder =
        with("cards.yml", "a: {address: 192.168.7.11, number: \"1\", shelf: top}\n");

    new PreparedCards(folder).issue(new PreparedCards.Card(OTHER, "2", List.of()), "ssh-ed25519 x");

    assertThat(SeedKeys.warnings(folder))
        .singleElement()
        .asString()
        .contains("`a.shelf` is unknown");
  }

  @Test
  void knowsAllKeysOfABirth() {
    maker(top.resolve("ca")).birth().create(make(TWO));

    assertThat(seed.resolve(Birth.FILE)).exists();
    assertThat(SeedKeys.warnings(OwnersFolder.at(seed.toString()).asSeed())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "volumes.yaml, volumes.yml",
    "Agents.yml.txt, agents.yml",
    "volume-store.txt, volume-store"
  })
  void readsSettingsUnderAnotherName(String name, String expected) throws IOException {
    assertThat(with(name, "x").read(expected)).contains(Content.of("x"));
  }
}
