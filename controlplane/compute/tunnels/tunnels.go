// Package tunnels turns the encryption of the tunnels between hosts on and off, and replaces its keys.
//
// Each of these is a change from one generation of keys to another, where generation 0 is no encryption. A change has
// three steps, and the next begins only when the hosts have confirmed the last. So no host ever sends what another
// does not accept:
//
//  1. Hosts accept both generations, and complete a handshake with each other with the new one.
//  2. Hosts send with the new generation.
//  3. Hosts accept only the new generation.
package tunnels

import (
	"context"
	"reflect"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The age at which keys are replaced.
const (
	DefaultRotation  = 30 * 24 * time.Hour
	shortestRotation = time.Hour
)

// Settings returns the stored settings, or those of a cluster that has never encrypted.
func Settings(r store.Reader) model.TunnelEncryption {
	if s := store.TunnelEncryption.Get(r, model.TunnelEncryptionID); s != nil {
		return *s
	}
	return model.TunnelEncryption{ID: model.TunnelEncryptionID, RotateEvery: DefaultRotation, Accept: []int64{0}}
}

// Request is a change that the operator asks for. A nil field stays as it is.
type Request struct {
	Enabled     *bool
	RotateEvery *time.Duration
	Rotate      bool
	IgnoreDown  bool
}

// Configure stores a request, and takes the first step towards it.
func Configure(tx *store.Tx, r Request) error {
	if !tx.Knows(schema.EncryptedTunnels) {
		return store.ErrUpgrading
	}
	s := Settings(tx)
	if r.Enabled != nil {
		s.Enabled = *r.Enabled
	}
	if r.RotateEvery != nil {
		s.RotateEvery = *r.RotateEvery
	}
	if s.RotateEvery != 0 && s.RotateEvery < shortestRotation {
		return apierr.New("InvalidParameterValue", "keys can be replaced at most once an hour; 0 means never")
	}
	if r.Rotate && !s.Enabled {
		return apierr.New("IncorrectState", "tunnels are not encrypted, so there are no keys to replace")
	}
	s.RotateNow, s.IgnoreDown = s.Enabled && (s.RotateNow || r.Rotate), r.IgnoreDown
	for _, h := range awaited(tx, s) {
		if s.Enabled && s.Send == 0 && !slices.Contains(h.Features, model.FeatureEncryptedTunnels) {
			return apierr.New("UnsupportedOperation", "host %s runs a release that cannot encrypt its tunnels; upgrade it first", h.Name)
		}
	}
	if err := store.TunnelEncryption.Put(tx, &s); err != nil {
		return err
	}
	return Advance(tx)
}

// Advance takes the next step, if the hosts are ready for it.
func Advance(tx *store.Tx) error {
	s := Settings(tx)
	next := following(tx, s, tx.Now())
	if reflect.DeepEqual(s, next) {
		return nil
	}
	if err := store.TunnelEncryption.Put(tx, &next); err != nil {
		return err
	}
	return readmitHosts(tx, next)
}

// following returns the settings after the next step, or s if there is none to take now.
func following(r store.Reader, s model.TunnelEncryption, now time.Time) model.TunnelEncryption {
	next := s
	switch {
	case !Changing(s) && s.Enabled && (s.Send == 0 || s.RotateNow || due(s, now)):
		next.Next = s.Newest + 1
		if s.Send != 0 && next.Next%2 == s.Send%2 { // the two devices need different ports
			next.Next++
		}
		next.Newest, next.Accept, next.RotateNow = next.Next, []int64{s.Send, next.Next}, false
	case !Changing(s) && !s.Enabled && s.Send != 0:
		next.Next, next.Accept = 0, []int64{s.Send, 0}
	case !Changing(s):
		next.IgnoreDown = false
		return next
	case s.Send != s.Next && s.Enabled != (s.Next != 0): // the operator has changed their mind before anything was sent
		next.Next, next.Accept = s.Send, []int64{s.Send}
	case len(Obstacles(r, s)) > 0:
		return s
	case s.Send != s.Next:
		next.Send = s.Next
	default:
		next.Accept = []int64{s.Send}
	}
	next.Step, next.Changed = s.Step+1, now
	return next
}

// Changing reports whether two generations are in use.
func Changing(s model.TunnelEncryption) bool { return len(s.Accept) > 1 }

func due(s model.TunnelEncryption, now time.Time) bool {
	return s.RotateEvery > 0 && !now.Before(s.Changed.Add(s.RotateEvery))
}

// Loop returns the control loop that takes the steps.
func Loop() reconcile.Loop {
	return reconcile.Loop{
		Name: "tunnel encryption", Keys: reconcile.One, Hint: hint,
		Do: func(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
			v := db.Stale()
			if s := Settings(v); reflect.DeepEqual(s, following(v, s, now)) {
				return 0, nil
			}
			return 100 * time.Millisecond, db.Update(ctx, store.Meta{Action: "EncryptTunnels", Actor: "control"}, Advance)
		},
	}
}

func hint(v store.View, w store.Write, hint func(string)) {
	_, _, setting := store.TunnelEncryption.In(w)
	if _, _, host := store.Hosts.In(w); setting || (host && Changing(Settings(v))) {
		hint("all")
	}
}
