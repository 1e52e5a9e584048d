#!/bin/bash
# Copies the cached Debian image, and adds norandmaps to its kernel's command line. The copy is only for tests.
#
#   deploy/build-debian-no-aslr.sh OUT.qcow2
#
# QEMU's emulator translates a shared library again for each address at which a process maps it. Without address space
# randomization, the guest therefore boots much faster, but it is also easier to attack. It saves more time by doing without
# CPU mitigations, cryptographic self-tests and kernel messages on the screen.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin
out=$(readlink -f "${1:?usage: build-debian-no-aslr.sh OUT.qcow2}")
source=$(readlink -f "$("$(dirname "$(readlink -f "$0")")/cached-guest.sh" debian)")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"

qemu-img convert -O raw "$source" disk.raw
root="disk.raw?offset=$((128 << 20))"
menu() { debugfs -R 'cat /boot/grub/grub.cfg' "$root" 2> /dev/null; }
menu | sed '/^ *linux /s/ console=tty0/ norandmaps mitigations=off cryptomgr.notests/' > grub.cfg
printf '%s\n' 'cd /boot/grub' 'rm grub.cfg' 'write grub.cfg grub.cfg' | debugfs -w -f - "$root" > log 2>&1
# debugfs exits with 0 even if a command fails.
if [[ $(menu) != *norandmaps* ]]; then echo "build-debian-no-aslr: cannot change grub.cfg: $(cat log)" >&2; exit 1; fi

qemu-img convert -f raw -O qcow2 disk.raw disk.qcow2
chmod 644 disk.qcow2
sync disk.qcow2
mv disk.qcow2 "$out"
