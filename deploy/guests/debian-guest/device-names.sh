#!/bin/sh
# Installs links from the device names of EC2's API, such as /dev/sdf and /dev/xvdf, to this guest's disks and their partitions.
# With systemd, the links follow every later change. Otherwise they are those of the present disks, until the next boot.
# An argument names the root of an image that is being built.
set -eu
root=${1:-}

bin=/usr/local/sbin
if ! { mkdir -p "$root$bin" && [ -w "$root$bin" ]; } 2> /dev/null; then # Flatcar's /usr is read-only
    bin=/opt/bin
    mkdir -p "$root$bin"
fi
program=$bin/mica-device-names

cat > "$root$program.new" <<'PROGRAM'
#!/bin/sh
# Links the device names of EC2's API to this guest's disks.
#
#   mica-device-names               ask the metadata service for the names of new disks, and have udev link them
#   mica-device-names links NAME    for udev: print the links of the kernel's device NAME
#   mica-device-names nodes         for udev: restore the kernel's own device nodes
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
service=169.254.169.254
known=/run/mica-device-names # a file for each disk, with its names

# The kernel may give a new SCSI disk a name that is already a link to another disk. The name then belongs to the kernel.
nodes() {
    for device in /sys/class/block/[sv]d*; do
        node=/dev/${device##*/}
        if [ -e "$device/dev" ] && { [ -L "$node" ] || [ ! -e "$node" ]; }; then
            IFS=: read -r major minor < "$device/dev"
            rm -f "$node"
            mknod -m 660 "$node" b "$major" "$minor"
        fi
    done
}

links() {
    disk=${1%%[0-9]*}
    partition=${1#"$disk"}
    [ -s "$known/$disk" ] || return 0

    read -r names < "$known/$disk"
    for name in $names; do
        case $name in
            *[0-9]) link=$name${partition:+p$partition} ;;
            *) link=$name$partition ;;
        esac
        if [ ! -e "/sys/class/block/${name%%[0-9]*}" ]; then printf '%s ' "$link"; fi
    done
}

serial() {
    if [ -e "/sys/block/$1/serial" ]; then
        cat "/sys/block/$1/serial"
    elif [ -e "/sys/block/$1/device/vpd_pg80" ]; then # SCSI and SATA: the serial number follows a header of four bytes
        tail -c +5 "/sys/block/$1/device/vpd_pg80" | tr -cd 'a-z0-9'
    fi
}

await_network() {
    # ifupdown starts after the local file systems are mounted, and these may be waiting for the links.
    if [ -d /run/systemd/system ] && [ -e /etc/network/interfaces ] &&
        grep -Eq '^/dev/(xvd|sd)' /etc/fstab && systemctl --quiet is-enabled networking.service; then
        systemctl --no-block --job-mode=ignore-dependencies start networking.service
    fi

    tries=600
    until { read -r _ && read -r _; } < /proc/net/route; do # a route follows the heading
        tries=$((tries - 1))
        [ "$tries" -gt 0 ] || return 1
        sleep 0.2
    done
}

# request METHOD PATH HEADER prints the body of an answer. Its status is 2 for a refusal, and 1 if another try may help.
request() {
    if command -v curl > /dev/null; then
        answer=$(curl -qsi --noproxy '*' -m 10 -X "$1" -H "$3" "http://$service/$2") || return 1
    else # BusyBox's wget cannot PUT, and its nc ends with its input
        answer=$({ printf '%s /%s HTTP/1.0\r\n%s\r\nContent-Length: 0\r\n\r\n' "$1" "$2" "$3"; sleep 2; } | nc "$service" 80) || return 1
    fi

    case ${answer#* } in
        200*) echo "$answer" | tr -d '\r' | sed '1,/^$/d' ;;
        403* | 404*) return 2 ;; # the service is disabled, or of an older release
        *) return 1 ;;
    esac
}

# Prints a line for each disk: its serial number and its names. The host's agent may be restarting.
fetch() {
    for pause in 0.2 0.5 1 2 4 8 16 30; do
        status=0
        token=$(request PUT latest/api/token 'X-aws-ec2-metadata-token-ttl-seconds: 60') &&
            request GET mica/devices "X-aws-ec2-metadata-token: $token" || status=$?
        case $status in
            0) return 0 ;;
            2) break ;;
        esac
        sleep "$pause"
    done
    echo "mica-device-names: the metadata service has not provided the device names" >&2
    return 1
}

link_without_udev() {
    for device in /sys/class/block/[sv]d*; do
        for link in $(links "${device##*/}"); do ln -sf "${device##*/}" "/dev/$link"; done
    done
    rm -r "$known" # nothing would remove the file of a detached disk
}

update() {
    # A template for fast launches has no network, and its copies have other volumes.
    if grep -qs mica-template /sys/class/dmi/id/product_serial; then return 0; fi

    new=
    for device in /sys/block/[sv]d*; do
        disk=${device##*/}
        if [ -e "$known/$disk" ]; then continue; fi
        number=$(serial "$disk") || continue
        case $number in vol* | ephemeral*) new="$new $disk=$number" ;; esac
    done
    [ -n "$new" ] || return 0

    await_network
    table=$(fetch)

    mkdir -p "$known"
    set --
    for entry in $new; do
        disk=${entry%=*}
        [ "$(serial "$disk")" = "${entry#*=}" ] || continue # it was detached meanwhile
        echo "$table" | sed -n "s/^${entry#*=} //p" > "$known/$disk.$$"
        mv "$known/$disk.$$" "$known/$disk"
        set -- "$@" "--sysname-match=$disk" "--sysname-match=${disk}[0-9]*"
    done

    if [ ! -d /run/systemd/system ]; then
        link_without_udev
    elif [ $# -gt 0 ]; then
        udevadm trigger --settle --action=change --subsystem-match=block "$@"
    fi
}

case ${1:-} in
    links) links "$2" ;;
    nodes) nodes ;;
    *) update ;;
esac
PROGRAM
chmod 755 "$root$program.new"
mv "$root$program.new" "$root$program"

if [ -z "$root" ] && [ ! -d /run/systemd/system ]; then exec "$program"; fi
units=$root/etc/systemd/system
mkdir -p "$root/etc/udev/rules.d" "$units/sysinit.target.wants"

# The number puts these rules before those that read the disk through its node.
cat > "$root/etc/udev/rules.d/55-mica-device-names.rules" <<RULES
# udev may not use the network, so a service asks for a new disk's names, and then repeats the disk's event.
SUBSYSTEM!="block", GOTO="mica_device_names_end"
KERNEL!="sd*|vd*", GOTO="mica_device_names_end"

ACTION=="add", PROGRAM=="$program nodes", ENV{MICA_NODES}="checked"
ACTION=="add", ENV{DEVTYPE}=="disk", TAG+="systemd", ENV{SYSTEMD_WANTS}+="mica-device-names@%k.service"
ACTION!="remove", PROGRAM=="$program links %k", RESULT=="?*", SYMLINK+="%c"
ACTION=="remove", ENV{DEVTYPE}=="disk", RUN+="/bin/rm -f /run/mica-device-names/%k"
# When udev removes a link, it also removes a node that has taken the link's place.
ACTION!="add", RUN+="$program nodes"

LABEL="mica_device_names_end"
RULES

cat > "$units/mica-device-names.service" <<UNIT
[Unit]
Description=Device names of the disks that are present at boot
DefaultDependencies=no
After=systemd-udev-trigger.service cloud-init-local.service network-pre.target
Before=cloud-init.service cloud-init-network.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=-$program
UNIT
ln -sf ../mica-device-names.service "$units/sysinit.target.wants/"

cat > "$units/mica-device-names@.service" <<UNIT
[Unit]
Description=Device names of the disk %I
DefaultDependencies=no
After=mica-device-names.service

[Service]
Type=oneshot
ExecStart=-$program
UNIT

if [ -z "$root" ]; then
    udevadm control --reload
    "$program"
fi
