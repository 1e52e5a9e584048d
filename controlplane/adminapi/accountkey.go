package adminapi

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// NewKey is an account's new root key, and the status of its earlier keys. The secret is returned only this once.
type NewKey struct {
	Account   string    `json:"account"`
	AccessKey string    `json:"access_key"`
	SecretKey string    `json:"secret_key"`
	Ended     []string  `json:"ended"`           // the root keys that are revoked, sorted
	Ends      time.Time `json:"ends,omitzero"`   // when they expire; zero if they already have
	Others    int       `json:"others,omitzero"` // the keys of the account's users, which stay valid
}

// maxOverlap limits how long an old key stays valid after its replacement.
const maxOverlap = 30 * 24 * time.Hour

// replaceKey gives an account a new root key and revokes its earlier root keys.
func (a *API) replaceKey(r *http.Request) (any, error) {
	keep, err := units.ParseDuration(cmp.Or(r.URL.Query().Get("keep"), "0"))
	if err != nil || keep < 0 || keep > maxOverlap {
		return nil, apierr.New("InvalidParameterValue", "the old key can stay valid for 0 to %v, not %q", maxOverlap, r.URL.Query().Get("keep"))
	}
	var out NewKey
	err = a.DB.Update(r.Context(), store.Meta{Action: "ReplaceRootKey", Actor: "operator"}, func(tx *store.Tx) error {
		account, err := accountNamed(tx, r.PathValue("account"))
		if err != nil {
			return err
		}
		out = NewKey{Account: account.ID, Ended: []string{}}
		for k := range store.AccessKeysByAccount.All(tx, account.ID) {
			switch {
			case k.Over(tx.Now()):
			case k.User != "root":
				out.Others++
			default:
				out.Ended = append(out.Ended, k.ID)
				if err := a.endKey(tx, k, keep); err != nil {
					return err
				}
			}
		}
		if keep > 0 && len(out.Ended) > 0 {
			out.Ends = tx.Now().Add(keep)
		}
		out.AccessKey, out.SecretKey = auth.NewKey()
		return store.AccessKeys.Put(tx, &model.AccessKey{ID: out.AccessKey, Secret: out.SecretKey, Account: account.ID, User: "root", Created: tx.Now()})
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

// endKey revokes a key, now or after keep. The row stays, because a server whose configuration names the key would
// otherwise recreate it.
func (a *API) endKey(tx *store.Tx, k *model.AccessKey, keep time.Duration) error {
	if !tx.Knows(schema.KeyStates) { // older servers accept every key that has a row
		if keep > 0 || k.Account == a.Access.Account {
			return store.ErrUpgrading
		}
		return store.AccessKeys.Delete(tx, k.ID)
	}
	ended := *k
	if keep > 0 {
		if until := tx.Now().Add(keep); k.Until.IsZero() || until.Before(k.Until) {
			ended.Until = until
		}
		return store.AccessKeys.Put(tx, &ended)
	}
	ended.Inactive, ended.Ended = true, true
	return store.AccessKeys.Put(tx, &ended)
}

// removeKey revokes any single access key immediately.
func (a *API) removeKey(r *http.Request) (any, error) {
	id := r.PathValue("key")
	out := struct {
		Account string `json:"account"`
		User    string `json:"user"`
	}{}
	err := a.DB.Update(r.Context(), store.Meta{Action: "EndKey", Actor: "operator"}, func(tx *store.Tx) error {
		k := store.AccessKeys.Get(tx, id)
		if k == nil || k.Over(tx.Now()) {
			return apierr.WithStatus(http.StatusNotFound, "NoSuchEntity", "access key %q does not exist; `mica account list` shows the IDs. "+
				"To revoke temporary credentials (ASIA...), revoke the key that created them or delete their role", id)
		}
		out.Account, out.User = k.Account, k.User
		if k.User != "root" {
			return store.AccessKeys.Delete(tx, k.ID)
		}
		return a.endKey(tx, k, 0)
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

// accountNamed returns the account with an ID or a name, or else the only account of the student with an email address.
func accountNamed(r store.Reader, name string) (*model.Account, error) {
	if a := store.Accounts.Get(r, name); a != nil {
		return a, nil
	}
	var students []*model.Account
	for a := range store.Accounts.List(r) {
		if a.Name == name && name != "" {
			return a, nil
		}
		if m := store.ClassMembers.Get(r, a.ID); m != nil && name != "" && strings.EqualFold(m.Student.Email, name) {
			students = append(students, a)
		}
	}

	switch len(students) {
	case 0:
		return nil, apierr.WithStatus(http.StatusNotFound, "NoSuchEntity", "no account has the ID or name %s; "+
			"`mica account list` shows the accounts", strconv.Quote(name))
	case 1:
		return students[0], nil
	}
	names := kit.Map(students, func(a *model.Account) string { return a.Name })
	return nil, apierr.New("InvalidParameterValue", "the student %q has %d accounts; specify one: %s", name, len(names), strings.Join(names, ", "))
}

// access returns how clients reach the API, with the operator's currently valid key: the configured key, or its
// replacement.
func (a *API) access(r *http.Request) (any, error) {
	out, now := a.Access, a.DB.Stale().Now()
	v := a.DB.Stale()
	if k := store.AccessKeys.Get(v, out.AccessKey); out.AccessKey != "" && (k == nil || (k.Good(now) && k.Until.IsZero())) {
		return out, nil
	}
	var best *model.AccessKey
	for k := range store.AccessKeysByAccount.All(v, out.Account) {
		if k.User != "root" || !k.Good(now) {
			continue
		}
		if lasts := k.Until.IsZero(); best == nil || (lasts && !best.Until.IsZero()) || (lasts == best.Until.IsZero() && k.Created.After(best.Created)) {
			best = k
		}
	}
	if best == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "NoSuchEntity", "the operator's account has no valid access key; "+
			"create one with `mica account key %s`", out.Account)
	}
	out.AccessKey, out.SecretKey = best.ID, best.Secret
	return out, nil
}
