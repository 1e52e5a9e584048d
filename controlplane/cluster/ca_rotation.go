package cluster

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// CA rotation replaces the CA while the cluster runs. The state identifies the new CA's certificate, and servers pass
// its key directly to each other. Each member gets a certificate from the new CA in addition to its current
// certificate, and reports that. The old CA is dropped when all members have done so, or when the operator drops it.
// Every step is idempotent, so a member that was offline, or the next leader, continues from the current state.

const (
	pathNextAuthority = "/v1/peer/next-authority"
	// followEvery is how often a server retries a step that failed because other servers were unavailable.
	followEvery = 2 * time.Second
)

// Succession is the progress of a CA rotation.
type Succession struct {
	Authority string // digest of the current CA
	Next      string // digest of the new CA; empty if no rotation is in progress
	Since     time.Time
	Members   int
	Missing   []MissingMember
	// Drops is when the old CA is dropped automatically. It is zero while any member is missing.
	Drops time.Time
	File  string // the file on each server with the CAs that API clients must trust
}

// MissingMember is a member that has no certificate from the new CA yet.
type MissingMember struct{ ID, Role, Name, Why string }

// succession returns the latest CA rotation, or nil if there has been none.
func succession(r store.Reader) *model.Authority {
	for a := range store.Authorities.List(r) {
		return a
	}
	return nil
}

// underWay returns the CA rotation in progress, or nil.
func underWay(r store.Reader) *model.Authority {
	if a := succession(r); a != nil && a.Dropped.IsZero() {
		return a
	}
	return nil
}

// NextAuthority returns the digest of the new CA if a rotation is in progress and this server has that CA. Otherwise it
// returns "".
func (c *Cluster) NextAuthority() string {
	if a := underWay(c.node.Load().Stale()); a != nil && a.ID == c.cfg.CA.Next() {
		return a.ID
	}
	return ""
}

// Succession returns the progress of the CA rotation.
func (c *Cluster) Succession() Succession {
	v := c.node.Load().Stale()
	out := Succession{Authority: c.cfg.CA.Digest(), File: c.cfg.CA.File()}
	a := underWay(v)
	if a == nil {
		return out
	}
	out.Next, out.Since = a.ID, a.Begun
	for m := range store.Memberships.List(v) {
		if !m.Removed.IsZero() {
			continue
		}
		out.Members++
		if m.CA != a.ID {
			out.Missing = append(out.Missing, missing(v, m))
		}
	}
	if len(out.Missing) == 0 && !a.Complete.IsZero() {
		out.Drops = a.Complete.Add(a.Keep)
	}
	return out
}

func missing(v store.View, m *model.Membership) MissingMember {
	out := MissingMember{ID: m.ID, Role: m.Role, Why: "it is still getting its certificate, or runs an older version"}
	if s := store.Servers.Get(v, m.ID); s != nil {
		out.Name = s.Name
	}
	if h := store.Hosts.Get(v, m.ID); h != nil {
		out.Name = h.Name
		if !h.Up {
			out.Why = "it is down"
		}
	} else if m.Role == string(pki.RoleHost) {
		out.Why = "it is not connected"
	}
	return out
}

// ReplaceAuthority starts a CA rotation. After all members have switched, the old CA stays trusted for the duration
// keep, so that API clients have time to switch too.
func (c *Cluster) ReplaceAuthority(ctx context.Context, keep time.Duration) error {
	n := c.node.Load()
	if !n.Stale().Knows(schema.MemberKeys) {
		return store.ErrUpgrading
	}
	if a := underWay(n.Stale()); a != nil && (c.cfg.CA.Next() == a.ID || c.fetchNext(ctx, a.ID) == nil) {
		return nil
	} // otherwise the only server with the new CA's key is lost, so create another CA
	if a := succession(n.Stale()); a != nil && !a.Dropped.IsZero() && c.cfg.CA.Digest() == a.Old {
		return apierr.New("IncorrectState", "the leader has not finished the previous CA replacement; try again in a moment")
	}
	if _, err := c.cfg.CA.MakeNext(); err != nil {
		return err
	}
	row := &model.Authority{ID: c.cfg.CA.Next(), Old: c.cfg.CA.Digest(), Keep: keep}
	return n.Update(ctx, store.Meta{Action: "ReplaceAuthority", Actor: "operator"}, func(tx *store.Tx) error {
		if err := forgetAuthorities(tx); err != nil {
			return err
		}
		put := *row
		put.Begun = tx.Now()
		return store.Authorities.Put(tx, &put)
	})
}

// forgetAuthorities deletes the records of CA rotations.
func forgetAuthorities(tx *store.Tx) error {
	for a := range store.Authorities.List(tx) {
		if err := store.Authorities.Delete(tx, a.ID); err != nil {
			return err
		}
	}
	return nil
}

// DropAuthority finishes the CA rotation. A member without a certificate from the new CA is refused until it joins
// again.
func (c *Cluster) DropAuthority(ctx context.Context, force bool) error {
	n := c.node.Load()
	now := c.Succession()
	if now.Next == "" {
		return apierr.New("IncorrectState", "no CA replacement is in progress; start one with `mica cluster authority replace`")
	}
	if len(now.Missing) > 0 && !force {
		return apierr.New("IncorrectState", "%d of %d members have no certificate from the new CA yet and would lose access until they rejoin with "+
			"a token; `mica cluster authority` lists them. Remove any that are permanently lost, or use --force", len(now.Missing), now.Members)
	}
	for _, m := range now.Missing {
		if m.ID == c.ID() {
			return apierr.New("IncorrectState", "the leader has no certificate from the new CA yet; try again in a moment")
		}
	}
	return n.Update(ctx, store.Meta{Action: "DropAuthority", Actor: "operator"}, func(tx *store.Tx) error {
		a := underWay(tx)
		if a == nil || a.ID != now.Next {
			return nil
		}
		row := *a
		row.Dropped = tx.Now()
		for t := range store.JoinTokens.List(tx) { // tokens contain the old CA's digest
			if t.Revoked || t.Spent() {
				continue
			}
			gone := *t
			gone.Revoked = true
			if err := store.JoinTokens.Put(tx, &gone); err != nil {
				return err
			}
		}
		return store.Authorities.Put(tx, &row)
	})
}

// reconcileAuthority drops the old CA when that is due. It runs on the leader.
func (c *Cluster) reconcileAuthority(ctx context.Context) error {
	n := c.node.Load()
	a := underWay(n.Stale())
	if a == nil {
		return nil
	}
	switch now := c.Succession(); {
	case len(now.Missing) > 0:
		return nil
	case a.Complete.IsZero():
		return n.Update(ctx, store.Meta{Action: "ReplaceAuthority", Actor: c.ID()}, func(tx *store.Tx) error {
			a := underWay(tx)
			if a == nil || !a.Complete.IsZero() {
				return nil
			}
			row := *a
			row.Complete = tx.Now()
			return store.Authorities.Put(tx, &row)
		})
	case c.node.Load().Stale().Now().After(now.Drops):
		c.cfg.Log.Info("dropped the old CA: all members have a certificate from the new CA", "authority", a.ID)
		return c.DropAuthority(ctx, false)
	}
	return nil
}

// succeed performs this server's steps of CA rotations until ctx is done.
func (c *Cluster) succeed(ctx context.Context) {
	n := c.node.Load()
	var said string
	for {
		changed, v := n.Changed(), n.Stale()
		err := c.succeedOnce(ctx, succession(v))
		if err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			c.cfg.Log.Warn("cannot apply the CA replacement yet", "err", err)
		}
		again := time.After(time.Hour) // a rotation may outlast a certificate's lifetime
		if err != nil {
			again = time.After(followEvery)
		}
		for wait := true; wait; {
			select {
			case <-ctx.Done():
				return
			case <-again:
				wait = false
			case <-changed:
				changed = n.Changed()
				wait = store.Authorities.Same(v, n.Stale())
			}
		}
	}
}

func (c *Cluster) succeedOnce(ctx context.Context, a *model.Authority) error {
	ca, m := c.cfg.CA, c.cfg.Member
	if a != nil && ca.Next() == a.Old && ca.Digest() != a.ID {
		// The next rotation began before this server saw the previous rotation end.
		if err := errors.Join(ca.Succeed(), m.Drop(a.Old)); err != nil {
			return err
		}
	}
	switch {
	case a == nil || ca.Digest() != a.Old:
		// This server has nothing left to do. A starting server replays its log, so it also sees rotations that ended
		// long ago. Following such a rotation would bring back a dropped CA.
		return m.Drop(ca.Digest())
	case ca.Next() != a.ID:
		if err := c.fetchNext(ctx, a.ID); err != nil {
			return err
		}
	}
	if !m.Adopted(a.ID) {
		err := m.Adopt(func(request []byte) (leaf, authority []byte, err error) {
			return ca.SignNext(request, m.Identity(), c.cfg.CertificateLife)
		})
		if err != nil {
			return err
		}
	}
	if !a.Dropped.IsZero() {
		if err := ca.Succeed(); err != nil {
			return err
		}
		c.cfg.Log.Info("the cluster has a new CA; HTTPS clients of the API need this file to trust it", "file", ca.File())
		return m.Drop(a.ID)
	}
	who := m.Identity()
	return c.list(ctx, keyChange{ID: who.ID, Role: who.Role, Key: who.Key, CA: a.ID})
}

// nextAuthority is the new CA, as one server sends it to another.
type nextAuthority struct{ Certificate, Key []byte }

// fetchNext fetches the new CA from a server that has it.
func (c *Cluster) fetchNext(ctx context.Context, id string) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	body, err := c.Find(ctx, pathNextAuthority+"?id="+id)
	if err != nil {
		return fmt.Errorf("no reachable server has the new CA's key (if the server that had it is lost, run `mica cluster "+
			"authority replace` again): %w", err)
	}
	defer body.Close()
	var in nextAuthority
	if err := json.NewDecoder(body).Decode(&in); err != nil {
		return err
	}
	block, _ := pem.Decode(in.Certificate)
	if block == nil {
		return errors.New("the new CA was received without a certificate")
	}
	return c.cfg.CA.InstallNext(in.Certificate, in.Key)
}

func (c *Cluster) giveNext(w http.ResponseWriter, r *http.Request) {
	ca := c.cfg.CA
	var out nextAuthority
	err := errors.New("this server has a different new CA")
	switch id := r.URL.Query().Get("id"); id {
	case ca.Next():
		out.Certificate, out.Key, err = ca.ExportNext()
	case ca.Digest(): // this server has already switched to the new CA
		out.Certificate = ca.PEM()
		out.Key, err = ca.ExportKey()
	}
	if err != nil {
		operator.Refuse(w, http.StatusNotFound, err)
		return
	}
	writeJSON(w, out)
}

// adopted records that a member has a certificate from the new CA.
func (c *Cluster) adopted(w http.ResponseWriter, r *http.Request) {
	who := callerOf(r)
	ctx, cancel := context.WithTimeout(r.Context(), patience)
	defer cancel()
	v, err := c.node.Load().Read(ctx) // a stale read might not show that the rotation has begun
	if err != nil {
		operator.Refuse(w, http.StatusServiceUnavailable, err)
		return
	}
	a := underWay(v)
	if a == nil {
		writeJSON(w, struct{}{}) // the rotation has finished
		return
	}
	done(w, c.list(ctx, keyChange{ID: who.ID, Role: who.Role, Key: who.Key, CA: a.ID}))
}

// registerAuthority adds the operator's handlers for CA rotation.
func (c *Cluster) registerAuthority(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/authority", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, c.Succession()) })
	handle("POST /v1/authority", func(w http.ResponseWriter, r *http.Request) {
		keep, err := units.ParseDuration(r.URL.Query().Get("keep"))
		if err != nil || keep < 0 {
			refuse(w, apierr.New("InvalidParameterValue", "invalid keep %q: expected how long to trust the old CA, such as 24h", r.URL.Query().Get("keep")))
			return
		}
		if err := c.ReplaceAuthority(r.Context(), keep); err != nil {
			refuse(w, err)
			return
		}
		writeJSON(w, c.Succession())
	})
	handle("POST /v1/authority/drop", func(w http.ResponseWriter, r *http.Request) {
		done(w, c.DropAuthority(r.Context(), r.URL.Query().Get("force") == "true"))
	})
}
