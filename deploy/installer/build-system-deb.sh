#!/bin/bash
# Builds the package mica-system from the directory system. It keeps the boot loader of an installed machine up to date, and
# starts the page for the first run.
#
#   deploy/installer/build-system-deb.sh OUTDIR VERSION
set -euo pipefail
out=${1:?usage: build-system-deb.sh OUTDIR VERSION}
version=${2:?usage: build-system-deb.sh OUTDIR VERSION}
here=$(dirname "$(readlink -f "$0")")

tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
cp -r "$here/system/." "$tree"
install -D "$here/../../LICENSE" "$tree/usr/share/doc/mica-system/copyright" -m 644
sed -i "s/@VERSION@/$version/" "$tree/DEBIAN/control"
chmod -R u=rwX,go=rX "$tree"

export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$here" log -1 --format=%ct 2> /dev/null || echo 0)}
find "$tree" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
dpkg-deb --root-owner-group -Zxz --build "$tree" "$out/mica-system_${version}_all.deb" > /dev/null
