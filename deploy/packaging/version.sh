#!/bin/bash
# Prints the version of this source: from the last tag on (v1.2-3-gHASH), and where there is none 0.0.TIME.COMMITS-gHASH.
# It grows with each commit, so that apt takes the next package for an upgrade. TIME is the latest of all commits' times,
# as clocks differ, and COMMITS tells those of one second apart.
#
# A shallow clone lacks tags and history. TIME still grows there, but a version without its tag is below all tagged ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")"
if ! [ -e ../../.git ] || ! git rev-parse -q --verify HEAD > /dev/null; then echo 0.0; exit 0; fi # a source archive has none
if git describe --tags --dirty --match '*[0-9].[0-9]*' 2> /dev/null; then exit 0; fi
if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    echo "version: this clone is shallow, so tags are not seen; for packages: git fetch --unshallow --tags" >&2
fi
read -r time commits < <(git log --format=%ct | awk '$1 > max { max = $1 } END { print max, NR }')
echo "0.0.$(date -u -d "@$time" +%Y%m%d%H%M%S).$commits-g$(git describe --always --dirty --exclude '*')"
