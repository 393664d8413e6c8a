package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.files.FileTail;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The framing of every answer. The host prints a line before the output of a script, and the exit
 * code after it. The first separates the answer from the greeting of a login shell, and the second
 * proves that nothing was cut off.
 */
final class Frame {
  private static final String BEGIN = "etcd-bootstrap answers:";
  private static final String END = "etcd-bootstrap has answered: ";
  private static final Pattern TRAILER = Pattern.compile("\n" + END + "(\\d{1,3})(\n|$)");

  /** Room for the trailer, and for what a shell prints when it logs out. */
  private static final int TAIL_BYTES = 4096;

  /**
   * Runs its arguments on this machine, and saves their output after the first line of the frame in
   * the file $0. A shell reads a line from a pipe without taking any byte after it.
   */
  static final String INTO =
      """
      umask 077
      status=$({ { "$@"; echo $? >&3; } | {
        while IFS= read -r line && [ "$line" != '%s' ]; do :; done
        cat >"$0" || cat >/dev/null
      }; } 3>&1)
      exit "$status"
      """
          .formatted(BEGIN);

  private Frame() {}

  /** Returns the line that runs a call in a frame, whatever the umask of the login or of doas. */
  static String line(HostCall call) {
    String frame =
        "umask 022; echo; echo %s; \"$@\"; printf \"\\n%s%%s\\n\" $?".formatted(BEGIN, END);
    String script =
        call.script().isTooLongForALine()
            ? call.script().readingLine(call.arguments())
            : call.script().line(call.arguments());
    return "sh -c %s up %s".formatted(Shell.quote(frame), script);
  }

  /** Returns the input for that line, which may begin with the script. */
  static CommandInput input(HostCall call) {
    if (!call.script().isTooLongForALine()) {
      return call.input();
    }
    return stdin -> {
      stdin.write(Content.of(call.script().text()).bytes());
      call.input().writeTo(stdin);
    };
  }

  /** Returns a listener that passes on only the lines within the frame. */
  static OutputListener inside(OutputListener listener) {
    AtomicBoolean isInside = new AtomicBoolean();
    return new OutputListener(
        line -> {
          if (line.equals(BEGIN) || line.startsWith(END)) {
            isInside.set(line.equals(BEGIN));
          } else if (isInside.get()) {
            listener.out().accept(line);
          }
        },
        listener.err());
  }

  /** Returns the outcome of the script itself; empty if its answer is incomplete. */
  static Optional<Commands.Outcome> open(HostCall call, Commands.Outcome framed) {
    String name = call.script().toString();
    if (call.file().isPresent()) {
      return cutTrailer(call.file().get())
          .map(exit -> new Commands.Outcome(name, exit, "", framed.err()));
    }
    String text = framed.out();
    int begin = text.indexOf(BEGIN + "\n");
    return trailer(text)
        .filter(end -> begin >= 0 && end.start() > begin)
        .map(
            end ->
                new Commands.Outcome(
                    name,
                    Integer.parseInt(end.group(1)),
                    text.substring(begin + BEGIN.length(), end.start()).strip(),
                    framed.err()));
  }

  private static Optional<MatchResult> trailer(String text) {
    return TRAILER.matcher(text).results().reduce((earlier, last) -> last);
  }

  /** Removes the trailer from a file, and returns its exit code. */
  private static Optional<Integer> cutTrailer(String file) {
    String tail = FileTail.read(file, TAIL_BYTES);
    Optional<MatchResult> end = trailer(tail);
    end.ifPresent(found -> FileTail.cut(file, tail.length() - found.start()));
    return end.map(found -> Integer.valueOf(found.group(1)));
  }
}
