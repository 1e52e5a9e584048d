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

// ErrRemoved says that somebody who was removed from the cluster calls, or answers.
var ErrRemoved = errors.New("was removed from the cluster")

// forgetFile says that the operator wants this host to listen to whoever has the authority's word.
const forgetFile = "forget-members"

// Forget has the host whose membership is in dir listen to a server that it knows by another key,
// or as removed. It may be called while the host's agent runs.
func Forget(dir string) error { return atomicfile.Write(filepath.Join(dir, forgetFile), nil, 0o600) }

// Accept refuses the certificates of members that this host knows to be removed, and of servers
// that it knows by another key. Servers that it has not heard of may have come while it was away.
func (u *Link) Accept(who pki.Identity) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	if os.Remove(filepath.Join(u.dir, forgetFile)) == nil {
		u.cluster.Keys, u.cluster.Removed = nil, nil // until a server says who they are now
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

// Found keeps who the servers are now, and who was removed.
func (u *Link) Found(in *agentpb.Servers) {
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
	if len(in.Removed) > 0 { // a server that only says who leads does not name them
		now.Removed = in.Removed
	}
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
	u.follow(in.Authorities)
}

// follow has this host trust the authorities that the cluster does.
func (u *Link) follow(authorities []string) {
	switch len(authorities) {
	case 0:
	case 1:
		if err := u.member.Drop(authorities[0]); err != nil {
			u.log.Warn("cannot remove the old CA", "err", err)
		}
	default:
		select {
		case u.next <- authorities[len(authorities)-1]:
		default: // it has not looked at the last one yet, which is this one as a rule
		}
	}
}

// adopt gets a certificate by the next authority whenever there is one, and says so.
func (u *Link) adopt(ctx context.Context) {
	var next, said string
	for {
		var again <-chan time.Time
		if next != said {
			if err := u.adoptOnce(ctx, next); err != nil {
				u.log.Warn("cannot get a certificate from the cluster's new CA yet", "err", err)
				again = time.After(5 * time.Second)
			} else {
				said = next
				u.log.Info("received a certificate from the cluster's new CA", "authority", next)
			}
		}
		select {
		case <-ctx.Done():
			return
		case next = <-u.next:
		case <-again:
		}
	}
}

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
	return u.ask(ctx, u.client, join.PathAdopted, struct{}{}, &struct{}{})
}

// Knows reports whether a token's authority is this cluster's, or was.
func (u *Link) Knows(authority string) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return slices.Contains(u.member.Authorities(), authority) || slices.Contains(u.cluster.Former, authority)
}
