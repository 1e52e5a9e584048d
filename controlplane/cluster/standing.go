package cluster

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// RejoinAdvice explains how to rejoin a machine whose server or host was removed.
const RejoinAdvice = "To rejoin with its disks and buckets, run `mica token create --role server` on a server of the cluster, " +
	"and then `mica init --start --join https://SERVER:7443 --token TOKEN --server` here (--witness for a witness). " +
	"Without the service, add that --join and --token to the command that starts Mica"

// inquiryLimit is how long a server waits to learn whether it was removed. Guests may be waiting for its host.
const inquiryLimit = 2 * time.Second

// tellStanding answers a join.Inquiry.
func (c *Cluster) tellStanding(w http.ResponseWriter, r *http.Request) {
	var in join.Inquiry
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(&in); err != nil {
		http.Error(w, "invalid inquiry: "+err.Error(), http.StatusBadRequest)
		return
	}
	writeJSON(w, standingOf(c.node.Load().Stale(), in))
}

func standingOf(r store.Reader, in join.Inquiry) join.Standing {
	m := store.Memberships.Get(r, in.ID)
	if in.Key != "" && (m == nil || !slices.Contains(m.Keys, in.Key)) {
		return join.Standing{}
	}

	removed := removalOf(r, in.ID)
	if removed.IsZero() {
		return join.Standing{}
	}
	return join.Standing{Removed: true, Invited: tokenSince(r, pki.Token{ID: in.Token, Secret: in.Secret}, removed) != nil}
}

// removalOf returns the time at which a member was removed, or zero.
func removalOf(r store.Reader, id string) time.Time {
	if m := store.Memberships.Get(r, id); m != nil && !m.Removed.IsZero() {
		return m.Removed
	}
	if h := store.RemovedHosts.Get(r, id); h != nil {
		return h.Removed
	}
	return time.Time{}
}

// tokenSince returns the row of a token that was created after a time, or nil. A machine keeps the token with which it first joined
// in its settings, and that token must not undo a removal.
func tokenSince(r store.Reader, t pki.Token, since time.Time) *model.JoinToken {
	row := store.JoinTokens.Get(r, t.ID)
	if row == nil || subtle.ConstantTimeCompare([]byte(row.Hash), []byte(t.Hash())) != 1 || row.Created.Before(since) {
		return nil
	}
	return row
}

// HostStanding says whether a host beside this server was removed, and whether a token lets it return as a new host.
func (c *Cluster) HostStanding(host string, t pki.Token) join.Standing {
	v := c.node.Load().Stale()
	removed := removalOf(v, host)
	if removed.IsZero() {
		return join.Standing{}
	}

	// A host that was only locked out still has its name.
	row := tokenSince(v, t, removed)
	if row == nil || store.Hosts.Get(v, host) != nil {
		return join.Standing{Removed: true}
	}
	usable := row.Shut(c.cfg.Now()) == "" && !row.Spent()
	return join.Standing{Removed: true, Invited: usable || row.UsedBy == c.ID()}
}

// WasRemoved reports whether this running server was removed. It asks the other servers only if they seem to refuse it.
func (c *Cluster) WasRemoved(ctx context.Context) bool {
	n := c.node.Load()
	if !removalOf(n.Stale(), c.ID()).IsZero() {
		return true
	}

	// The only voter of two servers goes on leading after the other one has recovered without it.
	refuses := func(s Seen) bool { return pki.Refused(errors.New(s.Err)) }
	if n.LeaderServer().ID != "" && !(n.Leader() && slices.ContainsFunc(c.Members(), refuses)) {
		return false
	}
	return askIfRemoved(ctx, c.roster(), c.cfg.Member)
}

// WasRemoved asks the servers that a data directory lists whether its stopped server was removed.
func WasRemoved(ctx context.Context, dataDir string, self *pki.Member) (bool, error) {
	mark, err := readMark(dataDir)
	if err != nil || (mark != nil && mark.Removed) {
		return err == nil, err
	}

	roster, err := readRoster(dataDir)
	if err != nil || !askIfRemoved(ctx, roster, self) {
		return false, err
	}
	return true, MarkRemoved(dataDir)
}

// askIfRemoved believes only the servers of a roster, because every removed server can sign certificates too.
func askIfRemoved(ctx context.Context, roster *join.Roster, self *pki.Member) bool {
	ctx, cancel := context.WithTimeout(ctx, inquiryLimit)
	defer cancel()
	isListed := func(who pki.Identity) error {
		if judgeServer(roster, who) == unknown {
			return errUnlisted
		}
		return nil
	}

	id := self.Identity().ID
	// No response does not mean that it was removed.
	standing, _ := join.Inquire(ctx, addressesIn(roster, id), self.Digest(), isListed, join.Inquiry{ID: id})
	return standing.Removed
}

// addressesIn returns the addresses of a roster's servers, except one. The roster may be nil.
func addressesIn(roster *join.Roster, except string) (addresses []string) {
	if roster == nil {
		return nil
	}
	for _, s := range roster.Servers {
		if s.ID != except {
			addresses = append(addresses, s.Address)
		}
	}
	return addresses
}

// OtherServers returns the addresses of the other servers that a data directory lists.
func OtherServers(dataDir, self string) ([]string, error) {
	roster, err := readRoster(dataDir)
	return addressesIn(roster, self), err
}

// MarkRemoved records that the stopped server of a data directory was removed. A recovery or a restore clears that.
func MarkRemoved(dataDir string) error {
	mark, err := readMark(dataDir)
	if err != nil || mark == nil { // without a mark, the next start asks again
		return err
	}
	mark.Removed = true
	return WriteMark(dataDir, mark)
}

// IsMarkedRemoved reports whether MarkRemoved was called for a data directory that can be read.
func IsMarkedRemoved(dataDir string) bool {
	mark, err := readMark(dataDir)
	return err == nil && mark != nil && mark.Removed
}

// MemberFiles are the files in a data directory that belong to one membership of its server, besides its log and its keys.
var MemberFiles = []string{markFile, rosterFile}

// ForgetAlone undoes MarkAlone. A new member with that marker would remove the other servers when it first leads.
func ForgetAlone(dataDir string) error { return os.RemoveAll(filepath.Join(dataDir, aloneFile)) }
