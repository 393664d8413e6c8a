package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The founders of a new cluster, which meet before their first start. */
public interface Founders {
  /**
   * Starts a meeting of the founders: this host answers the others on its own port 2380 until
   * {@link #endMeeting}. Returns the current meeting if there is one.
   */
  Meeting meet(Birth birth);

  /** Ends the meeting, if there is one, so that etcd can use the port. */
  void endMeeting();

  /**
   * A meeting of the founders before their first start. If they have no shared folder, this is how
   * they prove to each other that none of them has started yet.
   */
  interface Meeting {
    /** Asks all other founders for their state now. The answers are in the birth's order. */
    List<Presence> others();

    /** Returns why the absent founders could not be asked, if that is known. */
    default Optional<Failures> failures() {
      return Optional.empty();
    }

    /** The last attempts of this host's member that have failed. */
    record Failures(Member self, List<Cluster.PeerPage> pages) {}

    /** Lets this host answer "met" instead of "unstarted" from now on. */
    void sayMet();

    /**
     * Returns the peer URL of a member that is not among the founders but has contacted this host
     * since the meeting began. It joined later, so the cluster must already have run.
     */
    Optional<String> joinedLater();

    /**
     * Returns for how long a member that joined later would have been noticed; zero while it is not
     * clear who has contacted this host.
     */
    Duration listeningTime();

    /** The state of another founder, as its port 2380 shows it. */
    enum Presence {
      /** Nothing answers, or something that does not belong to this birth, or has another name. */
      ABSENT,
      UNSTARTED,
      MET,
      /**
       * An etcd of this birth runs there, and this host's member has not started yet as far as it
       * knows.
       */
      STARTED,
      /**
       * An etcd of this birth runs there, and knows that this host's member has run before or was
       * removed.
       */
      KNOWS_US
    }
  }
}
