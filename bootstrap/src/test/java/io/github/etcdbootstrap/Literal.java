package io.github.etcdbootstrap;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A string literal in a Java file. Neighbors that `+` joins are one literal.
 *
 * @param calls the names of the methods in whose arguments it stands, the innermost one first
 */
record Literal(Path file, List<String> calls, String text) {
  static List<Literal> below(Path folder) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (Stream<Path> files = Files.walk(folder);
        StandardJavaFileManager manager =
            compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var sources =
          manager.getJavaFileObjectsFromPaths(
              files.filter(file -> file.toString().endsWith(".java")).toList());
      JavacTask task = (JavacTask) compiler.getTask(null, manager, null, null, null, sources);
      List<Literal> found = new ArrayList<>();
      for (CompilationUnitTree unit : task.parse()) {
        new Collector(Path.of(unit.getSourceFile().getName()), found).scan(unit, List.of());
      }
      return found;
    }
  }

  boolean isInSlowTest() {
    return isInSlowTest(file);
  }

  /** The support classes below the package hosts count too. */
  static boolean isInSlowTest(Path file) {
    return file.toString().matches(".*JarTest[.]java|.*/hosts/.*(HostsTest|(?<!Test))[.]java");
  }

  @Override
  public String toString() {
    return "%s: \"%s\"".formatted(file.getFileName(), text);
  }

  private static final class Collector extends TreeScanner<Void, List<String>> {
    private final Path file;
    private final List<Literal> found;

    Collector(Path file, List<Literal> found) {
      this.file = file;
      this.found = found;
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, List<String> outer) {
      Tree method = call.getMethodSelect();
      scan(method, outer);
      Object name = method instanceof MemberSelectTree member ? member.getIdentifier() : method;
      return scan(
          call.getArguments(), Stream.concat(Stream.of(name.toString()), outer.stream()).toList());
    }

    @Override
    public Void visitLiteral(LiteralTree literal, List<String> calls) {
      if (literal.getValue() instanceof String text) {
        found.add(new Literal(file, calls, text));
      }
      return null;
    }
  }
}
