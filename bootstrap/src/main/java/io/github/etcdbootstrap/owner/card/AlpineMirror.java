package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.release.ReleaseDownload;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.owner.files.FetchedTarball;
import io.github.etcdbootstrap.owner.files.UserCache;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Downloads Alpine for the Pi from a mirror, once, into the user's cache. */
public final class AlpineMirror {
  /** The mirror that picks a server near the client, without the scheme. */
  static final String OFFICIAL = "dl-cdn.alpinelinux.org/alpine";

  private static final String INDEX = "latest-releases.yaml";
  private static final int LARGEST_INDEX = 1 << 16;
  private static final Pattern TARBALL =
      Pattern.compile("alpine-rpi-(\\d{1,4}\\.\\d{1,4})\\.\\d{1,4}-aarch64\\.tar\\.gz");

  private static final String OTHER_SOURCE =
      "check the network; or name another mirror: --mirror URL; or download"
          + " alpine-rpi-%s-aarch64.tar.gz elsewhere, and name it: --alpine FILE";

  private final String base;
  private final Path cache;
  private final ReleaseDownload download;
  private final Report report;

  /**
   * @param base the URL of the folder that contains latest-stable; empty for Alpine's own mirror
   * @throws BadInput unless it is an https URL, since the checksum comes from there too
   */
  public AlpineMirror(Optional<String> base, Map<String, String> environment, Report report) {
    this.base = base.map(AlpineMirror::checked).orElse("https://" + OFFICIAL);
    this.cache =
        UserCache.of(environment)
            .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache", "etcd-bootstrap"))
            .resolve("alpine");
    this.download = new ReleaseDownload(report, environment);
    this.report = report;
  }

  private static String checked(String url) {
    String base = url.strip().replaceFirst("(?i)^https:", "https:").replaceFirst("/+$", "");
    if (!base.startsWith("https://") || Parse.of(URI::create, base).map(URI::getHost).isEmpty()) {
      throw new BadInput(
          "--mirror %s is not an https URL".formatted(SafeText.uri(url)),
          "name one such as https://"
              + OFFICIAL
              + ": over http, anybody in between could change Alpine and its checksum");
    }
    return base;
  }

  /** An entry of the index. */
  private record Published(String file, Sha256 sum) {}

  /**
   * Returns the newest version of a release. If the mirror does not answer, that is the newest one
   * in the cache.
   *
   * @param release such as 3.22; empty for the newest stable one
   */
  public AlpineTarball newest(Optional<String> release) {
    String branch = release.map("v"::concat).orElse("latest-stable");
    String folder = base + "/" + branch + "/releases/aarch64/";
    URI source = URI.create(folder + INDEX);
    try {
      Published published = find(download.text(source, LARGEST_INDEX), release);
      source = URI.create(folder + published.file());
      return AlpineTarball.read(fetch(source, published));
    } catch (IOException e) {
      String why = NetworkErrors.withoutLogin(source) + ": " + NetworkErrors.describe(e);
      String remedy = OTHER_SOURCE.formatted(release.map(number -> number + ".…").orElse("…"));
      Path cached =
          cached(release)
              .orElseThrow(() -> new HostFailure(why, NetworkErrors.remedy(List.of(e), remedy), e));
      report.warning(why + "; using " + cached + ", which was downloaded before");
      return AlpineTarball.read(cached);
    }
  }

  private static Published find(String index, Optional<String> release) throws IOException {
    try {
      if (YamlReader.read(INDEX, index) instanceof Yaml.Sequence list) {
        for (Yaml item : list.items()) {
          if (item instanceof Yaml.Mapping entry) {
            YamlFields fields = new YamlFields(INDEX, entry);
            String file = fields.rawText("file").orElse("");
            if (isTarball(file, release)) {
              return new Published(file, new Sha256(fields.rawText("sha256").orElse("")));
            }
          }
        }
      }
    } catch (BadInput | IllegalArgumentException e) {
      throw new IOException("is not a list of Alpine's files and their checksums", e);
    }
    throw new IOException("does not list Alpine for the Raspberry Pi");
  }

  private static boolean isTarball(String name, Optional<String> release) {
    Matcher tarball = TARBALL.matcher(name);
    return tarball.matches() && release.map(tarball.group(1)::equals).orElse(true);
  }

  /** Returns the file in the cache. Its checksum is kept beside it, for a day without network. */
  private Path fetch(URI source, Published published) throws IOException {
    String name = published.file();
    Path file = cache.resolve(name);
    OwnersFolder folder = OwnersFolder.at(cache.toString());
    if (!Files.isRegularFile(file) || !AlpineTarball.sumOf(file).equals(published.sum())) {
      FileErrors.doing("making the folder", cache, cache, Files::createDirectories);
      FetchedTarball.into(
          cache.toString(),
          name,
          staging -> download.fetch(source, name, published.sum(), staging));
    }
    Content line = Content.of(published.sum() + "  " + name + "\n");
    folder.update(name + AlpineTarball.SUM, line, Folder.Access.ALL);
    return file;
  }

  private Optional<Path> cached(Optional<String> release) {
    return OwnersFolder.at(cache.toString()).names().stream()
        .filter(name -> isTarball(name, release))
        .sorted(Comparator.comparing(AlpineMirror::version, Arrays::compare).reversed())
        .map(cache::resolve)
        .filter(AlpineTarball::matchesItsSum)
        .findFirst();
  }

  private static int[] version(String tarball) {
    return Stream.of(tarball.split("-")[2].split("\\.")).mapToInt(Integer::parseInt).toArray();
  }
}
