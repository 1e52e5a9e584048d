package backup

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const interrupted = "its outcome is unknown, because the servers were restored from a state that was saved while it ran"

// keepHosts returns the steps that remove only the servers. The operator's jobs and the snapshots that were in progress fail
// without being undone: they have probably finished since, and the hosts will say how.
func keepHosts(v store.View, o RestoreOptions) (steps []func(*store.Tx) error) {
	for m := range store.Memberships.List(v) {
		if store.Hosts.Get(v, m.ID) == nil {
			steps = append(steps, func(tx *store.Tx) error { return o.ShutOut(tx, m.ID) })
		}
	}
	for j := range store.Jobs.List(v) {
		if j.Active() && j.OfOperator() {
			steps = append(steps, func(tx *store.Tx) error {
				return edit(tx, store.Jobs, j.ID, func(j *model.Job) { j.State, j.Error, j.Ended = model.JobFailed, interrupted, tx.Now() })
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

// Absent returns the names of the kept hosts that a running restore still waits for. They may have any volume, with newer data.
func (s *Service) Absent(r store.Reader) (names []string) {
	p := planRow(r)
	if p == nil || !p.Restore.Running() {
		return nil
	}
	for h := range store.Hosts.List(r) {
		if (isKept(p, h) && !s.Hosts.Connected(h.ID)) || s.awaitsSurvey(p, h) {
			names = append(names, h.Name)
		}
	}
	return names
}

// awaitedHosts says what the operator has to do about the kept hosts before the restore can end.
func (s *Service) awaitedHosts(v store.View, p *model.BackupPlan) (waiting []string) {
	for _, name := range s.Absent(v) {
		waiting = append(waiting, fmt.Sprintf("host %s has not connected; if it is lost, run `mica host remove %[1]s --lost`", name))
	}
	if len(waiting) > 0 {
		return waiting
	}
	for h := range store.Hosts.List(v) {
		if isKept(p, h) && len(copies.Missing(v, h.ID)) > 0 {
			waiting = append(waiting, fmt.Sprintf("host %s lacks volumes, and no other host has them; run `mica host restore %[1]s`", h.Name))
		}
	}
	return waiting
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
