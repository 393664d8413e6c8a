package io.github.etcdbootstrap.owner.lab;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import java.net.URI;
import java.util.OptionalLong;

/** Prints the progress of the runs on one host of a lab. Each line starts with the host's name. */
record LabReport(String host, LabView view, boolean verbose) implements Report {
  void say(String what) {
    what.lines().forEach(line -> view.say(host + ": " + line));
  }

  void say(Remedy text) {
    say(Program.printer(Reader.STICK, "").text(text));
  }

  /**
   * Prints a refusal with another remedy. The usual commands would affect an etcd on this machine,
   * not the lab.
   */
  void refused(Refusal refusal) {
    String out = "to start over, end the lab and remove its folder";
    say(MessageText.of(Refusal.stands(refusal.reason(), refusal.evidence(), out)));
  }

  /**
   * Prints a change only on request: its paths are inside the lab, but look like this machine's.
   */
  @Override
  public void applying(Step change) {
    if (verbose) {
      say(change.describe());
    }
  }

  @Override
  public void warning(String what) {
    if (verbose) {
      say("warning: " + what);
    }
  }

  @Override
  public void sourceFailed(URI source, Problem why) {
    say(why.inOneLine());
  }

  /** Copying a release from the seed takes only a moment, so that is not shown. */
  @Override
  public Download downloading(URI source, OptionalLong bytes) {
    return "file".equals(source.getScheme()) ? arrived -> {} : view.downloading(source, bytes);
  }

  /** Prints this only on a terminal. The table of the members shows the progress as well. */
  @Override
  public void waiting(String forWhat) {
    if (verbose && view.isTerminal()) {
      say("waiting " + forWhat);
    }
  }
}
