package io.github.etcdbootstrap.owner.up.settings;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what belongs to a service: its script and settings, what is named after it, the services
 * that it needs, and all that these files name in turn. It goes as far as a tree knows the files.
 */
final class ServiceDependencies {
  static final String SCRIPTS = "/etc/init.d/";
  private static final String SETTINGS = "/etc/conf.d/";

  /** Scripts call these programs without a path. */
  static final List<String> PROGRAMS = List.of("/usr/local/bin", "/usr/local/sbin");

  /** The folders in which something may be named after a service. */
  static final List<String> HOMES = List.of("/etc", "/opt", "/usr/local/etc", "/var/lib", "/srv");

  private static final Pattern NEEDS =
      Pattern.compile("(?m)(?:^|[\\s;{])(?:rc_)?(?:need|want)[ \\t=]+([^;}\\n]*)");

  private final FileTree tree;
  private final Set<String> paths = new LinkedHashSet<>();

  private ServiceDependencies(FileTree tree) {
    this.tree = tree;
  }

  static Set<String> of(String service, FileTree tree) {
    ServiceDependencies files = new ServiceDependencies(tree);
    files.addService(service);
    return files.paths;
  }

  /** Returns a script with what it names. */
  static Set<String> ofScript(String path, FileTree tree) {
    ServiceDependencies files = new ServiceDependencies(tree);
    files.add(path);
    return files.paths;
  }

  /** Returns the script and the settings that OpenRC reads. `a.b` also has those of `a`. */
  static List<String> readByOpenRc(String service) {
    return List.of(SCRIPTS + service, SETTINGS + service, SETTINGS + service.split("\\.", 2)[0]);
  }

  /** Returns true for such as /etc/chrony for chronyd, or /etc/sysctl.d for sysctl. */
  static boolean isNamedAfter(String name, String service) {
    String base = service.split("\\.", 2)[0];
    return Stream.of(base, base.replaceFirst("(?<=...)d$", ""))
        .anyMatch(word -> name.matches(Pattern.quote(word) + "([.-].*)?"));
  }

  private void addService(String service) {
    readByOpenRc(service).forEach(this::add);
    HOMES.stream()
        .flatMap(home -> tree.children(tree.real(home)).stream())
        .filter(node -> isNamedAfter(node.name(), service))
        .forEach(node -> add(node.path()));
  }

  private void add(String path) {
    if (!paths.add(path) || !PathRules.PLAIN.mayKeep(path) && !path.startsWith(SCRIPTS)) {
      return;
    }
    if (NamedPaths.isOfOneProgram(path) || HOMES.contains(FileTree.parent(path))) {
      tree.below(tree.real(path)).stream()
          .filter(node -> !node.isFolder() && !NamedPaths.isOutput(node.path()))
          .forEach(node -> add(node.path()));
    }
    tree.text(path).map(NamedPaths::withoutComments).ifPresent(code -> addNamed(path, code));
  }

  private void addNamed(String path, String code) {
    NamedPaths.in(code).forEach(this::add);
    Set<String> words = new HashSet<>(List.of(code.split("[^\\w.+-]+")));
    PROGRAMS.stream()
        .flatMap(folder -> tree.children(folder).stream())
        .filter(program -> words.contains(program.name()))
        .forEach(program -> add(program.path()));
    if (path.startsWith(SCRIPTS) || path.startsWith(SETTINGS)) {
      NEEDS
          .matcher(code)
          .results()
          .flatMap(found -> Stream.of(found.group(1).split("[\\s\"']+")))
          .filter(other -> other.matches("\\w[\\w.-]*") && !ServiceRules.isAlpines(other))
          .filter(other -> !paths.contains(SCRIPTS + other))
          .forEach(this::addService);
    }
  }
}
