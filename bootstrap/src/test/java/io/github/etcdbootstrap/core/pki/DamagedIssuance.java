package io.github.etcdbootstrap.core.pki;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Damaged;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Completes a seed from damaged files: its own and the authority's, with an encrypted key among
 * them.
 */
final class DamagedIssuance {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final char[] SECRET = {'s'};

  private final ClusterSpec spec = TestSeed.config().spec();
  private final List<Profile> profiles =
      List.of(Profile.peer("x-k3s-m-1.pem", spec, spec.members().get(0)), Profile.client());
  private final MemoryFolder authority;
  private final MemoryFolder seed;

  private DamagedIssuance() {
    authority = MemoryFolder.of("/ca", Map.of());
    seed = MemoryFolder.of("/seed", Map.of());
    complete(seed, authority);
    PemFile key = new PemFile("ca-key.pem", authority.files().get("ca-key.pem"));
    authority.files().put("ca-key.pem", EncryptedKey.encrypt(key.key(), SECRET, 100));
  }

  static List<Damaged> all() {
    DamagedIssuance good = new DamagedIssuance();
    List<Damaged> all = new ArrayList<>();
    for (String name : List.of("ca.pem", "client.pem", "client-key.pem")) {
      all.add(good.damaged(name, good.seed));
    }
    all.add(good.damaged("ca-key.pem", good.authority));
    return all;
  }

  private Damaged damaged(String name, MemoryFolder folder) {
    String text = folder.files().get(name).text();
    String type = text.substring("-----BEGIN ".length(), text.indexOf("-----\n"));
    byte[] der = Base64.getMimeDecoder().decode(text.replaceAll("-----.*-----", ""));
    return new Damaged(
        name + " of a seed to be completed",
        Damaged.FEW,
        List.of(der),
        file -> messages(folder.place(), name, PemFile.write(type, file)));
  }

  private List<String> messages(String place, String name, Content content) {
    MemoryFolder damagedSeed = MemoryFolder.of("/seed", seed.files());
    MemoryFolder damagedAuthority = MemoryFolder.of("/ca", authority.files());
    (place.equals("/ca") ? damagedAuthority : damagedSeed).files().put(name, content);
    damagedSeed.files().remove(name.equals("client-key.pem") ? "client.pem" : "x-k3s-m-1.pem");
    return complete(damagedSeed, damagedAuthority);
  }

  private List<String> complete(MemoryFolder in, MemoryFolder by) {
    List<String> messages = new ArrayList<>();
    new Issuance(
            in,
            new AuthorityFolder(by, passphrase()),
            new Issuance.Earlier(in, any -> Map.of()),
            TestSeed.at(TestAuthority.NOW),
            YEAR,
            (kind, line) -> messages.add(line))
        .complete(spec, profiles);
    return messages;
  }

  /** Returns a passphrase for the existing key; new keys are not encrypted. */
  private static Passphrase passphrase() {
    Passphrase existing = mock();
    when(existing.forExistingKey(any())).thenAnswer(asked -> SECRET.clone());
    return existing;
  }
}
