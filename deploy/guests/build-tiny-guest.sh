#!/bin/bash
# Builds the tiny guest: a qcow2 disk that boots like any image (SeaBIOS and syslinux, or OVMF and GRUB) with Debian's cloud kernel and a
# busybox initramfs, in seconds even under TCG. For tests: it speaks DHCP and IMDSv2, runs `#!` user data, answers on
# TCP, powers off on ACPI, and says what it does on ttyS0 in lines that start with "MICA-TINY: ".
#
#   deploy/guests/build-tiny-guest.sh OUT.qcow2 [ssh]    needs what deploy/dev/packages/demo.txt and test.txt list, and no root
#
# With "ssh" the guest also has an SSH server, which lets root log in with the instance's key pair.
# The kernel is the machine's own when linux-image-cloud-amd64 is installed, else the package is downloaded (not
# installed) from the machine's own apt sources.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # sfdisk and mke2fs, for who is not root
out=${1:?usage: build-tiny-guest.sh OUT.qcow2 [ssh]}
variant=${2:-}
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'trap "" INT TERM HUP; rm -rf "$work"' EXIT # once begun it ends, however often it is signalled to
trap 'exit 1' INT TERM HUP
cd "$work"

# find_kernel sets $vmlinuz and $modules.
find_kernel() {
    local version package
    version=$(find /boot -maxdepth 1 -name 'vmlinuz-*-cloud-amd64' -printf '%f\n' 2>/dev/null | sort -V | tail -1)
    version=${version#vmlinuz-}
    if [ -n "$version" ] && [ -d "/lib/modules/$version/kernel" ]; then
        vmlinuz=/boot/vmlinuz-$version modules=/lib/modules/$version
        return
    fi
    package=$(cloud_kernel_package)
    if [ -z "$package" ]; then apt-get update -q >&2; package=$(cloud_kernel_package); fi
    if [ -z "$package" ]; then echo "build-tiny-guest: apt knows no linux-image-cloud-amd64" >&2; exit 1; fi
    (apt-get download -q "$package" || { apt-get update -q && apt-get download -q "$(cloud_kernel_package)"; }) >&2
    dpkg-deb -x ./linux-image-*.deb kernel
    vmlinuz=$(echo kernel/boot/vmlinuz-*) modules=$(echo kernel/lib/modules/*)
    [ -d "$modules" ] || modules=$(echo kernel/usr/lib/modules/*)
}

cloud_kernel_package() {
    apt-cache depends linux-image-cloud-amd64 2>/dev/null | sed -n 's/^ *Depends: \(linux-image-[0-9][^ ]*\).*/\1/p' | head -1
}

# add_module NAME copies a module after the modules that it needs, and notes the order for insmod. A module that the
# kernel has built in is no file and is passed over.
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

# add_ssh_server copies Dropbear with its libraries.
add_ssh_server() {
    cp /usr/sbin/dropbear root/bin/
    ldd /usr/sbin/dropbear | grep -o '/[^ ]*' | xargs cp -L --parents -t root
    echo 'root:x:0:0::/root:/bin/sh' > root/etc/passwd
    echo 'root:x:0:' > root/etc/group
    mkdir -p root/etc/dropbear root/root/.ssh
    chmod 700 root/root root/root/.ssh
}

find_kernel
mkdir -p root/{bin,dev,proc,sys,tmp,run,etc,modules,www,disk,root}
cp /bin/busybox root/bin/busybox
ln -s busybox root/bin/sh
install -m 755 "$here/tiny-guest/init" root/init
install -m 755 "$here/tiny-guest/udhcpc" "$here/tiny-guest/hotplug" root/etc/
if [ "$variant" = ssh ]; then add_ssh_server; fi
: > order
for m in virtio_pci virtio_blk virtio_scsi virtio_net virtio_rng virtio_balloon virtio_console button evdev af_packet \
    pvpanic_mmio pvpanic_pci; do # a panic is to be seen from outside
    add_module "$m"
done
mv order root/modules/order
: > order
for m in efivarfs tpm_crb tpm_tis; do add_module "$m"; done
mv order root/modules/firmware # init does not load these; a test that needs them does
(cd root && find . | cpio -o -H newc -R 0:0 --quiet) > initrd

# The disk is put together as a file, without a loop device or a mount: a kernel may refuse writes to a mounted device.
# One FAT partition starts the guest by syslinux and by UEFI. It is of type c, not ef: an import takes a disk whose active
# partition is an EFI system partition for one that needs UEFI, and GRUB there wants more memory than the smallest types have.
# It uses one processor: under QEMU 7.2's emulation a kernel that patches its own code while another processor runs it can stand still for ever.
kernel='nr_cpus=1 console=ttyS0,115200n8 quiet loglevel=3 net.ifnames=0 mitigations=off random.trust_cpu=on panic=-1 tsc=reliable no_timer_check i8042.noaux ipv6.disable=1'
# These shorten the boot on any machine: no self-tests, no hardening and no tracing. Do not hide features of the processor here.
# The kernel relies on combinations of them, so an option that helps on one processor can hang another.
kernel+=' cryptomgr.notests nokaslr rodata=off init_on_alloc=0 edd=off norandmaps lsm=capability audit=0'
kernel+=' initcall_blacklist=tracer_init_tracefs,trace_eval_init,init_kprobe_trace,init_kprobes,crypto_kdf108_init,slab_sysfs_init'
cat > grub.cfg <<CFG
linux /vmlinuz $kernel
initrd /initrd
boot
CFG
cat > syslinux.cfg <<CFG
default linux
label linux
  kernel /vmlinuz
  append initrd=/initrd $kernel
CFG
mkdir -p tree
truncate -s 64M disk.raw
printf 'label: dos\n1MiB,31MiB,L\n32MiB,,c,*\n' | sfdisk -q disk.raw
dd if=/usr/lib/syslinux/mbr/mbr.bin of=disk.raw conv=notrunc bs=440 count=1 status=none
mke2fs -q -t ext4 -L tiny -O ^has_journal,^metadata_csum_seed -E offset=1048576,root_owner=0:0 -d tree disk.raw 31m
grub-mkimage -O x86_64-efi -o BOOTX64.EFI -p '(hd0,msdos2)/' part_msdos fat linux normal configfile
truncate -s 32M esp.img
mformat -i esp.img -v ESP ::
mmd -i esp.img ::/EFI ::/EFI/BOOT
mcopy -i esp.img BOOTX64.EFI ::/EFI/BOOT/
mcopy -i esp.img "$vmlinuz" ::/vmlinuz
mcopy -i esp.img initrd grub.cfg syslinux.cfg ::/
syslinux --install esp.img
dd if=esp.img of=disk.raw conv=notrunc,sparse bs=1M seek=32 status=none
qemu-img convert -f raw -O qcow2 disk.raw disk.qcow2
chmod 644 disk.qcow2
sync disk.qcow2
mv disk.qcow2 "$out"
