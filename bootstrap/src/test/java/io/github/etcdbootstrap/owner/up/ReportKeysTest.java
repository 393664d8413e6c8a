package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.KeyLines;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the keys that each parser knows with those that its script prints. */
class ReportKeysTest {
  /** Matches a key where the shell, awk, sed or stat prints it. */
  private static final String PRINTED =
      "(?:\\b(?:say|lines) |(?:echo|print|-c) [\"']|\\bs[/|].*[/|]|_fact )%s[ \"]";

  @ParameterizedTest
  @CsvSource({
    "host.LookKey, look, file",
    "alpine.DisklessHost$Key, install, ''",
    "remove.HostCleanup$Key, remove, ''",
    "seed.TrustUpdate$Key, list-trusted-cas, ''",
    "settings.CardSurvey$Key, pack-settings, ''",
    "system.UpdatePlan$Key, update, copying"
  })
  void aParserKnowsTheKeysOfItsScript(String type, String name, String readElsewhere)
      throws ClassNotFoundException {
    String script = Program.script("ssh/" + name).text().replaceAll("(?m)^\\s*#.*", "");
    List<String> known =
        Stream.of(Class.forName(getClass().getPackageName() + "." + type).getEnumConstants())
            .map(key -> KeyLines.word((Enum<?>) key))
            .toList();

    assertThat(known)
        .allMatch(
            key -> Pattern.compile(PRINTED.formatted(key)).matcher(script).find(), "is printed");
    assertThat(
            Pattern.compile("\\b(?:say|lines) ([\\w-]+) ")
                .matcher(script)
                .results()
                .map(key -> key.group(1)))
        .allMatch(key -> known.contains(key) || key.equals(readElsewhere), "is parsed");
  }
}
