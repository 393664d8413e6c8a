package io.github.etcdbootstrap.hosts.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A server that receives messages, and ends after a given time. */
public final class MessagesMain {
  private final Path folder;

  private MessagesMain(Path folder) {
    this.folder = folder;
  }

  /**
   * Takes address, port, time in seconds and a folder. Each message becomes a file in the folder.
   * The file `answer` there has the status code of the answer; while it is `hang`, the server does
   * not answer.
   */
  public static void main(String[] args) throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(args[0], Integer.parseInt(args[1])), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", new MessagesMain(Path.of(args[3]))::take);
    server.start();
    TimeUnit.SECONDS.sleep(Long.parseLong(args[2]));
    System.exit(0);
  }

  private void take(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString();
    String text = path + "\n" + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Files.write(
        folder.resolve("processes"),
        commandLines(),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    boolean hangs = answer().equals("hang");
    while (answer().equals("hang")) {
      pause();
    }
    if (hangs) {
      exchange.close();
      return;
    }
    int code = Integer.parseInt(answer());
    Path written = Files.writeString(Files.createTempFile(folder, "new", ""), text);
    Files.move(written, folder.resolve("%020d.%d".formatted(System.nanoTime(), code)));
    exchange.sendResponseHeaders(code, -1);
    exchange.close();
  }

  private String answer() throws IOException {
    return Files.readString(folder.resolve("answer")).strip();
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(100);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the command lines of all processes, including those of the hosts. */
  private static List<String> commandLines() throws IOException {
    try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
      return processes.map(MessagesMain::commandLine).filter(line -> !line.isEmpty()).toList();
    }
  }

  private static String commandLine(Path process) {
    try {
      return Files.readString(process.resolve("cmdline")).replace('\0', ' ').replace('\n', ' ');
    } catch (IOException | UncheckedIOException e) {
      return "";
    }
  }
}
