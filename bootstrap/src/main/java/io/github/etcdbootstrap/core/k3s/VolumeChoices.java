package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.YamlFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owner's choices in `volumes.yml` for single volumes, by their claims, such as `home/photos`.
 *
 * @param large the volumes that may change by more than 1 GB a night
 * @param also the volumes that were made by hand, and are copied too
 * @param pauses the seconds for which the pods of a volume may be frozen
 */
public record VolumeChoices(List<String> large, List<String> also, Map<String, Integer> pauses) {
  public static final VolumeChoices NONE = new VolumeChoices(List.of(), List.of(), Map.of());

  /** Each pause has a key of its own, so that the owner can add one line for each volume. */
  public static final String PAUSE = "pause ";

  private static final int LONGEST_PAUSE = 3600;
  private static final String CLAIM = "[a-z0-9][a-z0-9.-]*/[a-z0-9][a-z0-9.-]*";

  /** Returns the keys that {@link #read} accepts in this file, and the form of those for pauses. */
  public static Set<String> keys(YamlFields fields) {
    return Stream.concat(Stream.of("large", "also", PAUSE + "NAMESPACE/CLAIM"), pauseKeys(fields))
        .collect(Collectors.toSet());
  }

  private static Stream<String> pauseKeys(YamlFields fields) {
    return fields.mapping().entries().keySet().stream().filter(key -> key.startsWith(PAUSE));
  }

  /** Reads the choices. What is wrong is left out, and noted in the fields. */
  public static VolumeChoices read(YamlFields fields) {
    Map<String, Integer> pauses = new TreeMap<>();
    for (String key : pauseKeys(fields).toList()) {
      String remedy = "write it like this: pause home/photos: 120";
      Optional<String> claim = claim(key.substring(PAUSE.length()).strip());
      if (claim.isEmpty()) {
        fields.problem(key, "does not name a claim with its namespace", remedy);
      } else {
        fields
            .value(key, VolumeChoices::seconds, "1 to " + LONGEST_PAUSE + " seconds", remedy)
            .ifPresent(seconds -> pauses.put(claim.get(), seconds));
      }
    }
    return new VolumeChoices(claims(fields, "large"), claims(fields, "also"), pauses);
  }

  private static Optional<Integer> seconds(String text) {
    return Optional.of(text.replaceFirst(" ?s$", ""))
        .filter(digits -> digits.matches("[0-9]{1,4}"))
        .map(Integer::valueOf)
        .filter(seconds -> seconds > 0 && seconds <= LONGEST_PAUSE);
  }

  /** A single claim needs no brackets, and a key without a value is an empty list. */
  private static List<String> claims(YamlFields fields, String key) {
    Optional<String> single = fields.rawText(key).flatMap(VolumeChoices::claim);
    if (single.isPresent() || fields.node(key).filter(node -> node.isEmpty()).isPresent()) {
      return single.stream().toList();
    }
    return fields.values(
        key, VolumeChoices::claim, "a claim with its namespace", "write it like [\"home/photos\"]");
  }

  private static Optional<String> claim(String text) {
    return Optional.of(text).filter(claim -> claim.matches(CLAIM));
  }

  /** Returns whether the nightly copies include this volume. */
  public boolean covers(LocalVolume volume) {
    return volume.isByHand() ? also.contains(volume.claim()) : !volume.claim().isEmpty();
  }

  /** Returns why the nightly copies leave out a volume. */
  public static String whyLeftOut(LocalVolume volume) {
    if (volume.claim().isEmpty()) {
      return "no claim uses it, so it is not copied";
    }
    return "it was made by hand, and `also` in volumes.yml does not list it";
  }
}
