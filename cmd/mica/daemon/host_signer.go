package daemon

import (
	"context"
	"encoding/pem"
	"log/slog"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// hostSigner issues the certificates of the hosts that run in a server's process, so that they join its cluster without a token.
type hostSigner struct {
	ca      *pki.Authority
	cluster *cluster.Cluster
	life    time.Duration
	log     *slog.Logger
}

// hostSigner returns nil for a server that is not in a cluster.
func (s *serverProcess) hostSigner() *hostSigner {
	if s.cluster == nil {
		return nil
	}
	return &hostSigner{s.ca, s.cluster, s.cfg.CertificateLife, s.log}
}

// member returns a host's certificate, which it stores in dir. It does not contact other servers, because guests are
// waiting for their host.
func (b *hostSigner) member(dir, host string) (*pki.Member, error) {
	m, err := pki.OpenMember(dir)
	if err == nil && m != nil {
		err = m.Drop(b.ca.Digest())
	}
	if err != nil || (m != nil && m.Identity().ID == host && m.Digest() == b.ca.Digest()) {
		return m, err
	}
	return pki.Join(dir, func(request []byte) (leaf, root []byte, err error) {
		leaf, err = b.ca.Sign(request, pki.Identity{Role: pki.RoleHost, ID: host}, b.life)
		block, _ := pem.Decode(b.ca.PEM())
		return leaf, block.Bytes, err
	})
}

// keep registers the host as a cluster member and renews its certificates, until ctx ends.
func (b *hostSigner) keep(ctx context.Context, m *pki.Member) {
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() { b.follow(ctx, m) })
	m.KeepFresh(ctx, b.log, func(ctx context.Context, request []byte) ([]byte, error) {
		key, err := pki.RequestKey(request)
		if err == nil {
			err = b.cluster.ListHost(ctx, m.Identity().ID, key, b.ca.Digest())
		}
		if err != nil {
			return nil, err
		}
		return b.ca.Sign(request, m.Identity(), b.life)
	})
}

// follow makes the host trust the same CAs as its server, and registers the host as a cluster member.
func (b *hostSigner) follow(ctx context.Context, m *pki.Member) {
	tick := time.NewTicker(2 * time.Second)
	defer tick.Stop()
	for listed := ""; ; {
		authority, err := b.authority(m)
		if err == nil && authority != listed {
			who := m.Identity()
			if err = b.cluster.ListHost(ctx, who.ID, who.Key, authority); err == nil {
				listed = authority
			}
		}
		if err != nil && ctx.Err() == nil {
			b.log.Debug("this host is not yet listed as a cluster member", "host_id", m.Identity().ID, "err", err)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// authority gets the host a certificate from the newest CA, and returns that CA's digest.
func (b *hostSigner) authority(m *pki.Member) (string, error) {
	next := b.cluster.NextAuthority()
	if next == "" {
		return b.ca.Digest(), m.Drop(b.ca.Digest())
	}
	if m.Adopted(next) {
		return next, nil
	}
	return next, m.Adopt(func(request []byte) (leaf, authority []byte, err error) {
		return b.ca.SignNext(request, m.Identity(), b.life)
	})
}
