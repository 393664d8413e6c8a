package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The longer texts with which a {@link FakeRemote} answers. */
final class FakeReports {
  private FakeReports() {}

  /** Returns the lines of a host's report that describe its copy of the seed. */
  static String seedReport(Map<String, Content> seed) {
    List<String> lines = new ArrayList<>();
    seed.forEach(
        (file, content) -> {
          String folder = file.matches(".*-[0-9a-f]{16}\\..*") ? "/members/" : "/";
          String path = Layout.PRIVATE_SEED + folder + file;
          lines.add("sum " + Sha256.of(content.bytes()) + "  " + path);
        });
    for (String file : List.of(Birth.FILE, SeedRevision.FILE)) {
      if (seed.containsKey(file)) {
        lines.add("file " + file);
        seed.get(file).text().lines().forEach(line -> lines.add("line " + line));
      }
    }
    seed.forEach(
        (file, content) -> {
          if (file.startsWith("birth")) {
            String token = content.text().replaceFirst("(?s).*token: \"(.*?)\".*", "$1");
            lines.add((file.equals(Birth.FILE) ? "token " : "earlier ") + token);
          }
        });
    return String.join("\n", lines);
  }

  /** Returns the files of a host's seed, as the host sends them. */
  static String seedCopy(Map<String, Content> seed) {
    return seed.entrySet().stream()
        .map(
            file ->
                "file %s\nline %s\n"
                    .formatted(
                        file.getKey(), Base64.getEncoder().encodeToString(file.getValue().bytes())))
        .collect(Collectors.joining());
  }

  /** Returns the kubeconfig of a K3s server. */
  static String kubeconfig(String key) {
    return """
        apiVersion: v1
        clusters:
        - cluster:
            certificate-authority-data: Q0E=
            server: https://127.0.0.1:6443
          name: default
        contexts:
        - context:
            cluster: default
            user: default
          name: default
        current-context: default
        kind: Config
        preferences: {}
        users:
        - name: default
          user:
            client-key-data: %s
        """
        .formatted(key);
  }
}
