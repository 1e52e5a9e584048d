package simqemu

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/hostagent/storage/blockserver"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
)

// Machine is everything that QEMU does on one host, from power-on to power-off. It is the agent's hypervisor, and provides
// its Tools, Disks and BlockServer.
type Machine struct {
	*sim.Hypervisor

	mu      sync.Mutex
	off     bool
	guests  map[string]*guest                                 // by instance; they have processes
	locks   map[*os.File]os.FileInfo                          // the files that guests and tools have open
	views   map[string]*view                                  // by socket
	sources map[string]func(context.Context) (Sectors, error) // by NBD URL

	fileServers map[string]*fileServer // by volume

	resumeTime    time.Duration
	pausedBackups int
	sentAsChanges int
	stalledUntil  time.Time // no volume loads before it
}

// New returns a machine that has just booted.
func New() (*Machine, error) {
	h, err := sim.New(sim.Options{})
	return &Machine{
		Hypervisor: h, guests: map[string]*guest{}, locks: map[*os.File]os.FileInfo{}, views: map[string]*view{},
		sources: map[string]func(context.Context) (Sectors, error){}, fileServers: map[string]*fileServer{},
	}, err
}

// PowerOff ends all guests at once. The machine does nothing afterwards.
func (m *Machine) PowerOff() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.off = true
	for f := range m.locks {
		m.unlock(f)
	}
	clear(m.guests)
}

// workTime is how long each transfer of a disk takes, so that a test can interrupt it.
const workTime = 700 * time.Millisecond

func work(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(workTime):
		return nil
	}
}

// lock opens a file as QEMU does, which refuses a file that another process has open. The caller holds m.mu.
func (m *Machine) lock(path string) (*os.File, error) {
	if m.off {
		return nil, hypervisor.ErrUnavailable
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	info, err := f.Stat()
	for _, other := range m.locks {
		if err == nil && os.SameFile(info, other) {
			err = fmt.Errorf(`failed to get "write" lock on %s: is another process using the image?`, path)
		}
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	m.locks[f] = info
	return f, nil
}

// unlock closes a file that lock opened. The caller holds m.mu.
func (m *Machine) unlock(f *os.File) {
	delete(m.locks, f)
	_ = f.Close() // a power cut may have closed it
}

// hold is lock for a program that runs without m.mu.
func (m *Machine) hold(path string) (f *os.File, release func(), err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f, err = m.lock(path)
	return f, func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.unlock(f)
	}, err
}

// content returns what a guest would read from a file, including its backing file.
func (m *Machine) content(ctx context.Context, f *file) (Sectors, error) {
	all, err := m.backing(ctx, f.backing)
	if err != nil {
		return nil, err
	}
	maps.Copy(all, f.Sectors)
	return all, nil
}

func (m *Machine) backing(ctx context.Context, name string) (Sectors, error) {
	if name == "" {
		return Sectors{}, nil
	}
	if strings.HasPrefix(name, nbdScheme) {
		m.mu.Lock()
		read := m.sources[name]
		m.mu.Unlock()
		if read == nil {
			return nil, fmt.Errorf("%s: connection refused", name)
		}
		return read(ctx)
	}

	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	image, err := readFile(f, "")
	if err != nil {
		return nil, err
	}
	return image.Sectors, nil
}

const nbdScheme = "nbd+unix:///"

func (m *Machine) setSource(url string, read func(context.Context) (Sectors, error)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.sources[url] = read
}

// show makes a disk's present content readable at a new socket, until stop is called.
func (m *Machine) show(ctx context.Context, f *os.File, passphrase hypervisor.Passphrase) (socket string, stop func(), err error) {
	parsed, err := readFile(f, string(passphrase))
	if err != nil {
		return "", nil, err
	}
	all, err := m.content(ctx, parsed)
	if err != nil {
		return "", nil, err
	}

	socket = rand.Text()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.views[socket] = &view{size: parsed.size, sectors: all, gone: func() bool {
		m.mu.Lock()
		defer m.mu.Unlock()
		return m.views[socket] == nil || m.locks[f] == nil
	}}
	return socket, func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		delete(m.views, socket)
	}, nil
}

// Disks returns the machine's replacement for NBD.
func (m *Machine) Disks() snapshot.Disks { return disks{m} }

type disks struct{ m *Machine }

// Export implements snapshot.Disks.
func (d disks) Export(ctx context.Context, at imagestore.Location, name string, passphrase hypervisor.Passphrase) (hypervisor.BackupExport, func(), error) {
	f, release, err := d.m.hold(at.Path)
	if err != nil {
		return hypervisor.BackupExport{}, nil, err
	}
	socket, stop, err := d.m.show(ctx, f, passphrase)
	if err != nil {
		release()
		return hypervisor.BackupExport{}, nil, err
	}
	return hypervisor.BackupExport{Socket: socket, Export: name}, func() { stop(); release() }, nil
}

// Open implements snapshot.Disks.
func (d disks) Open(_ context.Context, v hypervisor.BackupExport) (snapshot.Disk, error) {
	d.m.mu.Lock()
	defer d.m.mu.Unlock()
	if found := d.m.views[v.Socket]; found != nil {
		return found, nil
	}
	return nil, fmt.Errorf("%s: connection refused", v.Export)
}

// Serve implements snapshot.Disks.
func (d disks) Serve(_ context.Context, line *repository.Lineage, id string, read func(url string) error) error {
	url := nbdScheme + rand.Text()
	d.m.setSource(url, func(ctx context.Context) (Sectors, error) { return readSnapshot(ctx, line, id) })
	defer d.m.setSource(url, nil)
	return read(url)
}

// BlockServer replaces `mica blocks`, and like it outlives the agent.
type BlockServer struct{ m *Machine }

// BlockServer returns the machine's block server.
func (m *Machine) BlockServer() BlockServer { return BlockServer{m} }

// Serve implements agent.BlockServer.
func (b BlockServer) Serve(ctx context.Context, d blockserver.Disk) (problem string, err error) {
	r, err := d.OpenRepository(ctx)
	if err != nil {
		return "", err
	}
	line, err := r.Lineage(d.Key)
	if err == nil {
		_, err = line.Manifest(ctx, d.Snapshot)
	}
	if err == nil {
		b.m.setSource(b.URL(d.Name), func(ctx context.Context) (Sectors, error) { return readSnapshot(ctx, line, d.Snapshot) })
	}
	return "", err
}

// Drop implements agent.BlockServer.
func (b BlockServer) Drop(_ context.Context, disk string) error {
	b.m.setSource(b.URL(disk), nil)
	return nil
}

// Socket implements agent.BlockServer.
func (BlockServer) Socket(disk string) string { return disk }

// URL implements agent.BlockServer.
func (BlockServer) URL(disk string) string { return nbdScheme + disk }
