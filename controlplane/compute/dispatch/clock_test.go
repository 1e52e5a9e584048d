package dispatch

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// An upload is given up when it has been idle for too long, which the host's clock must not decide.
func TestAnUploadStaysActiveOnAHostWhoseClockIsBehind(t *testing.T) {
	s, _ := guardedHost(t, store.NewMemory())
	now := s.DB.Stale().Now()
	upload := &model.Snapshot{ID: "snap", Host: hostA, State: model.SnapshotPending}
	upload.Upload.Written, upload.Upload.Patience = now.Add(-9*time.Minute), 10*time.Minute
	require.NoError(t, s.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Snapshots.Put(tx, upload) }))

	ses, hostsTime := newSession(hostA, nil), now.Add(-8*time.Hour)
	ses.recordClockOffset(hostsTime.UnixNano(), now)
	status := &agentpb.SnapshotStatus{Id: "snap", State: agentpb.SnapshotStatus_PENDING, Written: hostsTime.Unix()}
	require.NoError(t, s.writeReport(t.Context(), ses, &agentpb.Report{Snapshots: []*agentpb.SnapshotStatus{status}}))

	if written := store.Snapshots.Get(s.DB.Stale(), "snap").Upload.Written; written.Before(now) {
		t.Errorf("the upload counts as idle for %v", now.Sub(written))
	}
}
