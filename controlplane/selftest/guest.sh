#!/bin/sh
# The guest's part of mica self-test. It arrives as user data, so it needs nothing of the image but BusyBox and the drivers.
#
# Without arguments, it installs itself. The server then types on the serial console:
#
#   self-test TAG COMMAND [ARGUMENT...]
#
# The answer is one line: "MICA-TEST TAG ok TEXT ." or "MICA-TEST TAG fail TEXT .". A command runs once for each tag. If the server
# repeats it, for example after a change of leader, it gets the same answer again.

fail() { echo "$*"; exit 1; }
checksum() { md5sum | cut -d' ' -f1; }
drop_caches() { sync; echo 3 > /proc/sys/vm/drop_caches; }

# now prints the uptime in hundredths of a second.
now() { awk '{ printf "%d\n", $1 * 100 }' /proc/uptime; }

# retry TIMES COMMAND...: repeats a command each second until it succeeds.
retry() {
    left=$1
    shift
    until "$@"; do
        left=$((left - 1))
        [ "$left" -gt 0 ] || return 1
        sleep 1
    done
}

# The instance's ID from the metadata service. The instance requires IMDSv2, and init has stored a token.
do_identity() {
    retry 20 timeout 10 wget -q -O - --header "X-aws-ec2-metadata-token: $(cat /run/imds-token)" \
        http://169.254.169.254/latest/meta-data/instance-id 2> /dev/null || fail "the metadata service does not answer"
}

do_uefi() {
    [ -d /sys/firmware/efi ] || fail "the guest did not boot with UEFI"
    for module in $(cat /modules/firmware); do insmod "/modules/$module.ko" 2> /dev/null; done
    [ -c /dev/tpm0 ] || fail "the guest has no TPM"

    # TPM2_GetRandom for 8 bytes. The response has a tag, a length of 20, the code 0, and the number of bytes.
    exec 3<> /dev/tpm0
    printf '\200\001\000\000\000\014\000\000\001\173\000\010' >&3
    response=$(dd bs=64 count=1 status=none <&3 | xxd -p)
    case $response in
        800100000014000000000008*) ;;
        *) fail "the TPM's response to GetRandom is '$response'" ;;
    esac
}

# Init's echo server listens on port 7.
echoes() { [ "$({ echo hello; sleep 2; } | timeout 5 nc "$1" 7 2> /dev/null)" = hello ]; }
do_connect() { retry 20 echoes "$1" || fail "no connection to port 7"; }
do_blocked() { ! retry 2 echoes "$1" || fail "a connection to port 7 was accepted, although no rule allows it"; }

pings() { ping -c 1 -W 2 -s "$(($2 - 28))" "$1" > /dev/null 2>&1; }

# Prints the guest's MTU, and the size of the largest packet that reaches an address and comes back. 0 means none.
do_packets() {
    mtu=$(cat /sys/class/net/eth0/mtu)
    passes=68
    lost=$mtu
    if ! retry 15 pings "$1" $passes; then echo "$mtu 0"; return; fi
    if retry 5 pings "$1" "$mtu"; then echo "$mtu $mtu"; return; fi
    while [ $((lost - passes)) -gt 1 ]; do
        size=$(((passes + lost) / 2))
        if pings "$1" $size; then passes=$size; else lost=$size; fi
    done
    echo "$mtu $passes"
}

# Puts random data into the memory and onto the root volume, and offers it on init's web server.
do_remember() {
    head -c 1048576 /dev/urandom > /www/data
    cp /www/data /disk/data || fail "cannot write to the root volume"
    sync
    checksum < /www/data
}

do_recall() {
    [ -e /www/data ] || fail "the guest has lost its memory, and has booted again"
    drop_caches
    cmp -s /www/data /disk/data || fail "the data on the root volume has changed"
    checksum < /www/data
}

download() { timeout 60 wget -q -O /run/download "http://$1/data" 2> /dev/null; }
do_download() {
    retry 3 download "$1" || fail "a download over TCP has failed"
    checksum < /run/download
}

# has_disk sets $disk to the device of a volume. Its serial number is the ID without the hyphen.
has_disk() {
    for device in /sys/block/vd*; do
        disk=/dev/${device##*/}
        [ "$(cat "$device/serial" 2> /dev/null)" = "vol${1#vol-}" ] && [ -b "$disk" ] && return
    done
    return 1
}
find_disk() { retry 120 has_disk "$1" || fail "the volume has not appeared in the guest"; }

do_write() {
    find_disk "$1"
    head -c 4194304 /dev/urandom > /run/written
    dd if=/run/written of="$disk" bs=1M conv=fsync status=none || fail "cannot write to the volume"
    checksum < /run/written
}

do_read() {
    find_disk "$1"
    dd if="$disk" of=/run/read bs=1M count=4 iflag=direct status=none || fail "cannot read the volume"
    checksum < /run/read
}

# timed LIMIT COMMAND...: repeats a command for two seconds, but at most LIMIT times. The command can read $round.
# It prints the number of rounds and the hundredths of a second that they took.
timed() {
    limit=$1
    shift
    round=0
    began=$(now)
    while [ $round -lt "$limit" ] && [ $(($(now) - began)) -lt 200 ]; do
        "$@" || return 1
        round=$((round + 1))
    done
    echo "$round $(($(now) - began))"
}

# A round moves 32 MiB, or flushes 50 times. figures.go has the same numbers.
write_round() { dd if=/run/pattern of="$disk" bs=1M seek=$((round * 32)) oflag=direct conv=fsync status=none; }
read_round() { dd if="$disk" of=/dev/null bs=1M skip=$((round * 32)) count=32 iflag=direct status=none; }
fsync_round() { dd if=/run/pattern of=/disk/flushed bs=4k count=50 conv=notrunc status=none; }
download_round() { wget -q -O /dev/null "http://$1/zeros"; }

do_measure_disk() {
    find_disk "$1"
    head -c 33554432 /dev/urandom > /run/pattern
    writing=$(timed 16 write_round) || fail "cannot write to the volume"
    reading=$(timed "${writing% *}" read_round) || fail "cannot read the volume"

    # The file exists already, so each write costs one flush and no change of the file system.
    fsync_round && mount -o remount,sync /disk || fail "cannot write to the root volume"
    flushing=$(timed 1000 fsync_round) || fail "cannot write to the root volume"
    mount -o remount,async /disk
    rm /run/pattern
    echo "$writing $reading $flushing"
}

do_measure_network() { timed 1000 download_round "$1" || fail "a download over TCP has failed"; }

if [ $# -eq 0 ]; then
    cp "$0" /bin/self-test
    chmod +x /bin/self-test
    truncate -s 32M /www/zeros
    echo "MICA-TEST user-data ok ."
    exit
fi

tag=$1
command=$2
shift 2
if mkdir "/run/test-$tag" 2> /dev/null; then
    {
        if text=$("do_$command" "$@" 2>&1); then status=ok; else status=fail; fi
        # The first line break separates the answer from the shell's prompt.
        printf '\nMICA-TEST %s %s %s .\n' "$tag" "$status" "$(echo "$text" | tr '\n' ' ')" | tee "/run/test-$tag/answer"
    } < /dev/null &
else
    cat "/run/test-$tag/answer" 2> /dev/null
fi
