#!/bin/bash
# Prints the version of this source. It is based on the last tag (v1.2-3-gHASH), or is 0.0.TIME.COMMITS-gHASH if there is no
# tag. The version increases with each commit, so that apt treats the next package as an upgrade. TIME is the latest time of
# any commit, because clocks differ. COMMITS distinguishes commits from the same second.
#
# A shallow clone lacks tags and history. TIME still increases there, but a version without its tag sorts below all tagged
# versions.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")"
if ! [ -e ../../.git ] || ! git rev-parse -q --verify HEAD > /dev/null; then echo 0.0; exit 0; fi # a source archive has no git history
if git describe --tags --dirty --match '*[0-9].[0-9]*' 2> /dev/null; then exit 0; fi
if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    echo "version: this clone is shallow, so tags are not seen; for packages: git fetch --unshallow --tags" >&2
fi
read -r time commits < <(git log --format=%ct | awk '$1 > max { max = $1 } END { print max, NR }')
echo "0.0.$(date -u -d "@$time" +%Y%m%d%H%M%S).$commits-g$(git describe --always --dirty --exclude '*')"
