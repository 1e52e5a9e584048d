package jobs_test

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// advance runs a job as far as it gets without a guest, and completes its snapshots.
func (c *cloud) advance(id string) *model.Job {
	loop := jobs.With()(c.Env).Loops[0]
	for range 20 {
		_, err := loop.Do(c.t.Context(), c.DB, id, time.Now())
		require.NoError(c.t, err)

		c.Update(func(tx *store.Tx) error {
			for s := range store.Snapshots.List(c.DB.Stale()) {
				if s.State == model.SnapshotPending {
					require.NoError(c.t, lifecycle.ReportSnapshot(tx, s.Host, lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted}))
				}
			}
			return nil
		})
	}
	return store.Jobs.Get(c.DB.Stale(), id)
}

// The removal of a lost host ends the clone's boot like that of a guest that has run.
func TestACloneFailsIfItsHostIsRemovedBeforeItStarts(t *testing.T) {
	c := newCloud(t)
	changeHost := func(tx *store.Tx, up bool) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Up, h.Repository = up, "repo-1"
		return store.Hosts.Put(tx, &h)
	}
	c.Update(func(tx *store.Tx) error { return changeHost(tx, true) })

	id := c.Do(`jobs:StartClone {"InstanceId": %q, "Name": "copy"}`, c.instance).Get("Job.JobId")
	if j := c.advance(id); !j.Active() || j.Result == "" {
		t.Fatalf("the job does not wait for its clone: %+v", j)
	}

	c.Update(func(tx *store.Tx) error {
		require.NoError(t, changeHost(tx, false))
		_, err := lifecycle.RemoveLost(tx, "host-1", scheduler.Policy{})
		return err
	})
	if j := c.advance(id); j.Active() || !strings.Contains(j.Error, "copy did not start") {
		t.Errorf("the job is %s with the error %q", j.State, j.Error)
	}
}
