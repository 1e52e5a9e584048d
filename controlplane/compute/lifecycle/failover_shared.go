package lifecycle

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// recoverOnSharedStorage restarts the guests and file servers of a failed host on hosts that share its storage. They
// need no copy, and lose no writes. The control plane normally does this without an operator, relying on a watchdog on
// the host that kills them when the host loses contact. This function is for cases where that watchdog was turned off,
// for example because Mica was stopped on purpose.
func (o *failover) recoverOnSharedStorage() error {
	instances, fileSystems := ResidentsOf(o.tx, o.host.ID)
	for _, f := range fileSystems {
		if !o.includes(f.ID) {
			continue
		}
		if err := o.recoverSharedFileSystem(f); err != nil {
			return err
		}
	}

	for _, i := range instances {
		if !o.includes(i.ID) {
			continue
		}
		if err := o.recoverSharedInstance(i); err != nil {
			return err
		}
	}
	return nil
}

func (o *failover) isFailedHost(host string) bool { return host == o.host.ID }

// mayStillRun returns the error for a guest or file server, named by what, that is not known to have stopped.
func (o *failover) mayStillRun(what string) error {
	return apierr.New("IncorrectState", "%s may still run on %s, and would then run twice; "+
		"turn that machine off, and repeat the command with --host-is-off", what, o.host.Name)
}

// recoverSharedFileSystem moves a file system's server to another host with the same storage, or records why it cannot.
func (o *failover) recoverSharedFileSystem(f *model.FileSystem) error {
	if !o.HasStopped(!MayServeUnguarded(o.tx, f.ID, o.host.ID)) {
		return o.mayStillRun("the server of " + f.ID)
	}

	item := copies.ItemOf(store.Volumes.Get(o.tx, f.Volume))
	step := FileSystemStep(o.tx, f.ID, o.tx.Now(), o.Policy, o.isFailedHost)
	if step == nil {
		o.leaveOnHost(item, nil, "no other host with the same storage can serve it")
		return nil
	}

	item.Saved = o.tx.Now()
	o.FailedOver = append(o.FailedOver, item)
	return step(o.tx)
}

// recoverSharedInstance restarts an instance on another host with the same storage, or records why it cannot.
func (o *failover) recoverSharedInstance(i *model.Instance) error {
	item, b := copies.InstanceItem(i), Boot(o.tx, i)
	switch {
	case b == nil || b.Host != o.host.ID || (b.Phase >= model.PhaseEnded && b.Cause != model.EndFenced):
		o.leaveOnHost(item, nil, "it has no guest there, and can start on any host with the same storage")
		return nil
	case i.AutoRecovery == "disabled":
		o.leaveOnHost(item, nil, "its automatic recovery is disabled; set AutoRecovery=default, and repeat the command")
		return nil
	case b.Phase < model.PhaseEnded && !o.HasStopped(b.Guarded):
		return o.mayStillRun("the guest of " + i.ID)
	}

	before := o.tx.Savepoint()
	if err := endFenced(o.tx, i.ID, fmt.Sprintf("host %s failed", o.host.ID)); err != nil {
		return err
	}
	if err := Recover(o.tx, i.ID, o.Policy, o.isFailedHost); err != nil {
		return err
	}

	if next := Boot(o.tx, store.Instances.Get(o.tx, i.ID)); next.Epoch != b.Epoch {
		item.StartsOn = store.Hosts.Get(o.tx, next.Host).Name
	} else if i.Effective() == model.WantRunning {
		o.leaveOnHost(item, nil, "no other host with the same storage has room")
		return o.tx.RollBack(before)
	}

	item.Saved = o.tx.Now()
	o.FailedOver = append(o.FailedOver, item)
	_, err := Settle(o.tx, i.ID)
	return err
}
