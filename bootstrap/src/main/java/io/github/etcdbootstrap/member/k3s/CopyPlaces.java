package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The places that store copies of volumes. A report names them by a member's address, or as
 * `elsewhere`.
 *
 * @param values returns the value of a key in the cluster
 */
record CopyPlaces(List<Member> members, Function<String, Optional<String>> values) {
  /**
   * The script `volume-store` notes there how many bytes deleted files take on a member, and the
   * first and the last time at which some of them expire.
   */
  static final String DELETED = "/etcd-bootstrap/volume-store/";

  String name(String store) {
    return store.equals("elsewhere")
        ? "your own store"
        : member(store).orElse(SafeText.text(store));
  }

  private Optional<String> member(String store) {
    return members.stream()
        .filter(member -> member.address().value().equals(store))
        .map(member -> member.name().value())
        .findFirst();
  }

  /** Says when a full member gets room back; empty for the owner's own store. */
  Optional<String> roomComesBack(String store) {
    return member(store).map(this::roomOn);
  }

  private String roomOn(String member) {
    String note = values.apply(DELETED + member).orElse("");
    if (!note.matches("[0-9]{1,15} [0-9]{1,11} [0-9]{1,11}")) {
      return "no space will be freed on %s by itself: delete something there, or give it a larger card"
          .formatted(member);
    }
    String[] numbers = note.split(" ");
    LocalDate first = day(numbers[1]);
    LocalDate last = day(numbers[2]);
    return "%s keeps deleted copies for 30 days, so that a thief cannot erase them: %s will be freed %s"
        .formatted(
            member,
            SafeText.mebibytesNeeded(Long.parseLong(numbers[0])),
            first.equals(last) ? "on " + first : "from " + first + " to " + last);
  }

  private static LocalDate day(String seconds) {
    return LocalDate.ofInstant(
        Instant.ofEpochSecond(Long.parseLong(seconds)), ZoneId.systemDefault());
  }
}
