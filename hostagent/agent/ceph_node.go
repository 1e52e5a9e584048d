package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/storage/cephnode"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/proto/agentpb"
)

// inManagedCeph reports whether this host stores its volumes in a Ceph cluster that Mica has set up.
func (a *Agent) inManagedCeph() bool { return a.cfg.Ceph != nil && a.cfg.Ceph.Storage() != "" }

// storageName returns the name of the shared storage that has this host's volumes, or "" if they are on local disks.
func (a *Agent) storageName() string {
	if a.inManagedCeph() {
		return a.cfg.Ceph.Storage()
	}
	return a.cfg.Storage
}

// syncStorageBackend makes the image store keep volumes in Ceph if this host is set to use the Ceph cluster that Mica
// manages, and otherwise in local files. It leaves shared storage that the operator has configured unchanged.
func (a *Agent) syncStorageBackend() {
	if a.inManagedCeph() {
		pool := imagestore.Ceph{Pool: ceph.Pool, Prefix: a.storageName(), User: a.cfg.Ceph.VolumeUser(), Config: cephnode.Config}
		a.cfg.Images.SwitchToCeph(pool, a.cfg.HostID, cephnode.SharedDir)
	} else if a.cfg.Ceph != nil && a.cfg.Storage == "" {
		a.cfg.Images.SwitchToFiles()
	}
}

// cephRequest runs a step of setting up or managing Ceph on this host. The request and the reply are JSON.
func (a *Agent) cephRequest(ctx context.Context, c *agentpb.CephRequest) ([]byte, error) {
	var r ceph.Request
	if err := json.Unmarshal(c.Json, &r); err != nil {
		return nil, err
	} else if a.cfg.Ceph == nil {
		return nil, errors.New("a simulated host has no disks")
	}

	ctx, cancel := context.WithTimeout(ctx, r.Limit)
	defer cancel()

	out, err := a.cfg.Ceph.Do(ctx, r, a.switchStorage)
	if a.inManagedCeph() { // the request may have rotated Ceph's keys, which changes the user to log in as
		a.cfg.Images.SwitchCephUser(a.cfg.Ceph.VolumeUser())
	}
	if err == nil && out.Device.Path != "" {
		out.Devices, err = a.devicesWith(out.Device.Path)
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(out)
}

// devicesWith returns the IDs of all host devices that would give a guest access to a disk if they were passed through
// to the guest: the disk, its aliases and its parent devices, such as its controller.
func (a *Agent) devicesWith(disk string) ([]string, error) {
	all, err := a.cfg.Devices.List()
	for _, d := range all {
		if d.Report.Id == disk {
			return slices.Concat([]string{disk}, d.Report.Aliases, d.Report.Parents), nil
		}
	}
	return nil, err
}

// switchStorage moves this host between local storage and Ceph, and fails if the host still has volumes. commit saves
// the new setting. The control session is then ended, because a host tells the server about its storage only when it
// connects.
func (a *Agent) switchStorage(commit func() error) (err error) {
	a.assignMu.Lock()
	defer a.assignMu.Unlock()

	a.assignments.Each("template/", func(*agentpb.Item) {
		err = errors.New("fast launch does not work with Ceph; disable it for all images")
	})
	a.assignments.Each("volume/", func(i *agentpb.Item) {
		err = fmt.Errorf("the host still has %s; run `mica host retire %s`", i.Key, a.cfg.Name)
	})
	switch {
	case err != nil:
		return err
	case a.assignments.HasKept():
		return errors.New("the host has guests that the servers do not know; see `mica doctor` there")
	case a.cfg.Storage != "":
		return errors.New("the host has the setting storage-name")
	}

	if err := commit(); err != nil {
		return err
	}

	a.syncStorageBackend()
	a.status.hint()
	(*a.endSession.Load())()
	return nil
}
