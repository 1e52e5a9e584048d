package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// copiesChecks reports volumes whose files are missing, and machines whose loss would destroy data.
func copiesChecks(cmd *cobra.Command) []doctor.Check {
	var all []adminapi.MachineData
	if !askServer(cmd, adminapi.PathCopies, &all) {
		return nil
	}
	return checkCopies(all)
}

func checkCopies(all []adminapi.MachineData) (checks []doctor.Check) {
	var alone []string
	machines := map[string]int{}
	for _, m := range all {
		machines[m.Role]++
		if len(m.Missing) > 0 {
			checks = append(checks, doctor.Check{
				Name: "missing volumes", Status: doctor.Fail, Detail: fmt.Sprintf("host %s does not find the files of %s", m.Name, countKinds(m.Missing)),
				Fix: fmt.Sprintf("mount the host's disk, or run `mica host restore %s`", m.ID),
			})
		}
		if lost := slices.DeleteFunc(slices.Clone(m.Only), func(i copies.Item) bool { return !i.Lost() }); len(lost) > 0 {
			alone = append(alone, fmt.Sprintf("%s %s has the only copy of %s", m.Role, m.Name, countKinds(lost)))
		}
	}

	// The owner of one machine knows that it has everything.
	if len(alone) > 0 && max(machines["host"], machines["server"]) > 1 {
		checks = append(checks, doctor.Check{
			Name: "single copies", Status: doctor.Warn, Detail: strings.Join(alone, "; "), Fix: "run `mica backup on PLACE`, or `mica backup now`",
		})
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
	for _, kind := range []copies.Kind{copies.Instance, copies.Volume, copies.Snapshot, copies.Image, copies.Bucket} {
		if counts[kind] > 0 {
			parts = append(parts, counted(counts[kind], string(kind)))
		}
	}
	return strings.Join(parts, ", ")
}
