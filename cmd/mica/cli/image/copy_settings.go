package image

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits of RegisterImage. The command checks them before it sends any data.
const (
	maxTags     = 50
	maxUefiData = 64000
)

// portableSettings are the tags with the prefix "mica:" that describe an image's system. The others name resources of the
// source cloud, such as the instance of an instance snapshot.
var portableSettings = []string{
	model.TagLoginUser, model.TagRequirements, model.TagHardware, model.TagBoot, model.TagEC2Identity, model.TagWatchdog,
}

// portableTags returns the tags that have a meaning in another cloud, and that a user may set.
func portableTags(tags []*gen.Tag) []*gen.Tag {
	return slices.DeleteFunc(slices.Clone(tags), func(t *gen.Tag) bool {
		key := ptr.Val(t.Key)
		ofMica := strings.HasPrefix(key, "mica:") && !slices.Contains(portableSettings, key)
		return ofMica || strings.HasPrefix(key, "aws:") || key == "dlm:managed"
	})
}

func hasFirmware(i *gen.Image, feature string) bool {
	return slices.Contains(strings.Fields(client.Tag(i.Tags, model.TagFirmware)), feature)
}

// registration returns the request for the new image, which still names the original's snapshots. It fails if the destination
// would refuse that request.
func (x *imageCopy) registration(ctx context.Context) (*gen.RegisterImageRequest, error) {
	i := x.original
	request := &gen.RegisterImageRequest{
		Name: &x.name, Description: i.Description, Architecture: i.Architecture, RootDeviceName: i.RootDeviceName,
		BootMode: i.BootMode, TpmSupport: i.TpmSupport, ImdsSupport: i.ImdsSupport, EnaSupport: i.EnaSupport,
		VirtualizationType: new("hvm"),
	}
	for _, m := range i.BlockDeviceMappings {
		if m.Ebs != nil {
			request.BlockDeviceMappings = append(request.BlockDeviceMappings, &gen.BlockDeviceMapping{DeviceName: m.DeviceName, Ebs: volumeLike(m.Ebs)})
		}
	}

	tags := append(portableTags(i.Tags), client.Tags(map[string]string{
		tagCopiedFrom:       *i.ImageId,
		model.TagPlatform:   ptr.Val(i.Platform),
		model.TagSecureBoot: cli.Either(hasFirmware(i, model.FirmwareSecureBoot), "true", ""),
	})...)
	if len(tags) > maxTags {
		return nil, fmt.Errorf("the copy would have %d tags, and the limit is %d; remove some tags of the original", len(tags), maxTags)
	}
	request.TagSpecifications = []*gen.TagSpecification{{ResourceType: new("image"), Tags: tags}}

	var err error
	if request.UefiData, err = x.uefiData(ctx); err != nil {
		return nil, err
	}

	dry := &gen.RegisterImageRequest{DryRun: new(true), Name: request.Name, TagSpecifications: request.TagSpecifications}
	if err := client.Call(ctx, x.to.Client, dry); !apierr.Is(err, "DryRunOperation") {
		return nil, fmt.Errorf("the destination would not register the image: %w", err)
	}
	return request, nil
}

// volumeLike returns a mapping's settings as a request needs them. A description has rates for more types than accept them.
func volumeLike(e *gen.EbsBlockDevice) *gen.EbsBlockDevice {
	out := &gen.EbsBlockDevice{
		SnapshotId: e.SnapshotId, VolumeSize: e.VolumeSize, VolumeType: e.VolumeType, DeleteOnTermination: e.DeleteOnTermination,
		Encrypted: ptr.NonZero(ptr.Val(e.Encrypted)),
	}
	switch ptr.Val(e.VolumeType) {
	case "gp3":
		out.Iops, out.Throughput = e.Iops, e.Throughput
	case "io1", "io2":
		out.Iops = e.Iops
	}
	return out
}

// uefiData returns the UEFI variables with which the original's instances begin, or nil.
func (x *imageCopy) uefiData(ctx context.Context) (*string, error) {
	i := x.original
	if !strings.HasPrefix(ptr.Val(i.BootMode), "uefi") {
		return nil, nil
	}
	if !hasFirmware(i, model.FirmwareUEFI) {
		return nil, errors.New("the source cloud runs an older release, which does not show whether an image has Secure Boot; upgrade that cloud")
	}
	if !hasFirmware(i, model.FirmwareVariables) {
		return nil, nil
	}

	out, err := client.Do(ctx, x.from.Client, &gen.DescribeImageAttributeRequest{ImageId: i.ImageId, Attribute: new("uefiData")})
	if err != nil {
		return nil, fmt.Errorf("read the image's UEFI variables, which only its owner can do: %w", err)
	}
	data := ptr.Val(out.UefiData).Value
	if n := len(ptr.Val(data)); n > maxUefiData {
		return nil, fmt.Errorf("the image's UEFI variables take %d bytes, but a cloud accepts only %d", n, maxUefiData)
	}
	return data, nil
}

// settingsOf returns what decides how an image's instances boot, by the names that an error shows.
func settingsOf(i *gen.Image) map[string]string {
	var disks []string
	for _, m := range i.BlockDeviceMappings {
		e := ptr.Val(m.Ebs)
		disks = append(disks, fmt.Sprint(*m.DeviceName, ptr.Val(e.VolumeSize), ptr.Val(e.VolumeType), ami.SnapshotOf(m) != ""))
	}

	return map[string]string{
		"architecture":     ptr.Val(i.Architecture),
		"boot mode":        ptr.Val(i.BootMode),
		"disks":            strings.Join(disks, " "),
		"firmware":         client.Tag(i.Tags, model.TagFirmware),
		"metadata options": ptr.Val(i.ImdsSupport),
		"platform":         ptr.Val(i.Platform),
		"TPM":              ptr.Val(i.TpmSupport),
		"virtual hardware": client.Tag(i.Tags, model.TagHardware),
	}
}

// differences names the settings in which a copy differs from the original, or returns "".
func (x *imageCopy) differences(made *gen.Image) string {
	want, got := settingsOf(x.original), settingsOf(made)
	names := slices.Sorted(maps.Keys(want))
	return strings.Join(slices.DeleteFunc(names, func(name string) bool { return want[name] == got[name] }), " and ")
}
