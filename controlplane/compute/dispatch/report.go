package dispatch

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// maxStatusesPerUpdate limits how many statuses (reports on one guest, volume or other resource) share a database
// transaction, so that one host's report does not delay other transactions for long.
const maxStatusesPerUpdate = 32

// writeReport writes a host's report to the database. Several statuses share one transaction, so that a host with many
// guests does not wait for a disk write for each status. If that transaction fails, each status is retried in its own,
// so that a refused status does not block the others.
func (s *Server) writeReport(ctx context.Context, ses *session, r *agentpb.Report) error {
	meta := store.Meta{Action: "Report", Actor: ses.host}
	for some := range slices.Chunk(s.reportWrites(ses, r), maxStatusesPerUpdate) {
		together := func(tx *store.Tx) error {
			for _, write := range some {
				if err := write(tx); err != nil {
					return err
				}
			}
			return nil
		}
		if len(some) > 1 && s.DB.Update(ctx, meta, together) == nil {
			continue
		}

		for _, write := range some {
			switch err := s.DB.Update(ctx, meta, write); {
			// A status of a guest's run (boot) that the database does not know can be ignored. Either the host also
			// lists the guest in r.Kept, which is written below, or the end of that run is already recorded.
			case errors.Is(err, lifecycle.ErrUnknownBoot):
			case errors.Is(err, lifecycle.ErrVolumeMoves):
				s.Log.Debug("ignored a report for a volume that moves between hosts", "host_id", ses.host, "err", err)
			case errors.Is(err, lifecycle.ErrOldEpoch), errors.Is(err, lifecycle.ErrWrongHost):
				s.Log.Warn("rejected a report for an old boot or for another host's resource", "host_id", ses.host, "err", err)
			case err != nil && !errors.Is(err, lifecycle.ErrStale):
				return err
			}
		}
	}

	return errors.Join(s.reportStrays(ctx, ses, r.Kept), s.reportDevices(ctx, ses, r.Host))
}

// reportWrites returns a function for each status in a report, which writes that status to the database. A status is a
// complete value and not a difference, so repeating a write is harmless.
func (s *Server) reportWrites(ses *session, r *agentpb.Report) (out []func(*store.Tx) error) {
	host := ses.host
	for _, b := range r.Boots {
		st := fromBootStatus(b)
		if at, ok := ses.commitTime(st); ok {
			st.Steps = append(st.Steps, model.BootEvent{Name: "committed", At: at.UTC()})
		}
		out = append(out, func(tx *store.Tx) error { return lifecycle.ReportBoot(tx, host, st) })
	}

	for _, v := range r.Volumes {
		out = append(out, func(tx *store.Tx) error {
			return lifecycle.ReportVolume(tx, host, lifecycle.VolumeReport{
				ID: v.Id, State: volumeStates[v.State], Message: v.Message, SizeGiB: int(v.SizeGib), Arrived: v.Arrived, Impaired: v.Impaired, Loading: v.Loading, Loaded: int(v.Loaded),
				Missing: v.Missing, Pool: v.Pool, PoolMove: fromPoolMove(v.PoolMove),
			})
		})
	}

	for _, f := range r.FileServers {
		out = append(out, func(tx *store.Tx) error { return reportFileServer(tx, host, f) })
	}

	for _, n := range r.Nats {
		out = append(out, func(tx *store.Tx) error {
			return lifecycle.ReportNetworkNode(tx, host, n.Id, n.State == agentpb.NATStatus_GONE)
		})
	}
	for _, n := range r.Nodes {
		if routerbox.IsGateway(n.Id) {
			out = append(out, func(tx *store.Tx) error { return ReportRouterBox(tx, host, n) })
			continue
		}
		if ids.Valid(ids.ClientVPNAssoc, n.Id) {
			out = append(out, func(tx *store.Tx) error { return lifecycle.ReportVPN(tx, host, n.Id, n.Failure) })
			continue
		}
		out = append(out, func(tx *store.Tx) error { return balancing.ReportNode(tx, host, fromNodeStatus(n)) })
	}

	for _, t := range r.Templates {
		out = append(out, func(tx *store.Tx) error { return lifecycle.ReportTemplate(tx, t.Id, t.Failure) })
	}

	for _, x := range r.Snapshots {
		st := fromSnapshotStatus(x)
		st.Written = ses.toClusterTime(st.Written)
		out = append(out, func(tx *store.Tx) error { return s.reportSnapshot(tx, host, st) })
	}

	if h := r.Host; h != nil {
		out = append(out, func(tx *store.Tx) error {
			if !s.isCurrentSession(ses) {
				return nil // the host has reconnected; this status has no timestamp, and could overwrite a newer status
			}
			return lifecycle.ReportHost(tx, host, lifecycle.HostReport{
				DiskMiB: int(h.DiskMib), FreeMiB: int(h.FreeMib), GrowthMiB: int(h.GrowthMib), Unready: h.Unready, Machines: h.Machines, CPU: h.Cpu, Firmware: h.Firmware,
				Processor: fromProcessor(h.Processor), LANs: fromLANStatuses(h.Lans), Repository: h.Repository, RepositoryPlace: h.RepositoryPlace,
				Encryption: fromEncryptionStatus(h.Encryption), MemoryPressure: h.MemoryPressure, Swap: fromSwap(h.Swap),
				Edge: fromEdge(h.Edge), PeerCopies: h.PeerCopies, Pools: fromPools(h.Pools), Drives: fromDrives(h.Drives), Guardian: h.Guardian,
				PoolRepositories: fromPoolRepositories(h.PoolRepositories),
			})
		})
	}
	return out
}

func fromSwap(s *agentpb.Swap) model.HostSwap {
	return model.HostSwap{Reported: s != nil, MiB: int(s.GetSizeMib()), Unencrypted: s.GetUnencrypted(), Compressed: s.GetCompressed()}
}

// volumeStates maps the state that a host reports for a volume to its name in lifecycle.VolumeReport.
var volumeStates = map[agentpb.VolumeStatus_State]string{
	agentpb.VolumeStatus_CREATED: "created", agentpb.VolumeStatus_DELETED: "deleted", agentpb.VolumeStatus_FAILED: "failed",
}

// fromBootStatus converts a host's status of a boot, which is one run of an instance on that host.
func fromBootStatus(b *agentpb.BootStatus) lifecycle.BootReport {
	out := lifecycle.BootReport{
		Instance: b.InstanceId, Epoch: b.Epoch, Phase: model.Phase(b.Phase), Cause: model.EndCause(b.Cause), Guarded: b.Guarded, Impaired: b.Impaired,
		Machine: b.Machine, Ready: b.Ready, AbortedEpoch: b.Stays, AbortReason: b.StaysMessage, DiskDeleted: b.DiskDeleted,
		Reason:       model.Reason{Code: b.ReasonCode, Message: b.ReasonMessage},
		PasswordData: b.PasswordData,
		GuardRound:   b.GuardRound,
		Probe:        fromStatusCheck(b.StatusCheck),
		Ran:          time.Duration(b.RanNs),
	}

	for _, t := range b.Attachments {
		out.Attachments = append(out.Attachments, lifecycle.AttachmentReport{ID: t.Id, Gone: t.State == agentpb.AttachmentStatus_DETACHED})
	}
	for _, st := range b.Steps {
		out.Steps = append(out.Steps, model.BootEvent{Name: st.Name, At: time.Unix(0, st.AtUnixNano).UTC(), Detail: st.Detail})
	}
	return out
}
