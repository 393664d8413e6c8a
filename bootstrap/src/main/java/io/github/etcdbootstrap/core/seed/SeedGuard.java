package io.github.etcdbootstrap.core.seed;

import java.util.function.Supplier;

/** Runs an access to the folder of a seed. On a network share, the access gets a timeout. */
interface SeedGuard {
  SeedGuard NONE = Supplier::get;

  <T> T call(Supplier<T> access);
}
