# shellcheck shell=bash disable=SC2154 # here, fleet: set by hosts
# Makes the root file system that all hosts share. It is read-only, and each host writes to its own card. It is kept in a
# cache.

cache=${XDG_CACHE_HOME:-$HOME/.cache}/etcd-bootstrap
machine=$(dpkg --print-architecture)
architecture=$machine
packages=(openrc libeinfo1 librc1 libc6 libgcc-s1 libstdc++6 zlib1g libselinux1 libpcre2-8-0 libcap2
    libaudit1 libcap-ng0 libpam0g libpam-modules libcrypt1 netbase)
applets=(adduser addgroup ash init setsid sha256sum sleep stat tar wget nslookup nc httpd pidof poweroff)
# Alpine's busybox does not have these applets, which get no link here, and these options, which are switched off here. It
# has no start-stop-daemon either, because Alpine's OpenRC brings its own. Debian's OpenRC does not, so it is kept here.
lacking_applets=(ascii base32 bootchartd chat chpst chrt conspy crc32 cttyhack devmem dhcprelay dnsd dpkg dpkg-deb
    dumpleases ed envdir envuidgid fakeidentd fdformat fgconsole freeramdisk fsck.minix fsfreeze ftpd ftpget ftpput hdparm
    hexedit httpd hush i2cdetect i2cdump i2cget i2cset i2ctransfer ifplugd inetd logname lpd lpq lpr lspci lsscsi makedevs
    man mim mke2fs mkfs.ext2 mkfs.minix mt patch popmaildir powertop readprofile resume rpm rpm2cpio rtcwake run-init
    runlevel runsv runsvdir rx script scriptreplay setarch setfattr setuidgid smemcap softlimit sulogin sv svc svlogd svok
    taskset tcpsvd telnet telnetd tftp tftpd ts ubiattach ubidetach ubimkvol ubirename ubirmvol ubirsvol ubiupdatevol udhcpd
    udpsvd uevent users w wall xz)
lacking_options=(FIND_AMIN FIND_CMIN FIND_SAMEFILE CUT_REGEX MOUNT_OTHERTAB RUN_PARTS_FANCY)

root_file_system() {
    local root
    root=$(root_folder)
    [[ -d $root ]] || build_once "$root" "the hosts' root file system" build
    echo "$root"
}

# Prints the folder of the root, whose name contains a hash of the scripts that make it. After a change of these, a fleet
# that is up keeps its old root.
root_folder() {
    echo "$cache/root-$( (echo "$architecture"; cat "$here"/hosts.d/{root,alpine}.sh) | sha256sum | cut -c 1-12)"
}

# Makes a folder in the cache, while other processes that need it wait. FUNCTION gets a work folder and makes `root` there.
build_once() { # FOLDER WHAT FUNCTION
    local root=$1
    require_programs gcc:gcc make:make bzip2:bzip2 xz:xz-utils dpkg-source:dpkg-dev patch:patch flock:util-linux
    [[ -e /usr/include/stdlib.h ]] || impossible "missing packages: libc6-dev (run test-fixtures/packages)"
    mkdir -p "$cache"
    (
        flock 9
        [[ ! -d $root ]] || exit 0
        say "making $2. This is done only once and takes about a minute"
        work=$(mktemp -d "$cache/making.XXXXXX")
        trap 'rm -rf "$work"' EXIT
        # Runs in the background, because on the left of || the shell would not stop at the first error.
        "$3" "$work" >"$cache/$3.log" 2>&1 &
        wait $! || die "could not make $2: see $cache/$3.log"
        chmod 755 "$work/root"
        mv "$work/root" "$root"
    ) 9>"$cache/lock"
}

build() (
    cd "$1" || exit
    mkdir root
    use_private_apt "$PWD/apt"
    unpack_packages root
    build_busybox root
    dress_as_alpine root
)

# Sets apt_get to an apt-get with its own state in FOLDER, which needs no root and does not change this machine. It uses
# this machine's Debian mirrors, also for source packages, and knows only the hosts' architecture and no installed package.
use_private_apt() { # FOLDER
    local apt=$1 codename
    # shellcheck source=/dev/null
    codename=$(. /etc/os-release && echo "$VERSION_CODENAME")
    mkdir -p "$apt"/{lists/partial,cache/archives/partial,parts}
    paragraphs /etc/apt/sources.list /etc/apt/sources.list.d/*.list | one_line_entries "$codename" | any_architecture >"$apt/parts/debian.list"
    paragraphs /etc/apt/sources.list.d/*.sources | deb822_entries "$codename" | any_architecture >"$apt/parts/debian.sources"
    : >"$apt/status"
    apt=(-oAPT::Architecture="$architecture" -oAPT::Architectures="$architecture" -oDir::State::status="$apt/status"
        -oDir::Etc::SourceList=/dev/null -oDir::Etc::SourceParts="$apt/parts" -oDir::State::Lists="$apt/lists"
        -oDir::Cache="$apt/cache" -oAPT::Sandbox::User="$(id -un)")
    # A mirror may fail as long as the downloads succeed.
    apt_get=(apt-get "${apt[@]}" --quiet)
    "${apt_get[@]}" update || true
}

any_architecture() {
    sed -E '/^[Aa]rchitectures:/d; s/arch=[^] ]*//'
}

one_line_entries() { # CODENAME
    awk -v codename="$1" '
        $1 == "deb" {
            line = $0
            sub(/\[[^]]*\]/, "")
            if (($3 == codename || $3 ~ "^" codename "(-updates|-security|/updates)$") && / main( |$)/) {
                print line
                sub(/^[ \t]*deb/, "deb-src", line)
                print line
            }
        }'
}

paragraphs() { # FILE...
    local file
    for file; do
        [[ ! -e $file ]] || { sed '/^#/d' "$file"; echo; }
    done
}

deb822_entries() { # CODENAME
    awk -v codename="$1" -v RS= -v ORS='\n\n' '
        function field(name,   lines, count, i) {
            count = split($0, lines, "\n")
            for (i = 1; i <= count; i++)
                if (index(tolower(lines[i]), name ":") == 1) return substr(lines[i], length(name) + 2) " "
            return ""
        }
        field("types") ~ / deb / && field("suites") ~ " " codename "[-/ ]" && field("components") ~ / main / && field("enabled") !~ /no/ {
            sub(/[Tt]ypes:[^\n]*/, "Types: deb deb-src")
            print
        }'
}

unpack_packages() { # ROOT
    local package names=()
    # Debian 13 has renamed some libraries.
    for package in "${packages[@]}"; do
        if "${apt_get[@]}" download --print-uris "$package" &>/dev/null; then names+=("$package"); else names+=("${package}t64"); fi
    done
    mkdir packages
    (cd packages && "${apt_get[@]}" download "${names[@]}")
    for package in packages/*.deb; do dpkg -x "$package" "$1"; done
    rm -rf "$1"/usr/share/{doc,man,locale,lintian} "$1"/usr/lib/*/gconv "$1"/etc/init.d/* "$1"/etc/runlevels/*
    [[ -e $1/sbin/openrc ]] || split_usr "$1"
}

# Debian 13 has everything in /usr. Alpine has OpenRC in /sbin, and programs look for their loader in /lib or /lib64.
split_usr() { # ROOT
    local root=$1 folder
    mv "$root"/usr/{bin,sbin} "$root/"
    for folder in lib lib64; do
        [[ ! -d $root/usr/$folder ]] || cp -a "$root/usr/$folder" "$root/"
    done
}

# Builds busybox from source, because Debian's package has no adduser and addgroup. It is static and needs no libraries.
build_busybox() { # ROOT
    local applet option has compile=() run=()
    if [[ $architecture != "$machine" ]]; then
        compile=(CROSS_COMPILE=aarch64-linux-gnu-) run=(qemu-aarch64-static)
    fi
    "${apt_get[@]}" source --download-only busybox
    dpkg-source --no-check -x busybox_*.dsc busybox
    make -C busybox defconfig
    sed -i 's/^# CONFIG_STATIC is not set/CONFIG_STATIC=y/; s/^CONFIG_TC=y/# CONFIG_TC is not set/' busybox/.config
    for option in "${lacking_options[@]}"; do sed -i "s/^CONFIG_FEATURE_$option=y/# CONFIG_FEATURE_$option is not set/" busybox/.config; done
    make -C busybox oldconfig < <(yes '')
    make -C busybox "${compile[@]}" -j "$(nproc)" busybox
    install -D busybox/busybox "$1/bin/busybox"
    has=" $("${run[@]}" busybox/busybox --list | tr '\n' ' ')"
    for applet in "${applets[@]}"; do
        [[ $has == *" $applet "* ]] || { echo "busybox has no $applet"; return 1; }
    done
    "${run[@]}" busybox/busybox --list-full | grep / | while IFS= read -r applet; do
        mkdir -p "$1/${applet%/*}"
        [[ -e $1/$applet || -L $1/$applet || " ${lacking_applets[*]} " == *" ${applet##*/} "* ]] || ln -s /bin/busybox "$1/$applet"
    done
}

# Moves /bin, /sbin and /lib into /usr, as Alpine does from 3.23 on.
merge_usr() { # ROOT TO
    local folder
    cp -a "$1" "$2"
    for folder in bin sbin lib; do
        cp -a "$2/$folder/." "$2/usr/$folder/"
        rm -r "${2:?}/$folder"
        ln -s "usr/$folder" "$2/$folder"
    done
}
