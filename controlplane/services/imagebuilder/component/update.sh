# Installs all updates. It fails if a package list cannot be fetched, because the image would only seem to be current.
set -e
export DEBIAN_FRONTEND=noninteractive
if command -v apt-get >/dev/null; then
    apt-get -q -o APT::Update::Error-Mode=any update
    apt-get -qy -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold --with-new-pkgs upgrade
    apt-get clean
elif command -v dnf >/dev/null; then
    dnf -y --refresh --setopt='*.skip_if_unavailable=False' upgrade
else
    echo 'UpdateOS needs apt or dnf.' >&2
    exit 1
fi
