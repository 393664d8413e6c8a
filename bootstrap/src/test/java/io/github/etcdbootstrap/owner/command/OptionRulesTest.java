package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.text.BadInput;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

class OptionRulesTest {
  private static void check(String typed) {
    ParseResult parsed = new CommandLine(new UpCommand()).parseArgs(typed.split(" "));
    OptionRules.check(parsed, parsed.matchedPositionalValue(0, List.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--remove --k3s",
        "--remove --agent root@a",
        "--remove --defrag",
        "--remove --reboot a",
        "--remove --etcd 3.6",
        "--remove --cluster other",
        "--remove --volume-copies off",
        "--remove a --restore",
        "--remove a --agent root@A",
        "--remove a --replace a",
        "--alert --alert-file f",
        "--gone a",
        "--k3s --k3s-version v1.34.2 --k3s-channel latest"
      })
  void refusesOptionsThatDoNotBelongTogether(String typed) {
    assertThatThrownBy(() -> check(typed)).isInstanceOf(BadInput.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--remove --plan --ca-dir keys",
        "--remove a --k3s",
        "--remove a --agent root@b",
        "--remove a --reboot",
        "--restore --gone a --k3s",
        "--update --defrag"
      })
  void acceptsOptionsThatAllHaveAnEffect(String typed) {
    assertThatCode(() -> check(typed)).doesNotThrowAnyException();
  }
}
