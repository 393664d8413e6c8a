package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.VolumeChoices;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owner's settings for the copies of K3s' volumes. They are in a file beside `cluster.yml`,
 * because programs on older cards refuse an inventory with keys that they do not know.
 */
public record VolumeSettings(Copies copies, VolumeChoices choices) {
  /** The settings of an owner who has not decided yet. */
  public static final VolumeSettings DEFAULT = new VolumeSettings(Copies.ON, VolumeChoices.NONE);

  /** The place of the copies. */
  public enum Copies {
    /** Other Pis of the cluster, and the owner's own place if there is one. */
    ON,
    /** No copies are made. Those that exist stay. */
    OFF,
    /** The owner's own place alone. */
    ELSEWHERE;

    public static final String WORDS = "on, off or elsewhere";

    /** Reads one of {@link #WORDS}. */
    public static Optional<Copies> read(String text) {
      return Stream.of(values())
          .filter(copies -> copies.toString().equalsIgnoreCase(text))
          .findFirst();
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Returns the settings; empty if the owner has not decided yet.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if the file has another form
   */
  public static Optional<VolumeSettings> in(SmallFiles seed) {
    return seed.read(Seed.VOLUMES).map(file -> read(seed.nameOf(Seed.VOLUMES), file));
  }

  /** Returns the settings, or {@link #DEFAULT}. */
  public static VolumeSettings orDefault(SmallFiles seed) {
    return in(seed).orElse(DEFAULT);
  }

  /** Returns whether the nightly copies include this volume while they are on. */
  public boolean covers(LocalVolume volume) {
    return choices.covers(volume);
  }

  private static VolumeSettings read(String name, Content file) {
    YamlFields fields = new YamlFields(name, YamlReader.readMapping(name, file.bytes()));
    Set<String> keys = new HashSet<>(VolumeChoices.keys(fields));
    keys.add("copies");
    fields.allowOnly(keys);
    fields.required("copies", "write copies: on");
    Optional<Copies> copies =
        fields.value("copies", Copies::read, Copies.WORDS, "write " + Copies.WORDS);
    VolumeChoices choices = VolumeChoices.read(fields);
    fields.throwIfBad();
    return new VolumeSettings(copies.orElseThrow(), choices);
  }

  /**
   * Returns whether the owner has not decided yet, and could have copies on other members.
   *
   * @param members the number of members
   */
  public static boolean isOpen(SmallFiles seed, int members) {
    return members > 1 && in(seed).isEmpty();
  }

  /** Saves the owner's decision. Other settings in the file stay. */
  public static void save(Folder seed, Copies copies) {
    VolumeChoices choices = orDefault(seed).choices();
    StringBuilder text =
        new StringBuilder(
            """
            # Copies of K3s' volumes every night: on, off or elsewhere.
            copies: %s
            # Claims that may change by more than 1 GB a night, such as "home/photos".
            large: [%s]
            """
                .formatted(copies, quoted(choices.large())));
    if (!choices.also().isEmpty()) {
      text.append("also: [%s]\n".formatted(quoted(choices.also())));
    }
    choices
        .pauses()
        .forEach(
            (claim, seconds) -> text.append(VolumeChoices.PAUSE + claim + ": " + seconds + "\n"));
    seed.update(Seed.VOLUMES, Content.of(text.toString()), Folder.Access.ALL);
  }

  private static String quoted(List<String> claims) {
    return claims.stream().map(YamlString::of).collect(Collectors.joining(", "));
  }
}
