package dlm_test

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	me     = "111111111111"
	region = "eu-central-1"
	host   = "host-1"
	role   = "arn:aws:iam::" + me + ":role/dlm"
)

type cloud struct {
	*dlm.Runner
	t  *testing.T
	db *store.Memory
}

func newCloud(t *testing.T) *cloud {
	t.Helper()
	c := &cloud{t: t, db: store.NewMemory(), Runner: &dlm.Runner{
		Env: services.New(services.Config{EC2: ec2.Deps{Regions: []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: region + "a", ID: "euc1-az1"}}}}}}),
	}}
	c.update(func(tx *store.Tx) error {
		for _, v := range []struct{ id, team string }{{"vol-00000000000000001", "a"}, {"vol-00000000000000002", "a"}, {"vol-00000000000000003", "b"}} {
			row := &model.Volume{ID: v.id, Owned: model.Owned{Account: me, Region: region}, Host: host, SizeGiB: 1, Type: "gp3", State: model.VolumeAvailable, Made: true, Tags: model.Tags{"team": v.team, "name": v.id}}
			if err := store.Volumes.Put(tx, row); err != nil {
				return err
			}
		}
		return store.Hosts.Put(tx, &model.Host{ID: host, Region: region, Zone: region + "a", Up: true, Repository: "repo-1"})
	})
	c.iam("CreateRole", "RoleName=dlm&AssumeRolePolicyDocument=%7B%22Version%22%3A%222012-10-17%22%2C%22Statement%22%3A%7B%22Effect%22%3A%22Allow%22%2C%22Principal%22%3A%7B%22Service%22%3A%22dlm.amazonaws.com%22%7D%2C%22Action%22%3A%22sts%3AAssumeRole%22%7D%7D")
	return c
}

func (c *cloud) update(fn func(tx *store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.db.Update(context.Background(), store.Meta{}, fn))
}

func (c *cloud) call(service string, r *wire.Request, name string) error {
	c.t.Helper()
	a, err := c.Registry.Find(c.Registry.Service(service), name)
	require.NoError(c.t, err)
	in, err := a.Read(r)
	if err != nil {
		return err
	}
	return c.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		_, err := a.Call(&action.Call{Tx: tx, Context: context.Background(), Account: me, Region: region}, in)
		return err
	})
}

func (c *cloud) iam(name, form string) {
	c.t.Helper()
	values, err := url.ParseQuery(form)
	if err == nil {
		err = c.call("iam", &wire.Request{Protocol: c.Registry.Service("iam").Protocols[0], Form: values}, name)
	}
	require.NoError(c.t, err)
}

// policy creates a lifecycle policy with a schedule.
func (c *cloud) policy(schedule string) string {
	c.t.Helper()
	body := `{"ExecutionRoleArn": "` + role + `", "Description": "nightly", "State": "ENABLED", "PolicyDetails": {"ResourceTypes": ["VOLUME"], "TargetTags": [{"Key": "team", "Value": "a"}], "Schedules": [` + schedule + `]}}`
	require.NoError(c.t, c.call("dlm", &wire.Request{Protocol: c.Registry.Service("dlm").Protocols[0], Document: []byte(body)}, "CreateLifecyclePolicy"))
	for p := range store.LifecyclePolicies.List(c.db.Stale()) {
		return p.ID
	}
	return ""
}

// run runs a policy at a given time, and lets the host complete the snapshots. The snapshots are dated to that time.
func (c *cloud) run(id string, now time.Time) time.Duration {
	c.t.Helper()
	wait, err := c.Do(context.Background(), c.db, id, now)
	require.NoError(c.t, err)
	c.update(func(tx *store.Tx) error {
		for _, s := range slices.Collect(store.SnapshotsByBusy.All(tx, host)) {
			if s.State != model.SnapshotPending {
				continue
			}
			if err := lifecycle.ReportSnapshot(tx, host, lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted}); err != nil {
				return err
			}
			row := *store.Snapshots.Get(tx, s.ID)
			row.Created = now
			if err := store.Snapshots.Put(tx, &row); err != nil {
				return err
			}
		}
		return nil
	})
	return wait
}

// kept returns the existing snapshots, by the last digit of their volume's ID.
func (c *cloud) kept() string {
	var out []string
	for s := range store.SnapshotsByAccount.All(c.db.Stale(), me) {
		out = append(out, s.Volume[len(s.Volume)-1:])
	}
	slices.Sort(out)
	return strings.Join(out, "")
}

const everyHour = `"CreateRule": {"Interval": 1, "IntervalUnit": "HOURS", "Times": ["00:00"]}`

func TestPolicies(t *testing.T) {
	c := newCloud(t)
	id := c.policy(`{"Name": "hourly", "CopyTags": true, "TagsToAdd": [{"Key": "by", "Value": "dlm"}], ` + everyHour + `, "RetainRule": {"Count": 2}}`)
	due := store.LifecyclePolicies.Get(c.db.Stale(), id).Runs[0].Due
	c.run(id, due.Add(-time.Minute))
	if got := c.kept(); got != "" {
		t.Fatalf("before its time it made %q", got)
	}
	// The role has no permissions yet. The policy reports the error, and still runs next time.
	c.run(id, due)
	if p := store.LifecyclePolicies.Get(c.db.Stale(), id); c.kept() != "" || !strings.Contains(p.Message, "not authorized") || !p.Runs[0].Due.Equal(due.Add(time.Hour)) {
		t.Fatalf("without rights: %q, %+v", c.kept(), p)
	}
	c.iam("PutRolePolicy", "RoleName=dlm&PolicyName=all&PolicyDocument=%7B%22Version%22%3A%222012-10-17%22%2C%22Statement%22%3A%7B%22Effect%22%3A%22Allow%22%2C%22Action%22%3A%22ec2%3A%2A%22%2C%22Resource%22%3A%22%2A%22%7D%7D")
	for n, want := range []string{"12", "1122", "1122", "1122"} {
		now := due.Add(time.Duration(n+1) * time.Hour)
		c.run(id, now)
		c.run(id, now) // a repeated run, as by a new leader, creates no duplicates
		if got := c.kept(); got != want {
			t.Errorf("after %d runs there are snapshots of %q, and not of %q", n+1, got, want)
		}
	}
	for s := range store.SnapshotsByAccount.All(c.db.Stale(), me) {
		if s.Tags["team"] != "a" || s.Tags["by"] != "dlm" || s.Tags[dlm.TagPolicy] != id || s.Tags[dlm.TagSchedule] != "hourly" {
			t.Errorf("%s has the tags %v", s.ID, s.Tags)
		}
	}
}

func TestRetentionByAge(t *testing.T) {
	c := newCloud(t)
	c.iam("PutRolePolicy", "RoleName=dlm&PolicyName=all&PolicyDocument=%7B%22Version%22%3A%222012-10-17%22%2C%22Statement%22%3A%7B%22Effect%22%3A%22Allow%22%2C%22Action%22%3A%22ec2%3A%2A%22%2C%22Resource%22%3A%22%2A%22%7D%7D")
	id := c.policy(`{"CreateRule": {"CronExpression": "cron(0 3 * * ? *)"}, "RetainRule": {"Interval": 2, "IntervalUnit": "DAYS"}}`)
	due := store.LifecyclePolicies.Get(c.db.Stale(), id).Runs[0].Due
	for n, want := range []string{"12", "1122", "1122", "1122"} {
		c.run(id, due.AddDate(0, 0, n))
		if n > 0 {
			c.run(id, due.AddDate(0, 0, n).Add(time.Second))
		}
		if got := c.kept(); got != want {
			t.Errorf("on day %d there are snapshots of %q, and not of %q", n, got, want)
		}
	}
	// The last snapshot of a deleted volume is kept.
	c.update(func(tx *store.Tx) error {
		return errors.Join(store.Volumes.Delete(tx, "vol-00000000000000001"), store.Volumes.Delete(tx, "vol-00000000000000002"))
	})
	c.run(id, due.AddDate(0, 1, 0))
	if got := c.kept(); got != "12" {
		t.Errorf("of volumes that are gone there are snapshots %q", got)
	}
}

func TestRefusedPolicies(t *testing.T) {
	c := newCloud(t)
	for schedule, says := range map[string]string{
		`{` + everyHour + `}`: "requires a RetainRule",
		`{"RetainRule": {"Count": 1}, "CreateRule": {"Interval": 5, "IntervalUnit": "HOURS"}}`:                                                  "1, 2, 3, 4, 6",
		`{"RetainRule": {"Count": 1}, "CreateRule": {"CronExpression": "every day at three"}}`:                                                  "cron(",
		`{"RetainRule": {"Count": 1, "Interval": 1, "IntervalUnit": "DAYS"}, ` + everyHour + `}`:                                                "a Count",
		`{"Name": "a", "RetainRule": {"Count": 1}, ` + everyHour + `, "FastRestoreRule": {"Count": 1, "AvailabilityZones": ["eu-central-1a"]}}`: "not supported",
		`{"RetainRule": {"Count": 1}, ` + everyHour + `, "VariableTags": [{"Key":"a","Value":"b"}]}`:                                            "instances",
	} {
		body := `{"ExecutionRoleArn": "` + role + `", "Description": "nightly", "State": "ENABLED", "PolicyDetails": {"ResourceTypes": ["VOLUME"], "TargetTags": [{"Key": "team", "Value": "a"}], "Schedules": [` + schedule + `]}}`
		err := c.call("dlm", &wire.Request{Protocol: c.Registry.Service("dlm").Protocols[0], Document: []byte(body)}, "CreateLifecyclePolicy")
		if !apierr.Is(err, "InvalidRequestException") || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v; it should say %q", schedule, err, says)
		}
	}
}
