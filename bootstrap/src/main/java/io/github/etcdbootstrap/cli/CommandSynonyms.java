package io.github.etcdbootstrap.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The words that people know from other programs, and the commands that they mean here. */
final class CommandSynonyms {
  private static final String NO_GROUP = "-";

  /**
   * Each row has a command, its purpose, the groups beside which a verb means this command, and the
   * verbs. A last word in capitals stands for an argument, and decides between rows with the same
   * verb.
   */
  private static final String TABLE =
      """
      --version | see this program's version | - | version
      status | see the Pis, etcd and K3s | - host cluster k3s etcd status | status state list ls \
      ps info show get describe health check doctor top nodes hosts pis members
      status --watch | keep an eye on the cluster | - host cluster | watch monitor dashboard
      up | set up or repair the cluster | - host cluster etcd | up init create new setup start \
      bootstrap deploy provision repair fix heal sync run
      up --plan | see what would change | - cluster | diff preview dry-run plan
      up --k3s | install K3s | - cluster k3s | install server
      up USER@ADDRESS | add a Pi as a member | - host cluster etcd | add join
      up --agent USER@ADDRESS | add a Pi that only runs pods | - k3s agent | agent worker add join
      up --k3s --k3s-channel stable | upgrade K3s | k3s | update upgrade
      up --etcd VERSION | upgrade etcd | etcd | update upgrade
      up --alert | get a message when a Pi fails | - | alert alerts notify
      host update | update Alpine on the Pis | - host cluster agent | update upgrade patch
      host reboot | restart the Pis | - host cluster k3s etcd agent | reboot restart
      cluster shutdown | switch off all Pis | - cluster | shutdown stop down halt poweroff off
      host shutdown HOST | drain a Pi and switch it off | - host cluster agent | shutdown stop \
      down halt poweroff off drain cordon
      host replace-card HOST | give a Pi a new card | - host card agent | replace-card replace swap
      cluster destroy | delete K3s, etcd and their data on all Pis | cluster k3s | destroy delete \
      remove rm reset uninstall teardown
      cluster destroy | delete K3s, etcd and their data on all Pis | - | destroy reset uninstall \
      teardown
      host remove HOST | take a Pi out for good | - host cluster agent | remove delete del rm \
      destroy reset uninstall leave
      cluster restore | go back to a snapshot | - cluster snapshot etcd | restore recover rollback
      cluster defrag | shrink etcd's databases | - cluster etcd | defrag defragment compact shrink
      cluster lock-out | make stolen keys useless | - host cluster certs | lock-out lockout revoke
      snapshot save | back up the cluster (for its volumes, see `volume copy`) | - cluster etcd \
      k3s | backup snapshot save dump export
      snapshot save | back up the cluster | snapshot | save create take make new now run
      snapshot list | see the snapshots | snapshot | list ls show get status
      snapshot list | see the snapshots | - | snapshots backups
      snapshot check | check a snapshot | snapshot | check verify test inspect info
      volume list | see the copies of volumes | volume | list ls show get describe status info
      volume list | see the copies of volumes | - | volumes pv pvc
      volume copy | copy volumes now | volume | copy cp backup save snapshot
      volume copy | copy volumes now | - | copy
      volume restore NAMESPACE/CLAIM | bring back a volume | volume | restore recover rollback
      certs check | see the certificates | certs | check list ls show get status verify info \
      check-expiration
      certs check | see the certificates | - | certificates
      certs renew | renew the certificates | - certs | renew update refresh regenerate
      certs rotate | replace the CA | - certs | rotate rotate-ca
      seed init | create a seed | seed certs | init create new make generate
      card NAME=ADDRESS | prepare a card | - card | flash burn write image prepare
      report | collect the errors in the Pis' logs | - host cluster k3s etcd | logs log debug \
      diagnose support
      lab | try a cluster on this machine | - | demo test try sandbox
      """;

  /** The other names of each group. */
  private static final Map<String, String> GROUPS =
      Map.of(
          "host",
              "hosts node nodes pi pis member members server servers machine machines os alpine",
          "agent", "agents worker workers",
          "cluster", "all",
          "volume", "volumes vol pv pvc",
          "snapshot", "snapshots snap backup backups etcd-snapshot",
          "certs", "cert certificate certificates",
          "card", "cards sd");

  static final List<Row> ROWS = TABLE.lines().map(Row::of).toList();

  private CommandSynonyms() {}

  /** A command with the words that mean it. */
  record Row(List<String> command, String purpose, List<String> groups, List<String> verbs) {
    private static Row of(String line) {
      String[] cells = line.split(" \\| ");
      return new Row(words(cells[0]), cells[1], words(cells[2]), words(cells[3]));
    }

    private boolean takesArgument() {
      return Character.isUpperCase(command.get(command.size() - 1).charAt(0));
    }

    /** Returns false for a word that the parser would take for a host, though it is none. */
    private boolean accepts(String word) {
      return switch (command.get(0)) {
        case "up" ->
            takesArgument() && !word.matches("[/.~].*")
                || word.matches("[^/]+@[^/]+|(\\d+\\.){3}\\d+");
        case "card" -> word.contains("=");
        default -> true;
      };
    }

    /** Returns the command with the words that followed the guess. */
    private Meaning with(List<String> typed, List<String> rest) {
      if (!rest.stream().takeWhile(word -> !TypedLine.isOption(word)).allMatch(this::accepts)) {
        return new Meaning(String.join(" ", typed), purpose, List.of(command.get(0), "--help"));
      }
      List<String> words = new ArrayList<>(command);
      if (takesArgument() && startsWithArgument(rest)) {
        words.remove(words.size() - 1);
      }
      // An answer that was given in advance was meant for another command.
      rest.stream().filter(word -> !word.matches("--yes|-y")).forEach(words::add);
      return new Meaning(String.join(" ", typed), purpose, words);
    }
  }

  /**
   * @param typed the words that were guessed
   * @param words the whole line that they mean
   */
  record Meaning(String typed, String purpose, List<String> words) {}

  /** Returns what the first two words of a line mean, in either order. */
  static Optional<Meaning> ofPair(List<String> words) {
    if (words.size() < 2) {
      return Optional.empty();
    }
    return find(group(words.get(0)), words.get(1), words, 2)
        .or(() -> find(group(words.get(1)), words.get(0), words, 2));
  }

  /** Returns what the first word of a line means by itself. */
  static Optional<Meaning> ofWord(List<String> words) {
    return find(NO_GROUP, words.get(0), words, 1);
  }

  /** Returns the group that a word names; the word itself if it is no other name of one. */
  static String group(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return GROUPS.keySet().stream()
        .filter(group -> words(GROUPS.get(group)).contains(lower))
        .findFirst()
        .orElse(lower);
  }

  /** Returns the verbs that mean a command by themselves. */
  static Stream<String> verbs() {
    return ROWS.stream()
        .filter(row -> row.groups.contains(NO_GROUP))
        .flatMap(row -> row.verbs.stream());
  }

  private static Optional<Meaning> find(String group, String verb, List<String> words, int used) {
    List<String> rest = words.subList(used, words.size());
    List<Row> rows =
        ROWS.stream()
            .filter(row -> row.groups.contains(group))
            .filter(row -> row.verbs.contains(verb.toLowerCase(Locale.ROOT)))
            .toList();
    return rows.stream()
        .filter(row -> row.takesArgument() == startsWithArgument(rest))
        .findFirst()
        .or(() -> rows.stream().findFirst())
        .map(row -> row.with(words.subList(0, used), rest));
  }

  private static boolean startsWithArgument(List<String> words) {
    return !words.isEmpty() && !TypedLine.isOption(words.get(0));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }
}
