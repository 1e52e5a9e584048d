package backup

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const interrupted = "it had not finished when the restored state was saved"

// keepHosts returns the steps that remove only the servers. Operations that were in progress fail without being continued or
// undone: they have probably finished since, and the hosts will say how.
func keepHosts(v store.View, o RestoreOptions) (steps []func(*store.Tx) error) {
	for m := range store.Memberships.List(v) {
		if store.Hosts.Get(v, m.ID) == nil {
			steps = append(steps, func(tx *store.Tx) error { return o.ShutOut(tx, m.ID) })
		}
	}
	for j := range store.Jobs.List(v) {
		if j.Active() {
			steps = append(steps, func(tx *store.Tx) error {
				return edit(tx, store.Jobs, j.ID, func(j *model.Job) { j.State, j.Error, j.Ended = model.JobFailed, interrupted, tx.Now() })
			})
		}
	}
	for t := range store.RootTasks.List(v) {
		if t.Busy() {
			steps = append(steps, func(tx *store.Tx) error {
				return edit(tx, store.RootTasks, t.ID, func(t *model.RootTask) { t.State, t.Ended = model.RootTaskFailed, tx.Now() })
			})
		}
	}
	for s := range store.Snapshots.List(v) {
		if s.State == model.SnapshotPending {
			steps = append(steps, func(tx *store.Tx) error {
				return edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) { s.State, s.Message, s.Host = model.SnapshotError, interrupted, "" })
			})
		}
	}
	return steps
}

// isKept reports whether a host is from before the restore.
func isKept(p *model.BackupPlan, h *model.Host) bool { return h.Registered.Before(p.Restore.Begun) }

// awaitedHosts says what the operator has to do about the kept hosts before the restore can end.
func (s *Service) awaitedHosts(v store.View, p *model.BackupPlan) (waiting []string) {
	var lacking []string
	for h := range store.Hosts.List(v) {
		switch {
		case !isKept(p, h):
		case !s.Hosts.Connected(h.ID):
			waiting = append(waiting, fmt.Sprintf("host %s has not connected; if it is lost, run `mica host remove %[1]s --lost`", h.Name))
		case len(copies.Missing(v, h.ID)) > 0:
			lacking = append(lacking, fmt.Sprintf("host %s lacks volumes, and no other host has them; run `mica host restore %[1]s`", h.Name))
		}
	}
	if len(waiting) > 0 { // such a host may have the volumes
		return waiting
	}
	return lacking
}

// newerThanTheState names what the hosts have, and the restored state lacks.
func newerThanTheState(v store.View) (notes []string) {
	for s := range store.Strays.List(v) {
		notes = append(notes, fmt.Sprintf("the guest %s is newer than the restored state; run `mica instance adopt %[1]s`", s.Instance))
	}
	for x := range store.Volumes.List(v) {
		if x.Host != "" && erased(v, x.KMSKey, x.DataKey) {
			notes = append(notes, describe(x)+" has no KMS key; if its guest still runs, copy its data before it stops")
		}
	}
	return notes
}
