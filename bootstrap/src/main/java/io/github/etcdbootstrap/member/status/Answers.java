package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.status.PiReading;
import java.util.Map;
import java.util.Optional;

/**
 * All that `status` has found out.
 *
 * @param records empty if etcd gave none
 * @param readings the reading of each member and agent of the seed
 */
public record Answers(
    MemberStates members,
    Optional<ClusterRecords> records,
    Map<String, PiReading> readings,
    NetworkAnswers network) {
  public Answers {
    members = members.with(readings);
  }
}
