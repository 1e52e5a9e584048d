package store

import (
	"math/bits"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of servers, hosts and the operator's settings.
var (
	Servers          = Define("servers", perMachine, func(r *model.Server) string { return r.ID })
	ServersByAddress = unique(Servers, "address", func(r *model.Server) string { return r.Address })

	Memberships          = Define("memberships", perMachine, func(r *model.Membership) string { return r.ID })
	MembershipsByRemoved = by(Memberships, "removed", func(r *model.Membership) string {
		if r.Removed.IsZero() {
			return ""
		}
		return r.Role
	})

	JoinTokens = Define("join_tokens", byOperator, func(r *model.JoinToken) string { return r.ID })

	Authorities = Define("authorities", byOperator, func(r *model.Authority) string { return r.ID }).Since(2)

	SealKeys = Define("seal_keys", byOperator, func(r *model.SealKey) string { return r.ID }).Since(2)

	Hosts       = Define("hosts", perMachine, func(r *model.Host) string { return r.ID })
	HostsByZone = by(Hosts, "zone", func(r *model.Host) string { return Key(r.Region, r.Zone) })
	HostsByName = unique(Hosts, "name", func(r *model.Host) string { return r.Name })

	// The indexes of HostUsage are for the scheduler, and have the keys of RoomKey. In "pack", the hosts with the
	// least free memory come first, and in "spread" those with the least load.
	HostUsage              = Define("host_usage", perMachine, func(r *model.HostUsage) string { return r.ID })
	HostUsageByPackDevices = byFreeDevices(HostUsage, "pack-devices",
		func(r *model.Room) int { return CoarseMiB(r.LeftMiB) })
	HostUsageBySpreadDevices = byFreeDevices(HostUsage, "spread-devices",
		func(r *model.Room) int { return coarseLoad(r.Load) })
	HostUsageByPack = by(HostUsage, "pack",
		func(r *model.HostUsage) string { return roomKey(r, r.Room.LeftMiB) })
	HostUsageBySpread = by(HostUsage, "spread",
		func(r *model.HostUsage) string { return roomKey(r, r.Room.Load) })

	RemovedHosts = Define("removed_hosts", perMachine, func(r *model.RemovedHost) string { return r.ID })

	// No index of Devices changes when a boot takes a device.
	Devices        = Define("devices", byOperator, func(r *model.Device) string { return r.ID }).Since(10)
	DevicesByClass = by(Devices, "class", func(r *model.Device) string { return r.Class })
	DevicesByGrant = unique(Devices, "grant", func(r *model.Device) string {
		if r.Grant == "" {
			return ""
		}
		return Key(r.Grant, r.Class)
	})

	HostDevices = Define("host_devices", perMachine, func(r *model.HostDevices) string { return r.ID }).Since(10)

	TunnelEncryption = Define("tunnel_encryption", byOperator,
		func(r *model.TunnelEncryption) string { return r.ID }).Since(11)

	APIAddresses = Define("api_addresses", byOperator, func(r *model.APIAddress) string { return r.ID }).Since(17)

	CPUSettings = Define("cpu_settings", byOperator, func(r *model.CPUSetting) string { return r.ID }).Since(10)

	ReplicationSettings = Define("replication_settings", byOperator,
		func(r *model.ReplicationSettings) string { return r.ID }).Since(17)

	RebalanceSettings = Define("rebalance_settings", byOperator,
		func(r *model.RebalanceSettings) string { return r.ID }).Since(10)

	RebalanceMoves = Define("rebalance_moves", perMachine,
		func(r *model.RebalanceMove) string { return r.ID }).Since(10)
	RebalanceMovesByInstance = by(RebalanceMoves, "instance", func(r *model.RebalanceMove) string { return r.Instance })

	// LANs are the owner's networks that guests can join.
	LANs       = Define("lans", byOperator, func(r *model.LAN) string { return r.ID }).Since(10)
	LANsByName = unique(LANs, "name", func(r *model.LAN) string { return r.Name })

	Ceph = Define("ceph", byOperator, func(r *model.Ceph) string { return r.ID }).Since(18)

	BackupPlans = Define("backup_plans", byOperator, func(r *model.BackupPlan) string { return r.ID }).Since(7)

	Backups = Define("backups", byOperator, func(r *model.Backup) string { return r.ID }).Since(7)

	PeerCopies   = Define("peer_copies", onePerResource, (*model.PeerCopy).ID).Since(18)
	PeerCopiesOf = by(PeerCopies, "subject", func(r *model.PeerCopy) string { return r.Kind.Key(r.Subject) })
)

// RoomKey returns a start key in the indexes of HostUsage. It selects the hosts of a region, zone, architecture and
// owner whose indexed value (free memory or load) is at least from.
func RoomKey(region, zone, arch, owner string, from int) string {
	digits := strconv.Itoa(1_000_000_000 + min(max(0, from), 999_999_999))
	return Key(region, zone, arch, owner, digits[1:]) // zero-padded, so that the keys sort numerically
}

func roomKey(r *model.HostUsage, figure int) string {
	if !r.Room.Open || r.Room.LeftMiB <= 0 || r.VCPUs+r.ReservedVCPUs >= r.Room.VCPUs {
		return ""
	}
	return RoomKey(r.Room.Region, r.Room.Zone, r.Room.Arch, r.Owner, figure)
}

// PoolKey returns the prefix that precedes a RoomKey in the device indexes of HostUsage.
func PoolKey(p model.DevicePool) string {
	if p.Granted {
		return Key(p.Class, p.Account, "granted", "")
	}
	return Key(p.Class, p.Account, "", "")
}

// byFreeDevices is an index like "pack" or "spread" that lists a host once for each pool in which it has free devices.
// A placement therefore never visits a host that lacks the class. The figures are rounded, so that most boots do not move
// their host in these indexes.
func byFreeDevices(t *Table[*model.HostUsage], name string, figure func(*model.Room) int) *Index[*model.HostUsage] {
	return byEach(t, name, func(r *model.HostUsage) (keys []string) {
		if len(r.Devices) == 0 {
			return nil
		}
		room := roomKey(r, figure(&r.Room))
		if room == "" {
			return nil
		}
		for _, free := range r.Devices {
			keys = append(keys, PoolKey(free.DevicePool)+room)
		}
		return keys
	})
}

// CoarseMiB rounds an amount of memory down to its two highest bits.
func CoarseMiB(mib int) int {
	low := max(bits.Len(uint(max(mib, 0)))-2, 0)
	return mib >> low << low
}

// coarseLoad rounds a load, in millionths, up to an eighth. Only empty hosts have 0.
func coarseLoad(load int) int { return (load + 124_999) / 125_000 }
