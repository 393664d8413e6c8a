# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells
# Makes a cluster with K3s itself: three servers, and an agent on the fourth host.

k3s_hosts=(1 2 3 4)

# shellcheck disable=SC2034 # for bench
with_k3s_itself() {
    version=$("$here/etcd/recommended") default_rounds=1 agents=1 longest=1800
}

# Takes the laptop's seed as it is, so that a measurement can add its own settings before.
cluster_with_k3s_itself() { # VERSION
    local host
    offer_k3s "$1"
    "$hosts" exec 4 /opt/ssh/start
    timed learning jar first_by_up jar
    for host in "${k3s_hosts[@]}"; do add_packages "$host"; done
    by_owner up --k3s --yes --k3s-version "$1" --agent root@192.168.7.14 --ca-dir "$work/ca-3"
}

# Lets the hosts download K3s itself in this version, in place of the stand-in.
offer_k3s() { # VERSION
    local version=$1 folder
    folder=$(test-fixtures/k3s/release "$version")
    cp --reflink=auto "$folder/k3s" "$work/ssh/k3s/k3s-$version"
    cp --reflink=auto "$folder/k3s-airgap-images-amd64.tar" "$work/ssh/k3s"
}

by_owner() { # ARGUMENT...
    timed learning jar with_times installed jar "$@"
    cat "$work/out-1" >&2
}

kubectl_on() { # HOST ARGUMENT...
    "$hosts" exec "$1" k3s kubectl "${@:2}"
}

node_of() { "$hosts" exec "$1" hostname </dev/null; } # HOST

# Prints the server whose controller manager leads.
lease_holder() {
    kubectl_on 1 -n kube-system get lease kube-controller-manager -o 'jsonpath={.spec.holderIdentity}' </dev/null |
        sed 's/_.*//; s/.*-//'
}

await() { # WHAT COMMAND...
    local what=$1 deadline=$((SECONDS + longest))
    until "${@:2}" </dev/null >"$work/out-1" 2>"$work/err-1"; do
        ((SECONDS < deadline)) || failed "waited in vain until $what" 1
        sleep 3
    done
}

are_nodes_ready() { (($(kubectl_on 1 get nodes --no-headers | grep -cw Ready) == ${#k3s_hosts[@]})); }
