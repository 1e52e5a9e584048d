package doctor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	clustercli "github.com/micacloud/mica/cmd/mica/cli/cluster"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// clockCheck compares the clocks of a cluster's servers.
func clockCheck(o cluster.Overview) []doctor.Check {
	return verdict("servers' clocks", "synchronized", clustercli.WrongClocks(&o), clustercli.SetClock)
}

// certificateChecks reports on the certificates that the running server uses, or else on the files that the settings
// name.
func certificateChecks(cmd *cobra.Command, cfg *settings.Config) []doctor.Check {
	if checks, err := ask[[]doctor.Check](cmd, slow, adminapi.PathCertificateChecks); err == nil {
		return checks
	}
	return daemon.CertificateChecks(cfg)
}

// backupsCheck reports nothing before `mica backup on`.
func backupsCheck(s backup.Status) []doctor.Check {
	checks := verdict("backups", "no problems at "+s.Place, s.Problems,
		"run `mica backup list` for details, fix the cause, then run `mica backup now`")
	if len(s.Problems) > 0 {
		checks[0].Status = doctor.Fail
	}
	return cli.Either(s.Enabled, checks, nil)
}

// permissionChecks returns a warning for each resource or policy whose permissions do not work as its owner expects.
func permissionChecks(findings []kit.Finding) []doctor.Check {
	if len(findings) == 0 {
		return verdict("permissions", "no problems in alarms, groups, fleets or policies", nil, "")
	}

	// Accounts choose the names in these texts, so control characters must not reach the terminal.
	harmless := func(r rune) rune { return cli.Either(unicode.IsControl(r), ' ', r) }
	return cli.Map(findings, func(f kit.Finding) doctor.Check {
		return warning(cmp.Or(f.Topic, "permissions"), strings.Map(harmless, f.Resource+": "+f.Problem), "")
	})
}

func hostsCheck(all []adminapi.HostView) []doctor.Check {
	var bad []string
	advice := "stop or migrate guests of that host, or end other programs on it; it takes guests again once it has enough memory"
	for _, h := range all {
		if h.Trouble == "" {
			continue
		}
		bad = append(bad, fmt.Sprintf("%s (%s): %s", h.Name, h.ID, h.Trouble))
		if h.MemoryPressure == "" || h.Unready != "" {
			advice = "fix the reported problem, then run `mica host uncordon HOST`; run `mica doctor` on that host for details"
		}
	}
	return verdict("launches on hosts", "no host is excluded from launches", bad, advice)
}

// swapChecks warns of the swap of hosts whose memory ratio is above 1.
func swapChecks(all []adminapi.HostView) (checks []doctor.Check) {
	for _, h := range all {
		for _, text := range h.SwapWarnings {
			finding, advice, _ := strings.Cut(text, "; ")
			checks = append(checks, warning("swap", h.Name+": "+finding, advice))
		}
	}
	return checks
}

// inventoryCheck warns of devices in the inventory that their hosts cannot provide. A cloud without devices has no such
// check.
func inventoryCheck(all []adminapi.DeviceView) []doctor.Check {
	var bad []string
	for _, d := range all {
		if d.Reason != "" {
			bad = append(bad, fmt.Sprintf("%s of %s (%s): %s", d.ID, d.HostName, d.Class, d.Reason))
		} else if d.State == adminapi.DeviceReleasing {
			bad = append(bad, fmt.Sprintf("%s of %s (%s): the host has not confirmed that %s is gone",
				d.ID, d.HostName, d.Class, d.Instance))
		}
	}
	return cli.Either(len(all) == 0, nil, verdict("device inventory", "hosts have all devices that were added", bad,
		"reconnect the device or its host, or run `mica host device rm HOST DEVICE`"))
}

func cpuModelCheck(groups []cpumodel.Group) []doctor.Check {
	var choices, warnings []string
	for _, g := range groups {
		choices = append(choices, fmt.Sprintf("%s (%s, %s): %s", g.Zone, g.Vendor, g.Accel, host.CPUModelText(g.Model)))
		for _, n := range g.Notes {
			if n.Warning {
				warnings = append(warnings, g.Zone+": "+n.Text)
			}
		}
	}
	if len(warnings) == 0 {
		return cli.Either(len(groups) == 0, nil, verdict("CPU models", strings.Join(choices, "; "), nil, ""))
	}
	return []doctor.Check{warning("CPU models", strings.Join(warnings, " "), "move such hosts to another zone, "+
		"or choose a model with `mica host cpu-model set ZONE MODEL`; `current` accepts a common model as it is")}
}

// rebalancingCheck reports nothing while rebalancing is off.
func rebalancingCheck(cmd *cobra.Command) []doctor.Check {
	r, _ := ask[adminapi.Rebalancing](cmd, slow, adminapi.PathRebalancing)
	if !r.Enabled {
		return nil
	}
	plan, err := ask[rebalance.Plan](cmd, slow, adminapi.PathRebalancePlan)
	if err != nil {
		return []doctor.Check{warning("rebalancing", "cannot read the hosts' load: "+err.Error(), "")}
	}

	var problems []string
	for _, h := range plan.Hosts {
		if len(h.Guests) > 0 {
			problems = append(problems, h.Name+" is "+h.Text)
		}
	}
	if len(r.Moves) > 0 && r.Moves[0].Failure != "" && time.Since(r.Moves[0].Ended) < 24*time.Hour {
		problems = append(problems,
			fmt.Sprintf("the last move, of %s, failed: %s", r.Moves[0].Instance, r.Moves[0].Failure))
	}
	return verdict("rebalancing", fmt.Sprintf("on; moves in the last week: %d", len(r.Moves)), problems,
		"`mica rebalance plan` says why guests stay, and `mica rebalance status` why a move failed")
}

// unknownGuests checks that the servers know all guests of this host, or on a server, of all hosts.
func unknownGuests(cmd *cobra.Command, cfg *settings.Config) []doctor.Check {
	kept, err := assigned.KeptInstances(cfg.DataDir)
	strays, _ := ask[[]adminapi.StrayView](cmd, quick, "/v1/strays")
	for _, s := range strays {
		if !slices.Contains(kept, s.Instance) {
			kept = append(kept, s.Instance)
		}
	}

	switch {
	case err != nil:
		return []doctor.Check{warning("unknown guests", err.Error(), "")}
	case len(kept) > 0:
		kept = []string{"the servers have no record of " + strings.Join(kept, ", "),
			"these guests keep their disks, addresses and rules"}
	}
	return verdict("unknown guests", "none", kept,
		"for each guest, run `mica instance adopt ID` or `mica instance end ID` on a server")
}

// checkCopies reports volumes whose files are missing, and machines whose loss would destroy data.
func checkCopies(all []adminapi.MachineData) (checks []doctor.Check) {
	var alone []string
	machines := map[string]int{}
	for _, m := range all {
		machines[m.Role]++
		if len(m.Missing) > 0 {
			checks = append(checks, doctor.Check{
				Name: "missing volumes", Status: doctor.Fail,
				Detail: fmt.Sprintf("host %s does not find the files of %s", m.Name, countKinds(m.Missing)),
				Fix:    fmt.Sprintf("mount the host's disk, or run `mica host restore %s`", m.ID),
			})
		}
		if lost := slices.DeleteFunc(slices.Clone(m.Only),
			func(i copies.Item) bool { return !i.Lost() }); len(lost) > 0 {
			alone = append(alone, fmt.Sprintf("%s %s has the only copy of %s", m.Role, m.Name, countKinds(lost)))
		}
	}

	// With only one machine, the owner already knows that it has all the data.
	if len(alone) > 0 && max(machines["host"], machines["server"]) > 1 {
		checks = append(checks,
			warning("single copies", strings.Join(alone, "; "), "run `mica backup on PLACE`, or `mica backup now`"))
	}
	return checks
}

// countKinds returns a text such as "1 instance, 2 volumes".
func countKinds(items []copies.Item) string {
	counts := map[copies.Kind]int{}
	for _, i := range items {
		counts[i.Kind]++
	}
	var parts []string
	for _, kind := range []copies.Kind{copies.Instance, copies.Volume, copies.FileSystem, copies.Snapshot, copies.Image, copies.Bucket, copies.SiteStore} {
		if counts[kind] > 0 {
			parts = append(parts, cli.Counted(counts[kind], string(kind)))
		}
	}
	return strings.Join(parts, ", ")
}
