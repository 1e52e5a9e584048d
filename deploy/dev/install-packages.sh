#!/bin/bash
# Installs the missing packages of lists in deploy/dev/packages, without asking. It uses the network only if something is missing.
#
#   deploy/dev/install-packages.sh [-n] [LIST...]      -n: only print what is missing. The default lists are run, demo and test.
#
# A list has one Debian package on each line. Recommended packages are not installed, so a list names everything that is used.
# A package with [amd64] or [arm64] after its name is installed only on machines of that architecture.
# A package with [debian] is not installed on Ubuntu.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # su without a dash keeps the user's PATH
folder=$(dirname "$(readlink -f "$0")")/packages
dry=
if [ "${1:-}" = -n ]; then dry=1; shift; fi
if [ $# -eq 0 ]; then set -- run demo test; fi
lists=()
for name; do
    if ! [ -f "$folder/$name.txt" ]; then echo "install-packages: package list $name.txt not found in $folder" >&2; exit 2; fi
    lists+=("$folder/$name.txt")
done

distribution=debian
if grep -qsx 'ID=ubuntu' /etc/os-release; then distribution=ubuntu; fi

wanted() {
    sed -e 's/#.*//' -e 's/[[:space:]]//g' -e "s/\[$(dpkg --print-architecture)\]//" -e "s/\[$distribution\]//" \
        -e '/\[/d' -e '/^$/d' "${lists[@]}"
}

installed() { dpkg-query -W -f='${db:Status-Status} ${Package}\n' 2>/dev/null | sed -n 's/^installed //p'; }

if ! command -v dpkg-query >/dev/null; then
    echo "install-packages: this is neither Debian nor Ubuntu; install the equivalents of ${lists[*]} by hand" >&2
    exit 1
fi
mapfile -t missing < <(comm -23 <(wanted | sort -u) <(installed | sort -u))
if [ ${#missing[@]} -eq 0 ]; then exit 0; fi
if [ -n "$dry" ]; then printf '%s\n' "${missing[@]}"; exit 0; fi
if [ "$(id -u)" -ne 0 ]; then
    echo "install-packages: missing: ${missing[*]}; run as root to install them" >&2
    exit 1
fi

export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l
install() {
    apt-get install -y -q --no-install-recommends -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "${missing[@]}"
}
echo "install-packages: installing ${missing[*]}" >&2
# Stale index files name versions that the mirror no longer has. In that case, update the index and try once more.
known=$(apt-cache policy -- "${missing[@]}" 2>/dev/null | grep -c 'Candidate: [^(]' || true)
if [ "$known" -eq ${#missing[@]} ] && install; then exit 0; fi
apt-get update -q -o DPkg::Lock::Timeout=300
install
