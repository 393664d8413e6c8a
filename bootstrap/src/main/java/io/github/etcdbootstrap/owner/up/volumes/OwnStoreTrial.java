package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Tries the owner's own store from a node, until it has worked there with its present settings. A
 * failure is only a warning, since it must not stop a repair.
 */
record OwnStoreTrial(SmallFiles seed, Progress view) {
  /** Has the checksums of the settings that have worked on this node. */
  private static final HostPath TRIED = VolumeFiles.FOLDER.child("tried");

  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final int LONGEST_REASON = 400;

  private NodeFile tried() {
    String sums =
        OwnStore.filesIn(seed).stream()
            .map(file -> file.content().sum() + "\n")
            .collect(Collectors.joining());
    return new NodeFile(TRIED, Content.of(sums), Ownership.root(0600));
  }

  boolean isDue(ReachedHost host) {
    return !OwnStore.filesIn(seed).isEmpty()
        && !host.report().has(tried())
        && OwnStore.problemsIn(seed).isEmpty();
  }

  void on(ReachedHost host) {
    if (!isDue(host)) {
      return;
    }
    String name = seed.nameOf(Seed.VOLUME_STORE);
    view.detail(host.destination(), "trying the place in " + name);
    Commands.Outcome ended = host.run(HostScript.K3S_VOLUMES.call("try").within(TIMEOUT));
    view.idle(host.destination(), "");
    if (ended.succeeded()) {
      host.receive(List.of(tried()));
      view.say("%s: the place in %s works".formatted(host.label(), name));
    } else {
      view.say(
          "warning: %s: nothing can be copied to the place in %s: %s\n%s"
              .formatted(
                  host.label(),
                  name,
                  SafeText.text(ended.reason(), LONGEST_REASON),
                  MessageText.toDo("fix that, then run the same command again")));
    }
  }
}
