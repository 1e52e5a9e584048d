package accounts

import (
	"crypto/rand"
	"fmt"
	"math/big"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/accountname"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// ValidName reports whether a text can be the name of an account.
func ValidName(s string) bool {
	unprintable := func(r rune) bool { return !unicode.IsPrint(r) || r == utf8.RuneError }
	return s != "" && s == strings.TrimSpace(s) && utf8.RuneCountInString(s) <= 50 && !strings.ContainsFunc(s, unprintable)
}

// CheckNameFree returns an error if a name already resolves to an account. Names are unique, so a repeated request
// creates no second account.
func CheckNameFree(r store.Reader, name string) error {
	for other := range store.Accounts.List(r) {
		if other.Name == name {
			return apierr.New("DuplicateAccountName", "account %s is already named %q", other.ID, name)
		}
	}
	if owner := accountname.Resolve(r, name); owner != "" { // users could not sign in with the name
		return apierr.New("DuplicateAccountName", "%q is the ID or alias of account %s: choose another name", name, owner)
	}
	return nil
}

// Create stores an account without credentials or resources, and returns its ID. The caller has checked the name.
func Create(tx *store.Tx, name string) (id string, err error) {
	for id == "" || store.Accounts.Get(tx, id) != nil {
		n, err := rand.Int(rand.Reader, big.NewInt(1e12))
		if err != nil {
			return "", err
		}
		id = fmt.Sprintf("%012d", n)
	}
	return id, store.Accounts.Put(tx, &model.Account{ID: id, Name: name, Created: tx.Now(), Limited: true, QuotaSchema: store.Schema})
}
