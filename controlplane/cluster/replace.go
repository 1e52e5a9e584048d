package cluster

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/net/redirect"
)

const pathReplace = "/v1/peer/replace"

// replacement asks the leader to replace a server whose log is lost with a new server. The old server must never vote
// again: it may have acknowledged entries that it has now lost, and could help to elect a leader that lacks them.
type replacement struct {
	Old string
	New model.Server
	Key string // the key of the new server's certificate
}

// Comeback lets a server that has lost its log rejoin the cluster as a new member.
type Comeback struct {
	Old     *pki.Member
	CA      *pki.Authority
	PKIDir  string
	Address string // the address of the cluster port
	Name    string
	Version string
	Others  []string // addresses of other servers
	Life    time.Duration
	Log     *slog.Logger
}

// comebackLimit is how long the other servers are asked. After that, the server exits, and its supervisor restarts it.
const comebackLimit = 2 * time.Minute

// Run asks the leader to replace the old member with a new member, and returns the new member. When Run succeeds, the
// old member is no longer a voter, so this server's vote cannot be counted as the old member's. Run can be repeated
// after a crash, and then uses the same new member.
func (b *Comeback) Run(ctx context.Context) (*pki.Member, error) {
	dir := filepath.Join(b.PKIDir, "next")
	next, err := pki.OpenMember(dir)
	if err == nil && next == nil {
		next, err = pki.Join(dir, func(csr []byte) (leaf, root []byte, err error) {
			leaf, err = b.CA.Sign(csr, pki.Identity{Role: pki.RoleServer, ID: ids.New(ids.Server)}, b.Life)
			block, _ := pem.Decode(b.CA.PEM())
			return leaf, block.Bytes, err
		})
	}
	if err != nil {
		return nil, err
	}
	in := replacement{Old: b.Old.Identity().ID, New: model.Server{ID: next.Identity().ID, Name: b.Name, Address: b.Address, Version: b.Version}, Key: next.Identity().Key}
	b.Log.Warn("this server lost its log; it is rejoining as a new member and will copy the log "+
		"from the other servers", "was", in.Old, "server_id", in.New.ID, "others", b.Others)
	if err := b.ask(ctx, next, in); err != nil {
		return nil, fmt.Errorf("rejoin as a new member: %w", err)
	}
	if err := os.Rename(filepath.Join(dir, "member.pem"), filepath.Join(b.PKIDir, "member.pem")); err != nil {
		return nil, err
	}
	return pki.OpenMember(b.PKIDir)
}

func (b *Comeback) ask(ctx context.Context, next *pki.Member, in replacement) error {
	as := func(m *pki.Member) *http.Client {
		return &http.Client{CheckRedirect: redirect.KeepHTTPS, Timeout: 30 * time.Second, Transport: &http.Transport{
			TLSClientConfig: m.ClientConfig(join.ProtoHTTP, func(pki.Identity) error { return nil }), DisableKeepAlives: true,
		}}
	}
	for limit := time.Now().Add(comebackLimit); ; {
		var failed error
		for _, address := range b.Others {
			if address == b.Address {
				continue
			}
			// First authenticate as the old member, which the other servers know. Fall back to the new member, which is
			// needed if the old member was replaced and the response was lost, and before an upgrade is finished.
			err := join.Post(ctx, as(b.Old), address, pathReplace, in, &struct{}{})
			if no, refused := errors.AsType[*join.Refusal](err); pki.Refused(err) || (refused && no.Status == http.StatusForbidden) {
				err = join.Post(ctx, as(next), address, pathReplace, in, &struct{}{})
			}
			if err == nil {
				return nil
			}
			no, refused := errors.AsType[*join.Refusal](err)
			if refused && no.Status == http.StatusForbidden {
				return err // a retry would be refused too
			}
			if refused && no.Status == http.StatusNotFound {
				err = fmt.Errorf("that server's version does not support rejoining; upgrade it, or run `mica cluster remove %s` there, "+
					"and start this server with --join and a new token", in.Old)
			}
			failed = errors.Join(failed, fmt.Errorf("%s: %w", address, err))
		}
		if failed == nil {
			return errors.New("no other server is known")
		}
		if time.Now().After(limit) {
			return failed
		}
		b.Log.Warn("no server has accepted this server yet; retrying", "err", failed)
		if !backoff.Sleep(ctx, time.Second) {
			return failed
		}
	}
}

// replaced handles a request to replace a server that lost its log with a new server.
func (c *Cluster) replaced(w http.ResponseWriter, r *http.Request) {
	var in replacement
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&in); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if who := callerOf(r).ID; r.Header.Get(relayed) == "" && who != in.New.ID && who != in.Old {
		http.Error(w, "a server can make this request only for itself", http.StatusForbidden)
		return
	}
	if err := c.replace(r.Context(), in); err != nil {
		c.cfg.Log.Warn("cannot replace a server that lost its log", "was", in.Old, "server_id", in.New.ID, "err", err)
		refuse(w, err)
		return
	}
	c.cfg.Log.Info("a server that lost its log has rejoined as a new member", "was", in.Old, "server_id", in.New.ID)
	writeJSON(w, struct{}{})
}

func (c *Cluster) replace(ctx context.Context, in replacement) error {
	n := c.node.Load()
	if store.Servers.Get(n.Stale(), in.New.ID) == nil {
		if in.Old == c.ID() {
			return apierr.New("ServerInUse", "%s is the leader of this cluster, so it has not lost its log", in.Old)
		}
		seen := c.probedView(ctx, n)
		for _, s := range seen {
			if s.ID == in.Old && s.Healthy {
				return apierr.New("ServerInUse", "%s is still responding, so it is running elsewhere or stopped only a moment ago", in.Old)
			}
		}
		if why := unsafe(seen, in.Old); why != "" {
			return apierr.New("QuorumAtRisk", "%s cannot be replaced now: %s", in.Old, why)
		}
	}
	err := n.Update(ctx, store.Meta{Action: "ReplaceServer", Actor: in.New.ID}, func(tx *store.Tx) error { return c.enterInPlace(tx, in) })
	if err != nil {
		return err
	}
	// Remove the old server before responding. Until then, the new server's vote would count as the old server's.
	return n.RemoveServer(in.Old)
}

func (c *Cluster) enterInPlace(tx *store.Tx, in replacement) error {
	if store.Servers.Get(tx, in.New.ID) != nil {
		return nil // a retry after a lost response
	}
	old := store.Memberships.Get(tx, in.Old)
	if old == nil || old.Role != string(pki.RoleServer) {
		return denied("%s is not a server of this cluster; check the addresses in --join", in.Old)
	}
	if !old.Removed.IsZero() || store.Memberships.Get(tx, in.New.ID) != nil {
		return denied("%s was removed from this cluster. %s", in.Old, RejoinAdvice)
	}
	if err := ShutOut(tx, in.Old); err != nil {
		return err
	}
	m := &model.Membership{ID: in.New.ID, Role: string(pki.RoleServer), CA: c.cfg.CA.Digest(), Joined: tx.Now()}
	if in.Key != "" {
		m.Keys = []string{in.Key}
	}
	if err := store.Memberships.Put(tx, m); err != nil {
		return err
	}
	return putServer(tx, in.New)
}
