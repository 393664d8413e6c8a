package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.scripts.FolderPi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives a test a Pi in a folder, and a laptop. */
abstract class OnFolderPi {
  static final String SSD =
      """
      mkdir mnt/ssd; echo 'LABEL=ssd /mnt/ssd ext4 defaults 0 2' >>etc/fstab
      echo '/dev/sdb1 /mnt/ssd ext4 rw 0 0' >>proc/mounts
      """;

  /** Takes the SSD along to the next card. */
  static final String PLUG_IN_SSD = "cp -a ../card-1/mnt/ssd ../disks";

  @TempDir Path folder;
  FolderPi pi;
  OwnersRuns owner;

  @BeforeEach
  void aPiWithItsCard() throws Exception {
    pi = new FolderPi(folder);
    owner = new OwnersRuns(folder, pi);
  }

  String mode(String path) {
    return pi.shell("stat -c %a " + path);
  }

  /** Adds a service of the owner's, and turns it on. */
  void service(String name, String script) throws IOException {
    Files.writeString(pi.path("etc/init.d/" + name), "#!/sbin/openrc-run\n" + script + "\n");
    pi.shell(
        "chmod 755 etc/init.d/%1$s; ln -s /etc/init.d/%1$s etc/runlevels/default".formatted(name));
  }

  String servicesThatAreOn() {
    return pi.shell("ls etc/runlevels/default");
  }
}
