package dispatch

import (
	"iter"
	"reflect"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The items (messages) that tell each host what to run are cached in cells. A cell is a value computed from database
// rows, and a write invalidates the cells that have read the written row. A cell that does not exist yet has read
// nothing, so this file lists the writes that create cells. It also filters out writes that cannot affect any host.

// source identifies a row that causes a host to receive items.
type source struct {
	kind sourceKind
	id   string
}

// sourceKind says which kind of row a source is.
type sourceKind byte

const (
	sourceHost         sourceKind = iota // the host's own row
	sourceBoots                          // an instance's boots (its runs) on the host
	sourceVolume                         // a volume with a file on the host
	sourceNetworkNode                    // a NAT gateway, load balancer node or other network service that the host runs
	sourceRouterBox                      // a gateway that the host runs
	sourceStray                          // a guest that the host has but the database does not know
	sourceSnapshot                       // a snapshot that the host must create
	sourceExport                         // an image that the host must export to a bucket
	sourceSnapshotLine                   // a chain of snapshots that share blocks, some of which the host must delete
)

// sourcesOf yields the ID of each host that a written row concerns, before or after the write, together with the source
// that identifies the row.
func sourcesOf(x store.Write) iter.Seq2[string, source] {
	return func(yield func(string, source) bool) {
		_ = eachVersion(store.Boots, x, func(b *model.Boot) bool { return yield(b.Host, source{sourceBoots, b.Instance}) }) &&
			eachVersion(store.Volumes, x, func(v *model.Volume) bool {
				return !slices.ContainsFunc(v.Hosts(), func(h string) bool { return !yield(h, source{sourceVolume, v.ID}) })
			}) &&
			!slices.ContainsFunc(lifecycle.NodesByHost, func(index *store.Index[*model.NetworkNode]) bool {
				return !eachVersion(index.Table(), x, func(g *model.NetworkNode) bool { return yield(g.Host, source{sourceNetworkNode, g.ID}) })
			}) &&
			eachVersion(store.RouterBoxes, x, func(b *model.RouterBox) bool { return yield(b.Host, source{sourceRouterBox, b.ID}) }) &&
			eachVersion(store.Strays, x, func(s *model.Stray) bool { return yield(s.Host, source{sourceStray, s.ID}) }) &&
			eachVersion(store.Snapshots, x, func(s *model.Snapshot) bool {
				return !slices.ContainsFunc(s.BusyHosts(), func(h string) bool {
					return !yield(h, source{sourceSnapshot, s.ID}) || !yield(h, source{sourceSnapshotLine, s.Line})
				})
			}) &&
			eachVersion(store.ImageTasks, x, func(t *model.ImageTask) bool { return !t.Exports() || yield(t.Host, source{sourceExport, t.ID}) })
	}
}

// interfacesOf yields the VPC ID and the interface ID of each network interface in a written row, before or after the
// write.
func interfacesOf(x store.Write) iter.Seq2[string, string] {
	return func(yield func(vpc, id string) bool) {
		_ = eachVersion(store.Interfaces, x, func(n *model.Interface) bool { return yield(n.VPC, n.ID) }) &&
			eachVersion(store.Strays, x, func(s *model.Stray) bool {
				for _, n := range savedAssignment(s).GetBoot().GetInterfaces() {
					if !yield(n.VpcId, n.Id) {
						return false
					}
				}
				return true
			})
	}
}

// eachVersion calls fn with the old and the new version of a write's row, if the write was to table t. If fn returns
// false, eachVersion stops and returns false.
func eachVersion[R any](t *store.Table[*R], x store.Write, fn func(*R) bool) bool {
	was, is, ok := t.In(x)
	return !ok || ((was == nil || fn(was)) && (is == nil || fn(is)))
}

// membershipCell is a cell that stores no value, and only detects changes to the cluster's servers, removed machines
// and CA certificates. It then wakes all hosts' sessions, because each session sends that information to its host.
type membershipCell struct{ readSet }

// recompute implements cell.
func (e *membershipCell) recompute(s *assignmentCache) {
	s.trackReads(e, "", func(a *assigner) { buildServerList(a.r) })
	for _, h := range s.hosts {
		h.notify()
	}
}

// affectsAssignments reports whether a write can change the items that any host receives. Many cells read the rows of
// hosts and networks. Those rows often change only in fields that no item uses, such as free space or tags, and
// ignoring such writes saves recomputing all those cells.
func affectsAssignments(x store.Write) bool {
	if was, is, ok := store.Hosts.In(x); ok {
		return !equalIgnoring(was, is, func(h *model.Host) {
			h.Up, h.UpChanged, h.Cordoned, h.Draining = false, h.Registered, false, false
			h.DiskMiB, h.FreeMiB, h.GrowthMiB, h.Unready, h.Machines, h.CPU = 0, 0, 0, "", nil, ""
			h.MemoryPressure, h.Swap = "", model.HostSwap{}
			h.LANs, h.Encryption = model.HostLANs{}, model.HostEncryption{Keys: h.Encryption.Keys}
			h.Edge = model.HostEdge{IPv6: h.Edge.IPv6} // DNS alias records depend on the IPv6 mode and the LAN's prefix
			h.Edge.IPv6.Problem = ""
			h.Machine, h.Failing, h.RepositoryPlace, h.LastRepository, h.PeerCopies = "", model.Failing{}, "", "", ""
			h.Maintenance = h.Registered
			h.Retiring, h.RetireProblem, h.Pools, h.Drives = false, "", nil, nil
		})
	}
	if was, is, ok := store.VPCs.In(x); ok {
		return !equalIgnoring(was, is, func(v *model.VPC) { v.Tags = nil })
	}
	// Ignore the DNS zone's serial number, which changes whenever one of its records does.
	if was, is, ok := store.HostedZones.In(x); ok {
		return !equalIgnoring(was, is, func(z *model.HostedZone) { z.Serial, z.Comment, z.Tags, z.Authorized = 0, "", nil, nil })
	}
	if was, is, ok := store.Subnets.In(x); ok {
		return !equalIgnoring(was, is, func(s *model.Subnet) { s.Tags = nil })
	}
	if was, is, ok := store.SecurityGroups.In(x); ok {
		return !equalIgnoring(was, is, func(g *model.SecurityGroup) { g.Tags = nil })
	}
	return true
}

// equalIgnoring reports whether two rows are equal, ignoring the fields that strip clears.
func equalIgnoring[R any](was, is *R, strip func(*R)) bool {
	if was == nil || is == nil {
		return was == is
	}
	a, b := *was, *is
	strip(&a)
	strip(&b)
	return reflect.DeepEqual(a, b)
}
