package io.github.etcdbootstrap.owner.up.model;

/** Ends a script of the model with an exit code and a reason. */
final class ScriptExit extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final int code;

  ScriptExit(int code, String reason) {
    super(reason, null, false, false);
    this.code = code;
  }

  /** Returns no output if the condition holds, and otherwise ends the script with 1. */
  static String unless(boolean condition, String reason) {
    return unless(condition, 1, reason);
  }

  static String unless(boolean condition, int code, String reason) {
    if (!condition) {
      throw new ScriptExit(code, reason);
    }
    return "";
  }

  static AssertionError notModelled(Object call) {
    return new AssertionError("the fleet in memory has no model of: " + call);
  }
}
