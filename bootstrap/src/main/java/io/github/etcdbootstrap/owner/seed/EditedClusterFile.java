package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SavedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes one thing in the owner's `cluster.yml` and keeps everything else as the owner wrote it.
 * Where that is not possible, the owner is told what to write.
 *
 * @param file its name in messages
 */
public record EditedClusterFile(String file, Content old) {
  private static final String BY_HAND = "write this line there yourself: ";

  /**
   * Returns the file with one more member after the last one, written in the same style.
   *
   * @param member its name and address
   * @throws BadInput if there would be too many members, or the owner has to write the line
   */
  public Content with(Map.Entry<String, String> member) {
    ClusterSpec before = ClusterFile.read(file, old);
    Member last = before.members().get(before.members().size() - 1);
    List<Member> wanted = new ArrayList<>(before.members());
    wanted.add(new Member(new MemberName(member.getKey()), new IpAddress(member.getValue())));
    String name = "[\"']?" + Pattern.quote(last.name().value()) + "[\"']?[ \t]*:";
    String added = member.getKey() + ": \"" + member.getValue() + "\"";
    String plain = Matcher.quoteReplacement(added);
    // A member on a line of its own, or one of several between braces.
    Pattern line = Pattern.compile("(?im)^([ \t]+)" + name + ".*$");
    Pattern inBraces = Pattern.compile("(?i)([{,\\s]" + name + "\\s*[^\\s,}]+)(\\s*})");
    return edited(
        text ->
            inBraces.matcher(text).find()
                ? inBraces.matcher(text).replaceFirst("$1, " + plain + "$2")
                : line.matcher(text).replaceFirst("$0\n$1" + plain),
        text -> ClusterFile.read(file, text).members().equals(wanted),
        new BadInput(
            file
                + ": "
                + member.getKey()
                + " could not be added to the members, since this program cannot edit the layout of this file",
            BY_HAND + added));
  }

  /**
   * Returns the file without this member.
   *
   * @throws BadInput if the owner has to delete the line
   */
  public Content without(MemberName member) {
    List<Member> wanted = new ArrayList<>(ClusterFile.read(file, old).members());
    wanted.removeIf(other -> other.name().equals(member));
    String name = "[\"']?" + Pattern.quote(member.value()) + "[\"']?[ \t]*:";
    // A member on a line of its own, or one of several between braces.
    Pattern line = Pattern.compile("(?im)^[ \t]+" + name + ".*(\\R|\\z)");
    Pattern first = Pattern.compile("(?i)(\\{\\s*)" + name + "\\s*[^\\s,}]+\\s*,\\s*");
    Pattern later = Pattern.compile("(?i),\\s*" + name + "\\s*[^\\s,}]+");
    return edited(
        text -> {
          String rest = later.matcher(first.matcher(text).replaceFirst("$1")).replaceFirst("");
          return rest.equals(text) ? line.matcher(text).replaceFirst("") : rest;
        },
        text -> ClusterFile.read(file, text).members().equals(wanted),
        new BadInput(
            file
                + ": "
                + member
                + " could not be removed from the members, since this program cannot edit the layout of this file",
            "delete its line there yourself"));
  }

  /**
   * Returns the file with this version of etcd.
   *
   * @param sums the checksums of its tarballs, if this program does not know them
   * @throws BadInput if the owner has to write the line
   */
  public Content with(EtcdVersion version, Map<Architecture, Sha256> sums) {
    ClusterSpec before = ClusterFile.read(file, old);
    if (before.versionNamed() && before.version().equals(version)) {
      return old;
    }
    // The old checksums belong to the old version.
    boolean keepsSums = sums.isEmpty() && before.version().equals(version);
    Map<Architecture, Sha256> wanted = keepsSums ? before.sums() : sums;
    return edited(
        text -> new EtcdSection(text).withoutSums().withVersion(version).withSums(wanted).text(),
        text ->
            changesOnlyRelease(
                before,
                text,
                after ->
                    after.versionNamed()
                        && after.version().equals(version)
                        && after.sums().equals(wanted)),
        new BadInput(
            file
                + ": the version of etcd could not be changed, since this program cannot edit the layout of this file",
            BY_HAND + new EtcdSection("").withVersion(version).withSums(wanted).text().strip()));
  }

  /**
   * Returns the file with the checksum of one more tarball. A version that is not named stays so,
   * because naming it would allow members with a newer etcd to go back.
   *
   * @throws BadInput if the owner has to write the line
   */
  public Content withSum(Architecture architecture, Sha256 sum) {
    ClusterSpec before = ClusterFile.read(file, old);
    Map<Architecture, Sha256> wanted = new HashMap<>(before.sums());
    wanted.put(architecture, sum);
    return edited(
        text -> new EtcdSection(text).withoutSums().withSums(wanted).text(),
        text ->
            changesOnlyRelease(
                before,
                text,
                after -> after.version().equals(before.version()) && after.sums().equals(wanted)),
        new BadInput(
            file
                + ": the published checksum of etcd could not be added, since this program cannot edit the layout of this file",
            "write it there yourself, as `etcd.sha256.%s`: %s".formatted(architecture, sum)));
  }

  /**
   * Edits the text as the owner wrote it. If that fails, edits it as it is read: in UTF-8, and with
   * the colons of a Chinese keyboard replaced.
   */
  private Content edited(
      UnaryOperator<String> edit, Predicate<Content> isCorrect, BadInput otherwise) {
    for (String text : List.of(old.text(), SavedText.of(file, old.bytes()))) {
      Content edited = Content.of(edit.apply(text));
      if (!edited.text().equals(text) && isCorrect.test(edited)) {
        return edited;
      }
    }
    throw otherwise;
  }

  private boolean changesOnlyRelease(
      ClusterSpec before, Content text, Predicate<ClusterSpec> hasWantedRelease) {
    try {
      ClusterSpec after = ClusterFile.read(file, text);
      return hasWantedRelease.test(after)
          && after.sources().equals(before.sources())
          && after.members().equals(before.members())
          && after.tuning().equals(before.tuning());
    } catch (BadInput e) {
      return false;
    }
  }
}
