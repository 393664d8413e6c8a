package io.github.etcdbootstrap.core.storage;

import io.github.etcdbootstrap.core.storage.BoltPage.Entry;
import io.github.etcdbootstrap.core.text.ProtoMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Searches the newest changes in a database. */
public final class LastChange {
  /**
   * The number of changes that are searched. K3s writes each lease and node within far fewer, and a
   * database that it does not use may have gigabytes.
   */
  private static final int MAX_CHANGES = 10_000;

  private LastChange() {}

  /**
   * Returns the newest value below a prefix that the parser accepts; empty if there is none, which
   * does not mean that the database is damaged.
   */
  public static <T> Optional<T> in(
      Path database, String prefix, Function<ByteBuffer, Optional<T>> parser) {
    ByteBuffer start = StandardCharsets.UTF_8.encode(prefix);
    Function<Entry, Optional<T>> read =
        change ->
            ProtoMessage.of(ByteBuffer.wrap(change.value()))
                .filter(keyValue -> keyValue.part(1).mismatch(start) == start.remaining())
                .flatMap(keyValue -> parser.apply(keyValue.part(5)));
    AtomicInteger count = new AtomicInteger();
    try (BoltFile file = new BoltFile(database, StandardOpenOption.READ)) {
      return file.last(
              "key",
              change -> read.apply(change).isPresent() || count.incrementAndGet() == MAX_CHANGES)
          .flatMap(read);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
