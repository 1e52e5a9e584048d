#!/bin/bash
# Builds the disk of a Debian 13 host for internal/test/hosttest: systemd, AppArmor, the distribution's kernel, sshd, and the
# packages that Mica's package depends on and recommends. Mica itself is not installed.
#
#   deploy/guests/build-host-image.sh OUT.qcow2 [used|ceph|efs|cross|vpn]      as root on Debian; needs mmdebstrap, e2fsprogs and qemu-utils
#
# With "used", the disk also has what an owner may already run: ufw, firewalld, Docker, NetworkManager and SELinux's policy.
# Their services are disabled, so that the test can configure them first. With "ceph", it has the packages of docs/how-to/ceph.md.
# With "efs", it has NFS-Ganesha and an NFS client. With "cross", it can also emulate arm64 guests. With "vpn", it has
# strongSwan and BIRD, but nothing that can encrypt a tunnel in user space.
#
# The disk has no boot loader. QEMU starts it with OUT.vmlinuz and OUT.initrd, which are written beside it. The disk has no
# login either: pass a public key as the systemd credential ssh.authorized_keys.root.
#
# The packages come from the Debian mirror that this machine uses. No loop device or mount of the image is used.
set -euo pipefail
out=${1:?usage: build-host-image.sh OUT.qcow2 [used|ceph|efs|cross|vpn]}
variant=${2:-}
suite=trixie
say() { echo "build-host-image: $*" >&2; }
if [ "$(id -u)" -ne 0 ]; then say "run it as root"; exit 1; fi
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'trap "" INT TERM HUP; rm -rf --one-file-system "$work"' EXIT # a second signal does not interrupt the clean-up
trap 'exit 1' INT TERM HUP
cd "$work"

# debian_sources prints the apt sources of $suite, its updates and its security updates, on this machine's mirrors.
debian_sources() {
    apt-get indextargets --format '$(ORIGIN)|$(REPO_URI)|$(CODENAME)|$(COMPONENT)' 'Created-By: Packages' |
        awk -F'|' -v suite="$suite" '$1 == "Debian" && $4 == "main" {
            kind = match($3, /-/) ? substr($3, RSTART) : ""
            if (kind == "" || kind == "-updates" || kind == "-security")
                print "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] " $2 " " suite kind " main"
        }' | sort -u
}
debian_sources > sources.list
if ! [ -s sources.list ]; then apt-get update -q >&2; debian_sources > sources.list; fi
if ! [ -s sources.list ]; then say "apt has no Debian source on this machine"; exit 1; fi
# The machine's settings for reaching its mirror, such as a proxy.
mapfile -t options < <(apt-config dump --no-empty --format '%F "%v";%n' Acquire |
    grep -Ei '^Acquire::(https?::|Check-Valid-Until |Check-Date |Retries |ForceIPv)' | sed 's/^/--aptopt=/')

# The list comes from Mica's package, so the tests fail if the package omits a program that Mica needs.
packages=$(sed -n 's/^\(Depends\|Recommends\): //p' "$here/../packaging/build-deb.sh" | tr -d ' ' | paste -sd,)
packages+=,linux-image-amd64,systemd-sysv,udev,dbus,apparmor,openssh-server,procps,netbase
if [ "$variant" = used ]; then
    packages+=,ufw,firewalld,nftables,docker.io,docker-cli,network-manager,busybox-static,openvpn
    packages+=,selinux-policy-default,policycoreutils,policycoreutils-python-utils
elif [ "$variant" = ceph ]; then
    packages+=,ceph-mon,ceph-mgr,ceph-osd,ceph-mds,ceph-fuse,ceph-volume,radosgw,lvm2,qemu-block-extra
elif [ "$variant" = efs ]; then
    packages+=,nfs-ganesha,nfs-ganesha-vfs,e2fsprogs,nfs-common
elif [ "$variant" = cross ]; then
    packages+=,qemu-system-arm,qemu-efi-aarch64
elif [ "$variant" = vpn ]; then
    packages+=,charon-systemd,libstrongswan-standard-plugins,wireguard-tools,bird2
fi

# The initramfs has only the modules of the root disk. It is built once and unpacked quickly.
mmdebstrap --variant=minbase "${options[@]}" --aptopt='Acquire::Languages "none"' --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --essential-hook='mkdir -p "$1/etc/initramfs-tools/conf.d" "$1/usr/share/initramfs-tools/modules.d" &&
        printf "MODULES=list\nCOMPRESS=gzip\nRESUME=none\n" > "$1/etc/initramfs-tools/conf.d/hosttest" &&
        printf "virtio_pci\nvirtio_blk\next4\ncrc32c\n" > "$1/usr/share/initramfs-tools/modules.d/hosttest"' \
    --include="$packages" "$suite" tree sources.list
rm -f tree/etc/apt/sources.list tree/etc/apt/sources.list.d/* tree/etc/apt/apt.conf.d/99mmdebstrap
rm -f tree/etc/dpkg/dpkg.cfg.d/99mmdebstrap

echo hosttest > tree/etc/hostname
printf '127.0.0.1 localhost\n127.0.1.1 hosttest\n::1 localhost\n' > tree/etc/hosts
echo '/dev/vda / ext4 defaults 0 0' > tree/etc/fstab
: > tree/etc/machine-id
mkdir -p tree/var/log/journal

# The host has a default route like any other, but its gateway forwards nothing, and it has no name server.
cat > tree/etc/systemd/network/50-uplink.network <<'NET'
[Match]
Name=enp0s*
[Network]
Address=10.0.2.15/24
Gateway=10.0.2.2
IPv6AcceptRA=no
LinkLocalAddressing=no
NET
rm -f tree/etc/resolv.conf
echo 'nameserver 127.0.0.1' > tree/etc/resolv.conf
chroot tree systemctl enable systemd-networkd
if [ "$variant" = used ]; then
    chroot tree systemctl disable ufw firewalld docker docker.socket containerd NetworkManager openvpn
fi

# Under emulation, each of the following costs seconds at every boot. The removed AppArmor profiles are placeholders for
# desktop programs and confine nothing.
grep -l -d skip 'flags=(unconfined)' tree/etc/apparmor.d/* | xargs -r rm
chroot tree systemctl mask apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer e2scrub_reap \
    fstrim.timer serial-getty@ttyS0 getty@tty1 getty-static modprobe@drm systemd-journal-catalog-update ldconfig
printf 'blacklist %s\n' ppdev parport_pc psmouse i2c_i801 lpc_ich pcspkr ahci e1000e > tree/etc/modprobe.d/hosttest.conf

mke2fs -q -t ext4 -L root -E lazy_itable_init=0,lazy_journal_init=0 -d tree disk.raw 40G
qemu-img convert -f raw -O qcow2 disk.raw disk.qcow2
install -m 644 tree/boot/vmlinuz-* "${out%.qcow2}.vmlinuz"
install -m 644 tree/boot/initrd.img-* "${out%.qcow2}.initrd"
chmod 644 disk.qcow2
sync disk.qcow2 "${out%.qcow2}".{vmlinuz,initrd}
mv disk.qcow2 "$out"
