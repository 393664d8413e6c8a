package io.github.etcdbootstrap.member.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.plan.ObservedHost;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The version of etcd that wrote the data. */
class LastWriterTest extends ObservedHost {
  /** The installed etcd may have started to write at any restart since the last note. */
  @ParameterizedTest
  @CsvSource({
    "3.5.2, v3.5.9, 3.5.9",
    "3.5.9, v3.5.2, 3.5.9",
    "3.5.2, , 3.5.2",
    ", v3.5.9, 3.5.9",
    ", v3.6.14, 3.6.14",
    "3.5.33, v3.6.14, 3.5.33",
    "3.6.14, v3.5.33, 3.6.14",
    "cut, v3.5.9, 3.5.9",
    "cut, mine, ",
  })
  void theNewestPossibleWriterIsFound(String noted, String current, String version) {
    if (noted != null) {
      text(Layout.DATA_VERSION, noted + "\n");
    }
    if (current != null) {
      world.host.files.put(Layout.CURRENT, FileState.link(current, Ownership.root(0777)));
    }
    assertThat(observe().data().writer()).isEmpty();

    world.writeLog();

    assertThat(writer().orElse(null)).isEqualTo(version);
  }

  private Optional<String> writer() {
    return observe().data().writer().map(w -> w.version().toString());
  }

  private static final String START =
      "{\"level\":\"info\",\"msg\":\"starting an etcd server\",\"etcd-version\":\"%s\"}\n";

  /** The cluster was made by hand or by another package, so the card has no note or an old one. */
  @ParameterizedTest
  @CsvSource({", 3.5.16", "3.5.2, 3.5.16", "3.5.20, 3.5.20"})
  void aRunningEtcdWithoutANoteIsAskedForItsVersion(String noted, String version) {
    if (noted != null) {
      text(Layout.DATA_VERSION, noted + "\n");
    }
    world.writeLog();
    logs("3.5.9");
    etcdRuns();
    world.cluster.ownVersion = Optional.of(EtcdVersion.parse("3.5.16"));

    assertThat(writer()).contains(version);
  }

  /** The etcd is down or does not answer, and its log may be long. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutAnAnswerTheVersionComesFromTheLog(boolean running) {
    world.writeLog();
    logs("3.5.9", "3.5.16");
    if (running) {
      etcdRuns();
    }

    assertThat(observe().data().writer())
        .contains(new LastWriter(EtcdVersion.parse("3.5.16"), "its log says so of its last start"));
  }

  /** The log's end is from the previous etcd, whose data may have been replaced since. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNoteTakesPrecedenceOverTheLog(boolean running) {
    text(Layout.DATA_VERSION, "3.5.36\n");
    world.writeLog();
    logs("3.6.17");
    if (running) {
      etcdRuns();
    }

    assertThat(writer()).contains("3.5.36");
  }

  /** etcd-run has noted the version, so that a quick run needs no answer. */
  @Test
  void anEtcdWithANoteIsNotAsked() {
    text(Layout.DATA_VERSION, "3.5.2\n");
    world.writeLog();
    logs("3.5.16");
    etcdRuns();
    world.host.makeFolder(Layout.FIRST_FOLDER, Ownership.root(0750));
    text(Layout.RUNNING, "# process 812\n# ca \nname: x-k3s-m-1\n");
    world.cluster.ownVersion = Optional.of(EtcdVersion.parse("3.5.16"));

    assertThat(writer()).contains("3.5.2");
  }

  private void logs(String... versions) {
    world.host.makeFolder(Layout.LOGS, Ownership.root(0755));
    text(
        Layout.LOG,
        Stream.of(versions)
            .map(START::formatted)
            .collect(Collectors.joining("{\"level\":\"info\"}\n")));
  }
}
