package routerbox

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Sync creates, moves or deletes the RouterBox row of a gateway. Call it in each transaction that adds or removes one
// of the gateway's connections or attachments.
func Sync(tx *store.Tx, gateway string) error {
	row, box := store.RouterBoxes.Get(tx, gateway), Describe(tx, gateway)
	if box == nil || !isNeeded(tx, box) {
		if row == nil {
			return nil
		}
		return store.RouterBoxes.Delete(tx, gateway)
	}

	next := model.RouterBox{ID: gateway, Owned: box.Owned}
	if row != nil {
		next = *row
	} else {
		next.VNI = lifecycle.PickVNI(tx)
	}

	next.Host = chooseHost(tx, box, next.Host)
	if row != nil && next == *row {
		return nil
	}
	return store.RouterBoxes.Put(tx, &next)
}

// isNeeded reports whether a box has anything to do. A single hidden leg leads nowhere.
func isNeeded(r store.Reader, box *Box) bool {
	return store.VPNConnectionsByGateway.Has(r, box.ID) || slices.ContainsFunc(box.Legs, func(l Leg) bool { return !l.Hidden })
}

// Renumber gives the hidden subnet of a gateway a new VNI, when the gateway is attached to a VPC. A host may still have
// the old VNI in the previous VPC, and Linux allows it only once.
func Renumber(tx *store.Tx, gateway string) error {
	row := store.RouterBoxes.Get(tx, gateway)
	if row == nil {
		return nil
	}

	next := *row
	next.VNI = lifecycle.PickVNI(tx)
	return store.RouterBoxes.Put(tx, &next)
}

// Due returns now if Sync would move a box to another host, and otherwise the zero time.
func Due(r store.Reader, gateway string, now time.Time) time.Time {
	row := store.RouterBoxes.Get(r, gateway)
	if row == nil {
		return time.Time{}
	}

	// Nearly always, the box has a host that cannot be improved on. That is cheaper to find out than the description.
	if h := store.Hosts.Get(r, row.Host); canRun(h, row.Region) && lacking(h, neededFeatures(r, gateway)) == 0 {
		return time.Time{}
	}
	if box := Describe(r, gateway); box != nil && chooseHost(r, box, row.Host) == row.Host {
		return time.Time{}
	}
	return now
}

// chooseHost returns the host that should run a box. A move interrupts all tunnels, so the box leaves a working host only
// for one that has more of the programs that it needs. If no host is usable, the box stays where it is: that host may only
// have lost the servers, and its tunnels may still work.
func chooseHost(r store.Reader, box *Box, current string) string {
	needed := neededFeatures(r, box.ID)
	penalty := map[bool]int{true: 1}

	best, least := "", []int(nil)
	for h := range store.Hosts.List(r) {
		if !canRun(h, box.Region) {
			continue
		}

		cost := []int{
			lacking(h, needed),
			penalty[h.ID != current],
			penalty[h.Cordoned],
			penalty[box.Zone != "" && h.Zone != box.Zone],
			store.RouterBoxesByHost.Count(r, h.ID),
		}
		if best == "" || slices.Compare(cost, least) < 0 {
			best, least = h.ID, cost
		}
	}

	if best == "" && store.Hosts.Get(r, current) != nil {
		return current
	}
	return best
}

func canRun(h *model.Host, region string) bool {
	return h != nil && h.Up && !h.Draining && h.Region == region && slices.Contains(h.Features, model.FeatureRouterBoxes)
}

// FeaturesOf returns the features that a host needs for a connection.
func FeaturesOf(c *model.VPNConnection) []string {
	features := []string{model.FeatureVPNIPsec}
	if c.WireGuard {
		features = []string{model.FeatureVPNWireGuard}
	}
	if c.BGP {
		features = append(features, model.FeatureVPNBGP)
	}
	return features
}

// neededFeatures returns the features for all connections of a gateway. A feature counts once for each connection.
func neededFeatures(r store.Reader, gateway string) (features []string) {
	for c := range store.VPNConnectionsByGateway.All(r, gateway) {
		features = append(features, FeaturesOf(c)...)
	}
	return features
}

// lacking counts the features that a host does not have.
func lacking(h *model.Host, features []string) (n int) {
	for _, feature := range features {
		if !slices.Contains(h.Features, feature) {
			n++
		}
	}
	return n
}

// HasHostFor reports whether a host of the connection's region has the programs that it needs. That host may be down.
func HasHostFor(r store.Reader, c *model.VPNConnection) bool {
	for h := range store.Hosts.List(r) {
		if h.Region == c.Region && lacking(h, FeaturesOf(c)) == 0 {
			return true
		}
	}
	return false
}
