package selftest

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/selftest"
)

// printRun prints an ended run. A report goes to standard output, and the causes of failures, which it omits, to standard error.
func printRun(cmd *cobra.Command, run selftest.Run, asReport bool) error {
	if !asReport {
		return cli.Result(cmd, run, nil, func() {
			printResults(cmd, run.Hosts, run.Results)
			printCauses(cmd.OutOrStdout(), run, selftest.Fail)
		})
	}
	defer printCauses(cmd.ErrOrStderr(), run, selftest.Fail, selftest.Skip)

	report := run.Report()
	return cli.Result(cmd, report, nil, func() {
		cli.Printf(cmd, "Self-test of Mica %s on %s\n", report.Release, report.Date)
		for _, h := range report.Hosts {
			printHardware(cmd, h)
		}
		cli.Println(cmd)
		printResults(cmd, report.Hosts, report.Results)
	})
}

func printHardware(cmd *cobra.Command, h selftest.Host) {
	hardware := h.Hardware
	if hardware == nil {
		return
	}

	cli.Printf(cmd, "\n%s\n", h.Name)
	line := func(label string, values ...string) {
		for _, value := range values {
			if value != "" {
				cli.Printf(cmd, "  %-10s %s\n", label, cli.Printable(value))
			}
		}
	}
	line("machine", hardware.Machine)
	line("processor", hardware.Processor)
	line("for guests", fmt.Sprintf("%d CPUs, %d MiB, %s", hardware.CPUs, hardware.MemoryMiB, hardware.Accel))
	line("disk", hardware.Disks...)
	line("network", hardware.NICs...)
	line("system", hardware.System)
	line("kernel", hardware.Kernel)
	line("hypervisor", hardware.Hypervisor)
	line("security", hardware.Confinement)
}

func printResults(cmd *cobra.Command, hosts []selftest.Host, results []selftest.Result) {
	cli.Table(cmd, results, cli.Row{"result", "hosts", "check", "detail"}, func(r selftest.Result) cli.Row {
		return cli.Row{strings.ToUpper(string(r.Status)), cli.Printable(selftest.Where(hosts, r)), r.Check, detail(r)}
	})
	cli.Printf(cmd, "%s.\n", selftest.Count(results))
}

// detail joins a result's figures and its remark. The cause of a failure is too long for a table.
func detail(r selftest.Result) string {
	var parts []string
	for _, f := range r.Figures {
		parts = append(parts, fmt.Sprintf("%s %g %s", f.Name, f.Value, f.Unit))
	}

	switch {
	case r.Doing != "":
		parts = append(parts, "while "+r.Doing)
	case r.Detail != "":
		parts = append(parts, r.Detail)
	}
	return cli.Printable(strings.Join(parts, ", "))
}

// printCauses prints a paragraph for each result with one of some statuses.
func printCauses(w io.Writer, run selftest.Run, statuses ...selftest.Status) {
	for _, r := range run.Results {
		if slices.Contains(statuses, r.Status) {
			where := cli.Printable(selftest.Where(run.Hosts, r))
			fmt.Fprintf(w, "\n%s %s, %s:\n  %s\n", strings.ToUpper(string(r.Status)), where, r.Check, cli.Printable(r.Detail))
		}
	}
}
