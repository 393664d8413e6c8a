package io.github.etcdbootstrap.core.command;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.program.TerminalSize;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints messages: for people as text that fits the terminal, and for `up` as JSON. */
public final class MessageStream extends PrintStream {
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

  /** In JSON the commands stay values, which `up` spells for the owner's machine. */
  public void print(Message.Kind kind, Remedy text, RemedyPrinter printer) {
    if (isJson) {
      super.print(new Message(kind, text).json(printer) + "\n");
    } else {
      String spelled = printer.text(text);
      super.print(TerminalSize.current().map(size -> size.wrap(spelled)).orElse(spelled));
    }
  }

  /** Prints a text that is meant for other programs. */
  void printAsIs(String text) {
    super.print(
        isJson ? new Message(Message.Kind.RESULT, text).json(RemedyPrinter.PLAIN) + "\n" : text);
  }

  @Override
  public void print(String text) {
    print(Message.Kind.PROGRESS, Remedy.of(text), RemedyPrinter.PLAIN);
  }

  @Override
  public void println(String text) {
    print(text + "\n");
  }
}
