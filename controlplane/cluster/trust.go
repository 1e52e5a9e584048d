package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// A caller is accepted only if the state lists it as a member with the key that it presents. A certificate from the CA
// is not enough, because every removed server still has the CA's key.

// verdict is the result of checking a certificate that the cluster's CA signed.
type verdict int

const (
	listed  verdict = iota
	unkeyed         // listed, but its key is not recorded yet
	unknown         // not listed, or listed with a different key, as far as this server knows
	gone            // permanently removed
)

// judge checks a caller against a version of the state.
func judge(v store.View, who pki.Identity) verdict {
	m := store.Memberships.Get(v, who.ID)
	switch {
	case m != nil && !m.Removed.IsZero(), store.RemovedHosts.Get(v, who.ID) != nil:
		return gone
	case !v.Knows(schema.MemberKeys): // servers of the old release sign certificates without telling the others
		return listed
	case m == nil && who.Role == pki.RoleHost && store.Hosts.Get(v, who.ID) != nil:
		return unkeyed // it runs next to a server; the old release recorded only members that joined with a token
	case m == nil || m.Role != string(who.Role):
		return unknown
	}
	return judgeKey(m.Keys, who.Key)
}

func judgeKey(keys []string, key string) verdict {
	switch {
	case len(keys) == 0:
		return unkeyed
	case slices.Contains(keys, key):
		return listed
	}
	return unknown
}

// judge checks a caller against the state or the roster, whichever is newer, so it never goes back to older
// information.
func (c *Cluster) judge(who pki.Identity) verdict {
	kept, n := c.kept.Load(), c.node.Load()
	behind := kept != nil && (n == nil || newer(kept, n.Stale().Version()))
	switch {
	case behind && who.Role == pki.RoleServer:
		return judgeServer(kept, who)
	case behind:
		return unknown
	case n == nil:
		return listed // only until there is a state; Stays then checks again
	}
	return judge(n.Stale(), who)
}

var (
	// errUnsure closes a connection without telling the caller that it is not a member, because it may be a member.
	errUnsure   = errors.New("cannot currently verify that the caller is a member")
	errUnlisted = errors.New("its certificate was issued by the cluster's CA, but it is not a listed member or is listed with a different key")
)

// hearLimit is how long a caller waits while this server catches up with the other servers.
const hearLimit = 3 * time.Second

// Admit implements Gate.
func (c *Cluster) Admit(who pki.Identity) error {
	v := c.judge(who)
	sure := v != unknown || c.hear(who)
	if v == unknown {
		v = c.judge(who)
	}
	switch {
	case v == gone:
		return pki.ErrRevoked
	case v == unkeyed:
		go c.learn(who)
	case v == unknown && !sure:
		return errUnsure
	case v == unknown:
		if last := c.warned.Load(); time.Now().Unix()-last > 60 && c.warned.CompareAndSwap(last, time.Now().Unix()) {
			c.cfg.Log.Warn("refused a caller: "+errUnlisted.Error()+". If a host lost its agent directory, rejoin it with `mica token create "+
				"--role agent --host HOST`. If you do not recognize the caller, the CA key is compromised: run `mica cluster authority replace`", "caller", who.String())
		}
		return errUnlisted
	}
	return nil
}

// Stays implements Gate.
func (c *Cluster) Stays(who pki.Identity) bool { v := c.judge(who); return v == listed || v == unkeyed }

// Accept checks a server that this server, or its local host, connects to. Unlike Admit, it does not catch up first: a
// leader has already connected to this server, so it is known here.
func (c *Cluster) Accept(who pki.Identity) error {
	switch c.judge(who) {
	case gone:
		return pki.ErrRevoked
	case unknown:
		return errUnlisted
	case unkeyed:
		go c.learn(who)
	}
	return nil
}

// hear catches up with the other servers, and reports whether this server's information is now current.
func (c *Cluster) hear(who pki.Identity) bool {
	ctx, cancel := context.WithTimeout(context.Background(), hearLimit)
	defer cancel()
	if n := c.node.Load(); n != nil && n.LeaderServer().ID != "" {
		if _, err := n.Read(ctx); err == nil {
			_, err := os.Stat(filepath.Join(c.cfg.DataDir, aloneFile))
			return err != nil // if the file exists, this server is about to clear the keys from a backup
		}
	}
	if who.Role == pki.RoleServer {
		c.askRoster(ctx)
	}
	return false
}

const pathKey = "/v1/peer/key"

// keyChange records a key that a member will present. The member's previous key stays valid until the next change.
type keyChange struct {
	ID   string
	Role pki.Role
	Key  string
	Had  string // the key that authenticated the request; empty for a member's first key
	// CA is the CA that signed the member's current certificate. Empty leaves it unchanged.
	CA string
	// Beside means that the host runs next to a server, which vouches for it.
	Beside bool
}

// learn records the first key that a member presents. Earlier releases did not record keys.
func (c *Cluster) learn(who pki.Identity) {
	if _, busy := c.learning.LoadOrStore(who, true); busy {
		return
	}
	defer c.learning.Delete(who)
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	if err := c.list(ctx, keyChange{ID: who.ID, Role: who.Role, Key: who.Key}); err != nil {
		c.cfg.Log.Debug("cannot record a member's key; will retry when the member next connects", "member", who.String(), "err", err)
	}
}

// list asks the leader to record a key. It retries until the key is recorded, the leader refuses it, or ctx is done.
func (c *Cluster) list(ctx context.Context, in keyChange) error {
	n := c.node.Load()
	switch {
	case n == nil:
		return errUnsure // the server is starting
	case !n.Stale().Knows(schema.MemberKeys) && !in.Beside:
		return nil
	}
	for {
		err := n.AwaitLeader(ctx)
		if err == nil {
			err = c.listOnce(ctx, in)
		}
		_, no := errors.AsType[*join.Refusal](err)
		_, not := errors.AsType[*apierr.Error](err)
		if err == nil || no || not {
			return err
		}
		if !backoff.Sleep(ctx, 200*time.Millisecond) {
			return errors.Join(ctx.Err(), err)
		}
	}
}

func (c *Cluster) listOnce(ctx context.Context, in keyChange) error {
	n := c.node.Load()
	if !n.Leader() {
		return join.Post(ctx, c.client, n.LeaderServer().Address, pathKey, in, &struct{}{})
	}
	return n.Update(ctx, store.Meta{Action: "ListKey", Actor: in.ID}, func(tx *store.Tx) error { return c.changeKey(tx, in) })
}

func (c *Cluster) keyListed(w http.ResponseWriter, r *http.Request) {
	var in keyChange
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&in); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	done(w, c.listOnce(r.Context(), in))
}

func (c *Cluster) changeKey(tx *store.Tx, in keyChange) error {
	row := model.Membership{ID: in.ID, Role: string(in.Role), CA: c.cfg.CA.Digest(), Joined: tx.Now()}
	m := store.Memberships.Get(tx, in.ID)
	switch {
	case (m != nil && !m.Removed.IsZero()) || store.RemovedHosts.Get(tx, in.ID) != nil:
		return denied("%s was removed from this cluster", in.ID)
	case m != nil:
		row = *m
	case in.Role != pki.RoleHost:
		return denied("%s is not a server of this cluster", in.ID)
	}
	if slices.Contains(row.Keys, in.Key) || (m != nil && !tx.Knows(schema.MemberKeys)) {
		if in.CA == "" || in.CA == row.CA {
			return nil
		}
		row.CA = in.CA
		return store.Memberships.Put(tx, &row)
	}
	if in.Beside && len(row.Keys) > 0 {
		in.Had = row.Keys[len(row.Keys)-1]
	}
	if len(row.Keys) > 0 && !slices.Contains(row.Keys, in.Had) {
		return denied("%s is listed with a different key", in.ID)
	}
	if row.CA = cmp.Or(in.CA, row.CA); row.CA != c.cfg.CA.Next() && row.CA != c.cfg.CA.Digest() {
		row.CA = c.cfg.CA.Digest() // the state is from a backup, and the member has switched CAs since
	}
	row.Keys = []string{in.Key}
	if in.Had != "" {
		row.Keys = []string{in.Had, in.Key}
	}
	return store.Memberships.Put(tx, &row)
}

// ListHost records a host that runs next to this server as a member, with the key of its next certificate and the CA
// that signs that certificate.
func (c *Cluster) ListHost(ctx context.Context, host, key, authority string) error {
	return c.list(ctx, keyChange{ID: host, Role: pki.RoleHost, Key: key, CA: authority, Beside: true})
}
