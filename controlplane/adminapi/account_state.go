package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// AccountStatus says whether an account can be used, and why not.
type AccountStatus struct {
	State  model.AccountState `json:"state"`
	Reason string             `json:"reason,omitempty"` // of a suspension
	// Waiting has sentences about what a deletion or a reset is waiting for.
	Waiting []string `json:"waiting,omitempty"`
}

// AccountContents is an account with everything that its deletion, or its reset, would remove.
type AccountContents struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	AccountStatus
	accounts.Contents
	// Operator is set for the operator's account, which cannot be suspended, reset or deleted.
	Operator bool `json:"operator,omitempty"`
}

// AccountChange is the body of the requests that suspend, resume, stop, reset and delete an account.
type AccountChange struct {
	Reason string `json:"reason,omitempty"` // for suspend and stop; the account's users see it
}

// AccountChanged is the response to an AccountChange.
type AccountChanged struct {
	ID      string             `json:"id"`
	Name    string             `json:"name"`
	State   model.AccountState `json:"state"`
	Stopped int                `json:"stopped_instances"`
}

func (a *API) registerAccountStates(handle func(pattern string, h http.HandlerFunc)) {
	withoutReason := func(change func(*store.Tx, string) error) accountChanger {
		return func(tx *store.Tx, account, _ string) error { return change(tx, account) }
	}
	stop := func(tx *store.Tx, account, reason string) error {
		_, err := accounts.StopAll(tx, account, reason)
		return err
	}
	handle("GET /v1/accounts/{account}/contents", answer(a.accountContents))
	handle("POST /v1/accounts/{account}/stop", a.changeAccount("StopAccountInstances", stop))
	handle("POST /v1/accounts/{account}/suspend", a.changeAccount("SuspendAccount", a.exceptOperator(accounts.Suspend)))
	handle("POST /v1/accounts/{account}/resume", a.changeAccount("ResumeAccount", withoutReason(accounts.Resume)))
	handle("POST /v1/accounts/{account}/reset", a.resetAccount)
	handle("POST /v1/accounts/{account}/delete", a.changeAccount("DeleteAccount", a.exceptOperator(withoutReason(accounts.BeginDelete))))
}

// resetAccount refuses to delete locked data if the query has keep-locks. The console sets that for teachers.
func (a *API) resetAccount(w http.ResponseWriter, r *http.Request) {
	reset := func(tx *store.Tx, account, _ string) error {
		if r.URL.Query().Has("keep-locks") {
			if err := accounts.CheckNoLocks(tx, account); err != nil {
				return err
			}
		}
		return accounts.BeginReset(tx, account)
	}
	a.changeAccount("ResetAccount", a.exceptOperator(reset))(w, r)
}

type accountChanger func(tx *store.Tx, account, reason string) error

// ErrOperatorAccount refuses a change that would lock the operator out.
var ErrOperatorAccount = apierr.New("OperationNotPermitted", "the operator's account cannot be suspended, reset or deleted")

// exceptOperator protects the account that the setting account-id names, whatever its name is.
func (a *API) exceptOperator(change accountChanger) accountChanger {
	return func(tx *store.Tx, account, reason string) error {
		if account == a.Access.Account {
			return ErrOperatorAccount
		}
		return change(tx, account, reason)
	}
}

func (a *API) changeAccount(action string, change accountChanger) http.HandlerFunc {
	return withBody(func(r *http.Request, in AccountChange) (any, error) {
		var out AccountChanged
		err := a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, func(tx *store.Tx) error {
			account, err := accountNamed(tx, r.PathValue("account"))
			if err != nil {
				return err
			}
			running := func() int { return store.InstancesByRunning.Count(tx, store.Key(account.ID, "")) }
			before := running()
			if err := change(tx, account.ID, in.Reason); err != nil {
				return err
			}
			out = AccountChanged{account.ID, account.Name, store.Accounts.Get(tx, account.ID).State(), before - running()}
			return nil
		})
		return out, err
	})
}

func accountStatus(v store.View, account *model.Account) AccountStatus {
	return AccountStatus{State: account.State(), Reason: account.Suspension.Reason, Waiting: accounts.Waiting(v, account.ID)}
}

// accountContents lists what a deletion would remove, or a reset if the query has for=reset.
func (a *API) accountContents(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	account, err := accountNamed(v, r.PathValue("account"))
	if err != nil {
		return nil, err
	}
	inventory := accounts.Inventory
	if r.FormValue("for") == "reset" {
		inventory = accounts.ResetInventory
	}
	return AccountContents{account.ID, account.Name, accountStatus(v, account), inventory(v, account.ID), account.ID == a.Access.Account}, nil
}
