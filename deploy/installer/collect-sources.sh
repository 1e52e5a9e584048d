#!/bin/bash
# Downloads the source packages of all Debian packages in the installer image. Their licences require that you offer them with the
# image. Run it soon after building the image, because Debian's mirrors drop a version when the next one appears.
#
#   deploy/installer/collect-sources.sh OUTDIR [APT-OPTION...]
set -euo pipefail
out=${1:?usage: collect-sources.sh OUTDIR [APT-OPTION...]}
shift
here=$(dirname "$(readlink -f "$0")")
base=$("$here/cached-base.sh")

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
mkdir -p "$work/lists/partial" "$out"
sed 's/^deb /deb-src /' "$base/sources.list" > "$work/sources.list"
apt=(apt-get -q -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts=- -o Dir::State::Lists="$work/lists"
    -o Dir::State::Status=/dev/null -o Dir::Cache="$work")

"${apt[@]}" update --error-on=any
mapfile -t sources < <(cut -d' ' -f3- "$base/packages.txt" | tr ' ' '\n' | grep = | sort -u)
cd "$out"
"${apt[@]}" source --download-only --only-source "$@" "${sources[@]}"
