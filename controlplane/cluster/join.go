package cluster

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"encoding/pem"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

func refuse(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		operator.Refuse(w, e.Status, &operator.Error{Code: e.Code, Message: e.Message})
		return
	}
	if no, ok := errors.AsType[*join.Refusal](err); ok { // relayed from the leader
		operator.Refuse(w, no.Status, errors.New(no.Message))
		return
	}
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, store.ErrNotLeader) || errors.Is(err, store.ErrUnknownOutcome) {
		status = http.StatusServiceUnavailable
	}
	operator.Refuse(w, status, err)
}

func denied(format string, args ...any) error {
	return apierr.WithStatus(http.StatusForbidden, "JoinRefused", format, args...)
}

// join handles a join request: it makes the holder of a token a member.
func (c *Cluster) join(w http.ResponseWriter, r *http.Request) {
	var in join.Request
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&in); err != nil {
		http.Error(w, "invalid join request: "+err.Error(), http.StatusBadRequest)
		return
	}
	out, err := c.admitMember(r.Context(), &in)
	if err != nil {
		c.cfg.Log.Warn("rejected a join request", "role", in.Role, "id", in.ID, "err", err)
		refuse(w, err)
		return
	}
	c.cfg.Log.Info("a member joined", "role", in.Role, "id", in.ID, "address", in.Address)
	writeJSON(w, out)
}

func (c *Cluster) admitMember(ctx context.Context, in *join.Request) (*join.Answer, error) {
	if err := checkJoin(in); err != nil {
		return nil, err
	}
	key, err := pki.RequestKey(in.CSR)
	if err != nil {
		return nil, apierr.New("JoinRefused", "%v", err)
	}
	n := c.node.Load()
	err = n.Update(ctx, store.Meta{Action: "Join", Actor: in.ID}, func(tx *store.Tx) error { return c.enter(tx, in, key) })
	if err != nil {
		return nil, err
	}
	out := &join.Answer{Authority: c.cfg.CA.PEM()}
	if out.Certificate, err = c.cfg.CA.Sign(in.CSR, pki.Identity{Role: in.Role, ID: in.ID}, c.cfg.CertificateLife); err != nil {
		return nil, err
	}
	if in.Role == pki.RoleServer {
		if out.AuthorityKey, err = c.cfg.CA.ExportKey(); err != nil {
			return nil, err
		}
		out.Roster = rosterOf(n.Stale())
	}
	for s := range store.Servers.List(n.Stale()) {
		out.Servers = append(out.Servers, join.Server{ID: s.ID, Address: s.Address})
	}
	if out.Settings, err = c.cfg.Settings(in.Role); err != nil || in.Role != pki.RoleHost {
		return out, err
	}
	out.Settings, err = withZone(out.Settings, knownZone(n.Stale(), in.ID))
	return out, err
}

// knownZone returns a host's zone, if its token set the zone or the host has registered before.
func knownZone(v store.View, host string) string {
	if m := store.Memberships.Get(v, host); m != nil && m.Fixed.Zone != "" {
		return m.Fixed.Zone
	}
	if h := store.Hosts.Get(v, host); h != nil {
		return h.Zone
	}
	return ""
}

// withZone adds a host's zone to the common settings, so that the zone need not also be configured on the host.
func withZone(settings json.RawMessage, zone string) (json.RawMessage, error) {
	if zone == "" {
		return settings, nil
	}
	all := map[string]any{}
	if err := json.Unmarshal(settings, &all); err != nil {
		return nil, err
	}
	all["host-zone"] = zone
	return json.Marshal(all)
}

func checkJoin(in *join.Request) error {
	switch {
	case in.Role == pki.RoleHost && !ids.Valid(ids.Host, in.ID), in.Role == pki.RoleServer && !ids.Valid(ids.Server, in.ID):
		return apierr.New("JoinRefused", "%q is not a valid %s ID", in.ID, in.Role)
	case in.Role != pki.RoleHost && in.Role != pki.RoleServer:
		return apierr.New("JoinRefused", "invalid role %q", in.Role)
	case in.Role == pki.RoleServer && in.Address == "":
		return apierr.New("JoinRefused", "a joining server must advertise an address")
	case in.Role == pki.RoleServer && in.Schema < store.Schema:
		return denied("this server supports schemas up to %d, but the cluster uses schema %d; "+
			"upgrade the server before it joins", in.Schema, store.Schema)
	}
	return nil
}

// enter validates the token, marks it as used, and records the member.
func (c *Cluster) enter(tx *store.Tx, in *join.Request, key string) error {
	row := store.JoinTokens.Get(tx, in.Token)
	hash := pki.Token{Secret: in.Secret}.Hash()
	if row == nil || subtle.ConstantTimeCompare([]byte(row.Hash), []byte(hash)) != 1 {
		return denied("this cluster does not recognize the token; `mica token list` shows its tokens")
	}
	t := *row
	if why := t.Shut(tx.Now()); why != "" {
		return denied("the token cannot be used: %s", why)
	}
	if t.Role != string(in.Role) {
		return denied("the token is for a %s, not for a %s", t.Role, in.Role)
	}
	if err := takeHost(tx, in, &t); err != nil {
		return err
	}
	again := t.UsedBy == in.ID && t.UsedKey == key // a retry after a lost response
	if t.Spent() && !again {
		return denied("the token was already used by %s at %s and is valid for only one %s; "+
			"create another with `mica token create`", t.UsedBy, t.Used.UTC().Format(time.RFC3339), t.Role)
	}
	m := model.Membership{ID: in.ID, Role: string(in.Role), CA: c.cfg.CA.Digest(), Joined: tx.Now(), Keys: []string{key}, Fixed: t.Fixed}
	old := store.Memberships.Get(tx, in.ID)
	if old != nil && t.Fixed == (model.Claims{}) { // a rejoining host keeps its fixed values
		m.Fixed = old.Fixed
	}
	if old != nil && !again {
		switch {
		case !old.Removed.IsZero():
			return removedForGood(in)
		case (old.CA == m.CA || old.CA == c.cfg.CA.Next()) && t.Host != in.ID:
			return denied("%s is already a member. If its certificate was lost, create a token with --host %s", in.ID, in.ID)
		}
	}
	if in.Role == pki.RoleHost {
		if err := nameIsFree(tx, in); err != nil {
			return err
		}
	}
	if in.Role == pki.RoleServer && in.Witness {
		if err := checkWitness(tx, in); err != nil {
			return err
		}
	}
	t.Used, t.UsedBy, t.UsedKey = tx.Now(), in.ID, key
	if err := errors.Join(store.JoinTokens.Put(tx, &t), store.Memberships.Put(tx, &m)); err != nil {
		return err
	}
	if in.Role == pki.RoleServer {
		return putServer(tx, model.Server{ID: in.ID, Name: in.Name, Address: in.Address, Version: in.Version, Witness: in.Witness})
	}
	return nil
}

// takeHost handles a token that is for a specific host. A new machine takes that host's ID, and a machine with a
// different ID is refused.
func takeHost(tx *store.Tx, in *join.Request, t *model.JoinToken) error {
	if t.Host == "" || t.Host == in.ID {
		return nil
	}
	if m := store.Memberships.Get(tx, t.Host); m != nil && !m.Removed.IsZero() {
		return denied("the token is for %s, which was permanently removed from this cluster. "+
			"To join this machine as a new host, create a token without --host", t.Host)
	}
	if !in.New {
		return denied("the token is only for %s, but this machine's ID is %s; see agent/host-id in its data directory", t.Host, in.ID)
	}
	// Two machines with one id would both run its guests.
	if h := store.Hosts.Get(tx, t.Host); h != nil && h.Up && in.Name != "" && h.Name != in.Name {
		return denied("the token is for %s, which is up and named %s, but this machine is named %s. "+
			"If they are the same machine, stop its other agent and wait until `mica host list` shows it as down", t.Host, h.Name, in.Name)
	}
	in.ID = t.Host
	return nil
}

// nameIsFree refuses a host that could not register because another host has its name. The token stays valid. Hosts of
// earlier releases do not send their name in a join request.
func nameIsFree(tx *store.Tx, in *join.Request) error {
	h := store.HostsByName.First(tx, in.Name)
	if in.Name == "" || h == nil || h.ID == in.ID {
		return nil
	}
	if m := store.Memberships.Get(tx, h.ID); m != nil && !m.Removed.IsZero() {
		return denied("%s was removed from this cluster but still has the name %s; run `mica host remove %s` to free the name. "+
			"The token is still valid", h.ID, h.Name, h.ID)
	}
	return denied("a host named %s already exists in this cluster: %s. If this is the same machine and it lost its agent directory, rejoin with a "+
		"token from `mica token create --role agent --host %s`. Otherwise, start the agent with a different --host-name. "+
		"The token is still valid", h.Name, h.ID, h.ID)
}

func removedForGood(in *join.Request) error {
	if in.Role == pki.RoleServer {
		return denied("%s was removed from this cluster and needs a new ID to rejoin; "+
			"delete the file server-id in its data directory and start it again", in.ID)
	}
	return denied("%s was removed from this cluster and needs a new ID to rejoin; "+
		"delete agent/host-id in its data directory and start it again", in.ID)
}

// putServer writes a server's row. It refuses an address that another server has.
func putServer(tx *store.Tx, s model.Server) error {
	for other := range store.ServersByAddress.All(tx, s.Address) {
		if other.ID != s.ID {
			return denied("%s already has the address %s; remove it first with `mica cluster remove %s`", other.ID, s.Address, other.ID)
		}
	}
	s.Joined = tx.Now()
	if old := store.Servers.Get(tx, s.ID); old != nil {
		s.Joined = old.Joined
		if old.Equal(s) {
			return nil
		}
	}
	return store.Servers.Put(tx, &s)
}

// renew signs a member's next certificate.
func (c *Cluster) renew(w http.ResponseWriter, r *http.Request) {
	var in join.Renewal
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&in); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	who := callerOf(r)
	key, err := pki.RequestKey(in.DER)
	if err == nil { // record the key before signing, because the member then presents it to all servers
		ctx, cancel := context.WithTimeout(r.Context(), patience)
		defer cancel()
		if err := c.list(ctx, keyChange{ID: who.ID, Role: who.Role, Had: who.Key, Key: key}); err != nil {
			refuse(w, err)
			return
		}
	}
	var out join.Renewal
	switch {
	case err != nil:
	case in.Authority == "" || in.Authority == c.cfg.CA.Digest():
		out.DER, err = c.cfg.CA.Sign(in.DER, *who, c.cfg.CertificateLife)
		block, _ := pem.Decode(c.cfg.CA.PEM())
		out.Root = block.Bytes
	case in.Authority == c.cfg.CA.Next():
		out.DER, out.Root, err = c.cfg.CA.SignNext(in.DER, *who, c.cfg.CertificateLife)
	default:
		http.Error(w, "this server does not have that CA yet", http.StatusServiceUnavailable)
		return
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	writeJSON(w, out)
}

// renewEnded signs a new certificate for a host whose certificate has expired, for example because the host was powered
// off or unreachable for a long time. The host has only proved that it has its key. A linearizable read must confirm
// that it is still a member, because this server may not have applied a removal yet.
func (c *Cluster) renewEnded(w http.ResponseWriter, r *http.Request) {
	who := callerOf(r)
	if who == nil || r.Method != http.MethodPost || r.URL.Path != join.PathRenew {
		http.Error(w, "an expired certificate can be used only to request its renewal", http.StatusForbidden)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), patience)
	defer cancel()
	v, err := c.node.Load().Read(ctx)
	if err != nil {
		http.Error(w, "cannot currently verify that "+who.ID+" is still a member: "+err.Error(), http.StatusServiceUnavailable)
		return
	}
	m := store.Memberships.Get(v, who.ID)
	if is := judge(v, *who); m == nil || is == gone || is == unknown {
		http.Error(w, who.ID+" is no longer a member of this cluster; to rejoin as a new host, "+
			"restart it with a new token and the same data directory", http.StatusForbidden)
		return
	}
	c.cfg.Log.Info("renewing a host's expired certificate", "host_id", who.ID)
	c.renew(w, r)
}

// TokenRequest has the parameters of a new join token.
type TokenRequest struct {
	Role string        `json:"role"` // server or host; agent means host
	TTL  time.Duration `json:"ttl"`
	Host string        `json:"host,omitempty"`
	// Reusable lets any number of servers join until the token expires.
	Reusable bool `json:"reusable,omitempty"`
	// Fixed overrides the values that the host reports.
	Fixed model.Claims `json:"fixed,omitzero"`
}

// maxTokenLife limits how long a forgotten token can be used to join the cluster.
const maxTokenLife = 30 * 24 * time.Hour

// CreateToken creates a join token. The token's text is returned only here, and is not stored.
func (c *Cluster) CreateToken(ctx context.Context, in TokenRequest) (string, *model.JoinToken, error) {
	if in.Role == "agent" {
		in.Role = string(pki.RoleHost)
	}
	if in.Role != string(pki.RoleHost) && in.Role != string(pki.RoleServer) {
		return "", nil, apierr.New("InvalidParameterValue", "invalid role %q: expected server or agent", in.Role)
	}
	if in.TTL <= 0 || in.TTL > maxTokenLife {
		return "", nil, apierr.New("InvalidParameterValue", "a token's lifetime must be positive and at most %v, not %v", maxTokenLife, in.TTL)
	}
	if in.Host != "" && (in.Role != string(pki.RoleHost) || !ids.Valid(ids.Host, in.Host)) {
		return "", nil, apierr.New("InvalidParameterValue", "invalid host %q: expected a host ID and the role agent", in.Host)
	}
	if in.Reusable && in.Role != string(pki.RoleServer) {
		return "", nil, apierr.New("InvalidParameterValue", "only server tokens can be reusable; an agent token is valid for one host")
	}
	if in.Fixed != (model.Claims{}) {
		if err := c.checkFixed(&in); err != nil {
			return "", nil, err
		}
	}
	t := pki.NewToken(c.cfg.CA.Digest())
	row := &model.JoinToken{ID: t.ID, Hash: t.Hash(), Role: in.Role, Host: in.Host, Once: !in.Reusable, Fixed: in.Fixed}
	err := c.node.Load().Update(ctx, store.Meta{Action: "CreateToken", Actor: "operator"}, func(tx *store.Tx) error {
		put := *row
		put.Created, put.Expires = tx.Now(), tx.Now().Add(in.TTL)
		row = &put
		return store.JoinTokens.Put(tx, row)
	})
	return t.String(), row, err
}

// checkFixed validates a token's fixed host values, and expands the zone to its full name.
func (c *Cluster) checkFixed(in *TokenRequest) error {
	switch {
	case in.Role != string(pki.RoleHost):
		return apierr.New("InvalidParameterValue", "zone, storage and size can be set only for the role agent")
	case in.Fixed.VCPUs < 0 || in.Fixed.MemoryMiB < 0:
		return apierr.New("InvalidParameterValue", "the number of vCPUs and the memory size must not be negative")
	case !c.node.Load().Stale().Knows(schema.FixedJoinTokens):
		return store.ErrUpgrading
	case in.Fixed.Zone == "":
		return nil
	}
	zone, err := c.cfg.Zone(in.Fixed.Zone)
	if err != nil {
		return apierr.New("InvalidParameterValue", "%v", err)
	}
	in.Fixed.Zone = zone
	return nil
}

// RevokeToken makes a token invalid. Members that have already joined with it are not affected.
func (c *Cluster) RevokeToken(ctx context.Context, id string) error {
	return c.node.Load().Update(ctx, store.Meta{Action: "RevokeToken", Actor: "operator"}, func(tx *store.Tx) error {
		row := store.JoinTokens.Get(tx, id)
		if row == nil {
			return apierr.WithStatus(http.StatusNotFound, "InvalidToken.NotFound", "token %q does not exist", id)
		}
		t := *row
		t.Revoked = true
		return store.JoinTokens.Put(tx, &t)
	})
}

// Tokens lists the stored tokens, newest first.
func Tokens(v store.Reader) []*model.JoinToken {
	out := []*model.JoinToken{}
	for t := range store.JoinTokens.List(v) {
		out = append(out, t)
	}
	slices.SortFunc(out, func(a, b *model.JoinToken) int {
		if n := b.Created.Compare(a.Created); n != 0 {
			return n
		}
		return strings.Compare(a.ID, b.ID)
	})
	return out
}

// forgetOld deletes the tokens that expired more than a week ago.
func (c *Cluster) forgetOld(tx *store.Tx) error {
	for t := range store.JoinTokens.List(tx) {
		if tx.Now().Sub(t.Expires) > 7*24*time.Hour {
			if err := store.JoinTokens.Delete(tx, t.ID); err != nil {
				return err
			}
		}
	}
	return nil
}
