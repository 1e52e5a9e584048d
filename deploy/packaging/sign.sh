#!/bin/bash
# Signs files of a release with a secret key of gpg.
#
#   deploy/packaging/sign.sh check KEY                    fails unless KEY names exactly one key that can sign
#   deploy/packaging/sign.sh detached|inline KEY IN OUT
set -euo pipefail
usage='usage: sign.sh check KEY, or sign.sh detached|inline KEY IN OUT'
mode=${1:?$usage}
key=${2:?$usage}

# Debian 13's apt refuses SHA-1.
sign() { gpg --yes --armor --digest-algo SHA512 --local-user "$key" "$@"; }

case $mode in
    check)
        count=$(gpg --batch --with-colons --list-secret-keys -- "$key" 2> /dev/null | grep -c '^sec:' || true)
        if [ "$count" -ne 1 ]; then
            echo "sign: KEY must name one secret key of gpg, but \"$key\" names $count; see gpg --list-secret-keys" >&2
            exit 1
        fi
        echo test | sign --detach-sign > /dev/null # it may have expired
        ;;
    detached) sign --output "${4:?$usage}" --detach-sign "${3:?$usage}" ;;
    inline) sign --output "${4:?$usage}" --clearsign "${3:?$usage}" ;;
    *) echo "$usage" >&2; exit 2 ;;
esac
