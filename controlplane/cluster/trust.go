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
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// Who is let in: the members that the state lists, with the keys that are written there. The
// authority's word alone is not enough, as every server that was removed has its key.

// verdict is what a server makes of a certificate that the cluster's authority signed.
type verdict int

const (
	listed  verdict = iota
	unkeyed         // listed, and its key is not written down yet
	unknown         // not listed, or with another key, as far as this server knows
	gone            // removed, for good
)

// judge compares a caller with a version of the state.
func judge(v store.View, who pki.Identity) verdict {
	m := store.Memberships.Get(v, who.ID)
	switch {
	case m != nil && !m.Removed.IsZero(), store.RemovedHosts.Get(v, who.ID) != nil:
		return gone
	case !v.Knows(2): // servers of the old program sign without a word to the others
		return listed
	case m == nil && who.Role == pki.RoleHost && store.Hosts.Get(v, who.ID) != nil:
		return unkeyed // it runs beside a server: the old program wrote down only who joined by token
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

// judge compares a caller with the newest that this server knows, which never gets older.
func (c *Cluster) judge(who pki.Identity) verdict {
	kept, n := c.kept.Load(), c.node.Load()
	behind := kept != nil && (n == nil || newer(kept, n.Stale().Version()))
	switch {
	case behind && who.Role == pki.RoleServer:
		return judgeServer(kept, who)
	case behind:
		return unknown
	case n == nil:
		return listed // for the moment until there is a state: Stays looks again
	}
	return judge(n.Stale(), who)
}

var (
	// errUnsure ends a connection without saying that its caller is no member: it may be one.
	errUnsure   = errors.New("cannot currently verify that the caller is a member")
	errUnlisted = errors.New("its certificate was issued by the cluster's CA, but it is not a listed member or is listed with a different key")
)

// hearLimit is how long a caller waits while this server makes its state as new as the others'.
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

// Accept is for whom this server dials, and for its own host. Who leads has called before, so it is
// known here.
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

// hear makes what this server knows as new as what the others do, and reports whether it is.
func (c *Cluster) hear(who pki.Identity) bool {
	ctx, cancel := context.WithTimeout(context.Background(), hearLimit)
	defer cancel()
	if n := c.node.Load(); n != nil && n.LeaderServer().ID != "" {
		if _, err := n.Read(ctx); err == nil {
			_, err := os.Stat(filepath.Join(c.cfg.DataDir, aloneFile))
			return err != nil // else it is about to forget the keys of a backup
		}
	}
	if who.Role == pki.RoleServer {
		c.askRoster(ctx)
	}
	return false
}

const pathKey = "/v1/peer/key"

// keyChange lists a member with a key that it will show. What it had before stays good until the
// next change.
type keyChange struct {
	ID   string
	Role pki.Role
	Key  string
	Had  string // the key with which it asked; empty: the first that it shows
	// CA is the authority by which it has a certificate now; empty: as it was.
	CA string
	// Beside says that the host runs beside a server, which answers for it.
	Beside bool
}

// learn writes down the first key that a member shows: the programs before this one did not.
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

// list has the leader write a key down. It returns when that is done, or refused.
func (c *Cluster) list(ctx context.Context, in keyChange) error {
	n := c.node.Load()
	switch {
	case n == nil:
		return errUnsure // the server is starting
	case !n.Stale().Knows(2) && !in.Beside:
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
		select {
		case <-ctx.Done():
			return errors.Join(ctx.Err(), err)
		case <-time.After(200 * time.Millisecond):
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
	case m != nil && !m.Removed.IsZero() || store.RemovedHosts.Get(tx, in.ID) != nil:
		return denied("%s was removed from this cluster", in.ID)
	case m != nil:
		row = *m
	case in.Role != pki.RoleHost:
		return denied("%s is not a server of this cluster", in.ID)
	}
	if slices.Contains(row.Keys, in.Key) || m != nil && !tx.Knows(2) {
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
		row.CA = c.cfg.CA.Digest() // the state is a backup's, and the member has changed since
	}
	row.Keys = []string{in.Key}
	if in.Had != "" {
		row.Keys = []string{in.Had, in.Key}
	}
	return store.Memberships.Put(tx, &row)
}

// ListHost lists a host that runs beside this server, with the key of its next certificate and the
// authority that signs it.
func (c *Cluster) ListHost(ctx context.Context, host, key, authority string) error {
	return c.list(ctx, keyChange{ID: host, Role: pki.RoleHost, Key: key, CA: authority, Beside: true})
}
