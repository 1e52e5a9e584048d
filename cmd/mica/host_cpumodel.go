package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func cpuModelCommand() *cobra.Command {
	c := &cobra.Command{Use: "cpu-model", Short: "Show or set the CPU model that new guests get in each zone"}
	list := onAdmin(&cobra.Command{Use: "list", Short: "List each zone's CPU model and the hosts that limit it", Args: cobra.NoArgs},
		func(cmd *cobra.Command, c *adminClient, _ []string) error {
			groups, err := c.cpuModels(cmd.Context())
			if err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printList(cmd, groups)
			}
			printCPUModels(cmd, groups)
			return nil
		})
	var in adminapi.CPUModelChoice
	set := onAdmin(&cobra.Command{
		Use: "set ZONE MODEL", Short: "Set the CPU model of a zone", Args: cobra.ExactArgs(2),
		Long: "Set the CPU that guests get when they next start in a zone. Running guests keep their CPU. MODEL is one of:\n\n" +
			"  auto     the host's own processor while all hosts are identical, otherwise the best common model (default)\n" +
			"  current  the model that Mica has chosen now, kept when hosts are added or removed\n" +
			"  host     always the host's own processor\n" +
			"  a name   one of the libvirt models that `mica host show` lists, such as Haswell-noTSX-IBRS",
		Example: "  mica host cpu-model set us-east-1a current\n" +
			"  mica host cpu-model set us-east-1a Haswell-noTSX-IBRS --vendor Intel --feature md-clear,ssbd",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		in.Zone, in.Model = args[0], args[1]
		var groups []cpumodel.Group
		if err := c.do(cmd.Context(), http.MethodPut, adminapi.PathCPUModels, in, &groups); err != nil {
			return err
		}
		printCPUModels(cmd, slices.DeleteFunc(groups, func(g cpumodel.Group) bool { return g.Zone != in.Zone }))
		fmt.Fprintln(cmd.OutOrStdout(), "Running guests keep their CPU until they are stopped and started.")
		return nil
	})
	set.Flags().StringVar(&in.Vendor, "vendor", "", "change only the hosts of this `vendor`, such as Intel or AMD")
	set.Flags().StringSliceVar(&in.Features, "feature", nil, "CPU `features` to add to a named model, in libvirt's names")
	c.AddCommand(withJSON(list), set)
	return c
}

func (c *adminClient) cpuModels(ctx context.Context) (groups []cpumodel.Group, err error) {
	err = c.do(ctx, http.MethodGet, adminapi.PathCPUModels, nil, &groups)
	return groups, err
}

func cpuModelText(m model.CPUModel) string {
	switch {
	case m.Name == "":
		return "the host's own processor"
	case m.Features == "":
		return m.Name
	}
	return fmt.Sprintf("%s with features (%d)", m.Name, len(m.Features.List()))
}

func printCPUModels(cmd *cobra.Command, groups []cpumodel.Group) {
	t := newTable(cmd)
	t.AppendHeader(table.Row{"zone", "vendor", "accel", "hosts", "new guests get", "reason"})
	for _, g := range groups {
		t.AppendRow(table.Row{g.Zone, g.Vendor, g.Accel, len(g.Hosts), cpuModelText(g.Model), g.Reason})
	}
	t.Render()
	printCPUNotes(cmd.OutOrStdout(), groups, func(cpumodel.Note) bool { return true })
}

func printCPUNotes(w io.Writer, groups []cpumodel.Group, wanted func(cpumodel.Note) bool) {
	for _, g := range groups {
		for _, n := range g.Notes {
			if wanted(n) {
				fmt.Fprintf(w, "CPU model of %s: %s\n", g.Zone, n.Text)
			}
		}
	}
}

// warnOfCPUModels adds the warnings about CPU models to `mica host list`.
func warnOfCPUModels(cmd *cobra.Command, c *adminClient) {
	groups, _ := c.cpuModels(cmd.Context()) // a leader of an older release has none
	printCPUNotes(cmd.OutOrStdout(), groups, func(n cpumodel.Note) bool { return n.Warning })
}

// showHostCPU adds a host's processor to `mica host show`.
func showHostCPU(cmd *cobra.Command, c *adminClient, h *model.Host) {
	if !h.HasCPUModels() {
		return
	}
	w := cmd.OutOrStdout()
	fmt.Fprintf(w, "  processor   %s, x86-64-v%d, runs %s\n", h.Processor.Vendor, cpumodel.Level(h.Processor.Features),
		strings.Join(h.Processor.Models.List(), ", "))
	fmt.Fprintf(w, "  CPU model   new guests get %s\n", cpuModelText(h.CPUModel))
	groups, _ := c.cpuModels(cmd.Context()) // the notes are optional
	for _, g := range groups {
		for _, n := range g.Notes {
			if slices.Contains(n.Hosts, h.Name) {
				fmt.Fprintf(w, "              %s\n", n.Text)
			}
		}
	}
}

// migrationChecks are doctor's checks of CPU models, rebalancing and tunnel encryption. A machine without a running server has none.
func migrationChecks(cmd *cobra.Command) (checks []doctor.Check) {
	c, err := newAdminClient(cmd)
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), 20*time.Second)
	defer cancel()
	if groups, err := c.cpuModels(ctx); err == nil && len(groups) > 0 {
		checks = append(checks, cpuModelCheck(groups))
	}
	return slices.Concat(checks, rebalancingChecks(ctx, c), encryptionChecks(ctx, c))
}

func cpuModelCheck(groups []cpumodel.Group) doctor.Check {
	var choices, warnings []string
	for _, g := range groups {
		choices = append(choices, fmt.Sprintf("%s (%s, %s): %s", g.Zone, g.Vendor, g.Accel, cpuModelText(g.Model)))
		for _, n := range g.Notes {
			if n.Warning {
				warnings = append(warnings, g.Zone+": "+n.Text)
			}
		}
	}
	if len(warnings) == 0 {
		return doctor.Check{Name: "CPU models", Status: doctor.Pass, Detail: strings.Join(choices, "; ")}
	}
	return doctor.Check{
		Name: "CPU models", Status: doctor.Warn, Detail: strings.Join(warnings, " "),
		Fix: "move such hosts to another zone, or choose a model with `mica host cpu-model set ZONE MODEL`; `current` accepts a common model as it is",
	}
}
