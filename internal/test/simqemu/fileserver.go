package simqemu

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"os"
	"slices"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/fileserver"
)

// FileServers replaces `mica nfs`, and like it outlives the agent. A file system's content is the sectors of its volume.
type FileServers struct{ m *Machine }

type fileServer struct {
	spec      fileserver.Spec
	file      *os.File // nil until it is open
	endBackup func()
}

// superblock is in the first sector of a formatted volume.
const superblock = "ext4"

var errNoServer = errors.New("no file server is running")

// FileServers returns the machine's file servers.
func (m *Machine) FileServers() FileServers { return FileServers{m} }

// Installed implements agent.FileServers.
func (FileServers) Installed() bool { return true }

// List implements agent.FileServers.
func (f FileServers) List() []string {
	f.m.mu.Lock()
	defer f.m.mu.Unlock()
	return slices.Collect(maps.Keys(f.m.fileServers))
}

// Runs implements agent.FileServers.
func (f FileServers) Runs(volume string) bool { return slices.Contains(f.List(), volume) }

// Start implements agent.FileServers.
func (f FileServers) Start(_ context.Context, volume, _ string) error {
	f.m.mu.Lock()
	defer f.m.mu.Unlock()
	f.m.fileServers[volume] = &fileServer{endBackup: func() {}}
	return nil
}

func (f FileServers) with(volume string, fn func(*fileServer) error) error {
	f.m.mu.Lock()
	defer f.m.mu.Unlock()
	if s := f.m.fileServers[volume]; s != nil && !f.m.off {
		return fn(s)
	}
	return errNoServer
}

// Stop implements agent.FileServers.
func (f FileServers) Stop(volume string) error {
	_ = f.with(volume, func(s *fileServer) error {
		f.m.unlock(s.file)
		delete(f.m.fileServers, volume)
		return nil
	})
	return nil
}

// Serve implements agent.FileServers.
func (f FileServers) Serve(volume string, spec fileserver.Spec) (status fileserver.Status, err error) {
	err = f.with(volume, func(s *fileServer) error {
		spec.Disk = cmp.Or(s.spec.Disk, spec.Disk)
		s.spec, status.SizeGiB = spec, spec.Disk.SizeGiB
		_, err := f.mount(s)
		status.Serving = err == nil
		if err != nil {
			status.Problem = err.Error()
		}
		return nil
	})
	return status, err
}

func (f FileServers) mount(s *fileServer) (c *file, err error) {
	if s.file == nil {
		if s.file, err = f.m.lock(s.spec.Disk.Path); err != nil {
			return nil, err
		}
	}
	if c, err = readFile(s.file, s.spec.Disk.Passphrase); err != nil || c.Sectors[0] == superblock {
		return c, err
	}
	if !s.spec.Format {
		return nil, errors.New("the volume has no file system")
	}
	c.Sectors = Sectors{0: superblock}
	return c, c.write(s.file)
}

// Use is a client of a file system, which may change the sectors. It reports whether this machine serves it at a mount target.
func (f FileServers) Use(fileSystem string, use func(content Sectors, size int64)) bool {
	return slices.ContainsFunc(f.List(), func(volume string) bool {
		return nil == f.with(volume, func(s *fileServer) error {
			if s.spec.Export.Name != fileSystem || len(s.spec.Namespaces) == 0 {
				return errNoServer
			}
			c, err := f.mount(s)
			if err != nil {
				return err
			}
			use(c.Sectors, c.size)
			return c.write(s.file)
		})
	})
}

// BeginBackup implements hypervisor.Backuper.
func (f FileServers) BeginBackup(ctx context.Context, volume string, _ int64, b hypervisor.Backup) (string, []hypervisor.BackupExport, error) {
	var open *os.File
	if err := f.with(volume, func(s *fileServer) error { open = s.file; return nil }); err != nil || open == nil {
		return "", nil, errNoServer
	}
	socket, stop, err := f.m.show(ctx, open, b.Disks[0].Passphrase)
	if err != nil {
		return "", nil, err
	}
	return b.Name, []hypervisor.BackupExport{{Socket: socket}}, f.with(volume, func(s *fileServer) error { s.endBackup = stop; return nil })
}

// EndBackup implements hypervisor.Backuper.
func (f FileServers) EndBackup(_ context.Context, volume string, _ int64, _ string, _ bool, _ []string) (string, error) {
	var end func()
	err := f.with(volume, func(s *fileServer) error { end = s.endBackup; return nil })
	if err == nil {
		end()
	}
	return "", err
}
