package services_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// withoutProblems says why the loops of a service leave nothing that needs attention.
var withoutProblems = map[string]string{
	"ce":             "an anomaly is sent to its subscribers, and is no failure",
	"secretsmanager": "its loop only purges deleted secrets",
	"servicequotas":  "its loop only adopts the quotas of an older release",
	"sqs":            "its loop only deletes expired messages",
}

func TestServicesWithLoopsDeclareProblems(t *testing.T) {
	for _, s := range services.New(services.Config{}).Services {
		silent := len(s.Loops) > 0 && s.Problems == nil
		if excused := withoutProblems[s.API.Signs] != ""; silent != excused {
			t.Errorf("%s needs either Problems or a reason in withoutProblems", s.API.Signs)
		}
	}
}

func TestFailedWorkIsAProblem(t *testing.T) {
	c := servicetest.NewCaller(t, "ssm")
	owner := model.Owned{Account: servicetest.Account, Region: servicetest.Region}
	kinds := func(account string) (out []string) {
		for _, p := range problem.Collect(c.DB.Stale(), problem.Scope{Account: account}, c.Env.Problems()) {
			out = append(out, p.Kind)
		}
		return out
	}
	if got := kinds(""); len(got) > 0 {
		t.Fatalf("a new cloud has %v", got)
	}

	c.Update(func(tx *store.Tx) error {
		now := tx.Now().Add(-time.Minute)
		target := model.WindowTarget{Targets: []model.NodeTarget{{Key: "tag:env", Values: []string{"Prod"}}}}
		return errors.Join(
			store.Alarms.Put(tx, &model.Alarm{ID: "alarm", Owned: owner, Name: "cpu", State: model.AlarmFires}),
			store.Automations.Put(tx, &model.Automation{ID: "auto", Owned: owner, Status: "Failed", Started: now, Ended: now}),
			store.Budgets.Put(tx, &model.Budget{Account: owner.Account, Name: "b", Operator: true, BlockedUntil: now.Add(time.Hour)}),
			store.Deliveries.Put(tx, &model.Delivery{ID: "d", Owned: owner, Target: "https://hook.invalid/", Tries: 9}),
			store.ImageTasks.Put(tx, &model.ImageTask{ID: "import-ami-1", Owned: owner, State: model.TaskFailed, Ended: now}),
			store.Jobs.Put(tx, &model.Job{ID: "job-1", Owned: owner, Kind: "resize", Subject: "i-1", State: model.JobFailed, Ended: now}),
			store.MaintenanceWindows.Put(tx, &model.MaintenanceWindow{ID: "mw-1", Owned: owner, Due: now, Targets: []model.WindowTarget{target}}),
			store.Stacks.Put(tx, &model.Stack{ID: "stack", Owned: owner, Name: "web", Status: model.StackRolledBack, Created: now}),
			store.VaultJobs.Put(tx, &model.VaultJob{ID: "j", Owned: owner, State: "FAILED", Ended: now}),
			store.VaultPlans.Put(tx, &model.VaultPlan{ID: "plan", Owned: owner, Name: "daily"}),
			store.WindowOpenings.Put(tx, &model.WindowOpening{ID: "o", Owned: owner, Window: "mw-1", Status: "FAILED", Started: now, Ended: now}),
		)
	})
	want := []string{
		"alarm", "automation-failed", "backup-job-failed", "backup-plan-matches-nothing", "budget-blocked", "events-undeliverable",
		"image-import-failed", "job-failed", "stack-failed", "window-failed", "window-matches-nothing",
	}
	if got := kinds(owner.Account); !slices.Equal(got, want) {
		t.Errorf("the problems are %v, want %v", got, want)
	}
	if got := kinds(servicetest.Operator); len(got) > 0 {
		t.Errorf("another account has %v", got)
	}

	c.Update(func(tx *store.Tx) error {
		return store.Jobs.Put(tx, &model.Job{ID: "job-2", Owned: owner, Kind: "resize", Subject: "i-1", State: model.JobSucceeded, Ended: tx.Now()})
	})
	if slices.Contains(kinds(owner.Account), "job-failed") {
		t.Error("a later success does not end the problem")
	}
}
