package lifecycle

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// HostAwaitingCleanup returns a host that has not yet confirmed that it has removed an instance's guest and freed its
// devices, or "".
func HostAwaitingCleanup(r store.Reader, i *model.Instance) string {
	for b := range store.BootsByInstance.All(r, i.ID) {
		unreleased := (b.Epoch == i.Epoch || b.Migrating()) && b.Phase < model.PhaseReleased && store.Hosts.Get(r, b.Host) != nil
		if unreleased || b.Phase < model.PhaseEnded || holdsDevices(r, b) {
			return b.Host
		}
	}
	return ""
}

// ForgetInstance deletes the rows of a terminated instance now, instead of keeping it visible for TerminatedVisibleFor.
// HostAwaitingCleanup must have returned "".
func ForgetInstance(tx *store.Tx, id string) error {
	_, err := SettleAt(tx, id, tx.Now().Add(TerminatedVisibleFor))
	return err
}

// deletedAccount replaces the ID of a deleted account as the last user of a passthrough device (Device.UsedBy). An
// empty value would mark the device as clean, but it must still be wiped before another account gets it.
const deletedAccount = "(deleted)"

// ForgetDeviceAccount removes the ID of a deleted account from a passthrough device's row. A device that the operator
// had reserved for that account is taken out of the inventory.
func ForgetDeviceAccount(tx *store.Tx, d *model.Device, account string) error {
	if d.Grant == account {
		return RemoveDevice(tx, d)
	}
	next := *d
	next.UsedBy = deletedAccount
	return firstError(store.Devices.Put(tx, &next), recountDevices(tx, d.Host))
}
