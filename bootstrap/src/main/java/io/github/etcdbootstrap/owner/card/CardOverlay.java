package io.github.etcdbootstrap.owner.card;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.pki.SshHostKey;
import io.github.etcdbootstrap.core.port.Layout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The settings that Alpine's image starts with on a host. They replace the questions of
 * `setup-alpine`, and also record that the owner allows this card to be erased.
 *
 * @param release the name of Alpine's version in the folders of its mirrors
 * @param logins the keys that can log in as root
 * @param number the number by which the seed knows this card
 */
public record CardOverlay(
    MemberName host,
    HostNetwork network,
    String release,
    LoginKeys logins,
    SshHostKey hostKey,
    String number) {
  /**
   * Packages that the image contains, so that they can be installed without a network. setup-disk
   * needs e2fsprogs.
   */
  private static final String PACKAGES = "alpine-base\nchrony\ne2fsprogs\nopenssh\n";

  /**
   * HTTP is enough because apk checks signatures, and necessary because a Pi's clock may be too
   * wrong for certificates.
   */
  private static final String MIRROR = "http://" + AlpineMirror.OFFICIAL + "/";

  private static final HostPath SSH = HostPath.of("/etc/ssh");
  private static final HostPath HOST_KEY = SSH.child("ssh_host_ed25519_key");

  /**
   * sshd presents only the host key that the seed knows. It offers no login by password, or ssh
   * would ask for one that root does not have.
   */
  private static final String SSHD =
      "HostKey " + HOST_KEY + "\nPasswordAuthentication no\nKbdInteractiveAuthentication no\n";

  /** The services that setup-alpine enables. Alpine's boot enables the others. */
  private static final List<String> SERVICES =
      List.of(
          "boot/networking", "boot/seedrng", "default/chronyd", "default/crond", "default/sshd");

  private static final HostPath TOP = HostPath.of("/");
  private static final HostPath HOME = HostPath.of("/root");
  private static final Ownership OPEN = Ownership.root(0755);

  /**
   * The comment in the header of the gzip file. It is missing if somebody else, for example lbu,
   * packs the same settings.
   */
  private static final String OURS = "etcd-bootstrap card ";

  private static final int HEAD = 10;
  private static final int FLAGS = 3;
  private static final byte HAS_COMMENT = 16;
  private static final int LONGEST = 100;

  /**
   * Returns the file `NAME.apkovl.tar.gz` that Alpine's boot unpacks, including the folders of all
   * its files.
   */
  public Content toContent() {
    List<NodeFile> files = files();
    List<HostPath> services =
        SERVICES.stream().map(service -> HostPath.of("/etc/runlevels/" + service)).toList();
    Set<HostPath> folders =
        Stream.concat(files.stream().map(NodeFile::path), services.stream())
            .flatMap(path -> Stream.iterate(path.parent(), at -> !at.equals(TOP), HostPath::parent))
            .collect(Collectors.toCollection(TreeSet::new));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
      for (HostPath folder : folders) {
        TarArchiveEntry entry = new TarArchiveEntry(name(folder) + "/");
        put(tar, entry, folder.isUnder(HOME) ? Ownership.ROOT_ALONE : OPEN, Content.of(""));
      }
      for (NodeFile file : files) {
        put(tar, new TarArchiveEntry(name(file.path())), file.ownership(), file.content());
      }
      for (HostPath service : services) {
        TarArchiveEntry link = new TarArchiveEntry(name(service), TarConstants.LF_SYMLINK);
        link.setLinkName(Layout.SERVICES.child(service.name()).value());
        put(tar, link, OPEN, Content.of(""));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return withComment(OURS + number, bytes.toByteArray());
  }

  private static String name(HostPath path) {
    return path.value().substring(1);
  }

  private static void put(
      TarArchiveOutputStream tar, TarArchiveEntry entry, Ownership ownership, Content content)
      throws IOException {
    entry.setMode(ownership.mode());
    // Otherwise, the archive would contain the name of this machine's user.
    entry.setNames(ownership.user(), ownership.group());
    entry.setSize(content.size());
    tar.putArchiveEntry(entry);
    tar.write(content.bytes());
    tar.closeArchiveEntry();
  }

  /**
   * Inserts a comment after the gzip header, whose fourth byte says that there is one (RFC 1952,
   * 2.3).
   */
  private static Content withComment(String comment, byte[] gzip) {
    byte[] text = (comment + '\0').getBytes(ISO_8859_1);
    ByteBuffer all = ByteBuffer.allocate(gzip.length + text.length);
    all.put(gzip, 0, HEAD).put(text).put(gzip, HEAD, gzip.length - HEAD);
    return Content.of(all.put(FLAGS, HAS_COMMENT).array());
  }

  /** Returns the card number in an overlay; empty if this program did not write it. */
  static Optional<String> numberOf(Content file) {
    byte[] bytes = file.bytes();
    String head = new String(bytes, 0, Math.min(bytes.length, LONGEST), ISO_8859_1);
    int end = head.indexOf('\0', HEAD);
    return end > 0 && bytes[FLAGS] == HAS_COMMENT && head.startsWith(OURS, HEAD)
        ? Optional.of(head.substring(HEAD + OURS.length(), end))
        : Optional.empty();
  }

  private List<NodeFile> files() {
    return List.of(
        text("/etc/.default_boot_services", ""),
        text(Layout.HOSTNAME.value(), host + "\n"),
        text(Layout.HOSTS.value(), hosts()),
        text("/etc/network/interfaces", network.interfaces()),
        text("/etc/resolv.conf", network.resolvers()),
        ChronySettings.OF_NEW_CARD,
        text("/etc/apk/world", PACKAGES),
        text("/etc/apk/repositories", repository("main") + repository("community")),
        // The files outside /etc that setup-disk copies to the new system.
        text("/etc/apk/protected_paths.d/lbu.list", "+root/.ssh\n"),
        text(SSH.child("sshd_config.d") + "/etcd-bootstrap.conf", SSHD),
        text(HOST_KEY + ".pub", hostKey.publicKey() + " root@" + host + "\n"),
        secret(HOST_KEY, hostKey.privateKey().text()),
        secret(HOME.child(".ssh/authorized_keys"), String.join("\n", logins.lines()) + "\n"),
        secret(Layout.CARD_NUMBER, number + "\n"));
  }

  private static NodeFile text(String path, String text) {
    return new NodeFile(HostPath.of(path), Content.of(text), Ownership.root(0644));
  }

  private static NodeFile secret(HostPath path, String text) {
    return new NodeFile(path, Content.of(text), Ownership.root(0600));
  }

  private String hosts() {
    String full = host.value();
    int dot = full.indexOf('.');
    String names = dot < 0 ? full : full + " " + full.substring(0, dot);
    return "127.0.0.1\t%s localhost localhost.localdomain\n".formatted(names)
        + "::1\tlocalhost localhost.localdomain\n";
  }

  private String repository(String name) {
    return MIRROR + release + "/" + name + "\n";
  }
}
