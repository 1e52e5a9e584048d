package snapshot

import (
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore/repository"
)

// source provides point-in-time views of the jobs' volumes, by job index.
type source struct {
	has  func(i int) bool
	open func(ctx context.Context, i int) (v hypervisor.BackupExport, stop func(), err error)
	// end records the point in time for the volumes whose snapshots were created.
	end func(ctx context.Context, made []*repository.Manifest) error
}

func (m *Maker) fromFiles(jobs []*Job) *source {
	return &source{
		has: func(int) bool { return true },
		open: func(ctx context.Context, i int) (hypervisor.BackupExport, func(), error) {
			return m.Disks.Export(ctx, jobs[i].Location, jobs[i].Id, jobs[i].Passphrase)
		},
		end: func(_ context.Context, made []*repository.Manifest) error {
			for i, j := range jobs {
				if made[i] == nil || j.last.Snapshot == "" {
					continue
				}
				next := j.last // nothing was written since, so the same bitmap also tracks the changes from this snapshot on
				next.Snapshot, next.Stored = j.Id, made[i].Stored
				if err := m.remember(j.chain(), next); err != nil {
					return err
				}
			}
			return nil
		},
	}
}

// fromGuest fixes the point in time for a running guest's volumes.
func (m *Maker) fromGuest(ctx context.Context, g Guest, jobs []*Job) (*source, error) {
	b := hypervisor.Backup{Name: jobs[0].Id, SkipFreeze: jobs[0].Replica}
	b.InFirmware = slices.ContainsFunc(jobs, func(j *Job) bool { return j.Rebooted })
	old, err := m.of(b.Name) // an earlier, unfinished attempt at this snapshot may have used the name
	if err != nil {
		return nil, err
	}
	for _, volume := range old {
		if err := m.forget(volume); err != nil {
			return nil, err
		}
	}
	for _, j := range jobs {
		if slices.Contains(old, j.chain()) {
			j.last = moment{}
		}
		d := hypervisor.BackupDisk{Export: j.Id, Path: j.Path, Raw: j.Raw, Scratch: j.Scratch, Passphrase: j.Passphrase}
		if j.last.Snapshot != "" {
			d.Since, d.SinceDefinition = j.last.Checkpoint, j.last.Definition
		}
		b.Disks = append(b.Disks, d)
	}
	name, views, err := m.Backups.BeginBackup(ctx, g.Instance, g.Epoch, b)
	if err != nil {
		return nil, err
	}
	return &source{
		has: func(i int) bool { return views[i].Socket != "" },
		open: func(_ context.Context, i int) (hypervisor.BackupExport, func(), error) {
			return views[i], func() {}, nil
		},
		end: func(ctx context.Context, made []*repository.Manifest) error {
			return m.endBackup(ctx, g, name, jobs, made)
		},
	}, nil
}

func (m *Maker) endBackup(ctx context.Context, g Guest, name string, jobs []*Job, made []*repository.Manifest) error {
	// If the backup cannot be ended, QEMU keeps its scratch files open, and their space is freed when it closes them.
	defer func() {
		for _, j := range jobs {
			_ = os.Remove(j.Scratch) // libvirt has removed the files that it created
		}
	}()

	var volumes, earlier []string
	for i, j := range jobs {
		if made[i] != nil && !j.Raw {
			volumes = append(volumes, j.chain())
			earlier = append(earlier, j.last.Checkpoint)
		}
	}
	slices.Sort(earlier)
	earlier = slices.Compact(earlier)
	for i, checkpoint := range earlier {
		with, err := m.of(checkpoint)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(with, func(v string) bool { return !slices.Contains(volumes, v) }) {
			earlier[i] = "" // another volume's next snapshot still needs it
		}
	}
	earlier = slices.DeleteFunc(earlier, func(checkpoint string) bool { return checkpoint == "" || checkpoint == name })
	definition, err := m.Backups.EndBackup(ctx, g.Instance, g.Epoch, name, len(volumes) > 0, earlier)
	for (errors.Is(err, hypervisor.ErrUnavailable) || errors.Is(err, hypervisor.ErrTransient)) && ctx.Err() == nil { // a disk in a backup cannot be detached
		time.Sleep(200 * time.Millisecond)
		definition, err = m.Backups.EndBackup(ctx, g.Instance, g.Epoch, name, len(volumes) > 0, earlier)
	}
	if err != nil || definition == "" {
		return err
	}
	for i, j := range jobs {
		if made[i] != nil && !j.Raw {
			if err := m.remember(j.chain(), moment{j.Id, name, definition, made[i].Stored}); err != nil {
				return err
			}
		}
	}
	return nil
}
