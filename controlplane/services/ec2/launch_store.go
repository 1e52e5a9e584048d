package ec2

import (
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxStoreDisks is the most disks that an instance type's store can have.
const maxStoreDisks = 8

// storeDevices returns the device name that a launch maps each disk of an instance store to. It includes disks that the launch's
// type lacks, because the instance may get another type later.
func storeDevices(mappings []*gen.BlockDeviceMapping) (out []string) {
	for _, m := range mappings {
		number, ok := strings.CutPrefix(ptr.Val(m.VirtualName), "ephemeral")
		n, err := strconv.Atoi(number)
		if !ok || err != nil || n < 0 || n >= maxStoreDisks || omits(m) {
			continue
		}

		for len(out) <= n {
			out = append(out, "")
		}
		out[n] = ptr.Val(m.DeviceName)
	}
	return out
}
