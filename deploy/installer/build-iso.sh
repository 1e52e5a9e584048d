#!/bin/bash
# Builds the installer image, which boots from a USB stick or a CD, with a BIOS or with UEFI and Secure Boot.
#
#   deploy/installer/build-iso.sh OUT.iso MICA.deb [PACKAGE.deb...]      as root on Debian for amd64
#
# The installer installs all the given packages. OUT.packages.txt lists Debian's packages in the image.
set -euo pipefail
usage='usage: build-iso.sh OUT.iso MICA.deb [PACKAGE.deb...]'
out=${1:?$usage}
mica=${2:?$usage}
shift
here=$(dirname "$(readlink -f "$0")")

if [ "$(dpkg-deb --show --showformat='${Package} ${Architecture}' "$mica")" != 'mica amd64' ]; then
    echo "build-iso: $mica is not Mica's package for amd64" >&2
    exit 1
fi
version=$(dpkg-deb --field "$mica" Version)
base=$("$here/cached-base.sh")

mkdir -p "$(dirname "$out")"
work=$(mktemp -d "$out.build.XXXXXX")
trap 'rm -rf "$work"' EXIT
umask 022
iso=$work/iso
mkdir -p "$iso"/{.disk,live,packages,boot/grub/i386-pc}

cp "$base"/{base.squashfs,vmlinuz,initrd.img} "$iso/live/"
cp "$@" "$iso/packages/"
"$here/build-system-deb.sh" "$iso/packages" "$version"

# The live system is the base with this layer on top. live-boot stacks the files in the order of their names.
cp -r --preserve=links --no-dereference "$here/live" "$work/layer"
dpkg-deb --fsys-tarfile "$mica" | tar -x -C "$work/layer" ./usr/bin/mica
chmod -R u=rwX,go=rX "$work/layer"
mksquashfs "$work/layer" "$iso/live/installer.squashfs" -quiet -no-progress -all-root -comp zstd -Xcompression-level 3

echo "Mica $version" > "$iso/.disk/info"
sed "s/@VERSION@/$version/" "$here/grub.cfg" > "$iso/boot/grub/grub.cfg"
cp "$base"/bios/* "$iso/boot/grub/i386-pc/"
cp "$base/packages.txt" "$iso/"
(cd "$iso" && sha256sum live/base.squashfs packages/* > SHA256SUMS)

# For UEFI, shim starts Debian's signed GRUB for disks, because the one for CDs cannot look for a system on a mirror.
mkdir -p "$iso"/EFI/{BOOT,debian}
unsquashfs -cat "$base/base.squashfs" usr/lib/shim/shimx64.efi.signed > "$iso/EFI/BOOT/BOOTX64.EFI"
unsquashfs -cat "$base/base.squashfs" usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed > "$iso/EFI/BOOT/grubx64.efi"
printf '%s\n' 'search --no-floppy --label --set=root MICA_INSTALLER' 'configfile /boot/grub/grub.cfg' > "$iso/EFI/debian/grub.cfg"
mformat -C -i "$work/efi.img" -T 16384 -h 64 -s 32 -v MICA_EFI ::
mcopy -s -i "$work/efi.img" "$iso/EFI" ::

# Any system can save an answer file in this partition of the stick.
mformat -C -i "$work/answers.img" -T 16384 -h 64 -s 32 -v MICA ::
mcopy -i "$work/answers.img" "$here/example.yaml" ::example.yaml

# With the offset, the label belongs to a partition too, and the other partitions can be mounted beside it.
# Padding would become another partition, which Windows offers to format.
xorriso -report_about sorry -as mkisofs -quiet -no-pad -o "$work/image" -volid MICA_INSTALLER -iso-level 3 -rational-rock -joliet \
    -partition_offset 16 --grub2-mbr "$base/bios/boot_hybrid.img" --mbr-force-bootable \
    -append_partition 2 0xef "$work/efi.img" -append_partition 3 0x01 "$work/answers.img" -appended_part_as_gpt \
    -iso_mbr_part_type 0FC63DAF-8483-4772-8E79-3D69D8477DE4 \
    -c boot/catalog -b boot/grub/i386-pc/eltorito.img -no-emul-boot -boot-load-size 4 -boot-info-table --grub2-boot-info \
    -eltorito-alt-boot -e --interval:appended_partition_2:all:: -no-emul-boot \
    "$iso" 2> >(grep -v -e '^xorriso [0-9]' -e '^$' >&2)

cp "$base/packages.txt" "${out%.iso}.packages.txt"
mv "$work/image" "$out"
