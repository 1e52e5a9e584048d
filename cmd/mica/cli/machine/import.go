package machine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/internal/guest/machine"
)

// importer is one run of mica import.
type importer struct {
	all, dryRun, list, newMACs, v2v                bool
	rename, instanceType, volumeType, passwordFile string
	groups, skipped, sshOptions, v2vOptions        []string
	networks                                       map[string]string

	cmd    *cobra.Command
	api    *cli.API
	from   string
	source source
	host   *sourceHost
}

// machineImport is the import of one machine. Its exported fields are the command's JSON.
type machineImport struct {
	Source     string           // the source's name for the machine
	Machine    *machine.Machine `json:",omitempty"`
	InstanceID string           `json:"InstanceId,omitempty"`
	Error      string           `json:",omitempty"`

	*importer
	files    []string      // of all disks, with their backing files
	chains   [][]imageInfo // by disk
	uefiData string
}

// tagSource marks an instance with the origin of its machine, so that a repeated command leaves that machine out.
const tagSource = "imported-from"

func importCommand() *cobra.Command {
	o := new(importer)
	c := cli.OnAPI(&cobra.Command{
		Use: "import SOURCE [MACHINE...]", Short: "Copy machines from libvirt, Proxmox, VMware or an OVA", Args: cobra.MinimumNArgs(1),
		Long: "Create a private, stopped instance from a stopped machine, with its CPUs, memory, firmware, disks, MAC addresses and UUID.\n" +
			"The command lists what it cannot keep, and never changes the source. After an interruption, run it again to continue.\n\n" +
			"SOURCE is one of:\n\n" +
			"    qemu:///system, qemu+ssh://USER@HOST/system, FILE.xml    libvirt\n" +
			"    proxmox://HOST, VMID.conf                                Proxmox\n" +
			"    FILE.ova, FILE.ovf                                       an exported machine\n" +
			"    vpx://..., esx://..., ssh://HOST/PATH.vmx, FILE.vmx      VMware, through virt-v2v",
		Example: "  mica import qemu:///system web\n" +
			"  mica import proxmox://pve1 --all --network vmbr0=home --dry-run\n" +
			"  mica import server.ova --name files",
	}, o.run)

	f := c.Flags()
	f.BoolVar(&o.all, "all", false, "import every machine of the source that has not been imported")
	f.BoolVar(&o.list, "list", false, "only list the source's machines, and say which cannot be imported now")
	f.BoolVar(&o.dryRun, "dry-run", false, "only print the plan and check it")
	f.StringVar(&o.rename, "name", "", "`name` of the instance (default: the machine's name)")
	f.StringVar(&o.instanceType, "type", "", "instance `type` (default: a custom type of the machine's size)")
	f.StringVar(&o.volumeType, "volume-type", "", "`type` of the volumes")
	f.StringToStringVar(&o.networks, "network", nil, "connect a bridge's interfaces to a LAN or a subnet, as `BRIDGE=TARGET` (repeatable)")
	f.StringSliceVar(&o.groups, "security-group", nil, "`name` or ID of a security group (repeatable; default: the VPC's default group)")
	f.BoolVar(&o.newMACs, "new-macs", false, "give the interfaces new MAC addresses")
	f.StringSliceVar(&o.skipped, "skip-disk", nil, "`name` of a disk to leave out, as the plan shows it (repeatable)")
	f.StringArrayVar(&o.sshOptions, "ssh-option", nil, "`option` for ssh -o, such as IdentityFile=KEY (repeatable)")
	f.BoolVar(&o.v2v, "v2v", false, "convert an OVA with virt-v2v, which installs virtio drivers")
	f.StringArrayVar(&o.v2vOptions, "v2v-option", nil, "another `argument` for virt-v2v (repeatable)")
	f.StringVar(&o.passwordFile, "password-file", "", "`file` with the password of vCenter or ESXi")
	return cli.WithJSON(c)
}

func (o *importer) run(cmd *cobra.Command, api *cli.API, args []string) error {
	ctx := cmd.Context()
	dir, remove, err := scratchDir(ctx, "/tmp") // a socket's path must be short
	if err != nil {
		return err
	}
	defer remove()
	o.cmd, o.api, o.from, o.host = cmd, api, args[0], &sourceHost{dir: dir}
	defer o.host.close()
	if err := o.findSubnets(ctx); err != nil {
		return err
	}
	names, err := o.choose(ctx, args[1:])
	if err != nil {
		return err
	}

	if o.list {
		return o.listMachines(ctx, names)
	}

	var results []*machineImport
	var failures []error
	for _, name := range names {
		i := &machineImport{importer: o, Source: name}
		if err := i.importMachine(ctx); err != nil {
			i.Error = err.Error()
			failures = append(failures, fmt.Errorf("%s: %w", cli.Printable(name), err))
		}
		results = append(results, i)
		if ctx.Err() != nil {
			break
		}
	}

	if o.dryRun {
		o.say("%s", cli.DryRunHeading)
	}
	if len(names) > 1 && len(failures) > 0 {
		failures = slices.Insert(failures, 0, fmt.Errorf("%d of %d machines cannot be imported", len(failures), len(names)))
	}
	return errors.Join(append(failures, cli.Result(cmd, results, nil, nil))...)
}

// say prints a line of the text output.
func (o *importer) say(format string, args ...any) {
	if !cli.WantsJSON(o.cmd) {
		cli.Println(o.cmd, cli.Printable(fmt.Sprintf(format, args...)))
	}
}

// choose opens the source, and returns the machines to import.
func (o *importer) choose(ctx context.Context, names []string) (_ []string, err error) {
	if !strings.Contains(o.from, "://") {
		if o.from, err = filepath.Abs(o.from); err != nil {
			return nil, err
		}
	}
	var single bool
	o.source, single, err = o.openSource(o.from)
	_, usesV2V := o.source.(*v2vSource)
	switch {
	case err != nil:
		return nil, err
	case !usesV2V && (o.v2v || o.passwordFile != "" || len(o.v2vOptions) > 0):
		return nil, errors.New("--v2v, --v2v-option and --password-file apply only to VMware's machines and to OVAs with --v2v")
	case single && len(names) > 0:
		return nil, errors.New("a file has one machine; to name its instance, use --name")
	case single:
		return []string{o.from}, nil
	case o.all && len(names) > 0:
		return nil, errors.New("name machines or pass --all, but not both")
	case (o.rename != "" || len(o.skipped) > 0) && len(names) != 1:
		return nil, errors.New("--name and --skip-disk need exactly one machine")
	case len(names) > 0:
		return names, nil
	}

	cli.SetActivity("Listing the machines of %s", o.from)
	switch names, err = o.source.list(ctx); {
	case err != nil:
		return nil, err
	case len(names) == 0:
		return nil, fmt.Errorf("%s has no virtual machines", o.from)
	case !o.all && !o.list:
		return nil, fmt.Errorf("pass --all, or name some of these machines: %s", cli.Printable(strings.Join(names, ", ")))
	}
	return names, nil
}

func (i *machineImport) importMachine(ctx context.Context) (err error) {
	defer cli.BeginActivity("Reading the definition and the disks of " + i.Source)()

	if i.Machine, err = i.source.describe(ctx, i.Source); err != nil {
		return err
	}
	i.Machine.Name = strings.TrimSpace(cmp.Or(i.rename, i.Machine.Name))
	earlier, err := i.unfinished(ctx)
	if err != nil {
		return err
	}
	if done, err := i.alreadyImported(ctx, earlier); done || err != nil {
		return err
	}

	convert, converts := i.source.(converter)
	err = errors.Join(i.fit(), i.source.stopped(ctx, i.Source))
	if err == nil && !converts {
		err = i.inspect(ctx)
	}
	i.printPlan()
	if err == nil && earlier == nil { // an earlier job holds the name and the quota itself
		cli.SetActivity("Waiting for the cloud to check the plan")
		err = i.check(ctx)
	}
	if err != nil || i.dryRun {
		return err
	}

	if converts {
		dir, remove, err := scratchDir(ctx, cmp.Or(os.Getenv("TMPDIR"), "/var/tmp")) // /tmp is often in memory
		if err != nil {
			return err
		}
		defer remove()
		if err := i.convertInto(ctx, convert, dir); err != nil {
			return err
		}
	}
	id, err := i.transfer(ctx, earlier)
	if err != nil {
		return err
	}
	return i.await(ctx, id)
}

// convertInto replaces the planned machine with the converted machine.
func (i *machineImport) convertInto(ctx context.Context, c converter, dir string) error {
	i.cmd.PrintErrf("Converting the disks in %s\n", dir)
	cli.SetActivity("Converting the disks of %s", i.Machine.Name)
	m, err := c.convert(ctx, i.Source, dir)
	if err != nil {
		return err
	}

	planned := i.Machine
	i.Machine, m.Name = m, planned.Name
	if err := i.fit(); err != nil {
		return err
	}
	err = i.inspect(ctx)
	for _, lost := range m.Lost {
		if !slices.Contains(planned.Lost, lost) {
			i.say("  - %s", lost)
		}
	}
	return err
}

// origin identifies the machine among all sources, within the length of a tag.
func (i *machineImport) origin() string {
	text := []rune(cli.Either(i.from == i.Source, i.from, i.from+" "+i.Source))
	return string(text[max(0, len(text)-255):])
}

func (i *machineImport) jobs() instancesnapshot.Client {
	return instancesnapshot.Client{API: i.api.Client}
}

// unfinished returns the active import with the machine's name, or nil.
func (i *machineImport) unfinished(ctx context.Context) (*instancesnapshot.Job, error) {
	all, err := i.jobs().ListJobs(ctx, "")
	for _, j := range all {
		if j.Kind == "import" && j.Name == i.Machine.Name && j.State == "running" {
			return j, nil
		}
	}
	return nil, err
}

// alreadyImported looks for the instance of an earlier run. With --all, that instance may have been given another name.
func (i *machineImport) alreadyImported(ctx context.Context, active *instancesnapshot.Job) (bool, error) {
	found, err := i.api.Instances(ctx, client.Live(), client.Filter("tag:"+tagSource, client.Literal(i.origin())))
	for _, instance := range found {
		switch {
		case active != nil && active.Result == *instance.InstanceId && !i.dryRun:
			return true, i.await(ctx, active.ID)
		case i.all:
			i.InstanceID = *instance.InstanceId
			i.say("%s is left out, because it has been imported as %s.", i.Source, client.Label(instance))
			return true, nil
		case client.Name(instance) == i.Machine.Name:
			return true, fmt.Errorf("it has already been imported as %s; to copy it again, remove that instance first", client.Label(instance))
		}
	}
	return false, err
}

func (i *machineImport) await(ctx context.Context, id string) error {
	c := i.jobs()
	c.Progress = func(step string) {
		if !strings.HasSuffix(step, "%") { // the upload has shown that
			i.cmd.PrintErrln(step)
		}
	}
	j, err := c.Await(ctx, id)
	if err == nil {
		i.InstanceID = j.Result
		i.say("%s (%s) is imported and stopped. Start it with: %s", j.Name, j.Result, cli.CommandLine(i.cmd, "mica", "start", j.Name))
	}
	return err
}
