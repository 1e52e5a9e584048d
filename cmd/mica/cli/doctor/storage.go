package doctor

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// poolChecks reports pools that are unavailable or nearly full. It skips hosts that are down, whose reports are outdated.
func poolChecks(all []adminapi.HostView) []doctor.Check {
	var unavailable, full []string
	for _, h := range all {
		for _, p := range h.AllPools() {
			if h.Up && p.Problem != "" {
				unavailable = append(unavailable, h.Name+": "+p.Problem)
			} else if slices.Contains(h.FullPools, p.Name) {
				full = append(full, fmt.Sprintf("the pool %s on %s has %.1f of %.1f GiB free",
					p.Name, h.Name, float64(p.FreeMiB)/1024, float64(p.DiskMiB)/1024))
			}
		}
	}

	checks := slices.Concat(
		verdict("pools", "all pools are available", unavailable,
			"mount the pool's disk for writing; if the disk has failed, run `mica storage remove HOST POOL --lost`"),
		verdict("pool space", "no pool is nearly full", full,
			"guests pause when their pool is full; free up space, trim volumes, or run `mica volume move VOLUME --pool POOL`"))
	if len(unavailable) > 0 {
		checks[0].Status = doctor.Fail
	}
	return checks
}

// driveChecks returns a check for each drive with symptoms, or else a summary. Simulated hosts have no drives.
func driveChecks(all []adminapi.HostView) (checks []doctor.Check) {
	count := map[string]int{}
	for _, h := range all {
		for _, d := range h.Drives {
			count[d.Health]++
			if d.Health != model.DriveFailing && d.Health != model.DriveWarning {
				continue
			}

			detail := fmt.Sprintf("%s on %s (%s): %s", d.Device, h.Name, strings.TrimSpace(d.Model+" "+d.Serial), d.Detail)
			c := warning("drives", cli.Printable(detail), "check your backups, and run `smartctl -x "+d.Device+"` on that host for details")
			if d.Health == model.DriveFailing {
				c.Status, c.Fix = doctor.Fail, "move the data off the drive and replace it; see docs/how-to/pools.md"
			}
			checks = append(checks, c)
		}
	}
	if len(checks) > 0 || len(count) == 0 {
		return checks
	}

	summary := fmt.Sprintf("SMART health: %d ok, %d unknown", count[model.DriveOK], count[model.DriveUnknown])
	return verdict("drives", summary+cli.Either(count[model.DriveUnknown] > 0, "; `mica storage list` says why", ""), nil, "")
}
