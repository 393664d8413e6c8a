# shellcheck shell=bash disable=SC2154 # folder, merged, root: set by first-process
# Runs a host that has Alpine's image on its card, with a kernel of its own. This is Debian's user-mode Linux, an
# ordinary program that needs no KVM. The host is in the same network as the others, but can be reached only by ssh.

run_kernel() {
    local disk disks=() mac address
    mac=$(ip link show dev eth0 | awk '$1 ~ "^link" { print $2 }')
    address=$(ip -4 addr show dev eth0 | awk '$1 == "inet" { print $2 }')
    write_memory
    for disk in ubda ubdb; do
        [[ ! -e $folder/card/$disk.img ]] || disks+=("${disk}t=$folder/card/$disk.img")
    done
    mount -t proc proc /proc
    connect_kernel
    # By default, user-mode Linux adds a root device.
    "${0%/*}/../user-mode-linux" "$folder" mem=1G root= "eth0=tuntap,tap0,$mac" initrd="$folder/initrd" \
        "${disks[@]}" 2>&1 | sed -u 's/\r$//'
    disconnect_kernel
    # 129 tells `power` to start the host again.
    ! tail -n 5 "$folder/console.log" | grep -q 'Restarting system' || exit 129
    exit 0
}

# Connects the new kernel to the cable in this namespace with a bridge, and gives it the host's addresses.
connect_kernel() {
    # In a container, the device file may be missing although the kernel supports it.
    mkdir -p /dev/net
    [[ -c /dev/net/tun ]] || mknod -m 666 /dev/net/tun c 10 200
    ip -batch - <<-END
		addr flush dev eth0
		link set eth0 address 02:00:00:00:00:01
		tuntap add tap0 mode tap
		link add br0 type bridge
		link set eth0 master br0
		link set tap0 master br0
		link set tap0 up
		link set br0 up
	END
}

disconnect_kernel() {
    ip -batch - <<-END
		link del br0
		link del tap0
		link set eth0 address $mac
		addr add $address brd + dev eth0
		route add default via 192.168.7.1
	END
}

# Packs the kernel's first file system: the root of all hosts, and programs from Alpine's image and packages.
write_memory() {
    local service program modules
    mount -t tmpfs -o mode=0755 tmpfs "$merged"
    cp -a "$root/." "$folder/given/." "$merged"
    # The card enables these services, which have to exist once the host starts from it.
    for service in sshd chronyd seedrng; do
        # shellcheck disable=SC2016
        printf '#!/sbin/openrc-run\n\nstart() {\n\t[ "$RC_SVCNAME" != sshd ] || /opt/ssh/start\n}\n' >"$merged/etc/init.d/$service"
        chmod 755 "$merged/etc/init.d/$service"
    done
    mkdir -p "$merged"/etc/{ssh,apk/keys,network/if-pre-up.d,network/if-up.d}
    ln -s ssh_host_ed25519_key "$merged/etc/ssh/host_key"
    for program in sfdisk mkfs.vfat mkfs.ext4; do
        program=$(PATH=$PATH:/usr/sbin:/sbin command -v "$program")
        # The hosts' root already has the C library.
        { echo "$program"; ldd "$program" | awk '$3 ~ "^/" { print $3 }'; } | while IFS= read -r program; do
            [[ -e $merged/$program ]] || cp -L --parents "$program" "$merged"
        done
    done
    mkdir "$merged/usr/local/sbin"
    cp "$folder/programs"/{copy-modloop,lbu,setup-disk,uname} "$merged/usr/local/sbin"
    cp --remove-destination "$folder/programs"/{apk,openrc} "$merged/sbin"
    mkdir -p "$merged/usr/share/udhcpc"
    cp "$folder/programs/default.script" "$merged/usr/share/udhcpc"
    modules=$(echo /usr/lib/uml/modules/*/kernel)
    cp "$modules"/{drivers/block/loop,fs/fat/fat,fs/fat/vfat,fs/nls/nls_cp437,fs/nls/nls_iso8859-1,fs/squashfs/squashfs}.ko "$merged"
    cp "$folder/programs/init" "$merged"
    printf '%s %s\n' "$folder" "$(cat "$folder/starts-from")" >"$merged/pi"
    cp "$folder/binds" "$merged"
    (cd "$merged" && find . | "$root/bin/busybox" cpio -o -H newc) >"$folder/initrd"
}
