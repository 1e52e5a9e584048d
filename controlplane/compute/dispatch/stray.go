package dispatch

import (
	"context"
	"errors"
	"maps"
	"net/netip"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// reportStrays records a host's strays: the guests that the host has but the cluster's database does not assign to it,
// for example after the database was restored from a backup. kept is the host's new list of such guests, or nil to
// retry storing the previous list. During an upgrade, the list waits in the session until all servers support the table
// of strays.
func (s *Server) reportStrays(ctx context.Context, ses *session, kept *agentpb.KeptGuests) error {
	ses.mu.Lock()
	if kept != nil {
		ses.strays, ses.straysWritten = kept, false
	}
	kept = ses.strays
	written := ses.straysWritten
	ses.mu.Unlock()

	if written || kept == nil || !s.DB.Stale().Knows(schema.Strays) {
		return nil
	}

	there := map[string]bool{}
	meta := store.Meta{Action: "ReportStray", Actor: ses.host}
	for _, g := range kept.Guests {
		row, err := toStray(ses.host, g)
		if err != nil {
			return err
		}
		if b := store.Boots.Get(s.DB.Stale(), model.BootID(row.Instance, row.Epoch)); b != nil && b.Host == ses.host && b.Phase < model.PhaseReleased {
			continue // the database does assign this guest to the host; the host has just not received the assignment yet
		}

		// A stray must not run if its instance was terminated, started again or restored elsewhere.
		root, label := store.Volumes.Get(s.DB.Stale(), g.Boot.RootVolume), g.Volume.GetLabel()
		if lifecycle.Superseded(s.DB.Stale(), row) || (label != nil && lifecycle.Obsolete(root, ses.host, fromNanos(label.Filled))) {
			go s.endSuperseded(ctx, row)
			continue
		}

		there[row.ID] = true
		if err := s.DB.Update(ctx, meta, func(tx *store.Tx) error { return lifecycle.RecordStray(tx, row) }); err != nil {
			return err
		}
	}

	// Forget the strays that the host no longer has.
	for old := range store.StraysByHost.All(s.DB.Stale(), ses.host) {
		if there[old.ID] {
			continue
		}
		if err := s.DB.Update(ctx, meta, func(tx *store.Tx) error { return lifecycle.ForgetStray(tx, old.ID) }); err != nil {
			return err
		}
	}

	ses.mu.Lock()
	defer ses.mu.Unlock()
	ses.straysWritten = ses.strays == kept
	return nil
}

// endSuperseded ends a stray whose instance has since been terminated or started again. It keeps the volume, which the
// instance's newer guest may use.
func (s *Server) endSuperseded(ctx context.Context, row *model.Stray) {
	if err := s.EndStray(ctx, row.Host, row.Instance, false); err != nil && ctx.Err() == nil {
		s.Log.Warn("cannot stop a guest whose instance is terminated or on another host", "host_id", row.Host, "instance_id", row.Instance, "err", err)
	}
}

// EndStray has a host end a stray, a guest that the cluster's database does not assign to that host. If deleteVolume is
// set, the host also deletes the guest's root volume.
func (s *Server) EndStray(ctx context.Context, host, instance string, deleteVolume bool) error {
	_, err := s.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_EndKept{EndKept: &agentpb.EndKept{InstanceId: instance, DeleteVolume: deleteVolume}}})
	return err
}

// toStray converts a host's report of a stray guest to a database row.
func toStray(host string, g *agentpb.KeptGuest) (*model.Stray, error) {
	b := g.Boot
	if b.GetInstanceId() == "" {
		return nil, errors.New("the host reported a guest without an instance ID")
	}

	encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(&agentpb.KeptGuest{Boot: b, Volume: g.Volume, Disks: g.Disks})
	if err != nil {
		return nil, err
	}

	out := &model.Stray{
		ID: model.StrayID(host, b.InstanceId), Host: host, Instance: b.InstanceId, Epoch: b.Epoch, Phase: model.Phase(g.Phase),
		Owned: model.Owned{Account: b.GetMetadata().GetAccount(), Region: b.GetMetadata().GetRegion()},
		VCPUs: int(b.Vcpus), MemoryMiB: int(b.MemoryMib), Pinning: fromPinning(b.Pinning), Assignment: encoded,
	}
	for _, d := range b.Devices {
		out.Devices = append(out.Devices, d.Id)
	}

	vpcs, groups := map[string]bool{}, map[string]bool{}
	for _, n := range b.Interfaces {
		vpcs[n.VpcId] = true
		for _, id := range n.Groups {
			groups[id] = true
		}
		for _, a := range slices.Concat(n.Ipv6Addresses, n.Ipv6Prefixes) {
			out.Addresses = append(out.Addresses, store.Key(n.SubnetId, a))
		}
		for _, a := range append([]*agentpb.PrivateAddress{{PrivateIp: n.PrivateIp, PublicIp: n.PublicIp}}, n.Secondary...) {
			out.Addresses = append(out.Addresses, store.Key(n.SubnetId, a.PrivateIp))
			if public, err := netip.ParseAddr(a.PublicIp); err == nil {
				out.Public = append(out.Public, public)
			}
		}
	}

	out.VPCs, out.Groups = slices.Sorted(maps.Keys(vpcs)), slices.Sorted(maps.Keys(groups))
	return out, nil
}

// savedAssignment returns the description of a stray guest (size, interfaces and volumes) that its host last received
// from the control plane. The result is empty if the description cannot be decoded.
func savedAssignment(s *model.Stray) *agentpb.KeptGuest {
	out := new(agentpb.KeptGuest)
	if err := proto.Unmarshal(s.Assignment, out); err != nil {
		return new(agentpb.KeptGuest)
	}
	return out
}

// needStrayNetworks makes the host receive a stray's VPCs and security groups, if they exist in the cluster's database.
// The guest's firewall thus follows changes to its groups, and the guest can reach the rest of its VPC.
// needStrayNetworks reports whether the stray is on this host.
func (a *assigner) needStrayNetworks(id string) (exists bool) {
	s := store.Strays.Get(a.r, id)
	if s == nil || s.Host != a.host {
		return false
	}

	for _, id := range s.VPCs {
		if store.VPCs.Get(a.r, id) != nil {
			a.needs["vpc "+id] = true
		}
	}
	for _, id := range s.Groups {
		if store.SecurityGroups.Get(a.r, id) != nil {
			a.needs["rules "+id] = true
		}
	}
	return true
}

// describeStrayInterface returns what other hosts need to know about an interface of a stray, and whether a stray has
// that interface in the VPC.
func (a *assigner) describeStrayInterface(vpc, id string) (out interfaceDetails, exists bool) {
	for s := range store.Strays.List(a.r) {
		if !slices.Contains(s.VPCs, vpc) {
			continue
		}
		for _, n := range savedAssignment(s).GetBoot().GetInterfaces() {
			if n.Id != id || n.VpcId != vpc {
				continue
			}

			exists = true
			if n.Lan != nil {
				continue
			}

			r := &agentpb.Remote{Id: n.Id, VpcId: n.VpcId, SubnetId: n.SubnetId, Mac: n.Mac, PrivateIp: n.PrivateIp}
			out.groups, out.addresses = n.Groups, []string{n.PrivateIp}
			r.Ipv6Addresses, r.Ipv6Prefixes = n.Ipv6Addresses, n.Ipv6Prefixes
			out.ipv6, out.ipv6Prefixes = n.Ipv6Addresses, n.Ipv6Prefixes
			for _, second := range n.Secondary {
				r.Secondary = append(r.Secondary, second.PrivateIp)
				out.addresses = append(out.addresses, second.PrivateIp)
			}

			if host := store.Hosts.Get(a.r, s.Host); s.Holds() && host != nil && host.Underlay.IsValid() {
				r.Host, r.Port = host.Underlay.String(), int32(host.TunnelPort)
				out.remote = locatedItem{host.ID, &agentpb.Item{Key: "remote/" + n.Id, Value: &agentpb.Item_Remote{Remote: r}}}
			}
		}
	}
	return out, exists
}
