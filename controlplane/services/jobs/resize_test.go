package jobs_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// cloud has one running t3.small. The test plays its host.
type cloud struct {
	*servicetest.Caller
	t        *testing.T
	instance string
	// broken is a type whose guests fail to start.
	broken string
}

func newCloud(t *testing.T) *cloud {
	c := &cloud{Caller: servicetest.NewCaller(t, "ec2"), t: t}
	c.instance = c.Do(`RunInstances {"ImageId": %q, "InstanceType": "t3.small", "MinCount": 1, "MaxCount": 1}`, servicetest.Image).Get("Instances.0.InstanceId")
	c.report()
	return c
}

func (c *cloud) report() {
	c.Update(func(tx *store.Tx) error {
		i := store.Instances.Get(tx, c.instance)
		r := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseRunning}
		switch {
		case lifecycle.State(tx, i) == model.StateStopped:
			return nil
		case i.Effective() != model.WantRunning:
			r.Phase, r.Cause = model.PhaseReleased, model.EndAsked
		case i.Type == c.broken:
			r.Phase, r.Cause = model.PhaseReleased, model.EndFailed
		}
		return lifecycle.ReportBoot(tx, "host-1", r)
	})
}

func (c *cloud) request(action, newType string) string {
	return fmt.Sprintf(`jobs:%s {"InstanceId": %q, "InstanceType": %q}`, action, c.instance, newType)
}

// finish runs a job to its end, and checks its error and the instance.
func (c *cloud) finish(id, wantError, wantInstance string) {
	c.t.Helper()
	loop := jobs.With()(c.Env).Loops[0]
	for range 20 {
		_, err := loop.Do(c.t.Context(), c.DB, id, time.Now())
		require.NoError(c.t, err)
		c.report()
	}

	v := c.DB.Stale()
	j, i := store.Jobs.Get(v, id), store.Instances.Get(v, c.instance)
	got := lifecycle.State(v, i).Name + " " + i.Type
	if j.Active() || (j.Error == "") != (wantError == "") || !strings.Contains(j.Error, wantError) || got != wantInstance {
		c.t.Fatalf("the job is %s with %q, and the instance is %s; want %q and %s", j.State, j.Error, got, wantError, wantInstance)
	}
}

func (c *cloud) resize(newType string) string {
	return c.Do("%s", c.request("StartResize", newType)).Get("Job.JobId")
}

func TestResize(t *testing.T) {
	c := newCloud(t)
	id := c.resize("t3.medium")
	c.Refused("ConflictException: in progress", "%s", c.request("StartResize", "t3.micro"))
	c.finish(id, "", "running t3.medium")

	c.broken = "t3.micro"
	c.finish(c.resize("t3.micro"), "did not start with the type t3.micro", "running t3.medium")

	id = c.resize("t3.small")
	c.Do(`StopInstances {"InstanceId": [%q]}`, c.instance)
	c.finish(id, "was stopped before", "stopped t3.medium")
}

func TestAResizeThatCannotSucceedStopsNothing(t *testing.T) {
	c := newCloud(t)
	refused := func(user *servicetest.Caller, newType, want string) {
		t.Helper()
		for _, action := range []string{"PlanResize", "StartResize"} {
			before := c.DB.Stale().Version()
			_, err := user.Try(c.request(action, newType))
			if err == nil || !strings.Contains(err.Error(), want) || c.DB.Stale().Version() != before {
				t.Errorf("%s to %s: %v, want %q and no change", action, newType, err, want)
			}
		}
	}

	refused(c.Caller, "t4g.small", "architecture")
	refused(c.Caller, "t9.vast", "t9.vast")
	refused(c.Caller, "t3.small", "already")
	for _, action := range []string{"ec2:StopInstances", "ec2:ModifyInstanceAttribute", "ec2:StartInstances"} {
		refused(c.User(`{"Effect": "Allow", "Action": "ec2:*", "Resource": "*"}`, servicetest.DenyOn(action, "*")), "t3.medium", action)
	}

	// The instance's present memory counts as free.
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.MemoryMiB = 5 << 10
		return store.Hosts.Put(tx, &h)
	})
	c.Do("%s", c.request("PlanResize", "t3.medium"))
	refused(c.Caller, "t3.large", "InsufficientInstanceCapacity")

	c.Update(func(tx *store.Tx) error {
		limits := quota.Limits{All: c.Env.Quotas()}
		return quota.Grant(tx, servicetest.Account, servicetest.Region, limits.Named("memory-gib"), 1)
	})
	refused(c.Caller, "t3.medium", "LimitExceeded")
}
