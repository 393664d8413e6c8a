package io.github.etcdbootstrap.core.port;

/** Makes threads that cannot keep the program from ending, even if their work hangs. */
public final class Daemon {
  private Daemon() {}

  public static Thread thread(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  public static void start(String name, Runnable work) {
    thread(name, work).start();
  }
}
