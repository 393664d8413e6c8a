# shellcheck shell=bash disable=SC2154 # fleet: set by hosts
# What a test host with Alpine's own kernel adds to emulator.sh: one core without KVM, 2 GB, and its card. The file
# `alpine` in its folder names the system from alpine-system.sh.

# This kernel ticks 1,000 times a second, which takes half of the emulator's time. With slack, it gets fewer interrupts,
# and its clock stays right.
# shellcheck disable=SC2034 # for power_on
timer_slack_ns=10000000

# The kernel's last options make it cheaper to emulate.
# shellcheck disable=SC2034 # for emulator_of
machine_of() { # HOST
    local system tag source mode
    system=$(cat "$fleet/$1/alpine")
    cover_card "$1"
    emulator=(qemu-system-x86_64 -cpu Westmere -smp 1 -m 2048 -accel 'tcg,tb-size=1024'
        -kernel "$system/vmlinuz-virt" -initrd "$system/initramfs-virt"
        -append "root=/dev/vda rootfstype=ext4 modules=virtio_blk,ext4 console=ttyS0 quiet \
            mitigations=off init_on_alloc=0 norandmaps tsc=reliable no_timer_check highres=off")
    while IFS=$'\t' read -r tag source _ mode; do share_folder "$tag" "$source" "$mode"; done < <(shared_folders "$1")
}

# Prints the tag, source, mount point and mode of the stick, and of each folder from --bind.
shared_folders() { # HOST
    printf 'usb\t%s\t/media/usb\trw\n' "$fleet/$1/media/usb"
    awk '{ print "bind" NR "\t" $0 }' "$fleet/$1/binds"
}

fresh_card() { # HOST
    local host=$1 card
    uncover_card "$host"
    copy_card "$host" "$(cat "$fleet/$host/alpine")/card.img"
    card=$(card_out "$host")
    cp -a "$fleet/$host/given/." "$fleet/java/." "$card"
    [[ ! -e $fleet/java-home ]] || tar -cf - --exclude={jmods,src.zip} -C / ".$(cat "$fleet/java-home")" | tar -xf - -C "$card"
    print_fstab "$host" >"$card/etc/fstab"
    print_interfaces "$host" >"$card/etc/network/interfaces"
    echo 'nameserver 192.168.7.1' >"$card/etc/resolv.conf"
    card_in "$host"
}

print_fstab() { # HOST
    printf '%s\n' '/dev/vda / ext4 rw,relatime 0 1' 'tmpfs /tmp tmpfs nosuid,nodev 0 0'
    shared_folders "$1" | awk -F '\t' '{ print $1, $3, "9p", $4 ",trans=virtio,msize=512000 0 0" }'
}

print_interfaces() { # HOST
    printf '%s\n' 'auto lo' 'iface lo inet loopback' 'auto eth0' 'iface eth0 inet static' \
        "  address $(address_of "$1")/24" '  gateway 192.168.7.1'
}

run_lines() { # HOST LINES
    # shellcheck disable=SC2016 # for the host's shell
    inside "$1" /bin/sh -c '(eval "$0"); status=$?; sync; exit $status' "$2"
}
