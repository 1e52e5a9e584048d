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

// storage returns the name of this host's shared storage, or "".
func (a *Agent) storage() string {
	if a.inManagedCeph() {
		return a.cfg.Ceph.Storage()
	}
	return a.cfg.Storage
}

// syncStorageBackend switches the image store to Ceph or back to local files, to match the setting that this host's
// Ceph node has saved.
func (a *Agent) syncStorageBackend() {
	if a.inManagedCeph() {
		pool := imagestore.Ceph{Pool: ceph.Pool, Prefix: a.storage(), User: a.cfg.Ceph.VolumeUser(), Config: cephnode.Config}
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
	if a.inManagedCeph() { // any request can bring new keys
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

// devicesWith returns the IDs of all host devices whose passthrough would give a guest access to a disk: the disk, its
// aliases and its parent devices.
func (a *Agent) devicesWith(disk string) ([]string, error) {
	all, err := a.cfg.Devices.List()
	for _, d := range all {
		if d.Report.Id == disk {
			return slices.Concat([]string{disk}, d.Report.Aliases, d.Report.Parents), nil
		}
	}
	return nil, err
}

// switchStorage implements cephnode.Switch. If the host has no volumes, it calls commit and changes the storage
// backend. It then ends the session, because a host tells the server about its storage only when it connects.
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
