package labtest

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/lifetime"
)

// firmwareShell is user data for a shell that can use the UEFI variables and the TPM.
const firmwareShell = `#!/bin/sh
if [ -d /sys/firmware/efi ]; then
    for m in $(cat /modules/firmware); do insmod /modules/$m.ko; done
    mount -t efivarfs efivarfs ` + variables + `
fi
echo $(wget -q -O - --header "X-aws-ec2-metadata-token: $(cat /run/imds-token)" http://169.254.169.254/latest/meta-data/instance-id) > /run/id
nc -ll -p 2323 -e /bin/sh &
`

const (
	variables = "/sys/firmware/efi/efivars"
	// readEndorsementKey is the command TPM2_ReadPublic for the handle 0x81010001.
	readEndorsementKey = `\200\001\000\000\000\016\000\000\001\163\201\001\000\001`
)

// noteAddresses remembers where guests are, so that they can be reached while the servers are off.
func (w *labWorld) noteAddresses(described []byte) {
	var out gen.DescribeInstancesResult
	w.must(client.Decode(gen.Service, "DescribeInstances", nil, described, &out))
	for _, i := range harness.Instances(&out) {
		w.addresses.Store(i.ID, i.Public)
	}
}

// inGuest runs a command in an instance's guest, and returns the lines that it prints.
func (w *labWorld) inGuest(instance, command string) ([]string, error) {
	address, _ := w.addresses.Load(instance)
	if address == nil || address == "" {
		return nil, errors.New("it has no address")
	}
	probe, err := net.DialTimeout("tcp", fmt.Sprint(address, ":7"), 4*time.Second)
	if err != nil {
		return nil, err
	}
	probe.Close()

	out, err := guest{Address: address.(string)}.sh("set -e; cat /run/id; " + command + "; echo done")
	lines := strings.Split(out, "\n")
	if err != nil || lines[0] != instance || lines[len(lines)-1] != "done" {
		return nil, fmt.Errorf("the guest printed %q (%v)", out, err)
	}
	return lines[1 : len(lines)-1], nil
}

// findDisk is a command that sets $disk to the name of a volume. A disk that was just attached may take a moment to appear.
func findDisk(volume string) string {
	return `for n in $(seq 50); do disk=$(grep -l ` + boot.Serial(volume) + ` /sys/block/*/serial | cut -d/ -f4); [ -z "$disk" ] || break; usleep 200000; done`
}

// blockOf is the number of a slot's 4 KiB block. It lies behind the partitions of the image.
func blockOf(slot int) int { return (900 + 4*slot) << 8 }

// Write implements lifetime.Guests.
func (w *labWorld) Write(instance, volume string, slot int, text string) error {
	_, err := w.inGuest(instance, fmt.Sprintf("%s; printf '%s' | dd of=/dev/$disk bs=4096 seek=%d conv=sync,fsync 2>/dev/null", findDisk(volume), text, blockOf(slot)))
	return err
}

// Read implements lifetime.Guests. A guest whose root volume lacks its image would not have booted.
func (w *labWorld) Read(instance, volume string, _ bool) (content lifetime.Content, sizeGiB int, err error) {
	command := findDisk(volume) + "; cat /sys/block/$disk/size"
	for slot := range content {
		command += fmt.Sprintf(`; dd if=/dev/$disk of=/run/slot bs=4096 skip=%d count=1 iflag=direct 2>/dev/null; tr -d '\000' < /run/slot; echo`, blockOf(slot))
	}
	lines, err := w.inGuest(instance, command)
	if err != nil {
		return content, 0, err
	}
	copy(content[:], lines[1:])
	sectors, err := strconv.Atoi(lines[0])
	return content, sectors >> 21, err
}

// SetVariable implements lifetime.Guests. Linux makes a variable immutable, so each value gets a new one, and the last counts.
func (w *labWorld) SetVariable(instance, value string) error {
	w.variables++
	name := fmt.Sprintf("%s/Lifetime%05d-6d696361-0000-4000-8000-000000000001", variables, w.variables)
	_, err := w.inGuest(instance, fmt.Sprintf(`printf '\007\000\000\000%s' > /run/value; cat /run/value > %s`, value, name))
	return err
}

// Firmware implements lifetime.Guests.
func (w *labWorld) Firmware(instance string) (lifetime.Firmware, error) {
	lines, err := w.inGuest(instance, `cat /proc/sys/kernel/random/boot_id; if [ -d `+variables+` ]; then `+
		`exec 3<>/dev/tpm0; printf '`+readEndorsementKey+`' > /run/ask; cat /run/ask >&3; dd bs=4096 count=1 of=/run/key <&3 2>/dev/null; exec 3>&-; `+
		`[ $(wc -c < /run/key) -gt 256 ]; md5sum < /run/key; `+
		`for v in $(ls `+variables+`/Lifetime* 2>/dev/null | tail -1); do cat $v | tail -c +5; done; echo; fi`)
	if err != nil {
		return lifetime.Firmware{}, err
	}
	lines = append(lines, "", "")
	return lifetime.Firmware{Memory: lines[0], TPM: lines[1], Variable: lines[2]}, nil
}
