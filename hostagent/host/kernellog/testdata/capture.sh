#!/bin/sh
# Provokes a denial and a disk error, and prints them as the kernel's buffer and the journal have them. The .txt and .json
# files are its output on the Debian 13 host of internal/test/hosttest. Run it as root on such a throw-away machine.
set -e
case $1 in
    provoke)
        systemctl stop systemd-journald.service
        systemctl start systemd-journald-audit.socket
        systemctl start systemd-journald.service
        profile=libvirt-ec2a1b2c-0000-8000-8000-000000000001
        echo "profile $profile { /usr/** mr, /etc/ld.so.cache r, }" | apparmor_parser --replace --skip-cache
        ! aa-exec -p $profile cat /etc/hostname
        modprobe scsi_debug opts=2 # fails to read sector 4660
        udevadm settle
        ! dd if="/dev/$(ls /sys/bus/pseudo/drivers/scsi_debug/*/host*/target*/*/block)" of=/dev/null skip=4660 count=1 iflag=direct
        ;;
    buffer) dd if=/dev/kmsg iflag=nonblock bs=16k 2> /dev/null | grep -E 'ec2a1b2c|error, dev|Sense' ;;
    journal)
        journalctl --quiet --all --output=json --output-fields=MESSAGE,_SOURCE_REALTIME_TIMESTAMP,_SOURCE_MONOTONIC_TIMESTAMP \
            _TRANSPORT=kernel + _AUDIT_TYPE=1400 | grep -E 'ec2a1b2c|error, dev|Sense'
        ;;
esac
