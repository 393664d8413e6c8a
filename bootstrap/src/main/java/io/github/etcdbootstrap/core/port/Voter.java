package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member that a restore has to account for, with or without a line in cluster.yml.
 *
 * @param name any text, if the member was added by hand
 * @param address empty if it is not known
 */
public record Voter(String name, Optional<IpAddress> address) {
  public static Voter of(Member member) {
    return new Voter(member.name().value(), Optional.of(member.address()));
  }

  /**
   * Returns the members that have run in this cluster, are not known to have left, and are not
   * among the given ones. A removal by another member leaves no mark, so they count in no majority.
   */
  public static List<Voter> onlyInRecords(
      Optional<Birth> birth, List<Mark> marks, List<Voter> known) {
    if (birth.isEmpty()) {
      return List.of();
    }
    Map<EtcdId, String> names = new HashMap<>();
    birth.get().founders().forEach(founder -> names.put(founder.id(), founder.name().value()));
    for (Mark mark : marks) {
      if (mark.state() == Mark.State.STARTED && mark.belongsTo(birth.get())) {
        names.put(mark.id().orElseThrow(), mark.name());
      }
    }
    marks.stream()
        .filter(mark -> mark.state() == Mark.State.LEFT)
        .forEach(mark -> names.remove(mark.id().orElseThrow()));
    return names.values().stream()
        .filter(name -> !names(known).contains(name))
        .distinct()
        .sorted()
        .map(name -> new Voter(SafeText.text(name), Optional.empty()))
        .toList();
  }

  public static List<String> names(List<Voter> voters) {
    return voters.stream().map(Voter::name).distinct().toList();
  }

  /** Returns whether the owner means this member by a name, an address or a login. */
  public boolean isCalled(String typed) {
    String host = typed.replaceFirst(".*@", "");
    return name.equals(typed)
        || Parse.of(MemberName::new, name).filter(own -> own.matchesHostname(host)).isPresent()
        || address.filter(own -> own.value().equals(host)).isPresent();
  }

  /** Returns the line that it would have in cluster.yml. */
  public String line() {
    return name + ": " + address.map(IpAddress::value).orElse("ADDRESS");
  }

  /** Returns what a restore says about a member that is {@link #onlyInRecords}. */
  public String formerMemberNote() {
    return name
        + " was a member once, and is not in cluster.yml. Unless it was removed, it still has the old data: never start its etcd again.";
  }

  /** Refuses to restore beside members that run, and that the restore would not stop. */
  public static Refusal runningWithoutLine(List<Voter> running) {
    List<Remedy> remedies = new ArrayList<>();
    running.forEach(
        voter -> remedies.add(Remedy.of("put this line back into cluster.yml: " + voter.line())));
    remedies.add(Remedy.of("then run the same command again"));
    return Refusal.stands(
        "etcd still runs on %s, which cluster.yml lacks, and would continue with the old data"
            .formatted(Enumeration.and(names(running))),
        List.of(),
        remedies);
  }
}
