package io.github.etcdbootstrap.hosts.support;

import java.util.List;

/** The classes that the JVM has loaded for a command on a host, each with its source. */
public record LoadedClasses(List<String> lines) {
  public static LoadedClasses by(TestHosts hosts, int host, String command) {
    String line =
        "_JAVA_OPTIONS=-Xlog:class+load:file=/tmp/loaded:none:filecount=0 etcd-bootstrap %s >&2 && cat /tmp/loaded";
    return new LoadedClasses(
        hosts.shell(host, line.formatted(command)).expect(0).out().lines().toList());
  }

  /** Counts those of the JAR and their lambdas. The number of Java's own depends on its version. */
  public long count() {
    return lines.stream().filter(line -> !line.matches("(javax?|jdk|sun|com[.]sun)[.].*")).count();
  }

  public boolean hasGrpcOrTls() {
    return lines.stream()
        .anyMatch(line -> line.matches("(io.grpc|io.netty|sun.security.ssl)[.].*"));
  }
}
