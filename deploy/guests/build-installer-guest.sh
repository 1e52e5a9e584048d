#!/bin/bash
# Builds the tiny guest with Debian's generic kernel, which has drivers for SATA, e1000e, CD drives and USB, in two forms:
#
#   OUT.qcow2   a disk that boots by BIOS and by UEFI
#   OUT.iso     a CD that boots by BIOS and by UEFI, installs the guest on the first disk, and reboots
#
#   deploy/guests/build-installer-guest.sh OUT.qcow2    needs what deploy/dev/packages/test.txt and long-hardware.txt list, and no root
#
# By UEFI, the CD waits for a key as Windows' does, and the installed system has no fallback loader (\EFI\BOOT): it boots
# only through the entry that the installer adds to the UEFI variables.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
out=${1:?usage: build-installer-guest.sh OUT.qcow2}
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'trap "" INT TERM HUP; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM HUP
cd "$work"

download_kernel() {
    local package
    package=$(apt-cache depends linux-image-amd64 2>/dev/null | sed -n 's/^ *Depends: \(linux-image-[0-9][^ ]*\).*/\1/p' | head -1)
    [ -n "$package" ] && apt-get download -q "$package"
}

# add_module NAME copies a module, and lists it in the file order after the modules that it needs. Built-in modules
# have no file.
add_module() {
    local file name=$1 need
    file=$(grep -m1 -E "/${name//_/[-_]}\.ko(\.xz)?$" modules.txt || true)
    if [ -z "$file" ] || grep -qx "$name" order; then return 0; fi
    xz -dcf "$file" > "root/modules/$name.ko"
    for need in $(modinfo -F depends "root/modules/$name.ko" | tr ',' ' '); do add_module "${need//-/_}"; done
    echo "$name" >> order
}

build_initrd() {
    mkdir -p root/{bin,dev,proc,sys,tmp,run,etc,modules,www,disk,root,cd}
    cp /bin/busybox root/bin/busybox
    ln -s busybox root/bin/sh
    install -m 755 "$here/installer-guest/init" root/init
    install -m 755 "$here/tiny-guest/init" root/tiny-init
    install -m 755 "$here/tiny-guest/udhcpc" "$here/tiny-guest/hotplug" root/etc/
    find kernel -name '*.ko*' > modules.txt
    : > order
    for m in crc32c_generic crct10dif_generic crc64_rocksoft_generic ahci sd_mod sr_mod isofs e1000e xhci_pci usbhid hid_generic \
        efivarfs ext4 virtio_pci virtio_blk virtio_scsi virtio_net virtio_rng button evdev af_packet i6300esb; do
        add_module "$m"
    done
    mv order root/modules/order
    (cd root && find . | cpio -o -H newc -R 0:0 --quiet) | zstd -q > initrd
}

# The kernel uses one processor, for the reason that build-tiny-guest.sh gives.
options='nr_cpus=1 console=ttyS0,115200n8 quiet loglevel=3 net.ifnames=0 mitigations=off random.trust_cpu=on panic=-1 tsc=reliable'
options+=' no_timer_check i8042.noaux ipv6.disable=1 cryptomgr.notests'
disk_id=0x4d494341 esp_start=16384 esp_sectors=49152

# syslinux_config ARGS and grub_image FILE PROMPT ARGS start the kernel beside them.
syslinux_config() { printf 'default linux\nlabel linux\n  kernel /vmlinuz\n  append initrd=/initrd %s\n' "$1"; }
grub_image() {
    printf '%s\nlinux /vmlinuz %s\ninitrd /initrd\nboot\n' "$2" "$3" > early.cfg
    grub-mkimage -O x86_64-efi -o "$1" -c early.cfg -p / part_msdos fat iso9660 linux search echo read
}

# build_disk makes disk.raw: an ext4 partition for the tiny guest's files, and a FAT partition with both boot loaders.
build_disk() {
    truncate -s $(((esp_start + esp_sectors) * 512)) disk.raw
    printf 'label: dos\nlabel-id: %s\n2048,%d,L\n%d,,c,*\n' $disk_id $((esp_start - 2048)) $esp_start | sfdisk -q disk.raw
    dd if=/usr/lib/syslinux/mbr/mbr.bin of=disk.raw conv=notrunc bs=440 count=1 status=none
    mke2fs -q -t ext4 -L tiny -O ^has_journal,^metadata_csum_seed -E offset=1048576,root_owner=0:0 disk.raw 7m
    syslinux_config "$options" > syslinux.cfg
    grub_image grubx64.efi 'search --file --set=root /syslinux.cfg' "$options"
    truncate -s $((esp_sectors * 512)) esp.img
    mformat -i esp.img -v ESP ::
    mmd -i esp.img ::/EFI ::/EFI/mica
    mcopy -i esp.img grubx64.efi ::/EFI/mica/
    mcopy -i esp.img vmlinuz initrd syslinux.cfg ::/
    syslinux --install esp.img
    dd if=esp.img of=disk.raw conv=notrunc,sparse bs=1M seek=$((esp_start / 2048)) status=none
}

# le BYTES NUMBER prints a little-endian number, and ucs2 TEXT a string as UEFI stores it.
le() { for ((i = 0; i < $1; i++)); do printf '%b' "\\x$(printf %02x $((($2 >> 8 * i) & 255)))"; done; }
ucs2() { printf '%s\0' "$1" | iconv -t UCS-2LE; }

# boot_entry prints the variable Boot#### for the installed loader, as efivarfs takes it (UEFI specification, "Load Options").
boot_entry() {
    local path='\EFI\mica\grubx64.efi'
    local file=$((4 + 2 * (${#path} + 1)))
    le 4 7                                                          # non-volatile, boot and runtime access
    le 4 1; le 2 $((42 + file + 4)); ucs2 'Mica test system'        # active; the length of the device path; the name
    le 1 4; le 1 1; le 2 42; le 4 2; le 8 $esp_start; le 8 $esp_sectors # partition 2
    le 8 $disk_id; le 8 0; le 1 1; le 1 1                           # of the MBR disk with this signature
    le 1 4; le 1 4; le 2 $file; ucs2 "$path"
    le 1 0x7f; le 1 0xff; le 2 4
}

build_iso() {
    mkdir -p cd/isolinux
    cp vmlinuz initrd disk.raw cd/
    boot_entry > cd/boot.var
    cp /usr/lib/ISOLINUX/isolinux.bin /usr/lib/syslinux/modules/bios/ldlinux.c32 cd/isolinux/
    syslinux_config "$options install" > cd/isolinux/isolinux.cfg
    grub_image BOOTX64.EFI $'echo "Press any key to boot from CD or DVD."\nread\nsearch --file --set=root /disk.raw' "$options install"
    truncate -s 2M cd/efi.img
    mformat -i cd/efi.img ::
    mmd -i cd/efi.img ::/EFI ::/EFI/BOOT
    mcopy -i cd/efi.img BOOTX64.EFI ::/EFI/BOOT/
    # A hybrid ISO, as those of Linux distributions are: it has a partition table too.
    xorriso -as mkisofs -quiet -r -V MICA_INSTALLER -o installer.iso -isohybrid-mbr /usr/lib/ISOLINUX/isohdpfx.bin \
        -b isolinux/isolinux.bin -c isolinux/boot.cat -no-emul-boot -boot-load-size 4 -boot-info-table \
        -eltorito-alt-boot -e efi.img -no-emul-boot cd
}

# build_qcow2 adds the fallback loader, because an imported disk has no boot entry.
build_qcow2() {
    local esp=disk.raw@@$((esp_start * 512))
    mmd -i $esp ::/EFI/BOOT
    mcopy -i $esp grubx64.efi ::/EFI/BOOT/BOOTX64.EFI
    qemu-img convert -f raw -O qcow2 disk.raw disk.qcow2
}

(download_kernel || { apt-get update -q && download_kernel; }) >&2
dpkg-deb -x ./linux-image-*.deb kernel
cp kernel/boot/vmlinuz-* vmlinuz
build_initrd
build_disk
build_iso
build_qcow2
chmod 644 disk.qcow2 installer.iso
sync disk.qcow2 installer.iso
mv installer.iso "${out%.qcow2}.iso"
mv disk.qcow2 "$out"
