package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host that a card is prepared for, as it was typed.
 *
 * @param prefix the length of the network prefix, if it was typed
 */
public record TypedHost(MemberName name, Optional<IpAddress> address, Optional<Integer> prefix) {
  private static final Pattern FORM =
      Pattern.compile("([^=@/\\s]+)(?:=(?:(?i:root)@)?\\[?([0-9a-fA-F.:]+)]?(?:/(\\d{1,3}))?)?");

  private static final String EXAMPLE = "write it like x-k3s-m-1=192.168.7.11";

  /**
   * Reads NAME=ADDRESS, NAME=ADDRESS/PREFIX, or only the NAME of a host that the seed knows.
   *
   * @param words the words of the command line; there may be spaces around the equals sign
   * @throws BadInput if it is anything else
   */
  public static TypedHost of(List<String> words) {
    String typed = String.join(" ", words);
    String plain =
        SavedText.of("a host's name", typed.getBytes(StandardCharsets.UTF_8))
            .strip()
            .replaceAll("\\s*=\\s*", "=");
    if (plain.indexOf('=') != plain.lastIndexOf('=')) {
      throw new BadInput(
          SafeText.text(typed) + " names several hosts, but a card is for one",
          "prepare one card after the other");
    }
    Matcher matcher = FORM.matcher(plain);
    if (!matcher.matches()) {
      String joined = plain.replace(' ', '=');
      String remedy =
          plain.startsWith("/")
              ? EXAMPLE + ", and name the card's folder with --to"
              : FORM.matcher(joined).matches() ? "write it like " + SafeText.text(joined) : EXAMPLE;
      throw new BadInput(SafeText.text(typed) + " is not a name with an address", remedy);
    }
    if (matcher.group(2) != null && IpAddress.read(matcher.group(2)).isEmpty()) {
      throw new BadInput(
          "%s: %s is not an IPv4 or IPv6 address"
              .formatted(SafeText.text(typed), SafeText.text(matcher.group(2))),
          EXAMPLE);
    }
    try {
      return new TypedHost(
          new MemberName(matcher.group(1)),
          Optional.ofNullable(matcher.group(2)).map(IpAddress::new),
          Optional.ofNullable(matcher.group(3)).map(Integer::valueOf));
    } catch (IllegalArgumentException e) {
      throw new BadInput(SafeText.text(typed) + " " + SafeText.text(e.getMessage()), EXAMPLE);
    }
  }

  /**
   * Returns the host, with its address from the seed if none was typed.
   *
   * @param seed the folder of the seed, for messages
   * @param listed the hosts that the seed knows
   * @throws BadInput if no address is known, or if the seed contradicts what was typed
   */
  public Member in(String seed, List<ListedHost> listed) {
    Optional<Member> known =
        listed.stream()
            .map(ListedHost::host)
            .filter(
                host ->
                    host.name().matchesHostname(name.value())
                        || host.address().value().equals(name.value()))
            .findFirst();
    if (address.isEmpty()) {
      return known.orElseThrow(
          () ->
              new BadInput(
                  "%s has no address in %s".formatted(name, seed),
                  Remedy.of(
                      "add a free address of your network: %s",
                      Remedy.owners("card " + name + "=ADDRESS"))));
    }
    Member typed = new Member(known.map(Member::name).orElse(name), address.get());
    for (ListedHost other : listed) {
      if (other.host().clashesWith(typed) && !other.host().equals(typed)) {
        throw new BadInput(
            "%s=%s: in %s %s has %s"
                .formatted(
                    name, address.get(), other.file(), other.host().name(), other.host().address()),
            remedy(other.host(), typed));
      }
    }
    return typed;
  }

  private static Remedy remedy(Member listed, Member typed) {
    if (listed.name().equals(typed.name())) {
      return Remedy.of(
          "name that host alone, as `%s`, or change the file first",
          Remedy.owners("card " + listed.name()));
    }
    return Remedy.of(
        "choose a free address of your network: %s",
        Remedy.owners("card " + typed.name() + "=ADDRESS"));
  }
}
