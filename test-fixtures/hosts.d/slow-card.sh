# shellcheck shell=bash disable=SC2154 # fleet, here: set by hosts
# A slow SD card. slow-card.c covers the card's image, and reads its figures from the file `slow` in the host's folder.
# A host in namespaces also gets a loop device of its own, to which the link `device` leads. first-process shows that
# device as mmcblk0, and lets the host change its queue, and no other.

cheap_card=(7 20 10 50 3 60)

slow_card() { # HOST [WRITE READ LEAST MOST STALL BETWEEN]
    local host=$1 folder=$fleet/$1 figures=("${@:2}")
    ((${#figures[@]})) || figures=("${cheap_card[@]}")
    [[ ${figures[*]} =~ ^([1-9][0-9]*\ ){2}([0-9]+\ ){3}[1-9][0-9]*$ ]] ||
        usage_error "slow-card takes six whole numbers, such as: ${cheap_card[*]}"
    if [[ ! -e $folder/slow ]]; then
        ! is_on "$host" || die "$host is on: switch it off to give it a slow card"
        [[ -c /dev/fuse && -e $(card_image "$host") ]] || impossible "a slow card needs FUSE and loop devices"
        require_programs gcc:gcc
        [[ -x $fleet/slow-card ]] || gcc -O2 -Wall -Wextra -o "$fleet/slow-card" "$here/hosts.d/slow-card.c"
    fi
    echo "${figures[*]}" >"$folder/slow.new"
    mv "$folder/slow.new" "$folder/slow"
}

card_image() { # HOST
    local folder=$fleet/$1
    if [[ -e $folder/alpine ]]; then echo "$folder/card"; else echo "$folder/card.img"; fi
}

# Covers the card of a host that is to have a slow one, until uncover_card.
cover_card() { # HOST
    local folder=$fleet/$1 image device
    image=$(card_image "$1")
    if [[ ! -e $folder/slow || ! -e $image ]] || mountpoint -q "$image"; then return 0; fi
    while grep -qsxF "$image" /sys/block/loop*/loop/backing_file; do sleep 0.01; done
    "$fleet/slow-card" "$image" "$folder/slow" 8>&-
    [[ ! -e $folder/alpine ]] || return 0
    device=$(losetup --find --show "$image")
    queue_settings "$device" >"$folder/former-queue"
    ln -s "$device" "$folder/device"
}

# A loop device keeps the settings of its queue for its next user, so they are set back.
uncover_card() { # HOST
    local folder=$fleet/$1 image device setting value
    image=$(card_image "$1")
    if device=$(readlink "$folder/device"); then
        while read -r setting value; do
            echo "$value" >"/sys/block/${device##*/}/queue/$setting"
        done <"$folder/former-queue"
        losetup --detach "$device"
        rm "$folder/device"
    fi
    ! mountpoint -q "$image" || umount --lazy "$image"
}

queue_settings() { # DEVICE
    local queue=/sys/block/${1##*/}/queue setting
    for setting in scheduler nr_requests max_sectors_kb wbt_lat_usec; do
        [[ ! -e $queue/$setting ]] || echo "$setting $(sed 's/.*\[//; s/].*//' "$queue/$setting")"
    done
}
