package kernellog

import (
	"regexp"
	"strings"
)

// faults are the kernel's messages about failing hardware. The group of each pattern is the event's subject.
var faults = []struct {
	kind    Kind
	pattern *regexp.Regexp
}{
	// The block layer reports each failed request. "Operation not supported" and "critical target" are also a disk's
	// responses to an optional command, such as a discard, so only reads, writes and flushes count for the latter.
	{IOError, regexp.MustCompile(`(?:I/O|timeout|critical (?:medium|nexus|space allocation)|protection|device offline) error, dev ([^\s,]+), sector`)},
	{IOError, regexp.MustCompile(`critical target error, dev ([^\s,]+), sector \d+ op 0x[012]:`)},
	{IOError, regexp.MustCompile(`^Buffer I/O error on dev(?:ice)? ([^\s,]+)`)},
	{IOError, regexp.MustCompile(`^nvme (nvme\d+): (?:controller is down|I/O .* timeout, (?:reset|disable) controller)`)},

	// File systems also report data that a disk returned without an error.
	{IOError, regexp.MustCompile(`^(?:EXT4-fs error|BTRFS (?:error|critical)) \(device ([^\s):]+)`)},
	{IOError, regexp.MustCompile(`^XFS \(([^\s)]+)\): .*(?:I/O [Ee]rror|[Cc]orruption)`)},

	// Intel's drivers notice a hang themselves. e1000e says "Hardware", and the others say "Tx".
	{HungNIC, regexp.MustCompile(`(\S+): Detected (?:Hardware|Tx) Unit Hang`)},

	// The network stack's watchdog works for all drivers. Newer kernels name the interface first.
	{HungNIC, regexp.MustCompile(`(\S+): NETDEV WATCHDOG: CPU`)},
	{HungNIC, regexp.MustCompile(`NETDEV WATCHDOG: (\S+) \(\S*\): transmit`)},
}

// notADisk matches the block devices whose errors say nothing about the host's disks: an empty floppy or CD drive, and devices
// that a program has detached. An error below a loop device is also reported for the disk that holds its file.
var notADisk = regexp.MustCompile(`^(fd|sr|nbd|loop)\d`)

func hardwareFault(r record) (Event, bool) {
	line, _, _ := strings.Cut(r.text, "\n")

	for _, fault := range faults {
		m := fault.pattern.FindStringSubmatch(line)
		if m == nil || (fault.kind == IOError && notADisk.MatchString(m[1])) {
			continue
		}
		return Event{Time: r.time, Kind: fault.kind, Subject: m[1], Line: line}, true
	}
	return Event{}, false
}
