package dispatch

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// history says what state this is, and how far it has come. Its id is that of the first
// account, with the moment when that was made: each cloud begins with one, a backup has it
// too, and it never changes. A state without accounts has none, and no host that has heard of
// another follows it.
func (s *Server) history(v store.View) *agentpb.History {
	out := &agentpb.History{Epoch: v.Version().Epoch, Rev: v.Version().Rev}
	if known := s.cloud.Load(); known != nil {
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
		s.cloud.Store(&out.Cluster)
	}
	return out
}
