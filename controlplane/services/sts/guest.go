package sts

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// guestSession is how long a guest's credentials last. They are refreshed long before they expire.
const guestSession = 6 * time.Hour

// Guest has the role and the credentials that a guest gets from its instance profile.
type Guest struct {
	Role string // the role's name; empty if the profile has no role
	*auth.Temporary
	Session action.Session // has no Temporary if the role does not trust EC2
}

// ForGuest issues credentials for an instance's role.
func ForGuest(tx *store.Tx, i *model.Instance) (*Guest, error) {
	role, allowed, err := iam.GuestRole(tx, i)
	if err != nil || role == nil {
		return &Guest{}, err
	}
	out := &Guest{Role: role.Name}
	if !allowed {
		return out, nil
	}
	now := tx.Now().Truncate(time.Second)
	out.Session = action.Session{Role: role.ID, RoleName: role.Name, Name: i.ID, Instance: i.ARN(), Issued: now, Ends: now.Add(guestSession)}
	out.Temporary, err = auth.NewSession(tx, role.Account, "", out.Session)
	return out, err
}
