package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.files.FetchedTarball;
import io.github.etcdbootstrap.owner.files.LocalSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@EnabledIfSystemProperty(named = "user.name", matches = "root")
@Needs(Needs.LINUX)
class FolderOwnerTest {
  private static final Map<String, Object> USER = Map.of("uid", 4242, "gid", 4343);

  @TempDir private Path home;
  @TempDir private Path ofRoot;

  @BeforeEach
  void aUsersFolder() throws IOException {
    Files.setAttribute(home, "unix:uid", USER.get("uid"));
    Files.setAttribute(home, "unix:gid", USER.get("gid"));
  }

  private static List<Path> ownedByUser(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(
              path -> USER.equals(Unchecked.of(() -> Files.readAttributes(path, "unix:uid,gid"))))
          .toList();
    }
  }

  @Test
  void allThatRootWritesBelongsToTheUser() throws IOException {
    OwnersFolder seed = OwnersFolder.at(home + "/pis/seed");
    seed.make(Folder.Access.OWNER_ALONE);
    seed.add("added", Content.of(""), Folder.Access.OWNER_ALONE);
    seed.asSeed().put("members/a", Content.of(""));
    LocalSnapshots.save(
        seed.nameOf("a.db"),
        to -> Unchecked.of(() -> Files.write(Path.of(to), TestDatabase.snapshot())),
        keys -> {});
    FetchedTarball.into(seed.place(), "etcd", staging -> staging.note("etcd", Content.of("")));

    try (Stream<Path> all = Files.walk(home)) {
      assertThat(ownedByUser(home)).containsAll(all.toList());
    }
  }

  @Test
  void nothingBehindALinkChangesItsOwner() throws IOException {
    Path link =
        Files.createSymbolicLink(home.resolve("file"), Files.createFile(ofRoot.resolve("file")));
    Files.createSymbolicLink(home.resolve("snapshots"), ofRoot);

    FolderOwner.inherit(link);
    OwnersFolder linked = OwnersFolder.at(home + "/snapshots");
    linked.make(Folder.Access.OWNER_ALONE);
    linked.replace("new", Content.of(""), Folder.Access.OWNER_ALONE);

    assertThat(ownedByUser(ofRoot)).isEmpty();
  }
}
