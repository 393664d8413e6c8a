package io.github.etcdbootstrap.owner.up.contract;

import static io.github.etcdbootstrap.owner.up.ssh.HostScript.FILE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_TRIAL;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.K3S_VOLUMES;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.PACK_SETTINGS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.PRINT_SEED;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.REMOVE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.SAVE_FILE;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.UNPACK_FILES;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.UNPACK_SETTINGS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.VOLUME_FOLDERS;
import static io.github.etcdbootstrap.owner.up.ssh.HostScript.VOLUME_STORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.contract.Contract.Case;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** The scripts for files, the owner's settings, and volumes. */
record FileCases(Contract on) {
  private static final String STORAGE = ModelK3s.DATA + "/storage";

  List<Case> all() {
    return List.of(
        new Case("files", this::files),
        new Case("transfers", this::transfers),
        new Case("trial", this::trial),
        new Case("settings", this::settings),
        new Case("volume folders", this::volumeFolders),
        new Case("volume copies", this::volumeCopies));
  }

  private void files() {
    on.expect(2, FILE.call("read", "/srv/a/one"), 0, "!.+");
    on.expect(2, FILE.call("list", "/srv/a"), 0, "!.+");
    on.expect(2, FILE.call("print", "/srv/a/one"), 1, "2> .*No such file.*");
    on.expect(2, FILE.call("same", "/srv/a", "/srv/a"), 1);
    on.write(2, "/srv/a/one", "it's $HOME\n");
    on.write(2, "/srv/a/empty", "");
    on.expect(2, FILE.call("exists", "/srv/a"), 0);
    on.expect(2, FILE.call("exists", "/srv/a/empty"), 1);
    on.expect(2, FILE.call("copy", "/srv/a/one", "/srv/a/two"), 0);
    on.expect(2, FILE.call("move", "/srv/a/two", "/srv/a/t w o"), 0);
    on.expect(2, FILE.call("move", "/srv/a/two", "/srv/a/three"), 1);
    on.expect(2, FILE.call("read", "/srv/a/t w o"), 0, "it's \\$HOME");
    on.expect(2, FILE.call("list", "/srv/a"), 0, "one", "t w o", "!two");
    on.expect(2, FILE.call("same", "/srv/a", "/srv/a"), 0);
    on.expect(2, FILE.call("same", "/srv/a/one", "/srv/a/t w o"), 1);
    on.expect(2, FILE.call("delete", "/srv/a"), 0);
    on.expect(2, FILE.call("exists", "/srv/a/one"), 1);
  }

  private void transfers() {
    Content binary = Content.of(new byte[] {'\n', 0, -1, '\n'});
    on.save(3, "/srv/old", "600", binary);
    assertThat(on.fetch(3, FILE.call("print", "/srv/old"))).isEqualTo(binary);
    on.expect(
        3,
        SAVE_FILE.call(binary.sum().hex(), "600", "/srv/cut").withInput(Content.of("\n")),
        1,
        "2> the copy is incomplete");
    on.expect(3, UNPACK_FILES.call("/srv/old").withInput(tar("srv/new", "text")), 0);
    on.expect(3, FILE.call("list", "/srv"), 0, "new", "!old", "!cut.*");
    on.expect(
        3,
        PRINT_SEED.call(),
        0,
        "file cluster.yml",
        "file birth.yml",
        "file ca.pem",
        "line \\S+",
        "!file .*gz");
  }

  private static Content tar(String name, String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      TarArchiveEntry entry = new TarArchiveEntry(name);
      entry.setSize(text.length());
      tar.putArchiveEntry(entry);
      tar.write(Content.of(text).bytes());
      tar.closeArchiveEntry();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Content.of(bytes.toByteArray());
  }

  private void trial() {
    on.expect(1, K3S_TRIAL.call("undo"), 1);
    on.write(1, "/srv/tried", "old");
    on.expect(1, K3S_TRIAL.call("begin", "/srv/tried"), 0);
    on.write(1, "/srv/tried", "new");
    on.expect(
        1, K3S_TRIAL.call("begin", "/srv/other"), 1, "2> the change of /srv/tried is not finished");
    on.expect(1, K3S_TRIAL.call("undo"), 0);
    on.expect(1, FILE.call("read", "/srv/tried"), 0, "old");
    on.look(1, "k3s-trial /srv/tried");
    on.expect(1, K3S_TRIAL.call("end"), 0);
    on.look(1, "!k3s-trial .+");
  }

  /** The model has no settings of an owner, so only the exit codes can be compared. */
  private void settings() {
    on.expect(1, PACK_SETTINGS.call("survey"), 0);
    on.expect(1, UNPACK_SETTINGS.call("put_link", "/root/link", "/srv"), 0, "!.+");
  }

  private void volumeFolders() {
    String folder = STORAGE + "/pvc-2_home_notes";
    on.expect(1, VOLUME_FOLDERS.call("gaps", folder), 0, "missing card " + folder, "mounted /");
    on.expect(1, VOLUME_FOLDERS.call("places", folder), 0, "!.+");
    on.expect(1, VOLUME_FOLDERS.call("create", folder), 0);
    on.expect(1, VOLUME_FOLDERS.call("gaps", folder), 0, "empty card " + folder);
    on.expect(1, VOLUME_FOLDERS.call("places", folder), 0, folder + "\t/\tempty");
    on.write(1, folder + "/data", "text");
    on.expect(1, VOLUME_FOLDERS.call("gaps", folder), 0, "!.*notes");
    on.expect(1, VOLUME_FOLDERS.call("places", folder), 0, folder + "\t/\tfiles");
    on.expect(1, VOLUME_FOLDERS.call("former", STORAGE), 0, folder);
    on.expect(1, REMOVE.call("volumes"), 0, "volume \\d+ pvc-2_home_notes");
    on.expect(1, FILE.call("delete", folder), 0);
  }

  private void volumeCopies() {
    String name = on.expect(3, FILE.call("list", STORAGE), 0, "pvc-.*_home_photos");
    String folder = STORAGE + "/" + name;
    on.write(3, folder + "/data", "copied\n");
    on.expect(3, K3S_VOLUMES.call("install"), 0);
    on.expect(3, K3S_VOLUMES.call("copy-now", folder, "home/photos"), 0, ".*\"made\": ?true.*");
    String password = on.expect(3, FILE.call("read", "/etc/etcd-bootstrap/volumes/password"), 0);
    Content settings =
        Content.of(
            "name x-k3s-m-3\npassword %s\nstore 192.168.7.11\nfolder %s\n"
                .formatted(password, folder));
    HostCall list = K3S_VOLUMES.call("list", "--for-up").withInput(settings);
    String newest =
        on.expect(3, list, 0, name + "\t\\S+\tgood\t\\d+\t\\w+\t192.168.7.11\t" + folder + "\t.*")
            .lines()
            .filter(line -> line.startsWith(name))
            .max(Comparator.naturalOrder())
            .orElseThrow()
            .split("\t")[4];
    on.write(3, folder + "/data", "spoiled\n");
    on.expect(
        3,
        K3S_VOLUMES.call("restore", "--for-up", name, "192.168.7.11=" + newest).withInput(settings),
        0,
        "restored from 192.168.7.11");
    on.expect(3, FILE.call("read", folder + "/data"), 0, "copied");
    on.expect(3, FILE.call("list", STORAGE), 0, ".*photos.before-.+");

    on.write(1, "/etc/etcd-bootstrap/volume-store/logins", "other:{SHA}AAAA\n");
    on.look(1, "stale-store yes");
    on.expect(1, VOLUME_STORE.call("install"), 0);
    on.look(1, "!stale-store .*");
    on.expect(3, list, 0, "failed 192.168.7.11\t.+");
    on.expect(1, VOLUME_STORE.call("remove"), 0);
    on.look(1, "!sum .*/etc/init.d/volume-store");
  }
}
