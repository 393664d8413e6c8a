package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The report of the script `look`. */
final class ModelLook {
  /** The files whose checksums the script prints, taken from its own text. */
  private static final Predicate<String> SUMMED = summedFiles();

  private static final Set<String> SHOWN =
      Set.of(
          "conf.yml",
          "chrony.conf",
          "chronyd",
          "k3s.yaml",
          "agent.yaml",
          "agent-token",
          "logins",
          "server-ca.crt");

  private final ModelPi pi;
  private final StringBuilder report = new StringBuilder();

  ModelLook(ModelPi pi) {
    this.pi = pi;
  }

  private static Predicate<String> summedFiles() {
    String patterns =
        Program.script("ssh/look")
            .text()
            .replaceFirst("(?s).*\nsha256sum (.*?) 2>/dev/null.*", "$1")
            .replace("\"$@\"", "$lib/*")
            .replace("$etc", "/etc/etcd-bootstrap")
            .replace("$lib", "/usr/local/lib/etcd-bootstrap")
            .replace("$k3s", ModelK3s.SETTINGS);
    return Pattern.compile(patterns.replaceAll("[\\s\\\\]+", "|").replace("*", "[^/]*"))
        .asMatchPredicate();
  }

  static String file(String name, String text) {
    return "file "
        + name
        + "\n"
        + text.lines().map(line -> "line " + line + "\n").collect(Collectors.joining());
  }

  private void say(String key, Object value) {
    if (pi.unreported.isEmpty() || !(key + " " + value).matches(pi.unreported)) {
      report.append(key).append(' ').append(value).append('\n');
    }
  }

  private void sayIf(boolean condition, String key, Object value) {
    if (condition) {
      say(key, value);
    }
  }

  String report() {
    pi.reported.forEach(line -> report.append(line).append('\n'));
    machine();
    etcd();
    k3s();
    pi.files.forEach(this::describe);
    return report.toString();
  }

  private void machine() {
    report.append("user 0\nmachine aarch64\nsystem Alpine Linux v3.22\n");
    say("free", pi.disk().freeKilobytes());
    sayIf(!pi.disk().isWritable(), "disk-fault", pi.disk().fault());
    say("openrc", "yes");
    say("apk", "yes");
    say("name", pi.name());
    say("clock", pi.fleet.now().minus(pi.behind).getEpochSecond());
    say("boot", pi.boots);
    say("root", pi.system().isInMemory() ? "tmpfs" : "ext4");
    say("card", pi.read(ModelSystem.CARD_NUMBER));
    say("settings-id", pi.read("/etc/etcd-bootstrap/settings-id"));
    say(
        "card-id",
        Content.of(pi.below(ModelProgram.MARKS).keySet() + pi.read(ModelK3s.PASSWORD))
            .sum()
            .hex()
            .substring(0, 12));
    say("reached", pi.address);
    say("address", pi.address + " eth0 24");
    say("mac", "dc:a6:32:00:00:%02d".formatted(pi.number));
    say("updated", ModelFleet.START.getEpochSecond());
    sayIf(pi.has(ModelSystem.JAVA), "java", ModelSystem.JAVA);
    sayIf(!pi.system().kernel().equals(pi.read(ModelSystem.KERNEL)), "outdated", "kernel");
  }

  private void etcd() {
    sayIf(pi.etcd.isPresent(), "etcd", "runs");
    sayIf(pi.member().isHealthy(), "health", "{\"health\":\"true\",\"reason\":\"\"}");
    report.append(pi.member().metrics());
    pi.etcd
        .flatMap(any -> pi.data)
        .ifPresent(data -> say("etcd_debugging_mvcc_current_revision", data.revision()));
    sayIf(pi.data.isPresent(), "data", "/var/lib/etcd/member/wal/0.wal");
    sayIf(pi.has(ModelMember.CONF), "peer", "https://" + pi.address + ":2380");
  }

  private void k3s() {
    ModelK3s k3s = pi.k3s();
    boolean runsServer = pi.k3s.isPresent() && !k3s.isAgent();
    sayIf(
        k3s.settingsFiles().stream().anyMatch(path -> pi.read(path).contains("token")),
        "k3s",
        "token");
    if (k3s.isInstalled()) {
      say("k3s-installed", "yes");
      say("k3s-trial", pi.read(ModelK3sScripts.TRIAL + "/file"));
      say("k3s-need", k3s.scripts().needs("check"));
    }
    sayIf(runsServer, "k3s-runs", "yes");
    sayIf(runsServer && !k3s.hasProcess(), "k3s-respawns", "yes");
    sayIf(pi.has(ModelK3sScripts.STOPPED), "k3s-stopped", "yes");
    sayIf(k3s.isAgent(), "k3s-agent", "/etc/init.d/k3s-agent ");
    if (pi.k3s.isPresent() && k3s.certificate().isPresent()) {
      say("k3s-service", k3s.service() + " " + ModelK3s.DATA);
      report.append(file("k3s.crt", k3s.certificate().get().text()));
    }
    sayIf(runsServer && (k3s.isReady() || k3s.hangs()), "k3s-answers", "yes");
    say("k3s-download", pi.read(ModelK3s.STAGING + "/version"));
    sayIf(pi.has(ModelK3s.SETTINGS + "/first-start"), "k3s-first-start", "yes");
    sayIf(
        k3s.isAgent() && pi.k3s.isPresent(),
        "k3s-agent-runs",
        "yes k3s version " + pi.read(ModelK3s.PROGRAM));
    report.append(pi.sharedAddress().report());
    sayIf(pi.volumes().hasStaleStore(), "stale-store", "yes");
  }

  private void describe(String path, Content content) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    boolean isInSeed = path.startsWith(ModelProgram.SEED);
    if (SUMMED.test(path)) {
      say("sum", content.sum() + "  " + path);
    }
    sayIf(path.startsWith("/usr/local/lib/etcd/v"), "release", name.substring(1));
    if (isInSeed && name.startsWith("birth")
        || path.equals(Layout.KEPT_SEED.child(Birth.FILE).value())) {
      say(name.equals(Birth.FILE) ? "token" : "earlier", tokenOf(content));
    }
    if (path.startsWith(ModelProgram.MARKS)
        || isInSeed && (name.equals(Birth.FILE) || name.equals(SeedRevision.FILE))
        || SHOWN.contains(name)) {
      report.append(file(name, content.text()));
    }
  }

  private static String tokenOf(Content birth) {
    Matcher token = Pattern.compile("(?m)^token: \"(.*)\"$").matcher(birth.text());
    return token.find() ? token.group(1) : "";
  }
}
