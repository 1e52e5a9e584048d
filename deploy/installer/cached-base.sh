#!/bin/bash
# Prints the directory that build-base.sh has built, building it first unless the cache has one from these scripts.
#
# The cache is $MICA_CACHE or ~/.cache/mica. A base is used for a week, so that a new image has Debian's recent security updates.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # su without a dash keeps the user's PATH
here=$(dirname "$(readlink -f "$0")")
cache=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}
mkdir -p "$cache"
base=$cache/installer-base

key=$({
    cat "$here"/{build-base.sh,packages.txt} "$here"/initramfs/{hooks,scripts/*}/*
    grep -E '^(Depends|Recommends): ' "$here/../packaging/build-deb.sh"
} | sha256sum | cut -d' ' -f1)
current() { [ -d "$base" ] && [ "$(cat "$base.key" 2> /dev/null)" = "$key" ] && [ -n "$(find "$base.key" -mtime -7)" ]; }

# Only this shell holds the lock, or a leftover of a build would block the next.
exec 8> "$base.lock"
flock 8
if ! current; then
    rm -rf --one-file-system "$base.key" "$base" "$base".build.*
    "$here/build-base.sh" "$base" >&2 8>&-
    echo "$key" > "$base.key"
fi
echo "$base"
