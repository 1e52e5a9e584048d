// Package fileserver serves a volume as an EFS file system, with NFS-Ganesha. Each volume has a `mica nfs` process, which
// outlives the agent. See DESIGN.md.
package fileserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
)

// Spec is what a server must do. The agent sends it as JSON, also to servers of earlier releases.
type Spec struct {
	Disk   Disk
	Export Export
	// Format allows the server to create a file system if the disk has none.
	Format bool
	// Namespaces are the network namespaces in which the server accepts clients.
	Namespaces []string
}

// Disk is a volume. A server keeps the disk of its first Spec, so later ones may omit it.
type Disk struct {
	imagestore.Location
	Passphrase string
	SizeGiB    int
}

// Export is what clients see. A change restarts Ganesha.
type Export struct {
	// Name identifies the server to its clients, on whichever host it runs.
	Name                 string
	ReadOnly, SquashRoot bool
}

// Status is a server's answer to a Spec.
type Status struct {
	Serving bool
	Problem string
	// SizeGiB is that of the server's Disk. It is 0 if the server has none.
	SizeGiB   int
	UsedBytes int64
}

// Names in a server's directory.
const (
	controlSocket = "control"
	monitorSocket = "qmp"
	nbdSocket     = "nbd"
	stallFile     = "stalled" // exists while a write waits for space
)

// stopLimit is how long a server may take to write its cache before it is killed.
const stopLimit = 30 * time.Second

// Installed reports whether this host has the programs that a server needs.
func (Servers) Installed() bool {
	for _, name := range []string{ganeshaProgram, "qemu-storage-daemon", "mke2fs", "e2fsck"} {
		if _, err := exec.LookPath(name); err != nil {
			return false
		}
	}

	debian, _ := filepath.Glob("/usr/lib/*/ganesha/libfsalvfs.so")
	others, _ := filepath.Glob("/usr/lib*/ganesha/libfsalvfs.so")
	return len(debian)+len(others) > 0
}

// Servers are the file servers of a host. Each is named after its volume.
type Servers struct{ RunDir string }

func (s Servers) daemon(volume string) child.Daemon {
	return child.Daemon{
		Description: "file server of " + volume, Dir: filepath.Join(s.RunDir, "nfs", volume), Socket: controlSocket, Service: true,
	}
}

// List returns the volumes whose servers were started and not stopped. Some may have died.
func (s Servers) List() (volumes []string) {
	entries, _ := os.ReadDir(s.daemon("").Dir)
	for _, e := range entries {
		volumes = append(volumes, e.Name())
	}
	return volumes
}

// Runs reports whether a volume's server is running.
func (s Servers) Runs(volume string) bool { return s.daemon(volume).PID() != 0 }

// Start starts a server, which waits for its first Spec. The guardian finds it under the name of a domain, like a guest.
func (s Servers) Start(ctx context.Context, volume, domain string) error {
	d := s.daemon(volume)
	if err := errors.Join(s.Stop(volume), os.MkdirAll(d.Dir, 0o700)); err != nil {
		return err
	}

	args := []string{"nfs", "serve", d.Dir, "-name", "guest=" + domain}
	c := child.Self("mica", args)
	if host := (systemd.Host{}); host.RunsMica() {
		self, err := os.Executable()
		if err != nil {
			return err
		}
		if c, err = d.Command(ctx, host, append([]string{self}, args...)...); err != nil {
			return err
		}
	}
	if _, err := d.Start(c); err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if err := backoff.Quick.Poll(ctx, func() (bool, error) { return s.Runs(volume), nil }); err != nil {
		return fmt.Errorf("the file server did not start: %w: %s", err, d.Read(child.LogFile))
	}
	return nil
}

// Serve gives a running server its Spec, and returns its status without waiting for the change.
func (s Servers) Serve(volume string, spec Spec) (status Status, err error) {
	c, err := s.daemon(volume).Dial(controlSocket)
	if err != nil {
		return status, err
	}
	defer c.Close()

	_ = c.SetDeadline(time.Now().Add(10 * time.Second))
	if err = json.NewEncoder(c).Encode(spec); err == nil {
		err = json.NewDecoder(c).Decode(&status)
	}
	return status, err
}

// Stop ends a volume's server, if it has one.
func (s Servers) Stop(volume string) error {
	d := s.daemon(volume)
	if err := d.Stop(stopLimit); err != nil {
		return err
	}

	// The QEMU of a killed server ends a little later, or much later if it waits for a disk.
	if err := (child.Daemon{Description: "storage daemon of " + volume, Dir: d.Dir}).Stop(0); err != nil {
		return err
	}
	return os.RemoveAll(d.Dir)
}

// StopAll ends all servers.
func (s Servers) StopAll() (err error) {
	for _, volume := range s.List() {
		err = errors.Join(err, s.Stop(volume))
	}
	return err
}
