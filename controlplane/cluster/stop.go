package cluster

import (
	"context"
	"errors"
	"net/http"

	"github.com/micacloud/mica/internal/crypto/join"
)

const pathReleaseGuests = "/v1/peer/release-guests"

// QuorumNeedsThisServer reports whether the other voters that answer are too few for a quorum.
func (c *Cluster) QuorumNeedsThisServer(ctx context.Context) bool {
	voters, others := 0, 0
	for _, s := range c.probedView(ctx, c.node.Load()) {
		if !s.Voter {
			continue
		}

		voters++
		if s.Healthy && s.ID != c.ID() {
			others++
		}
	}
	return others < majority(voters)
}

// ServeRelease lets other servers call release on the leader. See ReleaseGuests.
func (c *Cluster) ServeRelease(release func(context.Context) error) {
	c.HandleLeader("POST "+pathReleaseGuests, func(w http.ResponseWriter, r *http.Request) {
		var problem string
		if err := release(r.Context()); err != nil {
			problem = err.Error()
		}
		writeJSON(w, problem)
	})
}

// ReleaseGuests has the leader, which is another server, release all guests from their guardians.
func (c *Cluster) ReleaseGuests(ctx context.Context) error {
	leader := c.node.Load().LeaderServer()
	if leader.ID == "" {
		return errNoLeader
	}

	var problem string
	if err := join.Post(ctx, c.client, leader.Address, pathReleaseGuests, struct{}{}, &problem); err != nil {
		return err
	}
	if problem != "" {
		return errors.New(problem)
	}
	return nil
}
