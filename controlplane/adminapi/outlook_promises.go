package adminapi

import (
	"slices"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Promise says what becomes of one item if a machine dies.
type Promise struct {
	copies.Item
	Fate Fate `json:"fate"`
	// Command brings it back, if its fate is FateByCommand.
	Command string `json:"command,omitempty"`
}

// Fate is the kind of a Promise.
type Fate string

// The fates.
const (
	FateByItself  Fate = "by-itself"
	FateByCommand Fate = "by-command"
	FateWaits     Fate = "waits"      // it loses no data, but does not run
	FateTurnedOff Fate = "turned-off" // it is on another host, whose guardian turns it off
	FateLost      Fate = "lost"
)

// rehearse simulates a machine's failure on a copy of the state, and records the outcome.
func (a *API) rehearse(v store.View, o *Outlook) error {
	if o.StopsAPI {
		o.promise(lifecycle.FencedWithoutLeader(v, o.Host), FateTurnedOff, "")
	}
	if o.losesState(v) {
		o.promiseLoss(v)
		return nil
	}

	var loss lifecycle.Loss
	var buckets []copies.Item
	_, err := store.Rehearse(v, func(tx *store.Tx) (err error) {
		if buckets, err = backup.FailOverBuckets(tx, o.Server, nil); err != nil {
			return err
		}
		loss, err = lifecycle.RehearseLoss(tx, o.machine(), !o.StopsAPI, a.Placement)
		return err
	})
	if err != nil {
		return err
	}

	// The rehearsed failovers have created kept disks, which do not exist yet.
	loss.Removal = slices.DeleteFunc(loss.Removal, func(item copies.Item) bool {
		return item.Kept && store.Volumes.Get(v, item.VolumeID()) == nil
	})
	loss.Removal = append(loss.Removal, objects.UnrecoveredOn(v, o.Server)...)
	if o.OnlyState && o.Server == "" {
		loss.Removal = append(loss.Removal, copies.OnSoleServer(v)...)
	}

	restart := o.restartCommand()
	switch {
	case o.StopsCeph:
		o.promise(pausedByCeph(loss.ByItself), FateWaits, "")
	case o.StopsAPI:
		o.Commands = append(o.Commands, restart)
		o.promise(loss.ByItself, FateByCommand, restart)
	default:
		o.promise(loss.ByItself, FateByItself, "")
	}
	o.promise(loss.Waiting, FateWaits, "")

	failover := "mica host failover " + o.Name + " --host-is-off"
	bucketFailover := failover
	if o.Host == "" {
		bucketFailover = "mica bucket failover " + o.Name
	}
	o.promise(loss.Failover, FateByCommand, failover)
	o.promise(slices.DeleteFunc(buckets, copies.Item.Lost), FateByCommand, bucketFailover)
	o.promise(loss.FailoverAll, FateByCommand, failover+" --all")
	for _, item := range loss.Removal {
		if item.Lost() {
			o.promise([]copies.Item{item}, FateLost, "")
		} else {
			o.promise([]copies.Item{item}, FateByCommand, o.removalCommand(item))
		}
	}
	return nil
}

// checkAutomatic clears Automatic for the instances and file systems that would not come back by themselves now, for example because
// no host has room.
func (a *API) checkAutomatic(v store.View, lists ...[]replication.Status) error {
	hosts := map[string]bool{}
	for _, s := range slices.Concat(lists...) {
		hosts[s.Host] = hosts[s.Host] || s.Automatic
	}

	byItself := map[string]bool{}
	for _, o := range machines(v) {
		if !hosts[o.Name] {
			continue
		}
		a.describeMachine(v, &o)
		if err := a.rehearse(v, &o); err != nil {
			return err
		}
		for _, p := range o.Items {
			byItself[p.ID] = byItself[p.ID] || p.Fate == FateByItself
		}
	}

	for _, list := range lists {
		for n, s := range list {
			list[n].Automatic = s.Automatic && byItself[s.ID()]
		}
	}
	return nil
}

// promiseLoss records that all data of the machine is lost, whatever copies it has.
func (o *Outlook) promiseLoss(v store.Reader) {
	items := o.data(v)
	for n, item := range items {
		items[n] = copies.Item{Kind: item.Kind, ID: item.ID, Name: item.Name, Account: item.Account, Instance: item.Instance, Kept: item.Kept}
		if !item.Lost() {
			items[n].Left = "its copy cannot be read without the state"
		}
	}
	o.promise(items, FateLost, "")
}

func pausedByCeph(items []copies.Item) []copies.Item {
	for n := range items {
		items[n].StartsOn, items[n].Left = "", "Ceph may pause until a host returns"
	}
	return items
}

// restartCommand returns the command that gives the cloud a leader again.
func (o *Outlook) restartCommand() string {
	if o.OnlyState {
		return "mica backup restore"
	}
	return "mica cluster recover"
}

// removalCommand returns the command that gives up the role in which the machine has an item.
func (o *Outlook) removalCommand(item copies.Item) string {
	switch {
	case item.Kind != copies.Bucket && item.Kind != copies.Image:
		return "mica host remove " + o.Name + " --lost"
	case o.OnlyState:
		return o.restartCommand()
	}
	return "mica cluster remove " + o.Server + " --lost"
}

// promise records some items with one fate, and counts them.
func (o *Outlook) promise(items []copies.Item, fate Fate, command string) {
	for _, item := range items {
		o.Items = append(o.Items, Promise{Item: item, Fate: fate, Command: command})
		if item.Kept { // nothing runs on it, so it is no reason to remove a machine
			o.Kept++
			continue
		}
		if command != "" && !slices.Contains(o.Commands, command) {
			o.Commands = append(o.Commands, command)
		}

		losesWrites := !item.Lost() && item.Kind != copies.Image // an image never changes
		if losesWrites && (o.Oldest.IsZero() || item.Saved.Before(o.Oldest)) {
			o.Oldest = item.Saved
		}
		o.count(item, fate)
	}
}

func (o *Outlook) count(item copies.Item, fate Fate) {
	switch {
	case fate == FateLost:
		o.Lost = counted(o.Lost, item.Kind)
	case item.Instance != "": // it comes back with its instance
	case fate == FateTurnedOff:
		o.TurnsOff = counted(o.TurnsOff, item.Kind)
	case fate == FateWaits:
		o.Waiting = counted(o.Waiting, item.Kind)
	case fate == FateByItself && item.Kind == copies.Instance:
		o.ByItself++
	case fate == FateByItself:
		o.FileSystemsByItself++
	default:
		o.ByCommand = counted(o.ByCommand, item.Kind)
		if item.Stopped != "" {
			o.Stopped++
		}
	}
}
