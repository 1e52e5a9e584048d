#!/bin/bash
# Prepares this host to run guests: kernel modules, sysctls, the group of /dev/kvm, virtlogd and libvirtd. It makes only the
# necessary changes, and records them under /run/mica-host so that host-down.sh can revert them. It is safe to run twice.
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin # su without a dash keeps the user's PATH
if [ "$(id -u)" -ne 0 ]; then echo "host-up: must be run as root" >&2; exit 1; fi
notes=/run/mica-host
mkdir -p "$notes"
exec 9> "$notes/lock"
flock 9

# modprobe may not find a module that is built into the kernel, so failures are ignored. mica doctor checks what actually
# works.
for m in tun bridge vxlan veth ip_set ip_set_hash_ip ip_set_hash_net xt_set nf_conntrack nf_nat ebtables arp_tables; do
    modprobe -q "$m" 2>/dev/null || true
done
# By default, br_netfilter sends the frames of the host's own bridges through its firewall. Mica needs that only in its namespaces.
if ! [ -d /proc/sys/net/bridge ] && modprobe -q br_netfilter 2>/dev/null; then
    for setting in /proc/sys/net/bridge/bridge-nf-call-*; do echo 0 > "$setting"; done
fi
if [ -e /proc/sys/net/ipv4/ip_forward ] && [ "$(cat /proc/sys/net/ipv4/ip_forward)" = 0 ]; then
    echo 1 > /proc/sys/net/ipv4/ip_forward
    echo 0 > "$notes/ip_forward"
fi

# libvirt probes QEMU's capabilities as QEMU's own user. If that user cannot open /dev/kvm, libvirt repeats the probe at
# every start of a guest, which takes about a minute.
if [ -c /dev/kvm ] && getent group kvm >/dev/null && [ "$(stat -c %G:%a /dev/kvm)" != kvm:660 ] && [ "$(stat -c %a /dev/kvm)" != 666 ]; then
    stat -c '%g %a' /dev/kvm > "$notes/kvm"
    chgrp kvm /dev/kvm
    chmod 660 /dev/kvm
fi

answers() { said=$(timeout 90 virsh -q -c qemu:///system version 2>&1); }

# daemon NAME starts a daemon unless this host already runs it, and records its PID. A daemon in another namespace, such as
# a lab's, has the same name but does not serve this host.
daemon() {
    local pid
    pid=$(cat "/run/$1.pid" 2>/dev/null || true)
    if [ -n "$pid" ] && [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = "$1" ] && [ "/proc/$pid/ns/mnt" -ef /proc/self/ns/mnt ]; then return; fi
    "$1" -d 9>&-
    for _ in $(seq 50); do
        if [ -s "/run/$1.pid" ] && [ "$(cat "/run/$1.pid")" != "$pid" ]; then cp "/run/$1.pid" "$notes/$1.pid"; return; fi
        sleep 0.1
    done
    echo "host-up: $1 failed to start; try: $1 -v" >&2
    exit 1
}

if ! answers; then
    if [ -d /run/systemd/system ]; then
        systemctl start virtlogd.socket libvirtd.socket libvirtd.service
    else
        daemon virtlogd
        daemon libvirtd
    fi
    for i in $(seq 100); do
        if answers; then break; fi
        if [ "$i" -eq 100 ]; then echo "host-up: libvirtd is not responding: $said" >&2; exit 1; fi
        sleep 0.2
    done
fi
