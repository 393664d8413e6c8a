package io.github.etcdbootstrap.core.text;

import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * A kind of input that is damaged and then read. The result must be a value, or a refusal in two
 * short lines.
 *
 * @param cases how often it is read when all kinds are tested
 * @param files undamaged examples
 */
public record Damaged(String kind, int cases, List<byte[]> files, Reader reader) {
  /** The number of cases for most kinds. */
  public static final int MANY = 2000;

  /**
   * The number of cases for kinds that write each one to the disk. With a small heap, all kinds use
   * it.
   */
  public static final int SOME = 500;

  /** The number of cases for kinds that are slower to read and are also tested elsewhere. */
  public static final int FEW = 100;

  private static final int LONGEST = 500;
  private static final int LONGEST_CHANGE = 1000;
  private static final int MOST = 60;

  public Damaged(String kind, int cases, Reader reader, String... files) {
    this(
        kind,
        cases,
        Arrays.stream(files).map(f -> f.getBytes(StandardCharsets.UTF_8)).toList(),
        reader);
  }

  /** Reads a file and returns the texts that its owner would see, except for errors. */
  public interface Reader {
    public List<String> read(byte[] file) throws Exception;
  }

  /** Reads the undamaged examples, which must succeed, and then damaged ones. */
  public int run(int times, long seed) throws Exception {
    for (byte[] file : files) {
      judge(file, reader.read(file), LONGEST_CHANGE);
    }
    Mutator mutator = new Mutator(seed, files);
    for (int i = 0; i < times; i++) {
      read(mutator.next());
    }
    return times + files.size();
  }

  /** Returns a damaged file. */
  public byte[] one(long seed) {
    return new Mutator(seed, files).next();
  }

  /** Reads a file with any content. */
  public void read(byte[] file) {
    try {
      judge(file, reader.read(file), LONGEST_CHANGE);
    } catch (BadInput e) {
      judge(file, e.problems());
    } catch (HostFailure e) {
      judge(file, List.of(e.problem()));
    } catch (AssertionError e) {
      throw e;
    } catch (Exception | StackOverflowError | OutOfMemoryError e) {
      throw new AssertionError(kind + ": " + e + " for " + shown(file), e);
    }
  }

  private void judge(byte[] file, List<Problem> problems) {
    if (problems.isEmpty() || problems.size() > MOST) {
      throw new AssertionError(kind + " has " + problems.size() + " problems: " + shown(file));
    }
    for (Problem problem : problems) {
      judge(file, List.of(problem.cause(), Spelled.text(problem.remedy())), LONGEST);
    }
  }

  private void judge(byte[] file, List<String> lines, int longest) {
    for (String line : lines) {
      boolean plain = line.codePoints().noneMatch(Damaged::isOdd);
      if (line.isEmpty() || line.length() > longest || !plain) {
        throw new AssertionError(kind + " says " + YamlString.of(line) + " for " + shown(file));
      }
    }
  }

  private static boolean isOdd(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }

  private static String shown(byte[] file) {
    String text = new String(file, StandardCharsets.ISO_8859_1);
    return file.length
        + " bytes: "
        + YamlString.of(text.substring(0, Math.min(1000, text.length())));
  }
}
