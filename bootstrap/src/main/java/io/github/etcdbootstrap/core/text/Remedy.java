package io.github.etcdbootstrap.core.text;

import io.github.etcdbootstrap.core.text.RemedyPart.ByReader;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPart.Command.Kind;
import io.github.etcdbootstrap.core.text.RemedyPart.Condition;
import io.github.etcdbootstrap.core.text.RemedyPart.Words;
import java.util.ArrayList;
import java.util.Formattable;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * What to do about a problem: commands with their places, things to do by hand, and conditions.
 * Only a {@link RemedyPrinter} makes text of a remedy. This class has no `toString`, so that Error
 * Prone rejects a remedy in a string.
 */
public final class Remedy {
  public static final Remedy NONE = of("");

  /** This program without a command, which repairs a Pi: `run %s on each Pi`. */
  public static final Remedy PROGRAM = program("");

  private final List<RemedyPart> parts = new ArrayList<>();

  /** Joins adjacent words, so that remedies that read alike are equal. */
  public Remedy(List<? extends RemedyPart> given) {
    for (RemedyPart part : given) {
      int last = parts.size() - 1;
      if (part instanceof Words next && last >= 0 && parts.get(last) instanceof Words before) {
        parts.set(last, new Words(before.text() + next.text()));
      } else if (!part.equals(new Words(""))) {
        parts.add(part);
      }
    }
  }

  public static Remedy of(String words) {
    return new Remedy(List.of(new Words(words)));
  }

  /** Works like {@link String#format}, but an argument that is a remedy keeps its parts. */
  public static Remedy of(String format, Object... arguments) {
    List<RemedyPart> parts = new ArrayList<>();
    StringBuilder words = new StringBuilder();
    Object[] values = arguments.clone();
    for (int i = 0; i < values.length; i++) {
      if (values[i] instanceof Remedy inner) {
        Formattable insertion =
            (formatter, flags, width, precision) -> {
              parts.add(new Words(words.toString()));
              parts.addAll(inner.parts);
              words.setLength(0);
            };
        values[i] = insertion;
      }
    }
    parts.add(new Words(new Formatter(words, Locale.ROOT).format(format, values).toString()));
    return new Remedy(parts);
  }

  /** Returns a condition, which ends with its punctuation, and the steps that depend on it. */
  public static Remedy when(String condition, Remedy steps) {
    return new Remedy(List.of(new Condition(condition))).then(steps);
  }

  public static Remedy when(String condition, String format, Object... arguments) {
    return when(condition, of(format, arguments));
  }

  public static Remedy command(Kind kind, String line, Place place) {
    return new Remedy(List.of(new Command(kind, line, place)));
  }

  /** Returns a command of this program for the owner's machine. */
  public static Remedy owners(String line) {
    return command(Kind.OWNERS, line, Place.HERE);
  }

  /** Returns a command of this program for the Pi that has the problem. */
  public static Remedy program(String line) {
    return command(Kind.PROGRAM, line, Place.HERE);
  }

  /** Returns a line for root's shell on the Pi that has the problem. */
  public static Remedy shell(String line) {
    return command(Kind.SHELL, line, Place.HERE);
  }

  /** Returns words followed by {@link #shell}. */
  public static Remedy here(String words, String line) {
    return shell(line).after(words);
  }

  /** Returns a command of this program for that member's Pi, after words that say so. */
  public static Remedy on(String member, String line) {
    return of("on %s: %s", member, program(line).at(Place.of(member)));
  }

  public static Remedy join(String separator, List<Remedy> all) {
    return all.stream().reduce((first, next) -> first.then(separator).then(next)).orElse(NONE);
  }

  public Remedy then(Remedy next) {
    return of("%s%s", this, next);
  }

  public Remedy then(String words) {
    return then(of(words));
  }

  public Remedy after(String words) {
    return of(words).then(this);
  }

  /** Returns the same commands for another Pi. */
  public Remedy at(Place place) {
    return withCommands(one -> command(one.kind(), one.line(), place));
  }

  /** Returns the same commands with further options or hosts. */
  public Remedy with(String options) {
    return withCommands(one -> command(one.kind(), one.line() + " " + options, one.place()));
  }

  public Remedy withCommands(Function<Command, Remedy> replacement) {
    List<RemedyPart> replaced = new ArrayList<>();
    for (RemedyPart part : parts) {
      replaced.addAll(part instanceof Command one ? replacement.apply(one).parts : List.of(part));
    }
    return new Remedy(replaced);
  }

  /** Returns the steps that this reader has to take. */
  public Remedy forReader(Reader reader) {
    List<RemedyPart> chosen = new ArrayList<>();
    for (RemedyPart part : parts) {
      if (part instanceof ByReader choice) {
        chosen.addAll(choice.steps().get(reader).forReader(reader).parts);
      } else {
        chosen.add(part);
      }
    }
    return new Remedy(chosen);
  }

  /** Splits this remedy at its line breaks. An empty remedy has no line. */
  public List<Remedy> lines() {
    List<Remedy> lines = new ArrayList<>();
    List<RemedyPart> line = new ArrayList<>();
    for (RemedyPart part : parts) {
      String[] pieces = part instanceof Words words ? words.text().split("\n", -1) : new String[0];
      for (int i = 0; i < pieces.length - 1; i++) {
        line.add(new Words(pieces[i]));
        lines.add(new Remedy(line));
        line.clear();
      }
      line.add(part instanceof Words ? new Words(pieces[pieces.length - 1]) : part);
    }
    if (!isEmpty()) {
      lines.add(new Remedy(line));
    }
    return lines;
  }

  public List<RemedyPart> parts() {
    return List.copyOf(parts);
  }

  public List<Command> commands() {
    return parts.stream().filter(Command.class::isInstance).map(Command.class::cast).toList();
  }

  public boolean isEmpty() {
    return parts.isEmpty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Remedy remedy && parts.equals(remedy.parts);
  }

  @Override
  public int hashCode() {
    return parts.hashCode();
  }
}
