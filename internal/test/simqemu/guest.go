package simqemu

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// guest is a QEMU process. Machine.mu guards its fields.
type guest struct {
	spec   hypervisor.Spec
	disks  map[string]*disk // by serial
	backup *backup
	// memory is random at each boot, and survives a migration or hibernation.
	memory string
}

type disk struct {
	*os.File
	passphrase hypervisor.Passphrase
	pullBegan  time.Time
	copy       *diskCopy
	bitmaps    map[string]Sectors // what the guest has written since each backup
}

func (d *disk) parse() (*file, error) { return readFile(d.File, string(d.passphrase)) }

// Start implements hypervisor.Hypervisor.
func (m *Machine) Start(ctx context.Context, spec hypervisor.Spec) error {
	return m.start(ctx, spec, rand.Text())
}

func (m *Machine) start(ctx context.Context, spec hypervisor.Spec, memory string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.guests[spec.Instance] != nil {
		return m.Hypervisor.Start(ctx, spec)
	}

	err := m.open(spec, memory)
	if err == nil {
		err = manufactureTPM(spec.TPM())
	}
	if err == nil {
		err = m.Hypervisor.Start(ctx, spec)
	}
	m.reap(spec.Instance)
	return err
}

// open opens a new guest's disks. The caller holds m.mu, and calls reap afterwards.
func (m *Machine) open(spec hypervisor.Spec, memory string) error {
	g := &guest{spec: spec, disks: map[string]*disk{}, memory: memory}
	m.guests[spec.Instance] = g
	for _, d := range spec.Disks {
		if err := m.attach(g, d); err != nil {
			return err
		}
	}
	return nil
}

// attach opens a disk unless the guest has it, and gives it its size. The caller holds m.mu.
func (m *Machine) attach(g *guest, d hypervisor.Disk) error {
	if g.disks[d.Serial] == nil {
		f, err := m.lock(d.Path)
		if err != nil {
			return err
		}
		g.disks[d.Serial] = &disk{File: f, passphrase: d.Passphrase}
	}

	open := g.disks[d.Serial]
	c, err := open.parse()
	if err != nil {
		return err
	}
	if strings.HasPrefix(c.backing, nbdScheme) && (m.sources[c.backing] == nil || (d.Path != "" && d.Backing == nil)) {
		return fmt.Errorf("%s: the backing file %s is not served", open.Name(), c.backing)
	}
	if size := int64(d.SizeGiB) << 30; size > c.size {
		c.size = size
		return c.write(open.File)
	}
	return nil
}

// reap closes the files that an instance's guest no longer has. The caller holds m.mu.
func (m *Machine) reap(instance string) {
	g := m.guests[instance]
	if g == nil {
		return
	}
	seen := m.observe(instance)
	for serial, d := range g.disks {
		if seen.Disks[serial] == hypervisor.Gone {
			m.cancelCopy(d)
			m.unlock(d.File)
			delete(g.disks, serial)
		}
	}
	if seen.State != hypervisor.Running && seen.State != hypervisor.Paused {
		delete(m.guests, instance)
	}
}

func (m *Machine) observe(instance string) hypervisor.Guest {
	if all, _ := m.Hypervisor.Observe(context.Background(), instance); len(all) > 0 {
		return all[0]
	}
	return hypervisor.Guest{State: hypervisor.Ended}
}

// Kill ends a guest's process at once, and reports whether it had one.
func (m *Machine) Kill(instance string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	defer m.reap(instance)
	return m.Crash(instance)
}

// SlowResume makes each paused guest wait before it runs, as on a busy host.
func (m *Machine) SlowResume(d time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.resumeTime = d
}

// Signal implements hypervisor.Hypervisor.
func (m *Machine) Signal(ctx context.Context, instance string, epoch int64, s hypervisor.Signal) error {
	m.mu.Lock()
	delay := m.resumeTime
	m.mu.Unlock()
	if s == hypervisor.Resume && delay > 0 {
		time.Sleep(delay)
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	defer m.reap(instance)
	return m.Hypervisor.Signal(ctx, instance, epoch, s)
}

// Plug implements hypervisor.Hypervisor.
func (m *Machine) Plug(ctx context.Context, instance string, epoch int64, device hypervisor.Device, want hypervisor.DeviceState) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	defer m.reap(instance)
	if d, ok := device.(hypervisor.Disk); ok && want == hypervisor.Up && m.guests[instance] != nil {
		if err := m.attach(m.guests[instance], d); err != nil {
			return err
		}
	}
	return m.Hypervisor.Plug(ctx, instance, epoch, device, want)
}

// ErrNoGuest means that an instance has no running guest on the machine.
var ErrNoGuest = errors.New("no guest of the instance runs here")

// running returns a guest that executes instructions. The caller holds m.mu.
func (m *Machine) running(instance string) (*guest, error) {
	if g := m.guests[instance]; g != nil && m.observe(instance).State == hypervisor.Running {
		return g, nil
	}
	return nil, ErrNoGuest
}

// withDisk calls use with the parsed file of a running guest's disk, and holds m.mu meanwhile.
func (m *Machine) withDisk(instance, serial string, use func(*disk, *file) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	g, err := m.running(instance)
	if err != nil {
		return err
	}
	d := g.disks[serial]
	if d == nil {
		return fmt.Errorf("the guest of %s has no disk %s", instance, serial)
	}
	c, err := d.parse()
	if err != nil {
		return err
	}
	return use(d, c)
}

// Read returns the content and the size of a disk, as a running guest sees them.
func (m *Machine) Read(ctx context.Context, instance, serial string) (all Sectors, size int64, err error) {
	var found *file
	if err := m.withDisk(instance, serial, func(_ *disk, c *file) error { found = c; return nil }); err != nil {
		return nil, 0, err
	}
	all, err = m.content(ctx, found)
	return all, found.size, err
}

// Write has a running guest write a sector, and flush it.
func (m *Machine) Write(instance, serial string, offset int64, text string) error {
	return m.withDisk(instance, serial, func(d *disk, c *file) error {
		c.Sectors[offset] = text
		if err := c.write(d.File); err != nil {
			return err
		}

		for _, changes := range d.bitmaps {
			changes[offset] = text
		}
		return nil
	})
}

// DiskSocket implements hypervisor.Loader.
func (m *Machine) DiskSocket(_ context.Context, instance, volume string) (string, error) {
	return volume + "." + instance, nil
}

// pullTime is how long a guest needs to load a volume from its snapshot.
const pullTime = 3 * time.Second

// StallLoading keeps the volumes of this machine's guests incomplete for some time.
func (m *Machine) StallLoading(d time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stalledUntil = time.Now().Add(d)
}

// Load implements hypervisor.Loader.
func (m *Machine) Load(ctx context.Context, instance string, _ int64, serial string) (percent int, whole bool, err error) {
	var url string
	err = m.withDisk(instance, serial, func(d *disk, c *file) error {
		if d.pullBegan.IsZero() || time.Now().Before(m.stalledUntil) {
			d.pullBegan = time.Now()
		}
		url, percent = c.backing, int(100*time.Since(d.pullBegan)/pullTime)
		return nil
	})
	if err != nil || (url != "" && percent < 100) {
		return percent, false, err
	}

	rest, err := m.backing(ctx, url)
	if err != nil {
		return 0, false, err
	}
	err = m.withDisk(instance, serial, func(d *disk, c *file) error {
		for at, text := range rest {
			c.Sectors[at] = cmp.Or(c.Sectors[at], text)
		}
		c.backing = ""
		return c.write(d.File)
	})
	return 100, err == nil, err
}
