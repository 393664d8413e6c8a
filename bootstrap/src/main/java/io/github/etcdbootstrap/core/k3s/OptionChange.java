package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.port.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The change of one server's options to those that the owner has typed for all.
 *
 * @param before the arguments of its service
 * @param kept those of them that stay although they were not typed
 */
public record OptionChange(List<K3sOption> before, List<K3sOption> kept, List<K3sOption> typed) {
  /**
   * Works out what stays: secrets, what this program sets, and what belongs to this Pi. A label, or
   * an option that cannot change, belongs to it unless all servers have the same. K3s' defaults are
   * neither added nor removed.
   *
   * @param common the options that the services of all servers have
   */
  public static OptionChange of(
      List<K3sOption> before, List<K3sOption> typed, List<K3sOption> common) {
    return of(before, typed, common, List.of());
  }

  /** Does the same for a server with these options in its files, which a default may override. */
  public static OptionChange of(
      List<K3sOption> before,
      List<K3sOption> typed,
      List<K3sOption> common,
      List<K3sOption> configured) {
    List<K3sOption> all = Stream.of(before, typed, configured).flatMap(List::stream).toList();
    List<K3sOption> wanted =
        typed.stream().filter(option -> before.contains(option) || !option.isDefault(all)).toList();
    Predicate<K3sOption> isReplaced =
        old -> old.isLabel() ? wanted.contains(old) : wanted.stream().anyMatch(old::setsTheSameAs);
    Predicate<K3sOption> stays =
        old ->
            old.isSecret()
                || InstallLine.isSetByProgram(old.argument())
                || old.isIndividual()
                || old.isDefault(all)
                || (old.isLabel() || old.whyFixed().isPresent()) && !common.contains(old);
    return new OptionChange(
        before, before.stream().filter(stays.and(isReplaced.negate())).toList(), wanted);
  }

  public List<K3sOption> after() {
    return Stream.concat(kept.stream(), typed.stream()).toList();
  }

  public List<K3sOption> added() {
    return without(typed, before);
  }

  public List<K3sOption> removed() {
    return without(before, after());
  }

  public boolean isEmpty() {
    return added().isEmpty() && removed().isEmpty();
  }

  private static List<K3sOption> without(List<K3sOption> options, List<K3sOption> others) {
    return options.stream().filter(option -> !others.contains(option)).toList();
  }

  /** Returns a refusal for each part of the change that a running cluster does not bear. */
  public List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    for (K3sOption old : removed()) {
      boolean isChanged = added().stream().anyMatch(old::setsTheSameAs);
      String what = isChanged ? "changes " : "leaves out ";
      String remedy = old.isSecret() ? "leave it out: it stays as it is" : "keep it there: " + old;
      refusal(what, old, remedy).ifPresent(refusals::add);
    }
    for (K3sOption option : added()) {
      if (removed().stream().noneMatch(option::setsTheSameAs)) {
        refusal("adds ", option, "leave it out").ifPresent(refusals::add);
      }
    }
    return refusals;
  }

  private static Optional<Refusal> refusal(String what, K3sOption option, String remedy) {
    String reason = "--k3s-extra-args %s%s, which cannot change in a running cluster: %s";
    return option
        .whyFixed()
        .map(why -> Refusal.stands(reason.formatted(what, option, why), remedy));
  }
}
