#!/bin/bash
# Builds a bootable Debian cloud image (qcow2, about 250 MB) with unmodified cloud-init. It boots by UEFI (Secure Boot too),
# and on amd64 also by BIOS. It takes new kernels and new versions of GRUB by apt, as Debian's own cloud images do.
#
#   deploy/guests/build-debian-image.sh OUT.qcow2 [SUITE]      on Debian; needs what deploy/dev/packages/demo.txt lists
#
# SUITE (bookworm, trixie, sid and so on) defaults to the machine's own release. The mirror is the machine's own: what apt
# already uses for Debian, other sources left aside. The result appears under its name only when it is complete.
#
# MICA_IMAGE_ARCH is amd64 or arm64, and defaults to the machine's own. Another architecture needs the packages qemu-user-static
# and arch-test.
#
# MICA_IMAGE_PACKAGES replaces the list of packages, with commas between them, and leaves out Mica's own files. The list needs a
# kernel and systemd-resolved. build-debian-official.sh uses it.
#
# No loop device or mount of the image is used. mmdebstrap wants root, or for another user the packages uidmap and
# fakeroot, and a range of that user's in /etc/subuid and /etc/subgid.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # for who is not root
out=${1:?usage: build-debian-image.sh OUT.qcow2 [SUITE]}
own=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
suite=${2:-$own}
size=${MICA_IMAGE_SIZE:-2G}
arch=${MICA_IMAGE_ARCH:-$(dpkg --print-architecture)}
say() { echo "build-debian-image: $*" >&2; }
if [ -z "$suite" ]; then say "cannot detect the Debian release; pass it as the second argument"; exit 1; fi
as_root=()
if [ "$(id -u)" -ne 0 ]; then
    as_root=(fakeroot --) # the image's files belong to root all the same
    for program in fakeroot newuidmap; do
        if ! command -v "$program" > /dev/null; then say "$program not found; run as root, or install fakeroot and uidmap"; exit 1; fi
    done
fi
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
customize=$(mktemp) # where mmdebstrap's user, which is another one without root, can read it
chmod 644 "$customize"
trap 'trap "" INT TERM HUP; rm -rf --one-file-system "$work" "$customize"' EXIT # once begun it ends, however often it is signalled to
trap 'exit 1' INT TERM HUP
cd "$work"

# debian_sources prints one-line sources for $suite, its updates and its security updates, from the indexes that apt has
# of Debian itself, for whichever release.
debian_sources() {
    local signed=/usr/share/keyrings/debian-archive-keyring.gpg option=
    if [ -e "$signed" ]; then option="[signed-by=$signed] "; fi
    apt-get indextargets --format '$(ORIGIN)|$(REPO_URI)|$(CODENAME)|$(COMPONENT)' 'Created-By: Packages' |
        awk -F'|' -v suite="$suite" -v option="$option" '
            $1 == "Debian" && $4 == "main" {
                kind = match($3, /-/) ? substr($3, RSTART) : ""
                if (kind != "" && (suite == "sid" || suite == "unstable" || kind != "-updates" && kind != "-security")) next
                print "deb " option $2 " " suite kind " main"
            }' | sort -u
}

# apt_options prints, as mmdebstrap takes them, the machine's own settings of how to reach its mirror.
apt_options() {
    apt-config dump --no-empty --format '%F "%v";%n' Acquire |
        grep -Ei '^Acquire::(https?::|Check-Valid-Until |Check-Date |Retries |ForceIPv)' | sed 's/^/--aptopt=/'
}

debian_sources > sources.list
if ! [ -s sources.list ]; then apt-get update -q >&2; debian_sources > sources.list; fi
if ! [ -s sources.list ]; then say "apt has no Debian source on this machine"; exit 1; fi
mapfile -t options < <(apt_options)

case $arch in
    # grub-cloud-amd64 has GRUB for BIOS and for UEFI, and installs both again when one of them is upgraded.
    amd64) grub=grub-cloud-amd64 serial=ttyS0 ;;
    arm64) grub=grub-efi-arm64,grub-efi-arm64-signed,shim-signed serial=ttyAMA0 ;;
    *) say "unsupported architecture $arch; expected amd64 or arm64"; exit 1 ;;
esac
packages=linux-image-cloud-$arch,$grub,systemd-sysv,udev,dbus,libpam-systemd,cloud-init,openssh-server,sudo
packages+=,ifupdown,isc-dhcp-client,iproute2,netbase,ca-certificates,curl,cloud-guest-utils,e2fsprogs,locales,qemu-guest-agent
packages+=,zstd # the initramfs then uses it, and unpacks in a third of the time
files=$here/debian-guest
if [ -n "${MICA_IMAGE_PACKAGES:-}" ]; then packages=$grub,$MICA_IMAGE_PACKAGES files=; fi

root_uuid=$(cat /proc/sys/kernel/random/uuid)
cat > "$customize" <<'CUSTOMIZE'
set -e
tree=$1 root_uuid=$2 arch=$3
# cloud-init sets this locale when nothing else is asked for, and finds it done: generating one takes long under emulation.
echo 'en_US.UTF-8 UTF-8' > "$tree/etc/locale.gen"
chroot "$tree" locale-gen > /dev/null
chroot "$tree" update-locale LANG=en_US.UTF-8

# GRUB as grub-install leaves it, which cannot run here: it looks for the devices below /boot.
grub=$tree/boot/grub efi=$tree/boot/efi/EFI
platforms='i386-pc x86_64-efi' signed=x86_64-efi-signed suffix=x64 removable=BOOTX64.EFI
if [ "$arch" = arm64 ]; then platforms=arm64-efi signed=arm64-efi-signed suffix=aa64 removable=BOOTAA64.EFI; fi
for platform in $platforms; do
    mkdir -p "$grub/$platform"
    cp "$tree/usr/lib/grub/$platform"/*.mod "$tree/usr/lib/grub/$platform"/*.lst "$grub/$platform/"
done
if [ "$arch" = amd64 ]; then
    cp "$tree/usr/lib/grub/i386-pc/boot.img" "$grub/i386-pc/"
    chroot "$tree" grub-mkimage -O i386-pc -o /boot/grub/i386-pc/core.img -p '(,gpt1)/boot/grub' biosdisk part_gpt ext2
    : > "$tree/etc/grub.d/enable_cloud" # without it grub-cloud-amd64 does nothing
else # upgrades of GRUB must also replace the copy in EFI/BOOT
    echo 'grub-efi-arm64 grub2/force_efi_extra_removable boolean true' | chroot "$tree" debconf-set-selections
fi
mkdir -p "$efi/debian" "$efi/BOOT"
cp "$tree/usr/lib/shim/shim$suffix.efi.signed" "$efi/debian/shim$suffix.efi"
cp "$tree/usr/lib/shim/mm$suffix.efi.signed" "$efi/debian/mm$suffix.efi"
cp "$tree/usr/lib/grub/$signed/grub$suffix.efi.signed" "$efi/debian/grub$suffix.efi"
cp "$efi/debian"/* "$efi/BOOT/"
mv "$efi/BOOT/shim$suffix.efi" "$efi/BOOT/$removable" # what firmware starts that knows nothing of this disk
cat > "$efi/debian/grub.cfg" <<CFG
search.fs_uuid $root_uuid root
set prefix=(\$root)'/boot/grub'
configfile \$prefix/grub.cfg
CFG

mkdir -p "$tree/etc/default/grub.d"
cat > "$tree/etc/default/grub.d/50-mica.cfg" <<'CFG'
# Escape within this second, on the serial console too, shows the menu with the older kernels.
GRUB_TIMEOUT_STYLE=hidden
GRUB_TIMEOUT=1
# An emulated guest on a busy host gets too few ticks in the kernel's first moments: it takes the timer for broken, and panics.
# The kernel's tests of its own ciphers would delay every boot.
GRUB_CMDLINE_LINUX="console=tty0 console=ttyS0,115200n8 net.ifnames=0 no_timer_check cryptomgr.notests"
GRUB_DISABLE_OS_PROBER=true
# Guests have no graphics, and GRUB hangs where it looks for them.
GRUB_TERMINAL="console serial"
GRUB_SERIAL_COMMAND="serial --speed=115200"
GRUB_GFXPAYLOAD_LINUX=text
CFG
kernel=$(find "$tree/boot" -name 'vmlinuz-*' -printf '%f\n' | sort -V | tail -1)
kernel=${kernel#vmlinuz-}
chroot "$tree" grub-editenv /boot/grub/grubenv create
cat > "$grub/grub.cfg" <<CFG
# For the first kernel. update-grub writes a whole menu in place of this.
serial --speed=115200
terminal_input console serial
terminal_output console serial
set timeout_style=hidden
set timeout=1
# The first boot has nothing to repair, so it does not wait for Escape.
load_env booted
if [ -z "\$booted" ]; then
    set booted=yes
    if save_env booted; then set timeout=0; fi
fi
menuentry 'Debian GNU/Linux, $kernel' {
    search --no-floppy --fs-uuid --set=root $root_uuid
    linux /boot/vmlinuz-$kernel root=UUID=$root_uuid ro console=tty0 console=ttyS0,115200n8 net.ifnames=0 no_timer_check cryptomgr.notests
    initrd /boot/initrd.img-$kernel
}
CFG
# arm64's firmware shows its own console on the serial port, which has another name in Linux.
if [ "$arch" = arm64 ]; then
    sed -i -e '/^serial \|^GRUB_SERIAL_COMMAND\|^# An emulated/d' -e 's/console serial/console/' -e 's/ttyS0/ttyAMA0/' -e 's/ no_timer_check//' \
        "$grub/grub.cfg" "$tree/etc/default/grub.d/50-mica.cfg"
fi
CUSTOMIZE
say "installing $suite"
mmdebstrap --variant=minbase --architectures="$arch" --aptopt='Acquire::Languages "none"' --aptopt='APT::Install-Recommends "false"' \
    "${options[@]}" --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-include=/usr/share/locale/locale.alias' \
    --customize-hook="sh $(printf %q "$customize") \"\$1\" $root_uuid $arch" \
    --include="$packages" "$suite" - sources.list > rootfs.tar

say "creating the disk image"
# Numbers as in Debian's cloud images: the root is partition 1 and the last on the disk, so that it can grow.
truncate -s "$size" disk.raw
sfdisk -q disk.raw <<'TABLE'
label: gpt
14: start=1MiB, size=3MiB, type=21686148-6449-6E6F-744E-656564454649, name="BIOS boot"
15: start=4MiB, size=124MiB, type=U, name="EFI system"
1: start=128MiB, type=L, name="root"
TABLE
root_sectors=$(sfdisk -d disk.raw | sed -n 's/^disk.raw1 .*size= *\([0-9]*\),.*/\1/p')

cat > assemble <<'ASSEMBLE'
set -e
root_uuid=$1 root_sectors=$2 suite=$3 files=$4 serial=$5
mkdir tree
tar -C tree --numeric-owner --exclude='./dev/*' -xf rootfs.tar
rm rootfs.tar
if [ -n "$files" ]; then
    install -D -m 755 "$files/hotplugged-interface" tree/usr/local/lib/hotplugged-interface
    install -D -m 644 "$files/hotplugged-interface@.service" tree/etc/systemd/system/hotplugged-interface@.service
    install -D -m 644 "$files/70-hotplugged-interface.rules" tree/etc/udev/rules.d/70-hotplugged-interface.rules
    install -D -m 644 "$files/70-ebs-links.rules" tree/etc/udev/rules.d/70-ebs-links.rules
    install -D -m 644 "$files/50-mica.cfg" tree/etc/cloud/cloud.cfg.d/50-mica.cfg
    sh "$files/device-names.sh" tree
    install -D -m 755 "$files/cfn-signal" tree/usr/local/bin/cfn-signal
    install -d -m 755 tree/opt/aws/bin
    ln -s /usr/local/bin/cfn-signal tree/opt/aws/bin/
    install -D -m 755 "$files/mica-fast-launch" tree/usr/local/lib/mica-fast-launch
    install -D -m 644 "$files/mica-fast-launch.service" tree/etc/systemd/system/mica-fast-launch.service
    sed -i "s/ttyS0/$serial/" tree/usr/local/lib/mica-fast-launch tree/etc/systemd/system/mica-fast-launch.service
    ln -s ../mica-fast-launch.service tree/etc/systemd/system/multi-user.target.wants/
else # as in Debian's own images: interfaces with predictable names, and systemd's resolver
    sed -i 's/ net.ifnames=0//' tree/boot/grub/grub.cfg tree/etc/default/grub.d/50-mica.cfg
    ln -sf ../run/systemd/resolve/stub-resolv.conf tree/etc/resolv.conf
    systemctl --root=tree enable systemd-networkd
fi
printf 'LABEL=rootfs / ext4 defaults,errors=remount-ro 0 1\nLABEL=ESP /boot/efi vfat umask=0077,nofail,x-systemd.device-timeout=10min 0 0\n' > tree/etc/fstab
printf '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n' > tree/etc/hosts
# An image holds no identity and no secret: each guest makes its own at first boot. Nor does it name the builder's mirror.
: > tree/etc/machine-id
rm -f tree/etc/ssh/ssh_host_* tree/etc/hostname tree/var/lib/dbus/machine-id tree/etc/apt/apt.conf.d/99mmdebstrap tree/etc/dpkg/dpkg.cfg.d/99mmdebstrap
rm -rf tree/var/lib/apt/lists/* tree/var/cache/apt/*.bin tree/var/log/*.log tree/tmp/*
# Its own is the one that Debian gives its cloud-init.
mirror() { sed -n "s/^ *$1: *\(http[^ ]*\)\$/deb [signed-by=\/usr\/share\/keyrings\/debian-archive-keyring.gpg] \1/p" tree/etc/cloud/cloud.cfg | head -1; }
main=$(mirror primary) security=$(mirror security)
if [ -z "$main" ] || [ -z "$security" ]; then echo "build-debian-image: no mirror found in cloud-init's configuration" >&2; exit 1; fi
case $suite in
    sid | unstable) echo "$main $suite main" ;;
    *) printf '%s main\n' "$main $suite" "$main $suite-updates" "$security $suite-security" ;;
esac > tree/etc/apt/sources.list

truncate -s 124M esp.img
mformat -i esp.img -v ESP ::
dd if=/dev/zero of=esp.img bs=1 seek=446 count=64 conv=notrunc status=none # a partition table in a partition confuses GRUB
mcopy -i esp.img -s tree/boot/efi/EFI ::
rm -rf tree/boot/efi/EFI
dd if=esp.img of=disk.raw conv=notrunc,sparse bs=1M seek=4 status=none

# GRUB's first sector loads the one that begins at byte 0x5c, and that one the blocks in the list at its end.
le64() { printf "$(printf '%016x' "$1" | sed 's/\(..\)\(..\)\(..\)\(..\)\(..\)\(..\)\(..\)\(..\)/\\x\8\\x\7\\x\6\\x\5\\x\4\\x\3\\x\2\\x\1/')"; }
core=tree/boot/grub/i386-pc/core.img
if [ -e "$core" ]; then # arm64 has no BIOS
    dd if=tree/boot/grub/i386-pc/boot.img of=disk.raw conv=notrunc bs=440 count=1 status=none
    le64 2048 | dd of=disk.raw conv=notrunc bs=1 seek=$((0x5c)) status=none
    le64 2049 | dd of="$core" conv=notrunc bs=1 seek=500 status=none
    dd if="$core" of=disk.raw conv=notrunc bs=512 seek=2048 status=none
fi

# These features all releases know, whatever the builder's mke2fs makes by itself.
mke2fs -q -t ext4 -L rootfs -U "$root_uuid" -O none,has_journal,ext_attr,resize_inode,dir_index,filetype,extent,64bit,flex_bg,sparse_super,large_file,huge_file,dir_nlink,extra_isize,metadata_csum \
    -E offset=$((128 << 20)) -d tree disk.raw "$((root_sectors / 2))k"
ASSEMBLE
"${as_root[@]}" bash ./assemble "$root_uuid" "$root_sectors" "$suite" "$files" "$serial"
say "converting to qcow2"
qemu-img convert -f raw -c -O qcow2 disk.raw disk.qcow2
chmod 644 disk.qcow2
sync disk.qcow2
mv disk.qcow2 "$out"
say "built $out"
