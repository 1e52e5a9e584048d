#!/bin/bash
# Adds packages to a signed apt repository, which is a static directory for any web server. Earlier versions stay, because a
# rollback needs them.
#
#   deploy/packaging/build-repo.sh DIRECTORY KEY URL [PACKAGE.deb...]
#
# KEY names the secret key of gpg that signs. URL is the address at which the directory will be served.
# MICA_NEXT_KEY names a further key that machines are to trust, so that it can sign later.
set -euo pipefail
export LC_ALL=C
fail() { echo "build-repo: $*" >&2; exit 1; }
if [ $# -lt 3 ] || [ -z "$1" ] || [ -z "$2" ] || [ -z "$3" ]; then fail "usage: make repo KEY=FINGERPRINT URL=https://HOST/PATH"; fi
repo=$1 key=$2 url=$3
shift 3
here=$(dirname "$(readlink -f "$0")")

if ! [[ $url =~ ^(https?://|file:/)[^[:space:]]+$ ]]; then fail "URL must begin with https://, http:// or file:/, and contain no space"; fi
"$here/sign.sh" check "$key"

umask 022
mkdir -p "$repo/pool"
repo=$(readlink -f "$repo")
exec 8< "$repo"
flock 8
work=$(mktemp -d "$repo/.build.XXXXXX")
trap 'rm -rf "$work"' EXIT

pool_name() { dpkg-deb --show --showformat='${Package}_${Version}_${Architecture}.deb' "$1"; }

# Machines and mirrors keep what they have downloaded, so a published version must never change.
mkdir "$work/pool"
for package; do
    if ! [ -f "$package" ]; then fail "$package does not exist; run make release first"; fi
    name=$(pool_name "$package")
    for other in "$repo/pool/$name" "$work/pool/$name"; do
        if [ -e "$other" ] && ! cmp -s "$package" "$other"; then
            fail "$package differs from another $name; a changed package needs a new version"
        fi
    done
    install -m 644 "$package" "$work/pool/$name"
done

"$here/build-keyring-deb.sh" "$work/keyring.deb" "$url" "$key" ${MICA_NEXT_KEY:+"$MICA_NEXT_KEY"}
current=$repo/mica-archive-keyring.deb
if [ -e "$current" ]; then
    dpkg-deb --raw-extract "$current" "$work/old"
    dpkg-deb --raw-extract "$work/keyring.deb" "$work/new"

    # Machines would refuse the signature of a key that they have not received yet.
    echo test > "$work/test"
    "$here/sign.sh" detached "$key" "$work/test" "$work/test.asc"
    if ! gpgv --keyring "$work/old/usr/share/keyrings/mica-archive-keyring.gpg" "$work/test.asc" "$work/test" 2> /dev/null; then
        fail "the repository's machines do not trust $key; publish it first with the old KEY and NEXT_KEY=$key"
    fi
    if diff -r --exclude=control "$work/old" "$work/new" > /dev/null; then
        cp "$current" "$work/keyring.deb"
    elif dpkg --compare-versions "$(dpkg-deb -f "$work/keyring.deb" Version)" le "$(dpkg-deb -f "$current" Version)"; then
        fail "the clock is not later than the time of the last keyring package; try again"
    fi
fi

install -m 644 "$work/keyring.deb" "$work/pool/$(pool_name "$work/keyring.deb")"
mv "$work"/pool/* "$repo/pool/"

cd "$repo"
dist=$work/stable
for arch in amd64 arm64; do
    mkdir -p "$dist/main/binary-$arch"
    apt-ftparchive --arch "$arch" --no-md5 --no-sha1 packages pool > "$dist/main/binary-$arch/Packages"
    gzip -9nk "$dist/main/binary-$arch/Packages"
done

# There is no Valid-Until, because nobody signs again between releases. With indexes that are named by their hash, a machine
# that updates during this run still finds the indexes of the InRelease that it has read.
release=APT::FTPArchive::Release
apt-ftparchive -o $release::Origin=Mica -o $release::Label=Mica -o $release::Suite=stable -o $release::Codename=stable \
    -o $release::Components=main -o $release::Architectures='amd64 arm64' -o $release::MD5=false -o $release::SHA1=false \
    -o APT::FTPArchive::DoByHash=true release "$dist" > "$work/Release"
"$here/sign.sh" inline "$key" "$work/Release" "$work/InRelease"

mkdir -p dists/stable
cp -R "$dist/main" dists/stable/
mv "$work/InRelease" dists/stable/
mv "$work/keyring.deb" "$current"

sha256sum mica-archive-keyring.deb pool/*.deb > "$work/SHA256SUMS"
"$here/sign.sh" detached "$key" "$work/SHA256SUMS" "$work/SHA256SUMS.asc"
gpg --batch --armor --export -- "$key" > "$work/mica-archive-key.asc"
mv "$work"/{SHA256SUMS,SHA256SUMS.asc,mica-archive-key.asc} .
echo "build-repo: serve $repo at $url" >&2
