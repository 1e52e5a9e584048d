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
	// clientsKey and a host's ID are the key of the image's metadata in which that host records the addresses of the clients.
	clientsKey = "mica.clients."
	// blockSeconds is one year. An entry names one process, so it does not hinder a host that returns.
	blockSeconds = "31536000"
)

// Fence makes sure that no earlier user of a volume can write to it again. Call it before this host opens the volume, except for
// an incoming live migration, and do not open the volume if it fails. It does nothing for a file.
//
// A host that has lost the volume meanwhile must not block its successor. Fence therefore calls owned after it has listed the
// clients, and stops if that fails. owned may be nil.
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
	image := c.image(volume)
	clients, err := c.watchers(ctx, image)
	if errors.Is(err, ErrNotFound) {
		return nil
	}

	// The watch of a client that is cut off expires after 30 seconds. Its lock and its record stay.
	var locks []struct{ ID, Locker, Address string }
	var metadata map[string]string
	if err := errors.Join(err, c.query(ctx, &locks, "lock", "ls", image), c.query(ctx, &metadata, "image-meta", "list", image)); err != nil {
		return err
	}
	var cleanup [][]string
	for _, l := range locks {
		// By default, rbd would replace the entry with one that expires after an hour.
		cleanup = append(cleanup, []string{"--rbd-blocklist-on-break-lock=false", "lock", "rm", image, l.ID, l.Locker})
		clients = append(clients, l.Address)
	}
	for key, addresses := range metadata {
		if strings.HasPrefix(key, clientsKey) && key != clientsKey+c.host {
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
		if _, err := c.ceph(ctx, "osd", "blocklist", "add", address, blockSeconds); err != nil {
			return fmt.Errorf("add %s to the blocklist, which needs the permission mon 'profile rbd': %w", address, err)
		}
	}
	failpoint.Hit("volume.blocklisted")
	if err := c.s.detachVariables(volume); err != nil {
		return err
	}
	for _, args := range cleanup {
		if err := c.ensure(ctx, ErrNotFound, args...); err != nil {
			return err
		}
	}
	return nil
}

// detachVariables replaces the file of a volume's UEFI variables with a copy, which an old QEMU does not have open.
func (s *Store) detachVariables(volume string) error {
	path := s.beside(volume, variablesExtension)
	flash, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return s.replaceSparse(path, flash)
}

// RecordClients notes who has a volume open, so that Fence also finds a client that holds no lock because it has not written.
// Call it after this host has opened the volume.
func (s *Store) RecordClients(ctx context.Context, volume string) error {
	c, ok := s.Driver(volume).(*cephDriver)
	if !ok {
		return nil
	}
	clients, err := c.watchers(ctx, c.image(volume))
	if err != nil {
		return err
	} else if len(clients) == 0 {
		return fmt.Errorf("no client of %s is connected to Ceph", volume)
	}
	_, err = c.rbd(ctx, "image-meta", "set", c.image(volume), clientsKey+c.host, strings.Join(clients, " "))
	return err
}

// ForgetClients undoes RecordClients after this host has closed the volume. That only keeps the blocklist short.
func (s *Store) ForgetClients(ctx context.Context, volume string) error {
	c, ok := s.Driver(volume).(*cephDriver)
	if !ok {
		return nil
	}
	return c.ensure(ctx, ErrNotFound, "image-meta", "remove", c.image(volume), clientsKey+c.host)
}

func (c *cephDriver) watchers(ctx context.Context, image string) (addresses []string, err error) {
	var status struct{ Watchers []struct{ Address string } }
	err = c.query(ctx, &status, "status", image)
	for _, w := range status.Watchers {
		addresses = append(addresses, w.Address)
	}
	return addresses, err
}

// query decodes the output of rbd, which is empty for some empty lists.
func (c *cephDriver) query(ctx context.Context, into any, args ...string) error {
	out, err := c.rbd(ctx, append(args, "--format=json")...)
	if err != nil || len(out) == 0 {
		return err
	}
	return json.Unmarshal(out, into)
}

func (c *cephDriver) ceph(ctx context.Context, args ...string) ([]byte, error) {
	return output(ctx, "ceph", append([]string{"--conf", c.Config, "--id", c.User}, args...)...)
}
