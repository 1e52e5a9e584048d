#!/bin/bash
# Installs the Session Manager plugin of the AWS CLI for the tests of sessions, unless this machine has it.
#
#   deploy/dev/install-session-plugin.sh [-n]      -n: install nothing
#
# It prints the program's path. Debian does not package it, so it comes from conda-forge and goes into $MICA_CACHE or
# ~/.cache/mica.
set -euo pipefail
prefix=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}/session-plugin

found() { PATH=$prefix/bin:$PATH command -v session-manager-plugin; }

if found; then exit 0; fi
if [ "${1:-}" = -n ]; then echo "install-session-plugin: session-manager-plugin is missing" >&2; exit 1; fi
conda=$(command -v micromamba mamba conda | head -n 1) || true
if [ -z "$conda" ]; then
    echo "install-session-plugin: install micromamba or conda first, or put session-manager-plugin on the PATH" >&2
    exit 1
fi
echo "install-session-plugin: installing session-manager-plugin into $prefix" >&2
"$conda" create -y -q -p "$prefix" --override-channels -c conda-forge aws-session-manager-plugin >&2
found || { echo "install-session-plugin: session-manager-plugin is missing from $prefix after the installation" >&2; exit 1; }
