package io.github.etcdbootstrap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The classes that have test cases, whatever their names are. */
public final class TestClasses {
  /** The tag of the cases that only `./test --long` runs. */
  public static final String VARIANTS = "variants";

  /** The tag of the unit tests that plain `./test` leaves to `--changed` and `--all`. */
  public static final String EXTENDED = "extended";

  /** The tag of a unit test class of several seconds, which `mvn verify` leaves to `./test`. */
  public static final String SLOW = "slow";

  /** The tag of the cases in memory that only the part `fleet` runs. */
  public static final String FLEET = "fleet";

  private static final Path SOURCES = Path.of("src/test/java");

  private TestClasses() {}

  public static List<Class<?>> all() {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files
          .map(file -> SOURCES.relativize(file).toString())
          .filter(name -> name.endsWith(".java") && !name.endsWith("package-info.java"))
          .map(name -> name.replaceFirst("[.]java$", "").replace('/', '.'))
          .flatMap(name -> withNested(load(name)))
          .filter(type -> !Modifier.isAbstract(type.getModifiers()) && hasCases(type))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether `mvn test` leaves a class out. The rule is that of bootstrap/pom.xml. */
  public static boolean isSlow(Class<?> test) {
    return test.getName().matches(".*[.]hosts[.]\\w*HostsTest|.*JarTest");
  }

  public static List<Method> cases(Class<?> test) {
    return AnnotationSupport.findAnnotatedMethods(
        test, Testable.class, HierarchyTraversalMode.TOP_DOWN);
  }

  /** Returns the tags of all cases. A case without one counts as "usual". */
  public static Set<String> tags(Class<?> test) {
    return cases(test).stream()
        .map(method -> tags(test, method))
        .flatMap(tags -> tags.isEmpty() ? Stream.of("usual") : tags.stream())
        .collect(Collectors.toSet());
  }

  public static List<String> tags(Class<?> test, Method method) {
    return Stream.concat(ownTags(test), ownTags(method)).toList();
  }

  private static Stream<String> ownTags(AnnotatedElement element) {
    return AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream().map(Tag::value);
  }

  /** ArchUnit's cases are fields. */
  private static boolean hasCases(Class<?> type) {
    return !cases(type).isEmpty()
        || !AnnotationSupport.findAnnotatedFields(type, Testable.class).isEmpty();
  }

  private static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(TestClasses::withNested));
  }

  private static Class<?> load(String name) {
    return ReflectionSupport.tryToLoadClass(name).getOrThrow(IllegalStateException::new);
  }
}
