package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The seed as one run sees it. The stick may be pulled out meanwhile. */
final class SimSeed extends FakeSeed {
  private static final Content INVENTORY = Content.of("cluster: k3s-edge\n");
  private static final ConcurrentHashMap<String, Content> PEMS = new ConcurrentHashMap<>();

  private final SimWorld world;
  private final Pi pi;
  private final Run run;

  private SimSeed(SimWorld world, Pi pi, Run run) {
    this.world = world;
    this.pi = pi;
    this.run = run;
    if (world.kind.isPrivate() && world.broken != Broken.SEED_SAID_TO_BE_SHARED) {
      folder = HostPath.of("/boot/seed");
    }
  }

  /** Returns the seed, or the copy on the card; null if there is neither. */
  static Seed of(SimWorld world, Pi pi, Run run) {
    if (world.seeds.at(pi) != null) {
      return new SimSeed(world, pi, run);
    } else if (!pi.has(Layout.KEPT_SEED.child(ClusterSpec.FILE))) {
      return null;
    }
    FakeSeed kept = new FakeSeed();
    kept.folder = Layout.KEPT_SEED;
    kept.standsInFor = Optional.of("no stick is in");
    for (String name : pi.card.list(kept.folder)) {
      pi.card.look(kept.folder.child(name)).content().ifPresent(c -> kept.files.put(name, c));
    }
    return kept;
  }

  @Override
  public TreeMap<String, Content> files() {
    TreeMap<String, Content> files = world.seeds.at(pi);
    if (files == null) {
      throw new HostFailure(place() + " is not there any more", "put the stick back in");
    }
    return files;
  }

  @Override
  public Optional<Content> read(String name) {
    Optional<Content> file = super.read(name);
    if (name.equals(ClusterSpec.FILE)) {
      return Optional.of(INVENTORY);
    }
    return file.isEmpty() && name.endsWith(".pem") && !name.startsWith(NEXT + "/")
        ? Optional.of(PEMS.computeIfAbsent(name, Content::of))
        : file;
  }

  @Override
  public List<String> list(String folder) {
    boolean lie = world.broken == Broken.MARKS_NOT_SEEN && folder.equals(MARKS);
    return lie ? List.of() : super.list(folder);
  }

  @Override
  public boolean publish(String name, Content content, String author) {
    run.touch();
    boolean ours = super.publish(name, content, author);
    run.touch();
    return ours;
  }

  @Override
  public void put(String name, Content content) {
    run.touch();
    if (world.broken != Broken.MARKS_NOT_SHARED) {
      super.put(name, content);
    }
    run.touch();
  }

  @Override
  public void replaceBirth(Content content) {
    run.touch();
    Optional<Content> given = read(Birth.FILE);
    super.replaceBirth(content);
    given.ifPresent(birth -> world.truth.replaced(clusterOf(birth), clusterOf(content)));
    run.touch();
  }

  private static long clusterOf(Content birth) {
    return Birth.read(Birth.FILE, birth).clusterId().value();
  }
}
