package io.github.etcdbootstrap.hosts.support;

/** The columns of the table of jobs: what goes wrong while the owner does a job. */
public enum BadDay {
  MEMBER_OFF("a member is off"),
  AGENT_OFF("an agent is off"),
  /** First while a member is off, which the command must not overlook, and then with all Pis on. */
  HOST_TYPED("one host is typed"),
  MEMBER_DIES("a member dies"),
  LAPTOP_DIES("the laptop dies"),
  /** Nothing fails, so the first of the two commands has to do the job. */
  TYPED_AGAIN("typed again");

  final String title;

  BadDay(String title) {
    this.title = title;
  }
}
