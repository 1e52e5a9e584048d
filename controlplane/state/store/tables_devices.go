package store

import (
	"math/bits"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of host devices.
var (
	// Devices have a unique index "grant" by Key(account, class). No index changes when a boot takes a device.
	Devices = Define("devices", func(r *model.Device) string { return r.ID },
		by("class", func(r *model.Device) string { return r.Class }),
		unique("grant", func(r *model.Device) string {
			if r.Grant == "" {
				return ""
			}
			return Key(r.Grant, r.Class)
		})).Since(10)
	HostDevices = Define("host_devices", func(r *model.HostDevices) string { return r.ID }).Since(10)
)

// PoolKey is what precedes a RoomKey in the device indexes of HostUsage.
func PoolKey(p model.DevicePool) string {
	if p.Granted {
		return Key(p.Class, p.Account, "granted", "")
	}
	return Key(p.Class, p.Account, "", "")
}

// byFreeDevices is an index like "pack" or "spread" that lists a host once for each pool in which it has free devices.
// A placement therefore never visits a host that lacks the class. The figures are rounded, so that most boots do not move
// their host in these indexes.
func byFreeDevices(name string, figure func(*model.Room) int) Index[*model.HostUsage] {
	return Index[*model.HostUsage]{Name: name, Keys: func(r *model.HostUsage) (keys []string) {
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
	}}
}

// CoarseMiB rounds an amount of memory down to its two highest bits.
func CoarseMiB(mib int) int {
	low := max(bits.Len(uint(max(mib, 0)))-2, 0)
	return mib >> low << low
}

// coarseLoad rounds a load, in millionths, up to an eighth. Only empty hosts have 0.
func coarseLoad(load int) int { return (load + 124_999) / 125_000 }
