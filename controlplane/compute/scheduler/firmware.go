package scheduler

import "slices"

// lacks reports whether something that is wanted is not among what a host has.
func lacks(has, wanted []string) bool {
	return slices.ContainsFunc(wanted, func(f string) bool { return !slices.Contains(has, f) })
}

// NoFirmware reports whether a request was refused as the hosts that it could go to lack what
// its guests start by, and not for want of room.
func (e Explanation) NoFirmware() bool { return e.refusedFor(noFirmware) }

// refusedFor reports whether a reason ruled out hosts, and no suitable host was merely full.
func (e Explanation) refusedFor(reason string) bool {
	full := e.Rejected[noCPUs] + e.Rejected[noMemory] + e.Rejected[noVCPUs] + e.Rejected[noDisk] +
		e.Rejected[noCores] + e.Rejected[noHugePages] + e.Rejected[noNodeDevices] + e.Rejected[noPressure]
	return e.Fit == 0 && full == 0 && e.Rejected[reason] > 0
}

// NoCDDrives reports whether a request was refused because the hosts cannot provide CD drives or compatible hardware, and not
// for lack of capacity.
func (e Explanation) NoCDDrives() bool { return e.refusedFor(noCDDrives) }

// NoKeptHardware is NoCDDrives for model.FeatureKeptHardware.
func (e Explanation) NoKeptHardware() bool { return e.refusedFor(noKeptHardware) }
