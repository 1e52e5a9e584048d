package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
)

func (o *Owner) peerStatus() (s backup.PeerStatus) {
	_ = o.w.Admin(o.ctx, "GET "+adminapi.PathPeerCopies, nil, &s) // an earlier release lacks the route, and has no copies
	return s
}

// copyToPeers turns peer copies on if necessary, and waits until everything has one. No single host's loss may then cost a snapshot.
func (o *Owner) copyToPeers([]string) func() {
	return func() {
		if o.worked(o.w.Admin(o.ctx, "PUT "+adminapi.PathPeerCopies, backup.PeerSettings{Enabled: true}, nil)) {
			o.awaitPeerCopies()
			for _, s := range o.snapshots {
				s.copied = true
			}
		}
	}
}

// awaitPeerCopies waits until the copies have everything that was written so far, and the copy of the state knows them.
func (o *Owner) awaitPeerCopies() (s backup.PeerStatus) {
	for _, changing := range []model.PeerCopyKind{model.PeerBucket, model.PeerState} {
		began := time.Now()
		o.worked(o.w.Admin(o.ctx, "PUT "+adminapi.PathPeerCopies, backup.PeerSettings{Enabled: true}, nil))
		o.await(func() string {
			s = o.peerStatus()
			late := func(i backup.PeerItem) bool {
				return i.Pending || i.Problem != "" || (i.Kind == changing && i.Saved.Before(began))
			}
			if !s.Enabled || slices.ContainsFunc(s.Items, late) {
				return fmt.Sprintf("the peer copies are %+v", s)
			}
			return ""
		})
	}
	return s
}

func (o *Owner) endPeerCopies([]string) func() {
	skipUnless(o.peerStatus().Enabled)
	return func() {
		o.must(o.w.Admin(o.ctx, "PUT "+adminapi.PathPeerCopies, backup.PeerSettings{}, nil))
		o.doubtPeerCopies()
		time.Sleep(time.Minute)
	}
}

// doubtPeerCopies applies a step that may have destroyed copies.
func (o *Owner) doubtPeerCopies() {
	for _, s := range o.snapshots {
		s.copied = false
	}
}

// skipIfPeerOfServer skips the loss of a host together with the server if the host has the server's copies. Real machines would have
// the same name, and the copies would be elsewhere.
func (o *Owner) skipIfPeerOfServer(host string) {
	skipUnless(!o.peerStatus().Enabled || !slices.ContainsFunc(o.awaitPeerCopies().Items, func(i backup.PeerItem) bool {
		return i.Kind == model.PeerBucket && slices.Contains(i.Hosts, host)
	}))
}

// restoreFromPeer destroys the only server of a cloud without backups. With "machine", the named host is lost too.
func (o *Owner) restoreFromPeer(args []string) func() {
	h, lost := o.host(args[0]), ""
	_, isCluster := o.w.(Cluster)
	skipUnless(!isCluster && o.peerStatus().Enabled && o.admin("GET /v1/backups") != nil)
	if slices.Contains(args, "machine") {
		lost = h
		o.skipIfPeerOfServer(lost)
	}

	return func() {
		var key string
		o.must(o.w.Admin(o.ctx, "POST /v1/backups/key", nil, &key))
		o.awaitPeerCopies()
		replicated := slices.DeleteFunc(sorted(o.instances), func(i *instance) bool { return o.replicaOf(i).At.IsZero() })
		copied := time.Now()
		if lost != "" {
			o.w.Wipe(lost)
		}

		survivor := o.hosts[slices.IndexFunc(o.hosts, func(other string) bool { return other != h })]
		saved := o.w.RestoreServer(key, survivor, true)
		o.finishRestore(saved, lost)
		o.vaultReturnsTo(copied, saved)
		o.learnRestored(saved)
		for _, i := range replicated {
			if o.instances[i.name] == nil {
				o.fail(KeepsData, "%s is lost, although it had a replica", i.name)
			}
		}
	}
}
