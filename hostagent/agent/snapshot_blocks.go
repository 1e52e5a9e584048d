package agent

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// This file implements the API with which users read and write snapshots block by block (the "EBS direct APIs" of AWS).
// The servers forward those calls to a host that can access the repository, the folder or bucket that stores snapshots.

var errNoRepository = errors.New("this host has no snapshot repository")

// writeReportInterval is how often the servers are told that a snapshot is still receiving blocks.
const writeReportInterval = 4 * time.Minute

// putBlock stores one block of a snapshot that a user is uploading, and lets the servers know that the upload is
// active.
func (s *snapshots) putBlock(ctx context.Context, b *agentpb.PutBlock) error {
	if s.place == nil {
		return errNoRepository
	}
	if err := s.place.PutBlock(ctx, b); err != nil {
		return err
	}
	if s.a.reports.snapshotState(b.Snapshot) == agentpb.SnapshotStatus_PENDING {
		s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: b.Snapshot, Begun: true, Written: time.Now().Truncate(writeReportInterval).Unix()})
	}
	return nil
}

func (s *snapshots) getBlock(ctx context.Context, b *agentpb.GetBlock) ([]byte, error) {
	if s.place == nil {
		return nil, errNoRepository
	}
	return s.place.GetBlock(ctx, b)
}

// listBlocks returns one page of a snapshot's list of blocks, as an encoded agentpb.BlockList.
func (s *snapshots) listBlocks(ctx context.Context, l *agentpb.ListBlocks) ([]byte, error) {
	if s.place == nil {
		return nil, errNoRepository
	}
	out, err := s.place.ListBlocks(ctx, l)
	if s.maker == nil && errors.Is(err, repository.ErrNotFound) { // a simulated host stores no data for a snapshot of a volume
		out, err = &agentpb.BlockList{Next: -1}, nil
	}
	if err != nil {
		return nil, err
	}
	return proto.Marshal(out)
}

// completeUpload completes a snapshot from the blocks that the user uploaded, and reports the result to the servers. It
// returns the delay before a retry, or zero.
func (s *snapshots) completeUpload(ctx context.Context, want *agentpb.Snapshot) (time.Duration, error) {
	if s.place == nil {
		return 0, errNoRepository
	}

	key, err := s.a.snapshotKey(ctx, want.Id, want.Key)
	if err != nil {
		return s.reportResult(ctx, want, 0, err), nil
	}
	want = proto.Clone(want).(*agentpb.Snapshot)
	want.Key = key

	progress := func(percent int) {
		s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: want.Id, Progress: int32(percent / 10 * 10), Begun: true})
	}
	stored, err := s.place.Finish(ctx, want, progress)
	// A simulated host stores no data for a parent that was taken of a volume.
	if s.maker == nil && want.Parent != "" && errors.Is(err, repository.ErrNotFound) {
		want.Parent = ""
		stored, err = s.place.Finish(ctx, want, progress)
	}
	return s.reportResult(ctx, want, stored, err), nil
}
