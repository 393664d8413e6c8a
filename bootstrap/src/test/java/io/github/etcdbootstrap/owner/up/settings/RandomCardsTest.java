package io.github.etcdbootstrap.owner.up.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Builds old cards at random, and checks that all on them is back or was named, and that only root
 * can read what only root could. `-Dcards.seed=N` and `-Dcards.count=N` try others.
 */
@Tag(TestClasses.EXTENDED)
class RandomCardsTest extends OnFolderPi {
  private static final List<String> PLACES =
      List.of(
          "etc",
          "opt",
          "srv",
          "root",
          "usr/local/bin",
          "var/lib",
          "etc/ssh",
          "etc/iscsi",
          "etc/periodic/daily",
          "srv/server",
          "srv/agent/etc",
          "var/lib/rancher/k3s/agent",
          "var/lib/rancher/k3s/server/static");

  /** Names that resemble those of Alpine, K3s or this program. */
  private static final List<String> SIMILAR_NAMES =
      List.of(
          "etcd-offsite",
          "k3s-prune.sh",
          "k3s-needs.sh",
          "server",
          "db",
          "tls",
          "static",
          "token",
          "own.yaml",
          "logrotate-own",
          "host_list",
          ".own_history");

  /** Formats for printf, which can also write bytes that are not UTF-8. */
  private static final List<String> NAMES =
      List.of(
          "a",
          "A",
          "b.conf",
          "two words",
          "ends ",
          " begins",
          "-n",
          "$(x)",
          "it\\047s",
          "q\"",
          "*",
          "x\\\\n",
          "gr\\303\\274n",
          "\\377",
          "line\\nbreak",
          "tab\\t",
          "cr\\r",
          ".hidden",
          ".DS_Store",
          "a.new",
          "#1",
          "a: b",
          "authorized_keys",
          "n".repeat(250));

  private static final List<String> FILE_MODES =
      List.of("644", "600", "640", "400", "755", "4750", "604");
  private static final List<String> FOLDER_MODES = List.of("755", "700", "750", "711", "1777");
  private static final List<Integer> SIZES =
      List.of(0, 1, 20, 20, 300, 300, 70_000, 1 << 20, (1 << 20) + 1);

  /** Prints each path with its type, mode, and content or target. */
  private static final String DESCRIBE =
      """
      find etc opt srv root usr var -print0 | while IFS= read -r -d '' path; do
        if [ -L "$path" ]; then what="link 777 $(readlink "$path" | md5sum)"
        elif [ -d "$path" ]; then what="folder $(stat -c %a "$path") -"
        elif [ -f "$path" ]; then what="file $(stat -c %a "$path") $(md5sum <"$path")"
        else what="other 0 -"; fi
        printf '%s|/%s|\\n' "$what" "$(printf %s "$path" | tr '\\n\\r' '\\1\\2')"
      done
      """;

  static LongStream seeds() {
    long first = Long.getLong("cards.seed", 1);
    return LongStream.range(first, first + Long.getLong("cards.count", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allIsBackOrNamedAndNoSecretIsExposed(long seed) throws IOException {
    pi.shell("mkdir -p " + String.join(" ", PLACES));
    Map<String, String> fresh = describe();
    build(new Random(seed));
    Map<String, String> old = describe();
    String atFetch = owner.up();
    String named = pi.shell("cat ../seed/pi-settings/*/current/not-kept || true");
    pi.calls.clear();
    assertThat(owner.up()).doesNotContain("would lack");
    assertThat(pi.calls).hasSize(1);
    Files.delete(owner.copy("fingerprint"));
    assertThat(owner.plan()).noneMatch(line -> line.contains("fetch your settings"));

    String said = owner.upWithNewCard();

    Map<String, String> now = describe();
    assertThat(atFetch.contains("would lack")).isEqualTo(!named.isEmpty());
    assertThat(OwnersRuns.back(said)).as(said).isNotEmpty();
    old.forEach(
        (path, what) -> {
          boolean isChange = !what.equals(fresh.get(path)) && !path.endsWith("host_ed25519_key");
          if (isChange && !what.equals(now.get(path)) && !isOnlyNamedInside(path, old, now)) {
            assertThat(above(path))
                .as("%s (%s) is not back, so it is named in:\n%s", path, what, named)
                .anyMatch(at -> ("\n" + named).contains("\n" + SettingsText.safe(at) + ": "));
          }
          if (what.startsWith("file") && now.containsKey(path) && !isPublic(path, old)) {
            assertThat(isPublic(path, now) && !fresh.containsKey(path))
                .as("others can read " + path)
                .isFalse();
          }
          if (path.matches("/etc/ssh/.*|.*/authorized_keys(/.*)?") && !fresh.containsKey(path)) {
            assertThat(now).doesNotContainKey(path);
          }
        });
  }

  /** A folder needs no word of its own if it is missing only with all that is in it. */
  private static boolean isOnlyNamedInside(
      String path, Map<String, String> old, Map<String, String> now) {
    return !now.containsKey(path)
        && old.keySet().stream().anyMatch(other -> other.startsWith(path + "/"));
  }

  private static Stream<String> above(String path) {
    return Stream.iterate(path, at -> !at.isEmpty(), at -> at.substring(0, at.lastIndexOf('/')));
  }

  private static boolean isPublic(String file, Map<String, String> card) {
    return above(file)
        .allMatch(
            at ->
                (Integer.parseInt(card.get(at).split(" ")[1], 8) & (at.equals(file) ? 4 : 1)) != 0);
  }

  private Map<String, String> describe() {
    Map<String, String> paths = new TreeMap<>();
    for (String line : pi.shell(DESCRIBE).split("\n")) {
      int bar = line.indexOf('|');
      paths.put(
          line.substring(bar + 1, line.length() - 1).replace('\2', '\r'), line.substring(0, bar));
    }
    return paths;
  }

  private void build(Random random) throws IOException {
    List<String> folders = new ArrayList<>(PLACES);
    List<String> all =
        new ArrayList<>(List.of("etc/motd", "etc/ssh/ssh_host_ed25519_key", "opt/none"));
    List<String> listed = new ArrayList<>(List.of("/etc/motd"));
    StringBuilder script =
        new StringBuilder(
            "echo mine >>etc/motd; chmod %s srv\n".formatted(pick(random, FOLDER_MODES)));
    listed.add("/srv");
    for (int count = 0; count < 45; count++) {
      String path =
          pick(random, folders)
              + "/"
              + pick(random, random.nextInt(3) == 0 ? SIMILAR_NAMES : NAMES);
      if (all.contains(path) || path.length() > 900) {
        continue;
      }
      script.append("path=%s\n".formatted(printed(path)));
      int kind = random.nextInt(20);
      if (kind < 6) {
        script.append(
            "mkdir \"$path\"; chmod %s \"$path\"\n".formatted(pick(random, FOLDER_MODES)));
        folders.add(path);
        folders.add(path);
      } else if (kind < 10) {
        String top = random.nextBoolean() ? "/" : "../".repeat(path.split("/").length - 1);
        String target = random.nextInt(10) == 0 ? path : pick(random, all);
        script.append("ln -s %s \"$path\"\n".formatted(printed(top + target)));
      } else if (kind == 10) {
        script.append("mkfifo \"$path\"\n");
      } else {
        script.append(
            "yes %d | head -c %d >\"$path\"; chmod %s \"$path\"\n"
                .formatted(count, pick(random, SIZES), pick(random, FILE_MODES)));
      }
      all.add(path);
      if (random.nextInt(3) == 0 && !path.matches(".*[\\\\\"*].*")) {
        listed.add("\"/" + path + "\"");
      }
    }
    pi.shell(script.toString());
    owner.list(listed.toArray(String[]::new));
  }

  private static String printed(String format) {
    return "\"$(printf -- '%s')\"".formatted(format);
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
