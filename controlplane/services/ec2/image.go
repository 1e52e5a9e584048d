package ec2

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/requirements"
)

func (a *API) registerImages(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeImages"}, a.describeImages)
	wire.Handle(r, wire.Spec{Name: "DeregisterImage", Resource: "image", Mutates: true}, a.deregisterImage)
	wire.Handle(r, wire.Spec{Name: "DescribeImageAttribute", Resource: "image"}, a.describeImageAttribute)
	wire.Handle(r, wire.Spec{Name: "ModifyImageAttribute", Resource: "image", Mutates: true}, a.modifyImageAttribute)
	a.registerRegisterImage(r)
	a.registerCreateImage(r)
	wire.Handle(r, wire.Spec{Name: "CopyImage", Resource: "+image +snapshot", Mutates: true, Partial: "no encrypted copies of imported files"}, a.copyImage)
	wire.Check(r, "CopyImage", checkCopyImage)
	a.registerImageStates(r)
	a.registerImageTasks(r)
	a.registerFastLaunch(r)
	a.registerAllowedImages(r)
}

// The states of an image.
const (
	imageAvailable    = lifecycle.ImageAvailable
	imageDeregistered = lifecycle.ImageDeregistered
)

// LocalImage is an image whose file is in the image store already.
type LocalImage struct {
	Owner        model.Owned
	Name         string // 3 to 128 characters
	Description  string
	Digest       string // sha256 of the qcow2 in hex
	Source       string // digest of the source file, such as sha256:..., if known
	SizeBytes    int64
	VirtualBytes int64
	RootGiB      int    // default size of the root volume; a larger disk keeps its own size
	Arch         string // x86_64 if empty
	RootDevice   string // /dev/xvda if empty
	BootMode     string // legacy-bios if empty
	SecureBoot   bool   // requires UEFI
	TPM          string // v2.0 or empty; requires UEFI
	Public       bool
	ISO          bool // the file is a CD; RootGiB is then the size of the empty root volume
	Tags         model.Tags

	Platform   string // model.PlatformWindows or empty
	Compatible bool   // its instances get compatible hardware; Windows implies that
	Data       []DataDisk

	Requirements requirements.Set
}

// RegisterLocalImage creates an image from a file in the image store. Registering the same file under the same name
// again returns the existing image. Errors are EC2's: InvalidAMIName.*.
func RegisterLocalImage(tx *store.Tx, in LocalImage) (*model.Image, error) {
	if err := checkImageName(in.Name); err != nil {
		return nil, err
	}
	for i := range store.ImagesByName.All(tx, store.Key(in.Owner.Account, in.Owner.Region, in.Name)) {
		switch {
		case i.State != imageAvailable && i.State != lifecycle.ImagePending:
		case in.Digest != "" && i.Digest == in.Digest && i.ISO && !in.ISO:
			return nil, apierr.New("InvalidAMIName.Duplicate",
				"AMI name %s is already in use by AMI %s, which has this file as a CD. Choose another name to import it as a disk.", in.Name, i.ID)
		case in.Digest != "" && i.Digest == in.Digest, in.Source != "" && i.Source == in.Source:
			return i, nil
		default:
			return nil, apierr.New("InvalidAMIName.Duplicate", "AMI name %s is already in use by AMI %s", in.Name, i.ID)
		}
	}
	if err := checkArchBootMode(in.Arch, in.BootMode); err != nil {
		return nil, err
	}
	in.BootMode = cmp.Or(in.BootMode, defaultBootMode(in.Arch))
	if err := checkBootMode(in.BootMode, in.TPM, in.SecureBoot); err != nil {
		return nil, err
	}
	i := &model.Image{
		ID: ids.New(ids.Image), Owned: in.Owner, Name: in.Name, Description: in.Description,
		Digest: in.Digest, Source: in.Source, SizeBytes: in.SizeBytes, VirtualBytes: in.VirtualBytes,
		Arch: cmp.Or(in.Arch, "x86_64"), RootDevice: cmp.Or(in.RootDevice, "/dev/xvda"), BootMode: in.BootMode, SecureBoot: in.SecureBoot, TPM: in.TPM,
		SnapshotID: ids.New(ids.Snapshot), ENASupport: true, Public: in.Public, State: imageAvailable,
		Created: tx.Now(), Tags: in.Tags.Clone(), Requirements: in.Requirements.String(),
	}
	if err := addMachine(tx, i, in); err != nil {
		return nil, err
	}
	if in.ISO {
		if !tx.Knows(schema.Peripherals) {
			return nil, store.ErrUpgrading
		}
		i.ISO, i.Hardware = true, model.HardwareCompatible
	}
	in.RootGiB = max(in.RootGiB, in.Requirements.DiskGiB)
	if root := rootVolume(i); in.RootGiB > root.from.sizeGiB {
		var err error
		if root.shape, err = shapeOf(root.shape.Type, int64(in.RootGiB), shapeRequest{}); err != nil {
			return nil, err
		}
		i.Root = model.ImageDevice{Device: root.device, Shape: root.shape, DeleteOnTermination: root.deleteOnTermination}
	}
	return i, store.Images.Put(tx, i)
}

// imageNameIsFree returns an error if the caller already has an image with the name.
func imageNameIsFree(c *action.Call, name string) error {
	for i := range store.ImagesByName.All(c, store.Key(c.Account, c.Region, name)) {
		if i.State != imageDeregistered {
			return apierr.New("InvalidAMIName.Duplicate", "AMI name %s is already in use by AMI %s", apierr.Clip(name), i.ID)
		}
	}
	return nil
}

func checkImageName(name string) error {
	if len(name) < 3 || len(name) > 128 || strings.ContainsFunc(name, notInImageName) {
		return apierr.New("InvalidAMIName.Malformed",
			"AMI names must be between 3 and 128 characters long, and may contain letters, numbers, and ( ) [ ] . / - ' @ _ and spaces. "+
				"The specified name is %q", apierr.Clip(name))
	}
	return nil
}

// notInImageName reports whether a character is forbidden in an image's name.
func notInImageName(r rune) bool {
	return (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && !strings.ContainsRune("()[] ./-'@_", r)
}

// imageVisible reports whether the caller may see and launch an image.
func imageVisible(c *action.Call, i *model.Image) bool {
	return org.SeesImage(c, i, c.Account, c.Region) && !imageBarred(c, i)
}

func noImage(missing ...string) error {
	if len(missing) == 1 {
		return apierr.New("InvalidAMIID.NotFound", "The image id '[%s]' does not exist", missing[0])
	}
	return apierr.New("InvalidAMIID.NotFound", "The image ids '[%s]' do not exist", strings.Join(missing, ", "))
}

// getImage returns an image that the caller may see.
func getImage(c *action.Call, id string) (*model.Image, error) {
	if !ids.Valid(ids.Image, id) {
		return nil, resource.Images.Kind.Check(id)
	}
	i := store.Images.Get(c.Tx, id)
	switch {
	case i == nil || !imageVisible(c, i):
		return nil, noImage(id)
	case i.State != imageAvailable:
		return nil, apierr.New("InvalidAMIID.Unavailable", "The image ID '%s' is no longer available", id)
	}
	return i, nil
}

// ownImage returns an image that the caller may change.
func ownImage(c *action.Call, id *string) (*model.Image, error) {
	i, err := getImage(c, ptr.Val(id))
	if err == nil && i.Account != c.Account {
		return nil, apierr.WithStatus(403, "AuthFailure", "Not authorized for image:%s", i.ID)
	}
	return i, err
}

// sizeGiB is the size of the smallest volume that holds the image.
func sizeGiB(i *model.Image) int { return int((i.VirtualBytes + 1<<30 - 1) >> 30) }

var imageFilters = wire.FilterTable[*imageRow]{
	Fields: map[string]func(*imageRow) []string{
		"architecture": func(i *imageRow) []string { return resource.StringValue(i.Arch) },
		"block-device-mapping.delete-on-termination": ofMappings(func(e *gen.EbsBlockDevice, _ string) []string { return resource.BoolValue(*e.DeleteOnTermination) }),
		"block-device-mapping.device-name":           ofMappings(func(_ *gen.EbsBlockDevice, device string) []string { return resource.StringValue(device) }),
		"block-device-mapping.encrypted":             ofMappings(func(e *gen.EbsBlockDevice, _ string) []string { return resource.BoolValue(*e.Encrypted) }),
		"block-device-mapping.snapshot-id":           ofMappings(func(e *gen.EbsBlockDevice, _ string) []string { return resource.StringValue(ptr.Val(e.SnapshotId)) }),
		"block-device-mapping.volume-size":           ofMappings(func(e *gen.EbsBlockDevice, _ string) []string { return resource.IntValue(*e.VolumeSize) }),
		"block-device-mapping.volume-type":           (*imageRow).volumeTypes,
		"boot-mode":                                  func(i *imageRow) []string { return resource.StringValue(i.BootMode) },
		"creation-date":                              func(i *imageRow) []string { return resource.StringValue(creationDate(i.Created)) },
		"description":                                func(i *imageRow) []string { return resource.StringValue(i.Description) },
		"ena-support":                                func(i *imageRow) []string { return resource.BoolValue(i.ENASupport) },
		"free-tier-eligible":                         func(*imageRow) []string { return resource.BoolValue(false) },
		"hypervisor":                                 func(*imageRow) []string { return resource.StringValue("xen") },
		"image-allowed":                              func(i *imageRow) []string { return resource.BoolValue(ptr.Or(i.allowed, true)) },
		"image-id":                                   func(i *imageRow) []string { return resource.StringValue(i.ID) },
		"image-type":                                 func(*imageRow) []string { return resource.StringValue("machine") },
		"imds-support":                               func(i *imageRow) []string { return resource.StringValue(i.IMDSSupport) },
		"is-public":                                  func(i *imageRow) []string { return resource.BoolValue(i.Public) },
		"kernel-id":                                  resource.NoValue[*imageRow],
		"manifest-location":                          func(i *imageRow) []string { return resource.StringValue(i.location()) },
		"name":                                       func(i *imageRow) []string { return resource.StringValue(i.Name) },
		"owner-alias":                                func(i *imageRow) []string { return resource.StringValue(publisher.OwnerAlias(i.publisher)) },
		"owner-id":                                   func(i *imageRow) []string { return resource.StringValue(i.owner()) },
		"platform":                                   func(i *imageRow) []string { return resource.StringValue(i.Platform) },
		"product-code":                               resource.NoValue[*imageRow],
		"product-code.type":                          resource.NoValue[*imageRow],
		"ramdisk-id":                                 resource.NoValue[*imageRow],
		"root-device-name":                           func(i *imageRow) []string { return resource.StringValue(i.RootDevice) },
		"root-device-type":                           func(*imageRow) []string { return resource.StringValue("ebs") },
		"source-image-id":                            func(i *imageRow) []string { return resource.StringValue(i.OfImage) },
		"source-image-region":                        func(i *imageRow) []string { return resource.StringValue(i.OfRegion) },
		"source-instance-id":                         func(i *imageRow) []string { return resource.StringValue(i.OfInstance) },
		"sriov-net-support":                          resource.NoValue[*imageRow],
		"state":                                      func(i *imageRow) []string { return resource.StringValue(i.State) },
		"state-reason-code":                          func(i *imageRow) []string { return resource.StringValue(i.reasonCode()) },
		"state-reason-message":                       func(i *imageRow) []string { return resource.StringValue(string(i.overlap)) },
		"tpm-support":                                func(i *imageRow) []string { return resource.StringValue(i.TPM) },
		"virtualization-type":                        func(*imageRow) []string { return resource.StringValue("hvm") },
	},
	Tags: func(i *imageRow) map[string]string { return i.tags() },
}

// imageRow is an image as one caller sees it.
type imageRow struct {
	*model.Image
	account string
	allowed *bool          // by the account's criteria; nil without any
	overlap copies.Overlap // only the owner sees it

	derived model.Tags // settings such as the login user, which only Mica's own clients see as tags

	// These are set in a row that shows the image under a publisher's name.
	publisher  string // the publisher's account ID
	volumeType string // of the publisher's root volume; may be empty
	suffix     string // follows the ID in the row's page key
}

// tags returns the row's tags. Only the owner sees the stored tags.
func (i *imageRow) tags() model.Tags {
	var stored model.Tags
	if i.Account == i.account {
		stored = i.Tags
	}
	if len(i.derived) == 0 {
		return stored
	}
	out := model.Tags{}
	maps.Copy(out, stored)
	maps.Copy(out, i.derived)
	return out
}

// reasonCode returns the code of the image's StateReason, or "".
func (i *imageRow) reasonCode() string {
	if i.overlap == "" {
		return ""
	}
	return model.ReasonSharedStorage
}

// imagesOf yields the images that a caller may see.
func imagesOf(c *action.Call) iter.Seq[*imageRow] {
	return func(yield func(*imageRow) bool) {
		for i := range store.Images.List(c.Tx) {
			own := i.Account == c.Account
			if !imageVisible(c, i) || i.State == imageDeregistered || (i.State != imageAvailable && !own) {
				continue
			}

			row := &imageRow{Image: asShown(c, i), account: c.Account, allowed: imageAllowed(c, i)}
			if own {
				row.overlap = copies.ImageOverlap(c, i)
			}
			if !yield(row) {
				return
			}
		}
	}
}

// asShown returns an image as failed if one of its snapshots is damaged or lost.
func asShown(r store.Reader, i *model.Image) *model.Image {
	if i.Digest != "" && len(i.Devices) == 0 {
		return i
	}
	for _, id := range i.Snapshots() {
		if s := store.Snapshots.Get(r, id); s != nil && s.Damage != "" && i.State == imageAvailable {
			failed := *i
			failed.State = lifecycle.ImageFailed
			return &failed
		}
	}
	return i
}

func (a *API) describeImages(c *action.Call, in *gen.DescribeImagesRequest) (*gen.DescribeImagesResult, error) {
	var unknown []string
	for _, id := range in.ImageIds {
		_, err := getImage(c, id)
		if i := store.Images.Get(c.Tx, id); i != nil && i.Account == c.Account && i.State != imageDeregistered {
			err = nil // include an image that is still being created
		}
		switch {
		case apierr.Is(err, "InvalidAMIID.NotFound"):
			unknown = append(unknown, id)
		case apierr.Is(err, "InvalidAMIID.Unavailable"): // EC2 lists nothing for a deregistered image, and Terraform waits for that
		case err != nil:
			return nil, err
		}
	}
	if unknown != nil {
		return nil, noImage(unknown...)
	}
	match, err := imageFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	lookup := imageLookup{c: c, in: in, operator: a.env.Operator, match: match}
	l := resource.Listing[*imageRow]{
		Action: "DescribeImages", Kind: resource.Images.Kind, ID: func(i *imageRow) string { return i.ID + i.suffix },
		Limits: wire.PageLimits{Min: 1, Max: 1000}, Rows: lookup.rows,
	}
	rows, next, err := l.Page(c, nil, nil, in.MaxResults, in.NextToken)
	if err == nil && len(rows) == 0 {
		err = lookup.explainEmpty()
	}
	return &gen.DescribeImagesResult{Images: kit.Map(rows, toImage), NextToken: next}, err
}

// executableByAny reports whether one of the users has an explicit launch permission. The user "all" matches a public
// image.
func executableByAny(c *action.Call, i *imageRow, users []string) bool {
	return len(users) == 0 || slices.ContainsFunc(users, func(u string) bool {
		switch u {
		case "all":
			return i.Public
		case "self":
			u = c.Account
		}
		// The owner can see all accounts that an image is shared with. Any other account can see only its own
		// permission.
		return i.Account == u || ((i.Account == c.Account || u == c.Account) && org.ImageSharedWith(c, i.Image, u))
	})
}

func creationDate(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000Z") }

func imageMapping(i *model.Image) []*gen.BlockDeviceMapping {
	root := rootVolume(i)
	out := []*gen.BlockDeviceMapping{{
		DeviceName: &i.RootDevice,
		Ebs: &gen.EbsBlockDevice{
			DeleteOnTermination: &root.deleteOnTermination, SnapshotId: &i.SnapshotID, VolumeSize: new(int64(root.shape.SizeGiB)),
			VolumeType: &root.shape.Type, Iops: rate(root.shape.IOPS), Throughput: rate(root.shape.ThroughputMiB), Encrypted: &i.Encrypted,
		},
	}}
	if i.ISO {
		out = isoMappings(out[0], i)
	}
	for _, d := range i.Devices {
		out = append(out, &gen.BlockDeviceMapping{DeviceName: &d.Device, Ebs: &gen.EbsBlockDevice{
			DeleteOnTermination: &d.DeleteOnTermination, SnapshotId: ptr.NonZero(d.SnapshotID), VolumeSize: new(int64(d.Shape.SizeGiB)),
			VolumeType: &d.Shape.Type, Iops: rate(d.Shape.IOPS), Throughput: rate(d.Shape.ThroughputMiB), Encrypted: &d.Encrypted,
		}})
	}
	return out
}

// ofMappings returns a filter field over the EBS volumes in an image's block device mappings.
func ofMappings(get func(e *gen.EbsBlockDevice, device string) []string) func(*imageRow) []string {
	return func(i *imageRow) (out []string) {
		for _, m := range imageMapping(i.Image) {
			out = append(out, get(m.Ebs, *m.DeviceName)...)
		}
		return out
	}
}

func toImage(i *imageRow) *gen.Image {
	out := &gen.Image{
		Architecture: &i.Arch, CreationDate: new(creationDate(i.Created)), ImageId: &i.ID, ImageLocation: new(i.location()),
		ImageType: new("machine"), Public: &i.Public, OwnerId: new(i.owner()),
		Platform: ptr.NonZero(i.Platform), PlatformDetails: new(model.PlatformDetails(i.Platform)), UsageOperation: new(usageOperation(i.Platform)),
		State: &i.State, BlockDeviceMappings: imageMapping(i.Image), EnaSupport: &i.ENASupport, Hypervisor: new("xen"),
		Name: &i.Name, RootDeviceName: &i.RootDevice, RootDeviceType: new("ebs"), SriovNetSupport: new("simple"), VirtualizationType: new("hvm"),
		BootMode: ptr.NonZero(i.BootMode), Tags: resource.ToTags(i.tags()), DeregistrationProtection: new(cmp.Or(i.Protection, unprotected)), DeprecationTime: deprecationTime(i.Image),
		ImageAllowed: i.allowed, SourceImageId: ptr.NonZero(i.OfImage), SourceImageRegion: ptr.NonZero(i.OfRegion), SourceInstanceId: ptr.NonZero(i.OfInstance),
	}
	out.Description = ptr.NonZero(i.Description)
	out.ImageOwnerAlias = ptr.NonZero(publisher.OwnerAlias(i.publisher))
	out.TpmSupport = ptr.NonZero(i.TPM)
	out.ImdsSupport = ptr.NonZero(i.IMDSSupport)
	if i.overlap != "" {
		out.StateReason = &gen.StateReason{Code: new(i.reasonCode()), Message: new(string(i.overlap))}
	}
	return out
}

func (a *API) deregisterImage(c *action.Call, in *gen.DeregisterImageRequest) (*gen.DeregisterImageResult, error) {
	i, err := ownImage(c, in.ImageId)
	if made := store.Images.Get(c.Tx, ptr.Val(in.ImageId)); made != nil && made.OwnedBy(c.Account, c.Region) && made.State != imageDeregistered {
		i, err = made, nil // include an image that is not available yet
	}
	if err != nil {
		return nil, err
	}
	if err := mayDeregister(c, i); err != nil {
		return nil, err
	}
	if err := lifecycle.DeregisterImage(c.Tx, i); err != nil {
		return nil, err
	}
	out := &gen.DeregisterImageResult{Return: new(true)}
	if ptr.Val(in.DeleteAssociatedSnapshots) {
		out.DeleteSnapshotResults, err = deleteWithImage(c, i)
	}
	return out, err
}
