package host

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/state/model"
)

func cpuModelCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "list", Aliases: []string{"show"}, Short: "List each zone's CPU model and the hosts that limit it", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Show(cmd, adminapi.PathCPUModels, printCPUModels)
		},
	}

	var in adminapi.CPUModelChoice
	set := &cobra.Command{
		Use: "set ZONE MODEL", Short: "Set the CPU model of a zone", Args: cobra.ExactArgs(2),
		Long: "Set the CPU that guests get when they next start in a zone. Running guests keep their CPU. MODEL is one of:\n\n" +
			"  auto     the host's own processor while all hosts are identical, otherwise the best common model (default)\n" +
			"  current  the model that Mica has chosen now, kept when hosts are added or removed\n" +
			"  host     always the host's own processor\n" +
			"  a name   one of the libvirt models that `mica host show` lists, such as Haswell-noTSX-IBRS",
		Example: "  mica host cpu-model set us-east-1a current\n" +
			"  mica host cpu-model set us-east-1a Haswell-noTSX-IBRS --vendor Intel --feature md-clear,ssbd",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Zone, in.Model = args[0], args[1]
			groups, err := cli.Put[[]cpumodel.Group](cmd, adminapi.PathCPUModels, in)
			return cli.Result(cmd, groups, err, func() {
				printCPUModels(cmd, slices.DeleteFunc(groups, func(g cpumodel.Group) bool { return g.Zone != in.Zone }))
				cli.Println(cmd, "Running guests keep their CPU until they are stopped and started.")
			})
		},
	}
	set.Flags().StringVar(&in.Vendor, "vendor", "", "change only the hosts of this `vendor`, such as Intel or AMD")
	set.Flags().StringSliceVar(&in.Features, "feature", nil,
		"CPU `features` to add to a named model, in libvirt's names")

	return cli.Group(&cobra.Command{
		Use: "cpu-model", Short: "Show or set the CPU model that new guests get in each zone",
	},
		cli.WithJSON(list), set)
}

// cpuModels returns the groups for their notes, which are optional. A leader of an older release has none.
func cpuModels(cmd *cobra.Command) []cpumodel.Group {
	groups, _ := cli.Get[[]cpumodel.Group](cmd, adminapi.PathCPUModels)
	return groups
}

// CPUModelText describes the CPU that guests get.
func CPUModelText(m model.CPUModel) string {
	switch {
	case m.Name == "":
		return "the host's own processor"
	case m.Features == "":
		return m.Name
	}
	return fmt.Sprintf("%s with features (%d)", m.Name, len(m.Features.List()))
}

func printCPUModels(cmd *cobra.Command, groups []cpumodel.Group) {
	header := cli.Row{"zone", "vendor", "accel", "hosts", "new guests get", "reason"}
	cli.Table(cmd, groups, header, func(g cpumodel.Group) cli.Row {
		return cli.Row{g.Zone, g.Vendor, g.Accel, len(g.Hosts), CPUModelText(g.Model), g.Reason}
	})
	printCPUNotes(cmd, groups, func(cpumodel.Note) bool { return true })
}

func printCPUNotes(cmd *cobra.Command, groups []cpumodel.Group, wanted func(cpumodel.Note) bool) {
	for _, g := range groups {
		for _, n := range g.Notes {
			if wanted(n) {
				cli.Printf(cmd, "CPU model of %s: %s\n", g.Zone, n.Text)
			}
		}
	}
}

// showHostCPU adds a host's processor to `mica host show`.
func showHostCPU(cmd *cobra.Command, h *model.Host) {
	if !h.HasCPUModels() {
		return
	}
	w := cmd.OutOrStdout()
	fmt.Fprintf(w, "  processor   %s, x86-64-v%d, runs %s\n", h.Processor.Vendor, h.Processor.Features.X86Level(),
		strings.Join(h.Processor.Models.List(), ", "))
	fmt.Fprintf(w, "  CPU model   new guests get %s\n", CPUModelText(h.CPUModel))
	for _, g := range cpuModels(cmd) {
		for _, n := range g.Notes {
			if slices.Contains(n.Hosts, h.Name) {
				fmt.Fprintf(w, "              %s\n", n.Text)
			}
		}
	}
}
