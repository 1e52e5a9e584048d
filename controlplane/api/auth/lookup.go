package auth

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"encoding/base64"
	"fmt"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// FromStore looks up access keys in a store. It reads the local state, because asking the leader would delay every
// request.
func FromStore(db store.DB) Lookup {
	return func(_ context.Context, accessKey string) (*Key, error) {
		k := store.AccessKeys.Get(db.Stale(), accessKey)
		if k == nil || k.Inactive || k.Ended {
			return nil, nil
		}
		if store.Closed(k.Secret) {
			return nil, fmt.Errorf("cannot decrypt the secret of %s: the key file does not contain the key that encrypted it", k.ID)
		}
		key := &Key{Secret: k.Secret, Until: k.Until, Account: k.Account, ARN: arn.IAM(k.Account, "user/"+k.User), UserID: k.User}
		if k.User == "root" {
			key.ARN, key.UserID = arn.Root(k.Account), k.Account
		}
		return key, nil
	}
}

// NewKey returns a fresh access key in the form of AWS's: an id of 20 characters and a
// secret of 40.
func NewKey() (id, secret string) {
	var raw [40]byte
	_, _ = rand.Read(raw[:]) // rand.Read never returns an error; it crashes the program instead
	return "AKIA" + base32.StdEncoding.EncodeToString(raw[:10]), base64.RawStdEncoding.EncodeToString(raw[10:])
}
