# shellcheck shell=dash disable=SC2154,SC2034,SC2086 # The parts share their variables, which have no blanks.
# The start of a server, and its main loop.

# The first server locks its key with an empty value until it has saved its CAs there. If it failed meanwhile, the next
# one takes the lock over.
await_keys() {
  attempt=0
  while [ "$there" ] && [ -z "$(value "$own")" ]; do
    log info "Bootstrap key is locked - waiting for data to be populated by another server"
    sleep 1
    [ $((attempt += 1)) -lt 5 ] || there=''
  done
  [ "$there" ] || store put "$own" '' >/dev/null
}

check_audit_policy() { # ARGUMENT...
  for word; do
    policy=${word#*audit-policy-file=}
    [ "$policy" = "$word" ] || [ -e "$policy" ] ||
      fail "loading audit policy file: failed to read file path $policy: no such file or directory"
  done
}

# The API of K3s itself is part of its process. Here it is another one, which a killed server leaves behind.
free_port() {
  local owner api
  { read -r owner api </run/k3s-api; } 2>/dev/null || return 0
  grep -qs '^State:.[^Z]' "/proc/$owner/status" || { kill -KILL "$api" 2>/dev/null; rm /run/k3s-api; }
}

serve() {
  check_arguments "$@"
  free_port
  log info "Starting k3s $version"
  ip route | grep -q '^default' || fail 'no default routes found in "/proc/net/route" or "/proc/net/ipv6_route"'
  [ -s "$config" ] || fail "no datastore"
  token=$(setting token)
  token=${token:-$(random)}
  own=/bootstrap/$(sum "$token")
  there=$(store get --prefix --keys-only /bootstrap/) || fail "the datastore does not answer"
  [ "${there:-$own}" = "$own" ] || fail "bootstrap data already found and encrypted with different token"
  await_keys
  check_versions
  check_audit_policy "$@"
  mkdir -p "$data"
  # Leaves time for a mistake to show: a server that starts before another one has saved its keys would create its own.
  echo "$(store get --prefix $lines | grep -c ' Ready ') were ready" >/var/lib/rancher/k3s/begun
  sleep 1
  take_authorities "$there"
  renew
  mkdir -p /var/lib/rancher/k3s/agent
  kubeconfig | tee /etc/rancher/k3s/k3s.yaml >/var/lib/rancher/k3s/agent/kubelet.kubeconfig
  # The process has the name of the real one, k3s-server.
  ln -sf /bin/busybox /run/k3s-server
  # shellcheck disable=SC3038 # It runs in the shell of busybox.
  (exec -a nc /run/k3s-server -ll -p 6443 -e "$0" api) &
  api=$!
  [ -e /run/k3s-api ] || echo $$ $api >/run/k3s-api
  trap 'kill $api $! 2>/dev/null' EXIT
  trap exit TERM
  note_password
  pass_registries
  start_kube_proxy
  store put "$arguments$(hostname)" "$(arguments_as_json server "$@")" >/dev/null || fail "the datastore does not answer"
  sleep 2
  # Until kubelet registers, its node is listed as it was before this machine was switched on.
  case $(value "$lines$(hostname)") in "" | *" $boot") ;; *) sleep 10 ;; esac
  { heartbeat && list "$(hostname)" True "$version" "$(address)" "$boot"; } || fail "the datastore does not answer"
  printf k3s-server >/proc/$$/comm
  while :; do
    # The shell handles SIGTERM only while it waits for a program in the background.
    (sleep 8; heartbeat) &
    wait $! || [ ! -e $memory/leads ] || fail "leaderelection lost"
    kill -0 $api 2>/dev/null || fail "failed to listen on 0.0.0.0:6443: address already in use"
    names | cmp -s - $data/names || names >$data/names
  done
}
