#!/bin/bash
# Builds the tiny guest for arm64, on a machine of any architecture. It has the same init as build-tiny-guest.sh's guest, boots
# only with UEFI, and has its console on ttyAMA0. It also has the drivers for CDs.
#
#   deploy/guests/build-tiny-arm64-guest.sh OUT.qcow2    needs what deploy/dev/packages/demo.txt and test.txt list, and no root
#
# The kernel, busybox and GRUB's modules are downloaded from the machine's own apt sources. Nothing is installed, and the
# machine's package lists stay as they are.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # sfdisk, mke2fs and modinfo, for users other than root
out=${1:?usage: build-tiny-arm64-guest.sh OUT.qcow2}
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'trap "" INT TERM HUP; rm -rf "$work"' EXIT # a second signal must not interrupt the removal
trap 'exit 1' INT TERM HUP
cd "$work"

mkdir -p lists/partial cache
: > status
apt=(-q -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Acquire::Languages=none -o "APT::Sandbox::User=$(id -un)"
    -o "Dir::State::Lists=$work/lists" -o "Dir::State::Status=$work/status" -o "Dir::Cache=$work/cache")
apt-get "${apt[@]}" update >&2
package=$(apt-cache "${apt[@]}" depends linux-image-cloud-arm64 | sed -n 's/^ *Depends: \(linux-image-[0-9][^ ]*\).*/\1/p' | head -1)
if [ -z "$package" ]; then echo "build-tiny-arm64-guest: the apt sources have no linux-image-cloud-arm64" >&2; exit 1; fi
apt-get "${apt[@]}" download "$package" busybox-static grub-efi-arm64-bin >&2
for deb in ./*.deb; do dpkg-deb -x "$deb" arm64; done
modules=$(find arm64 -type d -path '*/lib/modules/*' -prune | head -1)

# add_module NAME copies a module after the modules that it needs, and notes the order for insmod. It skips built-in modules.
add_module() {
    local file name=$1 need
    file=$(find "$modules/kernel" -name "$name.ko*" -o -name "${name//_/-}.ko*" | head -1)
    if [ -z "$file" ] || grep -qx "$name" order; then return 0; fi
    case $file in
        *.xz) xz -dc "$file" ;; *.zst) zstd -qdc "$file" ;; *.gz) gzip -dc "$file" ;; *) cat "$file" ;;
    esac > "root/modules/$name.ko"
    for need in $(modinfo -F depends "root/modules/$name.ko" | tr ',' ' '); do add_module "${need//-/_}"; done
    grep -qx "$name" order || echo "$name" >> order
}

mkdir -p root/{bin,dev,proc,sys,tmp,run,etc,modules,www,disk,root}
cp "$(find arm64 -type f -path '*/bin/busybox')" root/bin/busybox
ln -s busybox root/bin/sh
install -m 755 "$here/tiny-guest/init" root/init
install -m 755 "$here/tiny-guest/udhcpc" "$here/tiny-guest/hotplug" root/etc/
: > order
for m in virtio_pci virtio_blk virtio_scsi virtio_net virtio_rng virtio_balloon virtio_console button evdev af_packet \
    crc32c_generic ext4 sr_mod isofs; do
    add_module "$m"
done
mv order root/modules/order
: > order
for m in efivarfs tpm_tis; do add_module "$m"; done
mv order root/modules/firmware # init does not load these; a test that needs them does
(cd root && find . | cpio -o -H newc -R 0:0 --quiet) > initrd

# One processor, as in the x86 guest: under QEMU 7.2's emulation, a kernel that patches its own code on several can hang.
cat > grub.cfg <<'CFG'
linux /vmlinuz nr_cpus=1 console=ttyAMA0 quiet loglevel=3 net.ifnames=0 mitigations=off panic=-1 ipv6.disable=1 cryptomgr.notests
initrd /initrd
boot
CFG
grub-mkimage -O arm64-efi -d arm64/usr/lib/grub/arm64-efi -o BOOTAA64.EFI -p '(,gpt2)/' part_gpt fat linux normal configfile
truncate -s 63M esp.img
mformat -i esp.img -v ESP ::
mmd -i esp.img ::/EFI ::/EFI/BOOT
mcopy -i esp.img BOOTAA64.EFI ::/EFI/BOOT/
mcopy -i esp.img arm64/boot/vmlinuz-* ::/vmlinuz
mcopy -i esp.img initrd grub.cfg ::/

mkdir tree
truncate -s 96M disk.raw
printf 'label: gpt\n1MiB,31MiB,L\n32MiB,63MiB,U\n' | sfdisk -q disk.raw
mke2fs -q -t ext4 -L tiny -O ^has_journal,^metadata_csum_seed -E offset=1048576,root_owner=0:0 -d tree disk.raw 31m
dd if=esp.img of=disk.raw conv=notrunc,sparse bs=1M seek=32 status=none
qemu-img convert -f raw -O qcow2 disk.raw disk.qcow2
chmod 644 disk.qcow2
sync disk.qcow2
mv disk.qcow2 "$out"
