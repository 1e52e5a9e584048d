#!/bin/bash
# Cross-compiles the client for macOS and Windows, with its licences, and adds the files to OUTDIR/SHA256SUMS.
#
#   deploy/packaging/build-clients.sh OUTDIR VERSION SYSTEM/ARCH...
set -euo pipefail
out=${1:?usage: build-clients.sh OUTDIR VERSION}
version=${2:?usage: build-clients.sh OUTDIR VERSION}
shift 2
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$out"
out=$(readlink -f "$out")

for target in "$@"; do
    name=mica-${target/\//-}
    binary=$name
    if [[ $target == windows/* ]]; then binary+=.exe; fi

    CGO_ENABLED=0 GOOS=${target%/*} GOARCH=${target#*/} "${GO:-go}" build -C "$here/../.." -ldflags "-s -w -X main.version=$version" \
        -o "$out/$binary" ./cmd/mica
    "$here/collect-licenses.sh" "$out/$binary" > "$out/$name.licenses.txt"

    touch "$out/SHA256SUMS"
    sed -i "/ $name/d" "$out/SHA256SUMS"
    (cd "$out" && sha256sum "$binary" "$name.licenses.txt" >> SHA256SUMS)
done
