package simqemu

import (
	"context"
	"fmt"
	"maps"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.ChangeSender = (*Machine)(nil)

// SendsChanges implements hypervisor.ChangeSender.
func (m *Machine) SendsChanges(context.Context) bool { return true }

// EndSending implements hypervisor.ChangeSender. A simulated migration leaves nothing in its guest.
func (m *Machine) EndSending(context.Context, string, int64) error { return nil }

// DisksSentAsChanges counts the disks of which migrations have sent only the changes since a replica.
func (m *Machine) DisksSentAsChanges() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sentAsChanges
}

// track starts a dirty bitmap. The caller holds m.mu.
func (d *disk) track(bitmap string) {
	if d.bitmaps == nil {
		d.bitmaps = map[string]Sectors{}
	}
	d.bitmaps[bitmap] = Sectors{}
}

// sectorsToSend returns what a migration sends of a disk, according to hypervisor.Answer.Bitmaps. The caller holds m.mu.
func (m *Machine) sectorsToSend(d *disk, serial string, bitmaps map[string]string) (Sectors, error) {
	c, err := d.parse()
	if err != nil {
		return nil, err
	}

	bitmap, hasBase := bitmaps[serial]
	switch changes := d.bitmaps[bitmap]; {
	case !hasBase:
		return c.Sectors, nil
	case changes != nil:
		m.sentAsChanges++
		return maps.Clone(changes), nil
	case strings.HasPrefix(c.backing, nbdScheme):
		return nil, fmt.Errorf("%s migrates while it is still loading", d.Name())
	}
	return m.content(context.Background(), c)
}
