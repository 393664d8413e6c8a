package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no card is taken out before its volumes are elsewhere. */
class LastCopyTest {
  private static final List<LocalVolume> PHOTOS =
      List.of(new LocalVolume("x-k3s-m-3", "home/photos", "/storage/pvc-1_home_photos", false));

  private static final String COPY = "k3s-volumes copy-now";

  private final RecordedProgress view = new RecordedProgress();
  private final ModelFleet fleet = ModelFleets.servers(3);
  private final List<String> done = ReachedHosts.changesIn(fleet);
  private final ModelPi host = fleet.pi(3);

  private void make(List<LocalVolume> volumes) {
    new LastCopy(host.reached()).make(view, volumes, VolumeSettings.DEFAULT);
  }

  private void report(int exit, String fields) {
    host.answer(
        COPY + ".*",
        exit,
        """
        {"written":null,"trouble":"","volumes":[{"claim":"home/photos","good":"2027-01-02T02:10:00Z",%s}]}
        """
            .formatted(fields));
  }

  @Test
  void aNewCopyThatWasReadIsEnough() {
    report(0, "\"made\":true,\"read\":true");
    make(PHOTOS);
    assertThat(done)
        .containsExactly("x-k3s-m-3 " + COPY + " --read /storage/pvc-1_home_photos home/photos");
  }

  /** dropbear accepts no longer command line. */
  @Test
  void asManyVolumesAsAPiMayHaveGoIntoSeveralCommands() {
    report(0, "\"made\":true,\"read\":true");
    String folder = "/var/lib/rancher/k3s/storage/pvc-%036d_home_photos";
    make(
        IntStream.range(0, 200)
            .mapToObj(n -> new LocalVolume("x-k3s-m-3", "home/photos", folder.formatted(n), false))
            .toList());
    assertThat(done).allMatch(call -> call.length() < 8000);
    assertThat(String.join(" ", done).split("/pvc-")).hasSize(201);
  }

  @Test
  void aCardWithoutVolumesNeedsNone() {
    make(List.of());
    assertThat(done).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "trouble":"there is no room left"      | there is no room left (last good copy: 2027-01-02
          "trouble":""                           | it got no good copy
          "made":true,"read":false               | it got no good copy
          "folder":"/storage/pvc-2","read":true  | the Pi gave no report about it
          """)
  void noOtherCopyIsEnough(String fields, String said) {
    report(0, fields);
    assertThatThrownBy(() -> make(PHOTOS))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("home/photos: " + said);
  }

  @Test
  void theReportOfARunThatFailedDoesNotCount() {
    report(1, "\"made\":true,\"read\":true");
    assertThatThrownBy(() -> make(PHOTOS)).hasMessageContaining("no good last copy");
  }

  @Test
  void theOwnerMayGiveUpWhatCannotBeCopied() {
    List<LocalVolume> byHand = List.of(new LocalVolume("x-k3s-m-3", "home/nas", "/srv/nas", true));
    view.typed = "yes";
    assertThatThrownBy(() -> make(byHand)).hasMessageContaining("home/nas: it was made by hand");
    view.typed = "lose";
    make(byHand);
    assertThat(view.said).anyMatch(line -> line.contains("is lost with the card:\n  home/nas: "));
  }

  @Test
  void namesVolumesThatNothingCopies() {

    assertThat(new LastCopy(host.reached()).problem(PHOTOS)).isEmpty();
    host.delete("/etc/periodic/hourly/k3s-volumes");
    assertThat(new LastCopy(host.reached()).problem(PHOTOS).orElseThrow().toString())
        .contains("home/photos", "etcd-bootstrap up --volume-copies on");
  }
}
