#!/bin/bash
# Prints the licences and notices of everything in a built mica: Mica, Go, the web console's npm packages and each linked module.
#
#   deploy/packaging/collect-licenses.sh BINARY
#
# The modules must be in the module cache, as they are after a build. The script fails if a module has no licence file.
# It needs neither the network nor npm, because make generate keeps the console's licences in a committed file.
set -euo pipefail
export LC_ALL=C # the same order on every machine
binary=$(readlink -f "${1:?usage: collect-licenses.sh BINARY}")
go=${GO:-go}
# In the repository, go uses the toolchain that go.mod asks for.
cd "$(dirname "$(readlink -f "$0")")/../.."

fail() { echo "collect-licenses: $*" >&2; exit 1; }

# section TITLE FILE prints a file under a heading.
section() {
    local rule=================================================================================
    printf '\n%s\n%s\n%s\n\n' "$rule" "$1" "$rule"
    cat "$2"
    echo
}

# linked_modules reads the output of go version -m, and prints PATH@VERSION for each module or its replacement.
linked_modules() {
    awk '$1 == "dep" { n++ } $1 == "dep" || $1 == "=>" { module[n] = $2 "@" $3 } END { for (i = 1; i <= n; i++) print module[i] }'
}

# legal_files DIR lists a module's licences and notices. Subdirectories count, because modules keep copied code there.
legal_files() {
    find "$1" -mindepth 1 -regextype posix-extended \( -name testdata -o -name '.*' \) -prune -o -type f \
        \( -iregex '.*/((un)?licen[cs]es?|copying|copyright|notice|patents)([._-][^/]*)?' -o -regex '.*/LICENSES/[^/]*' \) \
        ! -regex '.*\.(go|sh|py|ya?ml)' -printf '%P\n' | sort
}

build=$("$go" version -m "$binary") || true # older releases of Go exit with 0 here, so the output decides
if [ -z "$build" ]; then fail "cannot list the modules of $binary: it must be a Go program, and $go must be installed"; fi
go_version=$(sed -n '1s/.*: //p' <<< "$build")
goroot=$("$go" env GOROOT)
cache=$("$go" env GOMODCACHE)

cat <<'TEXT'
This file has the licences and notices of Mica, and of the software that the program mica contains.
The Go modules are unchanged. To get the source of a module, run: go mod download MODULE@VERSION
TEXT
section "Mica: LICENSE" LICENSE
section "Mica: NOTICE" NOTICE
section "The web console's npm packages" controlplane/console/NOTICE

# Debian's packages of Go move the licence out of GOROOT.
debian_copyright=/usr/share/doc/golang-${goroot##*/go-}-go/copyright
if [ -f "$goroot/LICENSE" ]; then
    section "Go ($go_version): LICENSE" "$goroot/LICENSE"
elif [ -f "$debian_copyright" ]; then
    section "Go ($go_version): copyright" "$debian_copyright"
else
    fail "$goroot has no file LICENSE; build with a Go toolchain that includes it"
fi
if [ -f "$goroot/PATENTS" ]; then section "Go ($go_version): PATENTS" "$goroot/PATENTS"; fi

for module in $(linked_modules <<< "$build"); do
    dir=$cache/$(sed 's/[A-Z]/!\L&/g' <<< "$module") # the cache writes a capital letter as ! and the small letter
    if ! [ -d "$dir" ]; then fail "$module is not in the module cache; run: $go mod download $module"; fi

    # A notice, or the licence of a subdirectory, does not license the module.
    files=$(legal_files "$dir")
    if ! grep -qiE '^((un)?licen[cs]e|copying)[^/]*$' <<< "$files"; then
        fail "$module has no licence file in $dir, so it cannot be distributed; use another module or version"
    fi

    while read -r file; do section "$module: $file" "$dir/$file"; done <<< "$files"
done
