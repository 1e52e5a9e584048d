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

// Credentials implements agentpb.ControlServer. It returns temporary credentials for an instance's IAM role. A host
// gets them only if the database shows that the instance runs on that host.
func (s *Server) Credentials(ctx context.Context, in *agentpb.CredentialsRequest) (*agentpb.RoleCredentials, error) {
	if err := s.authenticateHost(ctx, in.HostId); err != nil {
		return nil, err
	}
	if s.IssueRoleCredentials == nil {
		return nil, status.Error(codes.Unimplemented, "this server does not provide role credentials")
	}

	var out *agentpb.RoleCredentials
	err := s.DB.Update(ctx, store.Meta{Action: "GuestCredentials", Actor: in.HostId}, func(tx *store.Tx) (err error) {
		i := store.Instances.Get(tx, in.InstanceId)
		if i == nil || isHostRemoved(tx, in.HostId) || !runsOn(lifecycle.Boot(tx, i), in.HostId) || i.Profile.ID == "" {
			return errCredentialsDenied
		}
		out, err = s.IssueRoleCredentials(tx, i)
		return err
	})
	return out, err
}

// ConnectKeys implements agentpb.ControlServer. It returns the temporary SSH public keys that users have sent to an
// instance with EC2 Instance Connect. A host gets them only if the database shows that the instance runs on that host.
func (s *Server) ConnectKeys(ctx context.Context, in *agentpb.ConnectKeysRequest) (*agentpb.ConnectKeysReply, error) {
	if err := s.authenticateHost(ctx, in.HostId); err != nil {
		return nil, err
	}
	if s.InstanceConnectKeys == nil {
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
	return s.InstanceConnectKeys(v, i)
}

var errCredentialsDenied = status.Error(codes.PermissionDenied, "the instance is not running on this host or has no instance profile")

// runsOn reports whether a boot (one run of an instance) is on a host, and the host has not yet cleaned up after it. b
// may be nil.
func runsOn(b *model.Boot, host string) bool {
	return b != nil && b.Host == host && b.Phase != model.PhaseReleased
}
