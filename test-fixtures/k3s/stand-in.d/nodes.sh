# shellcheck shell=sh disable=SC2154,SC2034,SC2086 # The parts share their variables, which have no blanks.
# Nodes: how they are stored, their arguments and their signs of life.

# Says when a node has last shown a sign of life, like the lease that kubelet renews.
time_of_lease() { date -u +%Y-%m-%dT%H:%M:%S.000000Z; }

address() { ip -o -4 addr show scope global | awk '{ sub("/.*", "", $4); print $4; exit }'; }

# Kubernetes stores its objects as protobuf. These functions build such an object in hexadecimal digits.
number() { left=$1; while [ "$left" -gt 127 ]; do printf %02x $((left & 127 | 128)); left=$((left >> 7)); done; printf %02x "$left"; }
field() { number $(($1 << 3 | 2)); number $((${#2} / 2)); printf %s "$2"; }
text() { field "$1" "$(printf %s "$2" | od -An -v -tx1 | tr -d ' \n')"; }

# Stores a node, as an object of Kubernetes and as a line for `kubectl get nodes`.
list() { # NAME True|Unknown VERSION ADDRESS BOOT-ID
  json=$(value "$arguments$1") && note=$(value "$notes$1") || return
  [ -z "$note" ] || note=$(field 12 "$(text 1 "${note%%=*}")$(text 2 "${note#*=}")")
  condition=$(text 2 "$2")
  if [ "$2" = True ] && [ -e $no_flannel ]; then condition=$(text 2 False)$(text 6 "$no_plugin"); fi
  node=$(field 1 "$(text 1 "$1")$(field 12 "$(text 1 k3s.io/node-args)$(text 2 "$json")")$note")$(
    field 3 "$(field 4 "$(text 1 Ready)$condition")$(field 5 "$(text 1 InternalIP)$(text 2 "$4")")$(
      field 7 "$(text 7 "$3")")")
  object=6b387300$(field 1 "$(text 1 v1)$(text 2 Node)")$(field 2 "$node")$(text 3 '')$(text 4 '')
  # shellcheck disable=SC2059
  printf "$(echo "$object" | sed 's/../\\x&/g')" | store put "/registry/minions/$1" >/dev/null || return
  ready=NotReady
  [ "$2" != True ] || ready=Ready
  store put "$lines$1" "$1 $ready control-plane 1m $3 $4 $5" >/dev/null
}

# Prints the node's arguments as K3s stores them: first the settings in its files, then the arguments, with each value as
# a separate word and without secrets.
arguments_as_json() { # server|agent ARGUMENT...
  json="\"$1\""
  shift
  for key in datastore-endpoint datastore-cafile datastore-certfile datastore-keyfile token agent-token node-label tls-san; do
    shown=$(setting $key)
    [ "$shown" ] || continue
    case $key in *endpoint | *token) shown='********' ;; esac
    json="$json,\"--$key\",\"$shown\""
  done
  for word in $(sed -n 's/^kube-apiserver-arg+: \[\(.*\)\]$/\1/p' $settings/config.yaml.d/*.yaml | tr -d ,); do
    json="$json,\"--kube-apiserver-arg\",\"$word\""
  done
  for word; do
    case $word in
      --*=*) json="$json,\"${word%%=*}\",\"${word#*=}\"" ;;
      *) json="$json,\"$word\"" ;;
    esac
  done
  echo "[$json]"
}

check_arguments() {
  rm -f $no_flannel
  while [ $# -gt 0 ]; do
    case $1 in
      --disable | --node-label | --data-dir | --tls-san | --kube-apiserver-arg) shift ;;
      --disable=* | --node-label=* | --data-dir=* | --tls-san=* | --kube-apiserver-arg=*) ;;
      --flannel-backend=none) touch $no_flannel ;;
      --disable-network-policy) ;;
      *) fail "flag provided but not defined: $1" ;;
    esac
    shift
  done
}

# Refuses to run if another node has a newer version, or if a minor version was skipped. K3s itself would start and
# might misread the data, which a test would not notice.
check_versions() {
  store get --prefix --print-value-only $lines | awk -v name="$(hostname)" -v own="$version" '
    function rank(version, parts) { split(version, parts, /[.+]/); return parts[2] * 1000 + parts[3] }
    NF && $1 == name && rank(own) < rank($5) { exit 1 }
    NF { minors = int(rank(own) / 1000) - int(rank($5) / 1000) }
    NF && (minors > 1 || minors < -1) { exit 1 }' || fail "$version cannot run on the data of this cluster"
}

# K3s accepts a server with another password, and only notes an event.
note_password() {
  mkdir -p "${password%/*}"
  [ -s $password ] || random >$password
  secret=/registry/secrets/kube-system/$(hostname).node-password.k3s
  [ "$(value "$secret")" ] || store put "$secret" "$(sum "$(cat $password)")" >/dev/null
}

# Renews this node's sign of life, and marks nodes that gave none for 30 s as not ready. The first node leads.
heartbeat() {
  store put "$alive$(hostname)" "$(time_of_lease)" >/dev/null
  state=$(store get --prefix /registry/stand-in/) || return
  rm -f $memory/leads
  # Like kubelet, a node reports again if others have marked it as not ready, or if its first report got lost.
  if echo "$state" | grep "^$(hostname) [NR]" | grep -qv " Ready .* $boot$"; then
    list "$(hostname)" True "$version" "$(address)" "$boot"
  fi
  echo "$state" | awk -v since="$(date -u -d "@$(($(date +%s) - 30))" +%Y-%m-%dT%H:%M:%S)" '
    NR % 2 { key = $0; next }
    sub(".*/alive/", "", key) && $1 > since { living[key]; if (!first) print first = key }
    sub(".*/line/", "", key) && $2 == "Ready" && !(key in living) { print key, $5, $6, $7 }' |
    while read -r name runs at booted; do
      if [ "$runs" ]; then
        list "$name" Unknown "$runs" "$at" "$booted"
      elif [ "$name" = "$(hostname)" ]; then
        touch $memory/leads
      fi
    done
}
