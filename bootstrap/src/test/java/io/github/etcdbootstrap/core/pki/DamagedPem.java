package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.text.Damaged;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * A host's PEM files, of which one at a time is damaged: its text, or the bytes inside its base64.
 */
public final class DamagedPem {
  private DamagedPem() {}

  /**
   * @param depth whether signatures are checked too, which takes a millisecond each
   */
  public static List<Damaged> all(Certificates.Depth depth) {
    TestSeed seed = TestSeed.good(TestAuthority.named("ca"));
    List<Damaged> all = new ArrayList<>(DamagedIssuance.all());
    for (String name : List.of("ca.pem", "client.pem", "client-key.pem")) {
      Content good = seed.files.get(name);
      all.add(
          new Damaged(
              name, Damaged.MANY / 6, file -> messages(seed, depth, name, file), good.text()));
      String text = good.text();
      String type = text.substring("-----BEGIN ".length(), text.indexOf("-----\n"));
      byte[] der = Base64.getMimeDecoder().decode(text.replaceAll("-----.*-----", ""));
      all.add(
          new Damaged(
              name + "'s DER",
              Damaged.MANY / 6,
              List.of(der),
              file -> messages(seed, depth, name, TestAuthority.write(type, file).getBytes())));
    }
    return all;
  }

  /** Returns the undamaged PEM files of the host x-k3s-m-1. */
  public static Map<String, Content> good() {
    return TestSeed.good(TestAuthority.named("ca")).files;
  }

  private static List<String> messages(
      TestSeed seed, Certificates.Depth depth, String name, byte[] file) {
    Content good = seed.files.put(name, Content.of(file));
    try {
      Certificates.Verdict verdict =
          new CertificateCheck(seed, TestSeed.at(TestAuthority.NOW))
              .check(TestSeed.config(), depth);
      List<String> messages = new ArrayList<>(Spelled.texts(verdict.warnings()));
      verdict
          .problems()
          .forEach(p -> messages.addAll(List.of(p.cause(), Spelled.text(p.remedy()))));
      new PemFile("server certificate", Content.of(file)).covers("a");
      new PemFile("server certificate", Content.of(file)).isEcdsa();
      TlsIdentities.read(seed, "client.pem");
      return messages;
    } finally {
      seed.files.put(name, good);
    }
  }
}
