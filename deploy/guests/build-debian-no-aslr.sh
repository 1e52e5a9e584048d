#!/bin/bash
# Copies a Debian image, by default the cached one, and adds norandmaps to its kernel's command line. The copy is only for tests.
#
#   deploy/guests/build-debian-no-aslr.sh OUT.qcow2 [SOURCE.qcow2]
#
# QEMU's emulator translates a shared library again for each address at which a process maps it. Without address space
# randomization, the guest therefore boots much faster, but it is also easier to attack. It saves more time by doing without
# other hardening, self-tests, services that no test uses, kernel messages on the screen, and RSA and DSA host keys.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
out=$(readlink -f "${1:?usage: build-debian-no-aslr.sh OUT.qcow2 [SOURCE.qcow2]}")
source=$(readlink -f "${2:-$("$(dirname "$(readlink -f "$0")")/cached-guest.sh" debian)}")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"

qemu-img convert -O raw "$source" disk.raw
root="disk.raw?offset=$((128 << 20))"
kernel='norandmaps mitigations=off cryptomgr.notests nokaslr rodata=off init_on_alloc=0'
for unit in e2scrub_reap.service modprobe@{configfs,drm,fuse,efi_pstore}.service systemd-binfmt.service getty@tty1.service \
    {dev-hugepages,dev-mqueue,sys-kernel-debug,sys-kernel-tracing}.mount {apt-daily,apt-daily-upgrade,dpkg-db-backup,e2scrub_all,fstrim}.timer; do
    kernel+=" systemd.mask=$unit"
done
show() { debugfs -R "cat $1" "$root" 2> /dev/null; }
show /boot/grub/grub.cfg | sed "/^ *linux /s/ console=tty0/ $kernel/" > grub.cfg
echo 'ssh_genkeytypes: [ecdsa, ed25519]' > 90-tests.cfg
printf '%s\n' 'cd /boot/grub' 'rm grub.cfg' 'write grub.cfg grub.cfg' 'cd /etc/cloud/cloud.cfg.d' 'write 90-tests.cfg 90-tests.cfg' |
    debugfs -w -f - "$root" > log 2>&1
# debugfs exits with 0 even if a command fails.
if [[ $(show /boot/grub/grub.cfg) != *norandmaps* || -z $(show /etc/cloud/cloud.cfg.d/90-tests.cfg) ]]; then
    echo "build-debian-no-aslr: cannot change the image: $(cat log)" >&2
    exit 1
fi

qemu-img convert -f raw -O qcow2 disk.raw disk.qcow2
chmod 644 disk.qcow2
sync disk.qcow2
mv disk.qcow2 "$out"
