package io.github.etcdbootstrap.member.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.StrandedVolume;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.k3s.VolumeStatus.Listed;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeStatusTest {
  private static final Instant NOW = Instant.parse("2026-01-10T08:00:00Z");

  private final List<Listed<LocalVolume>> volumes = new ArrayList<>();
  private String settings = "copies: on";
  private int agents;

  /** A seed that has only volumes.yml. */
  private record Settings(String text) implements SmallFiles {
    @Override
    public String nameOf(String file) {
      return file;
    }

    @Override
    public Optional<Content> read(String name) {
      return Optional.of(Content.of(text));
    }

    @Override
    public List<String> names() {
      return List.of("volumes.yml");
    }
  }

  private void list(String claim, int day, boolean isByHand) {
    volumes.add(
        new Listed<>(
            new LocalVolume("pi", claim, "/" + claim, isByHand),
            Optional.of(Instant.parse("2026-01-%02dT00:00:00Z".formatted(day)))));
  }

  /** The report is YAML, in which @09 is the night of 9 January. */
  private VolumeStatus status(String report) {
    VolumeReport read = VolumeReport.read(report.replaceAll("@(\\d\\d)", "'2026-01-$1T02:00:00Z'"));
    K3sNode node =
        new K3sNode("pi", "", Optional.empty(), List.of("server"), K3sNode.Readiness.READY, read);
    List<Listed<K3sNode>> nodes = new ArrayList<>(List.of(new Listed<>(node, Optional.empty())));
    for (int agent = 0; agent < agents; agent++) {
      nodes.add(new Listed<>(K3sNode.named("agent-" + agent), Optional.empty()));
    }
    return VolumeStatus.of(
        nodes,
        volumes,
        new Settings(settings),
        new CopyPlaces(
            ExampleCluster.spec().members(), key -> Optional.of("3145728 1769947200 1770552000")),
        NOW);
  }

  @Test
  void eachVolumeThatK3sListsHasARow() {
    list("home/photos", 1, false);
    list("home/new", 10, false);
    list("home/nas", 1, true);
    VolumeStatus status =
        status(
            """
            {tried: @10, volumes: [
              {claim: home/photos, folder: /home/photos, good: @10, copies: {192.168.7.11: @10, elsewhere: @09}},
              {claim: home/new, folder: /deleted, good: @10}, {claim: home/gone, folder: /gone}]}
            """);
    assertThat(status.rows())
        .map(row -> "%s %s %s".formatted(row.claim(), row.places(), row.trouble()))
        .containsExactly(
            "home/nas [] it was made by hand, and `also` in volumes.yml does not list it",
            "home/new [] it waits for its first night",
            "home/photos [x-k3s-m-1] ");
    assertThat(status.problems()).isEmpty();
  }

  @Test
  void aCopyByHandEndsTheWarningAboutAJobThatHasNeverRun() {
    list("home/db", 1, false);

    assertThat(status("{volumes: [{claim: home/db, good: @10}]}").problems()).isEmpty();
  }

  @Test
  void leadsToTheVolumeOfARemovedPi() {
    volumes.add(new Listed<>(new LocalVolume("gone", "home/db", "/db", false), Optional.empty()));

    VolumeStatus.Finding finding = status("{tried: @10}").findings().get(0);

    assertThat(finding.text()).contains("home/db was on gone, which was removed");
    StrandedVolume stranded = finding.stranded().orElseThrow();
    Member back =
        new Member(new MemberName(stranded.volume().node()), new IpAddress("192.168.7.13"));
    assertThat(Spelled.text(stranded.problem(List.of(back)).remedy()))
        .isEqualTo("etcd-bootstrap up --k3s");
    assertThat(Spelled.text(stranded.problem(List.of()).remedy()))
        .endsWith("volume restore home/db");
  }

  @Test
  void namesAPiWhoseJobNeverRunsUnlessCopiesAreOff() {
    list("home/nas", 1, true);
    settings = "copies: on\nalso: [home/nas]";
    assertThat(String.join("\n", status("{}").problems()))
        .contains("has never run on pi", "no good copy of the volume home/nas on pi");
    assertThat(status("{at: @07}").problems().get(0)).contains("has not run for two days on pi");
    settings = "copies: off";
    assertThat(status("{}").problems()).isEmpty();
    assertThat(status("{}").rows().get(0).trouble()).isEqualTo("copies are off");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          good: @09, trouble: slow                |
          good: @09, trouble: slow, remedy: pause | the last copy of the volume home/db on pi is not good: slow; pause
          good: @07, trouble: slow                | no good copy of the volume home/db on pi for two days: slow
          trouble: slow                           | no good copy of the volume home/db on pi: slow
          good: @30 | no good copy of the volume home/db on pi: its copy is dated in the future, so a clock is wrong
          """)
  void namesAVolumeWithoutAGoodCopy(String fields, String problem) {
    list("home/db", 1, false);
    assertThat(
            status("{at: @10, written: null, volumes: [{claim: home/db, %s}]}".formatted(fields))
                .problems())
        .isEqualTo(problem == null ? List.of() : List.of(problem));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | 300 | 50 | written: 0          |
          201 | 0   | 0  | written: 0          | pi has more than 200 volumes, which is the limit
          200 | 301 | 0  | written: 0          | the cluster has more than 500 volumes
          0   | 0   | 51 | written: 0          | the cluster has more than 50 agents
          330 | 0   | 0  | volumesUnsent: true | That Pi has 330 volumes, and the limit is 200
          0   | 800 | 1  | listUnsent: true    | the agents do not get the list of volumes
          0   | 1   | 0  | listUnsent: true    |
          """)
  void namesALimitAndWhatCannotBeSent(
      int own, int others, int agentCount, String field, String problem) {
    agents = agentCount;
    for (int n = 0; n < own + others; n++) {
      LocalVolume volume = new LocalVolume(n < own ? "pi" : "", "a/" + n, "/" + n, false);
      volumes.add(new Listed<>(volume, Optional.of(NOW)));
    }
    List<String> problems = status("{tried: @10, %s}".formatted(field)).problems();
    if (problem == null) {
      assertThat(problems).isEmpty();
    } else {
      assertThat(problems).singleElement().asString().contains(problem);
    }
  }

  @Test
  void aVolumeIsNotBlamedForAReportThatWasNotSent() {
    list("home/db", 1, false);
    VolumeStatus status = status("{tried: @10, volumesUnsent: true}");
    assertThat(status.problems()).singleElement().asString().startsWith("pi cannot send");
    assertThat(status.rows().get(0).trouble()).startsWith("unknown");
  }

  /** Another place has a copy of last night. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          elsewhere    | @09 | trouble: 401     |
          elsewhere    | @07 | trouble: 401     | your own store has had no copies from pi for two days: 401
          elsewhere    | no  | trouble: 401     | your own store has had no copies from pi for two days: 401
          192.168.7.12 | @07 | full: true       | x-k3s-m-2 keeps deleted copies for 30 days, so that a thief cannot erase them: 3 M
          192.168.7.12 | @07 | full: true       | will be freed from 2026-02-01 to 2026-02-08
          192.168.7.12 | @10 | damageFound: @10 | copies of pi on x-k3s-m-2 were damaged, and are repaired
          192.168.7.12 | @10 | damageFound: @03 |
          192.168.7.12 | no  | damaged: true    | the copies of pi on x-k3s-m-2 are damaged, and not repaired
          """)
  void namesAPlaceWhileAnotherOneWorks(String place, String copy, String fields, String problem) {
    list("home/db", 1, false);
    VolumeStatus status =
        status(
            """
            {tried: @10, stores: [{name: 192.168.7.11}, {name: %1$s, %3$s}],
             volumes: [{claim: home/db, good: @10, copies: {192.168.7.11: @10, %1$s: %2$s}}]}
            """
                .formatted(place, copy, fields));
    if (problem == null) {
      assertThat(status.problems()).isEmpty();
      assertThat(status.remarks()).hasSize(1);
    } else {
      assertThat(status.problems()).singleElement().asString().contains(problem);
    }
  }
}
