#!/bin/bash
# Installs OpenTofu and the AWS provider for the tests, unless this machine has Terraform or OpenTofu and the provider.
#
#   deploy/dev/install-terraform.sh [-n]      -n: install nothing
#
# It prints two lines: the program and the provider. Debian packages neither, so they come from conda-forge and go into
# $MICA_CACHE or ~/.cache/mica. MICA_TERRAFORM_MIRROR names another folder in which to look for the provider.
set -euo pipefail
prefix=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}/opentofu

found() {
    local program provider
    program=$(PATH=$prefix/bin:$PATH command -v tofu terraform | head -n 1) || true
    provider=$(find ${MICA_TERRAFORM_MIRROR:+"$MICA_TERRAFORM_MIRROR"} "$prefix" /opt /usr/share/terraform /usr/local/share/terraform \
        /var/lib "$HOME/.terraform.d" -maxdepth 9 -type f -name 'terraform-provider-aws_v*' -print -quit 2> /dev/null) || true
    [ -n "$program" ] && [ -n "$provider" ] && printf '%s\n' "$program" "$provider"
}

if found; then exit 0; fi
if [ "${1:-}" = -n ]; then echo "install-terraform: Terraform or OpenTofu, or the AWS provider, is missing" >&2; exit 1; fi
conda=$(command -v micromamba mamba conda | head -n 1) || true
if [ -z "$conda" ]; then
    echo "install-terraform: install micromamba or conda first, or install OpenTofu and set MICA_TERRAFORM_MIRROR to a directory with the AWS provider" >&2
    exit 1
fi
echo "install-terraform: installing OpenTofu and the AWS provider into $prefix" >&2
"$conda" create -y -q -p "$prefix" --override-channels -c conda-forge opentofu=1.11 terraform-provider-aws=5.100 >&2
found || { echo "install-terraform: the programs are missing from $prefix after the installation" >&2; exit 1; }
