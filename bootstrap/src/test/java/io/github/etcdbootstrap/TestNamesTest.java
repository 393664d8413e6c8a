package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Maven selects tests by their names, and says nothing about those that it leaves out. */
class TestNamesTest {
  private static final List<Class<?>> TESTS = TestClasses.all();

  @Test
  void eachClassWithCasesHasANameThatMavenRuns() {
    assertThat(TESTS)
        .contains(TestNamesTest.class, ArchitectureTest.class)
        .filteredOn(test -> test.isMemberClass() || !test.getName().endsWith("Test"))
        .as("classes that Maven skips; make each a top-level class whose name ends in Test")
        .isEmpty();
  }

  @Test
  void noCaseIsPrivateOrStatic() {
    assertThat(TESTS.stream().flatMap(test -> TestClasses.cases(test).stream()))
        .filteredOn(method -> !method.isAnnotationPresent(ArchTest.class))
        .filteredOn(method -> (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0)
        .as("cases that JUnit skips")
        .isEmpty();
  }

  @Test
  void noUnitTestHasTheNameOfASlowTest() {
    assertThat(TESTS)
        .filteredOn(TestClasses::isSlow)
        .filteredOn(test -> !test.getPackageName().endsWith(".hosts"))
        .filteredOn(TestNamesTest::isNamedAfterAClass)
        .as("unit tests that `mvn test` skips; give each another name")
        .isEmpty();
  }

  @Test
  void mavenLeavesOutOnlyTheSlowTestsAndRunsThemLater() throws IOException {
    String pom = Files.readString(Path.of("pom.xml"));

    for (String element : List.of("exclude", "include")) {
      assertThat(Pattern.compile("<" + element + ">(.*Test.*)<").matcher(pom).results())
          .extracting(pattern -> pattern.group(1))
          .as("the patterns that TestClasses.isSlow and runner.d/select.sh repeat")
          .containsExactly("**/hosts/*HostsTest.java", "**/*JarTest.java");
    }
  }

  @Test
  void eachTestThatStartsProgramsSaysWhatItNeeds() throws IOException {
    for (Class<?> test : TESTS) {
      if (NeedsCondition.needsOf(test).isEmpty()) {
        Path source = Path.of("src/test/java", test.getName().replace('.', '/') + ".java");
        assertThat(Files.readAllLines(source))
            .filteredOn(line -> line.matches("(import|package) .*[.](scripts[.;].*|LocalCommand;)"))
            .as("add @Needs to %s", test.getSimpleName())
            .isEmpty();
      }
    }
  }

  private static boolean isNamedAfterAClass(Class<?> test) {
    String subject = test.getName().replaceFirst("Test$", "");
    return ReflectionSupport.tryToLoadClass(subject).toOptional().isPresent();
  }
}
