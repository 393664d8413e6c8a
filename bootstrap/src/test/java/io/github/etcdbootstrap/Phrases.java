package io.github.etcdbootstrap;

/**
 * The words of messages that slow tests quote. A unit test of the same message uses the same
 * constant, and {@link QuotedTextsTest} checks that the program still has each one. So a reworded
 * message fails in seconds, and is corrected here.
 */
public final class Phrases {
  public static final String ACCEPTS_THESE_KEYS = "accepts these keys";
  public static final String ADDRESS_MOVES_BETWEEN_SERVERS =
      "this address moves from one K3s server to another";
  public static final String ADD_CURL_AND_DOWNLOAD = "apk add curl && curl";
  public static final String ADD_THIS_LINE = "add this line to it: makestep";
  public static final String AFTER_UNATTENDED_RUN_REPLACED_IT =
      "after an unattended run replaced it";
  public static final String ALLOW_ONE_FIRST_START = "allow one first start";
  public static final String ALL_CARDS_ARE_NEW = "all cards are new";
  public static final String ALL_FILES_OF_VOLUME = "all files of the volume";
  public static final String ALL_IS_WELL = "All is well";

  public static final String ALL_IS_WELL_AGAIN = "all is well again";
  public static final String ALPINE_RUNS_FROM_MEMORY_THERE = "Alpine runs from memory there";
  public static final String ALPINE_WAS_BEING_INSTALLED = "Alpine was being installed on its card";
  public static final String ANOTHER_CA = "this seed has another CA than the cluster";
  public static final String APK_CANNOT_READ_ITS_REPOSITORIES = "apk cannot read its repositories";
  public static final String AS_K3S_ADDRESS = "as K3s' address";
  public static final String AUTHENTICATION_WILL_BE_OFF =
      "etcd's authentication was on and will be off";
  public static final String A_BUG = "a bug";
  public static final String BEFORE_CLAIM_WAS_DELETED =
      "before the claim was deleted and made again";
  public static final String BOTH_PUBLISH = "both publish";

  public static final String BRING_BACK_YOUR_SETTINGS_OF = "bring back your settings of";
  public static final String BRINGING_BACK_K3S_SERVER = "Bringing back the K3s server on";
  public static final String CANNOT_BE_REACHED = "cannot be reached";
  public static final String CANNOT_BE_RESTORED = "cannot be restored: it is damaged";
  public static final String CANNOT_BE_USED_WITH = "cannot be used with";
  public static final String CAN_HOLD_K3S_ADDRESS = "can hold K3s' address";
  public static final String CAN_LOSE_DATA = "can lose data";
  public static final String CERTIFICATES_ARE_SERVED_AT =
      "certificates: those on this host are served at";
  public static final String CERTIFICATE_SIGNED_BY_UNKNOWN_AUTHORITY =
      "certificate signed by unknown authority";
  public static final String CHANGES_THAT_LATER_ONE_LACKS = "changes that the later one lacks";
  public static final String CHECK_THAT_CRON_RUNS = "check that cron runs";
  public static final String CHECK_THAT_IT_IS_ON = "check that it is on";
  public static final String CLOCK_SAYS = "clock says";
  public static final String CLOCK_WAS_WRONG = "the clock was wrong";
  public static final String CLUSTER_ACCEPTS_NO_WRITES = "the cluster accepts no writes";
  public static final String CLUSTER_IS_DOWN = "cluster is down";
  public static final String COMPLETED_INTERRUPTED_REPLACEMENT_OF =
      "completed the interrupted replacement of";
  public static final String CONNECTION_WAS_LOST_DURING_ITS_UPDATE =
      "the connection was lost during its update";
  public static final String CONTINUING_TO_RESTORE = "Continuing to restore";
  public static final String COPIED_SNAPSHOT_OF = "Copied the snapshot of";
  public static final String COPYING_CLUSTERS_SEED = "Copying the cluster's seed from the Pis";
  public static final String COPYING_DATA_TO_RESTORE = "copying the data to restore";
  public static final String COPYING_NEWER_SEED_FROM = "Copying the newer seed from";
  public static final String COPY_KEPT_ON_THIS_CARD = "the copy kept on this card";
  public static final String DATABASE_IS_FULL = "the database is full";
  public static final String DATABASE_SPACE_EXCEEDED = "database space exceeded";
  public static final String DATA_OF_ETCD_IN = "data of an etcd in";
  public static final String DELETE_OLD_SNAPSHOTS = "delete the old snapshots";
  public static final String DIFFERS_FROM = "differs from";
  public static final String DOES_NOT_ANSWER = "does not answer";
  public static final String DOES_NOT_CHANGE_MINOR_VERSION = "does not change the minor version";
  public static final String DOES_NOT_COVER = "does not cover";
  public static final String DOES_NOT_KNOW = "does not know";
  public static final String DOES_NOT_SEEM_TO_SWITCH_OFF = "does not seem to switch off";
  public static final String DOWNLOADING_ITS_PACKAGES = "downloading its packages";
  public static final String DO_NOT_SWITCH_IT_OFF =
      "do not switch it off: its card is partly erased";
  public static final String EACH_MEMBER_HAS_TO_RUN = "each member has to run";
  public static final String ERASES_CARD_IN = "ERASES the card in";
  public static final String ERASE_ITS_CARD = "erase its card";
  public static final String ERASING_THE_CARD = "erasing the card";
  public static final String ETCD_BOOTSTRAP_IS_ALREADY_RUNNING =
      "etcd-bootstrap is already running on this host";
  public static final String ETCD_CLUSTER_K3S_HAS_NO_MAJORITY =
      "The etcd cluster \"k3s\" has no quorum";
  public static final String ETCD_CLUSTER_K3S_IS_RUNNING = "The etcd cluster \"k3s\" is running";
  public static final String ETCD_GIVES_NO_ANSWER = "etcd gives no answer";
  public static final String ETCD_RUNS_ON = "etcd runs on";
  public static final String ETCD_THAT_RUNS_HERE_SAYS_SO = "the etcd that runs here says so";
  public static final String ETCD_WAITS_FOR_ETCD_BOOTSTRAP = "etcd waits for etcd-bootstrap";
  public static final String ETCD_IS_STOPPED = "etcd is stopped";
  public static final String EXPIRED_ON = "expired on";
  public static final String EXPIRES_ON = "expires on";
  public static final String FIRST_STOP = "First stop";
  public static final String FIRST_MEMBERS_START_TOGETHER = "the first members start together";
  public static final String FIRST_MESSAGE_WAS_SENT = "A first message was sent";
  public static final String FORM_A_LOOP = "form a loop";
  public static final String HAS_ADDRESS = "has the address";
  public static final String HAS_BEEN_IN_USE_SINCE = "and has been in use since";
  public static final String HAS_DIED = "has died";
  public static final String HAS_LEFT = "has left";
  public static final String HAS_LOST_ITS_QUORUM_FOR_GOOD = "has lost its quorum for good";
  public static final String HAS_NOT_ISSUED_CERTIFICATES = "has not issued the certificates";
  public static final String HAS_RUN_AS_MEMBER = "has run as member";
  public static final String HAS_RUN_BEFORE = "has run before";
  public static final String HAVE_NO_COPY = "have no copy, and begin empty";
  public static final String HOST_KEY_HAS_CHANGED = "its host key has changed";
  public static final String HOST_KEY_WAS_REVOKED = "its host key was revoked by a lockout";
  public static final String HOW_THIS_CLUSTER_WAS_BORN = "How this cluster was born";
  public static final String IDENTITY_OF_CLUSTER = "identity of cluster";
  public static final String IF_CLOCK_IS_WRONG = "if the clock is wrong, set it";
  public static final String IF_ONLY_POWER_OR_NETWORK_FAILED =
      "If only power or network failed, or an address has changed, fix that, then run";
  public static final String INCOMPATIBLE_KEY_USAGE = "incompatible key usage";
  public static final String INSTALLER_OF_K3S_IS_MISSING = "the installer of K3s is missing";
  public static final String INSTALLING_K3S_AGENT = "installing the K3s agent";
  public static final String INSTALL_ALPINE_WHICH_ERASES_ITS_CARD =
      "install Alpine, which erases its card";
  public static final String INSTALL_ETCD = "install etcd";
  public static final String INSTALL_K3S = "install K3s";
  public static final String INSTALL_K3S_FROM_YOUR_FILES = "install K3s (from your files)";
  public static final String INSTALL_K3S_NOW = "Install K3s now";
  public static final String INSTALL_K3S_THERE_TOO = "install K3s there too";
  public static final String INSTALL_YOUR_NETWORK_PLUGIN = "install your network plugin";
  public static final String IN_EVERY_COPY_OF_SEED = "in every copy of the seed";
  public static final String IS_A_HEALTHY_MEMBER = "is a healthy member";
  public static final String IS_BACK = "is back";
  public static final String IS_CHANGING_CLUSTER = "is changing the cluster";
  public static final String IS_CONNECTED_TO_ETCD = "is connected to etcd, but is not a member";
  public static final String IS_DOWN = "is down";
  public static final String IS_LARGER_THAN = "is larger than";
  public static final String IS_LEFT_AS_IT_IS = "is left as it is";
  public static final String IS_NEW_CARD_OF = "is the new card of";
  public static final String IS_NOT_IN_PI_OF = "is not in the Pi of";
  public static final String IS_NOT_KEPT = "is not kept";
  public static final String IS_NOT_MOUNTED = "is not mounted";
  public static final String COULD_NOT_BE_DOWNLOADED = "could not be downloaded";
  public static final String IS_NOT_RESTORED_YET = "is not restored yet: the next `up` continues";
  public static final String IS_NOT_TOKEN_THAT_K3S_USES = "is not the token that K3s uses";
  public static final String IS_REMOVED = "is removed";
  public static final String IS_REMOVED_FROM_CLUSTER = "is removed from the cluster";
  public static final String IS_RESTORED = "is restored";
  public static final String IS_RESTORED_AS_ON = "is restored as it was on";
  public static final String IS_STILL_JOINING = "is still joining, and has to finish that first";
  public static final String IS_UP = "is up";
  public static final String IS_VALID_FOR = "is valid for";
  public static final String ITS_ADDRESS_SAYS = "its address says";
  public static final String ITS_APPLICATION_WROTE_MEANWHILE = "Its application wrote meanwhile";
  public static final String ITS_CHECKSUM_IS = "its SHA-256 is";
  public static final String ITS_CLOCK_IS_BEHIND = "its clock is behind";
  public static final String ITS_DATABASE_STAYS_AS_IT_IS = "its database stays as it is";
  public static final String ITS_DATA_IS_GONE = "its data is gone";
  public static final String ITS_DATA_IS_LOST = "its data is lost";
  public static final String ITS_NAME_SAYS = "its name says";
  public static final String ITS_NODE_IS_READY = "its node is ready";
  public static final String ITS_PACKAGE_MIRROR_HAS_NO_JAVA = "its package mirror has no Java";
  public static final String ITS_PODS_CANNOT_BE_FROZEN = "its pods cannot be frozen";
  public static final String HAS_NOT_BEEN_UPDATED_ON = "has not been updated on";
  public static final String IT_HAS_NOT_COME_BACK = "it has not come back after the restart";
  public static final String IT_HAS_NO_CHECKSUM = "it has no checksum";
  public static final String IT_IS_ALREADY_IN_USE = "it is already in use by another machine";
  public static final String IT_IS_INTERRUPTED = "It is interrupted";
  public static final String IT_MAY_HAVE_BEEN_PULLED_OUT = "it may have been pulled out";
  public static final String IT_RUNS_AS_USER = "it runs as user";
  public static final String INSTALLATION_NOT_FINISHED = "the installation of K3s is not finished";
  public static final String IS_HEALTHY_AT = "is healthy at ";
  public static final String IT_STAYS_ON = "not taken down, because";
  public static final String IT_WAS_LOCKED_OUT_AS_STOLEN = "it was locked out as stolen";
  public static final String IT_WAS_NOT_RESTARTED = "it was not restarted, since";
  public static final String JOINED_ITS_CLUSTER_LATER = "joined its cluster later";
  public static final String K3S_ALREADY_HAS_DEPLOYMENTS_HERE = "K3s already has deployments here";
  public static final String K3S_ALREADY_HAS_ITS_OWN_ETCD =
      "K3s already has its own etcd with data here";
  public static final String K3S_ANSWERS_AT = "K3s answers at";
  public static final String K3S_CANNOT_HAVE_ADDRESS = "K3s cannot have the address";

  public static final String K3S_ETCD_AND_THEIR_DATA = "K3s, etcd and their data";
  public static final String K3S_IS_ALREADY_INSTALLED = "K3s is already installed";
  public static final String K3S_KEEPS_RUNNING_ON = "K3s keeps running on";
  public static final String K3S_IS_RUNNING_AGAIN = "K3s is running again";
  public static final String K3S_NEEDS_PORT = "K3s needs port";
  public static final String K3S_NEEDS_TOKEN_OF_THIS_DATA =
      "K3s needs the token of this data, which was not found. Write it into";
  public static final String K3S_NO_LONGER_KNOWS_THESE_VOLUMES =
      "K3s no longer knows these volumes";
  public static final String K3S_OWN_DATABASE = "K3s' own database";
  public static final String K3S_RUNS_HERE_AS_AGENT_OF = "K3s runs here as an agent of";
  public static final String K3S_SERVERS_NO_LONGER_SHARE_ADDRESS =
      "K3s' servers no longer share an address";
  public static final String K3S_STILL_RUNS_ON_HOST = "K3s still runs on a host";
  public static final String CLUSTER_STILL_WORKS = "The cluster still works";
  public static final String K3S_WAS_NOT_STARTED = "K3s was not started";
  public static final String K3S_WAS_REMOVED_WITH_OLD_KEYS =
      "K3s was removed with its old keys. To install it there again";
  public static final String KEEP_A_COPY = "keep a copy";
  public static final String KEEP_A_COPY_OF = "keep a copy of";
  public static final String KEEP_COPY_OF_SEED_IN = "keep a copy of the seed in";
  public static final String KEYS_OF_PARTICULAR_MEMBERS = "keys of particular members";
  public static final String LAB_RUNS_IN = "a lab runs in";
  public static final String LACKS_USAGE_CLIENTAUTH = "lacks the usage clientAuth";
  public static final String LAST_MESSAGE_COULD_NOT_BE_SENT =
      "the last message could not be sent: the server answers";
  public static final String LATEST_DATA_ON = "the latest data on";
  public static final String LEAVES_THE_CLUSTER = "leaves the cluster";
  public static final String LESS_THAN_HOUR_AGO = "less than an hour ago";
  public static final String LOCKED_OUT = "Locked out";
  public static final String LOCKING_OUT = "locking out";
  public static final String CHECK_ITS_INODES = "the disk still has space, so check its inodes";
  public static final String MATCHES_NO_SINGLE_MEMBER = "matches no single member";
  public static final String MAX_OPEN_FILES = "Max open files";
  public static final String MAY_BE_TOO_OLD_TO_DECIDE = "may be too old to decide";
  public static final String MAY_HAVE_NEWER_DATA = "and may have newer data";
  public static final String MAY_NOT_READ_ITS_DATA = "may not be able to read its data";
  public static final String MAY_STILL_HAVE_OLD_DATA = "may still have the old data";
  public static final String MEMBERS_ARE_UP = "members are up";
  public static final String MEMBERS_REFUSE_OLD_KEYS = "members refuse the old keys";
  public static final String MESSAGES_ABOUT_THIS_CLUSTER_COME_HERE =
      "messages about this cluster come here";
  public static final String DRAINING_ITS_NODE = "draining its node";
  public static final String NAME_PI_BY_ITS_OWN_ADDRESS = "name the Pi by its own address";
  public static final String NEWEST_IS_FROM = "the newest is from";
  public static final String NEW_CA_STEP = "new CA, step";
  public static final String NOTHING_CAN_BE_COPIED = "nothing can be copied";
  public static final String NOTHING_CAN_BE_WRITTEN_TO_CLUSTER =
      "nothing can be written to the cluster";
  public static final String NOTHING_IS_LEFT_OF = "nothing is left of";
  public static final String NOTHING_TO_CHANGE = "nothing to change";
  public static final String NO_PI_ANSWERS = "no Pi answers from this machine";
  public static final String NOT_LOOKED_AT = "Not looked at";
  public static final String NOT_ABSOLUTE_PATH = "not an absolute path";
  public static final String NOT_AUTHORIZED = "not authorized";
  public static final String NOT_A_MEMBER = "is neither a member in";
  public static final String NOT_RESOLVE = "not resolve";
  public static final String NOT_POSSIBLE_WHILE_THERE_IS_ALARM =
      "not possible while there is an alarm; alarm CORRUPT";
  public static final String NOT_STARTING_ETCD = "not starting etcd";
  public static final String NOT_WRITTEN_BY_BAKE = "on this card was not written by bake";
  public static final String NOT_WRITTEN_BY_THIS_PROGRAM = "which this program did not write, at";
  public static final String NO_SNAPSHOT_WAS_SAVED = "no snapshot was saved";
  public static final String NO_CARD_WAS_ERASED = "no card was erased";
  public static final String NO_CERTIFICATE_WAS_ISSUED =
      "no certificate was issued: this machine's clock is";
  public static final String NO_CLUSTER_WAS_STARTED = "and no cluster was started";
  public static final String NO_COPIES_FROM = "no copies from";
  public static final String NO_LONGER_LETS_IN_SSH_KEY = "no longer accepts the ssh key";
  public static final String NO_QUORUM_IS_REACHABLE = "no quorum is reachable";
  public static final String NO_QUORUM_BEFORE_TIMEOUT = "no quorum was reached before the timeout";
  public static final String NO_PI_HAS_ANY_DATA_OF = "no Pi has any data of";
  public static final String NO_ROOM = "no room";
  public static final String NO_SEED_FOUND = "no seed found";
  public static final String NO_SNAPSHOT_IS_COPIED_TO = "no snapshot is copied to";
  public static final String OF_UNKNOWN_TIME = "of an unknown time";
  public static final String OLDER_VERSION_SUCH_AS = "an older version such as";
  public static final String OLD_CA_IS_NO_LONGER_TRUSTED = "the old CA is no longer trusted";
  public static final String OLD_KEYS_OPEN_CLUSTER_UNTIL_THEN =
      "The old keys open the cluster until then";
  public static final String ONCE_MORE_AND_READING_COPIES = "once more, and reading the copies";
  public static final String ONE_PI_AT_A_TIME = ", one at a time. Continue";
  public static final String ONLY_YOU_CAN_DO_REST = "Only you can do the rest";
  public static final String ON_ALL_PIS = "on all Pis";
  public static final String ON_ANOTHER_DISK = "on another disk, which is not mounted";
  public static final String ON_THE_NEXT = "on the next";
  public static final String OTHER_USERS_CAN_READ = "other users can read";
  public static final String OWN_ROOT = "own root";
  public static final String PACKAGES_RESTART_IF_NEEDED = "packages, restart if needed";
  public static final String PASSPHRASE_PROMPT = "Passphrase for the CA's key";
  public static final String PLUG_IN_STICK_WITH_SEED =
      "plug in the stick with the seed, or mount it, then run again";
  public static final String REBOOT_SINCE = "reboot, since";
  public static final String RECOMMENDED_RELEASE = "the recommended release";
  public static final String REMOVED_ON_ANOTHER_MACHINE = "was removed on another machine";
  public static final String REMOVE_MEMBER = "remove member";
  public static final String REMOVING_K3S = "removing K3s";
  public static final String REMOVING_K3S_AND_ETCD = "removing K3s and etcd";
  public static final String REPEAT_PASSPHRASE = "Repeat the passphrase";
  public static final String RESTARTING_FROM_ITS_CARD = "restarting from its card";
  public static final String RESTARTING_K3S = "restarting K3s";
  public static final String RESTARTING_K3S_WITH_NEW_KEYS = "restarting K3s with new keys";
  public static final String RESTARTING_WITH_YOUR_BOOT_FILES = "restarting with your boot files";
  public static final String RESTART_ETCD = "restart etcd";
  public static final String RESTART_K3S = "restart K3s";
  public static final String RESTORE_THAT_CLUSTER = "restore that cluster's";
  public static final String RUNS_DIFFERENT_CLUSTER_THAN_THIS_SEED =
      "runs a different cluster than this seed's";
  public static final String RUN_ETCD_BOOTSTRAP_ON_THIS_HOST = "run etcd-bootstrap on this host";
  public static final String RUN_SAME_COMMAND_ON = "Next: run the same command on";
  public static final String RUN_SAME_COMMAND_ON_TERMINAL = "run the same command on a terminal";
  public static final String RUN_THIS_COMMAND_ON_TERMINAL = "run this command on a terminal";
  public static final String RUN_UP_ON_TERMINAL = "run `up` on a terminal";
  public static final String SAVED_SNAPSHOT_BEFORE = "Saved a snapshot before";
  public static final String SAVE_ADDRESS_FOR_MESSAGES = "save the address for messages";
  public static final String SEED_IS_READY = "is ready. Next";
  public static final String SETTING_UP_ETCD = "setting up etcd";
  public static final String SETTING_UP_K3S_ADDRESS = "setting up K3s' address";
  public static final String SET_THE_CLOCK = "set the clock";
  public static final String SHARE_K3S_ADDRESS = "share K3s' address";
  public static final String SHRINK_ITS_DATABASE = "shrink its database";
  public static final String SO_THIS_PI_KEEPS_SILENT =
      "so this Pi keeps silent; switch this Pi off if";
  public static final String STARTING_CLUSTER_FROM = "starting the cluster from";
  public static final String START_ETCD = "start etcd";
  public static final String STOPPING_ETCD = "stopping etcd";
  public static final String SWITCHED_OFF_SWITCH_IT_ON_AGAIN =
      "switched off; switch it on again within a day to continue";
  public static final String SWITCHING_OFF = "switching off";
  public static final String TAKE_OUT_THE_CARD =
      "is off. Once its green light stays dark, take out the card";
  public static final String TAKE_SEED_THAT_LISTS_ALL_MEMBERS =
      "take a seed that lists all members";
  public static final String THEN_RUN_UMOUNT = "then run umount";
  public static final String THERE_IS_NO_DATA_IN = "there is no data in";
  public static final String THESE_PODS_ARE_REPLACED = "These pods are replaced";
  public static final String THESE_PODS_DID_NOT_LEAVE = "these pods were not evicted in time";
  public static final String THESE_VOLUMES_OF_K3S = "these volumes of K3s";
  public static final String THE_COPY_OF_THE_SEED = "and the copy of the seed";
  public static final String THIS_CARD_HAS_FIXED_ADDRESS = "this card has the fixed address";
  public static final String THIS_DELETES_K3S = "This deletes K3s";
  public static final String THIS_DELETES_K3S_WITH_EVERYTHING =
      "This deletes K3s with everything in it, etcd and their data on";
  public static final String THIS_STOPS_ALL_PODS = "This stops all pods";
  public static final String THIS_HOST_CLOCK_SAYS = "this host's clock says";
  public static final String THIS_HOST_USES = "this host uses";
  public static final String THIS_MAKES_ALL_OLD_KEYS_USELESS = "This makes all old keys useless";
  public static final String THIS_RESTARTS_K3S_ON = "This restarts K3s on";
  public static final String THIS_RESTORES = "This restores";
  public static final String THIS_USER_IS_NOT_ROOT = "this user is not root";
  public static final String TOKENS_WERE_DELETED = "`k3s token create` that were deleted";
  public static final String TOKEN_IS_NOT_ON_THIS_HOST =
      "the token that K3s uses in this cluster is not on this host";
  public static final String TO_GO_BACK_TO_IT = "To go back to it";
  public static final String TO_ITS_OPTIONS_IN = "to its options in";
  public static final String TO_LIST_NODES_OF_K3S = "To list the nodes of K3s";
  public static final String TO_SEE_WHAT_TO_DO = "To see what to do";
  public static final String TWO_CLUSTERS_RUN_AT_SAME_TIME = "two clusters run at the same time";
  public static final String TYPE_NAME_OF_CLUSTER = "type the name of the cluster";
  public static final String UNKNOWN_AUTHORITY = "unknown authority";
  public static final String UNTIL_ITS_LOCK_IN_CLUSTER_EXPIRED =
      "until its lock in the cluster expired";
  public static final String UPDATING_ITS_PACKAGES = "updating its packages";
  public static final String UPGRADING_K3S = "upgrading K3s";
  public static final String UPGRADING_K3S_TO = "upgrading K3s to";
  public static final String UP_RENEWS_IT =
      "`up` on your own machine renews it, or here: rc-service k3s restart";
  public static final String WAITING_FOR_ADDRESS_OF_THIS_HOST =
      "waiting for an address of this host";
  public static final String WAITING_FOR_ANOTHER_UP_TO_FINISH =
      "waiting for another `up` to finish there";
  public static final String WAITING_FOR_IT_TO_START = "waiting for it to start";
  public static final String WAITING_FOR_SEED_IN = "waiting for the seed in";
  public static final String WAS_COPIED = "was copied";
  public static final String WAS_DELETED_AND_MADE_AGAIN = "was deleted and made again";
  public static final String WAS_ISSUED_BY = "was issued by";
  public static final String WAS_WRITTEN_BY_ETCD = "was written by etcd";
  public static final String WHERE_SHOULD_MESSAGES_GO = "Where should messages go";
  public static final String WHICH_BELONGS_TO_K3S_PODS = "which belongs to K3s' pods";
  public static final String WHICH_ETCD_NEEDS = "which etcd needs, is taken";

  public static final String WHICH_NEEDS_CONFIRMATION_ON_TERMINAL =
      "which needs a confirmation on a terminal";
  public static final String TO_RENEW_ITS_CERTIFICATES = "to renew its certificates";
  public static final String WHILE_ITS_PODS_ARE_FROZEN = "while its pods are frozen";
  public static final String WHOSE_MEMBERS_ARE = "whose members are";
  public static final String WRITE_ALPINE_TO_EMPTY_DRIVE = "Write Alpine to the empty drive";
  public static final String WRITTEN_TO_ETCD_LATER =
      "what was written to etcd later than the data of";
  public static final String YES_OR_NO = "yes or no";
  public static final String YOUR_SETTINGS_OF = "your settings of";

  private Phrases() {}

  public static final String WRITES_FAIL = "writes fail because of";
}
