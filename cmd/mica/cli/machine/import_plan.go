package machine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/machine"
)

// fit applies the flags to the machine, and adapts it to an instance.
func (i *machineImport) fit() error {
	m := i.Machine
	for _, name := range i.skipped {
		named := func(d machine.Disk) bool { return d.Name == name }
		if m.Variables != nil && named(*m.Variables) {
			m.Variables = nil
		} else if !slices.ContainsFunc(slices.Concat(m.Disks, m.CDs), named) {
			return fmt.Errorf("--skip-disk names %q, but the machine has no such disk", name)
		}
		m.Disks, m.CDs = slices.DeleteFunc(m.Disks, named), slices.DeleteFunc(m.CDs, named)
		m.Lose("The disk %s is left out.", name)
	}
	err := m.Fit()

	for n, nic := range m.Interfaces {
		if i.newMACs {
			m.Interfaces[n].MAC = ""
		}
		switch target := i.networks[nic.Bridge]; {
		case target == "" && len(i.networks) > 0 && nic.Bridge != "": // probably a typing error, or a VLAN
			err = errors.Join(err, fmt.Errorf("no --network names %q; map every bridge of the machine, or none", nic.Bridge))
		case target == "" || cli.SubnetID.MatchString(target):
			m.Lose("In a subnet, the guest must get its address by DHCP. To keep its address, connect it to a LAN with --network.")
		}
	}
	return err
}

func volumeGiB(d machine.Disk) int64 { return max(1, (d.Bytes+1<<30-1)>>30) }

func (i *machineImport) printPlan() {
	m := i.Machine
	line := func(label, format string, args ...any) { i.say("  %-10s %s", label, fmt.Sprintf(format, args...)) }
	i.say("%s", m.Name)
	line("type", "%s%s%s", cmp.Or(i.instanceType, m.Size().Name()), cli.Either(m.Windows, ", Windows", ""), cli.Either(m.Watchdog, ", watchdog", ""))
	line("firmware", "%s%s%s%s", cli.Either(m.UEFI, "UEFI", "BIOS"), cli.Either(m.Variables != nil, " with its variables", ""),
		cli.Either(m.SecureBoot, ", Secure Boot", ""), cli.Either(m.TPM, ", TPM", ""))
	line("UUID", "%s", cmp.Or(m.UUID, "new"))

	for _, d := range m.Disks {
		size := cli.Either(d.Bytes == 0, "unknown size", fmt.Sprintf("%d GiB", volumeGiB(d)))
		line("disk", "%s: %s on %s%s", d.Name, size, m.RootBus(), cli.Either(d.Path == "", "", ", from "+d.Path))
	}
	for n, nic := range m.Interfaces {
		line("interface", "%d: %s, from %s to %s", n, cmp.Or(nic.MAC, "new MAC address"), cmp.Or(nic.Bridge, "no network"),
			cmp.Or(i.networks[nic.Bridge], "the default subnet"))
	}
	i.say("  What changes:")
	for _, lost := range m.Lost {
		i.say("  - %s", lost)
	}
}

// check asks the server for a dry run of the import.
func (i *machineImport) check(ctx context.Context) error {
	request, err := i.request(ctx)
	if err == nil {
		err = client.Call(ctx, i.api.Client, &jobs.PlanImportRequest{Machine: request})
	}
	if err != nil && strings.Contains(err.Error(), model.TagMAC) {
		return fmt.Errorf("%w\nTo import the machine with other MAC addresses, pass --new-macs", err)
	}
	return err
}

// request describes the instance to the server.
func (i *machineImport) request(ctx context.Context) (*jobs.Machine, error) {
	m := i.Machine
	hardware := map[string]string{
		machine.BusVirtio: model.HardwareVirtio, machine.BusSCSI: model.HardwareSCSI, machine.BusSATA: model.HardwareCompatible,
	}
	tags := map[string]string{tagSource: i.origin(), model.TagHardware: hardware[m.RootBus()], model.TagEC2Identity: model.IdentityOff}
	if m.UUID != "" {
		tags[model.TagUUID] = m.UUID
	}
	if m.Watchdog {
		tags[model.TagWatchdog] = model.WatchdogReset
	}

	groups, err := i.groupIDs(ctx)
	if err != nil {
		return nil, err
	}
	interfaces, err := i.interfaces(ctx)
	return &jobs.Machine{
		Name: &m.Name, Architecture: &m.Arch, InstanceType: new(cmp.Or(i.instanceType, m.Size().Name())), Windows: &m.Windows,
		Uefi: &m.UEFI, UefiData: ptr.NonZero(i.uefiData), SecureBoot: &m.SecureBoot, Tpm: &m.TPM,
		DiskSizes: cli.Map(m.Disks, volumeGiB), VolumeType: ptr.NonZero(i.volumeType),
		Interfaces: interfaces, SecurityGroupIds: groups, InstanceTags: tags,
	}, err
}

// findSubnets replaces the names of subnets in --network by their IDs. A LAN with the same name takes precedence.
func (o *importer) findSubnets(ctx context.Context) error {
	for bridge, target := range o.networks {
		if target == "" || cli.SubnetID.MatchString(target) {
			continue
		}
		if _, noLAN := o.api.FindLAN(ctx, target); noLAN != nil {
			id, err := o.api.SubnetID(ctx, target)
			if err != nil {
				return errors.Join(noLAN, err)
			}
			o.networks[bridge] = id
		}
	}
	return nil
}

// groupIDs returns the security groups that the flags name in the machine's VPC.
func (i *machineImport) groupIDs(ctx context.Context) (all []string, _ error) {
	for _, name := range i.groups {
		home, _, err := i.homeSubnet(ctx)
		if err != nil {
			return nil, err
		}
		id, err := i.api.GroupID(ctx, *home.VpcId, name)
		if err != nil {
			return nil, err
		}
		all = append(all, id)
	}
	return all, nil
}

// interfaces chooses the subnets, which must all be in one VPC and zone.
func (i *machineImport) interfaces(ctx context.Context) (out []*jobs.Interface, _ error) {
	home, named, err := i.homeSubnet(ctx)
	if err != nil {
		return nil, err
	}
	beside := cli.Either(named, *home.SubnetId, "")
	for n, nic := range i.Machine.Interfaces {
		target := i.networks[nic.Bridge]
		if target != "" && !cli.SubnetID.MatchString(target) {
			lan := cli.LANSubnet{Name: target, DeviceIndex: int64(n), VPC: *home.VpcId, Beside: beside, OnlyFind: i.dryRun}
			if lan.Outpost, err = i.api.FindLAN(ctx, target); err != nil {
				return nil, err
			}
			if target, err = i.api.LANSubnet(ctx, lan, cli.Steps(i.cmd)); err != nil {
				return nil, err
			}
		}

		// In a dry run, another subnet stands in for a LAN's subnet that does not exist yet.
		target = cmp.Or(target, beside, *home.SubnetId)
		beside = cmp.Or(beside, target)
		out = append(out, &jobs.Interface{SubnetId: &target, MacAddress: ptr.NonZero(nic.MAC)})
	}
	return out, nil
}

// homeSubnet returns the first subnet that the flags name for the machine, or else the default subnet of the first zone.
func (i *machineImport) homeSubnet(ctx context.Context) (_ *gen.Subnet, named bool, _ error) {
	filter, value := "default-for-az", "true"
	missing := errors.New("the account has no default subnet; pass --network BRIDGE=SUBNET, or run `aws ec2 create-default-vpc`")
	for _, nic := range i.Machine.Interfaces {
		if id := i.networks[nic.Bridge]; cli.SubnetID.MatchString(id) && !named {
			filter, value, named, missing = "subnet-id", id, true, fmt.Errorf("the subnet %s does not exist", id)
		}
	}

	found, err := i.api.Subnets(ctx, filter, value)
	if len(found) == 0 {
		return nil, false, cmp.Or(err, missing)
	}
	return slices.MinFunc(found, func(a, b *gen.Subnet) int { return cmp.Compare(*a.AvailabilityZone, *b.AvailabilityZone) }), named, nil
}
