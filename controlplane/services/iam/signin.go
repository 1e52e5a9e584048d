package iam

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/api/accountname"
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/iam/internal/proof"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// guessing counts the wrong passwords and codes of all accounts.
var guessing proof.Throttle

// SignIn has the credentials for signing in to the web console.
type SignIn struct {
	Account  string // its ID, alias or name
	User     string // root is the account itself
	Password string
	Code     string // of one of the user's MFA devices, if there are any
	// NewPassword replaces Password, if a change is required or the user wants one.
	NewPassword string
}

// ConsoleSession is how long a sign-in lasts.
const ConsoleSession = 12 * time.Hour

// The error codes with which EnterConsole asks for more input. Its other errors, except Throttling, do not reveal what
// was wrong.
const (
	CodeWanted     = "MFARequired"            // Code is missing
	PasswordWanted = "PasswordChangeRequired" // NewPassword is missing
)

// EnterConsole authenticates a sign-in to the web console. The returned identity has a session, for auth.NewSession or
// for calls in this process. It writes, so it must run on the leader, which counts failed attempts and ensures that an
// MFA code is used only once.
func EnterConsole(ctx context.Context, db store.DB, in SignIn) (*action.Identity, error) {
	wrong := apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Your authentication information is incorrect. Please try again.")
	v, now := db.Stale(), db.Stale().Now()
	account := accountname.Resolve(v, in.Account)
	l, called := loginNamed(v, account, in.User)
	// Spellings share a counter only if they would name the same user. Otherwise throttling would reveal which names exist.
	whose, hash := "signin\x1f"+cmp.Or(account, in.Account)+"\x1f"+folded(in.User), nobodysHash
	if l != nil {
		whose, hash = l.ID, l.Hash
	}
	if err := guessing.Begin(whose, now); err != nil {
		return nil, err
	}
	if right, err := hasHash(ctx, hash, in.Password); err != nil || !right || l == nil {
		return nil, cmp.Or[error](err, wrong)
	}
	guessing.Right(whose)
	devices := devicesOf(v, l.Account, l.Holder)
	if len(devices) > 0 && in.Code == "" {
		return nil, apierr.WithStatus(http.StatusForbidden, CodeWanted, "Enter the code from your MFA device.")
	}
	p := passwordPolicy(v, l.Account)
	old := p != nil && p.MaxAge > 0 && now.After(l.Changed.AddDate(0, 0, p.MaxAge))
	if old && p.HardExpiry {
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Your password has expired. Ask an account administrator to reset it.")
	}
	var fresh *freshPassword
	if in.NewPassword != "" {
		var err error
		if fresh, err = newPassword(ctx, p, l, in.NewPassword); err != nil {
			return nil, err
		}
	} else if old || l.Reset {
		return nil, apierr.WithStatus(http.StatusForbidden, PasswordWanted, "Choose a new password.")
	}
	who := &action.Identity{Account: l.Account, User: called, Session: &action.Session{}}
	err := db.Update(ctx, store.Meta{Action: "ConsoleLogin", Actor: who.ARN()}, func(tx *store.Tx) error {
		now := tx.Now()
		who.Session.Issued, who.Session.Ends = now, now.Add(ConsoleSession)
		row := store.Logins.Get(tx, l.ID)
		if row == nil || row.Hash != l.Hash { // it was changed since
			return wrong
		}
		used := *row
		if fresh != nil {
			if err := setPassword(&used, fresh, now); err != nil {
				return err
			}
		}
		used.Used = now
		if err := useCode(tx, devicesOf(tx, l.Account, l.Holder), in.Code); err != nil {
			if errors.Is(err, errWrongCode) {
				return wrong
			}
			return err
		}
		if len(devices) > 0 {
			who.Session.MFA = now
		}
		if err := auth.EnsureSeal(tx); err != nil { // the console needs the key for the session, and cannot write it
			return err
		}
		return store.Logins.Put(tx, &used)
	})
	if err != nil {
		return nil, err
	}
	return who, nil
}

// loginNamed returns the password of an account's user, with the user's name as it is written.
func loginNamed(r store.Reader, account, user string) (*model.Login, string) {
	if account == "" {
		return nil, ""
	}
	if folded(user) == root {
		return loginOf(r, account, root), root
	}
	i := store.IdentitiesByName.First(r, store.IAMName(account, model.IAMUser, user))
	if i == nil {
		return nil, ""
	}
	return loginOf(r, account, i.ID), i.Name
}
