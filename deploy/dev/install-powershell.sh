#!/bin/bash
# Installs PowerShell for the test of the Windows password script, unless this machine has it.
#
#   deploy/dev/install-powershell.sh [-n]      -n: install nothing
#
# It prints the program's path. Debian does not package it, so it comes from conda-forge and goes into $MICA_CACHE or
# ~/.cache/mica.
set -euo pipefail
prefix=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}/powershell

found() { PATH=$prefix/bin:$PATH command -v pwsh; }

if found; then exit 0; fi
if [ "${1:-}" = -n ]; then echo "install-powershell: PowerShell is missing" >&2; exit 1; fi
conda=$(command -v micromamba mamba conda | head -n 1) || true
if [ -z "$conda" ]; then
    echo "install-powershell: install micromamba or conda first, or put pwsh on the PATH" >&2
    exit 1
fi
echo "install-powershell: installing PowerShell into $prefix" >&2
"$conda" create -y -q -p "$prefix" --override-channels -c conda-forge powershell=7 >&2
found || { echo "install-powershell: pwsh is missing from $prefix after the installation" >&2; exit 1; }
