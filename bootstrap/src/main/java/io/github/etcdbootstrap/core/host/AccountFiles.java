package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The users and groups in the passwd and group files of the host's root folder, which may not be
 * those of the machine that this program runs on.
 */
final class AccountFiles {
  private static final HostPath PASSWD = HostPath.of("/etc/passwd");
  private static final HostPath GROUP = HostPath.of("/etc/group");

  private final HostRoot root;
  private Host.Accounts accounts;

  AccountFiles(HostRoot root) {
    this.root = root;
  }

  /** Reads the accounts again. */
  Host.Accounts read() {
    Map<String, Integer> groups = new LinkedHashMap<>();
    Map<String, Host.User> users = new LinkedHashMap<>();
    for (String[] line : lines(GROUP, 3)) {
      groups.putIfAbsent(line[0], Integer.valueOf(line[2]));
    }
    for (String[] line : lines(PASSWD, 7)) {
      Host.User user = new Host.User(Integer.parseInt(line[2]), Integer.parseInt(line[3]));
      users.putIfAbsent(line[0], user);
    }
    accounts = new Host.Accounts(groups, users);
    return accounts;
  }

  String userName(int uid) {
    return name(uid, known().users(), Host.User::uid);
  }

  Ownership ownership(FileStatus stat) {
    String group = name(stat.gid(), known().groups(), gid -> gid);
    return new Ownership(userName(stat.uid()), group, stat.permissions());
  }

  /**
   * Returns the name of the first account with this number, or the number itself if there is none.
   */
  private static <T> String name(int number, Map<String, T> accounts, ToIntFunction<T> numberOf) {
    return accounts.entrySet().stream()
        .filter(account -> numberOf.applyAsInt(account.getValue()) == number)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(Integer.toString(number));
  }

  int uid(String user) {
    Host.User found = known().users().get(user);
    return found != null ? found.uid() : number(user, "user", PASSWD);
  }

  int gid(String group) {
    Integer found = known().groups().get(group);
    return found != null ? found : number(group, "group", GROUP);
  }

  /** Sets the owner and mode of a file if they differ. Follows no link. */
  void setOwnership(Path path, Ownership wanted) throws IOException {
    setOwnership(path, uid(wanted.user()), gid(wanted.group()), wanted.mode());
  }

  void setOwnership(Path path, int uid, int gid, int mode) throws IOException {
    FileStatus current =
        FileStatus.of(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
    // The group comes first: a program that has given a file away can no longer change its group.
    if (current.gid() != gid) {
      Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
    }
    if (current.uid() != uid) {
      Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
    }
    boolean owned = current.gid() == gid && current.uid() == uid;
    // Changing the owner can remove the setuid and setgid bits.
    if (!current.isLink() && (!owned || current.permissions() != mode)) {
      Files.setAttribute(path, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
    }
  }

  private Host.Accounts known() {
    return accounts != null ? accounts : read();
  }

  private static int number(String name, String kind, HostPath file) {
    if (isNumber(name)) {
      return Integer.parseInt(name);
    }
    throw new HostFailure(
        "there is no " + kind + " " + name + " in " + file,
        Remedy.here(
            "create it, then run again: ", "add%s -S %s".formatted(kind, Shell.quote(name))));
  }

  /**
   * Returns the lines that have at least this many fields and valid numbers, split at the colons.
   * Other lines do not describe an account.
   */
  private List<String[]> lines(HostPath file, int fields) {
    List<String[]> lines = new ArrayList<>();
    for (String line : text(file).split("\n")) {
      String[] parts = line.split(":", -1);
      boolean isValid = parts.length >= fields && isNumber(parts[2]);
      if (isValid && (fields < 7 || isNumber(parts[3]))) {
        lines.add(parts);
      }
    }
    return lines;
  }

  /** Alpine's adduser and addgroup keep the previous file under its name with a dash. */
  private static String restore(HostPath file) {
    return "move it away, and restore Alpine's backup (cp %1$s- %1$s); then run again"
        .formatted(file);
  }

  private String text(HostPath file) {
    Path real = root.follow(file);
    try {
      if (Files.exists(real) && !Files.isRegularFile(real)) {
        // Reading a pipe could wait for ever.
        throw new HostFailure(file + " is not a file", restore(file));
      } else if (Files.size(real) > HostOnDisk.LARGEST_CONTENT) {
        throw new HostFailure(file + " is too large for a list of accounts", restore(file));
      }
      return Files.readString(real, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw FileErrors.of("reading", real, e);
    }
  }

  private static boolean isNumber(String text) {
    return !text.isEmpty()
        && text.length() < 10
        && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
