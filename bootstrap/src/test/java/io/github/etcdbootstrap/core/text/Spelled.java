package io.github.etcdbootstrap.core.text;

import java.util.List;

/** Remedies as the owner's machine prints them. */
public final class Spelled {
  private Spelled() {}

  public static String text(Remedy remedy) {
    return RemedyPrinter.PLAIN.text(remedy);
  }

  public static List<String> texts(List<Remedy> remedies) {
    return remedies.stream().map(Spelled::text).toList();
  }

  public static String remedy(Problem problem) {
    return text(problem.remedy());
  }

  public static RemedyPrinter printer(Reader reader, String seed) {
    return new RemedyPrinter(reader, seed, RemedyPrinter.Start.BY_NAME);
  }
}
