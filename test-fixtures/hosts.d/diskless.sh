# shellcheck shell=bash disable=SC2154 # here, fleet: set by hosts; folder: by first-process
# A host that has Alpine's image for the Pi on its card. Its system runs in memory, with its own kernel (see
# own-kernel.sh). Once `up` has installed Alpine on the card, the host starts from there and is like the others.
#
# Before the host is switched on, the folder card/ describes its disks:
#
#   ubda1, ubdb1   the files of a partition. The image is in one of them
#   ubda2.bytes    the first bytes of a partition without a file system
#   ubda.sectors   the size of a disk, if it is not the usual one
#   ubda.older     exists if the disk has the layout of Alpine's older images. They are FAT from the disk's first byte on,
#                  and the first partition in their table begins there too
#
# From these, the disks ubda.img and ubdb.img are made. The file starts-from names the disk with the image.

card_sectors=3906250

blank_card() { # HOST [DISK [older|IMAGE]]
    local folder=$fleet/$1 disk=${2:-ubda} image=$fleet/$1/card/${2:-ubda}1
    [[ ${3:-older} == older || -f $3 ]] || usage_error "blank-card takes the word older or the file of an image, but got: $3"
    require_programs linux.uml:user-mode-linux sfdisk:fdisk mformat:mtools mkfs.fat:dosfstools mke2fs:e2fsprogs
    run_router
    power_off "$1"
    take_out_of_reader "$1"
    rm -rf "$folder"/{card.img,card,disk,work,programs,stage,stop-at,no-mirror}
    mkdir -p "$folder"/{disk,work} "$image"
    echo "$disk" >"$folder/starts-from"
    cp -r "$here/hosts.d/diskless" "$folder/programs"
    if [[ -f ${3:-} ]]; then unpack_image "$3" "$image"; else make_image "$image"; fi
    [[ ${3:-} != older ]] || touch "$folder/card/$disk.older"
    echo "$image"
}

# Unpacks Alpine's own image, as it was downloaded.
unpack_image() { # FILE FOLDER
    local disk=${2%1}.img
    gzip --decompress --stdout --force "$1" | dd of="$disk" bs=64K conv=sparse iflag=fullblock status=none
    truncate -s ">$((card_sectors * 512))" "$disk"
    mcopy -s -n -i "$disk@@$(start_of 1 "$disk")" '::*' "$2"
}

# Makes the folders and files of Alpine's image that the program looks at.
make_image() { # FOLDER
    local image=$1
    mkdir -p "$image"/{apks/aarch64,boot,overlays}
    echo 'alpine-rpi-3.20.3 240906' >"$image/.alpine-release"
    touch "$image"/{config.txt,cmdline.txt,boot/vmlinuz-rpi,boot/initramfs-rpi}
    mkdir -p "$folder/modloop/modules"
    cp -r /usr/lib/uml/modules/*/kernel/fs/fat "$folder/modloop/modules"
    truncate -s 4M "$image/boot/modloop-rpi"
    mke2fs -q -t ext4 -O ^has_journal -d "$folder/modloop" "$image/boot/modloop-rpi"
}

write_disks() {
    local disk
    for disk in "$folder"/card/ubd{a,b}; do
        ! compgen -G "${disk}[12]*" >/dev/null || write_disk "$disk"
    done
}

write_disk() { # DISK
    local image=$1.img part size=$card_sectors
    [[ ! -e $1.sectors ]] || size=$(cat "$1.sectors")
    if [[ -e $image ]]; then
        mcopy -o -i "$image@@$(start_of 1 "$image")" "$1"1/*.apkovl.tar.gz ::
    elif [[ -e $1.older ]]; then
        truncate -s 64M "$image"
        write_fat "${1}1" "$image"
        truncate -s $((size * 512)) "$image"
    else
        truncate -s $((size * 512)) "$image"
        for part in "$1"[12]*; do echo 'size=200M'; done | sfdisk --quiet --label dos "$image"
        for part in "$1"[12]*; do write_partition "$part" "$image"; done
    fi
    rm -r "$1"[12]*
}

write_partition() { # FOLDER|FILE DISK
    local start
    start=$(start_of "${1%.bytes}" "$2")
    if [[ -f $1 ]]; then
        dd if="$1" of="$2" bs=1M seek="$start" oflag=seek_bytes conv=notrunc status=none
    elif [[ -e $1/config.txt ]]; then
        write_fat "$1" "$2@@$start" -T $((200 * 2048))
    else
        mke2fs -q -t ext4 -E offset="$start" -d "$1" "$2" 200M
    fi
}

write_fat() { # FOLDER IMAGE [OPTION...]
    mformat -i "$2" "${@:3}" -v PIBOOT ::
    (shopt -s dotglob && mcopy -s -i "$2" "$1"/* ::)
}

# Prints the byte at which a partition begins. PARTITION is any text that ends in its number.
start_of() { # PARTITION DISK
    sfdisk --dump "$2" | sed -n "s/^.*img${1: -1} : start= *\([0-9]*\),.*/\1/p" | { read -r sectors && echo $((sectors * 512)); }
}

# If Alpine was installed on the card, copies its files to the host's disk, so that the host can start like the others.
unpack_card() {
    local disk image boot
    disk=$(cat "$folder/starts-from") image=$folder/card/$disk.img
    boot=$image@@$(start_of 1 "$image")
    ! mdir -i "$boot" ::/boot >/dev/null 2>&1 || return 0
    mdir -i "$boot" ::/vmlinuz-rpi >/dev/null || { echo "no kernel on the card"; exit 1; }
    debugfs -R "rdump / $folder/disk" "$image?offset=$(start_of 2 "$image")"
    rm -rf "$folder/disk/lost+found"
    mcopy -s -n -i "$boot" '::*' "$folder/disk/boot"
    rm "$folder/starts-from"
}
