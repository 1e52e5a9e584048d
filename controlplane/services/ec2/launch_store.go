package ec2

import (
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxStoreDisks is the maximum number of instance store disks (temporary local disks) of an instance type.
const maxStoreDisks = 8

// storeDevices returns the device names, such as /dev/sdb, that a launch gives its instance store disks. The request
// calls these disks ephemeral0, ephemeral1 and so on, and that number is the index in the result. Disks that the
// instance type lacks are included, because the instance may get another type later.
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
