package dispatch

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// fileServer describes the NFS server that this host must run if volume v stores an EFS (Elastic File System) file
// system. It returns nil for other volumes.
func (a *assigner) fileServer(v *model.Volume) *agentpb.FileServer {
	f := lifecycle.FileSystemOf(a.r, v)
	if f == nil {
		return nil
	}

	h := store.Hosts.Get(a.r, a.host)
	out := &agentpb.FileServer{
		FileSystem: f.ID, Serve: lifecycle.ShouldServeFiles(f, v), ReadOnly: f.ReadOnly, SquashRoot: f.SquashRoot,
		Open:    v.Made && !store.Accounts.Get(a.r, f.Account).Locked(),
		Guarded: h != nil && lifecycle.NeedsFileGuard(a.r, f, h), Replicated: lifecycle.FileReplicaInterval(a.r, f) > 0, Ticket: f.Server.Ticket,
		Guard: a.guardSetting(f.Guard),
	}
	if f.MoveTo != "" {
		out.Move = f.Move
	}
	return out
}

// mountTargetNames returns the DNS names that resolve to n, the interface of a mount target. A mount target is a file
// system's NFS address in one subnet.
func mountTargetNames(node *model.NetworkNode, n *model.Interface) []*agentpb.Name {
	ip, name := n.PrivateIP.String(), model.FileSystemDNSName(node.FileSystem, node.Region)
	return []*agentpb.Name{{Ip: ip, Resource: name}, {Ip: ip, Resource: n.Zone + "." + name}}
}

// reportFileServer records the status of a file system's NFS server. Guarded is the host's promise to stop that server
// if the host loses contact with the cluster. The leader turns that protection on and off in numbered requests, so the
// promise counts only if GuardRound is the number of the latest request.
func reportFileServer(tx *store.Tx, host string, s *agentpb.FileServerStatus) error {
	counts, err := lifecycle.ReportFileGuard(tx, host, s.Volume, s.GuardRound)
	if err != nil {
		return err
	}

	server := model.FileServer{Host: host, Serving: s.Serving, Guarded: s.Guarded && counts, Problem: s.Problem, Ticket: s.Ticket, UsedBytes: s.UsedBytes}
	return lifecycle.ReportFileServer(tx, s.Volume, server, s.Stopped)
}
