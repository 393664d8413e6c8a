package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The hosts whose cards this machine began to erase, and which have not booted from them since. A
 * file in the seed has their addresses.
 */
public record ErasedCards(Folder seed) {
  private static final String FILE = SeedFile.ERASED_CARDS.fileName();

  /** Notes that the cards of these hosts are about to be erased. */
  public void add(List<ReachedHost> hosts) {
    change(hosts, Set::add);
  }

  /** Notes that these hosts have booted from their cards. */
  public void remove(List<ReachedHost> hosts) {
    change(hosts, Set::remove);
  }

  private void change(List<ReachedHost> hosts, BiConsumer<Set<String>, String> change) {
    Set<String> all = all();
    hosts.forEach(host -> change.accept(all, host.destination().host()));
    if (all.equals(all())) {
      return;
    } else if (all.isEmpty()) {
      seed.remove(FILE);
      return;
    }
    seed.make(Folder.Access.ALL);
    seed.replace(FILE, Content.of(String.join("\n", all) + "\n"), Folder.Access.ALL);
  }

  private Set<String> all() {
    return seed.read(FILE)
        .map(text -> text.text().lines().collect(Collectors.toCollection(TreeSet::new)))
        .orElseGet(TreeSet::new);
  }

  /** Explains for each missing host whether it was being installed. */
  public HostSurvey explained(HostSurvey survey) {
    return new HostSurvey(survey.hosts(), survey.missing().stream().map(this::explained).toList());
  }

  /**
   * Explains why a host may be missing: if it loses power while its card is erased, it cannot boot
   * again.
   */
  public HostSurvey.Missing explained(HostSurvey.Missing missing) {
    return all().contains(missing.destination().host())
        ? new HostSurvey.Missing(
            missing.destination(),
            new Problem(
                missing.problem().cause() + "; Alpine was being installed on its card",
                Remedy.when(
                    "if it is on, ",
                    "wait and run the same command again; if it lost power, erase its card, and prepare it again with `%s`",
                    Remedy.owners("card"))))
        : missing;
  }
}
