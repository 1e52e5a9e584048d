package selftest

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

// record is the job's data.
type record struct {
	Release    string  `json:"release"`
	Generation int64   `json:"generation"`
	Request    Request `json:"request"`
	Hosts      []Host  `json:"hosts"`
	// Results is also the plan: the first result without a status is the current check.
	Results []Result `json:"results"`

	Account string             `json:"account,omitempty"`
	Regions map[string]network `json:"regions,omitempty"`
	Section section            `json:"section,omitzero"`
	At      position           `json:"at,omitzero"`
}

// A section is the checks of one host or one pair. They share their guests, and end with the search for denials.
type section struct {
	Began    time.Time       `json:"began"`
	Guests   map[role]string `json:"guests,omitempty"`   // the IDs of the instances that can be used
	Launched []string        `json:"launched,omitempty"` // the IDs of all its instances
	Ready    []string        `json:"ready,omitempty"`    // the IDs of the instances that accept commands
}

// position is the state of the current check.
type position struct {
	Action int `json:"action"`
	// CheckBegan and Began are when the check and its current action began.
	CheckBegan time.Time `json:"check_began"`
	Began      time.Time `json:"began"`
	// Failure is set between an action's failure and the end of the check, while the hosts are asked for the cause.
	Failure string `json:"failure,omitempty"`
	// Notes are what actions pass on to later actions of the check, such as a volume's ID.
	Notes map[string]string `json:"notes,omitempty"`
}

// current returns the index of the current check, or -1 after the last.
func (d *record) current() int {
	return slices.IndexFunc(d.Results, func(r Result) bool { return r.Status == "" })
}

var allSteps = []string{"begin", "create-account", "check", "delete-account", "await-deletion", "conclude"}

// deletionLimit is how long the job waits for the account's deletion, which needs every host that has one of its volumes.
const deletionLimit = 15 * time.Minute

// steps returns the job's steps. An undo is one transaction, so deleting the account and waiting for that are undos of two steps.
func (s *Service) steps() []job.Step[record] {
	return []job.Step[record]{
		{Name: "begin", Title: "Preparing", Undo: awaitDeletion, Cancelable: true},
		{Name: "create-account", Title: "Creating the temporary account", Do: createAccount, Undo: deleteAccount, Cancelable: true},
		{Name: "check", Title: "Checking", Ask: s.ask, Do: s.advance, Cancelable: true},
		{Name: "delete-account", Title: "Deleting the temporary account", Do: deleteAccount, Cancelable: true},
		{Name: "await-deletion", Title: "Deleting the temporary account", Do: awaitDeletion, Cancelable: true},
		{Name: "conclude", Title: "Concluding", Do: conclude},
	}
}

func createAccount(d *record, r *job.Run) (err error) {
	d.Account, err = accounts.CreateTemporary(r.Tx, "self-test-"+r.Job.ID)
	return err
}

func deleteAccount(d *record, r *job.Run) error { return accounts.DeleteTemporary(r.Tx, d.Account) }

func awaitDeletion(d *record, r *job.Run) error {
	account := store.Accounts.Get(r, d.Account)
	switch {
	case account == nil:
		return nil
	case r.Now().Sub(account.Removal.Began) < deletionLimit && !needsAbsentHost(d, r):
		return job.Wait("the hosts are removing the guests and volumes of account %s", d.Account)
	}

	// The deletion goes on by itself, and the job must not keep its lock for as long as a host is away.
	// If the job is still running, conclude fails it, and this function then runs again as an undo.
	late := fmt.Sprintf("the temporary account %s is still being deleted; `mica account show %[1]s` says what it waits for", d.Account)
	if r.Job.State == model.JobUndoing {
		r.Job.Error += "; " + late
	}
	return nil
}

// needsAbsentHost reports whether a volume of the account is on a host that is away.
func needsAbsentHost(d *record, r *job.Run) bool {
	for v := range store.VolumesByAccount.All(r, d.Account) {
		if h := store.Hosts.Get(r, v.Host); h != nil && isAway(h, r.Now()) {
			return true
		}
	}
	return false
}

// conclude fails the job unless every check has passed and the account is gone, so that lists of jobs show the truth.
func conclude(d *record, r *job.Run) error {
	if tally := Count(d.Results); tally.Passed < len(d.Results) || store.Accounts.Get(r, d.Account) != nil {
		return errors.New(tally.String())
	}
	return nil
}

// Tally counts the checks by their outcome.
type Tally struct{ Passed, Failed, Skipped int }

// Count returns the tally of some results.
func Count(results []Result) (t Tally) {
	for _, r := range results {
		switch r.Status {
		case Pass:
			t.Passed++
		case Fail:
			t.Failed++
		case Skip:
			t.Skipped++
		}
	}
	return t
}

// String returns a sentence without its period.
func (t Tally) String() string {
	return fmt.Sprintf("%d checks passed, %d failed and %d skipped", t.Passed, t.Failed, t.Skipped)
}
