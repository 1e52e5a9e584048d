package doctor

import (
	"context"
	"regexp"
	"strings"
)

// arrayState matches an array in /proc/mdstat, with its members' states. An underscore stands for a missing member.
var arrayState = regexp.MustCompile(`(?m)^(md\S+) : .*\n.*\[([U_]+)\]`)

// raid reports the arrays of Linux's software RAID that have lost a disk, such as the installer's mirror.
func (h *host) raid(context.Context, Config) Check {
	return raidCheck(h.read("/proc/mdstat"))
}

func raidCheck(mdstat string) Check {
	var whole, degraded []string
	for _, array := range arrayState.FindAllStringSubmatch(mdstat, -1) {
		if strings.Contains(array[2], "_") {
			degraded = append(degraded, array[1])
		} else {
			whole = append(whole, array[1])
		}
	}

	c := Check{Name: "RAID", Status: Pass, Detail: "no software RAID"}
	switch {
	case len(degraded) > 0 && strings.Contains(mdstat, "recovery"):
		c.Status, c.Detail = Warn, "still being rebuilt or missing a disk: "+strings.Join(degraded, ", ")
		c.Fix = "wait for the rebuild, whose progress is in /proc/mdstat"
	case len(degraded) > 0:
		c.Status, c.Detail = Warn, "missing a disk, so one more failure may lose the data: "+strings.Join(degraded, ", ")
		c.Fix = "replace the disk, as the manual's page on the installer describes"
	case len(whole) > 0:
		c.Detail = "all disks present: " + strings.Join(whole, ", ")
	}
	return c
}
