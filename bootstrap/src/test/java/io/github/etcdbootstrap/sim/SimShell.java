package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import java.util.List;
import java.util.Map;

/** The commands that remedies have for root's shell, on a simulated host. */
record SimShell(Pi pi) {
  void run(List<String> words) {
    String last = words.get(words.size() - 1);
    switch (words.get(0)) {
      case "rc-service" -> service(last);
      case "mkdir" -> pi.card.makeFolder(HostPath.of(last), Ownership.root(0755));
      case "mv" -> move(HostPath.of(words.get(1)), HostPath.of(last));
      case "rm" -> pi.delete(HostPath.of(last));
      default -> throw new AssertionError("not simulated: " + words);
    }
  }

  private void service(String action) {
    if (!action.equals("start")) {
      pi.stop();
    }
    if (!action.equals("stop") && !pi.supervised) {
      pi.start();
    }
  }

  private void move(HostPath from, HostPath to) {
    if (!from.name().equals(Birth.FILE)) {
      pi.card.move(from, to);
      return;
    }
    Map<String, Content> seed = pi.world.seeds.at(pi);
    Content birth = seed.remove(Birth.FILE);
    if (birth != null) {
      seed.put(to.name(), birth);
      pi.world.truth.startOver(Birth.read(Birth.FILE, birth).clusterId().value());
    }
  }
}
