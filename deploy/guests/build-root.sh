#!/bin/bash
# Builds a root file system with the programs of another Debian release: what Mica's package depends on and recommends, and
# Ceph. A host of the lab can run them in place of this machine's programs (docs/lab.md).
#
#   deploy/guests/build-root.sh DIRECTORY SUITE      as root on Debian; needs mmdebstrap. SUITE is, for example, trixie or testing.
#
# The root has no kernel and no init. The packages come from the Debian mirror that this machine uses.
set -euo pipefail
usage='usage: build-root.sh DIRECTORY SUITE'
out=${1:?$usage}
suite=${2:?$usage}
say() { echo "build-root: $*" >&2; }
if [ "$(id -u)" -ne 0 ]; then say "run it as root"; exit 1; fi
if [ -e "$out" ]; then say "$out exists already"; exit 1; fi

here=$(dirname "$(readlink -f "$0")")
mkdir -p "$(dirname "$out")"
out=$(readlink -f "$(dirname "$out")")/$(basename "$out")
work=$(mktemp -d "$out.build.XXXXXX")
trap 'trap "" INT TERM HUP; rm -rf --one-file-system "$work"' EXIT # a second signal does not interrupt the clean-up
trap 'exit 1' INT TERM HUP
cd "$work"

# debian_source prints the apt source of $suite on this machine's mirror.
debian_source() {
    apt-get indextargets --format '$(ORIGIN)|$(REPO_URI)|$(CODENAME)|$(COMPONENT)' 'Created-By: Packages' |
        awk -F'|' -v suite="$suite" '$1 == "Debian" && $3 !~ /-/ && $4 == "main" {
            print "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] " $2 " " suite " main"
        }' | sort -u
}
debian_source > sources.list
if ! [ -s sources.list ]; then apt-get update -q >&2; debian_source > sources.list; fi
if ! [ -s sources.list ]; then say "apt has no Debian source on this machine"; exit 1; fi

# The machine's settings for reaching its mirror, such as a proxy.
mapfile -t options < <(apt-config dump --no-empty --format '%F "%v";%n' Acquire |
    grep -Ei '^Acquire::(https?::|Check-Valid-Until |Check-Date |Retries |ForceIPv)' | sed 's/^/--aptopt=/')

# Most of the list comes from Mica's package, so a package that a new release renames or drops fails this build.
packages=$(sed -n 's/^\(Depends\|Recommends\): //p' "$here/../packaging/build-deb.sh" | tr -d ' ' | paste -sd,)
packages+=,$(sed -e 's/#.*//' -e '/^$/d' "$here/../dev/packages/root.txt" | paste -sd,)

mmdebstrap --variant=minbase "${options[@]}" --aptopt='Acquire::Languages "none"' --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-exclude=/usr/share/doc/*' \
    --include="$packages" "$suite" tree sources.list
rm -f tree/etc/apt/sources.list tree/etc/apt/sources.list.d/* tree/etc/apt/apt.conf.d/99mmdebstrap
rm -f tree/etc/dpkg/dpkg.cfg.d/99mmdebstrap

# A lab host mounts the modules of this machine's kernel here.
mkdir -p tree/usr/lib/modules

mv tree "$out"
