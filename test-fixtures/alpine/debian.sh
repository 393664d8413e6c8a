# shellcheck shell=bash disable=SC2034,SC2154 # apt_get: set by hosts.d/root.sh; here: by image
# Packs what Alpine's image for the Pi has, and the unpacked disk has not: a kernel, the start files, and programs. They
# are Debian's, and get the names that Alpine's packages have.

# Kernel modules for a Pi, below the kernel's own folder. All of them would need more memory than those of Alpine's kernel.
modules=(arch crypto lib fs/{ext4,jbd2,mbcache,fat,nls,squashfs,overlayfs}
    drivers/{block/loop,mmc,clk,char/hw_random,leds,thermal/broadcom,watchdog/bcm2835_wdt,pwm,cpufreq,reset,extcon,nvmem}
    drivers/usb/{core,common,dwc2,host,phy,roles,storage,gadget/udc} drivers/phy/{broadcom,phy-generic}
    drivers/net/{mii,phy,usb,mdio,ethernet/broadcom/genet} drivers/scsi/{sd_mod,scsi_mod,scsi_common}
    net/{802,core,ipv4,ipv6,sched})

pack_debians_programs() {
    use_private_apt "$PWD/apt"
    pack_kernel
    pack_bootloader
    unpack_with_libraries programs openssh-server chrony dosfstools openssl
    pack_libraries
    pack_openssh
    pack_chrony
    mkdir -p openssl/usr/bin dosfstools/sbin
    cp programs/usr/bin/openssl openssl/usr/bin
    package openssl 3-r0 openssl 'depend = debian-libraries'
    cp -a programs/sbin/mkfs.{fat,vfat} programs/sbin/fsck.{fat,vfat} dosfstools/sbin
    package dosfstools 4-r0 dosfstools 'depend = debian-libraries'
    pack_java
}

# Unpacks packages, and all that they depend on.
unpack_with_libraries() { # FOLDER PACKAGE...
    local package
    "${apt_get[@]}" install --download-only --yes --no-install-recommends "${@:2}"
    for package in apt/cache/archives/*.deb; do dpkg -x "$package" "$1"; done
}

# Makes a package of Debian's kernel. `uname -r` ends in -rpi there, as it does with Alpine's kernel, because `up` installs
# the package whose name ends like that.
pack_kernel() {
    local from debians release part
    fetch_kernel kernel
    from=$(echo kernel/lib/modules/*)
    debians=${from##*/} release=${from##*/}
    release=${release%-*}-rpi
    mkdir -p linux/{boot,usr/share/kernel/rpi,"lib/modules/$release"}
    # The kernel's name is in a field behind that of the host.
    LC_ALL=C sed -E "s/(\(none\)\x00+)$debians/\1$release\x00\x00/" kernel/kernel >linux/boot/vmlinuz-rpi
    ! cmp --quiet kernel/kernel linux/boot/vmlinuz-rpi
    cp kernel/usr/lib/linux-image-*/broadcom/bcm2{711,837}-rpi-*.dtb linux/boot
    echo "$release" >linux/usr/share/kernel/rpi/kernel.release
    for part in "${modules[@]/#/kernel/}"; do
        [[ -d $from/$part ]] || part+=.ko
        [[ ! -e $from/$part ]] || (cd "$from" && cp -r --parents "$part" "$OLDPWD/linux/lib/modules/$release")
    done
    find linux/lib -name '*.ko' -exec xz -1 --check=crc32 {} +
    cp "$from"/modules.{order,builtin,builtin.modinfo} "linux/lib/modules/$release"
    depmod -b linux "$release"
    package linux-rpi "${release%%-*}-r0" linux 'depend = mkinitfs'
}

# QEMU's Pi has no firmware that would read these files. They are not empty because apk installs no files of an empty
# package.
pack_bootloader() {
    mkdir -p bootloader/boot
    echo 'stand-in' | tee bootloader/boot/{bootcode.bin,fixup.dat,fixup4.dat,start.elf,start4.elf}
    cat >trigger <<'END'
#!/bin/sh
[ -e /boot/vmlinuz-rpi ] || exit 0
printf '%s\n' kernel=vmlinuz-rpi 'initramfs initramfs-rpi' arm_64bit=1 'include usercfg.txt' >/boot/config.txt
END
    package raspberrypi-bootloader 1-r0 bootloader 'triggers = /boot' 'script = trigger=trigger'
}

pack_libraries() {
    local library
    mkdir libraries
    (cd programs && find . -name '*.so.*' -path '*/aarch64-linux-gnu/*' -exec cp -a --parents {} ../libraries \;)
    cp -a programs/lib/ld-linux-* libraries/lib
    package debian-libraries 1-r0 libraries
}

pack_openssh() {
    mkdir -p openssh/{etc/ssh/sshd_config.d,usr/{sbin,bin,lib/ssh}}
    cp programs/usr/sbin/sshd openssh/usr/sbin
    cp programs/usr/bin/{ssh,scp,sftp,ssh-keygen} openssh/usr/bin
    cp programs/usr/lib/openssh/sftp-server openssh/usr/lib/ssh
    printf '%s\n' 'Include /etc/ssh/sshd_config.d/*.conf' 'AuthorizedKeysFile .ssh/authorized_keys' \
        'AllowTcpForwarding no' 'Subsystem sftp internal-sftp' >openssh/etc/ssh/sshd_config
    # Debian's sshd needs the folder /run/sshd.
    write_service openssh sshd 'use logger dns; after entropy' command=/usr/sbin/sshd pidfile=/run/sshd.pid \
        'start_pre() { mkdir -p /run/sshd; ssh-keygen -A; }'
    package openssh 9-r0 openssh 'depend = debian-libraries'
}

# The settings are Alpine's. Debian's chronyd would look for an account of its own, so it stays root.
pack_chrony() {
    mkdir -p chrony/{etc/{chrony,conf.d},usr/{sbin,bin},var/lib/chrony}
    cp programs/usr/sbin/chronyd chrony/usr/sbin
    cp programs/usr/bin/chronyc chrony/usr/bin
    cp "$here/chrony/chrony.conf" chrony/etc/chrony
    cp "$here/chrony/chronyd.confd" chrony/etc/conf.d/chronyd
    # shellcheck disable=SC2016 # OpenRC expands these variables
    write_service chrony chronyd 'need net; after firewall; provide ntp-client ntp-server; use dns' \
        command=/usr/sbin/chronyd 'command_args="-u root -f $CFGFILE $ARGS"' pidfile=/run/chrony/chronyd.pid
    package chrony 4-r0 chrony 'depend = debian-libraries'
}

pack_java() {
    packages=(openjdk-17-jre-headless libstdc++6 libjpeg62-turbo liblcms2-2)
    unpack_packages java
    mkdir -p java/usr/bin
    ln -s ../lib/jvm/java-17-openjdk-arm64/bin/java java/usr/bin/java
    package openjdk17-jre-headless 17-r0 java 'depend = debian-libraries'
}
