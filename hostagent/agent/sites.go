package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/hostagent/storage/blockserver"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/imagestore/sitestore"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/sitecopy"
	"github.com/micacloud/mica/proto/agentpb"
)

// This file has the host's part of copies between sites: it answers the leader's requests, and lets recovered volumes load
// from another site's copy.

func newSiteHost(dataDir string) *sitestore.Host {
	h := &sitestore.Host{Dir: filepath.Join(dataDir, "sites"), CheckRoom: checkRoomForOthers}
	h.Indexer.Dir = filepath.Join(dataDir, "agent", "site-index")
	return h
}

// callSite performs an operation of package sitecopy. The operation's own error is a part of the result, so that it keeps its code.
func (s *snapshots) callSite(ctx context.Context, c *agentpb.RepositoryCall) (*agentpb.RepositoryResult, error) {
	var in sitecopy.Request
	if err := json.Unmarshal(c.GetSite().Request, &in); err != nil {
		return nil, err
	}

	var reply sitecopy.Reply
	var blob []byte
	var err error
	if sitestore.IsForRepository(in.Op) {
		var r *repository.Repository
		if r, err = s.localRepository(ctx, c.Id); err == nil {
			reply, blob, err = s.sites.CallRepository(ctx, r, in)
		}
	} else {
		reply, blob, err = s.sites.CallStore(ctx, in, c.GetSite().Blob)
	}

	reply.Failure = sitecopy.FailureOf(err)
	text, err := json.Marshal(reply)
	return &agentpb.RepositoryResult{SiteReply: text, Sealed: blob}, err
}

// isSiteCopy reports whether a repository ID names another site's copy.
func isSiteCopy(id string) bool {
	_, _, is := sitecopy.ParseRepositoryID(id)
	return is
}

// folderOf returns the name of a volume's snapshot in its repository.
func folderOf(want *agentpb.Volume) string { return cmp.Or(want.SnapshotFolder, want.Snapshot) }

// readsThroughRelay reports whether a volume can be used while it loads from a copy on another host. Other snapshots of
// other hosts are fetched first, but after the loss of a site that would keep every guest waiting for hours.
func (a *Agent) readsThroughRelay(want *agentpb.Volume) bool {
	return want.SnapshotAt != nil && isSiteCopy(want.SnapshotRepository) && a.cfg.SiteRelaySocket != ""
}

// locateSnapshot tells the block server where a volume's snapshot is.
func (s *snapshots) locateSnapshot(ctx context.Context, want *agentpb.Volume, d *blockserver.Disk) error {
	d.Snapshot = folderOf(want)
	if site, _, is := sitecopy.ParseRepositoryID(want.SnapshotRepository); is {
		d.Repository = want.SnapshotRepository
		if s.a.readsThroughRelay(want) {
			d.Relay = s.a.cfg.SiteRelaySocket
		} else {
			d.Location = s.sites.StoreDir(site)
		}
		return nil
	}

	r, err := s.repositoryFor(ctx, want.SnapshotRepository)
	if err != nil {
		return err
	}
	d.Location, d.Login, d.Repository = r.String(), s.place.LoginAt(r.String()), r.ID
	return nil
}

// siteRelay passes the block server's reads on to the hosts that have the copies.
type siteRelay struct {
	a *Agent

	mu    longlock.Mutex
	peers map[string]*relayPeer // by repository ID
}

// relayPeer is another host's copy that is open.
type relayPeer struct {
	*repository.Repository
	expires time.Time
	close   func()
}

// relayPeerLife is how long connections to another host are reused. Opening them again notices a changed address.
const relayPeerLife = time.Minute

// relaySiteCopies serves the block server until ctx ends.
func (a *Agent) relaySiteCopies(ctx context.Context) {
	socket := a.cfg.SiteRelaySocket
	if socket == "" || !a.loader.supported() {
		return
	}
	_ = os.MkdirAll(filepath.Dir(socket), 0o700) // Listen reports the error
	l, err := blocks.Listen(socket)
	if err != nil {
		a.cfg.Log.Error("recovered volumes cannot load from other hosts", "err", err)
		return
	}

	relay := &siteRelay{a: a, peers: map[string]*relayPeer{}}
	server := &http.Server{Handler: blockserver.RelayHandler(relay.get), ReadHeaderTimeout: time.Minute}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		a.cfg.Log.Error("recovered volumes can no longer load from other hosts", "err", err)
	}
}

func (r *siteRelay) get(ctx context.Context, id, name string) ([]byte, error) {
	peer, err := r.open(ctx, id)
	if err != nil {
		return nil, err
	}
	return peer.File(ctx, name)
}

// open returns the copy with an ID, if one of this host's volumes loads from it.
func (r *siteRelay) open(ctx context.Context, id string) (*relayPeer, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for other, peer := range r.peers {
		if time.Now().After(peer.expires) {
			peer.close() // requests that are under way still finish
			delete(r.peers, other)
		}
	}
	if peer := r.peers[id]; peer != nil {
		return peer, nil
	}

	var at *agentpb.PeerRepository
	r.a.assignments.Each("volume/", func(i *agentpb.Item) {
		if v := i.GetVolume(); v.SnapshotRepository == id && v.SnapshotAt != nil {
			at = v.SnapshotAt
		}
	})
	if at == nil {
		return nil, fmt.Errorf("no other host serves %s", id)
	}
	opened, done, err := r.a.snapshots.openPeer(ctx, at)
	if err != nil {
		return nil, err
	}
	r.peers[id] = &relayPeer{Repository: opened, expires: time.Now().Add(relayPeerLife), close: done}
	return r.peers[id], nil
}
