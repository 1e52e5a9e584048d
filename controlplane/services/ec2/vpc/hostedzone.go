package vpc

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// leaveHostedZones removes a VPC that is being deleted from the private zones of all accounts, and from their authorizations.
func leaveHostedZones(tx *store.Tx, vpc string) error {
	without := func(vpcs []model.ZoneVPC) []model.ZoneVPC {
		return slices.DeleteFunc(slices.Clone(vpcs), func(v model.ZoneVPC) bool { return v.ID == vpc })
	}
	for _, index := range []*store.Index[*model.HostedZone]{store.HostedZonesByVPC, store.HostedZonesByAuthorized} {
		for z := range index.All(tx, vpc) {
			next := *z
			next.VPCs, next.Authorized, next.Serial = without(z.VPCs), without(z.Authorized), z.Serial+1
			if err := store.HostedZones.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}
