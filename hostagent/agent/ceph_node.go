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

// inManagedCeph reports whether this host's volumes are in the Ceph that Mica has set up.
func (a *Agent) inManagedCeph() bool { return a.cfg.Ceph != nil && a.cfg.Ceph.Storage() != "" }

// storage returns the name of this host's shared storage, or "".
func (a *Agent) storage() string {
	if a.inManagedCeph() {
		return a.cfg.Ceph.Storage()
	}
	return a.cfg.Storage
}

// followCeph points the image store at the storage that the node has recorded.
func (a *Agent) followCeph() {
	if a.inManagedCeph() {
		pool := imagestore.Ceph{Pool: ceph.Pool, Prefix: a.storage(), User: a.cfg.Ceph.VolumeUser(), Config: cephnode.Config}
		a.cfg.Images.SwitchToCeph(pool, a.cfg.HostID, cephnode.SharedDir)
	} else if a.cfg.Ceph != nil && a.cfg.Storage == "" {
		a.cfg.Images.SwitchToFiles()
	}
}

// cephRequest answers a CephRequest.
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

// devicesWith returns the host devices that would give a guest a disk.
func (a *Agent) devicesWith(disk string) ([]string, error) {
	all, err := a.cfg.Devices.List()
	for _, d := range all {
		if d.Report.Id == disk {
			return slices.Concat([]string{disk}, d.Report.Aliases, d.Report.Parents), nil
		}
	}
	return nil, err
}

// switchStorage implements cephnode.Switch. It ends the session, because a host names its storage when it connects.
func (a *Agent) switchStorage(commit func() error) (err error) {
	a.assigning.Lock()
	defer a.assigning.Unlock()
	a.set.Each("template/", func(*agentpb.Item) {
		err = errors.New("fast launch does not work with Ceph; disable it for all images")
	})
	a.set.Each("volume/", func(i *agentpb.Item) {
		err = fmt.Errorf("the host still has %s; run `mica host retire %s`", i.Key, a.cfg.Name)
	})
	switch {
	case err != nil:
		return err
	case a.set.KeepsSome():
		return errors.New("the host has guests that the servers do not know; see `mica doctor` there")
	case a.cfg.Storage != "":
		return errors.New("the host has the setting storage-name")
	}

	if err := commit(); err != nil {
		return err
	}
	a.followCeph()
	a.status.hint()
	(*a.endSession.Load())()
	return nil
}
