package jobs

// This file has the operator's view of the jobs of all accounts.

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Summary is an account's job as the operator sees it.
type Summary struct {
	ID       string         `json:"id"`
	Kind     string         `json:"kind"`
	Account  string         `json:"account"`
	Subject  string         `json:"subject"`
	Name     string         `json:"name"`
	State    model.JobState `json:"state"`
	Progress string         `json:"progress,omitempty"`
	Error    string         `json:"error,omitempty"`
	Result   string         `json:"result,omitempty"`
	// From and To are the IDs of a migration's hosts.
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
	// Cancelable is false for a job that has ended, or whose kind cannot be canceled.
	Cancelable bool      `json:"cancelable,omitempty"`
	StartedBy  string    `json:"started_by"`
	Created    time.Time `json:"created"`
	Ended      time.Time `json:"ended,omitzero"`
}

// maxEnded limits the ended jobs in a list of all accounts.
const maxEnded = 500

func engineOf(env *kit.Env) *job.Engine { return &job.Engine{Env: env, Kinds: ownKinds()} }

// OfAllAccounts returns the running and the latest ended jobs, newest first. If instance is not empty, it returns only its jobs.
func OfAllAccounts(env *kit.Env, r store.Reader, instance string) []Summary {
	rows := store.Jobs.List(r)
	if i := store.Instances.Get(r, instance); i != nil {
		rows = store.JobsByAccount.All(r, i.Account)
	}
	all := slices.SortedFunc(rows, func(a, b *model.Job) int { return b.Created.Compare(a.Created) })

	engine := engineOf(env)
	out := []Summary{}
	for _, j := range all {
		wanted := !j.OfOperator() && (instance == "" || j.Subject == instance)
		if wanted && (j.Active() || len(out) < maxEnded) {
			out = append(out, summaryOf(engine, j))
		}
	}
	return out
}

func summaryOf(engine *job.Engine, j *model.Job) Summary {
	out := Summary{
		ID: j.ID, Kind: j.Kind, Account: j.Account, Subject: j.Subject, Name: j.Name,
		State: j.State, Progress: engine.Progress(j), Error: errorForOperator(j), Result: j.Result,
		Cancelable: j.Active() && j.Kind != stackKind,
		StartedBy:  j.User, Created: j.Created, Ended: j.Ended,
	}

	var m Migration
	if j.Kind == migrationKind && json.Unmarshal(j.Data, &m) == nil {
		out.From, out.To = m.From, m.To
		out.Cancelable = j.Active() && m.Epoch != 0
	}
	return out
}

// errorForOperator returns a job's error. For a migration, it is the cause, which may name hosts.
func errorForOperator(j *model.Job) string {
	var m Migration
	if j.Kind != migrationKind || json.Unmarshal(j.Data, &m) != nil {
		return j.Error
	}
	return cmp.Or(strings.TrimPrefix(m.Failure, "Server.MigrationFailed: "), j.Error)
}

// CancelAsOperator cancels a job of any account.
func CancelAsOperator(env *kit.Env, tx *store.Tx, id string) error {
	j := store.Jobs.Get(tx, id)
	if j == nil || j.OfOperator() {
		return apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "no account has the job %q", id)
	}
	return cancel(engineOf(env), tx, j)
}
