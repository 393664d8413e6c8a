package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Architecture;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalInt;

/** The start of a Linux program (elf(5)), which names the processor that it is made for. */
public final class Elf {
  public static final int HEAD = 20;

  private static final byte[] MAGIC = {0x7f, 'E', 'L', 'F'};
  private static final int MACHINE = 18;

  private Elf() {}

  /** The processor's number; empty if this is not a program or too short. */
  public static OptionalInt machine(byte[] head, int length) {
    boolean is = length >= HEAD && Arrays.equals(head, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    // Both processors that etcd supports are little-endian. Any other yields an unknown number.
    return is
        ? OptionalInt.of(head[MACHINE] & 0xff | (head[MACHINE + 1] & 0xff) << 8)
        : OptionalInt.empty();
  }

  /**
   * Checks the processor. A file that is not a program passes, because the checksum decides about
   * it.
   *
   * @throws IOException if the program is made for another processor
   */
  static void check(String program, byte[] head, Architecture wanted) throws IOException {
    OptionalInt machine = machine(head, head.length);
    if (machine.isPresent() && machine.getAsInt() != wanted.elfMachine()) {
      String is =
          Architecture.ofElf(machine.getAsInt())
              .map(Architecture::toString)
              .orElse("another processor (ELF machine " + machine.getAsInt() + ")");
      throw new IOException("holds " + program + " for " + is);
    }
  }
}
