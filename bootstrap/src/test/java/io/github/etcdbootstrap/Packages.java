package io.github.etcdbootstrap;

/** The names of this program's packages, for the tests of its architecture. */
final class Packages {
  static final String ROOT = "io.github.etcdbootstrap";

  /** The code that both programs use. */
  static final String CORE = ROOT + ".core";

  /** The program that runs on a Pi. */
  static final String MEMBER = ROOT + ".member";

  /** The program that runs on the owner's machine. */
  static final String OWNER = ROOT + ".owner";

  static final String TEXT = CORE + ".text";

  static final String MODEL = CORE + ".model";

  static final String PORT = CORE + ".port";

  static final String CONF = CORE + ".conf";

  static final String STORAGE = CORE + ".storage";

  static final String HOST = CORE + ".host";

  static final String RELEASE = CORE + ".release";

  static final String PKI = CORE + ".pki";

  static final String SEED = CORE + ".seed";

  static final String K3S = CORE + ".k3s";

  static final String PROGRAM = CORE + ".program";

  static final String MESSAGE = CORE + ".message";

  static final String COMMAND = CORE + ".command";

  static final String ETCD = MEMBER + ".etcd";

  static final String FACTS = MEMBER + ".facts";

  static final String QUORUM = MEMBER + ".quorum";

  static final String CHANGE = MEMBER + ".change";

  static final String MEMBERSHIP = MEMBER + ".membership";

  static final String PLAN = MEMBER + ".plan";

  static final String MEMBER_K3S = MEMBER + ".k3s";

  static final String WIRING = MEMBER + ".wiring";

  static final String MEMBER_COMMAND = MEMBER + ".command";

  static final String UP = OWNER + ".up";

  static final String SSH = UP + ".ssh";

  static final String UP_HOST = UP + ".host";

  static final String OWNER_SEED = OWNER + ".seed";
  static final String OWNER_FILES = OWNER + ".files";
  static final String UP_SEED = UP + ".seed";

  static final String GATE = UP + ".gate";
  static final String UP_STEP = UP + ".step";

  static final String CARD = OWNER + ".card";

  static final String BAKE = OWNER + ".bake";

  static final String LAB = OWNER + ".lab";

  static final String OWNER_COMMAND = OWNER + ".command";

  static final String CLI = ROOT + ".cli";

  /** The packages with the commands and their output. */
  static final String[] COMMANDS = {CLI, COMMAND, MEMBER_COMMAND, OWNER_COMMAND};

  /**
   * The packages that decide something. They reach the machine and the cluster only through ports.
   */
  static final String[] PURE = {
    TEXT, MODEL, CONF, PORT, K3S, FACTS, QUORUM, CHANGE, MEMBERSHIP, PLAN, MEMBER_K3S
  };

  private Packages() {}
}
