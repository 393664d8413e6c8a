package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SavedText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address to which alerts are sent: a file with one line. Anybody who knows it can send
 * messages there, and often read them too, so it is never printed, not even in an error.
 */
public final class AlertAddress {
  private static final Pattern WEB =
      Pattern.compile(
          "(?<scheme>https?)://(?:(?<login>[^\\s/?#@]+)@)?"
              + "(?<host>\\[[0-9a-f:.]+]|[a-z0-9._-]+)(?<port>:[0-9]{1,5})?(?<path>[/?#][!-~]*)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern MAIL =
      Pattern.compile("(?:mail(?:to)?:)?([a-z0-9=+_.-]+@[a-z0-9._-]+)", Pattern.CASE_INSENSITIVE);

  /** Quotes or angle brackets that were copied along with the address. */
  private static final Pattern QUOTED = Pattern.compile("^\"(.*)\"$|^'(.*)'$|^<(.*)>$");

  private static final Pattern PERCENT_ALONE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  /** An access token of ntfy. The server expects it as a password without a user name. */
  private static final Pattern TOKEN = Pattern.compile("(tk_[A-Za-z0-9]+):?");

  private AlertAddress() {}

  /**
   * Reads the address and returns it as the line that the cron script expects.
   *
   * @param source the name of the file or option, for messages
   * @throws BadInput if it is not an address
   */
  public static Content read(String source, Content content) {
    String text = SavedText.of(source, content.bytes());
    List<String> lines = text.lines().map(String::strip).toList();
    String found = "";
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isEmpty() && !line.startsWith("#")) {
        String where = text.contains("\n") ? source + ":" + (i + 1) : source;
        if (!found.isEmpty()) {
          throw new BadInput(
              where + " is a second address for alerts",
              "keep one of them; to reach several people, use a command");
        }
        found = plain(where, line);
      }
    }
    if (found.isEmpty()) {
      throw new BadInput(
          source + " contains no address for alerts",
          "write one line: a web address such as https://ntfy.sh/TOPIC, a mail address, or a command"
              + " that begins with /");
    }
    return Content.of(found + "\n");
  }

  /**
   * Reads an address that the owner has just entered.
   *
   * @throws BadInput also if a known service does not accept messages at this address
   */
  public static Content readNew(String source, Content content) {
    Content address = read(source, content);
    Matcher web = WEB.matcher(address.text().strip());
    if (web.matches()) {
      String path = Optional.ofNullable(web.group("path")).orElse("");
      AlertService.requireRightPath(source, web.group("host"), path);
    }
    return address;
  }

  private static String plain(String where, String given) {
    String line = QUOTED.matcher(given).replaceFirst("$1$2$3").strip();
    Matcher web = WEB.matcher(line);
    Matcher mail = MAIL.matcher(line);
    if (web.matches()) {
      return web.group("scheme").toLowerCase(Locale.ROOT)
          + "://"
          + Optional.ofNullable(web.group("login")).map(AlertAddress::login).orElse("")
          + line.substring(web.start("host"), web.end("host"))
          + Optional.ofNullable(web.group("port")).orElse("")
          + escaped(Optional.ofNullable(web.group("path")).orElse(""));
    } else if (mail.matches()) {
      return mail.group(1);
    } else if (line.startsWith("/")) {
      return line;
    }
    throw wrong(where, line);
  }

  private static String login(String given) {
    Matcher token = TOKEN.matcher(given);
    if (token.matches()) {
      return ":" + token.group(1) + "@";
    }
    return escaped(given) + (given.contains(":") ? "@" : ":@");
  }

  private static String escaped(String text) {
    return PERCENT_ALONE.matcher(text).replaceAll("%25");
  }

  private static BadInput wrong(String where, String line) {
    String address = line.toLowerCase(Locale.ROOT);
    if (address.matches("https?://.*\\s.*")) {
      return new BadInput(
          where + " is a web address with a space in it", "remove it, or write %20 instead");
    } else if (address.matches("https?://.*")) {
      return new BadInput(
          where + " is a web address without a valid host, port or path",
          "write it like https://USER:PASSWORD@HOST:PORT/PATH; in a password write %40 for @,"
              + " %2F for /, %3F for ? and %23 for #");
    } else if (address.matches("[a-z][a-z0-9+.-]*://.*")) {
      return new BadInput(
          where + " is not an address that begins with https:// or http://",
          "use the one at which the service accepts messages from other programs");
    } else if (address.contains("@")) {
      return new BadInput(
          where + " is not a mail address", "write it alone, such as me@example.org");
    } else if (address.matches("[a-z0-9-]+(\\.[a-z0-9-]+)+(:[0-9]+)?(/\\S*)?")) {
      return new BadInput(
          where + " is a web address, but lacks https:// or http://",
          "begin it with https://, or with http:// if that server has no TLS");
    }
    return new BadInput(
        where + " is neither a web address, nor a mail address, nor a command",
        "start a web address with https://, and a command with its full path, such as"
            + " /usr/local/bin/tell-me");
  }
}
