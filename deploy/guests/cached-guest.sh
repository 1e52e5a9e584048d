#!/bin/bash
# Prints the path of a test guest's image, building it first unless the cache holds the one that these scripts make.
#
#   deploy/guests/cached-guest.sh tiny|tiny-ssh|tiny-arm64|installer|debian|debian-no-aslr|debian-official|host|used-host|ceph-host|efs-host|cross-host|vpn-host
#
# The cache is $MICA_CACHE or ~/.cache/mica: NAME.qcow2 with NAME.key beside it, the hash of what the image is made from.
# The images host, used-host, ceph-host, efs-host, cross-host and vpn-host are the machines of internal/test/hosttest.
# Each comes with NAME.vmlinuz and NAME.initrd.
# The image installer comes with installer.iso.
# Any number of callers may ask at once: one builds, the others wait.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # su without a dash keeps the user's PATH
name=${1:?usage: cached-guest.sh tiny|tiny-ssh|tiny-arm64|installer|debian|debian-no-aslr|debian-official|host|used-host|ceph-host|efs-host|cross-host|vpn-host}
here=$(dirname "$(readlink -f "$0")")
cache=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}
packages=
case $name in
    tiny | tiny-ssh) sources=("$here/build-tiny-guest.sh" "$here"/tiny-guest/*) ;;
    tiny-arm64) sources=("$here/build-tiny-arm64-guest.sh" "$here"/tiny-guest/*) ;;
    installer) sources=("$here/build-installer-guest.sh" "$here"/installer-guest/* "$here"/tiny-guest/*) ;;
    debian) sources=("$here/build-debian-image.sh" "$here"/debian-guest/*) ;;
    debian-no-aslr) sources=("$here"/build-debian-{image,no-aslr}.sh "$here"/debian-guest/*) ;;
    debian-official) sources=("$here"/build-debian-{image,no-aslr,official}.sh) ;;
    host | used-host | ceph-host | efs-host | cross-host | vpn-host) sources=("$here/build-host-image.sh") packages=$(grep -E '^(Depends|Recommends): ' "$here/../packaging/build-deb.sh") ;;
    *) echo "cached-guest: unknown guest $name; expected tiny, tiny-ssh, tiny-arm64, installer, debian, debian-no-aslr, debian-official, host, used-host, ceph-host, efs-host, cross-host or vpn-host" >&2; exit 2 ;;
esac
mkdir -p "$cache"
key=$({ cat "${sources[@]}"; printf %s "$packages"; . /etc/os-release; echo "${VERSION_CODENAME:-}"; } | sha256sum | cut -d' ' -f1)
image=$cache/$name.qcow2
current() { [ -s "$image" ] && [ "$(cat "$cache/$name.key" 2>/dev/null)" = "$key" ]; }

if ! current; then
    # Only this shell holds the lock: what it starts must not, or a leftover of a build would block the next.
    exec 8> "$cache/$name.lock"
    flock 8
    if ! current; then
        # What a killed build left (its own clean-up never ran) goes before the new one.
        rm -rf --one-file-system "$image".build.*
        case $name in
            tiny) "$here/build-tiny-guest.sh" "$image" ;;
            tiny-ssh) "$here/build-tiny-guest.sh" "$image" ssh ;;
            tiny-arm64) "$here/build-tiny-arm64-guest.sh" "$image" ;;
            installer) "$here/build-installer-guest.sh" "$image" ;;
            debian) "$here/build-debian-image.sh" "$image" ;;
            debian-no-aslr) "$here/build-debian-no-aslr.sh" "$image" ;;
            debian-official) "$here/build-debian-official.sh" "$image" ;;
            host) "$here/build-host-image.sh" "$image" ;;
            used-host | ceph-host | efs-host | cross-host | vpn-host) "$here/build-host-image.sh" "$image" "${name%-host}" ;;
        esac >&2 8>&-
        echo "$key" > "$cache/$name.key.new"
        mv "$cache/$name.key.new" "$cache/$name.key"
    fi
    exec 8>&-
fi
echo "$image"
