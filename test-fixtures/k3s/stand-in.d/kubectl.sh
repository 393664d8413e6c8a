# shellcheck shell=sh disable=SC2154,SC2034,SC2086 # The parts share their variables, which have no blanks.
# kubectl, and the API that answers it.

# Prints these nodes as `kubectl get nodes` does, or the columns that the request names.
show_nodes() { # REQUEST
  awk -v request="$1" -v lack="$([ ! -e $no_flannel ] || echo "$no_plugin")" '
    BEGIN { count = sub(".*custom-columns=", "", request) ? split(request, columns, ",") : 0 }
    NF && !count { print $1, (lack ? "NotReady" : $2), $3, $4, $5, $6 }
    NF && count {
      for (i = 1; i <= count; i++) {
        value = "<none>"
        if (columns[i] ~ /:\.metadata\.name$/) value = $1
        if (columns[i] ~ /:\.status\.nodeInfo\.bootID$/) value = $7
        if (columns[i] ~ /:\.status\.nodeInfo\.kubeletVersion$/) value = $5
        if (columns[i] ~ /:\.status\.addresses\[.*"InternalIP".*\]\.address$/) value = $6
        if (columns[i] ~ /:\.status\.conditions\[.*"Ready".*\]\.status$/) value = $2 != "Ready" ? "Unknown" : lack ? "False" : "True"
        if (columns[i] ~ /:\.status\.conditions\[.*"Ready".*\]\.message$/ && lack) value = lack
        printf "%s   ", value
      }
      print ""
    }'
}

# Fails a request, as the API server does while etcd elects a leader.
timed_out() { echo "refused Error from server: etcdserver: request timed out"; }

# Prints the value that a node has, as `kubectl` does.
of_node() { # KEY
  if found=$(value "$1"); then echo "${found:-<none>}"; else timed_out; fi
}

# Closes a node, and moves its pods away, unless a test lets one stay.
drain() { # NODE
  if ! store put "$closed$1" true >/dev/null || ! stays=$(value "$staying$1"); then
    timed_out
  elif [ "$stays" ]; then
    echo "refused error: unable to drain node \"$1\" due to error: error when evicting pods/\"${stays#*/}\" -n \"${stays%/*}\":" \
      "global timeout reached: 5m0s, continuing command..."
  else
    store del "$pods$1" >/dev/null || timed_out
  fi
}

# Prints the volumes in the datastore as `kubectl get pv -o json` does, with the fields that say where they are.
show_volumes() {
  for key in $(store get --prefix --keys-only /registry/persistentvolumes/); do
    value "$key" | od -An -v -tu1 | tr -s ' \n' ' ' && echo
  done | awk '
    function varint(    sum, unit) {
      for (unit = 1; $at > 127; unit *= 128) sum += ($(at++) - 128) * unit
      return sum + $(at++) * unit
    }
    # Saves the text of each field under its path, such as .2.4 for the fourth field of the second one.
    function read(path, end,    tag, field, size, i, text) {
      while (at < end) {
        tag = varint(); size = varint(); field = path "." int(tag / 8)
        if (tag % 8 != 2) continue
        if (field ~ /^\.2(\.1(\.12)?|\.2(\.2(\.3|\.20)?|\.4|\.9(\.1)?(\.1)?(\.1)?)?)?$/) { read(field, at + size); continue }
        text = ""
        for (i = 0; i < size; i++) text = text sprintf("%c", $(at++) + 0)
        if (field == ".2.1.12.2" && texts[".2.1.12.1"] ~ /provisioned-by$/) field = "by"
        texts[field] = text
      }
    }
    BEGIN { printf "{\"items\": [" }
    {
      split("", texts); at = 5; read("", NF)
      printf "%s{\"metadata\": {\"annotations\": {\"pv.kubernetes.io/provisioned-by\": \"%s\"}}, ", (NR > 1 ? "," : ""), texts["by"]
      printf "\"spec\": {\"local\": {\"path\": \"%s\"}, ", texts[".2.2.2.3.1"] texts[".2.2.2.20.1"]
      printf "\"claimRef\": {\"namespace\": \"%s\", \"name\": \"%s\"}, ", texts[".2.2.4.2"], texts[".2.2.4.3"]
      printf "\"nodeAffinity\": {\"required\": {\"nodeSelectorTerms\": [{\"matchExpressions\": "
      printf "[{\"key\": \"%s\", \"operator\": \"In\", ", texts[".2.2.9.1.1.1.1"]
      printf "\"values\": [\"%s\"]}]}]}}}}", texts[".2.2.9.1.1.1.3"]
    }
    END { print "]}" }'
}

# Answers one request of `kubectl`, which sends the CA that it trusts and the CA that has signed its certificate.
answer() {
  read -r trusts signed request
  if [ "$trusts" = agent ]; then
    # shellcheck disable=SC2086
    admit "$signed" $request
  elif [ "$trusts" != "$(line $data/serving)" ]; then
    echo "refused x509: certificate signed by unknown authority"
  elif [ "${request#readyz }" != "$request" ] && ! grep -qxF "${request#readyz }" $data/names; then
    echo "refused x509: certificate is not valid for ${request#readyz }"
  elif ! accepts "$signed"; then
    echo "refused error: You must be logged in to the server (Unauthorized)"
  else
    case $request in
      "readyz "*) if store get --keys-only ready >/dev/null; then echo ok; else echo "refused etcd failed"; fi ;;
      "get node "*VALUE:.spec.unschedulable) node=${request#get node } && of_node "$closed${node%% *}" ;;
      "get node "*VALUE:.metadata.annotations.etcd-bootstrap/closed) node=${request#get node } && of_node "$marked${node%% *}" ;;
      "annotate --overwrite node "*" etcd-bootstrap/closed"*)
        request=${request#annotate --overwrite node }
        case $request in
          *=yes) store put "$marked${request%% *}" yes ;;
          *) store del "$marked${request%% *}" ;;
        esac >/dev/null || timed_out
        ;;
      "get --raw /v1-k3s/config") printf '{"FlannelBackend":"%s"}\n' "$([ -e $no_flannel ] && echo none || echo vxlan)" ;;
      "get pv -o json") show_volumes ;;
      "annotate --overwrite nodes --all etcd-bootstrap/volume-list="*) store put /stand-in/volume-list "${request#*=}" >/dev/null ;;
      "get node "*" -o json")
        list=$(value /stand-in/volume-list | sed 's/"/\\"/g')
        echo "{\"metadata\": {\"annotations\": {${list:+\"etcd-bootstrap/volume-list\": \"$list\"}}}}"
        ;;
      "create configmap "*)
        if store put "/registry/configmaps/default/${request##* }" made >/dev/null; then
          echo "configmap/${request##* } created"
        else
          timed_out
        fi
        ;;
      "cordon "*) store put "$closed${request#cordon }" true >/dev/null || timed_out ;;
      "uncordon "*) store del "$closed${request#uncordon }" >/dev/null || timed_out ;;
      "drain "*) node=${request#drain } && drain "${node%% *}" ;;
      "get pods -A --field-selector spec.nodeName="*"custom-columns="*)
        node=${request#*nodeName=}
        value "$pods${node%% *}" || timed_out
        ;;
      "get node "*) node=${request#get node } && value "$lines${node%% *}" | show_nodes "$request" ;;
      "get lease "*) node=${request#get lease } && value "$alive${node%% *}" ;;
      "get nodes"*) store get --prefix --print-value-only $lines | show_nodes "$request" ;;
      # A test may put pods there.
      *"get pods "*"-o json") value /stand-in/pods | grep . || echo '{"items":[]}' ;;
      *" delete pod "*) store put /stand-in/deleted "${request##* delete pod }" >/dev/null ;;
      "annotate --overwrite node "*"="*)
        request=${request#annotate --overwrite node }
        store put "$notes${request%% *}" "${request#* }" >/dev/null
        # shellcheck disable=SC2046
        set -- $(value "$lines${request%% *}")
        ready=Unknown
        [ "$2" != Ready ] || ready=True
        list "$1" $ready "$5" "$6" "$7"
        ;;
      "delete node "*)
        node=${request#delete node } && node=${node%% *}
        # A sign of life that came just before may still be listing it.
        for pause in 2 0; do
          for key in $lines$node $notes$node /registry/minions/$node /registry/secrets/kube-system/$node.node-password.k3s; do
            store del "$key" >/dev/null
          done
          sleep $pause
        done
        ;;
      *" get secrets --field-selector=type=bootstrap.kubernetes.io/token "*)
        if found=$(store get --prefix --print-value-only $joining); then echo "$found" | sed 's/ *[^ ]*$//'; else timed_out; fi
        ;;
      *" delete secret bootstrap-token-"*)
        request=${request##* bootstrap-token-}
        store del "$joining${request%% *}" >/dev/null || timed_out
        ;;
      *" delete secrets --field-selector=type=bootstrap.kubernetes.io/token")
        # The keys of the tokens that `token create` has made.
        store del --prefix --prev-kv $joining | sed -n "s|^$joining\\(.*\\)|secret \"bootstrap-token-\\1\" deleted|p"
        ;;
      *"get configmap kube-root-ca.crt "*) cat $memory/server-ca.crt ;;
      # It runs no containers, so it has no CoreDNS.
      *" get nodes,deployments,"*) ;;
      "get deployments,"*) echo "kube-system Deployment coredns" ;;
      *" rollout restart "*) store put "/stand-in/restarted/${request##*/}" "$signed" >/dev/null ;;
      *) echo "refused error: unknown command \"$request\"" ;;
    esac
  fi
}

kubectl() {
  while [ "$1" = --kubeconfig ]; do KUBECONFIG=$2; shift 2; done
  of() { sed -n "s/^ *$1: //p" "${KUBECONFIG:-/etc/rancher/k3s/k3s.yaml}"; }
  server=$(of server | sed 's|https://\(.*\):6443|\1|')
  said=$(echo "$(of certificate-authority-data) $(of client-certificate-data) $*" | nc "$server" 6443) ||
    { echo "The connection to the server $server:6443 was refused" >&2; exit 1; }
  case $said in "refused "*) echo "${said#refused }" >&2; exit 1 ;; esac
  case "$*" in "get nodes") echo "NAME STATUS ROLES AGE VERSION INTERNAL-IP" ;; esac
  echo "$said"
}
