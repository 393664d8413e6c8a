package io.github.etcdbootstrap.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * Java turns any object into a string without a warning, so this test asks the compiler for the
 * types.
 */
class RemedyTest {
  private static final Pattern MAY_HAVE_REMEDY =
      Pattern.compile("Remedy|CharSequence|\\b(fix|remedy|remedies|footer)\\(");

  @Test
  void keepsItsHostBetweenFurtherWords() {
    assertThat(Remedy.on("pi-2", "run: ", "reboot").between("first ", "").then(", and wait"))
        .isEqualTo(
            new Remedy(
                "first run: reboot, and wait",
                Optional.of(new Remedy.HostCommand("reboot", Optional.of("pi-2")))));
  }

  @Test
  void noRemedyLosesItsHostInAString() throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<String> found = new ArrayList<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null,
                  files,
                  error -> found.add(error.toString()),
                  List.of("-proc:none", "-nowarn"),
                  null,
                  files.getJavaFileObjectsFromPaths(sources()));
      Iterable<? extends CompilationUnitTree> units = task.parse();
      task.analyze();
      units.forEach(
          unit -> new LostHosts(Trees.instance(task), found).scan(new TreePath(unit), null));
    }
    assertThat(found).as("add words with between() or then(); print text()").isEmpty();
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (MAY_HAVE_REMEDY.matcher(Files.readString(file)).find()) {
          sources.add(file);
        }
      }
    }
    return sources;
  }

  private static final class LostHosts extends TreePathScanner<Void, Void> {
    private final Trees trees;
    private final List<String> found;

    LostHosts(Trees trees, List<String> found) {
      this.trees = trees;
      this.found = found;
    }

    @Override
    public Void scan(Tree tree, Void unused) {
      if (tree instanceof ExpressionTree) {
        TreePath path = new TreePath(getCurrentPath(), tree);
        if (makesString(getCurrentPath()) && type(path).matches(".*[.](Remedy|CharSequence)>?")
            || isTextInNewProblem(path)) {
          found.add(
              Path.of(path.getCompilationUnit().getSourceFile().getName()).getFileName()
                  + ": "
                  + tree);
        }
      }
      return super.scan(tree, unused);
    }

    private boolean makesString(TreePath path) {
      Tree.Kind kind = path.getLeaf().getKind();
      return kind == Tree.Kind.PLUS
          || kind == Tree.Kind.PLUS_ASSIGNMENT
          || Set.of(
                  "String.formatted",
                  "String.format",
                  "String.join",
                  "String.valueOf",
                  "StringBuilder.append")
              .contains(method(path));
    }

    /** The owner's program may do that: its remedies have the way to the host in their text. */
    private boolean isTextInNewProblem(TreePath path) {
      return Set.of("Problem.remedy", "Remedy.text").contains(method(path))
          && !path.getCompilationUnit().getPackageName().toString().contains(".owner.")
          && Stream.iterate(
                  path, outer -> outer.getLeaf() instanceof ExpressionTree, TreePath::getParentPath)
              .takeWhile(outer -> !type(outer).equals("boolean"))
              .anyMatch(
                  outer ->
                      type(outer).matches(".*[.](Problem|HostFailure|BadInput|Refusal|Finding)"));
    }

    private String type(TreePath path) {
      return String.valueOf(trees.getTypeMirror(path));
    }

    private String method(TreePath path) {
      Element method =
          path.getLeaf() instanceof MethodInvocationTree ? trees.getElement(path) : null;
      return method == null
          ? ""
          : method.getEnclosingElement().getSimpleName() + "." + method.getSimpleName();
    }
  }
}
