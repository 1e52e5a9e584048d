package daemon

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/s3/notification"
	"github.com/micacloud/mica/controlplane/state/store"
)

const pathObjectChanges = "/v1/peer/object-changes"

// forwardChanges lets a follower pass the changes of objects to the leader.
func (s *serverProcess) forwardChanges(r *notification.Recorder) {
	if s.cluster == nil {
		return
	}
	s.cluster.HandleServers("POST "+pathObjectChanges, adminapi.PeerHandler(func(ctx context.Context, c objects.Change) (struct{}, error) {
		return struct{}{}, r.Record(ctx, c)
	}))

	r.Forward = func(ctx context.Context, c objects.Change) error {
		ask := s.cluster.Others()[s.node.LeaderServer().ID]
		if ask == nil {
			return store.ErrNotLeader
		}
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second) // a leader that hangs must leave time for its successor
		defer cancel()
		return ask(ctx, pathObjectChanges, c, new(struct{}))
	}
}
