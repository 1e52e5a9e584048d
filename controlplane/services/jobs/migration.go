package jobs

// This file has the job that follows a migration. Package lifecycle and the hosts do the work, and the job records its outcome.

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Migration is the data of a migration's job. The job belongs to the instance's account, which must not learn about hosts. Only
// this data names them, and only the operator can read it.
type Migration struct {
	Instance string `json:"instance"`
	From     string `json:"from"`
	To       string `json:"to"`
	// Epoch identifies the destination's boot. A stopped instance has Volumes instead.
	Epoch   int64    `json:"epoch,omitempty"`
	Volumes []string `json:"volumes,omitempty"`
	// Failure is the cause, as the hosts have reported it.
	Failure string `json:"failure,omitempty"`
}

// A failing step loses its changes, so one step records the cause and the next one fails.
var migrationJob = job.Define(migrationKind,
	job.Step[Migration]{Name: "move", Title: "Moving to another host", Do: (*Migration).await},
	job.Step[Migration]{Name: "finish", Title: "Finishing", Do: (*Migration).finish},
)

// FollowMigration starts the job for a migration that has begun in tx, and returns its ID. It returns "" during an upgrade from a
// release without such jobs, and for a suspended account, whose jobs do not run.
func FollowMigration(ctx context.Context, env *kit.Env, tx *store.Tx, m Migration) (string, error) {
	if !tx.Knows(schema.MigrationJobs) {
		return "", nil
	}
	i := store.Instances.Get(tx, m.Instance)
	if store.Accounts.Get(tx, i.Account).Locked() {
		return "", nil
	}

	c, err := env.ActFor(ctx, tx, i.Owned, model.Delegation{}, "operator")
	if err != nil {
		return "", err
	}

	// The job takes no lock and ignores the account's limit, so an account's own jobs cannot keep its guest on a host.
	plan := &job.Plan{Kind: migrationJob, Subject: i.ID, Name: nameOf(i), Steps: []string{"move", "finish"}, Data: m, Part: true, AsRoot: true}
	j, err := engineOf(env).Begin(c, plan, "")
	if err != nil {
		return "", err
	}

	next := *j
	next.User = "operator"
	return j.ID, store.Jobs.Put(tx, &next)
}

func (m *Migration) await(r *job.Run) (err error) {
	r.Tx.MarkCleanup() // the account's quota of state must not turn a migration into a failure
	if m.Epoch == 0 {
		m.Failure, err = m.volumesOutcome(r)
	} else {
		m.Failure, err = m.guestOutcome(r)
	}
	return err
}

// guestOutcome returns why a live migration has failed, or a job.Wait while it runs.
func (m *Migration) guestOutcome(r store.Reader) (failure string, wait error) {
	b := store.Boots.Get(r, model.BootID(m.Instance, m.Epoch))
	i := store.Instances.Get(r, m.Instance)
	shouldRun := i != nil && i.Effective() == model.WantRunning

	switch {
	case b == nil && !shouldRun:
		return model.JobCanceled, nil
	case b == nil:
		return "the instance was restarted before the result was recorded", nil
	case b.Move.Done:
		return "", nil
	case !b.Incoming() && b.Move.Cancel != "" && !shouldRun: // stopping the instance cancels its migration
		return model.JobCanceled, nil
	case !b.Incoming() && b.Move.Cancel != "":
		return b.Move.Cancel, nil
	case !b.Incoming():
		return cmp.Or(b.Reason.Message, "no reason was reported"), nil
	case b.Move.Cancel != "":
		return "", job.Wait("canceling")
	case b.Move.Ready:
		return "", job.Wait("copying the running guest")
	}
	return "", job.Wait("preparing the destination")
}

// volumesOutcome is like guestOutcome for a stopped instance.
func (m *Migration) volumesOutcome(r store.Reader) (failure string, wait error) {
	copying := 0
	for _, id := range m.Volumes {
		v := store.Volumes.Get(r, id)
		switch {
		case v == nil || v.State == model.VolumeDeleting:
		case v.From != "":
			copying++
		case v.Host != m.To:
			failure = fmt.Sprintf("%s did not move: %s", id, cmp.Or(v.Fault, "the move was given up"))
		}
	}

	if copying > 0 {
		return "", job.Wait("%d of %d volumes copied", len(m.Volumes)-copying, len(m.Volumes))
	}
	return failure, nil
}

func (m *Migration) finish(*job.Run) error {
	switch m.Failure {
	case "":
		return nil
	case model.JobCanceled:
		return errors.New(model.JobCanceled)
	}
	return errors.New("the instance could not be moved; the cloud's operator can see the cause")
}

// cancelMigration asks the source host to keep the guest. The job ends when that host has answered.
func cancelMigration(tx *store.Tx, j *model.Job) error {
	var m Migration
	if err := json.Unmarshal(j.Data, &m); err != nil {
		return err
	}
	if m.Epoch == 0 {
		return refuse("The volumes of a stopped instance cannot be recalled. Migrate it back when they have arrived.")
	}

	b := store.Boots.Get(tx, model.BootID(m.Instance, m.Epoch))
	if b == nil || !b.Incoming() {
		return refuse("The job %s has already ended.", j.ID)
	}
	return lifecycle.CancelMigration(tx, b, model.JobCanceled)
}
