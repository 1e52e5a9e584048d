package dispatch

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// history returns the cluster's ID and the version of its database. A host compares them with those that it saw before,
// to detect a server that belongs to another cluster or has lost data.
//
// The cluster ID is derived from the ID and creation time of the first account, because every cluster starts with an
// account, backups contain it, and it never changes. A database without accounts has no cluster ID, so a host that
// already belongs to a cluster rejects such a server.
func (s *Server) history(v store.View) *agentpb.History {
	out := &agentpb.History{Epoch: v.Version().Epoch, Rev: v.Version().Rev}
	if known := s.clusterID.Load(); known != nil {
		out.Cluster = *known
		return out
	}

	var first *model.Account
	for a := range store.Accounts.List(v) {
		if first == nil || a.Created.Before(first.Created) {
			first = a
		}
	}

	if first != nil {
		sum := sha256.Sum256(fmt.Appendf(nil, "%s %d", first.ID, first.Created.UnixNano()))
		out.Cluster = hex.EncodeToString(sum[:8])
		s.clusterID.Store(&out.Cluster)
	}
	return out
}
