package scheduler

import "slices"

// lacks reports whether any element of wanted is missing from has.
func lacks(has, wanted []string) bool {
	return slices.ContainsFunc(wanted, func(f string) bool { return !slices.Contains(has, f) })
}

// NoFirmware reports whether a request was refused because the hosts lack the required firmware, such as UEFI, and not
// for lack of capacity.
func (e Explanation) NoFirmware() bool { return e.refusedFor(noFirmware) }

// refusedFor reports whether a request was refused for the given reason, and not for lack of capacity: at least one
// host was rejected for that reason, and no host was rejected for being full.
func (e Explanation) refusedFor(reason string) bool {
	full := e.Rejected[noCPUs] + e.Rejected[noMemory] + e.Rejected[noVCPUs] + e.Rejected[noDiskSpace] +
		e.Rejected[noCores] + e.Rejected[noHugePages] + e.Rejected[noNodeDevices] + e.Rejected[underMemoryPressure]
	return e.Fit == 0 && full == 0 && e.Rejected[reason] > 0
}

// NoCDDrives reports whether a request was refused because the hosts cannot provide CD drives or compatible hardware,
// and not for lack of capacity.
func (e Explanation) NoCDDrives() bool { return e.refusedFor(noCDDrives) }

// NoKeptHardware reports whether a request was refused because the hosts cannot provide SCSI disks, watchdogs or a
// chosen machine identity, and not for lack of capacity.
func (e Explanation) NoKeptHardware() bool { return e.refusedFor(noKeptHardware) }
