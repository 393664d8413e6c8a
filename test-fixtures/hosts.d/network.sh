# shellcheck shell=bash disable=SC2154 # here, fleet: set by hosts
# The network of a fleet: a bridge in its own network namespace, with a cable to each host.

bridge_netns() { echo "etcd-bootstrap.$FLEET"; }
host_netns() { echo "etcd-bootstrap.$FLEET.$(number_of "$1")"; }

# Gives the namespace its own small table of TCP sockets, if the kernel can. Otherwise each `netstat` walks the whole table
# of this machine. The size is inherited from the namespace that creates it, here a temporary one.
add_host_netns() { # NAME
    # shellcheck disable=SC2016
    unshare --net sh -c 'echo 1024 2>/dev/null >/proc/sys/net/ipv4/tcp_child_ehash_entries; exec ip netns add "$0"' "$1"
}

# A bridge without a MAC address takes that of a port, and changes it when that host is switched off.
build_bridge() {
    ip netns add "$(bridge_netns)" || impossible "this machine does not allow network namespaces"
    ip -n "$(bridge_netns)" -batch - <<-END
		link set lo up
		link add br0 address 02:00:c0:a8:07:01 type bridge
		addr add 192.168.7.1/24 dev br0
		link set br0 up
	END
    # The gateway of the hosts leads nowhere, and says so at once.
    ip netns exec "$(bridge_netns)" sysctl -qw net.ipv4.ip_forward=1 net.ipv4.icmp_ratelimit=0
}

# Assigns addresses from 192.168.7.100 on, as a router does, to hosts that ask for one. Ends with the network.
run_router() {
    local settings=$fleet/udhcpd.conf
    [[ ! -e $settings ]] || return 0
    : >"$fleet/leases"
    cat >"$settings" <<-END
		interface br0
		start 192.168.7.100
		end 192.168.7.150
		lease_file $fleet/leases
		pidfile $fleet/udhcpd.pid
		option subnet 255.255.255.0
		option router 192.168.7.1
		option dns 192.168.7.1
	END
    ip netns exec "$(bridge_netns)" "$(root_file_system)/bin/busybox" udhcpd "$settings" </dev/null >/dev/null 2>&1
}

# Makes a new network namespace at each boot, so that no socket or route of the last boot is left. K3s wants a
# default route, and no other one beside it.
connect() {
    local host=$1 port netns plugged=up
    port=port$(number_of "$host") netns=$(host_netns "$host")
    [[ ! -e $fleet/$host/cable-out ]] || plugged=down
    add_host_netns "$netns"
    ip -n "$(bridge_netns)" -batch - <<-END
		link add $port type veth peer name eth0 address $(mac_of "$host") netns $netns
		link set $port master br0 $plugged
	END
    ip -n "$netns" -batch - <<-END
		link set lo up
		addr add $(address_of "$host")/24 brd + dev eth0
		link set eth0 up
		route add default via 192.168.7.1
	END
}

disconnect() {
    local host=$1
    ip -n "$(bridge_netns)" link del "port$(number_of "$host")" 2>/dev/null || true
    ip netns del "$(host_netns "$host")" 2>/dev/null || true
}

cable_out() {
    touch "$fleet/$1/cable-out"
    switch_port "$1" down
}

cable_in() {
    rm -f "$fleet/$1/cable-out"
    switch_port "$1" up
}

switch_port() { # HOST up|down
    is_on "$1" || return 0
    ip -n "$(bridge_netns)" link set "port$(number_of "$1")" "$2"
}

# Kills all processes in a host's network namespace. This also finds a host that was interrupted before it could write
# its PID. Waits for the processes to end, which may take a while on a busy machine.
kill_strays() { # NETNS
    local pid pids deadline=$((SECONDS + 20))
    while pids=$(ip netns pids "$1" 2>/dev/null) && [[ -n $pids ]] && ((SECONDS < deadline)); do
        for pid in $pids; do kill -KILL "$pid" 2>/dev/null || true; done
        sleep 0.02
    done
}

remove_networks() {
    local netns number
    for number in 1 2 3 4 5 6 7; do
        netns=$(bridge_netns).$number
        [[ ! -e /run/netns/$netns ]] || { kill_strays "$netns"; ip netns del "$netns"; }
    done
    netns=$(bridge_netns)
    [[ ! -e /run/netns/$netns ]] || { kill_strays "$netns"; ip netns del "$netns"; }
}
