#!/bin/bash
# Builds a test guest from the packages of Debian's official "generic" cloud image. Unlike Mica's own image, it configures its
# network with netplan and systemd-resolved, has the kernel with all drivers, and has no guest agent and no files of Mica's.
#
#   deploy/guests/build-debian-official.sh OUT.qcow2      as root on Debian; needs what deploy/dev/packages/demo.txt lists
set -euo pipefail
out=$(readlink -f "${1:?usage: build-debian-official.sh OUT.qcow2}")
here=$(dirname "$(readlink -f "$0")")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'rm -rf --one-file-system "$work"' EXIT

# debian-cloud-images-packages depends on the packages of all of Debian's images. These are only in the images for other clouds.
others='amazon-ec2-utils|awscli|python3-boto|google-.*|hyperv-daemons|waagent|chrony|rsyslog|logrotate|linux-image-cloud-.*|grub-.*'
listed=$(apt-cache depends debian-cloud-images-packages | sed -n 's/^ *Depends: //p' | grep -Evx "$others" | sort -u | paste -sd,) || true
if [[ ,$listed, != *,netplan.io,* ]]; then
    echo "build-debian-official: apt does not know debian-cloud-images-packages; run apt-get update" >&2
    exit 1
fi

# The list leaves out what Debian's builder installs as the base system.
base=systemd-sysv,systemd-resolved,udev,dbus,iproute2,procps,e2fsprogs,locales
MICA_IMAGE_PACKAGES=$listed,$base MICA_IMAGE_SIZE=3G "$here/build-debian-image.sh" "$work/image.qcow2"
"$here/build-debian-no-aslr.sh" "$out" "$work/image.qcow2"
