package cluster

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// Overview is the cluster as `mica cluster status` shows it.
type Overview struct {
	Leader   string // empty without a leader; the other fields are then the asked server's own findings
	Term     uint64
	Commit   uint64
	Version  store.Version
	Schema   int // the schema in force, which writes use
	Known    int // the newest schema that this release supports
	Voters   int
	Answer   int // the number of voters that respond
	CanLose  int // how many responding voters can fail without losing the quorum
	Servers  []Seen
	Hosts    int
	Up       int
	Asked    string // the server that received the request
	Answered string // the server that answered it

	// APIAddress is the cluster's API address as IP:PORT, if it has one. APIHolder is the server to which it is assigned.
	APIAddress string `json:",omitempty"`
	APIHolder  string `json:",omitempty"`
	// OrphanedBuckets counts the buckets whose objects no server has.
	OrphanedBuckets int `json:",omitempty"`
}

// Needed returns the quorum: the number of voters that must respond to elect a leader.
func (o *Overview) Needed() int { return majority(max(o.Voters, 1)) }

// NewToken is the response to creating a join token. The token's text is shown only once.
type NewToken struct {
	Token   string
	ID      string
	Role    string
	Expires time.Time
}

// Removal is the response to removing a member.
type Removal struct {
	KeepsAuthority bool // the member has the CA's key on its disk
	// Loss is the data that only this member has.
	Loss []copies.Item `json:",omitempty"`
}

// Register adds the operator's handlers. All of them must run on the leader.
func (c *Cluster) Register(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+pathOverview, func(w http.ResponseWriter, r *http.Request) { writeJSON(w, c.overview()) })
	handle("GET /v1/backup", c.backup)
	c.registerAuthority(handle)
	c.registerAPIAddress(handle)
	handle("GET /v1/tokens", func(w http.ResponseWriter, r *http.Request) {
		v, err := c.node.Load().Read(r.Context())
		if err != nil {
			refuse(w, err)
			return
		}
		out := Tokens(v)
		for i, t := range out {
			shown := *t
			shown.Hash = ""
			out[i] = &shown
		}
		writeJSON(w, out)
	})
	handle("POST /v1/tokens", func(w http.ResponseWriter, r *http.Request) {
		var in TokenRequest
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(&in); err != nil {
			refuse(w, apierr.New("InvalidParameterValue", "invalid token request: %v", err))
			return
		}
		text, row, err := c.CreateToken(r.Context(), in)
		if err != nil {
			refuse(w, err)
			return
		}
		writeJSON(w, NewToken{Token: text, ID: row.ID, Role: row.Role, Expires: row.Expires})
	})
	handle("DELETE /v1/tokens/{id}", func(w http.ResponseWriter, r *http.Request) {
		done(w, c.RevokeToken(r.Context(), r.PathValue("id")))
	})
	handle("GET /v1/members/{id}/removal", func(w http.ResponseWriter, r *http.Request) {
		if store.Memberships.Get(c.node.Load().Stale(), r.PathValue("id")) == nil {
			refuse(w, noMember(r.PathValue("id")))
			return
		}
		writeJSON(w, c.removal(r.PathValue("id")))
	})
	handle("DELETE /v1/members/{id}", func(w http.ResponseWriter, r *http.Request) {
		id, query := r.PathValue("id"), r.URL.Query()
		if r.Header.Get(relayed) == id { // a server that relays its own removal must still get the response
			defer c.port.spare(id)()
		}
		out := c.removal(id)
		if query.Get("lost") != "true" && isRemovedServer(c.node.Load().Stale(), id) {
			out.Loss = nil
		}
		if err := c.Remove(r.Context(), id, RemoveOptions{Force: query.Get("force") == "true", Lost: query.Get("lost") == "true"}); err != nil {
			refuse(w, err)
			return
		}
		writeJSON(w, out)
	})
	handle("POST /v1/members/{id}/forget-key", func(w http.ResponseWriter, r *http.Request) {
		done(w, c.ForgetKey(r.Context(), r.PathValue("id")))
	})
	handle("GET /v1/members", func(w http.ResponseWriter, r *http.Request) {
		writeJSON(w, LetIn(c.node.Load().Stale(), c.cfg.CA.Digest(), c.cfg.CA.Next()))
	})
}

func (c *Cluster) removal(id string) Removal {
	v := c.node.Load().Stale()
	if isRemovedServer(v, id) {
		return Removal{KeepsAuthority: true, Loss: orphanedBuckets(v)}
	}
	m := store.Memberships.Get(v, id)
	loss := append(onlyOn(v, id), objects.UnrecoveredOn(v, id)...)
	return Removal{KeepsAuthority: m != nil && m.Role == string(pki.RoleServer), Loss: loss}
}

func done(w http.ResponseWriter, err error) {
	if err != nil {
		refuse(w, err)
		return
	}
	writeJSON(w, struct{}{})
}

func (c *Cluster) overview() Overview { return c.overviewOf(c.Members()) }

func (c *Cluster) overviewOf(servers []Seen) Overview {
	n := c.node.Load()
	s := n.Status()
	out := Overview{Leader: s.Leader.ID, Term: s.Term, Commit: s.Commit, Version: s.Version, Schema: n.Stale().Schema(), Known: store.Schema, Servers: servers, Answered: c.ID()}
	if address, holder := apiAddress(n.Stale()); address.IsValid() {
		out.APIAddress, out.APIHolder = address.String(), holder
	}
	out.OrphanedBuckets = len(orphanedBuckets(n.Stale()))
	for i, m := range out.Servers {
		out.Servers[i].OnlyBuckets = len(onlyBuckets(n.Stale(), m.ID))
		if m.Voter {
			out.Voters++
			if m.Healthy {
				out.Answer++
			}
		}
	}
	out.CanLose = max(0, out.Answer-majority(max(out.Voters, 1)))
	for h := range store.Hosts.List(n.Stale()) {
		out.Hosts++
		if h.Up {
			out.Up++
		}
	}
	return out
}
