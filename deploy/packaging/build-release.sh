#!/bin/bash
# Builds the files of a release from a clean checkout: the packages and programs for all platforms, a bill of materials, and
# their checksums. Two builds of one commit with the same releases of Go and dpkg give the same files.
#
#   deploy/packaging/build-release.sh OUTDIR [KEY]      KEY names a secret key of gpg, which signs the checksums
#
# MICA_PLATFORMS replaces the list of platforms.
set -euo pipefail
out=${1:?usage: build-release.sh OUTDIR [KEY]}
key=${2:-}
read -ra platforms <<< "${MICA_PLATFORMS:-linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64}"
here=$(dirname "$(readlink -f "$0")")
go=${GO:-go}
fail() { echo "build-release: $*" >&2; exit 1; }

mkdir -p "$out"
out=$(readlink -f "$out")
cd "$here/../.."
if [ -n "$(ls -A "$out")" ]; then fail "$out is not empty; remove it first"; fi
if [ -n "$key" ]; then "$here/sign.sh" check "$key"; fi
if [ -e .git ]; then
    if [ -n "$(git status --porcelain)" ]; then fail "the checkout has changes, so nobody could build the same files; commit or remove them"; fi
    if [ "$(git rev-parse --is-shallow-repository)" = true ]; then fail "the version needs the whole history; run: git fetch --unshallow"; fi
else
    echo "build-release: this is not a git checkout, so the files get the last release's number, whichever commit this is" >&2
fi
version=$("$here/version.sh")

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Nothing in the environment or in `go env -w` may change the result. An empty value would not override the latter.
export CGO_ENABLED=0 GOFLAGS='-trimpath -buildvcs=false' GOAMD64=v1 GOARM64=v8.0 GOFIPS140=off GOWORK=off LC_ALL=C
unset GOOS GOARCH GOEXPERIMENT GODEBUG SOURCE_DATE_EPOCH MICA_DEB_COMPRESSION DPKG_DEB_COMPRESSOR_LEVEL
if [ -n "$("$go" env GOEXPERIMENT)" ]; then fail "GOEXPERIMENT is set; run: go env -u GOEXPERIMENT"; fi

build() { GOOS=linux GOARCH=$1 "$go" build -ldflags "-s -w -X main.version=$version" -o "$work/mica-$1" ./cmd/mica; }
native=$("$go" env GOHOSTARCH)
build "$native" # it writes the shell completions

programs=()
for platform in "${platforms[@]}"; do
    echo "build-release: building $version for $platform" >&2
    case $platform in
        linux/*)
            build "${platform#*/}"
            "$here/build-deb.sh" "$work/mica-${platform#*/}" "$work/out" "$version" "$work/mica-$native"
            ;;
        *) "$here/build-clients.sh" "$work/out" "$version" "$platform" ;;
    esac
    program=$work/out/mica-${platform/\//-}
    if [[ $platform == windows/* ]]; then program+=.exe; fi
    programs+=("$program")
done

"$go" run ./deploy/packaging/sbom -version "$version" -npm controlplane/console/web/package-lock.json "${programs[@]}" > "$work/out/mica.cdx.json"

cd "$work/out"
rm -f SHA256SUMS
sha256sum -- * > "$work/SHA256SUMS"
mv "$work/SHA256SUMS" .
if [ -n "$key" ]; then
    "$here/sign.sh" detached "$key" SHA256SUMS SHA256SUMS.asc
    gpg --batch --armor --export -- "$key" > mica-archive-key.asc
else
    echo "build-release: the checksums are NOT signed; to sign them, add KEY=FINGERPRINT" >&2
fi
mv -- * "$out"
echo "build-release: Mica $version is in $out" >&2
