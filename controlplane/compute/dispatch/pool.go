package dispatch

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// toPoolMove returns the message that tells a host to move a volume to another of its storage pools (the places where
// it keeps volumes). It returns nil if no move is running.
func toPoolMove(m model.PoolMove) *agentpb.PoolMove {
	if !m.Running {
		return nil
	}
	return &agentpb.PoolMove{To: m.To, Number: m.Number}
}

// fromPoolMove converts a host's report on the progress of such a move between storage pools.
func fromPoolMove(s *agentpb.PoolMoveStatus) lifecycle.PoolMoveReport {
	return lifecycle.PoolMoveReport{Number: s.GetNumber(), Percent: int(s.GetPercent()), Arrived: s.GetArrived(), Failure: s.GetFailure()}
}

// fromPools converts a host's report of its storage pools and their free space.
func fromPools(in []*agentpb.Pool) (out []model.StoragePool) {
	for _, p := range in {
		out = append(out, model.StoragePool{
			Name: p.Name, Path: p.Path, Types: p.Types, DiskMiB: int(p.DiskMib), FreeMiB: int(p.FreeMib), GrowthMiB: int(p.GrowthMib), Problem: p.Problem,
			SharesDisk: p.SharesDisk,
		})
	}
	return out
}

// fromPoolRepositories converts a host's report of the snapshot repository (the store of snapshot data) in each of its
// storage pools.
func fromPoolRepositories(in []*agentpb.PoolRepository) (out []model.PoolRepository) {
	for _, r := range in {
		out = append(out, model.PoolRepository{Pool: r.Pool, ID: r.Id})
	}
	return out
}

// replicaRepository returns the ID of the repository that stores a snapshot created by volume replication. A host needs
// the ID because that repository may be in any of its storage pools. It returns "" for other snapshots.
func replicaRepository(s *model.Snapshot) string {
	if s.Replica == "" {
		return ""
	}
	return s.Repository
}

// fromDrives converts a host's report of its physical disks and their health.
func fromDrives(in []*agentpb.Drive) (out []model.Drive) {
	for _, d := range in {
		out = append(out, model.Drive{Device: d.Device, Model: d.Model, Serial: d.Serial, Health: d.Health, Detail: d.Detail})
	}
	return out
}
