package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.BUSYBOX)
class KeepConfigScriptTest {
  private static final String ALPINES =
      """
      # do not modify this file as it will be overwritten on upgrade.
      [pi4]
      enable_gic=1
      kernel=boot/vmlinuz-rpi4
      initramfs boot/initramfs-rpi4
      [all]
      arm_64bit=1
      include usercfg.txt
      """;

  private ScriptHost host;

  @BeforeEach
  void makeHost(@TempDir Path folder) throws Exception {
    host = new ScriptHost(folder);
  }

  private String keep(String config) throws IOException {
    host.put("config.txt", config);
    return host.run(HostScript.KEEP_CONFIG, host.root.toString(), kept().toString());
  }

  private Path kept() {
    return host.root.resolve("kept");
  }

  @Test
  void keepsNothingOfAlpinesOwn() throws IOException {
    assertThat(keep("\ufeff" + ALPINES.replace("\n", "\r\n"))).isEmpty();
    assertThat(kept()).isEmptyFile();
  }

  @Test
  void keepsEachLineInItsOrderAndUnderItsSection() throws IOException {
    host.put("usercfg.txt", "[pi4]\narm_boost=1");
    host.put("fan.txt", "dtoverlay=gpio-fan\ninclude config.txt\n");

    assertThat(
            keep(
                "# SSD\n"
                    + ALPINES
                    + "dtparam=pciex1\n[pi5]\ndtoverlay=a,b\n[gpio4=1]\ninclude fan.txt\n[all]\nkernel_watchdog_timeout=9"))
        .isEmpty();
    assertThat(kept())
        .hasContent(
            """
            # SSD
            [pi4]
            arm_boost=1
            [all]
            dtparam=pciex1
            [pi5]
            dtoverlay=a,b
            [gpio4=1]
            dtoverlay=gpio-fan
            [all]
            kernel_watchdog_timeout=9
            """);
  }

  @Test
  void namesLinesThatWouldKeepTheNewSystemFromBooting() throws IOException {
    String own = "kernel=mine.img\ninitramfs mine followkernel\nos_prefix=old/";

    assertThat(keep(ALPINES + own)).isEqualTo(own);
    assertThat(Files.readAllLines(kept())).hasSize(3).allMatch(line -> line.startsWith("# "));
  }
}
