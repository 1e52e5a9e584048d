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
	// clientsKeyPrefix, followed by a host's ID, is a key in the metadata of a volume's image in Ceph. Its value lists
	// the addresses of the Ceph clients (processes such as QEMU) that had the volume open when that host opened it.
	clientsKeyPrefix = "mica.clients."
	// blocklistSeconds is how long Ceph rejects a client that Fence has blocked: one year. An entry in Ceph's blocklist
	// names a single process, so new processes on the same host can still connect.
	blocklistSeconds = "31536000"
)

// Fence adds a volume's earlier Ceph clients to Ceph's blocklist, so that a guest that still runs on a lost host can
// never write to the volume again. Call it before this host opens the volume, except for an incoming live migration,
// and do not open the volume if it fails. It does nothing for a volume that is a file.
//
// The volume may meanwhile have been assigned to yet another host, whose client must not be blocked. Fence therefore
// calls owned after it has listed the clients, and stops if owned returns an error to say that the volume is no longer
// this host's. owned may be nil.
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

	// watchers misses a client that has been disconnected for 30 seconds, although that client could come back. Its
	// write lock and the addresses from RecordClients remain, so read those too.
	var locks []struct{ ID, Locker, Address string }
	var metadata map[string]string
	if err := errors.Join(err, c.query(ctx, &locks, "lock", "ls", image), c.query(ctx, &metadata, "image-meta", "list", image)); err != nil {
		return err
	}

	var cleanup [][]string
	for _, l := range locks {
		// By default, removing a lock blocks its holder for only an hour, which would replace the one-year entry.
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

// detachVariables replaces the file with a volume's UEFI variables (its firmware settings) with a copy. The blocklist
// does not cover that file, but a blocked QEMU that still has it open now writes only to the old, deleted file.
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

// ForgetClients undoes RecordClients after this host has closed the volume. That only keeps the blocklist short: the
// next Fence need not block clients that have already exited.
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

// query runs Ceph's rbd command and decodes its JSON output. Empty output is no error, because rbd prints nothing for
// some empty lists.
func (c *cephDriver) query(ctx context.Context, into any, args ...string) error {
	out, err := c.rbd(ctx, append(args, "--format=json")...)
	if err != nil || len(out) == 0 {
		return err
	}
	return json.Unmarshal(out, into)
}

// ceph runs Ceph's administration command, and returns its output.
func (c *cephDriver) ceph(ctx context.Context, args ...string) ([]byte, error) {
	return runCommand(ctx, "ceph", append([]string{"--conf", c.Config, "--id", c.User}, args...)...)
}
