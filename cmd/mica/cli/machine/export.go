package machine

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

type exportFlags struct {
	dryRun, decrypt, abort bool
	network, bridge, accel string
}

func exportCommand() *cobra.Command {
	var f exportFlags
	c := cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "export INSTANCE DIR", Short: "Write an instance as qcow2 disks with a libvirt definition",
		Args: cobra.ExactArgs(2),
		Long: "Take a temporary snapshot of an instance, and download its disks and UEFI variables into a directory, with a\n" +
			"definition for plain libvirt. The command does not change the instance, and never replaces a file. After an\n" +
			"interruption, repeat it to continue. It needs qemu-img and qemu-nbd on this machine.",
		Example: "  mica export web /var/lib/libvirt/images/web --dry-run\n" +
			"  mica export web /var/lib/libvirt/images/web --bridge br0",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		return runExport(cmd, api, f, args[0], args[1])
	}))

	c.Flags().BoolVar(&f.dryRun, "dry-run", false, "show what would be written and what cannot be kept, and change nothing")
	c.Flags().BoolVar(&f.decrypt, "decrypt", false, "allow encrypted volumes, which are written without encryption")
	c.Flags().BoolVar(&f.abort, "abort", false, "delete the partial files and the snapshot of an interrupted export")
	c.Flags().StringVar(&f.network, "network", "default", "`name` of the libvirt network for the interfaces")
	c.Flags().StringVar(&f.bridge, "bridge", "", "`name` of a bridge for the interfaces, instead of a libvirt network")
	c.Flags().StringVar(&f.accel, "accel", "auto", "acceleration `mode` in the definition: kvm, tcg (emulation), or auto to test this machine")
	c.MarkFlagsMutuallyExclusive("network", "bridge")
	c.MarkFlagsMutuallyExclusive("dry-run", "abort")
	return c
}

func runExport(cmd *cobra.Command, api *cli.API, f exportFlags, name, dir string) error {
	ctx := cmd.Context()
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if cli.Printable(dir) != dir {
		return fmt.Errorf("libvirt cannot use the directory %q, whose name has a control character or is not UTF-8", dir)
	}
	e := &exporter{Client: instancesnapshot.Client{API: api.Client, Progress: cli.Steps(cmd)}, flags: f, dir: dir}
	if e.instance, e.notFound = api.FindInstance(ctx, name); e.notFound != nil && !e.unfinished() {
		return e.notFound
	}
	if !f.dryRun {
		unlock, err := e.lock()
		if err != nil {
			return err
		}
		defer unlock()
	}
	if err := e.load(ctx, name); err != nil {
		return err
	}
	if f.abort {
		return cli.Result(cmd, struct{}{}, e.abort(ctx), func() { cli.Println(cmd, "Deleted the unfinished export.") })
	}

	if err := e.prepare(ctx); err != nil {
		return err
	}
	if !cli.WantsJSON(cmd) {
		printExport(cmd, e.state.Plan)
	}
	if err := e.check(ctx); err != nil || f.dryRun {
		return cli.Result(cmd, e.state.Plan, err, nil)
	}

	if err = e.run(ctx); err != nil && e.unfinished() {
		err = errors.Join(err, errors.New("repeat the command to continue, or add --abort to delete the partial files and the temporary snapshot"))
	}
	return cli.Result(cmd, e.state.Plan, err, func() {
		cli.Printf(cmd, "Exported. To run the machine:\n  sudo virsh define %s\n  sudo virsh start %s\n",
			guestexec.Quote(filepath.Join(dir, exportDefinition)), e.state.Plan.Name)
	})
}

func printExport(cmd *cobra.Command, p *exportPlan) {
	w := cmd.OutOrStdout()
	cli.Printf(cmd, "%s: %s, %d MiB, %s, %s hardware\n",
		p.Name, cli.Counted(p.VCPUs(), "vCPU"), p.MemoryMiB, cli.Either(p.UEFI, "UEFI", "BIOS"), p.Hardware)
	for n, d := range p.Disks {
		cli.Detail(w, "disk", fmt.Sprintf("%s: %d GiB, from %s (%s)", exportDiskFile(n), d.GiB, d.Volume, d.Device))
	}
	cli.Detail(w, "MAC", p.MACs...)
	cli.Detail(w, "UUID", p.UUID)
	cli.Detail(w, "watchdog", cli.Either(p.Watchdog, "reset", ""))

	cli.Println(cmd, "Not kept:")
	cli.Lines(w, "  %s", p.Lost)
}
