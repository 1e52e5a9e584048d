package boot

import (
	"fmt"
	"slices"
	"sync"

	"github.com/micacloud/mica/proto/agentpb"
)

// openVolumes caches which volumes each guest on this host may have open. That information is in the records, the files
// in which the host saves each instance's state. There may be thousands of them, so they are read once, on first use,
// and each save updates the cache.
type openVolumes struct {
	mu         sync.Mutex
	byInstance map[string][]string // volume IDs by instance; nil until the records are read
}

// Holder returns the instance whose guest may have a volume's file open, or "" if there is none.
func (e *Executor) Holder(volume string) (string, error) {
	e.openVolumes.mu.Lock()
	defer e.openVolumes.mu.Unlock()
	if e.openVolumes.byInstance == nil {
		by, err := e.readOpenVolumes()
		if err != nil {
			return "", err
		}
		e.openVolumes.byInstance = by
	}

	for instance, volumes := range e.openVolumes.byInstance {
		if slices.Contains(volumes, volume) {
			return instance, nil
		}
	}
	return "", nil
}

// readOpenVolumes builds the content of openVolumes.byInstance from the records.
func (e *Executor) readOpenVolumes() (map[string][]string, error) {
	here, err := e.records().Instances()
	if err != nil {
		return nil, err
	}

	by := map[string][]string{}
	for _, id := range here {
		r, err := e.load(id)
		if err != nil {
			return nil, err
		}
		if r != nil && r.Released.IsZero() {
			by[id] = r.volumes()
		}
	}
	return by, nil
}

// update updates the cache after a record was saved. r is nil if the record was deleted.
func (h *openVolumes) update(instance string, r *Record) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case h.byInstance == nil:
	case r == nil || !r.Released.IsZero():
		delete(h.byInstance, instance)
	default:
		h.byInstance[instance] = r.volumes()
	}
}

// invalidate clears the cache, so that the next lookup reads all records again.
func (h *openVolumes) invalidate() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.byInstance = nil
}

// DiscardEnded removes the records and console logs of the matching instances. The host thereby forgets their epochs
// (the numbers of their runs), and no longer rejects a start with a lower number. It fails if one of their guests has
// not ended and been cleaned up.
func (e *Executor) DiscardEnded(match func(instance string) bool) error {
	here, err := e.records().Instances()
	if err != nil {
		return err
	}

	for _, id := range here {
		r, err := e.load(id)
		switch {
		case err != nil:
			return err
		case r == nil || !match(id):
			continue
		case r.Released.IsZero():
			return fmt.Errorf("the old guest of %s has not ended: stop it with `mica down`", id)
		}
		if err := (&task{Executor: e, observed: new(Observed), instance: id}).discard(); err != nil {
			return err
		}
	}
	return nil
}

// LastBoots returns, by instance ID, the number (epoch) of each instance's last run on this host, and why that run
// ended.
func (e *Executor) LastBoots() (map[string]*agentpb.LastBoot, error) {
	here, err := e.records().Instances()
	if err != nil {
		return nil, err
	}

	out := map[string]*agentpb.LastBoot{}
	for _, id := range here {
		r, err := e.load(id)
		if err != nil || r == nil { // skip an unreadable record, because Reconcile reports that error
			continue
		}
		last := &agentpb.LastBoot{InstanceId: id, LastEpoch: max(r.Epoch, r.Going, r.Stays)}
		if r.Incoming == nil || !r.Arrived.IsZero() {
			last.Epoch, last.Cause = r.Epoch, r.status().Cause
		}
		out[id] = last
	}

	return out, nil
}
