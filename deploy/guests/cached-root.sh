#!/bin/bash
# Prints the path of a root file system with the programs of a Debian release, building it first unless the cache has it.
#
#   deploy/guests/cached-root.sh debian-12|debian-13|debian-testing
#
# The cache is as in cached-guest.sh: the directory root-NAME, with root-NAME.key beside it. Debian testing changes every
# day, and its root does not follow. To get today's programs, remove the key.
# Any number of callers may ask at once: one builds, the others wait.
set -euo pipefail
name=${1:?usage: cached-root.sh debian-12|debian-13|debian-testing}
here=$(dirname "$(readlink -f "$0")")
cache=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}
case $name in
    debian-12) suite=bookworm ;;
    debian-13) suite=trixie ;;
    debian-testing) suite=testing ;;
    *) echo "cached-root: unknown release $name; expected debian-12, debian-13 or debian-testing" >&2; exit 2 ;;
esac

mkdir -p "$cache"
root=$cache/root-$name
key=$({ cat "$here/build-root.sh" "$here/../dev/packages/root.txt"; grep -E '^(Depends|Recommends): ' "$here/../packaging/build-deb.sh"; } | sha256sum | cut -d' ' -f1)
current() { [ -d "$root" ] && [ "$(cat "$root.key" 2>/dev/null)" = "$key" ]; }

if ! current; then
    # Only this shell holds the lock: what it starts must not, or a leftover of a build would block the next.
    exec 8> "$root.lock"
    flock 8
    if ! current; then
        # The key goes first, so that nobody takes a half-removed root for the current one.
        rm -rf --one-file-system "$root.key" "$root" "$root".build.*
        "$here/build-root.sh" "$root" "$suite" >&2 8>&-

        echo "$key" > "$root.key.new"
        mv "$root.key.new" "$root.key"
    fi
    exec 8>&-
fi
echo "$root"
