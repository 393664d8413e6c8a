package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.VolumeChoices;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The last copy of K3s' volumes on a host whose card is about to be taken out. */
public record LastCopy(ReachedHost host) {
  /** The answer that gives up data. Nobody types it by mistake, and `--yes` does not give it. */
  private static final String LOSE = "lose";

  /**
   * Returns a problem if volumes would be lost with the card, since nothing copies them.
   *
   * @param volumes the volumes on this card
   */
  public Optional<Problem> problem(List<LocalVolume> volumes) {
    return volumes.isEmpty() || VolumeScript.K3S_VOLUMES.isSetUpOn(host)
        ? Optional.empty()
        : Optional.of(
            host.problem(
                "these volumes of K3s are only on its card: "
                    + volumes.stream().map(LastCopy::name).collect(Collectors.joining(", ")),
                Remedy.of("let other Pis copy them: %s", Remedies.UP.with("--volume-copies on"))));
  }

  /**
   * Copies the volumes, and reads these copies in full. If one has no such copy, this says what
   * would be lost, and asks.
   *
   * @param volumes all volumes that K3s lists on this host
   * @throws HostFailure if a volume could not come back as it is now, and the owner does not agree
   */
  public void make(Progress view, List<LocalVolume> volumes, VolumeSettings settings) {
    Map<LocalVolume, String> failed =
        new LinkedHashMap<>(
            new HostVolumeBackup(host)
                .copyAndRead(volumes.stream().filter(settings::covers).toList(), view));
    for (LocalVolume volume : volumes) {
      if (!settings.covers(volume)) {
        failed.put(
            volume,
            "%s. Unless %s is on another disk, all of it is lost"
                .formatted(VolumeChoices.whyLeftOut(volume), SafeText.text(volume.folder(), 200)));
      }
    }
    if (!failed.isEmpty()) {
      askToLose(failed, view);
    }
  }

  private void askToLose(Map<LocalVolume, String> failed, Progress view) {
    List<String> lines =
        failed.entrySet().stream()
            .map(volume -> name(volume.getKey()) + ": " + volume.getValue())
            .toList();
    view.say(
        "%s: these volumes have no good last copy, so what was written to them since their last good one is lost with the card:\n  %s"
            .formatted(host.label(), String.join("\n  ", lines)));
    if (!view.ask("To switch it off all the same, type %s:".formatted(LOSE)).strip().equals(LOSE)) {
      throw new HostFailure(
          host.problem(
              "it was not switched off, since its volumes have no good last copy: "
                  + String.join("; ", lines),
              "fix that, then run the same command again. On a terminal it asks whether to continue without it"));
    }
    for (LocalVolume volume : failed.keySet()) {
      view.summary()
          .lost("what was written to %s since its last good copy".formatted(name(volume)));
    }
  }

  private static String name(LocalVolume volume) {
    return SafeText.text(volume.claim().isEmpty() ? volume.folder() : volume.claim(), 200);
  }
}
