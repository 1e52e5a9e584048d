package ec2

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// usageOperation returns EC2's billing code of a platform.
func usageOperation(platform string) string {
	if platform == model.PlatformWindows {
		return "RunInstances:0002"
	}
	return "RunInstances"
}

// checkWindows refuses a Windows image that this cloud could not store or launch.
func checkWindows(knows bool, arch string) error {
	switch {
	case arch == "arm64":
		return apierr.New("InvalidParameterCombination", "Windows is not supported on the architecture arm64.")
	case !knows:
		return store.ErrUpgrading
	}
	return nil
}

// importPlatform returns the Platform of an import task. Empty leaves it to the descriptor of an OVA.
func importPlatform(c *action.Call, in *gen.ImportImageRequest, arch string) (string, error) {
	if ptr.Val(in.Platform) == "Windows" {
		return *in.Platform, checkWindows(c.Knows(schema.Windows), arch)
	}
	if !c.Knows(schema.Windows) {
		return "Linux", nil
	}
	return ptr.Val(in.Platform), nil
}

// registeredPlatform returns the platform of a RegisterImage request: that of its tag, or else that of the root snapshot.
func registeredPlatform(c *action.Call, base *model.Image, tags model.Tags) (string, error) {
	switch value := tags[model.TagPlatform]; strings.ToLower(value) {
	case "":
		return cmp.Or(base.Platform, ptr.Val(store.Snapshots.Get(c, base.SnapshotID)).Platform), nil
	case model.PlatformWindows:
		return model.PlatformWindows, nil
	case "linux":
		return "", nil
	default:
		return "", invalidTag(model.TagPlatform, value, "Expecting linux or windows.")
	}
}

// DataDisk is a file in the image store that becomes another volume of an image.
type DataDisk struct {
	Digest       string
	VirtualBytes int64
}

// addMachine gives a new image the platform, hardware and further disks of in. Hosts make snapshots of those disks, and the
// image is pending until they have finished.
func addMachine(tx *store.Tx, i *model.Image, in LocalImage) error {
	if in.Platform == model.PlatformWindows {
		if err := checkWindows(tx.Knows(schema.Windows), i.Arch); err != nil {
			return err
		}
		i.MakeWindows()
	}
	if in.Compatible {
		i.Hardware = model.HardwareCompatible
	}
	if len(in.Data) > 0 && !tx.Knows(schema.Windows) { // older servers would delete the files
		return store.ErrUpgrading
	}
	for n, d := range in.Data {
		s, err := lifecycle.ImportSnapshot(tx, model.Snapshot{Owned: i.Owned, Description: "Imported for " + i.ID, Import: model.DiskImport{Digest: d.Digest}})
		if err != nil {
			return importError(err)
		}
		i.State = lifecycle.ImagePending
		i.Devices = append(i.Devices, model.ImageDevice{
			Device: lifecycle.DataDevice(i.RootDevice, n+1), SnapshotID: s.ID, DeleteOnTermination: true,
			Shape: model.VolumeShape{SizeGiB: int((d.VirtualBytes + 1<<30 - 1) >> 30), Type: oldVolumeType},
		})
	}
	return nil
}

// checkWindowsKey refuses a key pair that a Windows guest cannot encrypt its password to, as EC2 does. key may be nil.
func checkWindowsKey(image *model.Image, key *model.KeyPair) error {
	if image.Platform != model.PlatformWindows || key == nil || strings.HasPrefix(key.PublicKey, "ssh-rsa ") {
		return nil
	}
	return apierr.New("Unsupported", "The key pair '%s' is not an RSA key pair. Windows AMIs require RSA to encrypt the password. "+
		"Choose an RSA key pair, or launch without a key pair.", key.Name)
}

// getPasswordData returns the encrypted password that a Windows guest last printed on its console. It is empty until then.
func getPasswordData(c *action.Call, in *gen.GetPasswordDataRequest) (*gen.GetPasswordDataResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	return &gen.GetPasswordDataResult{InstanceId: &i.ID, PasswordData: &i.Password.Data, Timestamp: new(cmp.Or(i.Password.At, i.LaunchTime))}, nil
}
