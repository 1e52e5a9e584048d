package scheduler

import (
	"fmt"
	"strings"
)

// Explanation summarizes why a request was placed or refused.
type Explanation struct {
	Hosts     int            // the number of hosts that were examined
	Fit       int            // the number of hosts with capacity for at least one boot, in any allowed zone
	Rejected  map[string]int // the number of unsuitable hosts, by reason
	Partial   bool           // other hosts may exist that were not examined
	NamedOnly bool           // only the hosts that the request names were examined
	Placeable int            // how many boots fit in the best zone, at most Request.Max
	Wanted    int            // Request.Min
	Strategy  Strategy
}

// These are the reasons for rejecting a host. Each follows a number of hosts in a message, as in "3 down".
const (
	hostDown            = "down"
	hostCordoned        = "cordoned or draining"
	hostAvoided         = "where the launch already failed"
	hostNotReady        = "not ready"
	hostFailing         = "with repeated launch failures"
	wrongZone           = "in other zones"
	hostNotAllowed      = "not suitable for the request"
	wrongArch           = "with a different architecture"
	noAccel             = "without the required acceleration"
	noProcessor         = "with a different processor than the hibernated guest"
	noCPULevel          = "with an older processor than the image needs"
	noFirmware          = "without the required UEFI firmware"
	noLAN               = "without the required LAN"
	noIPv6              = "without support for IPv6"
	noFeature           = "without support for hibernation, instance stores, CPU options, nested virtualization, hosted zones or mirroring"
	noCDDrives          = "without support for CD drives and compatible hardware"
	noKeptHardware      = "without support for SCSI disks, watchdogs and chosen identities"
	underMemoryPressure = "under memory pressure"
	tooManyDisks        = "unable to attach that many disks"
	allocatedHost       = "allocated as Dedicated Hosts"
	dedicatedToOthers   = "dedicated to other accounts"
	hostNotEmpty        = "not empty"
	excludedByGroup     = "excluded by the placement group"
	noCPUs              = "with fewer CPUs than the instance has vCPUs"
	noMemory            = "with insufficient memory"
	noVCPUs             = "with insufficient vCPUs"
	noDiskSpace         = "with insufficient disk space"
)

// reasonOrder is the order in which the reasons are reported.
var reasonOrder = []string{hostDown, hostCordoned, hostAvoided, hostNotReady, hostFailing, wrongZone, hostNotAllowed, wrongArch, noAccel, noProcessor, noCPULevel, noFirmware, noDevices, noLAN, noDedicated, noCDDrives, noKeptHardware, noIPv6, noFeature, tooManyDisks, allocatedHost, dedicatedToOthers, hostNotEmpty, excludedByGroup, underMemoryPressure, noCPUs, noMemory, noVCPUs, noCores, noHugePages, noNodeDevices, noDiskSpace}

// reject counts a host that was rejected for a reason.
func (e *Explanation) reject(why string) {
	if e.Rejected == nil {
		e.Rejected = map[string]int{}
	}
	e.Rejected[why]++
}

// TooFewCPUs reports whether every suitable host has fewer CPUs than the request has vCPUs, so that free capacity would
// not help.
func (e Explanation) TooFewCPUs() bool {
	return !e.Partial && e.Fit == 0 && e.Rejected[noCPUs] > 0 && e.Rejected[underMemoryPressure]+e.Rejected[noMemory]+e.Rejected[noVCPUs]+e.Rejected[noDiskSpace] == 0
}

// String describes the decision in one sentence, such as "3 of 8 hosts have capacity: 3 down, 2 with insufficient
// memory".
func (e Explanation) String() string {
	var b strings.Builder
	looked := ""
	if e.Partial {
		looked = " examined"
	} else if e.NamedOnly {
		looked = " suitable"
	}

	switch {
	case e.Hosts == 0 && e.NamedOnly:
		return "no suitable host"
	case e.Hosts == 0 && !e.Partial:
		return "there are no hosts"
	case e.Fit == 1:
		fmt.Fprintf(&b, "1 of %d%s hosts has capacity", e.Hosts, looked)
	default:
		fmt.Fprintf(&b, "%d of %d%s hosts have capacity", e.Fit, e.Hosts, looked)
	}

	sep := ": "
	for _, r := range reasonOrder {
		if n := e.Rejected[r]; n > 0 {
			fmt.Fprintf(&b, "%s%d %s", sep, n, r)
			sep = ", "
		}
	}

	if e.Fit > 0 && e.Placeable < e.Wanted {
		fmt.Fprintf(&b, "; capacity for only %d of %d instances in one zone", e.Placeable, e.Wanted)
	}
	return b.String()
}
