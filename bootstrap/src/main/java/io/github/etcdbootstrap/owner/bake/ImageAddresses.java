package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses that a card gives its machine, in the syntax of busybox's ifup or ifupdown-ng. */
final class ImageAddresses {
  private static final HostPath INTERFACES = HostPath.of("/etc/network/interfaces");

  private static final Pattern DHCP = Pattern.compile("(iface \\S+ inet|use) dhcp\\b.*");

  /** The start of a command that adds an address, such as `up ip addr add`. */
  private static final Pattern ADD =
      Pattern.compile("^(pre-|post-)?up .*\\bip (-\\S+ )*a\\w* add ");

  /** An address that is written in a file of the card. */
  record Fixed(IpAddress address, HostPath file) {}

  private final Host image;
  private final Set<HostPath> seen = new HashSet<>();
  private final List<Fixed> fixed = new ArrayList<>();
  private boolean usesDhcp;

  ImageAddresses(Host image) {
    this.image = image;
    read(INTERFACES);
  }

  List<Fixed> fixed() {
    return List.copyOf(fixed);
  }

  /**
   * Returns the fixed address that the machine gets in place of this one. Empty if it gets this
   * one, or may get it from the router.
   */
  Optional<Fixed> inPlaceOf(IpAddress wanted) {
    if (usesDhcp && wanted.isV4() || fixed.stream().anyMatch(own -> own.address().equals(wanted))) {
      return Optional.empty();
    }
    // With IPv6, a router may announce the address.
    return fixed.stream().filter(own -> wanted.isV4() || !own.address().isV4()).findFirst();
  }

  private void read(HostPath file) {
    if (!seen.add(file)) {
      return;
    }
    FileState there = image.look(file);
    there.target().map(target -> resolve(file, target)).ifPresent(this::read);
    for (String line : there.content().map(Content::text).orElse("").lines().toList()) {
      readLine(file, line.replaceFirst("#.*", "").strip().replaceAll("[\\s\\x00]+", " "));
    }
  }

  private void readLine(HostPath file, String line) {
    String[] words = ADD.matcher(line).replaceFirst("address ").split(" ");
    if (DHCP.matcher(line).matches()) {
      usesDhcp = true;
    } else if (words.length > 1 && words[0].equals("address")) {
      IpAddress.read(words[1].replaceFirst("/.*", ""))
          .filter(address -> !address.inet().isLoopbackAddress())
          .filter(address -> !address.inet().isLinkLocalAddress())
          .ifPresent(address -> fixed.add(new Fixed(address, file)));
    } else if (words.length > 1 && words[0].equals("source")) {
      readMatching(resolve(file, words[1]));
    } else if (words.length > 1 && words[0].equals("source-directory")) {
      readMatching(resolve(file, words[1]).child("*"));
    }
  }

  /** Reads the files that match a path, whose last part may have asterisks. */
  private void readMatching(HostPath glob) {
    String names =
        Stream.of(glob.name().split("\\*", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*"));
    image.list(glob.parent()).stream()
        .filter(name -> name.matches(names))
        .forEach(name -> read(glob.parent().child(name)));
  }

  /** Returns the path that a file names, which may be relative to its folder. */
  private static HostPath resolve(HostPath file, String named) {
    HostPath path = named.startsWith("/") ? HostPath.of("/") : file.parent();
    for (String part : named.split("/")) {
      if (part.equals("..")) {
        path = path.parent();
      } else if (!part.isEmpty() && !part.equals(".")) {
        path = path.child(part);
      }
    }
    return path;
  }
}
