# shellcheck shell=bash disable=SC2154 # fleet, here: set by hosts
# The card of a host: card.img, a sparse file with ext4. While the host is on, the card is mounted in the host's mount
# namespace (insert-card), so the kernel unmounts it when the host goes off. While the host is off, `disk` and
# `card-out` mount the card on the folder reader/, which stands for this machine's card reader.
#
# The card contains the folders disk (the files that the host has written) and work (for the overlay file system). If
# this machine has no loop devices, and after `blank-card`, both are in the host's folder, and a power cut loses
# nothing.

card_size=8G

has_loop_devices() {
    [[ -b $(losetup --find 2>/dev/null) ]]
}

make_card() { # HOST
    local folder=$fleet/$1
    remove_card "$1"
    if [[ -e $fleet/blank.img ]]; then
        cp --sparse=always "$fleet/blank.img" "$folder/card.img"
    else
        mkdir "$folder"/{disk,work}
    fi
}

remove_card() { # HOST
    take_out_of_reader "$1"
    uncover_card "$1"
    rm -rf "$fleet/$1"/{card.img,disk,work,card,starts-from}
}

# Makes a blank card in the cache, which is copied for each host. That is faster than making a new one each time.
find_blank_card() {
    local blank=$cache/blank-card.img work
    if [[ ! $blank -nt $here/hosts.d/card.sh ]]; then
        require_programs mke2fs:e2fsprogs
        work=$(mktemp -d "$cache/making.XXXXXX")
        mkdir -p "$work"/card/{disk,work}
        truncate -s "$card_size" "$work/blank"
        mke2fs -q -t ext4 -d "$work/card" -N 200000 -J size=8 -O ^resize_inode \
            -E lazy_itable_init=1,lazy_journal_init=1,nodiscard "$work/blank"
        mv "$work/blank" "$blank"
        rm -r "$work"
    fi
    ln -s "$blank" "$fleet/blank.img"
}

# Prints the folder that contains disk/ and work/. On a host that is on, the overlay hides the card. So it is reached by
# the working directory of the process that started the host's init.
card_folder() { # HOST
    local folder=$fleet/$1 pid stat
    if [[ ! -e $folder/card.img ]]; then
        echo "$folder"
    elif pid=$(init_pid "$1"); then
        stat=$(<"/proc/$pid/stat")
        read -r _ pid _ <<<"${stat##*) }"
        echo "/proc/$pid/cwd"
    else
        [[ -e $folder/reader/disk ]] || "$here/hosts.d/insert-card" "$folder"
        echo "$folder/reader"
    fi
}

take_out_of_reader() { # HOST
    [[ ! -e $fleet/$1/reader/disk ]] || umount "$fleet/$1/reader"
}

# Makes sure that nothing more gets onto the card. The processes are stopped first. Otherwise an fsync could seem to
# succeed, and the host could confirm a write that is lost.
discard_unflushed_data() { # HOST
    local folder=$fleet/$1 pid
    [[ -e $folder/card.img ]] || return 0
    pid=$(init_pid "$1") || return 0
    stop_processes "$pid"
    shut_file_system_down "$(card_folder "$1")"
}

stop_processes() { # INIT
    local deadline=$((SECONDS + 10))
    kill -STOP "$1"
    nsenter --target "$1" --pid -- bash -c 'kill -STOP -1' || true
    while grep -qsv ') [TtZX] ' "/proc/$1/root/proc"/[0-9]*/task/*/stat && ((SECONDS < deadline)); do sleep 0.002; done
}

# Calls EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. From then on each access to the file system fails.
shut_file_system_down() { # FOLDER
    perl -e 'open(CARD, "<", $ARGV[0]) && ioctl(CARD, 0x8004587d, my $how = pack("L", 2)) or die "$ARGV[0]: $!\n"' "$1"
}

break_card() { # HOST full|read-only|failing
    local card device
    [[ -e $fleet/$1/card.img ]] || impossible "$1 has no card that can break, because this machine has no loop devices"
    is_on "$1" || die "$1 is off"
    card=$(card_folder "$1")
    case $2 in
        full)      fill "$card" ;;
        read-only)
            device=$(grep -lsxF "$fleet/$1/card.img" /sys/block/loop*/loop/backing_file | cut -d / -f 4)
            echo 'a test' >"/sys/fs/ext4/$device/trigger_fs_error"
            ;;
        failing)   shut_file_system_down "$card" ;;
        *)         usage_error "break-card takes full, read-only or failing" ;;
    esac
}

# Fills the card to the last block, including those that are reserved for root.
fill() { # FOLDER
    local size=$((1 << 33))
    while ((size >= 4096)); do
        fallocate --offset "$(stat -c %s "$1/filler" 2>/dev/null || echo 0)" --length "$size" "$1/filler" 2>/dev/null || size=$((size / 2))
    done
}
