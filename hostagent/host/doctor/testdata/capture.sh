#!/bin/sh
# Prints a fixture for doctor's tests: what this machine's programs and kernel tell doctor. Run it as root.
#
#   capture.sh > NAME.txt           this machine
#   capture.sh faults > faults.txt  faults, each provoked in a private namespace
#   capture.sh docker > docker.txt  run it in a network namespace in which dockerd runs
export LC_ALL=C

# as NAME SCRIPT prints the output and exit status of SCRIPT under the heading NAME.
as() {
    out=$(sh -c "$2" 2>&1 < /dev/null)
    printf '== %s $ %s\n%s\n' $? "$1" "$out"
}
run() { as "$*" "$*"; }

case ${1:-host} in
host)
    run qemu-system-x86_64 --version
    run qemu-img --version
    run virsh -c qemu:///system version --daemon
    run virsh -c qemu:///system capabilities
    run iptables --version
    as "iptables -w -S FORWARD" "unshare --net iptables -w -S FORWARD"
    run systemctl is-enabled libvirt-guests.service
    run systemctl show -p Before mica.service
    as "systemctl show -p Before, of a unit that does not exist" "systemctl show -p Before no-such-unit.service"
    as "cat /etc/passwd" "grep -E '^(root|nobody|libvirt-qemu):' /etc/passwd"
    as "cat /etc/group" "grep -E '^(root|nogroup|kvm|libvirt|libvirt-qemu):' /etc/group"
    run cat /sys/module/apparmor/parameters/enabled
    ;;
faults)
    as "no libvirtd" "unshare --mount sh -c 'mount -t tmpfs none /run && virsh -c qemu:///system version --daemon'"
    as "no kernel module" "unshare --net ip link add x0 type no-such-module"
    as "no forwarding" "unshare --net sh -c 'echo 0 > /proc/sys/net/ipv4/ip_forward; cat /proc/sys/net/ipv4/ip_forward'"
    as "legacy tables" "unshare --net sh -ec 'iptables-legacy -S > /dev/null; iptables-legacy -t nat -S > /dev/null
        cat /proc/net/ip_tables_names'"
    as "routes" "unshare --net sh -ec '
        for link in eth0 wg0 mica-1; do ip link add \$link up type bridge; done
        ip address add 192.168.0.2/16 dev eth0
        ip route add default via 192.168.0.1
        ip route add 100.127.0.0/16 dev wg0
        ip route add unreachable 110.0.1.0/24
        ip route add 110.0.0.0/16 dev mica-1
        cat /proc/net/route'"
    ;;
docker)
    run dockerd --version
    run iptables -w -S FORWARD
    as "with Mica's chain" "iptables -N MICA-FORWARD && iptables -I FORWARD -j MICA-FORWARD && iptables -w -S FORWARD
        iptables -D FORWARD -j MICA-FORWARD && iptables -X MICA-FORWARD"
    ;;
esac
