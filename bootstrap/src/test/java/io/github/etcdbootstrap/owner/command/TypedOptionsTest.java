package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

class TypedOptionsTest {
  @Command(name = "program")
  private static final class Program {
    @Option(names = "--seed", scope = ScopeType.INHERIT)
    private String seed;
  }

  @Command(name = "up")
  private static final class Up implements Runnable {
    @Option(names = "--etcd")
    private String etcd;

    @Option(names = "--k3s-extra-args")
    private String arguments;

    @Parameters private List<String> hosts;
    @Spec private CommandSpec spec;
    private List<String> words;
    private List<String> options;

    @Override
    public void run() {
      words = TypedOptions.commandWithout(hosts, spec);
      options = TypedOptions.options(spec, any -> true);
    }
  }

  @Test
  void keepsAllOptionsAsTheyWereTyped() {
    Up up = new Up();
    new CommandLine(new Program())
        .addSubcommand(up)
        .execute("--seed", "my seed", "up", "root@one", "--etcd=3.5.36", "root@two");
    assertThat(up.words).containsExactly("up", "--seed", "my seed", "--etcd=3.5.36");
  }

  @Test
  void hidesSecrets() {
    Up up = new Up();
    new CommandLine(up).execute("--k3s-extra-args", "--agent-token swordfish --debug", "root@one");
    assertThat(up.words).containsExactly("--k3s-extra-args", "--agent-token <hidden> --debug");
    assertThat(up.options).containsExactly("--k3s-extra-args '--agent-token <hidden> --debug'");
  }
}
