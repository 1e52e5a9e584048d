package dispatch

import (
	"context"
	"crypto/subtle"
	"errors"
	"io"
	"net/http"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Buckets reads and writes S3 objects on behalf of flow logs, load balancers, and tasks that import or export disk
// images. Each such resource has a grant, which records its permission to use a bucket. An implementation must check
// the grant. The Server has already checked the calling host.
type Buckets interface {
	// PutFlowLog stores a batch of a flow log's lines in its bucket.
	PutFlowLog(ctx context.Context, f *model.FlowLog, batch *agentpb.LogBatch) error
	// PutBalancerLog stores a batch of lines of the load balancer's log with the given name.
	PutBalancerLog(ctx context.Context, b *model.LoadBalancer, name string, batch *agentpb.LogBatch) error
	// ReadImport opens the disk image from which a snapshot is imported.
	ReadImport(ctx context.Context, s *model.Snapshot) (file io.ReadCloser, size int64, err error)
	// WriteExport stores the disk image of an export task.
	WriteExport(ctx context.Context, t *model.ImageTask, file io.Reader, size int64) error
}

var errTaskNotAssigned = status.Error(codes.PermissionDenied, "the task is not assigned to this host")

// authorizeBucketAccess checks that a host may use the buckets. It also confirms that this server is still the leader,
// because a former leader's database could lack a new log, or a new denial in a bucket policy.
func (s *Server) authorizeBucketAccess(ctx context.Context, host string) error {
	if err := s.authenticateHost(ctx, host); err != nil {
		return err
	}
	if s.Buckets == nil {
		return status.Error(codes.Unimplemented, "this server does not store objects")
	}
	if s.ConfirmLeadership != nil {
		if err := s.ConfirmLeadership(ctx); err != nil {
			return status.Error(codes.Unavailable, err.Error())
		}
	}
	if isHostRemoved(s.DB.Stale(), host) {
		return errRemoved.Denial()
	}
	return nil
}

// bucketStatus converts an error to a gRPC status. The code is Unavailable if the host should try again, and otherwise
// FailedPrecondition with a message for the user.
func bucketStatus(err error) error {
	if _, isStatus := status.FromError(err); isStatus {
		return err
	}
	if e, ok := errors.AsType[*apierr.Error](err); ok && e.Status != http.StatusServiceUnavailable {
		return status.Error(codes.FailedPrecondition, e.Message)
	}
	return status.Error(codes.Unavailable, err.Error())
}

// PutLog implements agentpb.ControlServer. It stores lines of a flow log or a load balancer's log in a bucket. The last
// lines can arrive after the guest or the load balancer has left the host, so the host proves its permission with a
// secret token that it received with the log's settings.
func (s *Server) PutLog(ctx context.Context, in *agentpb.LogBatch) (*agentpb.Stored, error) {
	if err := s.authorizeBucketAccess(ctx, in.HostId); err != nil {
		return nil, err
	}
	if len(in.Lines) > agentpb.MaxLogBatch {
		return nil, status.Error(codes.InvalidArgument, "the batch is too large")
	}

	matches := func(g model.BucketGrant) bool {
		return g.Is() && subtle.ConstantTimeCompare([]byte(g.Token), []byte(in.Token)) == 1
	}
	v := s.DB.Stale()
	if f := store.FlowLogs.Get(v, in.Source); f != nil && matches(f.Grant) {
		return &agentpb.Stored{}, bucketStatus(s.Buckets.PutFlowLog(ctx, f, in))
	}
	if b := store.LoadBalancers.Get(v, in.Source); b != nil {
		for name, g := range b.LogGrants {
			if matches(g) {
				return &agentpb.Stored{}, bucketStatus(s.Buckets.PutBalancerLog(ctx, b, name, in))
			}
		}
	}

	return nil, status.Error(codes.NotFound, "no log has this token")
}

// ReadObject implements agentpb.ControlServer. It sends a disk image from a bucket to the host that imports it.
func (s *Server) ReadObject(in *agentpb.ObjectData, stream agentpb.Control_ReadObjectServer) error {
	if err := s.authorizeBucketAccess(stream.Context(), in.HostId); err != nil {
		return err
	}

	snapshot := store.Snapshots.Get(s.DB.Stale(), in.Task)
	if snapshot == nil || snapshot.Host != in.HostId || snapshot.State != model.SnapshotPending || !snapshot.Import.Grant.Is() {
		return errTaskNotAssigned
	}

	file, size, err := s.Buckets.ReadImport(stream.Context(), snapshot)
	if err != nil {
		return bucketStatus(err)
	}
	defer file.Close()
	return bucketStatus(agentpb.SendObject(stream.Send, &agentpb.ObjectData{Size: size}, file))
}

// WriteObject implements agentpb.ControlServer. It stores in a bucket the disk image that a host exports.
func (s *Server) WriteObject(stream agentpb.Control_WriteObjectServer) error {
	first, err := stream.Recv()
	if err != nil {
		return err
	}
	if err := s.authorizeBucketAccess(stream.Context(), first.HostId); err != nil {
		return err
	}

	t := s.exportTask(first)
	if t == nil {
		return errTaskNotAssigned
	}
	if first.Size < 0 {
		return status.Error(codes.InvalidArgument, "the size is negative")
	}

	file := &agentpb.ObjectReader{Missing: first.Size, Recv: func() (*agentpb.ObjectData, error) {
		next, err := stream.Recv()
		if s.exportTask(first) == nil { // fail the upload if the task was canceled, so that no object remains
			return nil, errTaskNotAssigned
		}
		return next, err
	}}
	if err := s.Buckets.WriteExport(stream.Context(), t, file, first.Size); err != nil {
		return bucketStatus(err)
	}
	return stream.SendAndClose(&agentpb.Stored{})
}

// exportTask returns the export task that a message names, or nil unless that task is active on the sending host.
func (s *Server) exportTask(in *agentpb.ObjectData) *model.ImageTask {
	if t := store.ImageTasks.Get(s.DB.Stale(), in.Task); t != nil && t.Exports() && t.Host == in.HostId && t.Grant.Is() {
		return t
	}
	return nil
}
