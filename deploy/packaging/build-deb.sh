#!/bin/bash
# Packs a built mica into a Debian package, and puts the bare binary and its licences beside the package.
#
#   deploy/packaging/build-deb.sh BINARY OUTDIR VERSION [NATIVE]          VERSION as deploy/packaging/version.sh prints it
#
# The package has the binary's architecture, amd64 or arm64. If this machine cannot run the binary, NATIVE is a mica that it
# can run, which writes the shell completions. The licences come from Go's module cache, so run this where BINARY was built.
#
# MICA_DEB_COMPRESSION is the compressor that dpkg-deb uses. The default is xz; tests use none, which is much faster.
set -euo pipefail
binary=$(readlink -f "${1:?usage: build-deb.sh BINARY OUTDIR VERSION}")
out=${2:?usage: build-deb.sh BINARY OUTDIR VERSION}
version=${3:?usage: build-deb.sh BINARY OUTDIR VERSION}
native=$(readlink -f "${4:-$binary}")
here=$(dirname "$(readlink -f "$0")")
mkdir -p "$out"
out=$(readlink -f "$out")
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT

version=$("$here/deb-version.sh" "$version")
case $(od -An -tx1 -j18 -N2 "$binary") in # e_machine of the ELF header
    ' 3e 00') arch=amd64 ;;
    ' b7 00') arch=arm64 ;;
    *) arch=$(dpkg --print-architecture) ;;
esac

# The same source gives the same package.
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$here" log -1 --format=%ct 2>/dev/null || echo 0)}
export LC_ALL=C
umask 022
chmod 755 "$tree"
install -D -m 755 "$binary" "$tree/usr/bin/mica"
install -D -m 644 -t "$tree/lib/systemd/system" "$here"/systemd/*.service
install -D -m 644 "$here/debian/modules.conf" "$tree/usr/lib/modules-load.d/mica.conf"
apparmor=/etc/apparmor.d/abstractions/libvirt-qemu.d/mica
install -D -m 644 "$here/debian/apparmor" "$tree$apparmor"
needrestart=/etc/needrestart/conf.d/mica.conf
install -D -m 644 "$here/debian/needrestart.conf" "$tree$needrestart"
install -D -m 644 "$here/debian/mica.yaml" "$tree/etc/mica/mica.yaml"
install -D -m 644 "$here/../../LICENSE" "$tree/usr/share/doc/mica/copyright"
install -D -m 644 "$here/../../NOTICE" "$tree/usr/share/doc/mica/NOTICE"
licenses=$tree/usr/share/doc/mica/licenses.txt
"$here/collect-licenses.sh" "$binary" > "$licenses"
install -D -m 644 -t "$tree/usr/share/mica" "$here"/../monitoring/grafana*.json "$here/../monitoring/prometheus-alerts.yml"
install -D -m 644 "$here/../../README.md" "$tree/usr/share/doc/mica/README.md"
for shell in bash zsh fish; do
    case $shell in
        bash) to=usr/share/bash-completion/completions/mica ;;
        zsh) to=usr/share/zsh/vendor-completions/_mica ;;
        fish) to=usr/share/fish/vendor_completions.d/mica.fish ;;
    esac
    mkdir -p "$(dirname "$tree/$to")"
    "$native" completion "$shell" > "$tree/$to"
done
install -d "$tree/DEBIAN"
install -m 755 "$here"/debian/{preinst,postinst,prerm,postrm} "$tree/DEBIAN/"
printf '%s\n' /etc/mica/mica.yaml "$apparmor" "$needrestart" > "$tree/DEBIAN/conffiles"
(cd "$tree" && find usr lib -type f -print0 | sort -z | xargs -0 md5sum > DEBIAN/md5sums)
# The result of du would depend on the file system.
size=$(find "$tree" -name DEBIAN -prune -o -type f -printf '%s\n' | awk '{ kib += int(($1 + 1023) / 1024) } END { print kib }')
cat > "$tree/DEBIAN/control" <<CONTROL
Package: mica
Version: $version
Architecture: $arch
Maintainer: Mica maintainers <mica@micacloud.invalid>
Installed-Size: $size
Section: admin
Priority: optional
Homepage: https://github.com/micacloud/mica
Depends: qemu-system-x86, qemu-utils, libvirt-daemon-system, libvirt-daemon-driver-qemu, libvirt-clients, iproute2, iptables, ebtables, arptables, ipset, conntrack, kmod, util-linux
Recommends: haproxy, ovmf, swtpm, swtpm-tools, smartmontools, mmdebstrap, fdisk, mtools, e2fsprogs, openssh-client, ca-certificates
Suggests: awscli, bird2, charon-systemd, guestfish, libstrongswan-standard-plugins, mica-test-guest-$arch, nfs-ganesha, nfs-ganesha-vfs, openvpn
Description: private cloud with the EC2 API
 Mica implements the EC2 API and runs instances as QEMU/KVM virtual machines on
 your own Linux hosts. It provides VPCs, security groups and a metadata service
 for cloud-init. The AWS CLI, the AWS SDKs, Terraform, Packer and Ansible work
 with it unmodified.
CONTROL
# arm64 guests cannot boot without UEFI firmware. QEMU also needs iPXE's ROM files, which only qemu-system-x86 depends on.
if [ "$arch" = arm64 ]; then
    sed -i -e '/^Depends:/s/qemu-system-x86/qemu-system-arm, qemu-efi-aarch64, ipxe-qemu/' -e '/^Recommends:/s/ ovmf,//' "$tree/DEBIAN/control"
fi
find "$tree" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
dpkg-deb --root-owner-group -Z"${MICA_DEB_COMPRESSION:-xz}" --build "$tree" "$out/mica_${version}_$arch.deb" >&2
install -m 755 "$binary" "$out/mica-linux-$arch"
install -m 644 "$licenses" "$out/mica-linux-$arch.licenses.txt"
(cd "$out" && sha256sum "mica_${version}_"*.deb mica-linux-* > SHA256SUMS)
