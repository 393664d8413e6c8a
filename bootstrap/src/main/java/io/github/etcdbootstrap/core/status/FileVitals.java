package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.Parse;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of a Pi's report that is about the files that this program writes. */
public record FileVitals(Vitals vitals) {
  /** Returns the lines `MODE USER GROUP SIZE PATH` of a file. */
  public Stream<String> listings(HostPath path) {
    return about(VitalsKey.FILE, path);
  }

  /** Returns the line `SHA256 PATH` of a file. */
  public Optional<String> sum(HostPath path) {
    return about(VitalsKey.SUM, path).findFirst();
  }

  private Stream<String> about(VitalsKey key, HostPath path) {
    return vitals.values(key).filter(line -> line.endsWith(" " + path));
  }

  public Optional<Instant> programBuildTime() {
    return vitals.values(VitalsKey.BUILT).findFirst().flatMap(time -> Parse.time(time.strip()));
  }

  /** Returns a line `BASE64 PATH` for each file with certificates. */
  public Stream<String> certificates() {
    return vitals.values(VitalsKey.CERTIFICATE);
  }

  public Stream<String> damaged() {
    return vitals.texts(VitalsKey.DAMAGED);
  }

  public Stream<String> damagedSnapshots() {
    return vitals.texts(VitalsKey.DAMAGED_BACKUP);
  }
}
