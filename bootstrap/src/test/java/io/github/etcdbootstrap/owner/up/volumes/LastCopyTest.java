package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no card is taken out before its volumes are elsewhere. */
class LastCopyTest {
  private static final List<LocalVolume> PHOTOS =
      List.of(new LocalVolume("x-k3s-m-3", "home/photos", "/storage/pvc-1_home_photos", false));

  /** The fake host knows a command by its last word. */
  private static final String COPY = "k3s-volumes copy-now";

  private final RecordedProgress view = new RecordedProgress();
  private final List<String> done = new ArrayList<>();
  private final FakeRemote host = new FakeRemote(3, done);

  @BeforeEach
  void copyVolumes() {
    host.look.add("sum " + "0".repeat(64) + "  /etc/periodic/hourly/k3s-volumes");
  }

  private void make(List<LocalVolume> volumes) {
    new LastCopy(host.reached()).make(view, volumes, VolumeSettings.DEFAULT);
  }

  private void report(String fields) {
    host.says.put(
        COPY,
        """
        {"written":null,"trouble":"","volumes":[{"claim":"home/photos","good":"2027-01-02T02:10:00Z",%s}]}
        """
            .formatted(fields));
  }

  @Test
  void aNewCopyThatWasReadIsEnough() {
    report("\"made\":true,\"read\":true");
    make(PHOTOS);
    assertThat(done)
        .containsExactly("x-k3s-m-3 " + COPY + " --read /storage/pvc-1_home_photos home/photos");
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
    report(fields);
    assertThatThrownBy(() -> make(PHOTOS))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("home/photos: " + said);
  }

  @Test
  void theReportOfARunThatFailedDoesNotCount() {
    report("\"made\":true,\"read\":true");
    host.exits.put(COPY, 1);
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
    SuggestedCommand next = new SuggestedCommand("");
    assertThat(new LastCopy(host.reached()).problem(PHOTOS, next)).isEmpty();
    host.look.removeIf(line -> line.startsWith("sum "));
    assertThat(new LastCopy(host.reached()).problem(PHOTOS, next).orElseThrow().toString())
        .contains("home/photos", "etcd-bootstrap up --volume-copies on");
  }
}
