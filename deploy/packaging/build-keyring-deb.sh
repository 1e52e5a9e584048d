#!/bin/bash
# Builds the package mica-archive-keyring, which adds a repository of Mica and its keys to a machine's apt.
#
#   deploy/packaging/build-keyring-deb.sh OUT.deb URL KEY...
set -euo pipefail
usage='usage: build-keyring-deb.sh OUT.deb URL KEY...'
out=${1:?$usage}
url=${2:?$usage}
shift 2
here=$(dirname "$(readlink -f "$0")")

tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
umask 022
chmod 755 "$tree"
keyring=/usr/share/keyrings/mica-archive-keyring.gpg
sources=/etc/apt/sources.list.d/mica.sources
mkdir -p "$tree"/{DEBIAN,usr/share/keyrings,etc/apt/sources.list.d}

for key; do
    # gpg would export nothing for an unknown name, and every match for a part of a name.
    count=$(gpg --batch --with-colons --list-keys -- "$key" 2> /dev/null | grep -c '^pub:' || true)
    if [ "$count" -ne 1 ]; then
        echo "build-keyring-deb: machines must trust exactly the intended key, but \"$key\" names $count; see gpg --list-keys" >&2
        exit 1
    fi
    gpg --batch --export --export-options export-minimal -- "$key"
done > "$tree$keyring"

cat > "$tree$sources" <<SOURCES
Types: deb
URIs: $url
Suites: stable
Components: main
Signed-By: $keyring
SOURCES

# A cluster of an older release does not hold its package by itself.
install -D -m 644 "$here/../../internal/upkeep/aptrepo/hold.pref" "$tree/usr/share/mica-archive-keyring/hold.pref"
cat > "$tree/DEBIAN/postinst" <<'SCRIPT'
#!/bin/sh
set -e
data=$DPKG_ROOT/var/lib/mica
if [ "$1" != configure ] || ! [ -e "$DPKG_ROOT/usr/bin/mica" ]; then exit 0; fi
if [ -e "$data/servers.json" ] || [ -e "$data/agent/cluster.json" ]; then
    install -D -m 644 "$DPKG_ROOT/usr/share/mica-archive-keyring/hold.pref" "$DPKG_ROOT/etc/apt/preferences.d/mica-cluster"
fi
SCRIPT
chmod 755 "$tree/DEBIAN/postinst"

echo "$sources" > "$tree/DEBIAN/conffiles"
cat > "$tree/DEBIAN/control" <<CONTROL
Package: mica-archive-keyring
Version: $(date -u +%Y%m%d.%H%M%S.%3N)
Architecture: all
Maintainer: Mica maintainers
Section: admin
Priority: optional
Description: keys and apt source of a repository of Mica
 Install this package first, and then the package mica.
CONTROL
dpkg-deb --root-owner-group -Zxz --build "$tree" "$out" > /dev/null
