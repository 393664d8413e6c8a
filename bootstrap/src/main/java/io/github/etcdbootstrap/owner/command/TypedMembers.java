package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads members from the command line: NAME=ADDRESS, one per option or several separated by commas.
 */
final class TypedMembers {
  private static final String OPTION = "--member";

  /** Also accepts the forms of `card` and `up`, with a user or a prefix length. */
  private static final Pattern FORM =
      Pattern.compile("([^=\\s]+)\\s*=\\s*(?:(?i:root)@)?\\[?([^=\\s\\]/]+)]?(?:/\\d{1,3})?");

  private TypedMembers() {}

  /**
   * Returns names and addresses in the order in which they were typed.
   *
   * @throws BadInput if a member is not valid
   */
  static List<Map.Entry<String, String>> of(List<String> typed) {
    Map<String, String> members = new LinkedHashMap<>();
    for (String some : typed) {
      for (String one : SavedText.of(OPTION, some).split("[,;]")) {
        Map.Entry<String, String> member = member(one.strip());
        if (members.put(member.getKey(), member.getValue()) != null) {
          throw new BadInput(
              "--member names " + SafeText.text(member.getKey()) + " twice", "name each host once");
        }
      }
    }
    return List.copyOf(members.entrySet());
  }

  private static Map.Entry<String, String> member(String typed) {
    Matcher found = FORM.matcher(typed);
    if (!found.matches()) {
      throw new BadInput(
          "--member is " + SafeText.text(typed) + ", expected NAME=ADDRESS",
          "write it like --member node-1=192.168.7.11");
    } else if (IpAddress.read(found.group(2)).isPresent()) {
      return Map.entry(found.group(1), found.group(2));
    } else if (IpAddress.read(found.group(1)).isPresent()) {
      return Map.entry(found.group(2), found.group(1));
    }
    throw new BadInput(
        "--member %s: %s is not an address"
            .formatted(SafeText.text(typed), SafeText.text(found.group(2))),
        "write the host's IPv4 or IPv6 address: host names are not looked up here");
  }
}
