#!/bin/bash
# Packs the tiny guest into the Debian package in which `mica self-test` finds it.
#
#   deploy/packaging/build-guest-deb.sh amd64|arm64 OUTDIR VERSION          VERSION as deploy/packaging/version.sh prints it
#
# The guest is not part of Mica's own package, because it consists of Debian's programs, which have other licences.
# The package installs on a server of any architecture. MICA_DEB_COMPRESSION is as in build-deb.sh.
set -euo pipefail
usage='usage: build-guest-deb.sh amd64|arm64 OUTDIR VERSION'
arch=${1:?$usage}
out=${2:?$usage}
version=${3:?$usage}
here=$(dirname "$(readlink -f "$0")")

case $arch in
    amd64) guest=tiny sources='linux busybox grub2 syslinux' ;;
    arm64) guest=tiny-arm64 sources='linux busybox grub2' ;;
    *) echo "$usage" >&2; exit 2 ;;
esac
image=$("$here/../guests/cached-guest.sh" "$guest")
version=$("$here/deb-version.sh" "$version")
package=mica-test-guest-$arch

tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
umask 022
chmod 755 "$tree"
install -D -m 644 "$image" "$tree/usr/share/mica/test-guest-$arch.qcow2"
install -d "$tree/DEBIAN" "$tree/usr/share/doc/$package" "$out"

cat > "$tree/usr/share/doc/$package/copyright" <<COPYRIGHT
The disk image contains unmodified programs of $(. /etc/os-release; echo "$PRETTY_NAME"), from these source packages:

  $sources glibc

They are licensed under the GNU GPL, versions 2 and 3, and the GNU LGPL; see /usr/share/common-licenses.
If you pass this package on, you must also offer their source, which "apt-get source" downloads.

The guest's scripts are part of Mica, and are licensed under the Apache License 2.0.
COPYRIGHT

cat > "$tree/DEBIAN/control" <<CONTROL
Package: $package
Version: $version
Architecture: all
Maintainer: Mica maintainers <mica@micacloud.invalid>
Installed-Size: $(du -sk --exclude=DEBIAN "$tree" | cut -f1)
Section: admin
Priority: optional
Enhances: mica
Description: small $arch guest for mica self-test
 A disk image with Linux and BusyBox, which mica self-test boots on each host.
 Install it on the server on which you run that command.
CONTROL

dpkg-deb --root-owner-group -Z"${MICA_DEB_COMPRESSION:-xz}" --build "$tree" "$out/${package}_${version}_all.deb" >&2
