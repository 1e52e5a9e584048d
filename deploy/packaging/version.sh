#!/bin/bash
# Prints the version of this source. The commit that changes cmd/mica/VERSION is a release, and has the version in that file.
# A later commit has VERSION+TIME.COMMITS.gHASH, which increases with each commit, so that apt treats its package as an upgrade.
# TIME is the latest time of any commit, because clocks differ. COMMITS distinguishes commits from the same second.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
file=cmd/mica/VERSION
release=$(tr -d '[:space:]' < $file)
if ! [[ $release =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]]; then echo "version: $file must contain a version such as 1.2.3" >&2; exit 1; fi

# A source archive has no git history.
if ! [ -e .git ] || ! head=$(git rev-parse -q --verify HEAD); then echo "$release"; exit 0; fi

dirty=
if [ -n "$(git status --porcelain --untracked-files=no)" ]; then dirty=.dirty; fi

# In a shallow clone, the oldest commit seems to change every file.
changed_in=$(git log -1 --format=%H -- $file)
if [ -z "$dirty" ] && [ "$changed_in" = "$head" ] && ! grep -qsx "$head" "$(git rev-parse --git-path shallow)"; then
    echo "$release"
    exit 0
fi

read -r time commits < <(git log --format=%ct | awk '$1 > max { max = $1 } END { print max, NR }')
echo "$release+$(date -u -d "@$time" +%Y%m%d%H%M%S).$commits.g${head:0:9}$dirty"
