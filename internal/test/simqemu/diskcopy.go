package simqemu

import (
	"context"
	"fmt"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// diskCopy is a disk's copy that is being made. It gets its content at the switch.
type diskCopy struct {
	*disk
	began time.Time
}

func (c *diskCopy) percent() int { return int(100 * time.Since(c.began) / pullTime) }

// diskOf returns a disk of a guest that has not ended. The disk is nil if the guest lacks it. The caller holds m.mu.
func (m *Machine) diskOf(instance string, epoch int64, serial string) (*guest, *disk, error) {
	g := m.guests[instance]
	if g == nil || g.spec.Epoch != epoch {
		return nil, nil, hypervisor.ErrNoGuest
	}
	return g, g.disks[serial], nil
}

// DiskCopy implements hypervisor.DiskCopier.
func (m *Machine) DiskCopy(_ context.Context, instance string, epoch int64, serial string) (out hypervisor.DiskCopy, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	_, d, err := m.diskOf(instance, epoch, serial)
	if d == nil {
		return out, err
	}
	out.Path = d.Name()
	if d.copy != nil {
		out.Target, out.Percent, out.Ready = d.copy.Name(), min(d.copy.percent(), 99), d.copy.percent() >= 100
	}
	return out, nil
}

// StartCopy implements hypervisor.DiskCopier.
func (m *Machine) StartCopy(_ context.Context, instance string, epoch int64, to hypervisor.Disk) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	g, d, err := m.diskOf(instance, epoch, to.Serial)
	switch {
	case err != nil:
		return err
	case g.backup != nil:
		return hypervisor.ErrBusy
	case d == nil || d.copy != nil:
		return fmt.Errorf("the disk %s is missing, or has a copy", to.Serial)
	}
	f, err := m.lock(to.Path)
	if err == nil {
		d.copy = &diskCopy{&disk{File: f, passphrase: to.Passphrase}, time.Now()}
	}
	return err
}

// CancelCopy implements hypervisor.DiskCopier.
func (m *Machine) CancelCopy(_ context.Context, instance string, epoch int64, serial string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	_, d, err := m.diskOf(instance, epoch, serial)
	m.cancelCopy(d)
	return err
}

// cancelCopy takes a disk that may be nil. The caller holds m.mu.
func (m *Machine) cancelCopy(d *disk) {
	if d != nil && d.copy != nil {
		m.unlock(d.copy.File)
		d.copy = nil
	}
}

// SwitchToCopy implements hypervisor.DiskCopier. It does not pause the guest, whose writes wait for m.mu.
func (m *Machine) SwitchToCopy(_ context.Context, instance string, epoch int64, serial string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	g, d, err := m.diskOf(instance, epoch, serial)
	if err != nil {
		return err
	} else if d == nil || d.copy == nil {
		return fmt.Errorf("the disk %s has no copy", serial)
	}
	defer m.cancelCopy(d)

	from, err := d.parse()
	if err != nil {
		return err
	}
	to, err := d.copy.parse()
	if err != nil {
		return err
	}
	if to.size != from.size || to.backing != from.backing {
		return fmt.Errorf("the copy of %s has another size or backing file", serial)
	}
	to.Sectors = from.Sectors
	if err := to.write(d.copy.File); err != nil {
		return err
	}
	m.unlock(d.File)
	g.disks[serial], d.copy = d.copy.disk, nil
	return nil
}
