package adminapi

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// twoHosts has the hosts h1 and h2, a server on a third machine, and automatic failover.
type twoHosts struct {
	*testing.T
	*API
}

func newTwoHosts(t *testing.T, storage string) twoHosts {
	c := twoHosts{t, &API{DB: store.NewMemory(), KeepsQuorum: func(string) bool { return false }}}
	c.update(func(tx *store.Tx) error {
		err := errors.Join(
			store.Servers.Put(tx, &model.Server{ID: "s1", Name: "s1"}),
			store.BackupPlans.Put(tx, &model.BackupPlan{ID: model.BackupPlanID, Saved: tx.Now()}),
			store.PlacementGroups.Put(tx, &model.PlacementGroup{ID: "pg", Strategy: "spread", SpreadLevel: "host"}),
			store.ReplicationSettings.Put(tx, &model.ReplicationSettings{ID: model.ReplicationSettingsID, Automatic: true}),
		)
		for _, id := range []string{"h1", "h2"} {
			err = errors.Join(err, store.Hosts.Put(tx, &model.Host{
				ID: id, Name: id, Region: "r", Zone: "ra", Arch: "x86_64", VCPUs: 8, MemoryMiB: 8192, Disks: 26,
				Up: true, Guardian: true, Storage: storage, Repository: "repo-" + id,
			}))
		}
		return err
	})
	return c
}

func (c twoHosts) update(fn func(*store.Tx) error) {
	c.Helper()
	require.NoError(c, c.DB.Update(c.Context(), store.Meta{Action: "test"}, fn))
}

// launch adds a running, guarded instance with a replica on the other host. The placement group may be empty.
func (c twoHosts) launch(id, name, host, group string, memoryMiB int) {
	c.Helper()
	c.update(func(tx *store.Tx) error {
		i := &model.Instance{
			ID: id, Owned: model.Owned{Account: "1", Region: "r"}, Zone: "ra", Arch: "x86_64", RootVolume: "vol-" + id,
			Interfaces: []string{"eni-" + id}, Desired: model.WantRunning, Epoch: 1, Tags: model.Tags{"Name": name, model.TagReplicate: "5m"},
		}
		i.Placement.GroupID = group
		peer := map[string]string{"h1": "repo-h2", "h2": "repo-h1"}[host]
		return errors.Join(
			store.Instances.Put(tx, i),
			store.Interfaces.Put(tx, &model.Interface{ID: "eni-" + id, Instance: id, MAC: id}),
			store.Volumes.Put(tx, &model.Volume{ID: i.RootVolume, Owned: i.Owned, Host: host, Instance: id, SizeGiB: 1, State: model.VolumeInUse, Made: true}),
			lifecycle.Begin(tx, i, lifecycle.Size{VCPUs: 1, MemoryMiB: memoryMiB}, host, ""),
			lifecycle.ReportBoot(tx, host, lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseRunning, Guarded: true}),
			store.Snapshots.Put(tx, &model.Snapshot{
				ID: "snap-" + id, Volume: i.RootVolume, Replica: id, Moment: id, Repository: peer, State: model.SnapshotCompleted, Created: tx.Now(),
			}),
		)
	})
}

func (c twoHosts) powerOff(host string) {
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		h.Up = false
		return store.Hosts.Put(tx, &h)
	})
}

func (c twoHosts) status(machine string) Outlook {
	c.Helper()
	all, err := c.outlook(httptest.NewRequest(http.MethodGet, PathOutlook+"?machine="+machine, nil))
	require.NoError(c, err)
	return all.([]Outlook)[0]
}

func (c twoHosts) failOverH1(method, query string) (HostChange, error) {
	r := httptest.NewRequest(method, "/v1/hosts/h1/failover-chosen?off=true&"+query, nil)
	r.SetPathValue("id", "h1")
	out, err := c.failOverMachine(r)
	change, _ := out.(HostChange)
	return change, err
}

func TestStatusKnowsPlacementGroups(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "dns-1", "h1", "pg", 512)
	c.launch("i-2", "dns-2", "h2", "pg", 512)
	c.launch("i-3", "web", "h1", "", 512)
	if o := c.status("h1"); o.ByItself != 1 || o.Stopped != 1 || len(o.Commands) != 1 {
		t.Errorf("only web comes back by itself, but the status is %+v", o)
	}

	view, err := c.replication(httptest.NewRequest(http.MethodGet, PathReplication, nil))
	require.NoError(t, err)
	for _, s := range view.(ReplicationView).Instances {
		if s.Automatic != (s.Instance == "i-3") {
			t.Errorf("the replication's status has %+v", s)
		}
	}

	c.powerOff("h1")
	preview, err := c.failOverH1(http.MethodGet, "")
	require.NoError(t, err)
	for _, item := range preview.Loss {
		if (item.Stopped != "") != (item.ID == "i-1") || (item.StartsOn == "h2") != (item.ID == "i-3") {
			t.Errorf("the preview has %+v", item)
		}
	}
}

func TestStatusCountsRoomOnlyOnce(t *testing.T) {
	for storage, check := range map[string]func(Outlook) bool{
		"":    func(o Outlook) bool { return o.Stopped == 1 },
		"nfs": func(o Outlook) bool { return len(o.Waiting) == 1 && o.Waiting[0].Count == 1 && o.ByCommand == nil },
	} {
		c := newTwoHosts(t, storage)
		c.launch("i-1", "a", "h1", "", 3000)
		c.launch("i-2", "b", "h1", "", 3000)
		c.launch("i-3", "c", "h2", "", 3000)
		if o := c.status("h1"); o.ByItself != 1 || !check(o) {
			t.Errorf("with the storage %q, one of two instances has room, but the status is %+v", storage, o)
		}
		if o := c.status("s1"); len(o.TurnsOff) != 1 || o.TurnsOff[0].Count != 3 {
			t.Errorf("with the storage %q, the server's loss turns off %+v", storage, o.TurnsOff)
		}
	}
}

func TestFailoverOfChosenInstances(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "web", "h1", "", 512)
	c.launch("i-2", "twin", "h1", "", 512)
	c.launch("i-3", "twin", "h1", "", 512)
	c.launch("i-4", "i-2", "h1", "", 512)
	c.launch("i-5", "elsewhere", "h2", "", 512)
	c.powerOff("h1")

	for query, want := range map[string]string{"only=twin": "specify one by ID", "only=elsewhere": "has no instance", "only=": "has no instance"} {
		if _, err := c.failOverH1(http.MethodPost, query); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", query, err, want)
		}
	}

	_, err := c.failOverH1(http.MethodPost, "only=web&only=i-2")
	require.NoError(t, err)
	v := c.DB.Stale()
	for id, want := range map[string]string{"i-1": "h2", "i-2": "h2", "i-3": "h1", "i-4": "h1"} {
		if got := lifecycle.Boot(v, store.Instances.Get(v, id)).Host; got != want {
			t.Errorf("%s is on %s, want %s", id, got, want)
		}
	}
	if o := c.status("h1"); o.Kept != 2 || o.Lost != nil {
		t.Errorf("the old disks must not count as lost data: %+v", o)
	}
}

func TestRemovalAfterAFailoverExplainsTheKeptDisk(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "web", "h1", "", 512)
	c.powerOff("h1")
	_, err := c.failOverH1(http.MethodPost, "")
	require.NoError(t, err)

	remove := func(method string) []copies.Item {
		r := httptest.NewRequest(method, "/v1/hosts/h1?lost=true", nil)
		r.SetPathValue("id", "h1")
		out, err := c.losing("RemoveHost", c.removeHost)(r)
		require.NoError(t, err)
		return out.(HostChange).Loss
	}
	preview, result := remove(http.MethodGet), remove(http.MethodDelete)
	if len(preview) != 1 || !preview[0].Kept || !preview[0].Lost() || !slices.Equal(preview, result) {
		t.Fatalf("the preview is %+v and the result %+v, want only the kept disk", preview, result)
	}

	v := c.DB.Stale()
	if kept := store.Volumes.Get(v, preview[0].ID); kept.State != model.VolumeError || !strings.Contains(kept.Fault, "before a failover") {
		t.Errorf("the kept disk is %s: %s", kept.State, kept.Fault)
	}
	if root := store.Volumes.Get(v, "vol-i-1"); root.State != model.VolumeInUse || root.Fault != "" {
		t.Errorf("the root volume is %s: %s", root.State, root.Fault)
	}
}
