package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.port.Daemon;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.commons.exec.ExecuteStreamHandler;

/**
 * Collects the output of a command until the command itself ends. A daemon that the command started
 * may keep the pipes open for ever, so nothing here waits until they are closed.
 */
final class CommandOutput implements ExecuteStreamHandler {
  /** Enough for the objects of a large K3s cluster: 1,000 volumes take 3 MB as etcdctl's JSON. */
  private static final int MAX_OUTPUT_BYTES = 32 << 20;

  private static final int MAX_ERROR_BYTES = 64 << 10;
  private static final int MAX_LINE_LENGTH = 8 << 10;
  private static final long SHORTEST_PAUSE_NANOS = 5_000_000;
  private static final long LONGEST_PAUSE_NANOS = 100_000_000;

  private final Output out;
  private final Output err;
  private final CommandInput input;
  private final Thread pump = Daemon.thread("command output", this::pump);
  private final Thread feed = Daemon.thread("command input", this::feed);
  private OutputStream stdin;
  private volatile boolean ended;

  CommandOutput(CommandInput input, OutputListener listener) {
    this.input = input;
    this.out = new Output(listener.out(), MAX_OUTPUT_BYTES);
    this.err = new Output(listener.err(), MAX_ERROR_BYTES);
  }

  @Override
  public void setProcessInputStream(OutputStream to) throws IOException {
    stdin = to;
    if (input == CommandInput.NONE) {
      to.close();
    }
  }

  @Override
  public void setProcessOutputStream(InputStream stdout) {
    out.from = stdout;
  }

  @Override
  public void setProcessErrorStream(InputStream stderr) {
    err.from = stderr;
  }

  @Override
  public void start() {
    pump.start();
    if (input != CommandInput.NONE) {
      feed.start();
    }
  }

  @Override
  public void stop() {
    ended = true;
    LockSupport.unpark(pump);

    feed.interrupt();
    try {
      stdin.close();
    } catch (IOException e) {
      // The command has ended without reading all of its input, which does not mean that it failed
      // to start.
    }
    try {
      pump.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  String out() {
    return out.text();
  }

  String err() {
    return err.text();
  }

  private void feed() {
    try (OutputStream target = stdin) {
      input.writeTo(target);
    } catch (IOException e) {
      // The command has closed its input. Its exit code tells whether it needed the rest.
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Reads only what is already there. A blocking read would wait for every process that has the
   * pipe open.
   */
  private void pump() {
    try {
      long lastOutput = System.nanoTime();
      boolean last;
      do {
        last = ended;
        if (out.readAvailable() | err.readAvailable()) {
          lastOutput = System.nanoTime();
        } else if (!last) {
          pauseAfter(System.nanoTime() - lastOutput);
        }
      } while (!last);
      out.endLine();
      err.endLine();
    } catch (IOException e) {
      // The command has closed its output, so everything was read.
      return;
    }
  }

  /** Pauses longer after a long silence: `up` keeps two silent commands open for each host. */
  private static void pauseAfter(long silenceNanos) {
    LockSupport.parkNanos(
        Math.max(SHORTEST_PAUSE_NANOS, Math.min(LONGEST_PAUSE_NANOS, silenceNanos / 20)));
  }

  private static final class Output {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Consumer<String> listener;
    private final int maxBytes;
    private InputStream from;

    Output(Consumer<String> listener, int maxBytes) {
      this.listener = listener;
      this.maxBytes = maxBytes;
    }

    /**
     * Reads what is available now, so that a daemon that keeps writing does not hold up the caller.
     */
    boolean readAvailable() throws IOException {
      byte[] available = from.readNBytes(from.available());
      bytes.write(available, 0, Math.min(available.length, maxBytes - bytes.size()));
      for (byte b : available) {
        if (b == '\n') {
          endLine();
        } else if (line.size() < MAX_LINE_LENGTH) {
          line.write(b);
        }
      }
      return available.length > 0;
    }

    /** Passes the current line to the listener, even if it has no line break yet. */
    void endLine() {
      if (line.size() > 0) {
        listener.accept(line.toString(StandardCharsets.UTF_8));
        line.reset();
      }
    }

    String text() {
      return bytes.toString(StandardCharsets.UTF_8).strip();
    }
  }
}
