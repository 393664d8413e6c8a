package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.owner.up.model.LastingFault;

/** Gives a test host the lasting faults of the fleet in memory. */
public record SickHost(TestHosts hosts, int host) {
  private static final String SERVICE = "service=$(cd /etc/init.d && ls k3s*); ";

  /** The kernel lacks the legacy tables, so kube-proxy fails, late in each start of any version. */
  private static final String BREAK_START =
      """
      echo 'export IPTABLES_MODE=legacy' >/etc/conf.d/$service
      ln -sf xtables-legacy-multi /var/lib/rancher/k3s/data/current/bin/aux/iptables
      """;

  /**
   * On a full card etcd works until its database has to grow. Then it exits, as on a read-only one.
   */
  private static final String FREE_PAGES =
      """
      . /etc/profile
      yes | head -c 1000000 | etcdctl put /spare && sleep 1 &&
        etcdctl compact --physical "$(etcdctl del /spare -w fields | sed -n 's/^"Revision" : //p')" && sleep 1
      """;

  public void inflict(LastingFault fault) {
    switch (fault) {
      case K3S_FAILS_AT_START -> shell(BREAK_START);
      case K3S_EXITS -> shell(BREAK_START + "rc-service $service restart");
      // The stand-in's API is a second process of that name.
      case K3S_HANGS -> shell("kill -STOP %s $(pidof k3s-server)".formatted(process()));
      case DISK_FULL -> {
        shell(FREE_PAGES);
        hosts.breakCard(host, "full");
      }
      case DISK_READ_ONLY -> hosts.breakCard(host, "read-only");
    }
  }

  /** Frees the disk, and lets K3s start again. */
  public void cure() {
    TestFolder.remove(hosts.disk(host).resolveSibling("filler"));
    shell("rm -f /etc/conf.d/$service; /usr/local/lib/etcd-bootstrap/k3s-needs meet");
  }

  /** Restarts a server with certificates that expire after so many days. */
  public void expireCertificatesIn(int days) {
    shell(
        """
        echo %1$s=%2$d >>/etc/rancher/k3s/k3s.env
        rc-service k3s stop; k3s certificate rotate; rc-service k3s start
        until [ -s /var/lib/rancher/k3s/server/tls/client-admin.crt ]; do sleep 0.1; done
        sed -i /%1$s/d /etc/rancher/k3s/k3s.env
        """
            .formatted("CATTLE_NEW_SIGNED_CERT_EXPIRATION_DAYS", days));
  }

  /** Returns the ID of K3s' latest process. */
  public String process() {
    return shell("cat /run/openrc/options/$service/child_pid");
  }

  private String shell(String lines) {
    return hosts.shell(host, SERVICE + lines).expect(0).out().strip();
  }
}
