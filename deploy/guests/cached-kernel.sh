#!/bin/bash
# Prints a directory with boot/vmlinuz-* and lib/modules/* of Debian's cloud kernel, which it downloads once and does not install.
# libguestfs builds its appliance from a kernel, and a container has none. The cache is as in cached-guest.sh.
set -euo pipefail
cache=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}
mkdir -p "$cache"
exec 8> "$cache/kernel.lock"
flock 8

if ! [ -d "$cache/kernel" ]; then
    work=$(mktemp -d "$cache/kernel.build.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    cd "$work"
    package() { apt-cache depends "linux-image-cloud-$(dpkg --print-architecture)" | sed -n 's/^ *Depends: \(linux-image-[0-9][^ ]*\).*/\1/p'; }
    (apt-get download -q "$(package)" || { apt-get update -q && apt-get download -q "$(package)"; }) >&2
    dpkg-deb -x ./linux-image-*.deb kernel
    [ -d kernel/lib ] || ln -s usr/lib kernel/lib
    depmod -b kernel "$(ls kernel/lib/modules)"
    mv kernel "$cache/kernel"
fi
echo "$cache/kernel"
