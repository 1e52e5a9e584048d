package dispatch

import (
	"context"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// Meter implements agentpb.ControlServer. It records for billing how many bytes each VPC has transferred on a host.
func (s *Server) Meter(ctx context.Context, in *agentpb.MeterReport) (*agentpb.MeasureReply, error) {
	if err := s.authenticateHost(ctx, in.GetHostId()); err != nil {
		return nil, err
	}
	if s.ChargeTransfer == nil {
		return nil, status.Error(codes.Unimplemented, "this server has no ledger")
	}

	readings := make([]model.MeterReading, len(in.Readings))
	for n, r := range in.Readings {
		readings[n] = model.MeterReading{VPC: r.VpcId, Generation: r.Generation, Bytes: r.Bytes}
	}

	err := s.DB.Update(ctx, store.Meta{Action: "RecordDataTransfer", Actor: in.HostId}, func(tx *store.Tx) error {
		return s.ChargeTransfer(tx, in.HostId, readings)
	})
	if err != nil {
		return nil, status.Error(codes.Unavailable, err.Error())
	}
	return &agentpb.MeasureReply{}, nil
}
