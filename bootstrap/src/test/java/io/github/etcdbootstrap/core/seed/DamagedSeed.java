package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.text.Damaged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads damaged copies of every file that `core.seed` reads. */
public final class DamagedSeed {
  private DamagedSeed() {}

  /**
   * @param root a folder that stands for the machine's root
   */
  public static List<Damaged> in(Path root) throws IOException {
    Path seed = Files.createDirectories(root.resolve("media/usb"));
    Files.writeString(seed.resolve("cluster.yml"), "");
    Files.createDirectories(root.resolve("etc"));
    return List.of(
        new Damaged(
            SeedPlaces.FILE,
            Damaged.SOME,
            file -> {
              Path setting = root.resolve(SeedPlaces.FILE.substring(1));
              Files.write(setting, file);
              return messages(root);
            },
            "seed: /media/usb\n",
            "# here\nseed: \"file:///media/usb\"\n"),
        new Damaged(
            SpareCards.FILE,
            Damaged.SOME,
            file -> {
              Files.write(seed.resolve(SpareCards.FILE), file);
              new SpareCards(OwnersFolder.at(seed.toString())).all();
              return List.of();
            },
            "# here\nspare-1 ssh-ed25519 AAAA 0123456789abcdef0123456789abcdef\n"),
        new Damaged(
            CardSettings.FILE,
            Damaged.SOME,
            file -> {
              Files.write(seed.resolve(CardSettings.FILE), file);
              new CardSettings(OwnersFolder.at(seed.toString())).all();
              return List.of();
            },
            "a: {address: \"10.0.0.1\", interface: \"eth0\", prefix: 24, dns: [\"9.9.9.9\"], keys:"
                + " []}\n"));
  }

  private static List<String> messages(Path root) {
    new SeedPlaces(root, new FakeShares().shares(), false).inFile();
    return List.of();
  }
}
