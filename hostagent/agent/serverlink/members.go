package serverlink

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/proto/agentpb"
)

// ErrRemoved means that the other end of a connection is a member (a server or a host) that was removed from the
// cluster.
var ErrRemoved = errors.New("was removed from the cluster")

// forgetFile is a marker file that ForgetMembers writes. When Accept finds it, the host forgets which servers it
// rejects.
const forgetFile = "forget-members"

// ForgetMembers makes a host discard the server keys and the removed members that it remembers, so that it accepts a server
// that it would otherwise reject. dir is the folder of the host's Link. ForgetMembers may be called while the host's agent
// runs.
func ForgetMembers(dir string) error {
	return atomicfile.Write(filepath.Join(dir, forgetFile), nil, 0o600)
}

// Accept checks the identity in a server's certificate during a TLS handshake. It returns an error for a server that
// this host knows to be removed, and for a known server that presents an unexpected key. It accepts unknown servers,
// because they may have joined while this host was disconnected.
func (u *Link) Accept(who pki.Identity) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	if os.Remove(filepath.Join(u.dir, forgetFile)) == nil {
		u.cluster.Keys, u.cluster.Removed = nil, nil // the next list from a server fills them in again
	}

	if slices.Contains(u.cluster.Removed, who.ID) {
		return fmt.Errorf("%v %w", who, ErrRemoved)
	}
	if keys := u.cluster.Keys[who.ID]; len(keys) > 0 && !slices.Contains(keys, who.Key) {
		return fmt.Errorf("%v presented a different key than this host expects. "+
			"If it lost its pki directory and no other server is available, run `mica host follow` on this host", who)
	}
	return nil
}

// UpdateServers saves the current servers and the removed members, as a server has sent them. If the cluster is
// replacing its CA (a rotation), UpdateServers also makes this host switch to the new CA.
func (u *Link) UpdateServers(in *agentpb.Servers) {
	if len(in.Servers) == 0 {
		return
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	now := u.cluster
	now.Addresses, now.Keys = nil, map[string][]string{}
	for _, s := range in.Servers {
		now.Addresses = append(now.Addresses, s.Address)
		if len(s.Keys) > 0 {
			now.Keys[s.Id] = s.Keys
		}
	}
	if len(in.Removed) > 0 { // a redirect to the leader does not list the removed members
		now.Removed = in.Removed
	}

	// When a CA rotation ends, remember the old CA for KnowsCA.
	if n := len(in.Authorities); n == 1 && in.Authorities[0] != u.member.Digest() && u.member.Adopted(in.Authorities[0]) {
		now.Former = append(slices.Clone(now.Former), u.member.Digest())
	}

	if !reflect.DeepEqual(now, u.cluster) {
		u.cluster = now
		if err := u.save(); err != nil {
			u.log.Warn("cannot save the list of servers", "err", err)
			return
		}
	}

	u.dropHint()
	u.followCAs(in.Authorities)
}

// followCAs makes this host trust the same CAs as the cluster, given their digests. With one CA, the host drops any
// other. With several, a rotation is in progress, and the host needs a certificate from the last CA in the list.
func (u *Link) followCAs(authorities []string) {
	switch len(authorities) {
	case 0:
	case 1:
		if err := u.member.Drop(authorities[0]); err != nil {
			u.log.Warn("cannot remove the old CA", "err", err)
		}
	default:
		select {
		case u.nextCA <- authorities[len(authorities)-1]:
		default: // the channel is full, usually with the same CA
		}
	}
}

// adoptNewCAs calls adoptOnce for each new CA of the cluster, and retries after a failure, until ctx ends.
func (u *Link) adoptNewCAs(ctx context.Context) {
	var next, confirmed string
	for {
		var again <-chan time.Time
		if next != confirmed {
			if err := u.adoptOnce(ctx, next); err != nil {
				u.log.Warn("cannot get a certificate from the cluster's new CA yet", "err", err)
				again = time.After(5 * time.Second)
			} else {
				confirmed = next
				u.log.Info("received a certificate from the cluster's new CA", "authority", next)
			}
		}
		select {
		case <-ctx.Done():
			return
		case next = <-u.nextCA:
		case <-again:
		}
	}
}

// adoptOnce gets a certificate from the CA with the digest next, unless this host already has one, and tells the
// servers that the host is ready for that CA.
func (u *Link) adoptOnce(ctx context.Context, next string) error {
	if !u.member.Adopted(next) {
		err := u.member.Adopt(func(request []byte) (leaf, authority []byte, err error) {
			out, err := u.renew(ctx, join.Renewal{DER: request, Authority: next})
			return out.DER, out.Root, err
		})
		if err != nil {
			return err
		}
	}
	return u.post(ctx, u.client, join.PathAdopted, struct{}{}, &struct{}{})
}

// KnowsCA reports whether a digest, as found in a join token, identifies a current or former CA of this cluster.
func (u *Link) KnowsCA(authority string) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return slices.Contains(u.member.Authorities(), authority) || slices.Contains(u.cluster.Former, authority)
}
