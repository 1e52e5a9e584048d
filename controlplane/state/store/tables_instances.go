package store

import (
	"fmt"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of instances and their placement.
var (
	// An index costs 20 to 50 bytes and a write for each row, so tables with up to a million rows have only the
	// indexes that are read.
	Instances                 = Define("instances", byQuota, func(r *model.Instance) string { return r.ID })
	InstancesByAccount        = byAccount(Instances)
	InstancesByReservation    = by(Instances, "reservation", func(r *model.Instance) string { return r.ReservationID })
	InstancesByImage          = by(Instances, "image", func(r *model.Instance) string { return r.ImageID })
	InstancesByPlacementGroup = by(Instances, "placement_group",
		func(r *model.Instance) string { return r.Placement.GroupID })
	InstancesByRunLimit = by(Instances, "run_limit", runLimitTags)
	InstancesByProfile  = by(Instances, "profile", func(r *model.Instance) string {
		if r.Profile.ID == "" {
			return ""
		}
		return Key(r.Account, r.Region, r.Profile.ID)
	})
	InstancesByRunning = by(Instances, "running", runningType)
	// InstancesByStartOrder has each account's instances with a start order.
	InstancesByStartOrder = by(Instances, "start_order", accountIfOrdered)

	Reservations = Define("reservations", byQuota, func(r *model.Reservation) string { return r.ID })

	Boots           = Define("boots", perResource, func(r *model.Boot) string { return r.ID })
	BootsByInstance = by(Boots, "instance", func(r *model.Boot) string { return r.Instance })
	BootsByHost     = by(Boots, "host", func(r *model.Boot) string { return r.Host })
	BootsByWaiting  = by(Boots, "waiting", func(r *model.Boot) string { // the few that control loops look for
		switch {
		case r.Incoming():
			return "incoming"
		case r.Phase >= model.PhaseEnded && r.Cause == model.EndFenced:
			return "fenced"
		case r.Cause == model.EndRestored:
			return "restored"
		}
		return ""
	})
	BootsBySpot = by(Boots, "spot", func(r *model.Boot) string { // by host, while they hold capacity
		if !r.Spot || r.Phase >= model.PhaseEnded {
			return ""
		}
		return r.Host
	})

	// StraysByAddress has the keys of InterfacesByAddress.
	Strays           = Define("strays", onePerResource, func(r *model.Stray) string { return r.ID }).Since(2)
	StraysByHost     = by(Strays, "host", func(r *model.Stray) string { return r.Host })
	StraysByInstance = by(Strays, "instance", func(r *model.Stray) string { return r.Instance })
	StraysByAddress  = byEach(Strays, "address", func(r *model.Stray) []string { return r.Addresses })
	StraysByPublic   = byEach(Strays, "public", func(r *model.Stray) (out []string) {
		for _, a := range r.Public {
			out = append(out, a.String())
		}
		return out
	})

	// Inheritances has a row only for an instance that has something to pass on.
	Inheritances = Define("inheritances", onePerResource, func(r *model.Inheritance) string { return r.ID }).Since(14)

	ConnectKeys           = Define("connect_keys", byQuota, func(r *model.ConnectKey) string { return r.ID }).Since(3)
	ConnectKeysByInstance = by(ConnectKeys, "instance", func(r *model.ConnectKey) string { return r.Instance })

	KeyPairs          = Define("key_pairs", byQuota, func(r *model.KeyPair) string { return r.ID }).Shown()
	KeyPairsByAccount = byAccount(KeyPairs)
	KeyPairsByName    = unique(KeyPairs, "name",
		func(r *model.KeyPair) string { return Key(r.Account, r.Region, r.Name) })

	LaunchTemplates = Define("launch_templates", byQuota,
		func(r *model.LaunchTemplate) string { return r.ID }).Since(2).Shown()
	LaunchTemplatesByAccount = byAccount(LaunchTemplates)
	LaunchTemplatesByName    = unique(LaunchTemplates, "name",
		func(r *model.LaunchTemplate) string { return Key(r.Account, r.Region, r.Name) })

	LaunchTemplateVersions = Define("launch_template_versions", byQuota,
		func(r *model.LaunchTemplateVersion) string { return r.ID }).Since(2)
	LaunchTemplateVersionsByTemplate = by(LaunchTemplateVersions, "template",
		func(r *model.LaunchTemplateVersion) string { return r.Template })

	DedicatedHosts          = Define("dedicated_hosts", byQuota, func(r *model.DedicatedHost) string { return r.ID })
	DedicatedHostsByAccount = byAccount(DedicatedHosts)
	DedicatedHostsByHost    = unique(DedicatedHosts, "host", func(r *model.DedicatedHost) string { return r.Host })

	PlacementGroups          = Define("placement_groups", byQuota, func(r *model.PlacementGroup) string { return r.ID })
	PlacementGroupsByAccount = byAccount(PlacementGroups)
	PlacementGroupsByName    = unique(PlacementGroups, "name",
		func(r *model.PlacementGroup) string { return Key(r.Account, r.Region, r.Name) })

	GroupHosts        = Define("group_hosts", onePerResource, func(r *model.GroupHost) string { return r.ID })
	GroupHostsByGroup = by(GroupHosts, "group", func(r *model.GroupHost) string { return r.Group })

	// The slots of CapacityReservations are the hosts on which they reserve capacity.
	CapacityReservations = Define("capacity_reservations", byQuota,
		func(r *model.CapacityReservation) string { return r.ID })
	CapacityReservationsByAccount = byAccount(CapacityReservations)
	CapacityReservationsByState   = by(CapacityReservations, "state",
		func(r *model.CapacityReservation) string { return r.State })
	CapacityReservationsBySlot = byEach(CapacityReservations, "slot",
		func(r *model.CapacityReservation) []string { return slices.Sorted(maps.Keys(r.Slots)) })

	SpotRequests          = Define("spot_requests", byQuota, func(r *model.SpotRequest) string { return r.ID }).Since(5).Shown()
	SpotRequestsByAccount = byAccount(SpotRequests)
	SpotRequestsByOpen    = by(SpotRequests, "open", func(r *model.SpotRequest) string {
		if r.State != model.SpotOpen {
			return ""
		}
		return Key(r.Account, r.Region)
	})
	SpotRequestsByRegion = by(SpotRequests, "region", func(r *model.SpotRequest) string { return r.Region })

	SpotPrices = Define("spot_prices", perMachine, func(r *model.SpotPrice) string { return r.ID }).Since(5)

	Fleets          = Define("fleets", byQuota, func(r *model.Fleet) string { return r.ID }).Since(5)
	FleetsByAccount = byAccount(Fleets)

	SpotFleets          = Define("spot_fleets", byQuota, func(r *model.Fleet) string { return r.ID }).Since(5)
	SpotFleetsByAccount = byAccount(SpotFleets)
)

// TemplateVersion returns the key of a version of a launch template. The newest version sorts first.
func TemplateVersion(template string, number int64) string {
	return Key(template, fmt.Sprintf("%010d", 9_999_999_999-number))
}

// runLimitTags lists an instance in the index "run_limit", under its account, while its tags may stop or terminate it.
func runLimitTags(i *model.Instance) string {
	if !i.HasRunLimitTags() {
		return ""
	}
	return i.Account
}

func accountIfOrdered(i *model.Instance) string {
	if _, tagged := i.StartOrder(); !tagged {
		return ""
	}
	return i.Account
}
