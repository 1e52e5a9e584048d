package imagestore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/failpoint"
)

const (
	// clientsKeyPrefix, followed by a host's ID, is the key in an image's metadata under which that host records the
	// addresses of the image's Ceph clients.
	clientsKeyPrefix = "mica.clients."
	// blocklistSeconds is how long Ceph rejects a fenced client: one year. A blocklist entry names a single process, so
	// it does not affect a host that comes back.
	blocklistSeconds = "31536000"
)

// Fence adds a volume's earlier Ceph clients to Ceph's blocklist, so that they can never write to the volume again.
// Call it before this host opens the volume, except for an incoming live migration, and do not open the volume if it
// fails. It does nothing for a volume that is a file.
//
// A host that no longer owns the volume must not block the new owner. Fence therefore calls owned after it has listed
// the clients, and stops if owned returns an error. owned may be nil.
func (s *Store) Fence(ctx context.Context, volume string, owned func() error) error {
	c, ok := s.Driver(volume).(*cephDriver)
	if !ok {
		return nil
	}
	if err := c.fence(ctx, volume, owned); err != nil {
		return fmt.Errorf("cannot fence the earlier Ceph clients of %s: %w", volume, err)
	}
	return nil
}

func (c *cephDriver) fence(ctx context.Context, volume string, owned func() error) error {
	image := c.imageName(volume)
	clients, err := c.watchers(ctx, image)
	if errors.Is(err, ErrNotFound) {
		return nil
	}

	// Ceph stops listing a disconnected client as a watcher after 30 seconds. The client's lock and its host's entry in
	// the metadata remain, so read those too.
	var locks []struct{ ID, Locker, Address string }
	var metadata map[string]string
	if err := errors.Join(err, c.query(ctx, &locks, "lock", "ls", image), c.query(ctx, &metadata, "image-meta", "list", image)); err != nil {
		return err
	}

	var cleanup [][]string
	for _, l := range locks {
		// By default, breaking a lock would replace the blocklist entry with an entry that expires after an hour.
		cleanup = append(cleanup, []string{"--rbd-blocklist-on-break-lock=false", "lock", "rm", image, l.ID, l.Locker})
		clients = append(clients, l.Address)
	}
	for key, addresses := range metadata {
		if strings.HasPrefix(key, clientsKeyPrefix) && key != clientsKeyPrefix+c.host {
			cleanup = append(cleanup, []string{"image-meta", "remove", image, key})
			clients = append(clients, strings.Fields(addresses)...)
		}
	}
	if len(clients) == 0 {
		return nil
	}

	if owned != nil {
		if err := owned(); err != nil {
			return err
		}
	}

	slices.Sort(clients)
	for _, address := range slices.Compact(clients) {
		if _, err := c.ceph(ctx, "osd", "blocklist", "add", address, blocklistSeconds); err != nil {
			return fmt.Errorf("add %s to the blocklist, which needs the permission mon 'profile rbd': %w", address, err)
		}
	}
	failpoint.Hit("volume.blocklisted")

	if err := c.s.detachVariables(volume); err != nil {
		return err
	}
	for _, args := range cleanup {
		if err := c.rbdIgnoring(ctx, ErrNotFound, args...); err != nil {
			return err
		}
	}
	return nil
}

// detachVariables replaces a volume's file of UEFI variables with a copy. A fenced QEMU that still has the old file
// open can then no longer change the variables.
func (s *Store) detachVariables(volume string) error {
	path := s.volumeFile(volume, variablesExtension)
	flash, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return s.replaceSparse(path, flash)
}

// RecordClients stores the addresses of a volume's current clients in the image's metadata. Fence can then find a
// client that has not written yet, and so holds no lock. Call it after this host has opened the volume.
func (s *Store) RecordClients(ctx context.Context, volume string) error {
	c, ok := s.Driver(volume).(*cephDriver)
	if !ok {
		return nil
	}
	clients, err := c.watchers(ctx, c.imageName(volume))
	if err != nil {
		return err
	} else if len(clients) == 0 {
		return fmt.Errorf("no client of %s is connected to Ceph", volume)
	}
	_, err = c.rbd(ctx, "image-meta", "set", c.imageName(volume), clientsKeyPrefix+c.host, strings.Join(clients, " "))
	return err
}

// ForgetClients undoes RecordClients after this host has closed the volume. Its only purpose is to keep the blocklist
// short.
func (s *Store) ForgetClients(ctx context.Context, volume string) error {
	c, ok := s.Driver(volume).(*cephDriver)
	if !ok {
		return nil
	}
	return c.rbdIgnoring(ctx, ErrNotFound, "image-meta", "remove", c.imageName(volume), clientsKeyPrefix+c.host)
}

// watchers returns the addresses of the Ceph clients that have an image open.
func (c *cephDriver) watchers(ctx context.Context, image string) (addresses []string, err error) {
	var status struct{ Watchers []struct{ Address string } }
	err = c.query(ctx, &status, "status", image)
	for _, w := range status.Watchers {
		addresses = append(addresses, w.Address)
	}
	return addresses, err
}

// query runs rbd and decodes its JSON output. For some empty lists, rbd prints nothing.
func (c *cephDriver) query(ctx context.Context, into any, args ...string) error {
	out, err := c.rbd(ctx, append(args, "--format=json")...)
	if err != nil || len(out) == 0 {
		return err
	}
	return json.Unmarshal(out, into)
}

func (c *cephDriver) ceph(ctx context.Context, args ...string) ([]byte, error) {
	return runCommand(ctx, "ceph", append([]string{"--conf", c.Config, "--id", c.User}, args...)...)
}
