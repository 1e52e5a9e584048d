package recovery

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/customtype"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// launchSettings are the parameters of RunInstances that a description may set. None of them grants anything. A role, a key, a
// host or a launch template must never be among them.
var launchSettings = []string{
	"UserData", "InstanceInitiatedShutdownBehavior", "DisableApiStop", "DisableApiTermination", "Monitoring.Enabled",
	"HibernationOptions.Configured", "MaintenanceOptions.AutoRecovery", "CreditSpecification.CpuCredits",
	"MetadataOptions.HttpTokens", "MetadataOptions.HttpEndpoint", "MetadataOptions.HttpProtocolIpv6",
	"MetadataOptions.InstanceMetadataTags", "MetadataOptions.HttpPutResponseHopLimit",
	"PrivateDnsNameOptions.HostnameType", "PrivateDnsNameOptions.EnableResourceNameDnsARecord",
	"CpuOptions.NestedVirtualization", "CpuOptions.CoreCount", "CpuOptions.ThreadsPerCore",
}

// recover creates an instance with everything that it needs.
func (b *builder) recover(i *Instance) (Outcome, error) {
	if err := b.ensureNetwork(); err != nil {
		return Outcome{}, err
	}
	snapshots, err := b.addSnapshots(b.owner, i.Disks)
	if err != nil {
		return Outcome{}, err
	}
	image, err := b.registerImage(i, snapshots)
	if err != nil {
		return Outcome{}, err
	}
	id, err := b.launchSomehow(i, image)
	if err != nil {
		return Outcome{}, err
	}

	for n, disk := range i.Disks {
		if err := b.adoptVolume(b.owner, volumeFrom(b.Tx, id, snapshots[n]), disk, snapshots[n]); err != nil {
			return Outcome{}, err
		}
	}
	if err := b.finishInterfaces(i, id); err != nil {
		return Outcome{}, err
	}
	runs := b.Drill || (i.Running && !b.Stopped)
	if err := b.finishInstance(i, id, image, runs); err != nil {
		return Outcome{}, err
	}
	return Outcome{Action: Launch, Instance: id, Account: b.owner.Account, Runs: runs, Notes: b.notes}, b.pair(id, i.ID)
}

func volumeFrom(r store.Reader, instance, snapshot string) string {
	for v := range store.VolumesByInstance.All(r, instance) {
		if v.SnapshotID == snapshot {
			return v.ID
		}
	}
	return ""
}

// registerImage creates the image from which the instance is launched. It is deregistered in the same transaction.
func (b *builder) registerImage(i *Instance, snapshots []string) (string, error) {
	f := with("Name", "recovery-"+snapshots[0], "Architecture", i.Arch, "RootDeviceName", i.Disks[0].Device, "EnaSupport", true)
	f.set("BootMode", "legacy-bios")
	uefi := slices.Contains(i.Firmware, model.FirmwareUEFI)
	if uefi {
		f.set("BootMode", "uefi")
	}
	if slices.Contains(i.Firmware, model.FirmwareTPM) {
		f.set("TpmSupport", "v2.0")
	}
	if i.Windows {
		f.tagged(1, "image", model.Tags{model.TagPlatform: model.PlatformWindows})
	}
	for n, disk := range i.Disks {
		name := "BlockDeviceMapping." + strconv.Itoa(n+1)
		f.set(name+".DeviceName", disk.Device).set(name+".Ebs.SnapshotId", snapshots[n])
		f.set(name+".Ebs.VolumeSize", disk.SizeGiB).set(name+".Ebs.DeleteOnTermination", disk.DeleteOnTermination)
		f.shape(name+".Ebs.", disk)
	}
	made, err := call[gen.RegisterImageResult](b.Receiver, b.owner, "RegisterImage", f)
	if err != nil {
		return "", err
	}

	// RegisterImage has no parameters for these.
	needs, err := requirements.Parse(i.Requirements)
	if err != nil {
		return "", err
	}
	image := *store.Images.Get(b.Tx, *made.ImageId)
	image.SecureBoot = uefi && slices.Contains(i.Firmware, model.FirmwareSecureBoot)
	image.Requirements = needs.String()
	return image.ID, store.Images.Put(b.Tx, &image)
}

// shape adds a volume's type and speed.
func (f form) shape(prefix string, disk Disk) form {
	f.set(prefix+"VolumeType", disk.Type)
	if disk.IOPS > 0 {
		f.set(prefix+"Iops", disk.IOPS)
	}
	if disk.Throughput > 0 {
		f.set(prefix+"Throughput", disk.Throughput)
	}
	return f
}

// variant is one way to launch an instance.
type variant struct {
	// sized replaces the instance's type with a custom type of the same size.
	sized bool
	// private does without the automatic public address.
	private bool
}

// launchSomehow launches the instance as it was. If that fails, it gives up the type and then the public address, because
// after the loss of a site a running instance is worth more than either.
func (b *builder) launchSomehow(i *Instance, image string) (id string, err error) {
	var first, last error
	for _, v := range []variant{{}, {sized: true}, {private: true}, {sized: true, private: true}} {
		if (v.sized && i.VCPUs == 0) || (v.private && !b.getsAutomaticAddress(i)) {
			continue
		}
		notes := len(b.notes)
		err := b.attempt(func() (err error) {
			id, err = b.launch(i, image, v)
			return err
		})
		if err != nil {
			b.notes = b.notes[:notes]
			first, last = cmp.Or(first, err), err
			continue
		}

		if v.sized {
			b.note("it has the type %s in place of %s: %s", sizedType(i), i.Type, Reason(first))
		}
		if v.private {
			b.note("it has no public address: %s", Reason(first))
		}
		return id, nil
	}

	if Reason(last) == Reason(first) {
		return "", first
	}
	return "", fmt.Errorf("%s A launch with less has failed too: %s", Reason(first), Reason(last))
}

func sizedType(i *Instance) string {
	return customtype.Size{VCPUs: i.VCPUs, MemoryMiB: i.MemoryMiB, Arch: i.Arch}.Name()
}

// getsAutomaticAddress reports whether the launch assigns the instance's public address. Otherwise it gets an Elastic IP or none.
func (b *builder) getsAutomaticAddress(i *Instance) bool {
	primary := i.Interfaces[0]
	return !b.Drill && primary.Public && !primary.Elastic && len(i.Interfaces) == 1 && b.reservedAddress(i) == ""
}

func (b *builder) launch(i *Instance, image string, v variant) (string, error) {
	f := with("ImageId", image, "InstanceType", i.Type, "MinCount", 1, "MaxCount", 1)
	for _, name := range slices.Sorted(maps.Keys(i.Settings)) {
		if slices.Contains(launchSettings, name) {
			f.set(name, i.Settings[name])
		} else {
			b.note("its setting %s is not applied", Printable(name))
		}
	}
	if v.sized {
		f.set("InstanceType", sizedType(i))
		for _, ofType := range []string{"CreditSpecification.CpuCredits", "CpuOptions.CoreCount", "CpuOptions.ThreadsPerCore"} {
			delete(f, ofType)
		}
	}
	f.tagged(1, "instance", b.instanceTags(i))

	// The snapshots count as unencrypted during the launch, so each encrypted volume gets a new key of this cloud.
	mappings := 0
	for _, disk := range i.Disks {
		if disk.Encrypted {
			mappings++
			name := "BlockDeviceMapping." + strconv.Itoa(mappings)
			f.set(name+".DeviceName", disk.Device).set(name+".Ebs.Encrypted", true)
		}
	}

	if err := b.addInterfaces(f, i, !v.private && b.getsAutomaticAddress(i)); err != nil {
		return "", err
	}
	made, err := call[gen.Reservation](b.Receiver, b.owner, "RunInstances", f)
	if err != nil {
		return "", err
	}
	return *made.Instances[0].InstanceId, nil
}

// instanceTags hides EC2 from the guest, as an import does. Otherwise cloud-init would find a new instance ID, replace the SSH
// host keys, and run the user data again.
func (b *builder) instanceTags(i *Instance) model.Tags {
	tags := b.tagsOf(i.Resource)
	if b.NewIdentity {
		return tags
	}
	tags[model.TagEC2Identity] = model.IdentityOff
	if len(tags) > maxTags {
		delete(tags, model.TagRecoveredFrom)
	}
	return tags
}

// addInterfaces adds the primary interface to a launch, and creates the others, because a launch can choose only one MAC address.
func (b *builder) addInterfaces(launch form, i *Instance, public bool) error {
	for n, nic := range i.Interfaces {
		prefix := fmt.Sprintf("NetworkInterface.%d.", n+1)
		launch.set(prefix+"DeviceIndex", nic.Index)
		tags := b.tagsOf(nic.Resource)
		tags[model.TagMAC] = nic.MAC

		if n == 0 {
			launch.set(prefix+"AssociatePublicIpAddress", public).tagged(2, "network-interface", tags)
			if len(i.Interfaces) > 1 {
				delete(launch, prefix+"AssociatePublicIpAddress")
			}
			if err := b.describeInterface(launch, prefix, nic); err != nil {
				return err
			}
			continue
		}

		f := form{}.tagged(1, "network-interface", tags)
		if err := b.describeInterface(f, "", nic); err != nil {
			return err
		}
		made, err := call[gen.CreateNetworkInterfaceResult](b.Receiver, b.owner, "CreateNetworkInterface", f)
		if err != nil {
			return err
		}
		launch.set(prefix+"NetworkInterfaceId", *made.NetworkInterface.NetworkInterfaceId)
	}
	return nil
}

// describeInterface adds the parameters that RunInstances and CreateNetworkInterface share.
func (b *builder) describeInterface(f form, prefix string, nic Interface) error {
	subnet := b.subnetFor(nic.Subnet)
	if subnet == nil {
		return b.missing("subnet")
	}
	f.set(prefix+"SubnetId", subnet.ID).set(prefix+"Description", nic.Description)

	// Without a group, the interface would get the default group, which may allow more.
	var groups []string
	for _, id := range nic.Groups {
		if b.groupFor(id) == "" {
			return b.missing("security group")
		}
		groups = append(groups, b.groupFor(id))
	}
	f.list(prefix+"SecurityGroupId", groups)

	for n, address := range nic.Addresses {
		name := fmt.Sprintf("%sPrivateIpAddresses.%d.", prefix, n+1)
		f.set(name+"PrivateIpAddress", address).set(name+"Primary", n == 0)
	}
	if nic.IPv6 > 0 && subnet.IPv6.CIDR.IsValid() {
		f.set(prefix+"Ipv6AddressCount", nic.IPv6)
	}
	return nil
}

// missing returns the error for a part of the network that could not be created. The notes have the reason.
func (b *builder) missing(kind string) error {
	if len(b.notes) > 0 {
		return fmt.Errorf("its %s is missing; %s", kind, b.notes[0])
	}
	return errors.New("its " + kind + " is missing")
}

// finishInterfaces sets what a launch cannot, and creates the routes that lead to the instance.
func (b *builder) finishInterfaces(i *Instance, instance string) error {
	for n := range store.InterfacesByInstance.All(b.Tx, instance) {
		nic := i.Interfaces[slices.IndexFunc(i.Interfaces, func(nic Interface) bool { return nic.Index == n.DeviceIndex })]
		modify := func(f form) error { return b.do("ModifyNetworkInterfaceAttribute", f.set("NetworkInterfaceId", n.ID)) }

		if nic.Router {
			if err := modify(with("SourceDestCheck.Value", false)); err != nil {
				return err
			}
		}
		if !n.DeleteOnTermination { // otherwise it would keep the address from the next recovery
			if err := modify(with("Attachment.AttachmentId", n.AttachmentID, "Attachment.DeleteOnTermination", true)); err != nil {
				return err
			}
		}
		if err := b.addRoutes(nic.ID, "NetworkInterfaceId", n.ID); err != nil {
			return err
		}

		reserved := ""
		if nic.Index == 0 {
			reserved = b.reservedAddress(i)
		}
		if b.Drill || (reserved == "" && (!nic.Public || b.getsAutomaticAddress(i))) {
			continue
		}
		if err := b.optional("its Elastic IP", func() error { return b.addElasticIP(n.ID, reserved) }); err != nil {
			return err
		}
	}
	return nil
}

// reservedAddress returns the free Elastic IP that the account has tagged for an instance, or "".
func (b *builder) reservedAddress(i *Instance) string {
	for a := range store.ElasticIPsByAccount.All(b.Tx, b.owner.Account) {
		name := a.Tags[model.TagRecoveryFor]
		if a.Region == b.owner.Region && a.Association == "" && (name == i.Name() || name == b.Site+"/"+i.Name()) {
			return a.ID
		}
	}
	return ""
}

// addElasticIP associates an Elastic IP with an interface. Without an allocation, it allocates one.
func (b *builder) addElasticIP(nic, allocation string) error {
	if allocation == "" {
		made, err := call[gen.AllocateAddressResult](b.Receiver, b.owner, "AllocateAddress", form{})
		if err != nil {
			return err
		}
		allocation = *made.AllocationId
	}
	return b.do("AssociateAddress", with("AllocationId", allocation, "NetworkInterfaceId", nic))
}

// finishInstance deregisters the image. An instance that is stopped within its launch's transaction never gets a guest.
func (b *builder) finishInstance(i *Instance, id, image string, runs bool) error {
	gone := *store.Images.Get(b.Tx, image)
	gone.State, gone.Deregistered = lifecycle.ImageDeregistered, b.Tx.Now()
	if err := store.Images.Put(b.Tx, &gone); err != nil {
		return err
	}

	// The key is on the disk already. The row only tells clients and the metadata service which key that is.
	instance := *store.Instances.Get(b.Tx, id)
	instance.KeyName, instance.PublicKey = i.KeyName, i.PublicKey
	if err := store.Instances.Put(b.Tx, &instance); err != nil || runs {
		return err
	}
	return lifecycle.Stop(b.Tx, &instance, true)
}
