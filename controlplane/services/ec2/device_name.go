package ec2

import (
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// deviceNames are the names that EC2 accepts for volumes of HVM instances (EC2 user guide, "Device names for volumes").
// The guide omits /dev/sda2, which the EBS CSI driver uses as its last name.
// /dev/sr0 and /dev/sr1 are Mica's CD drives.
var deviceNames = regexp.MustCompile(`^(/dev/)?(sd[a-z]|sda[12]|xvd[a-z]|xvd[a-d][a-z])$|^/dev/sr[01]$`)

func checkDevice(name string) error {
	if !deviceNames.MatchString(name) {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter device is invalid. %s is not a valid EBS device name.",
			apierr.Clip(name), apierr.Clip(name))
	}
	return nil
}

// attachmentPoint is the same for all spellings of one device, such as /dev/sdf and xvdf. As on EC2, /dev/sda1 and /dev/xvda
// are different points, so an instance can have a volume at each.
func attachmentPoint(device string) string {
	name := strings.TrimPrefix(device, "/dev/")
	if rest, ok := strings.CutPrefix(name, "sd"); ok {
		return "xvd" + rest
	}
	return name
}

// namesRoot reports whether a device name can stand for a root device. /dev/sda1 and /dev/xvda stand for each other.
func namesRoot(device, root string) bool {
	reserved := func(name string) bool { return attachmentPoint(name) == "xvda" || attachmentPoint(name) == "xvda1" }
	return attachmentPoint(device) == attachmentPoint(root) || (reserved(device) && reserved(root))
}

// omits reports whether a mapping removes its device. Terraform configurations often have no_device = 0 beside a volume
// that they want.
func omits(m *gen.BlockDeviceMapping) bool {
	return m.NoDevice != nil && (m.Ebs == nil || (*m.NoDevice != "0" && *m.NoDevice != "false"))
}

// rootMapping returns the mapping of the root volume, or nil. others are the devices of the other volumes.
//
// The root's own name takes precedence, and a mapping with the other reserved name is then a separate volume, as on EC2.
// Otherwise the other name stands for the root, unless that mapping omits its device or another volume has the name.
func rootMapping(all []*gen.BlockDeviceMapping, root string, others []string) *gen.BlockDeviceMapping {
	var exact, alternative *gen.BlockDeviceMapping
	for _, m := range all {
		device := ptr.Val(ptr.Val(m).DeviceName)
		taken := slices.ContainsFunc(others, func(other string) bool { return attachmentPoint(other) == attachmentPoint(device) })
		switch {
		case m == nil:
		case attachmentPoint(device) == attachmentPoint(root):
			exact = m
		case namesRoot(device, root) && !taken && !omits(m):
			alternative = m
		}
	}
	if exact == nil || (omits(exact) && alternative != nil) {
		return alternative
	}
	return exact
}

// withoutRepeatedRoot keeps only the first mapping of each name for a root device. EC2 accepts such a repetition, and
// Jenkins' plugin sends one in every launch. Call it before the request is authorized.
func withoutRepeatedRoot(all []*gen.BlockDeviceMapping) []*gen.BlockDeviceMapping {
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(m *gen.BlockDeviceMapping) bool {
		name := ptr.Val(ptr.Val(m).DeviceName)
		repeated := seen[name] && namesRoot(name, "/dev/xvda")
		seen[name] = true
		return repeated
	})
}
