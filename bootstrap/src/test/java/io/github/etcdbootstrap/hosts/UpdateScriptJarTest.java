package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.AlpineOnLaptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script `update` with Alpine's apk on a root folder, against a mirror on loopback. */
@Tag("up")
@Covers({
  "owner/up/system/",
  "sh/ssh/etcd-reason",
  "sh/ssh/node",
  "sh/ssh/update",
  "test-fixtures/alpine/"
})
class UpdateScriptJarTest {
  private static final Path SCRIPT = Path.of("src/main/sh/ssh/update");

  /** Takes the folder of apk and the URL of the mirror. */
  private static final String INSTALL =
      """
      mkdir -p bin boot etc/apk/keys etc/apk/protected_paths.d etc/etcd-bootstrap
      echo -etc/ssl/bundle >etc/apk/protected_paths.d/bundle.list
      cp %1$s/made-here.rsa.pub etc/apk/keys
      printf '#!/bin/sh\\nexec %1$s/run --root %%s "$@"\\n' $PWD >bin/apk
      chmod 755 bin/apk
      echo %2$s/v3.19/main >etc/apk/repositories
      bin/apk --initdb add alpine-release linux-rpi example k3s
      ln -s ../usr/lib/alpine-release etc
      """;

  @TempDir private static Path tools;
  private static AlpineOnLaptop alpine;

  @TempDir private Path root;
  private final List<String> downloads = new CopyOnWriteArrayList<>();
  private HttpServer mirror;
  private String url;

  @BeforeAll
  static void buildPackages() {
    alpine = AlpineOnLaptop.in(tools, UpdateScriptJarTest.class);
  }

  @BeforeEach
  void installAlpine() throws IOException {
    mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    mirror.createContext(
        "/",
        request -> {
          Path file = tools.resolve("mirror" + request.getRequestURI().getPath());
          if (Files.exists(file)) {
            downloads.add(file.getFileName().toString());
            request.sendResponseHeaders(200, Files.size(file));
            Files.copy(file, request.getResponseBody());
          } else {
            request.sendResponseHeaders(404, -1);
          }
          request.close();
        });
    mirror.start();
    url = "http://127.0.0.1:" + mirror.getAddress().getPort();
    alpine.release(1);
    shell(INSTALL.formatted(tools, url));
    alpine.release(2);
    downloads.clear();
  }

  @AfterEach
  void stopMirror() {
    mirror.stop(0);
  }

  private String shell(String lines) {
    return run(List.of("sh", "-ec", "cd " + root + "\n" + lines)).expect(0).out();
  }

  private static Result run(List<String> command) {
    return LocalCommand.run(Map.of(), Duration.ofMinutes(2), command);
  }

  /** Runs the script below the root folder. It can restart neither this machine nor a service. */
  private Result update(String action, String release) throws IOException {
    String script =
        Files.readString(SCRIPT)
            .replaceAll(
                "(?<=[ =\"])/(?=(var|etc|run|lib|boot|usr/share)[/ ])(?!etc\\))", root + "/")
            .replaceAll("(?m)^PATH=.*", "PATH=" + root + "/bin:/usr/bin:/bin")
            .replaceAll("\\b(reboot|rc-service)\\b", "true")
            .replace("seq 60", "seq 0");
    return run(List.of("sh", "-c", script, "up", action, release));
  }

  @Test
  void downloadsOnlyWhatChanges() throws IOException {
    shell("rm -f var/cache/apk/*; bin/apk update; bin/apk upgrade example linux-rpi");
    downloads.clear();

    update("fetch", "").expect(0);

    assertThat(downloads)
        .filteredOn(name -> name.endsWith(".apk"))
        .containsExactly("alpine-release-3.19.2-r0.apk");
    shell("touch etc/group.apk-new");
    assertThat(update("run", "").expect(0).out())
        .contains("unmerged " + root + "/etc/group.apk-new");
    assertThat(shell("cat etc/alpine-release usr/share/k3s/version")).isEqualTo("3.19.2\n1\n");
  }

  @Test
  void finishesAnInterruptedUpdateWithoutTheMirror() throws IOException {
    update("fetch", "3.20").expect(0);
    assertThat(downloads).noneMatch(name -> name.startsWith("k3s"));
    mirror.stop(0);
    shell(
        """
        kept=$PWD/var/cache/etcd-bootstrap
        touch $kept/begun
        bin/apk --no-network --cache-dir $kept --repositories-file $kept/repositories upgrade example alpine-release
        : >usr/bin/example; : >usr/lib/os-release
        """);

    assertThat(update("plan", "").out())
        .contains("cut yes", "change Upgrading linux-rpi")
        .doesNotContain("unreachable");
    update("fetch", "").expect(0);
    update("run", "").expect(0);

    assertThat(shell("bin/apk audit --system; cat etc/apk/repositories boot/vmlinuz-rpi"))
        .isEqualTo(url + "/v3.20/main\nkernel 4\n");
  }

  /** An owner's CA changes a file in /etc after each installation of its package. */
  @Test
  void aFileThatAScriptRewritesIsNotDamage() throws IOException {
    update("fetch", "").expect(0);
    shell(
        """
        touch var/cache/etcd-bootstrap/begun
        sed -i 's,^exec \\(.*\\),\\1; status=$?; echo own >>'$PWD'/etc/ssl/bundle; exit $status,' bin/apk
        """);

    update("run", "").expect(0);

    assertThat(shell("bin/apk audit --system")).contains("etc/ssl/bundle");
    assertThat(root.resolve("var/cache/etcd-bootstrap")).doesNotExist();
  }

  @Test
  void keepsOtherRepositoriesAndReportsWherePackagesComeFrom() throws IOException {
    shell(
        "mkdir -p %1$s/mirror/own; cp -r %1$s/mirror/v3.19 %1$s/mirror/own/v1.0".formatted(tools));
    shell("echo %s/own/v1.0/main >>etc/apk/repositories".formatted(url));

    assertThat(update("plan", "3.20").out().lines())
        .contains("change Upgrading alpine-release (3.19.1-r0 -> 3.20.0-r0)")
        .contains("other " + url + "/own/v1.0/main")
        .filteredOn(line -> line.matches("(from|unreachable) .*"))
        .containsExactly("from " + url + "/v3.20/main");
  }

  @Test
  void reportsTheWholeReasonOfApk() throws IOException {
    shell("rm etc/apk/keys/*");

    assertThat(update("plan", "").out()).containsPattern("unreachable .*UNTRUSTED signature");
    assertThat(update("fetch", "").expect(1).out().lines()).last().asString().contains("UNTRUSTED");
  }
}
