#!/bin/bash
# Removes everything that demo.sh created on this host: guests, networks, processes and state. It keeps the image cache
# (~/.cache/mica) and the installed packages, and lists those packages.
set -euo pipefail
. "$(dirname "$(readlink -f "$0")")/demo-env.sh"
if [ "$(id -u)" -ne 0 ]; then echo "demo-down: must be run as root" >&2; exit 1; fi
if ! [ -e "$state" ] && ! [ -e "$run" ]; then
    "$root/deploy/dev/host-down.sh"
    report_packages
    exit 0
fi
if running "$state/mica.pid"; then
    pid=$(cat "$state/mica.pid")
    kill "$pid"
    for i in $(seq 300); do
        if ! running "$state/mica.pid"; then break; fi
        if [ "$i" -eq 300 ]; then echo "demo-down: mica did not stop within 30 seconds; killing it" >&2; kill -9 "$pid"; fi
        sleep 0.1
    done
fi
if ! [ -x "$mica" ]; then make -s -C "$root" build; fi
# The demo's guests can be found only while libvirtd runs.
"$root/deploy/dev/host-up.sh"
# A demo that never started has nothing on the host. Any resource with its name prefix belongs to another cloud.
if [ -e "$state/data/agent/host-id" ]; then "$mica" down "${dirs[@]}"; fi
# libvirt keeps the logs of deleted guests.
for dir in "$state"/data/instances/i-*; do rm -f "/var/log/libvirt/qemu/$prefix-${dir##*/}.log"; done
rm -rf --one-file-system "$state" "$run"
rm -f "$state.key"
"$root/deploy/dev/host-down.sh"
report_packages
