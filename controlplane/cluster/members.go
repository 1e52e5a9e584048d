package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

const pathAnnounce = "/v1/peer/announce"

// reconcileEvery is how often the leader reconciles the cluster's servers.
const reconcileEvery = 500 * time.Millisecond

// PeerStatus is the status that a server reports about itself.
type PeerStatus struct {
	consensus.Status
	Build  string // its release version
	Schema int
	Since  time.Time // since when releases that support Schema have used its data directory
	Clock  time.Time // its wall clock; zero if the server does not report it
	// SealKeys are the IDs of the keys in its key file.
	SealKeys []string `json:",omitempty"`
	// APIAddress is nil if it knows of no API address.
	APIAddress *addressReport `json:",omitempty"`

	ahead time.Duration // how far its clock is ahead of this server's
}

func (c *Cluster) status() PeerStatus {
	return PeerStatus{
		Status: c.node.Load().Status(), Build: c.cfg.Version, Schema: store.Schema, Since: c.cfg.Since, Clock: c.cfg.Now(),
		SealKeys: c.cfg.SealKeys.Names(), APIAddress: c.holder.status.Load(),
	}
}

// health has the results of the leader's status requests to the other servers.
type health struct {
	mu    sync.Mutex
	peers map[string]*heard
}

type heard struct {
	at     time.Time // the time of the last response, or of the first request if there was none
	ok     bool
	err    string
	status PeerStatus
}

// Loop returns the leader's loop that adds, promotes and removes servers.
func (c *Cluster) Loop() reconcile.Loop {
	var round int
	l := reconcile.Every("membership", reconcileEvery, reconcileEvery, func(ctx context.Context) error {
		if err := c.tendMembers(ctx, round); err != nil {
			return err // the round is repeated
		}
		defer func() { round++ }()
		return c.reconcileOnce(ctx, round)
	})

	l.Begin = func() {
		c.health.mu.Lock()
		defer c.health.mu.Unlock()
		round, c.health.peers = 0, map[string]*heard{} // those of an earlier term are out of date
	}
	return l
}

// tendMembers writes this server's row and deletes old tokens, in the first round of a term and rarely after that.
func (c *Cluster) tendMembers(ctx context.Context, round int) error {
	if round%1000 != 0 {
		return nil
	}

	alone := filepath.Join(c.cfg.DataDir, aloneFile)
	_, marked := os.Stat(alone)
	err := c.node.Load().Update(ctx, store.Meta{Action: "TendMembers", Actor: c.ID()}, func(tx *store.Tx) error {
		if marked == nil {
			if err := c.shutOutOthers(tx); err != nil {
				return err
			}
		}
		return errors.Join(c.writeSelf(tx), c.forgetOld(tx))
	})
	if err == nil && marked == nil {
		err = os.Remove(alone)
	}
	return err
}

func (c *Cluster) reconcileOnce(ctx context.Context, round int) error {
	if err := c.reconcileAuthority(ctx); err != nil {
		return err
	}
	n := c.node.Load()
	if err := c.writeLocalFacts(ctx, n); err != nil {
		return err
	}
	c.probe(ctx, n, &c.health)
	if round%600 == 0 { // five minutes
		c.warnOfClocks(c.view(n))
	}
	if err := c.assignAddress(ctx, n); err != nil {
		return err
	}

	p := Decide(c.view(n), c.cfg.RemoveDeadAfter, time.Now())
	if p.Do == "" {
		return c.handOver(n)
	}
	c.cfg.Log.Info("changing cluster membership", "step", p.Do, "server", p.ID, "why", p.Why)
	switch p.Do {
	case stepAdd:
		return n.AddServer(consensus.Server{ID: p.ID, Address: p.Address})
	case stepPromote:
		return n.AddServer(consensus.Server{ID: p.ID, Address: p.Address, Voter: true})
	case stepDrop:
		return n.RemoveServer(p.ID)
	case stepShutOut:
		return c.shutOut(ctx, p.ID, c.ID())
	}
	return fmt.Errorf("cluster: unknown step %q", p.Do)
}

// writeSelf writes this server's own membership and server rows.
func (c *Cluster) writeSelf(tx *store.Tx) error {
	self := c.cfg.Member.Identity()
	row := model.Membership{ID: c.ID(), Role: string(pki.RoleServer), CA: c.cfg.CA.Digest(), Joined: tx.Now()}
	m := store.Memberships.Get(tx, c.ID())
	if m != nil {
		row = *m
	}
	if m == nil || (tx.Knows(schema.MemberKeys) && !slices.Contains(m.Keys, self.Key)) { // it may have created a new key
		row.Keys = []string{self.Key}
		if err := store.Memberships.Put(tx, &row); err != nil {
			return err
		}
	}
	return putServer(tx, c.withLocalFacts(tx, c.self()))
}

func (c *Cluster) self() model.Server {
	return model.Server{ID: c.ID(), Name: c.cfg.Name, Address: c.port.Address(), Version: c.cfg.Version}
}

// announce reports this server's row to the leader whenever the state has different values.
func (c *Cluster) announce(ctx context.Context) {
	n := c.node.Load()
	for {
		changed := n.Changed()
		row := store.Servers.Get(n.Stale(), c.ID())
		self := c.withLocalFacts(n.Stale(), c.self())
		if row != nil {
			self.Joined = row.Joined
		}
		if n.LeaderServer().ID == "" {
			c.outcast(ctx, n)
			c.announceAddress(ctx, n)
		}
		var pause <-chan time.Time
		if !n.Leader() && row != nil && !row.Equal(self) {
			if leader := n.LeaderServer(); leader.ID != "" && leader.ID != c.ID() {
				if err := join.Post(ctx, c.client, leader.Address, pathAnnounce, self, &struct{}{}); err != nil && ctx.Err() == nil {
					c.cfg.Log.Warn("cannot report this server's address to the leader", "err", err)
				}
			}
			pause = time.After(time.Second)
			changed = nil
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-pause:
		case <-time.After(5 * time.Second):
		}
	}
}

// announceAddress tells the other servers that this server has a new address. Until then, the leader cannot reach this
// server, so this server knows of no leader.
func (c *Cluster) announceAddress(ctx context.Context, n *consensus.Node) {
	self := c.self()
	if known, _ := c.Resolve(self.ID); known == self.Address {
		return
	}
	for _, address := range c.others(n) {
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		err := join.Post(ctx, c.client, address, pathAnnounce+"?only=address", self, &struct{}{})
		cancel()
		if err == nil {
			return
		}
	}
}

// outcast logs an error if the other servers refuse this server, which would otherwise wait for them forever.
func (c *Cluster) outcast(ctx context.Context, n *consensus.Node) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	for id, address := range c.others(n) {
		if _, err := c.askStatus(ctx, address); pki.Refused(err) {
			c.cfg.Log.Error(Outcast(c.ID()), "asked", id)
			return
		}
	}
}

// Outcast returns the explanation and the advice for a server whose certificate the other servers refuse.
func Outcast(id string) string {
	return "this server was removed from the cluster, and the other servers reject its certificate. " + RejoinAdvice +
		". If it only lost its pki directory and created a new key, run `mica cluster forget-key " + id + "` on another server"
}

// others returns the addresses of the other servers, by ID. It also uses Raft's configuration, because the state may
// lack the servers: a server that starts without a leader does not know how much of its log is committed.
func (c *Cluster) others(n *consensus.Node) map[string]string {
	out := map[string]string{}
	for _, s := range n.Status().Servers {
		out[s.ID] = s.Address
	}
	for s := range store.Servers.List(n.Stale()) {
		address, _ := c.Resolve(s.ID)
		out[s.ID] = cmp.Or(address, s.Address)
	}
	delete(out, c.ID())
	return out
}

// announced handles an announcement from another server, and updates that server's row.
func (c *Cluster) announced(w http.ResponseWriter, r *http.Request) {
	var s model.Server
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&s); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if r.Header.Get(relayed) == "" && s.ID != callerOf(r).ID {
		http.Error(w, "a server can make this request only for itself", http.StatusForbidden)
		return
	}
	err := c.node.Load().Update(r.Context(), store.Meta{Action: "AnnounceServer", Actor: s.ID}, func(tx *store.Tx) error {
		row := store.Servers.Get(tx, s.ID)
		if row == nil {
			return denied("%s is not a server of this cluster", s.ID)
		}
		if r.URL.Query().Get("only") == "address" {
			moved := *row
			moved.Address = s.Address
			return putServer(tx, moved)
		}
		return putServer(tx, s)
	})
	if err != nil {
		refuse(w, err)
		return
	}
	writeJSON(w, struct{}{})
}

// probe requests the status of all other servers concurrently, and records the results in h.
func (c *Cluster) probe(ctx context.Context, n *consensus.Node, h *health) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var wg sync.WaitGroup
	for id, address := range c.others(n) {
		wg.Go(func() {
			began := c.cfg.Now()
			status, err := c.askStatus(ctx, address)
			if !status.Clock.IsZero() {
				status.ahead = status.Clock.Sub(began.Add(c.cfg.Now().Sub(began) / 2))
			}
			if err == nil && status.ID != id {
				err = fmt.Errorf("a different server, %s, responds at %s", status.ID, address)
			}
			h.heard(id, status, err)
		})
	}
	wg.Wait()
}

func (h *health) heard(id string, status PeerStatus, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.peers[id]
	if p == nil {
		if h.peers == nil {
			h.peers = map[string]*heard{}
		}
		p = &heard{at: time.Now()}
		h.peers[id] = p
	}
	if p.ok = err == nil; !p.ok {
		p.err = err.Error()
		return
	}
	p.at, p.err, p.status = time.Now(), "", status
}

func (c *Cluster) askStatus(ctx context.Context, address string) (out PeerStatus, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+pathStatus, nil)
	if err != nil {
		return out, err
	}
	resp, err := c.client.Do(req)
	if err != nil {
		return out, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return out, errors.New(resp.Status)
	}
	return out, json.NewDecoder(resp.Body).Decode(&out)
}

// view returns the input for Decide.
func (c *Cluster) view(n *consensus.Node) []Seen { return c.viewWith(n, &c.health) }

// probedView is like view, but probes the servers first. A server that has just become the leader has not heard from
// any of them yet. The results are kept apart from c.health, which is cleared at some point after an election.
func (c *Cluster) probedView(ctx context.Context, n *consensus.Node) []Seen {
	h := new(health)
	c.probe(ctx, n, h)
	return c.viewWith(n, h)
}

// viewWith returns the servers, with their health from h.
func (c *Cluster) viewWith(n *consensus.Node, h *health) []Seen {
	status := n.Status()
	inRaft := map[string]consensus.Server{}
	for _, s := range status.Servers {
		inRaft[s.ID] = s
	}
	seen := map[string]*Seen{}
	for s := range store.Servers.List(n.Stale()) {
		seen[s.ID] = &Seen{ID: s.ID, Name: s.Name, Address: s.Address, Version: s.Version, Witness: s.Witness, Wanted: true, NextAddress: s.NextAddress}
	}
	for id, s := range inRaft {
		if seen[id] == nil {
			seen[id] = &Seen{ID: id, Address: s.Address}
		}
		seen[id].InRaft, seen[id].Voter = true, s.Voter
	}
	address := APIAddress(n.Stale())
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, s := range seen {
		if m := store.Memberships.Get(n.Stale(), id); m != nil {
			s.Removed = !m.Removed.IsZero()
		}
		switch p := h.peers[id]; {
		case id == c.ID():
			s.Healthy, s.Leader, s.Heard, s.Last, s.Schema, s.Since = true, n.Leader(), time.Now(), status.Last, store.Schema, c.cfg.Since
			s.SealKeys, s.APIAddress = c.cfg.SealKeys.Names(), c.holder.status.Load().about(address)
		case p != nil:
			s.Healthy, s.Heard, s.Err, s.Last, s.Schema, s.Since = p.ok, p.at, p.err, p.status.Last, p.status.Schema, p.status.Since
			s.Clock, s.mute = p.status.ahead, p.status.Clock.IsZero()
			s.SealKeys, s.APIAddress = p.status.SealKeys, p.status.APIAddress.about(address)
		}
		s.Healthy = s.Healthy && !s.Removed // a removed server is refused, so its earlier responses do not count
		s.CaughtUp = s.Last+catchUp >= status.Commit
		if !s.Healthy {
			s.Clock, s.APIAddress, s.OnlyBuckets = 0, AddressStatus{}, len(onlyBuckets(n.Stale(), id))
		}
	}
	out := make([]Seen, 0, len(seen))
	for _, s := range seen {
		out = append(out, *s)
	}
	slices.SortFunc(out, func(a, b Seen) int { return cmp.Compare(a.ID, b.ID) })
	compareClocks(out)
	return out
}

// Members returns the servers as the leader sees them.
func (c *Cluster) Members() []Seen { return c.view(c.node.Load()) }

// RemoveOptions override the checks of Remove.
type RemoveOptions struct {
	Force bool // remove the server even if the quorum needs it
	Lost  bool // remove the server even if it has the only copy of buckets or images
}

// Remove removes a server or a host from the cluster. Its certificate is refused from now on, and a server also leaves
// Raft's configuration. For a server that a recovery has already removed, Lost gives up the buckets that no server has.
func (c *Cluster) Remove(ctx context.Context, id string, allow RemoveOptions) error {
	n := c.node.Load()
	if allow.Lost && isRemovedServer(n.Stale(), id) {
		return c.giveUpOrphans(ctx)
	}
	if err := checkLeavesServer(c.view(n), id); err != nil {
		return err
	}
	switch only := onlyBuckets(n.Stale(), id); {
	case len(only) == 0 || allow.Lost:
	case !n.Stale().Knows(schema.Copies):
		return apierr.New("DependencyViolation", "%s stays: it may have the only copy of S3 buckets, which is not recorded until the upgrade "+
			"is finished. Check its directory of buckets, and add --lost", id)
	default:
		return apierr.New("DependencyViolation", "%s stays: it has the only current copy of S3 buckets, such as %s. Move them "+
			"with `mica bucket move`, or add --lost to give them up; --dry-run lists them", id, only[0])
	}
	if kept := objects.UnrecoveredOn(n.Stale(), id); len(kept) > 0 && !allow.Lost {
		return apierr.New("DependencyViolation", "%s stays: it may have the only copy of the last writes to the bucket %s. Run "+
			"`mica bucket recover %[2]s` while it is up, or add --lost", id, kept[0].ID)
	}
	if image := c.awaitImageCopies(ctx, id, allow.Lost); image != "" {
		return apierr.New("DependencyViolation", "%s stays: no other server has fetched the image %s yet. Try again later, "+
			"or add --lost to give it up", id, image)
	}
	if id == c.ID() {
		if err := c.TransferLeadership(); err != nil {
			return apierr.New("ServerInUse", "%s is the leader and cannot transfer leadership: %v", id, err)
		}
		return store.ErrNotLeader // the request is retried on the next leader
	}
	if m := store.Memberships.Get(n.Stale(), id); m == nil {
		return noMember(id)
	} else if !m.Removed.IsZero() {
		return nil
	}
	if !allow.Force {
		if why := unsafe(c.probedView(ctx, n), id); why != "" {
			return apierr.New("QuorumAtRisk", "%s stays: %s", id, why)
		}
	}
	return c.shutOut(ctx, id, "operator")
}

func noMember(id string) error {
	return apierr.WithStatus(http.StatusNotFound, "InvalidMember.NotFound", "%q is not a server or host of this cluster", id)
}

// ForgetKey clears the recorded keys of a member that lost its key. The next key that the member presents is accepted.
func (c *Cluster) ForgetKey(ctx context.Context, id string) error {
	return c.node.Load().Update(ctx, store.Meta{Action: "ForgetKey", Actor: "operator"}, func(tx *store.Tx) error {
		m := store.Memberships.Get(tx, id)
		if m == nil || !m.Removed.IsZero() {
			return apierr.WithStatus(http.StatusNotFound, "InvalidMember.NotFound", "%q is not a member of this cluster; "+
				"`mica cluster members` lists the members", id)
		}
		row := *m
		row.Keys = nil
		return store.Memberships.Put(tx, &row)
	})
}

func (c *Cluster) shutOut(ctx context.Context, id, actor string) error {
	return c.node.Load().Update(ctx, store.Meta{Action: "RemoveMember", Actor: actor}, func(tx *store.Tx) error {
		if err := giveUp(tx, copies.Without(tx, copies.Machine{Server: id})); err != nil {
			return err
		}
		return ShutOut(tx, id)
	})
}

// ShutOut marks a member as removed, so that it is refused from now on. It does not touch a host's guests, so the
// caller must deal with them first.
func ShutOut(tx *store.Tx, id string) error {
	if m := store.Memberships.Get(tx, id); m != nil && m.Removed.IsZero() {
		row := *m
		row.Removed = tx.Now()
		if err := store.Memberships.Put(tx, &row); err != nil {
			return err
		}
	}
	if store.Servers.Get(tx, id) != nil {
		return store.Servers.Delete(tx, id)
	}
	return nil
}
