# shellcheck shell=sh disable=SC2154,SC2034,SC2086 # The parts share their variables, which have no blanks.
# kube-proxy, and the iptables that K3s brings for it.

aux=/var/lib/rancher/k3s/data/$version/bin/aux

unpack_iptables() {
  mkdir -p $aux
  cat >$aux/detect <<'END_OF_DETECT'
# include iptables/detect
END_OF_DETECT
  tee $aux/xtables-nft-multi >$aux/xtables-legacy-multi <<'END_OF_XTABLES'
# include iptables/xtables
END_OF_XTABLES
  chmod 755 $aux/*
  ln -sfn $version /var/lib/rancher/k3s/data/current
  ln -s detect $aux/iptables
}

# K3s prefers the host's iptables. If one of its parts fails, it exits with 0, and without a fatal line.
start_kube_proxy() {
  [ -x $aux/iptables ] || unpack_iptables
  PATH=$PATH:$aux iptables -N KUBE-SERVICES && return
  log error 'Shutdown request received: \"kube-proxy exited: iptables is not available on this host\"'
  exit 0
}
