package sts

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// guestSession is how long a guest's credentials last. They are asked for again long before.
const guestSession = 6 * time.Hour

// Guest is what an instance's guests have by its profile.
type Guest struct {
	Role string // its name; empty: the profile has none
	*auth.Temporary
	Session action.Session // without Temporary there is none: the role does not trust EC2
}

// ForGuest gives out credentials of an instance's role.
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
