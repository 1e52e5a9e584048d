package snapshot

import (
	"context"
	"errors"
	"fmt"

	"github.com/micacloud/mica/imagestore/repository"
)

// ErrOtherVolume ends the snapshot of a replica because another of its volumes does not fit into its repository.
var ErrOtherVolume = errors.New("another volume of the replica has no room")

// checkRoom measures the first copies among some jobs, before any of them writes. If one does not fit, it returns an error for
// each job, because a replica is useless without all its volumes. Otherwise it returns nil.
func (m *Maker) checkRoom(ctx context.Context, jobs []*Job, from *source) []error {
	needs := map[string]int64{} // by repository
	for i, j := range jobs {
		if j.Room == nil || j.Parent != "" || j.Written || !from.has(i) {
			continue
		}
		// The copy itself will meet the same failure, and knows what to do about it.
		if missing, err := m.measure(ctx, j, from, i); err == nil {
			needs[j.Repository.ID] += missing
		}
	}

	refusals, refused := make([]error, len(jobs)), false
	for i, j := range jobs {
		refusals[i] = ErrOtherVolume
		if j.Room != nil && needs[j.Repository.ID] > *j.Room {
			refused = true
			refusals[i] = fmt.Errorf("%w: the replica needs %d MiB, but only %d MiB are available",
				repository.ErrFull, needs[j.Repository.ID]>>20, *j.Room>>20)
		}
	}
	if !refused {
		return nil
	}
	return refusals
}

// measure returns how many bytes a job is going to write at most.
func (m *Maker) measure(ctx context.Context, j *Job, from *source, i int) (int64, error) {
	line, err := j.Repository.Lineage(j.LineKey)
	if err != nil {
		return 0, err
	}
	v, stop, err := from.open(ctx, i)
	if err != nil {
		return 0, err
	}
	defer stop()
	disk, err := m.Disks.Open(ctx, v)
	if err != nil {
		return 0, err
	}
	defer func() { _ = disk.Close() }()

	data, missing, err := line.Measure(ctx, repository.WriteOptions{Size: disk.Size(), Reuses: j.Reuses}, disk)
	if err != nil {
		return 0, err
	}
	j.data = data
	j.Measured(data)
	return missing, nil
}
