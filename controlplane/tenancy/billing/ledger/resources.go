package ledger

import (
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const gib = 1 << 30

// A resource is a row that costs something for as long as it stays as it is.
type resource struct {
	id string
	model.Owned
	zone    string
	created time.Time // zero if it is not known
	tags    model.Tags
	rate
	devices []model.DeviceNeed
	host    string // of a guest
	lost    bool   // the guest ended with its host
}

// A rate is what a resource uses at every moment.
type rate struct {
	kind             model.UsageKind
	typ              string
	amount           float64 // a count or GiB; a resource with 0 costs nothing
	vCPUs, memoryMiB int
	spot             bool
}

// amountIf returns an amount, or 0 if the resource is not charged.
func amountIf(charged bool, amount float64) float64 {
	if charged {
		return amount
	}
	return 0
}

// resourceOf returns what a row uses. It returns a zero resource for nil and for rows that are never charged.
// Guests consist of two rows: see guestOf.
func resourceOf(r store.Reader, row any) resource {
	switch x := row.(type) {
	case *model.Volume:
		usable := x.State != model.VolumeDeleting && x.State != model.VolumeError && x.FileSystem == ""
		return resource{id: x.ID, Owned: x.Owned, zone: x.Zone, created: x.Created, tags: x.Tags,
			rate: rate{kind: model.UsageVolume, typ: x.Type, amount: amountIf(usable, float64(x.SizeGiB))}}
	case *model.Snapshot:
		charged := x.State == model.SnapshotCompleted && x.Backup == ""
		return resource{id: x.ID, Owned: x.Owned, created: x.Completed, tags: x.Tags,
			rate: rate{kind: model.UsageSnapshot, amount: amountIf(charged, float64(x.Stored)/gib)}}
	case *model.BucketSize:
		return resource{id: "bucket/" + x.Name, Owned: x.Owned, tags: x.Tags, rate: rate{kind: model.UsageBucket, amount: float64(x.Bytes) / gib}}
	case *model.FileSystem:
		return resource{id: x.ID, Owned: x.Owned, created: x.Created, tags: x.Tags,
			rate: rate{kind: model.UsageFiles, amount: amountIf(!x.Deleting, float64(x.Server.UsedBytes)/gib)}}
	case *model.ElasticIP:
		use := model.AddressInUse
		if x.Association == "" {
			use = model.AddressIdle
		}
		return resource{id: x.ID, Owned: x.Owned, created: x.Created, tags: x.Tags, rate: rate{kind: model.UsageAddress, typ: use, amount: 1}}
	case *model.Interface:
		assigned := x.PublicIP.IsValid() && !store.ElasticIPsByPublic.Has(r, x.PublicIP.String())
		return resource{id: x.ID, Owned: x.Owned, created: x.Created, tags: x.Tags,
			rate: rate{kind: model.UsageAddress, typ: model.AddressInUse, amount: amountIf(assigned, 1)}}
	case *model.NetworkNode:
		return resource{id: x.ID, Owned: x.Owned, created: x.Created, tags: x.Tags,
			rate: rate{kind: model.UsageNAT, amount: amountIf(x.State == model.NATAvailable, 1)}}
	case *model.VPCEndpoint:
		return resource{id: x.ID, Owned: x.Owned, created: x.Created, tags: x.Tags,
			rate: rate{kind: model.UsageEndpoint, amount: amountIf(!x.Gateway && !x.Deleting, 1)}}
	case *model.LoadBalancer:
		return resource{id: x.ID, Owned: x.Owned, created: x.Created, tags: x.Tags, rate: rate{kind: model.UsageBalancer, typ: x.Type, amount: 1}}
	case *model.CapacityReservation:
		charged := x.State == model.ReservationActive && !store.CommitmentsByReservation.Has(r, x.ID)
		return resource{id: x.ID, Owned: x.Owned, zone: x.Zone, created: x.Created, tags: x.Tags, rate: rate{
			kind: model.UsageCapacity, typ: x.InstanceType, amount: amountIf(charged, float64(x.Available())), vCPUs: x.VCPUs, memoryMiB: x.MemoryMiB,
		}}
	}
	return resource{}
}

// guestOf returns what a boot uses while it runs.
func guestOf(i *model.Instance, b *model.Boot) resource {
	return resource{
		id: b.ID, Owned: i.Owned, zone: i.Zone, created: b.RunTime.Began, tags: i.Tags, devices: i.Devices, host: b.Host,
		lost: b.Cause == model.EndHost || b.Cause == model.EndFenced,
		rate: rate{kind: model.UsageInstance, typ: i.Type, amount: 1, vCPUs: b.VCPUs, memoryMiB: b.MemoryMiB, spot: i.Spot.Request != ""},
	}
}

// runs reports whether a boot, which may be nil, has a running guest.
func runs(b *model.Boot) bool {
	return b != nil && b.Phase >= model.PhaseRunning && b.Phase < model.PhaseEnded
}

// resourcesOf returns all resources that an account is being charged for.
func resourcesOf(r store.Reader, account string) []resource {
	var guests []resource
	for i := range store.InstancesByAccount.All(r, account) {
		if b := store.Boots.Get(r, model.BootID(i.ID, i.Epoch)); runs(b) {
			guests = append(guests, guestOf(i, b))
		}
	}
	return slices.Concat(guests,
		charged(r, store.VolumesByAccount.All(r, account)),
		charged(r, store.SnapshotsByAccount.All(r, account)),
		charged(r, store.BucketSizesByAccount.All(r, account)),
		charged(r, store.FileSystemsByAccount.All(r, account)),
		charged(r, store.ElasticIPsByAccount.All(r, account)),
		charged(r, store.InterfacesByAccount.All(r, account)),
		charged(r, store.NATGatewaysByAccount.All(r, account)),
		charged(r, store.VPCEndpointsByAccount.All(r, account)),
		charged(r, store.LoadBalancersByAccount.All(r, account)),
		charged(r, store.CapacityReservationsByAccount.All(r, account)))
}

func charged[R any](r store.Reader, rows iter.Seq[R]) (out []resource) {
	for row := range rows {
		if res := resourceOf(r, row); res.amount > 0 {
			out = append(out, res)
		}
	}
	return out
}

// allocationTags returns the tags that have one of the keys, or nil.
func allocationTags(tags model.Tags, keys []string) (out model.Tags) {
	for _, key := range keys {
		if value := tags[key]; value != "" {
			if out == nil {
				out = model.Tags{}
			}
			out[key] = value
		}
	}
	return out
}
