#!/bin/bash
# Prints the version of a Debian package for a version that deploy/packaging/version.sh has printed.
set -euo pipefail
version=${1:?usage: deb-version.sh VERSION}

# A Debian version starts with a digit, and has a dash only before its revision.
version=${version#v}
case $version in [0-9]*.*) ;; *) version=0.0+$version ;; esac
echo "${version//-/+}"
