package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.YamlFields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A record of how far a member ID has come: a small file called `NAME-MEMBERID.STATE`. Marks are
 * never changed, and each is about one ID only.
 *
 * @param id empty for {@link State#FOUND}
 * @param details empty if the file cannot be read. The mark then counts against a first start, and
 *     belongs to no card.
 */
public record Mark(String name, Optional<EtcdId> id, State state, Optional<Details> details) {
  /** The card ID in marks that were made from observations, not by the member itself. */
  public static final String UNKNOWN_CARD = "unknown";

  private static final Pattern FILE = Pattern.compile("([^.].*)-([^-.]*)\\.([^.]+)");

  /** The states of an ID, in the order in which they follow each other. FOUND has no ID. */
  public enum State {
    FOUND,
    INTENDED,
    MET,
    STARTED,
    LEFT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The content of a mark.
   *
   * @param token the token of the birth it belongs to
   * @param installId the ID of the card that wrote it, or `unknown`
   * @param when the time in ISO 8601, for people. A host whose clock shows an earlier time is told
   *     that its clock is wrong.
   */
  public record Details(String token, EtcdId clusterId, String installId, String when) {}

  public static Mark of(String name, EtcdId id, State state, Details details) {
    return new Mark(name, Optional.of(id), state, Optional.of(details));
  }

  public Mark withState(State other) {
    return new Mark(name, id, other, details);
  }

  public String fileName() {
    return name + "-" + id.map(EtcdId::toString).orElse("unknown") + "." + state;
  }

  /**
   * Returns whether one of the marks has the same file name. That is enough, because marks are
   * never changed.
   */
  public boolean isAmong(List<Mark> marks) {
    return marks.stream().anyMatch(m -> m.fileName().equals(fileName()));
  }

  public static String fileName(String name, EtcdId id, State state) {
    return name + "-" + id + "." + state;
  }

  public boolean isOf(EtcdId member) {
    return id.filter(member::equals).isPresent();
  }

  public static boolean isFileName(String name) {
    return read(name, Content.of("")).isPresent();
  }

  public boolean isOfToken(String token) {
    return details.filter(d -> d.token().equals(token)).isPresent();
  }

  /**
   * Returns whether the mark has the birth's token. A mark that cannot be read belongs to the birth
   * if its ID does.
   */
  public boolean belongsTo(Birth birth) {
    return isOfToken(birth.token()) || details.isEmpty() && id.flatMap(birth::founder).isPresent();
  }

  public boolean isWrittenBy(String installId) {
    return details.filter(d -> d.installId().equals(installId)).isPresent();
  }

  public Content toContent() {
    Details d = details.orElseThrow();
    return Content.of(
        "token: \"%s\"\ncluster-id: \"%s\"\nmember-id: \"%s\"\ninstall-id: \"%s\"\nwhen: \"%s\"\n"
            .formatted(d.token(), d.clusterId(), id.orElseThrow(), d.installId(), d.when()));
  }

  /** Returns the marks among these files. Other files are recognised by their names. */
  public static List<Mark> all(Map<String, Content> files) {
    return files.entrySet().stream()
        .flatMap(file -> read(file.getKey(), file.getValue()).stream())
        .toList();
  }

  /** Returns the mark in a file. A file that cannot be read still counts as a mark. */
  public static Optional<Mark> of(String fileName, Optional<Content> content) {
    return read(fileName, content.orElse(Content.of("")));
  }

  /** Returns the mark in a file; empty if the file's name is not that of a mark. */
  public static Optional<Mark> read(String fileName, Content content) {
    Matcher file = FILE.matcher(fileName);
    if (!file.matches()) {
      return Optional.empty();
    }
    try {
      State state = State.valueOf(file.group(3).toUpperCase(Locale.ROOT));
      if (state == State.FOUND) {
        return Optional.of(new Mark(file.group(1), Optional.empty(), state, Optional.empty()));
      }
      EtcdId id = EtcdId.parse(file.group(2));
      Optional<Details> details = details(fileName, id, content);
      return Optional.of(new Mark(file.group(1), Optional.of(id), state, details));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<Details> details(String source, EtcdId id, Content content) {
    try {
      YamlFields fields = new YamlFields(source, content.text());
      if (!content.text().endsWith("\n")
          || !EtcdId.parse(fields.string("member-id").orElseThrow()).equals(id)) {
        return Optional.empty();
      }
      return Optional.of(
          new Details(
              fields.string("token").orElseThrow(),
              EtcdId.parse(fields.string("cluster-id").orElseThrow()),
              fields.string("install-id").orElseThrow(),
              fields.string("when").orElseThrow()));
    } catch (BadInput | IllegalArgumentException | NoSuchElementException e) {
      return Optional.empty();
    }
  }
}
