#!/bin/bash
# Prints the GOFLAGS that make gives to every go command. With the same flags, your own commands share make's build cache:
#
#   export CGO_ENABLED=0 GOFLAGS="$(deploy/dev/go-flags.sh)"
set -euo pipefail
go=${GO:-go}

# The patterns below name directories. For a pattern of import paths, go compiles a regular expression each time it looks at a
# package, which adds minutes to make test. A directory's pattern must be relative, and this prefix leads from anywhere to /.
root=..$(printf '/..%.0s' {1..23})
mica=$root$(cd "$(dirname "$0")/../.." && pwd)
modules=$root$("$go" env GOMODCACHE)

# Without inlining, a package compiles in a quarter less time and runs slightly slower. These packages do little of the work
# of a busy cloud.
without_inlining=(
    "$modules"/github.com/{wneessen,spf13,jedib0t,vbauerster,digitalocean,minio/minio-go,go-jose,insomniacslk,prometheus/procfs@}...
    "$modules"/{libvirt.org,mvdan.cc,go.yaml.in,golang.org/x/text@}...
    "$mica"/{cmd,hostagent/{guest/boot,host/doctor,host/hostdev,hypervisor}}/...
    "$mica"/controlplane/{tenancy/{accounts,classes},adminapi,backup,client,cluster,console,services,api/wire/gen}/...
)
# The exceptions handle launches, describes, permissions and objects.
with_inlining=("$mica"/controlplane/services/{ec2,ec2/internal/...,iam/...,kit/...,s3} "$mica"/controlplane/api/wire/gen)

# -trimpath lets clones share the cache. The linker would drop DWARF anyway. For each package, the last -gcflags that matches wins.
flags="-trimpath -gcflags=all=-dwarf=false"
flags+=$(printf " '-gcflags=%s=-dwarf=false -l'" "${without_inlining[@]}")
flags+=$(printf " '-gcflags=%s=-dwarf=false'" "${with_inlining[@]}")

own=$("$go" env GOFLAGS)
if [[ $own == *"$flags"* ]]; then echo "$own"; else echo "${own:+$own }$flags"; fi
