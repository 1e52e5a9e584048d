package jobs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/require"
)

// migrate adds a second host, and begins a live migration to it.
func (c *cloud) migrate() (job string, epoch int64) {
	c.Update(func(tx *store.Tx) error {
		source := *store.Hosts.Get(tx, "host-1")
		source.Migration = "127.0.0.1:1"
		other := source
		other.ID, other.Name = "host-2", "host-2"
		require.NoError(c.t, store.Hosts.Put(tx, &source))
		require.NoError(c.t, store.Hosts.Put(tx, &other))

		b, err := lifecycle.Migrate(tx, c.instance, other.ID, "operator", scheduler.Policy{})
		require.NoError(c.t, err)
		epoch = b.Epoch
		job, err = jobs.FollowMigration(c.t.Context(), c.Env, tx, jobs.Migration{Instance: c.instance, From: source.ID, To: other.ID, Epoch: epoch})
		return err
	})
	return job, epoch
}

func (c *cloud) endDestination(epoch int64, why string) {
	c.Update(func(tx *store.Tx) error {
		report := lifecycle.BootReport{Instance: c.instance, Epoch: epoch, Phase: model.PhaseReleased, Reason: model.Reason{Message: why}}
		return lifecycle.ReportBoot(tx, "host-2", report)
	})
}

func TestOnlyTheOperatorSeesWhyAMigrationFailed(t *testing.T) {
	const cause = "host-2 refused the connection"
	c := newCloud(t)
	id, epoch := c.migrate()
	c.endDestination(epoch, cause)
	c.finish(id, "could not be moved", "running t3.small")

	shown := c.Do(`jobs:GetJob {"JobId": %q}`, id)
	for _, field := range []string{"Name", "Subject", "Progress", "Error", "Result", "StartedBy"} {
		if text := shown.Get("Job." + field); strings.Contains(text, "host-") {
			t.Errorf("the account sees %s: %s", field, text)
		}
	}

	all := jobs.OfAllAccounts(c.Env, c.DB.Stale(), c.instance)
	if len(all) != 1 || all[0].Error != cause || all[0].To != "host-2" {
		t.Errorf("the operator sees %+v", all)
	}
	if !c.hasFailedMigration() {
		t.Error("the failure is not a problem")
	}
}

func TestAFailedMigrationWithoutAJobIsAProblem(t *testing.T) {
	c := newCloud(t)
	id, epoch := c.migrate()
	c.Update(func(tx *store.Tx) error { return store.Jobs.Delete(tx, id) })
	if c.hasFailedMigration() {
		t.Error("a running migration is a problem")
	}

	c.endDestination(epoch, "host-2 refused the connection")
	if !c.hasFailedMigration() {
		t.Error("the failure is not a problem")
	}
}

func TestTheOperatorCancelsAMigration(t *testing.T) {
	c := newCloud(t)
	id, epoch := c.migrate()
	c.Update(func(tx *store.Tx) error { return jobs.CancelAsOperator(c.Env, tx, id) })
	if b := lifecycle.IncomingMigration(c.DB.Stale(), c.instance); b.Move.Cancel == "" {
		t.Fatal("the source host was not asked to keep the guest")
	}

	c.endDestination(epoch, "the source has closed the connection")
	c.finish(id, model.JobCanceled, "running t3.small")
	if c.hasFailedMigration() {
		t.Error("a canceled migration is a problem")
	}
}

func TestASuspendedAccountGetsNoJobThatWouldNeverEnd(t *testing.T) {
	c := newCloud(t)
	c.Update(func(tx *store.Tx) error {
		id := store.Instances.Get(tx, c.instance).Account
		account := ptr.Or(store.Accounts.Get(tx, id), model.Account{ID: id})
		account.Suspension.Since = tx.Now()
		return store.Accounts.Put(tx, &account)
	})

	if id, _ := c.migrate(); id != "" {
		t.Errorf("the migration has the job %s", id)
	}
}

func (c *cloud) hasFailedMigration() bool {
	all := problem.Collect(c.DB.Stale(), problem.Scope{}, c.Env.Problems())
	return slices.ContainsFunc(all, func(p problem.Problem) bool { return p.Kind == "migration-failed" })
}
