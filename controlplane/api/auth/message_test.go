package auth

import (
	"context"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// Only the account that a message was sealed for can open it. Messages and tokens are not interchangeable.
func TestMessagesAndTokensAreApart(t *testing.T) {
	const account, other = "111111111111", "222222222222"
	db := store.NewMemory()
	if got := SealMessage(db.Stale(), account, []byte("why")); got != "" {
		t.Errorf("without a key: %q", got)
	}
	var session *Temporary
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) (err error) {
		session, err = NewSession(tx, account, "root", action.Session{})
		return err
	})
	require.NoError(t, err)
	sealed := SealMessage(db.Stale(), account, []byte("why"))
	if plain, ok := OpenMessage(db.Stale(), account, sealed); !ok || string(plain) != "why" {
		t.Errorf("its own account reads %q, %v", plain, ok)
	}
	for name, c := range map[string]struct{ account, text string }{"another account's": {other, sealed}, "a token": {account, session.Token}, "nothing": {account, ""}, "another alphabet": {account, "?"}} {
		if plain, ok := OpenMessage(db.Stale(), c.account, c.text); ok {
			t.Errorf("%s is read: %q", name, plain)
		}
	}
	if key, err := SessionsFrom(db)(context.Background(), session.AccessKey, sealed); key != nil || err != nil {
		t.Errorf("a message is a token: %v, %v", key, err)
	}
}
