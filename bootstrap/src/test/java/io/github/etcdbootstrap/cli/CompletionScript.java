package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.member.wiring.LiveSessions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.AutoComplete;
import picocli.CommandLine;

/**
 * Writes the files with which bash and fish complete commands into the given folder. This is not in
 * the JAR because hosts do not need it.
 */
public final class CompletionScript {
  private CompletionScript() {}

  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    CommandLine program = Main.commandLine(new LiveSessions(), Main.COMMANDS);
    Files.writeString(
        folder.resolve("etcd-bootstrap.bash"),
        AutoComplete.bash("etcd-bootstrap", program) + NameCompletion.bash(program));
    Files.writeString(
        folder.resolve("etcd-bootstrap.fish"),
        FishCompletion.of(program) + NameCompletion.fish(program));
  }
}
