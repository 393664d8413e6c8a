package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Receives the messages for the owner, with a small server on the network of the hosts. */
public final class Messages implements AutoCloseable {
  public static final String SECRET = "tk-7f3a9c";
  private static final Duration LONGEST = Duration.ofMinutes(15);
  private static final String ADDRESS = "192.168.7.1";
  private static final String PORT = "8099";

  private final Path folder = TestFolder.temporary("messages");
  private final TestHosts hosts;

  private Messages(TestHosts hosts) {
    this.hosts = hosts;
  }

  public static Messages to(TestHosts hosts) {
    Messages messages = new Messages(hosts);
    messages.answer("200");
    Background.begin(messages::serve);
    return messages;
  }

  private Result serve() {
    return hosts.fromOutside(
        LONGEST.plusSeconds(20),
        "java",
        "-XX:TieredStopAtLevel=1",
        "-Xmx32m",
        "-cp",
        System.getProperty("java.class.path"),
        MessagesMain.class.getName(),
        ADDRESS,
        PORT,
        Long.toString(LONGEST.toSeconds()),
        folder.toString());
  }

  /** Sets the status code of all further answers; with `hang`, the server does not answer. */
  public void answer(String answer) {
    try {
      Path written = Files.writeString(folder.resolve("next"), answer);
      Files.move(
          written,
          folder.resolve("answer"),
          java.nio.file.StandardCopyOption.REPLACE_EXISTING,
          java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String url(String path) {
    return "http://" + ADDRESS + ":" + PORT + path + SECRET;
  }

  /** Returns the accepted messages since the last call, without their sender and time. */
  public List<String> news() {
    List<Path> came = TestFolder.list(folder).stream().filter(Messages::isTaken).sorted().toList();
    List<String> texts = came.stream().map(Messages::text).toList();
    came.forEach(TestFolder::remove);
    return texts;
  }

  private static boolean isTaken(Path file) {
    return file.getFileName().toString().matches("[0-9]+\\.2[0-9]{2}");
  }

  private static String text(Path file) {
    try {
      return Files.readString(file)
          .replaceFirst("^.*\n", "")
          .replaceAll("\n\\(x-k3s.*\\)", "")
          .strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the command lines that all users could see while messages arrived. */
  public List<String> processes() {
    try (Stream<String> lines = Files.lines(folder.resolve("processes"))) {
      return lines.toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    TestFolder.remove(folder);
  }
}
