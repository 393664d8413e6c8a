package io.github.etcdbootstrap.core.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks the owner a question. All commands ask in this way, on a Pi and on the owner's machine. */
@FunctionalInterface
public interface Prompt {

  /** Shows a question, and returns the line that is typed; nothing at the end of the input. */
  Optional<String> readLine(String question);

  /** Returns a prompt that reads no further than each answer, so that the next one is not lost. */
  static Prompt of(Consumer<String> out, InputStream in) {
    return question -> {
      out.accept(question);
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      try {
        int next;
        while ((next = in.read()) >= 0 && next != '\n') {
          line.write(next);
        }
        return next < 0 && line.size() == 0
            ? Optional.empty()
            : Optional.of(line.toString(StandardCharsets.UTF_8));
      } catch (IOException terminalIsGone) {
        return Optional.empty();
      }
    };
  }

  /** Returns the answer to an open question; an empty text at the end of the input. */
  default String ask(String question) {
    return readLine(question).orElse("").strip();
  }

  /** Asks until the answer is yes or no. The end of the input is a no. */
  default boolean confirm(String question) {
    for (String words = question; ; words = "Please type") {
      String answer = readLine(words + " yes or no:").orElse("no").strip();
      if (answer.matches("(?i)y|yes|n|no")) {
        return answer.matches("(?i)y|yes");
      }
    }
  }
}
