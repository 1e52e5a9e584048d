# Images that distributions publish for clouds, and where. `mica image get NAME` takes them from here.
#
# name       SYSTEM/RELEASE. SYSTEM alone is its first one here.
# title      for people
# user       whom to log in as
# url        the image. {arch} is what the site calls the processor: x86_64 and aarch64, unless arch says otherwise
# checksums  the published list of SHA-256 or SHA-512, absolute or relative to url. {file} is the image's file name
# note       what else there is to know
# requirements
#            what a launch checks: the lowest x86-64 level, memory and root volume, and whether the system has USB and GPU
#            drivers (included, optional or none). docs/how-to/images.md explains them.
images:
# Debian's genericcloud images are smaller, but their kernel has no USB or GPU drivers.
- name: debian/13
  title: Debian 13 (trixie), generic
  user: debian
  url: https://cloud.debian.org/images/cloud/trixie/latest/debian-13-generic-{arch}.qcow2
  checksums: SHA512SUMS
  arch: {x86_64: amd64, arm64: arm64}
  requirements: cpu=x86-64-v1 memory=512M disk=3G usb-drivers=included gpu-drivers=included
- name: debian/12
  title: Debian 12 (bookworm), generic
  user: debian
  url: https://cloud.debian.org/images/cloud/bookworm/latest/debian-12-generic-{arch}.qcow2
  checksums: SHA512SUMS
  arch: {x86_64: amd64, arm64: arm64}
  requirements: cpu=x86-64-v1 memory=512M disk=3G usb-drivers=included gpu-drivers=included
- name: ubuntu/26.04
  title: Ubuntu 26.04 LTS
  user: ubuntu
  url: https://cloud-images.ubuntu.com/releases/resolute/release/ubuntu-26.04-server-cloudimg-{arch}.img
  checksums: SHA256SUMS
  arch: {x86_64: amd64, arm64: arm64}
  requirements: cpu=x86-64-v1 memory=512M disk=4G usb-drivers=optional gpu-drivers=optional
- name: ubuntu/24.04
  title: Ubuntu 24.04 LTS
  user: ubuntu
  url: https://cloud-images.ubuntu.com/releases/noble/release/ubuntu-24.04-server-cloudimg-{arch}.img
  checksums: SHA256SUMS
  arch: {x86_64: amd64, arm64: arm64}
  requirements: cpu=x86-64-v1 memory=512M disk=4G usb-drivers=optional gpu-drivers=optional
- name: ubuntu/22.04
  title: Ubuntu 22.04 LTS
  user: ubuntu
  url: https://cloud-images.ubuntu.com/releases/jammy/release/ubuntu-22.04-server-cloudimg-{arch}.img
  checksums: SHA256SUMS
  arch: {x86_64: amd64, arm64: arm64}
  requirements: cpu=x86-64-v1 memory=512M disk=3G usb-drivers=optional gpu-drivers=optional
# download.fedoraproject.org redirects to mirrors that others run, so the checksums come from Fedora's own server.
- name: fedora/45
  title: Fedora Cloud 45
  user: fedora
  url: https://download.fedoraproject.org/pub/fedora/linux/releases/45/Cloud/{arch}/images/Fedora-Cloud-Base-Generic-45-1.4.{arch}.qcow2
  checksums: https://dl.fedoraproject.org/pub/fedora/linux/releases/45/Cloud/{arch}/images/Fedora-Cloud-45-1.4-{arch}-CHECKSUM
  requirements: cpu=x86-64-v1 memory=1G disk=5G usb-drivers=optional gpu-drivers=optional
- name: fedora/44
  title: Fedora Cloud 44
  user: fedora
  url: https://download.fedoraproject.org/pub/fedora/linux/releases/44/Cloud/{arch}/images/Fedora-Cloud-Base-Generic-44-1.7.{arch}.qcow2
  checksums: https://dl.fedoraproject.org/pub/fedora/linux/releases/44/Cloud/{arch}/images/Fedora-Cloud-44-1.7-{arch}-CHECKSUM
  requirements: cpu=x86-64-v1 memory=1G disk=5G usb-drivers=optional gpu-drivers=optional
- name: rocky/10
  title: Rocky Linux 10
  user: rocky
  url: https://dl.rockylinux.org/pub/rocky/10/images/{arch}/Rocky-10-GenericCloud-Base.latest.{arch}.qcow2
  checksums: CHECKSUM
  requirements: cpu=x86-64-v3 memory=1G disk=10G usb-drivers=optional gpu-drivers=optional
- name: rocky/9
  title: Rocky Linux 9
  user: rocky
  url: https://dl.rockylinux.org/pub/rocky/9/images/{arch}/Rocky-9-GenericCloud-Base.latest.{arch}.qcow2
  checksums: CHECKSUM
  requirements: cpu=x86-64-v2 memory=1G disk=10G usb-drivers=optional gpu-drivers=optional
- name: alma/10
  title: AlmaLinux 10
  user: almalinux
  url: https://repo.almalinux.org/almalinux/10/cloud/{arch}/images/AlmaLinux-10-GenericCloud-latest.{arch}.qcow2
  checksums: CHECKSUM
  requirements: cpu=x86-64-v3 memory=1G disk=10G usb-drivers=optional gpu-drivers=optional
- name: alma/9
  title: AlmaLinux 9
  user: almalinux
  url: https://repo.almalinux.org/almalinux/9/cloud/{arch}/images/AlmaLinux-9-GenericCloud-latest.{arch}.qcow2
  checksums: CHECKSUM
  requirements: cpu=x86-64-v2 memory=1G disk=10G usb-drivers=optional gpu-drivers=optional
- name: centos/10
  title: CentOS Stream 10
  user: cloud-user
  url: https://cloud.centos.org/centos/10-stream/{arch}/images/CentOS-Stream-GenericCloud-10-latest.{arch}.qcow2
  checksums: CHECKSUM
  requirements: cpu=x86-64-v3 memory=1G disk=10G usb-drivers=optional gpu-drivers=optional
- name: centos/9
  title: CentOS Stream 9
  user: cloud-user
  url: https://cloud.centos.org/centos/9-stream/{arch}/images/CentOS-Stream-GenericCloud-9-latest.{arch}.qcow2
  checksums: CHECKSUM
  requirements: cpu=x86-64-v2 memory=1G disk=10G usb-drivers=optional gpu-drivers=optional
- name: alpine/3.24
  title: Alpine Linux 3.24
  user: alpine
  url: https://dl-cdn.alpinelinux.org/alpine/v3.24/releases/cloud/alpine-3.24.4-{arch}-cloudinit-r0.qcow2
  checksums: "{file}.sha512"
  requirements: cpu=x86-64-v1 memory=128M disk=1G usb-drivers=optional gpu-drivers=optional
- name: arch
  title: Arch Linux
  user: arch
  url: https://geo.mirror.pkgbuild.com/images/latest/Arch-Linux-x86_64-cloudimg.qcow2
  checksums: "{file}.SHA256"
  arch: {x86_64: x86_64}
  requirements: cpu=x86-64-v1 memory=512M disk=2G usb-drivers=included gpu-drivers=included
- name: opensuse/16.0
  title: openSUSE Leap 16.0
  user: sles
  url: https://download.opensuse.org/distribution/leap/16.0/appliances/Leap-16.0-Minimal-VM.{arch}-Cloud.qcow2
  checksums: "{file}.sha256"
  requirements: cpu=x86-64-v2 memory=512M disk=2G usb-drivers=optional gpu-drivers=optional
- name: opensuse/tumbleweed
  title: openSUSE Tumbleweed
  user: opensuse
  url: https://download.opensuse.org/tumbleweed/appliances/openSUSE-Tumbleweed-Minimal-VM.x86_64-Cloud.qcow2
  checksums: "{file}.sha256"
  arch: {x86_64: x86_64}
  requirements: cpu=x86-64-v1 memory=512M disk=2G usb-drivers=optional gpu-drivers=optional
- name: flatcar/stable
  title: Flatcar Container Linux
  user: core
  url: https://stable.release.flatcar-linux.net/{arch}-usr/current/flatcar_production_ami_vmdk_image.vmdk.bz2
  checksums: "{file}.DIGESTS"
  arch: {x86_64: amd64, arm64: arm64}
  requirements: cpu=x86-64-v1 memory=1G disk=8G usb-drivers=included gpu-drivers=optional
- name: freebsd/15.1
  title: FreeBSD 15.1
  user: root
  url: https://download.freebsd.org/releases/VM-IMAGES/15.1-RELEASE/amd64/Latest/FreeBSD-15.1-RELEASE-amd64-BASIC-CLOUDINIT-ufs.qcow2.xz
  checksums: CHECKSUM.SHA512
  arch: {x86_64: amd64}
  note: "does not run user data"
  requirements: cpu=x86-64-v1 memory=512M disk=6G usb-drivers=included gpu-drivers=optional
