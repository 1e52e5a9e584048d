package iam_test

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

const me = "111111111111"

// world calls actions as a client does, with form parameters, on a store in memory.
type world struct {
	t       testing.TB
	db      *store.Memory
	reg     *wire.Registry[*action.Call]
	account string
	user    string
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, db: store.NewMemory(), reg: kit.Install(kit.Env{}, iam.New).Registry, account: me, user: "root"}
	err := w.db.Update(context.Background(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		for _, id := range []string{me, "222222222222"} {
			if err := store.Accounts.Put(tx, &model.Account{ID: id, Name: id, Created: tx.Now()}); err != nil {
				return err
			}
			if err := store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKIA" + id, Secret: "s", Account: id, User: "root", Created: tx.Now()}); err != nil {
				return err
			}
		}
		return nil
	})
	require.NoError(t, err)
	return w
}

func (w *world) call(name string, params ...string) (any, error) {
	a, err := w.reg.Find(w.reg.Service("iam"), name)
	if err != nil {
		return nil, err
	}
	form := url.Values{}
	for n := 0; n < len(params); n += 2 {
		form.Set(params[n], params[n+1])
	}
	in, err := a.Decode(form)
	if err != nil {
		return nil, err
	}
	c := &action.Call{Context: context.Background(), Account: w.account, Region: "r", Identity: action.Identity{Account: w.account, User: w.user}}
	c.Tx = w.db.Stale().ReadOnly()
	if c.Prepared, err = a.Prepare(c.Within(context.Background()), in); err != nil {
		return nil, err
	}
	var out any
	run := func(tx *store.Tx) error {
		c.Tx = tx
		out, err = a.Call(c, in)
		return err
	}
	if !a.Mutates {
		return out, run(w.db.Stale().ReadOnly())
	}
	err = w.db.Update(context.Background(), store.Meta{Action: name}, run)
	return out, err
}

// ok calls an action that must succeed.
func ok[Out any](w *world, name string, params ...string) *Out {
	w.t.Helper()
	out, err := w.call(name, params...)
	if err != nil {
		w.t.Fatalf("%s %v: %v", name, params, err)
	}
	return out.(*Out)
}

// does calls an action that has an empty response.
func (w *world) does(name string, params ...string) {
	w.t.Helper()
	if _, err := w.call(name, params...); err != nil {
		w.t.Fatalf("%s %v: %v", name, params, err)
	}
}

// refuses calls an action that must fail with a code, and with a text in its message.
func (w *world) refuses(code, text, name string, params ...string) {
	w.t.Helper()
	_, err := w.call(name, params...)
	if !apierr.Is(err, code) || !strings.Contains(err.Error(), text) {
		w.t.Errorf("%s %v: %v, want %s with %q", name, params, err, code, text)
	}
}

// A world installs only IAM, but its tests attach the managed policies of other services too.
func init() { services.New(services.Config{}) }
