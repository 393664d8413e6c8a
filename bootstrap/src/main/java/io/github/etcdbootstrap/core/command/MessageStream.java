package io.github.etcdbootstrap.core.command;

import io.github.etcdbootstrap.core.message.CommandNames;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.program.TerminalSize;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Prints messages: for people as text, with commands that work on this machine, and for `up` as
 * JSON.
 */
public final class MessageStream extends PrintStream {
  private final CommandNames commandNames = CommandNames.here();
  private final boolean isJson;

  public MessageStream(OutputStream out) {
    this(out, Message.areJson(System.getenv()));
  }

  /**
   * Always writes UTF-8. In the shell of a boot no locale is set, and arrows would become question
   * marks.
   */
  MessageStream(OutputStream out, boolean isJson) {
    super(out, true, StandardCharsets.UTF_8);
    this.isJson = isJson;
  }

  /** Adapts the commands in a text. The names in JSON stay: `up` adapts them. */
  public void print(Message.Kind kind, CharSequence words) {
    Remedy text = Remedy.of(words);
    super.print(
        isJson
            ? new Message(kind, text.text(), text.command()).json() + "\n"
            : forPeople(text.text()));
  }

  private String forPeople(String text) {
    String typed = commandNames.rewrite(text);
    return TerminalSize.current().map(size -> size.wrap(typed)).orElse(typed);
  }

  /** Prints a text that is meant for other programs. */
  void printAsIs(String text) {
    super.print(isJson ? new Message(Message.Kind.RESULT, text).json() + "\n" : text);
  }

  @Override
  public void print(String text) {
    print(Message.Kind.PROGRESS, text);
  }

  @Override
  public void println(String text) {
    print(text + "\n");
  }
}
