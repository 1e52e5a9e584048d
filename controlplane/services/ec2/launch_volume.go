package ec2

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// volumeSpec describes a volume to create for each instance of a launch.
type volumeSpec struct {
	device              string            // the device name, such as /dev/sda1
	root                bool              // the instance boots from this volume
	shape               model.VolumeShape // the type, size and performance
	from                content           // the snapshot or image that the volume is created from; zero for an empty volume
	deleteOnTermination bool              // delete the volume when its instance terminates

	encryption encryption // whether the request asks for encryption, and with which key
}

// rootVolume returns an image's default root volume, which a launch can override.
func rootVolume(image *model.Image) volumeSpec {
	s := contentVolume(image, image.RootDevice)
	s.root = true
	if image.ISO {
		s.from, s.shape.SizeGiB = content{}, isoRootGiB
	}
	if image.Root.Device != "" {
		s.shape, s.deleteOnTermination = image.Root.Shape, image.Root.DeleteOnTermination
	}
	return s
}

// imageVolumes returns an image's default volumes, with the root volume first. A launch can override them.
func imageVolumes(c *action.Call, image *model.Image) ([]volumeSpec, error) {
	out := []volumeSpec{rootVolume(image)}
	if image.ISO {
		out = append(out, contentVolume(image, model.CDDevices[0]))
	}

	for _, d := range image.Devices {
		s := volumeSpec{device: d.Device, shape: d.Shape, deleteOnTermination: d.DeleteOnTermination, encryption: encryption{d.Encrypted, d.KMSKey}}
		// Skip the check of the snapshot's permissions: a caller who may use the image may also use its snapshots.
		if made := store.Snapshots.Get(c, d.SnapshotID); made != nil {
			s.from = content{made.ID, "", made.SizeGiB}
		} else if d.SnapshotID != "" {
			var err error
			if s.from, err = snapshotContent(c, d.SnapshotID); err != nil {
				return nil, err
			}
		}
		out = append(out, s)
	}
	return out, nil
}

// imageDevices converts the block device mappings of a new image (EC2's list of which disk is at which device name) to
// the image's volumes. It omits the root volume, whose device name is root.
func imageDevices(c *action.Call, all []*gen.BlockDeviceMapping, root string) (out []model.ImageDevice, err error) {
	if err := checkMappings(all); err != nil {
		return nil, err
	}
	for _, m := range all {
		if m.Ebs == nil || attachmentPoint(*m.DeviceName) == attachmentPoint(root) {
			continue
		}
		s := newDataVolume(c, *m.DeviceName)
		if err := s.applyMapping(c, m.Ebs); err != nil {
			return nil, err
		}
		out = append(out, model.ImageDevice{Device: s.device, Shape: s.shape, SnapshotID: s.from.snapshot, DeleteOnTermination: s.deleteOnTermination, Encrypted: s.encrypts(c), KMSKey: s.encryption.key})
	}
	if out != nil && !c.Knows(schema.Volumes) {
		return nil, store.ErrUpgrading
	}
	return out, nil
}

// launchVolumes returns the volumes of a launch: the image's volumes, changed by the request's block device mappings.
// Each mapping adds, changes or omits the volume at one device name.
func launchVolumes(c *action.Call, all []*gen.BlockDeviceMapping, image *model.Image) ([]volumeSpec, error) {
	out, err := imageVolumes(c, image)
	if err != nil {
		return nil, err
	}
	root := rootMapping(all, image.RootDevice, kit.Map(out[1:], func(s volumeSpec) string { return s.device }))

	for _, m := range all {
		at := slices.IndexFunc(out, func(s volumeSpec) bool { return attachmentPoint(s.device) == attachmentPoint(*m.DeviceName) })
		if m == root {
			at = 0
		}
		omit := omits(m)
		switch {
		case at == 0 && m != root:
			continue // this mapping only omits an alias of the root device, which another mapping describes
		case at > 0 && out[at].device != *m.DeviceName:
			return nil, apierr.New("InvalidBlockDeviceMapping",
				"The device '%s' is the same device as '%s' in the image. Use the image's device name.", *m.DeviceName, out[at].device)
		case omit && at == 0:
			return nil, apierr.New("InvalidBlockDeviceMapping", "The root device '%s' cannot be omitted.", image.RootDevice)
		case omit && at > 0:
			out = slices.Delete(out, at, at+1)
			continue
		case omit, at < 0 && m.VirtualName != nil:
			continue // no volume is needed; temporary local disks (VirtualName) come with the instance type
		case m.Ebs == nil:
			return nil, apierr.New("InvalidBlockDeviceMapping", "The block device mapping for '%s' does not specify a volume.",
				apierr.Clip(*m.DeviceName))
		}

		s := newDataVolume(c, *m.DeviceName)
		if at >= 0 {
			s = out[at]
		}
		if err := s.applyMapping(c, m.Ebs); err != nil {
			return nil, err
		}
		if at >= 0 {
			out[at] = s
		} else {
			out = append(out, s)
		}
	}

	if len(out) > 1 && !c.Knows(schema.Volumes) {
		return nil, store.ErrUpgrading
	}
	return out, nil
}

// applyMapping overrides the volume's settings with those of a block device mapping.
func (s *volumeSpec) applyMapping(c *action.Call, e *gen.EbsBlockDevice) (err error) {
	invalid := func(format string, args ...any) error {
		return apierr.New("InvalidBlockDeviceMapping", format, args...)
	}
	if id := ptr.Val(e.SnapshotId); id != "" && id != s.from.snapshot {
		from, err := snapshotContent(c, id)
		switch {
		case err != nil:
			return err
		case s.root && s.from.snapshot == "":
			return invalid("The root device '%s' of an ISO starts empty, and cannot use a snapshot.", s.device)
		case s.root:
			return invalid("The root device '%s' must use the image's snapshot, '%s'.", s.device, s.from.snapshot)
		}
		s.from, s.shape.SizeGiB = from, from.sizeGiB
	}

	size := ptr.Or(e.VolumeSize, int64(max(s.shape.SizeGiB, s.from.sizeGiB)))
	kind, rates := ptr.Or(e.VolumeType, s.shape.Type), shapeRequest{e.Iops, e.Throughput}
	switch {
	case size == 0:
		return invalid("The block device mapping for '%s' must specify a size or a snapshot.", s.device)
	case size < int64(s.from.sizeGiB):
		return invalid("Volume of size %dGB is smaller than snapshot '%s', expect size >= %dGB", size, s.from.snapshot, s.from.sizeGiB)
	case s.root && !volumeTypes[kind].boots:
		return invalid("Volume type %s cannot be used as a boot volume.", kind)
	}

	if kind == s.shape.Type && s.shape.IOPS > 0 { // with the same volume type, the image's IOPS and throughput are the defaults
		rates.iops = cmp.Or(rates.iops, new(int64(s.shape.IOPS)))
		if volumeTypes[kind].throughput {
			rates.throughput = cmp.Or(rates.throughput, new(int64(s.shape.ThroughputMiB)))
		}
	}

	s.deleteOnTermination = ptr.Or(e.DeleteOnTermination, s.deleteOnTermination)
	if e.Encrypted != nil {
		s.encryption = encryptionOf(e.Encrypted, e.KmsKeyId)
	}
	s.shape, err = shapeOf(kind, size, rates)
	return err
}

// checkMappings validates block device mappings (the disks that a request asks for), as far as that is possible without
// the database.
func checkMappings(all []*gen.BlockDeviceMapping) error {
	seen := map[string]bool{}
	for _, m := range all {
		if m == nil || ptr.Val(m.DeviceName) == "" {
			return resource.MissingParameter("BlockDeviceMapping.DeviceName")
		}
		if at := attachmentPoint(*m.DeviceName); seen[at] {
			return apierr.New("InvalidBlockDeviceMapping", "The device '%s' is used in more than one block-device mapping", apierr.Clip(*m.DeviceName))
		} else {
			seen[at] = true
		}
		if name := ptr.Val(m.VirtualName); name != "" && !strings.HasPrefix(name, "ephemeral") {
			return apierr.New("InvalidBlockDeviceMapping", "Invalid virtual name '%s'. Expecting a name such as ephemeral0.", apierr.Clip(name))
		}
		if err := checkMappedVolume(*m.DeviceName, m.Ebs); err != nil {
			return err
		}
	}
	return nil
}

// checkMappedVolume validates the device name and the volume settings of one mapping. e is nil if the mapping has no
// volume.
func checkMappedVolume(device string, e *gen.EbsBlockDevice) error {
	if e == nil {
		return nil
	}
	if !deviceNames.MatchString(device) {
		return apierr.New("InvalidBlockDeviceMapping", "Invalid device name %s", apierr.Clip(device))
	}
	if err := resource.CheckOneOf("volumeType", e.VolumeType, "standard", "io1", "io2", "gp2", "sc1", "st1", "gp3"); err != nil {
		return err
	}
	if e.VolumeSize != nil && *e.VolumeSize < 1 {
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter volumeSize is invalid. Expecting a value greater than 0.", *e.VolumeSize)
	}
	if e.OutpostArn != nil {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: Outposts.")
	}
	return checkEncryption(e.Encrypted, e.KmsKeyId)
}

// encrypts reports whether the volume is to be encrypted.
func (s *volumeSpec) encrypts(c *action.Call) bool {
	return s.encryption.encrypts(c, store.Snapshots.Get(c, s.from.snapshot))
}

// createVolumes stores the volumes of a new instance, and assigns them to its host.
func (a *API) createVolumes(c *action.Call, l *launch, i *model.Instance, host string) error {
	for _, s := range l.volumes {
		v := model.Volume{
			ID: ids.Beside(ids.Volume, i.ID), Owned: i.Owned, Zone: i.Zone, Host: host, ImageDigest: s.from.digest, SnapshotID: s.from.snapshot,
			Instance: i.ID, Device: s.device, DeleteOnTermination: s.deleteOnTermination, Tags: l.tags["volume"].Clone(),
		}
		if s.root {
			v.ID = i.RootVolume
		}
		setShape(&v, s.shape)

		of := store.Snapshots.Get(c, s.from.snapshot)
		var err error
		if v.KMSKey, v.DataKey, err = a.newKey(c, s.encryption, of, false); err != nil {
			return err
		}
		if err := lifecycle.LaunchVolume(c.Tx, v, s.root); err != nil {
			return err
		}
	}
	return nil
}

// requiredDisks returns how many non-root disks the host must support. With an encrypted volume it returns at least 1,
// to rule out old hosts: those that support no extra disks do not support encryption either.
func (l *launch) requiredDisks(c *action.Call) int {
	if slices.ContainsFunc(l.volumes, func(s volumeSpec) bool { return s.encrypts(c) }) {
		return max(1, len(l.volumes)-1)
	}
	return len(l.volumes) - 1
}

// volumesToPlace describes each instance's volumes to the scheduler.
func (l *launch) volumesToPlace() []scheduler.Volume {
	return kit.Map(l.volumes, func(s volumeSpec) scheduler.Volume {
		return scheduler.Volume{Type: s.shape.Type, Pool: l.tags["volume"][model.TagPool], MiB: s.shape.SizeGiB << 10}
	})
}

// hostsWithSnapshots returns the hosts that can create a launch's volumes from their snapshots. The hosts in near store
// all the snapshots themselves. The hosts in able can read the snapshots, possibly from another host. A nil list means
// all hosts.
func hostsWithSnapshots(c *action.Call, volumes []volumeSpec) (near, able []string, err error) {
	var of []*model.Snapshot
	for _, v := range volumes {
		if s := store.Snapshots.Get(c, v.from.snapshot); s != nil && v.from.digest == "" {
			of = append(of, s)
		}
	}
	if len(of) == 0 {
		return nil, nil, nil
	}

	near, hosts := []string{}, 0
	for h := range store.Hosts.List(c) {
		hosts++
		if !slices.ContainsFunc(of, func(s *model.Snapshot) bool { return !s.IsIn(h.Repository) }) {
			near = append(near, h.ID)
		}
		if !slices.ContainsFunc(of, func(s *model.Snapshot) bool { return !lifecycle.CanRead(c, s, h) }) {
			able = append(able, h.ID)
		}
	}

	switch {
	case able == nil:
		return nil, nil, apierr.WithStatus(500, "InsufficientInstanceCapacity", "No host can currently access the snapshot '%s'.", of[0].ID).
			Because("no host uses the snapshot's repository; see --snapshots")
	case len(near) == hosts:
		return nil, nil, nil
	case len(able) == hosts:
		return near, nil, nil
	}
	return near, able, nil
}

// explainSnapshotAccess extends a capacity error with a note that only some hosts can read the launch's snapshots.
// reach lists those hosts; if it is nil, all hosts can, and err is returned unchanged.
func explainSnapshotAccess(err error, reach []string) error {
	if reach == nil || !apierr.Is(err, "InsufficientInstanceCapacity") {
		return err
	}
	explained := *apierr.From(err)
	explained.Message += " Only some hosts can access the snapshots of this image or its volumes. " +
		"Try another zone, or ask the operator whether the host with these snapshots is down or needs an upgrade."
	return &explained
}
