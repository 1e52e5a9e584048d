package lifecycle

import (
	"math/rand/v2"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/store"
)

// firstVNI leaves the lowest VNIs free, because administrators assign those by hand.
const firstVNI, endVNI = 4096, 1 << 24

// PickVNI returns a VXLAN network identifier that no subnet has, including the hidden subnets of router boxes.
func PickVNI(r store.Reader) int {
	for {
		vni := firstVNI + rand.IntN(endVNI-firstVNI)
		if key := strconv.Itoa(vni); !store.SubnetsByVNI.Has(r, key) && !store.RouterBoxesByVNI.Has(r, key) {
			return vni
		}
	}
}
