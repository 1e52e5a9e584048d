package auth

import (
	"context"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Temporary credentials are valid until they expire, and only with their own token.
func TestSessions(t *testing.T) {
	db := store.NewMemory()
	give := func(account string) (out *Temporary) {
		t.Helper()
		if err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) (err error) {
			if err := store.Accounts.Put(tx, &model.Account{ID: account}); err != nil {
				return err
			}
			out, err = NewSession(tx, account, "", action.Session{Role: "AROA1", RoleName: "deploy", Name: "s1", Ends: noon.Add(time.Hour), Policies: []string{"p"}})
			return err
		}); err != nil {
			t.Fatal(err)
		}
		return out
	}
	a, b := give("123456789012"), give("210987654321")
	v := verifier()
	v.Sessions = SessionsFrom(db)
	verify := func(key, secret, token, service string, at time.Time) (*Identity, error) {
		v.Now = func() time.Time { return at }
		r := post(form)
		r.Header.Set("X-Amz-Security-Token", token)
		return v.Verify(signed(t, Signer{AccessKey: key, Secret: secret, Region: "r1", Service: service}, at, r, form), []byte(form))
	}
	id, err := verify(a.AccessKey, a.Secret, a.Token, "ec2", noon)
	if err != nil || id.Account != "123456789012" || id.ARN != "arn:aws:sts::123456789012:assumed-role/deploy/s1" || id.Session.Policies[0] != "p" {
		t.Errorf("the session is %+v, %v", id, err)
	}
	for _, c := range []struct {
		name, key, secret, token, service string
		at                                time.Time
		code                              string
	}{
		{"a wrong secret", a.AccessKey, b.Secret, a.Token, "ec2", noon, "AuthFailure"},
		{"another's token", a.AccessKey, a.Secret, b.Token, "ec2", noon, "AuthFailure"},
		{"a changed token", a.AccessKey, a.Secret, "A" + a.Token[1:len(a.Token)-8] + "AAAAAAA=", "sts", noon, "InvalidClientTokenId"},
		{"no token", a.AccessKey, a.Secret, "", "ec2", noon, "AuthFailure"},
		{"a token with a lasting key", signer.AccessKey, signer.Secret, a.Token, "ec2", noon, "AuthFailure"},
		{"after its end", a.AccessKey, a.Secret, a.Token, "ec2", noon.Add(time.Hour + time.Second), "RequestExpired"},
		{"after its end, elsewhere", a.AccessKey, a.Secret, a.Token, "sts", noon.Add(time.Hour + time.Second), "ExpiredToken"},
	} {
		if _, err := verify(c.key, c.secret, c.token, c.service, c.at); !apierr.Is(err, c.code) {
			t.Errorf("%s: %v, want %s", c.name, err, c.code)
		}
	}
}
