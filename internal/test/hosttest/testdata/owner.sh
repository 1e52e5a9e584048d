#!/bin/bash
# Makes the test's machine a host that is already in use. The argument is "ufw" or "firewalld"; the latter also gets Docker.
# All of it returns after a reboot.
#
#   10.77.0.0/24  the LAN, on NetworkManager's bridge br0. The host is .1, the router (namespace lan) is .2, the owner's libvirt
#                 guest is .3, and another machine on the bridge (namespace peer) is .4.
#   10.78.0.0/24  a private network behind the host (namespace private), which the LAN must not reach.
#
# The host and the namespaces serve HTTP on the ports 80 and 81.
set -euo pipefail
firewall=$1

mkdir -p /srv/www
echo hello > /srv/www/index.html
cat > /usr/local/sbin/neighbours <<'END'
#!/bin/sh -e
serve() { for port in 80 81; do "$@" busybox httpd -h /srv/www -p $port; done; }
machine() { # NAME ADDRESS
    ip netns add $1
    ip link add to-$1 up type veth peer name eth0 netns $1
    printf '%s\n' "addr add $2.$3/24 dev eth0" 'link set eth0 up' 'link set lo up' "route add default via $2.1" | ip -n $1 -batch -
    serve ip netns exec $1
}
serve
machine lan 10.77.0 2
machine peer 10.77.0 4
machine private 10.78.0 2
ip link set to-lan master br0
ip link set to-peer master br0
ip addr add 10.78.0.1/24 dev to-private
printf '%s\n' 'interface eth0' 'start 10.77.0.3' 'end 10.77.0.3' 'option subnet 255.255.255.0' 'lease_file /run/leases' > /run/udhcpd.conf
ip netns exec lan busybox udhcpd /run/udhcpd.conf
END
chmod +x /usr/local/sbin/neighbours
cat > /etc/systemd/system/neighbours.service <<'END'
[Unit]
After=NetworkManager.service
Before=libvirtd.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStartPre=/bin/sh -c 'until [ -d /sys/class/net/br0 ]; do sleep 1; done'
ExecStart=/usr/local/sbin/neighbours
[Install]
WantedBy=multi-user.target
END

# The test's SSH connection stays with systemd-networkd. NetworkManager has every other device, and the default route.
sed -i '/^Gateway=/d' /etc/systemd/network/50-uplink.network
ip route del default
printf '[keyfile]\nunmanaged-devices=interface-name:enp0s*\n' > /etc/NetworkManager/conf.d/test.conf
install -m 600 /dev/stdin /etc/NetworkManager/system-connections/br0.nmconnection <<'END'
[connection]
id=br0
type=bridge
interface-name=br0
[bridge]
stp=false
[ipv4]
method=manual
address1=10.77.0.1/24,10.77.0.2
[ipv6]
method=disabled
END

case $firewall in
ufw)
    ufw allow 22,80/tcp
    ufw --force enable
    services=ufw
    ;;
firewalld)
    cat > /etc/firewalld/zones/public.xml <<'END'
<zone><service name="ssh"/><port port="80" protocol="tcp"/><forward/></zone>
END
    echo '<zone target="ACCEPT"><interface name="to-private"/></zone>' > /etc/firewalld/zones/trusted.xml
    # Docker loads br_netfilter, so this owner has rules for the bridge, and uses them to close a port. The last rule leaves
    # the private network to firewalld's zones. Direct rules also make a reload flush iptables, with Mica's chains.
    cat > /etc/firewalld/direct.xml <<'END'
<direct>
  <rule ipv="ipv4" table="filter" chain="FORWARD" priority="0">-i br0 -o br0 -p tcp --dport 81 -j DROP</rule>
  <rule ipv="ipv4" table="filter" chain="FORWARD" priority="1">-i br0 -o br0 -j ACCEPT</rule>
  <rule ipv="ipv4" table="filter" chain="FORWARD" priority="1">-o to-private -j ACCEPT</rule>
  <rule ipv="ipv4" table="filter" chain="FORWARD" priority="1">-i to-private -j ACCEPT</rule>
</direct>
END
    # Under emulation, a reload can take longer than the 25 seconds that firewall-cmd waits for D-Bus. It has no option for that.
    client=/usr/lib/python3/dist-packages/dbus/connection.py
    sed -i 's/timeout=-1\.0/timeout=600/' $client
    grep -q timeout=600 $client
    services='firewalld docker'
    ;;
esac
systemctl enable --now $services NetworkManager neighbours

cp /mnt/tiny.qcow2 /var/lib/libvirt/images/own.qcow2
virsh define /dev/stdin <<'END'
<domain type="kvm">
  <name>own</name>
  <memory unit="MiB">256</memory>
  <os><type machine="q35">hvm</type></os>
  <features><acpi/></features>
  <cpu mode="host-passthrough"/>
  <devices>
    <disk type="file"><driver type="qcow2"/><source file="/var/lib/libvirt/images/own.qcow2"/><target dev="vda" bus="virtio"/></disk>
    <interface type="bridge"><source bridge="br0"/><model type="virtio"/><rom enabled="no"/></interface>
    <serial type="null"/>
    <controller type="usb" model="none"/>
    <memballoon model="none"/>
  </devices>
</domain>
END
virsh autostart own
virsh start own

if [ "$firewall" = firewalld ]; then
    tar -c /usr/bin/busybox /srv/www 2> /dev/null | docker import - web
    docker run --detach --name web --restart always --stop-signal KILL --publish 8081:80 web \
        /usr/bin/busybox sh -c 'httpd -h /srv/www -p 81; httpd -f -h /srv/www -p 80'
fi
