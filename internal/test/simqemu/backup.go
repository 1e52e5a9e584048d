package simqemu

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// backup is a guest's disks at one moment.
type backup struct {
	name  string
	views map[string]hypervisor.BackupExport // by export
	stops []func()
}

// BeginBackup implements hypervisor.Backuper.
func (m *Machine) BeginBackup(ctx context.Context, instance string, epoch int64, want hypervisor.Backup) (string, []hypervisor.BackupExport, error) {
	m.mu.Lock()
	g := m.guests[instance]
	if g == nil || g.spec.Epoch != epoch {
		m.mu.Unlock()
		return "", nil, hypervisor.ErrState
	}
	if m.observe(instance).State == hypervisor.Paused {
		m.pausedBackups++
	}
	b, open := g.backup, map[string]*disk{}
	for _, d := range g.disks {
		open[d.Name()] = d
		m.cancelCopy(d)
	}
	for _, d := range want.Disks {
		if b == nil && open[d.Path] != nil {
			open[d.Path].track(want.Name)
		}
	}
	m.mu.Unlock()

	resumed := b != nil
	if !resumed {
		b = &backup{name: want.Name, views: map[string]hypervisor.BackupExport{}}
		for _, d := range want.Disks {
			if open[d.Path] == nil {
				return "", nil, fmt.Errorf("the guest of %s has no disk %s", instance, d.Path)
			}
			socket, stop, err := m.show(ctx, open[d.Path].File, d.Passphrase)
			if err != nil {
				return "", nil, err
			}
			b.views[d.Export], b.stops = hypervisor.BackupExport{Socket: socket, Export: d.Export}, append(b.stops, stop)
		}
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	g.backup = b
	views := make([]hypervisor.BackupExport, len(want.Disks))
	for n, d := range want.Disks {
		views[n] = b.views[d.Export]
		views[n].Resumed = resumed
	}
	return b.name, views, nil
}

// BackupsOfPausedGuests counts the backups that began while their guest was paused. With libvirt, each delays that guest.
func (m *Machine) BackupsOfPausedGuests() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.pausedBackups
}

// EndBackup implements hypervisor.Backuper.
func (m *Machine) EndBackup(_ context.Context, instance string, _ int64, name string, use bool, _ []string) (moment string, _ error) {
	var stops []func()
	m.mu.Lock()
	if g := m.guests[instance]; g != nil && g.backup != nil {
		stops, g.backup = g.backup.stops, nil
		if use {
			moment = name
		}
	}
	m.mu.Unlock()

	for _, stop := range stops {
		stop()
	}
	return moment, nil
}
