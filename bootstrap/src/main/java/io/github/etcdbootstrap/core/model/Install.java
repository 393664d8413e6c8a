package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The identity of an SD card: `install.yml`.
 *
 * @param id a random ID that is made once for each card
 * @param member the member that this card belongs to
 * @param disk the card's serial number, or {@link #UNKNOWN_DISK}, which matches any disk
 */
public record Install(String id, String member, String disk) {
  public static final String UNKNOWN_DISK = "unknown";

  public boolean isOnDisk(String serial) {
    return isSameDisk(disk, serial);
  }

  /** Compares two serial numbers. An unknown one matches any other. */
  public static boolean isSameDisk(String serial, String other) {
    return serial.equals(UNKNOWN_DISK) || other.equals(UNKNOWN_DISK) || serial.equals(other);
  }

  public Content toContent() {
    return Content.of(
        """
        # This card, as etcd-bootstrap knows it. After writing an old image to a card that ran,
        # delete this file and the content of the data folder before it boots.
        install-id: %s
        member: %s
        disk: %s
        """
            .formatted(YamlString.of(id), YamlString.of(member), YamlString.of(disk)));
  }

  /**
   * Reads a file that {@link #toContent} has written.
   *
   * @throws BadInput if it contains anything else
   */
  public static Install read(String source, Content content) {
    YamlFields fields = new YamlFields(source, content.text());
    String id = word(fields, "install-id", "an ID", text -> text.matches("[0-9A-Za-z-]{1,64}"));
    String member = word(fields, "member", "a member's name", Install::isMemberName);
    String disk = word(fields, "disk", "a word", any -> true);
    fields.throwIfBad();
    return new Install(id, member, disk);
  }

  private static boolean isMemberName(String text) {
    return Parse.of(MemberName::new, text).filter(name -> name.value().equals(text)).isPresent();
  }

  private static String word(
      YamlFields fields, String key, String expected, Predicate<String> form) {
    String remedy = "if this card never ran etcd, delete the file; otherwise restore it";
    return fields.required(key, remedy)
        ? fields.value(key, text -> Optional.of(text).filter(form), expected, remedy).orElse("")
        : "";
  }
}
