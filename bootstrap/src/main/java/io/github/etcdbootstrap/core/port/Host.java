package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The machine that is being set up: its files, accounts, services, processes and disks.
 *
 * <p>Reading never changes it. Every method that writes is either atomic or safe to repeat, and
 * throws {@link HostFailure} if it fails.
 *
 * <p>The machine may also be switched off, for example when its SD card is prepared in another
 * computer. The default methods are for that case: they report that nothing is running, or throw if
 * they are called at all, which would be a bug.
 */
public interface Host extends HostFileSystem, HostData, HostServices {
  /** Returns the machine's name, addresses and architecture. */
  Identity identity();

  /** Returns the users and groups that exist. */
  Accounts accounts();

  /** Adds a system group the way Alpine's etcd package does: `addgroup -S`. */
  default void addGroup(String group) {
    throw SwitchedOffHost.error();
  }

  /**
   * Adds a system user the way Alpine's etcd package does: `adduser -S -D -H -h /dev/null -s
   * /sbin/nologin -G … -g …`.
   */
  default void addUser(String user, String group) {
    throw SwitchedOffHost.error();
  }

  /** Returns the mount that holds {@code path}, which need not exist yet. */
  Mount mount(HostPath path);

  /**
   * Returns the addresses that this machine's resolver finds for each name, if any. All names are
   * looked up at once, because each takes seconds if no DNS server answers.
   */
  default Map<String, List<IpAddress>> resolve(Set<String> names) {
    return Map.of();
  }

  /**
   * Returns the hardware address of the machine that answers at an address of this host's network;
   * empty if none does, or the network cannot tell.
   */
  default Optional<String> hardwareAddress(IpAddress address) {
    return Optional.empty();
  }

  /**
   * Returns whether a machine on this host's network has an address. It asks by ARP, which
   * firewalls let through.
   */
  default boolean isInUse(NetworkAddress address) {
    return false;
  }

  /** Returns this many random bytes in hexadecimal. */
  String randomHex(int bytes);

  /**
   * The properties of the machine that do not change during a run.
   *
   * @param hostname the name that the kernel knows
   * @param architecture empty if there is no etcd release for it
   * @param machine the kernel's name for the architecture, for messages
   */
  record Identity(
      String hostname,
      List<NetworkAddress> addresses,
      Optional<Architecture> architecture,
      String machine,
      boolean root,
      boolean openRc) {
    /** Returns the network interface that has an address. */
    public Optional<String> interfaceOf(IpAddress address) {
      return addresses.stream()
          .filter(own -> own.address.equals(address))
          .map(NetworkAddress::networkInterface)
          .findFirst();
    }

    /** Returns the reasons why this machine cannot be a member at all. */
    public List<Problem> problems() {
      return openRc
          ? List.of()
          : List.of(
              new Problem(
                  "this machine does not run OpenRC: there is no /sbin/openrc-run",
                  Remedy.of("run %s on Alpine Linux", Remedy.PROGRAM)));
    }
  }

  /** An address of one of this host's network interfaces. */
  record NetworkAddress(String networkInterface, IpAddress address) {}

  /**
   * The users and groups of this host, by name.
   *
   * @param groups the number (gid) of each group
   */
  record Accounts(Map<String, Integer> groups, Map<String, User> users) {
    /**
     * Returns whether both have the same mode, owner and group. Two names with the same number
     * count as one: in a lab, a single user stands for both root and etcd.
     */
    public boolean areSame(Ownership one, Ownership other) {
      return one.mode() == other.mode()
          && (one.user().equals(other.user()) || haveSameUid(one.user(), other.user()))
          && (one.group().equals(other.group()) || haveSameGid(one.group(), other.group()));
    }

    private boolean haveSameUid(String user, String other) {
      return users.containsKey(user)
          && users.containsKey(other)
          && users.get(user).uid() == users.get(other).uid();
    }

    private boolean haveSameGid(String group, String other) {
      return groups.containsKey(group) && groups.get(group).equals(groups.get(other));
    }
  }

  /** The numbers in a user's line of /etc/passwd. */
  record User(int uid, int gid) {}

  /**
   * A mounted file system and the disk below it.
   *
   * @param type for example ext4, tmpfs or nfs4
   * @param disks the device numbers of the whole disks below it; for an overlay, its own number
   * @param serial the disk's serial number (mmc CID, serial or wwid), or `unknown`
   * @param serialFile the file in /sys that contains the serial number, or `unknown`
   * @param freeBytes the space that ordinary users can still fill
   */
  record Mount(
      HostPath point,
      String type,
      boolean writable,
      Set<String> disks,
      String serial,
      String serialFile,
      long freeBytes) {
    public boolean inMemory() {
      return Set.of("tmpfs", "ramfs").contains(type);
    }

    /** Returns, for a message: "free 12 MiB, needed 88 MiB". */
    public String describeShortage(long bytes) {
      return "free %s, needed %s"
          .formatted(SafeText.mebibytes(freeBytes), SafeText.mebibytesNeeded(bytes));
    }
  }
}
