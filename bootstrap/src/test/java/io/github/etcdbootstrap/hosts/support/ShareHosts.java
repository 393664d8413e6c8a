package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.core.text.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three Alpine hosts and a NAS, each with a kernel of its own: test-fixtures/share-hosts. */
public final class ShareHosts implements AutoCloseable {
  private static final String SCRIPT =
      Path.of("..", "test-fixtures", "share-hosts").toAbsolutePath().normalize().toString();
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final Map<String, String> FLEET =
      Map.of(
          "FLEET",
          "shares-" + TestHosts.OWN_PID,
          "OWNER",
          TestHosts.OWN_PID,
          "JAVA_FLAGS",
          "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");

  /** Starts the NAS, and exports a folder with the content of this one, and the JAR. */
  public void up(Class<?> test, Path folder, String exports) {
    TestHosts.requireOwnKernel(test);
    run("up");
    String copy =
        "tar -c -C \"$1\" . -C \"$PWD/target\" etcd-bootstrap.jar | \"$0\" sh nas 'mkdir /etcd-seed; tar -x -C /etcd-seed'";
    LocalCommand.run(FLEET, TIMEOUT, List.of("sh", "-c", copy, SCRIPT, folder.toString()))
        .expect(0);
    onNas("echo %s >/etc/exports; serve nfs".formatted(Shell.quote(exports)));
  }

  public String run(String... arguments) {
    return call(arguments).expect(0).out().strip();
  }

  public Result shell(int host, String lines) {
    return call("sh", Integer.toString(host), lines);
  }

  public String onNas(String lines) {
    return run("sh", "nas", lines);
  }

  public void switchNasOff() {
    onNas("ip addr del 192.168.7.2/24 dev eth0");
  }

  public void switchNasOn() {
    onNas("ip addr add 192.168.7.2/24 dev eth0");
  }

  private static Result call(String... arguments) {
    return LocalCommand.run(
        FLEET, TIMEOUT, Stream.concat(Stream.of(SCRIPT), Stream.of(arguments)).toList());
  }

  @Override
  public void close() {
    call("down");
  }
}
