package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The programs that listen on TCP ports, as /proc shows them.
 *
 * @param pause gives a process that is exiting the time to close its sockets
 */
record Listeners(Path proc, Processes processes, Runnable pause) {
  private static final String LISTEN = "0A";
  private static final long EXIT_NANOS = 300_000_000;

  Listeners(Path proc, Processes processes) {
    this(proc, processes, () -> LockSupport.parkNanos(EXIT_NANOS));
  }

  /**
   * Returns the programs that listen on these ports, sorted by port. If a socket has no process,
   * the tables are read again: the process may just have exited, like an etcd with damaged data.
   */
  List<Host.Listener> on(Set<Integer> ports) {
    List<Host.Listener> found = read(ports);
    if (found.stream().allMatch(listener -> listener.process().isPresent())) {
      return found;
    }
    pause.run();
    return read(ports);
  }

  private List<Host.Listener> read(Set<Integer> ports) {
    return Stream.of("net/tcp", "net/tcp6")
        .flatMap(table -> lines(table).stream())
        .map(line -> line.strip().split("\\s+"))
        .filter(words -> words.length >= 10 && words[3].equals(LISTEN))
        .filter(words -> ports.contains(port(words)))
        .map(this::listener)
        .sorted(Comparator.comparingInt(Host.Listener::port))
        .toList();
  }

  /** Returns the lines of a table; none if it does not exist, as tcp6 on a machine without IPv6. */
  private List<String> lines(String table) {
    return FileErrors.ifReadable(
            proc.resolve(table), file -> Files.readAllLines(file, StandardCharsets.ISO_8859_1))
        .orElse(List.of());
  }

  /** Parses a line of the table: `sl local_address rem_address st … inode`. */
  private Host.Listener listener(String[] words) {
    Optional<Host.Process> holder = processes.holderOf("socket:[" + words[9] + "]");
    return new Host.Listener(address(words[1].split(":")[0]), port(words), holder);
  }

  private static int port(String[] words) {
    return Integer.parseInt(words[1].split(":")[1], 16);
  }

  /** Parses an address, which consists of 32-bit words in the byte order of the machine. */
  private static IpAddress address(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    ByteBuffer bytesInOrder = ByteBuffer.allocate(bytes.length);
    ByteBuffer words = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      bytesInOrder.putInt(words.getInt());
    }
    try {
      return Resolver.ip(InetAddress.getByAddress(bytesInOrder.array()));
    } catch (IOException e) {
      throw new IllegalStateException(hex, e);
    }
  }
}
