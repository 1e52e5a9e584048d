package backup

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/bucketlogin"
)

// LoginChange sets the keys and the CA of one bucket. Nil keeps a value, and an empty text removes it.
type LoginChange struct {
	AccessKey *string `json:"access_key,omitempty"`
	SecretKey *string `json:"secret_key,omitempty"`
	CA        *string `json:"ca,omitempty"` // PEM
}

// Apply returns an encoded login with the change.
func (c LoginChange) Apply(place string, old []byte) ([]byte, error) {
	if c == (LoginChange{}) {
		return old, nil
	}
	login, _ := bucketlogin.Decode(old) // a login that cannot be read is replaced
	for field, value := range map[*string]*string{&login.AccessKey: c.AccessKey, &login.SecretKey: c.SecretKey, &login.CA: c.CA} {
		if value != nil {
			*field = strings.TrimSpace(*value)
		}
	}

	if login != (bucketlogin.Login{}) && !strings.Contains(place, "://") {
		return nil, apierr.New("InvalidRequest", "Keys and a CA are only for a bucket, and %s is a directory.", place)
	}
	if err := login.Check(); err != nil {
		return nil, apierr.New("InvalidRequest", "%v", err)
	}
	return login.Encode(), nil
}

// loginAt returns the login that a plan has for a place. One place's keys are never sent to another.
func loginAt(p *model.BackupPlan, place string) []byte {
	switch {
	case samePlace(place, p.Place):
		return p.Login
	case samePlace(place, p.Copy.Place):
		return p.CopyLogin
	}
	return nil
}

// loginFor returns the login for a place that the operator has named.
func loginFor(v store.View, p *model.BackupPlan, place string, change LoginChange) ([]byte, error) {
	login, err := change.Apply(place, loginAt(p, place))
	if login == nil {
		return nil, err
	}

	if !v.Knows(schema.Sites) {
		return nil, store.ErrUpgrading
	}
	for _, h := range capable(v, p.Repository) {
		if !slices.Contains(h.Features, model.FeatureSites) {
			return nil, apierr.New("InvalidRequest", "The host %s reads a bucket's keys only from its environment. Upgrade it first.", h.Name)
		}
	}
	return login, nil
}

// endCopy forgets the second repository and its keys.
func endCopy(p *model.BackupPlan) { p.Copy, p.CopyLogin = model.BackupCopy{}, nil }
