package io.github.etcdbootstrap.hosts.support;

/** Shell scripts that start and stop an unknown cluster with a single member. */
public final class UnknownCluster {
  /** The folder of its data. */
  public static final String DATA = "/root/stranger";

  public static final String STOP =
      """
      stranger=$(cat /run/stranger); kill $stranger; i=0
      while [ -e /proc/$stranger ]; do i=$((i + 1)); [ $i -lt 600 ]; sleep 0.2; done
      rm /run/stranger
      """;

  /** A command that succeeds once its cluster has started and its members are in the log. */
  public static final String IS_READY =
      "grep -q 'ready to serve client requests' /root/stranger.log";

  private UnknownCluster() {}

  public static String startOn(int host, String certificates) {
    String name = TestHosts.name(host);
    String address = TestHosts.address(host);
    return """
    setsid etcd --name %1$s --data-dir %4$s --initial-cluster-token stranger \
      --listen-peer-urls https://%2$s:2380 --initial-advertise-peer-urls https://%2$s:2380 \
      --initial-cluster %1$s=https://%2$s:2380 \
      --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379 \
      --peer-client-cert-auth --peer-trusted-ca-file %3$s/ca.pem \
      --peer-cert-file %3$s/%1$s.pem --peer-key-file %3$s/%1$s-key.pem \
      >/root/stranger.log 2>&1 </dev/null &
    echo $! >/run/stranger
    """
        .formatted(name, address, certificates, DATA);
  }
}
