#!/bin/bash
# Builds the part of the installer image that does not depend on Mica's release: a Debian 13 system, which the installer both
# runs on and copies to the disk.
#
#   deploy/installer/build-base.sh DIRECTORY      as root on Debian for amd64
#
# The directory gets these files:
#
#   base.squashfs         the system
#   vmlinuz, initrd.img   its kernel, and an initramfs that boots it from the image
#   bios/                 the boot loader of the image for a BIOS
#   packages.txt          each package with its version, its source package, and the sources that are compiled into it
#   sources.list          the apt sources that the packages came from, for collect-sources.sh
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # su without a dash keeps the user's PATH
out=${1:?usage: build-base.sh DIRECTORY}
suite=trixie
components='main non-free-firmware'
here=$(dirname "$(readlink -f "$0")")
fail() { echo "build-base: $*" >&2; exit 1; }

if [ "$(id -u)" -ne 0 ]; then fail "run it as root"; fi
if [ "$(dpkg --print-architecture)" != amd64 ]; then fail "the installer can be built only on an amd64 machine"; fi
if [ -e "$out" ]; then fail "$out exists already"; fi

mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'trap "" INT TERM HUP; rm -rf --one-file-system "$work"' EXIT # a second signal does not interrupt the clean-up
trap 'exit 1' INT TERM HUP
cd "$work"
umask 022
mkdir result

# debian_sources prints the apt sources of $suite, its updates and its security updates, on this machine's mirrors.
debian_sources() {
    apt-get indextargets --format '$(ORIGIN)|$(REPO_URI)|$(CODENAME)|$(COMPONENT)' 'Created-By: Packages' |
        awk -F'|' -v suite="$suite" -v components="$components" '$1 == "Debian" && $4 == "main" {
            kind = match($3, /-/) ? substr($3, RSTART) : ""
            if (kind == "" || kind == "-updates" || kind == "-security")
                print "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] " $2 " " suite kind " " components
        }' | sort -u
}
if [ -z "$(debian_sources)" ]; then apt-get update -q >&2; fi
debian_sources > result/sources.list
if ! [ -s result/sources.list ]; then fail "apt has no Debian source on this machine"; fi

# The machine's settings for reaching its mirror, such as a proxy.
mapfile -t options < <(apt-config dump --no-empty --format '%F "%v";%n' Acquire |
    grep -Ei '^Acquire::(https?::|Check-Valid-Until |Check-Date |Retries |ForceIPv)' | sed 's/^/--aptopt=/')

packages=$(sed -n 's/^\(Depends\|Recommends\): //p' "$here/../packaging/build-deb.sh" | tr -d ' ' | paste -sd,)
packages+=,$(sed -e 's/#.*//' -e '/^$/d' "$here/packages.txt" | paste -sd,)

# The initramfs must fit every machine, so it gets neither this machine's swap nor its RAID arrays. mdadm's hook looks for
# arrays unless its file names one.
mkdir -p early/etc/{initramfs-tools/conf.d,mdadm}
echo RESUME=none > early/etc/initramfs-tools/conf.d/resume
printf '%s\n' 'HOMEHOST <system>' 'MAILADDR root' 'ARRAY <ignore> UUID=00000000:00000000:00000000:00000001' > early/etc/mdadm/mdadm.conf

# Only the image's own initramfs needs live-boot, so the package is removed again. Its hook must not replace the other initramfs.
cp -r "$here/initramfs" .
live_initramfs='set -e
    cp -r "$1/etc/initramfs-tools" "$1/tmp/live"
    cp -r initramfs/. "$1/tmp/live"
    sed -i s/^update_initramfs=.*/update_initramfs=no/ "$1/etc/initramfs-tools/update-initramfs.conf"
    chroot "$1" apt-get install -y -q --no-install-recommends live-boot live-boot-initramfs-tools
    chroot "$1" mkinitramfs -d /tmp/live -o /live-initrd.img "$(ls "$1/usr/lib/modules")"
    chroot "$1" dpkg-query -W -f "\${Package} \${Version} \${source:Package}=\${source:Version} \${Built-Using}\n" |
        sed -e "s/ (= \([^)]*\)),\?/=\1/g" > result/packages.txt
    chroot "$1" apt-get purge -y -q live-boot live-boot-initramfs-tools
    sed -i s/^update_initramfs=.*/update_initramfs=yes/ "$1/etc/initramfs-tools/update-initramfs.conf"
    rm -r "$1/tmp/live"
    mv "$1/live-initrd.img" result/initrd.img'

mmdebstrap --variant=minbase "${options[@]}" --aptopt='Acquire::Languages "none"' --dpkgopt=force-unsafe-io \
    --essential-hook='cp -r early/. "$1"' --customize-hook="$live_initramfs" \
    --include="$packages" "$suite" tree result/sources.list

# Remove what belongs to this machine, and what each installed machine must generate for itself.
rm -f tree/etc/apt/sources.list tree/etc/apt/sources.list.d/* tree/etc/apt/apt.conf.d/99mmdebstrap
rm -f tree/etc/dpkg/dpkg.cfg.d/99mmdebstrap
rm -f tree/etc/ssh/ssh_host_* tree/etc/hostname tree/etc/resolv.conf tree/etc/.resolv.conf.* tree/var/lib/dbus/machine-id
rm -f tree/var/lib/systemd/random-seed tree/etc/nvme/host*
find tree/var/log -type f -delete
: > tree/etc/machine-id

# The machine's sources are Debian's own, as apt's example names them.
sed -e '/^##/d' -e "s/^Components:.*/Components: $components/" tree/usr/share/doc/apt/examples/debian.sources > tree/etc/apt/sources.list.d/debian.sources
grep -q "^Suites: $suite-security" tree/etc/apt/sources.list.d/debian.sources

# Mica starts its own HAProxy for each load balancer.
chroot tree systemctl disable haproxy
chroot tree systemctl enable systemd-networkd
ln -s /run/systemd/resolve/resolv.conf tree/etc/resolv.conf
mkdir -p tree/var/log/journal

install -m 644 tree/boot/vmlinuz-* result/vmlinuz
chmod 644 result/initrd.img

mkdir result/bios
chroot tree grub-mkimage -O i386-pc-eltorito -p /boot/grub \
    biosdisk iso9660 > result/bios/eltorito.img
cp tree/usr/lib/grub/i386-pc/{boot_hybrid.img,*.mod,*.lst} result/bios/

mksquashfs tree result/base.squashfs -quiet -no-progress -comp zstd -Xcompression-level 9 -b 512K

mv result "$out"
