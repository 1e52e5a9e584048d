package dispatch

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// fileServer describes the NFS server that this host runs for the volume of an EFS file system. It returns nil for
// other volumes.
func (a *assigner) fileServer(v *model.Volume) *agentpb.FileServer {
	f := lifecycle.FileSystemOf(a.r, v)
	if f == nil {
		return nil
	}

	h := store.Hosts.Get(a.r, a.host)
	out := &agentpb.FileServer{
		FileSystem: f.ID, Serve: lifecycle.ServesFiles(f, v), ReadOnly: f.ReadOnly, SquashRoot: f.SquashRoot,
		Open:    v.Made && !store.Accounts.Get(a.r, f.Account).Locked(),
		Guarded: h != nil && lifecycle.GuardsFiles(a.r, f, h), Replicated: lifecycle.FileReplicaInterval(a.r, f) > 0, Ticket: f.Server.Ticket,
		Guard: a.guard(f.Guard),
	}
	if f.MoveTo != "" {
		out.Move = f.Move
	}
	return out
}

// mountTargetNames returns the DNS names that resolve to a mount target's interface.
func mountTargetNames(node *model.NetworkNode, n *model.Interface) []*agentpb.Name {
	ip, name := n.PrivateIP.String(), model.FileSystemDNSName(node.FileSystem, node.Region)
	return []*agentpb.Name{{Ip: ip, Resource: name}, {Ip: ip, Resource: n.Zone + "." + name}}
}

// reportFileServer records the status of a file system's server. The host's claim that a lost lease would stop the
// server (Guarded) counts only if it answers the latest instruction about that.
func reportFileServer(tx *store.Tx, host string, s *agentpb.FileServerStatus) error {
	counts, err := lifecycle.ReportFileGuard(tx, host, s.Volume, s.GuardRound)
	if err != nil {
		return err
	}

	server := model.FileServer{Host: host, Serving: s.Serving, Guarded: s.Guarded && counts, Problem: s.Problem, Ticket: s.Ticket, UsedBytes: s.UsedBytes}
	return lifecycle.ReportFileServer(tx, s.Volume, server, s.Stopped)
}
