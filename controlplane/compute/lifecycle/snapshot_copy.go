package lifecycle

import (
	"bytes"
	"crypto/rand"
	"fmt"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// CopySnapshot stores s as a pending copy of the snapshot of, which a host then creates. The copy shares blocks with
// the source, unless it is encrypted differently or goes to another region's repository (snapshot storage). The caller
// must have filled in s with its account and region, its encryption, and the details that the user supplied.
func CopySnapshot(tx *store.Tx, of *model.Snapshot, s model.Snapshot) (*model.Snapshot, error) {
	h := CopyHost(tx, of, s.Region)
	if h == nil {
		return nil, fmt.Errorf("%w for the snapshot %s: no host that is up can copy it to %s", ErrNoRepository, of.ID, s.Region)
	}
	s.ID, s.Volume, s.SizeGiB, s.Created = ids.New(ids.Snapshot), UnknownVolume, of.SizeGiB, tx.Now()
	s.State, s.Host, s.Repository, s.Copied, s.Begun = model.SnapshotPending, h.ID, h.Repository, true, true
	s.Platform, s.OfRegion = of.Platform, of.Region

	if s.Repository == of.Repository && s.KMSKey == of.KMSKey && (s.KMSKey == "" || bytes.Equal(s.Key, of.Key)) {
		s.Parent, s.Line, s.Key = of.ID, of.Line, of.Key
	} else {
		s.Source, s.Line = of.ID, s.ID
		if s.KMSKey == "" {
			s.Key = make([]byte, 32)
			_, _ = rand.Read(s.Key)
		}
	}
	return &s, store.Snapshots.Put(tx, &s)
}

// CopyHost returns the host that is to copy a snapshot to a region, or nil. For a copy to another region, it
// chooses the host with the most free space there. It chooses a host that can access the source's repository if the
// copy stays in its region, or if all hosts of the destination run a release too old to read a remote repository.
func CopyHost(r store.Reader, of *model.Snapshot, region string) (best *model.Host) {
	hasHosts := false
	for h := range store.Hosts.List(r) {
		if region == of.Region || h.Region != region || h.PeerCopies == "" {
			continue
		}
		hasHosts = true
		if h.Up && !h.Retiring && h.Repository != "" && CanRead(r, of, h) && (best == nil || h.FreeMiB > best.FreeMiB) {
			best = h
		}
	}
	if hasHosts {
		return best
	}
	return store.Hosts.Get(r, hostMounting(r, of.Repository, ""))
}
