package dispatch

import (
	"context"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// Credentials implements agentpb.ControlServer. A host gets credentials only for the guests that are assigned to it
// according to the state, not according to its own claim.
func (s *Server) Credentials(ctx context.Context, in *agentpb.CredentialsRequest) (*agentpb.RoleCredentials, error) {
	if err := s.prove(ctx, in.HostId); err != nil {
		return nil, err
	}
	if s.Role == nil {
		return nil, status.Error(codes.Unimplemented, "this server does not provide role credentials")
	}
	var out *agentpb.RoleCredentials
	err := s.DB.Update(ctx, store.Meta{Action: "GuestCredentials", Actor: in.HostId}, func(tx *store.Tx) (err error) {
		i := store.Instances.Get(tx, in.InstanceId)
		if i == nil || removed(tx, in.HostId) || !runsOn(lifecycle.Boot(tx, i), in.HostId) || i.Profile.ID == "" {
			return errNotYours
		}
		out, err = s.Role(tx, i)
		return err
	})
	return out, err
}

// ConnectKeys implements agentpb.ControlServer. As with Credentials, a host gets only the keys of the guests that are
// assigned to it.
func (s *Server) ConnectKeys(ctx context.Context, in *agentpb.ConnectKeysRequest) (*agentpb.ConnectKeysReply, error) {
	if err := s.prove(ctx, in.HostId); err != nil {
		return nil, err
	}
	if s.SentKeys == nil {
		return nil, status.Error(codes.Unimplemented, "this server does not provide Instance Connect keys")
	}
	v, err := s.DB.Read(ctx)
	if err != nil {
		return nil, err
	}
	i := store.Instances.Get(v, in.InstanceId)
	if i == nil || !runsOn(lifecycle.Boot(v, i), in.HostId) {
		return nil, errNoGuest
	}
	return s.SentKeys(v, i)
}

var errNotYours = status.Error(codes.PermissionDenied, "the instance is not running on this host or has no instance profile")

// runsOn reports whether a host has a boot whose guest may run.
func runsOn(b *model.Boot, host string) bool {
	return b != nil && b.Host == host && b.Phase != model.PhaseReleased
}
