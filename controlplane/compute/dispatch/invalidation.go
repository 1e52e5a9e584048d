package dispatch

import (
	"iter"
	"reflect"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// What a write concerns besides the cells that have read the row: cells that are to be there
// from now on, and all sessions.

// source is a row because of which a host has something.
type source struct {
	kind sourceKind
	id   string
}

type sourceKind byte

const (
	ofHost     sourceKind = iota // its own row
	ofBoots                      // an instance's boots on the host
	ofVolume                     //
	ofNAT                        // a row of lifecycle.BoxTables
	ofStray                      //
	ofSnapshot                   // one that is to be made
	ofExport                     // an image that is to be written into a bucket
	ofLine                       // a line of snapshots, of which some are to be removed
)

// sources yields the hosts that have something because of a written row, now or before.
func sources(x store.Write) iter.Seq2[string, source] {
	return func(yield func(string, source) bool) {
		_ = each(store.Boots, x, func(b *model.Boot) bool { return yield(b.Host, source{ofBoots, b.Instance}) }) &&
			each(store.Volumes, x, func(v *model.Volume) bool {
				return !slices.ContainsFunc(v.Hosts(), func(h string) bool { return !yield(h, source{ofVolume, v.ID}) })
			}) &&
			!slices.ContainsFunc(lifecycle.BoxTables, func(t *store.Table[*model.NATGateway]) bool {
				return !each(t, x, func(g *model.NATGateway) bool { return yield(g.Host, source{ofNAT, g.ID}) })
			}) &&
			each(store.Strays, x, func(s *model.Stray) bool { return yield(s.Host, source{ofStray, s.ID}) }) &&
			each(store.Snapshots, x, func(s *model.Snapshot) bool {
				return !s.Busy() || yield(s.Host, source{ofSnapshot, s.ID}) && yield(s.Host, source{ofLine, s.Line})
			}) &&
			each(store.ImageTasks, x, func(t *model.ImageTask) bool { return !t.Exports() || yield(t.Host, source{ofExport, t.ID}) })
	}
}

// interfacesOf yields interfaces that are or were in a VPC by a written row.
func interfacesOf(x store.Write) iter.Seq2[string, string] {
	return func(yield func(vpc, id string) bool) {
		_ = each(store.Interfaces, x, func(n *model.Interface) bool { return yield(n.VPC, n.ID) }) &&
			each(store.Strays, x, func(s *model.Stray) bool {
				for _, n := range guest(s).GetBoot().GetInterfaces() {
					if !yield(n.VpcId, n.Id) {
						return false
					}
				}
				return true
			})
	}
}

// each calls fn with a write's row as it was and as it is, if it was to this table, until fn
// returns false.
func each[R any](t *store.Table[*R], x store.Write, fn func(*R) bool) bool {
	was, is, ok := t.In(x)
	return !ok || (was == nil || fn(was)) && (is == nil || fn(is))
}

// everybody is what every session looks up besides its host's set: who is in the cluster, and who was
// removed.
type everybody struct{ notes }

// make implements cell.
func (e *everybody) make(s *sets) {
	s.look(e, "", func(a *assigner) { members(a.r) })
	for _, h := range s.hosts {
		h.hint()
	}
}

// matters reports whether a write can change what hosts are sent. Much is made of the rows of
// hosts and networks, and those change often by what hosts report, and by tags.
func matters(x store.Write) bool {
	if was, is, ok := store.Hosts.In(x); ok {
		return !alike(was, is, func(h *model.Host) {
			h.Up, h.UpChanged, h.Cordoned, h.Draining = false, h.Registered, false, false
			h.DiskMiB, h.FreeMiB, h.GrowthMiB, h.Unready, h.Machines, h.CPU = 0, 0, 0, "", nil, ""
			h.LANs, h.Encryption = model.HostLANs{}, model.HostEncryption{Keys: h.Encryption.Keys}
			h.Edge = model.HostEdge{IPv6: h.Edge.IPv6} // the AAAA records of aliases follow the mode and the LAN's prefix
			h.Edge.IPv6.Problem = ""
			h.Machine, h.Failing, h.RepositoryPlace, h.LastRepository = "", model.Failing{}, "", ""
			h.Retiring, h.RetireProblem = false, ""
		})
	}
	if was, is, ok := store.VPCs.In(x); ok {
		return !alike(was, is, func(v *model.VPC) { v.Tags = nil })
	}
	if was, is, ok := store.HostedZones.In(x); ok { // the serial changes with each record set
		return !alike(was, is, func(z *model.HostedZone) { z.Serial, z.Comment, z.Tags, z.Authorized = 0, "", nil, nil })
	}
	if was, is, ok := store.Subnets.In(x); ok {
		return !alike(was, is, func(s *model.Subnet) { s.Tags = nil })
	}
	if was, is, ok := store.SecurityGroups.In(x); ok {
		return !alike(was, is, func(g *model.SecurityGroup) { g.Tags = nil })
	}
	return true
}

// alike compares two rows without what strip takes away.
func alike[R any](was, is *R, strip func(*R)) bool {
	if was == nil || is == nil {
		return was == is
	}
	a, b := *was, *is
	strip(&a)
	strip(&b)
	return reflect.DeepEqual(a, b)
}
