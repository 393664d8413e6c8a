package io.github.etcdbootstrap.hosts.support;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Selects rows of a table that is too long for `./test --all`. `--long` runs all of them. */
public final class Sample {
  /** The seed from the runner. Without one, nothing is left out. */
  public static final Optional<Integer> SEED =
      Optional.ofNullable(Integer.getInteger("sample.seed"));

  private Sample() {}

  /** Returns this many rows, in the order of the table. */
  public static <T> Stream<T> of(int count, List<T> rows) {
    if (SEED.isEmpty() || rows.size() <= count) {
      return rows.stream();
    }
    return new SplittableRandom(SEED.get())
        .ints(0, rows.size())
        .distinct()
        .limit(count)
        .sorted()
        .mapToObj(rows::get);
  }
}
