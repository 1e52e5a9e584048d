package agent

import (
	"maps"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// reports holds the latest status of every resource, and tracks which statuses the server has not received yet. A
// status is a complete value, so only the latest matters.
type reports struct {
	wake chan struct{} // signaled when takeUnsent may have something to return

	mu          sync.Mutex
	boots       map[string]*agentpb.BootStatus       // by "boot/" + instance ID; a boot is one run of an instance
	volumes     map[string]*agentpb.VolumeStatus     // by "volume/" + ID
	nats        map[string]*agentpb.NATStatus        // NAT gateways, by "nat/" + ID
	nodes       map[string]*agentpb.NodeStatus       // load balancers' proxies on this host, by "node/" + network interface ID
	snapshots   map[string]*agentpb.SnapshotStatus   // by "snapshot/" + ID
	templates   map[string]*agentpb.TemplateStatus   // pre-booted guests for fast launch, by "template/" + ID
	fileServers map[string]*agentpb.FileServerStatus // NFS servers, by "files/" + volume ID
	keptGuests  *agentpb.KeptGuests                  // the guests that this host keeps although no server assigns them
	host        *agentpb.HostStatus                  // nil until the host's first check
	dirty       map[string]bool                      // the keys of the statuses that have not been sent over the current connection to a server
}

func newReports() *reports {
	return &reports{wake: make(chan struct{}, 1), boots: map[string]*agentpb.BootStatus{}, volumes: map[string]*agentpb.VolumeStatus{}, nats: map[string]*agentpb.NATStatus{}, nodes: map[string]*agentpb.NodeStatus{}, snapshots: map[string]*agentpb.SnapshotStatus{}, templates: map[string]*agentpb.TemplateStatus{}, fileServers: map[string]*agentpb.FileServerStatus{}, dirty: map[string]bool{}}
}

// setBoot records the status of an instance's boot.
func (r *reports) setBoot(s *agentpb.BootStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if key := "boot/" + s.InstanceId; !proto.Equal(r.boots[key], s) {
		r.boots[key], r.dirty[key] = s, true
		r.notify()
	}
}

// forgetBoot drops the status of an instance that is no longer assigned.
func (r *reports) forgetBoot(instance string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.boots, "boot/"+instance)
}

// setVolume records the status of a volume.
func (r *reports) setVolume(s *agentpb.VolumeStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if key := "volume/" + s.Id; !proto.Equal(r.volumes[key], s) {
		r.volumes[key], r.dirty[key] = s, true
		r.notify()
	}
}

// volumeLoaded reports whether a volume's latest status says that its file exists and has finished loading from its
// snapshot.
func (r *reports) volumeLoaded(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.volumes["volume/"+id]
	return s != nil && s.State == agentpb.VolumeStatus_CREATED && !s.Loading && !s.Missing && s.Impaired == ""
}

// forgetVolume drops the status of a volume that is no longer assigned to this host. If the volume later moves back
// here, its old status "deleted" must not be sent again.
func (r *reports) forgetVolume(id string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.volumes, "volume/"+id)
}

// setNATs replaces the statuses of all NAT gateways. Gateways that are not in the list are no longer reported.
func (r *reports) setNATs(all []*agentpb.NATStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	previous := r.nats
	r.nats = map[string]*agentpb.NATStatus{}
	for _, s := range all {
		key := "nat/" + s.Id
		r.nats[key] = s
		if !proto.Equal(previous[key], s) {
			r.dirty[key] = true
			r.notify()
		}
	}
}

// setNode records the status of a load balancer's node, its proxy on this host. eni is the ID of the node's network
// interface. A nil status deletes the entry.
func (r *reports) setNode(eni string, s *agentpb.NodeStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := "node/" + eni
	if s == nil {
		delete(r.nodes, key)
	} else if !proto.Equal(r.nodes[key], s) {
		r.nodes[key], r.dirty[key] = s, true
		r.notify()
	}
}

// setSnapshot records the status of a snapshot.
func (r *reports) setSnapshot(s *agentpb.SnapshotStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if key := "snapshot/" + s.Id; !proto.Equal(r.snapshots[key], s) {
		r.snapshots[key], r.dirty[key] = s, true
		r.notify()
	}
}

// snapshotState returns the last reported state of a snapshot.
func (r *reports) snapshotState(id string) agentpb.SnapshotStatus_State {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.snapshots["snapshot/"+id].GetState()
}

// forgetSnapshots drops the statuses of the snapshots for which keep returns false.
func (r *reports) forgetSnapshots(keep func(id string) bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.snapshots, func(_ string, s *agentpb.SnapshotStatus) bool { return !keep(s.Id) })
}

// setTemplate records the status of a fast launch template, a pre-booted guest from whose saved memory new instances
// start. A nil status deletes the entry.
func (r *reports) setTemplate(id string, s *agentpb.TemplateStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := "template/" + id
	if s == nil {
		delete(r.templates, key)
	} else if !proto.Equal(r.templates[key], s) {
		r.templates[key], r.dirty[key] = s, true
		r.notify()
	}
}

// setFileServer records the status of a volume's NFS server. A nil status deletes it.
func (r *reports) setFileServer(volume string, s *agentpb.FileServerStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := "files/" + volume
	if s == nil {
		delete(r.fileServers, key)
	} else if !proto.Equal(r.fileServers[key], s) {
		r.fileServers[key], r.dirty[key] = s, true
		r.notify()
	}
}

// setKeptGuests records the list of guests that this host keeps although no server assigns them.
func (r *reports) setKeptGuests(all *agentpb.KeptGuests) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !proto.Equal(r.keptGuests, all) {
		r.keptGuests, r.dirty[keptKey] = all, true
		r.notify()
	}
}

// setHost records the host's own status, if it has changed enough to be reported.
func (r *reports) setHost(s *agentpb.HostStatus) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if worthReporting(r.host, s) {
		r.host, r.dirty[hostKey] = s, true
		r.notify()
	}
}

// keptKey is the key in reports.dirty for reports.keptGuests.
const keptKey = "kept"

// hostKey is the key in reports.dirty for reports.host.
const hostKey = "host"

// markAllUnsent marks all statuses as unsent, so that a new session sends them again.
func (r *reports) markAllUnsent() {
	r.mu.Lock()
	defer r.mu.Unlock()

	for k := range r.boots {
		r.dirty[k] = true
	}
	for k := range r.volumes {
		r.dirty[k] = true
	}
	for k := range r.nats {
		r.dirty[k] = true
	}
	for k := range r.nodes {
		r.dirty[k] = true
	}
	for k := range r.snapshots {
		r.dirty[k] = true
	}
	for k := range r.fileServers {
		r.dirty[k] = true
	}
	for k := range r.templates {
		r.dirty[k] = true
	}

	r.dirty[keptKey] = true
	if r.host != nil {
		r.dirty[hostKey] = true
	}
	r.notify()
}

// takeUnsent returns a report with the unsent statuses and marks them as sent. It returns nil if there are none.
func (r *reports) takeUnsent() *agentpb.Report {
	r.mu.Lock()
	defer r.mu.Unlock()

	var out agentpb.Report
	for _, k := range slices.Sorted(maps.Keys(r.dirty)) {
		if b := r.boots[k]; b != nil {
			out.Boots = append(out.Boots, b)
		}
		if v := r.volumes[k]; v != nil {
			out.Volumes = append(out.Volumes, v)
		}
		if n := r.nats[k]; n != nil {
			out.Nats = append(out.Nats, n)
		}
		if n := r.nodes[k]; n != nil {
			out.Nodes = append(out.Nodes, n)
		}
		if t := r.templates[k]; t != nil {
			out.Templates = append(out.Templates, t)
		}
		if f := r.fileServers[k]; f != nil {
			out.FileServers = append(out.FileServers, f)
		}
		if s := r.snapshots[k]; s != nil {
			out.Snapshots = append(out.Snapshots, s)
		}
	}

	if r.dirty[keptKey] {
		out.Kept = r.keptGuests
	}
	if r.dirty[hostKey] {
		out.Host = r.host
	}

	clear(r.dirty)
	if len(out.Boots)+len(out.Volumes)+len(out.Nats)+len(out.Nodes)+len(out.Snapshots)+len(out.Templates)+len(out.FileServers) == 0 && out.Kept == nil && out.Host == nil {
		return nil
	}
	return &out
}

// notify wakes the goroutine that sends reports, without blocking.
func (r *reports) notify() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// phase returns how far an instance's start number epoch has progressed, as last reported: one of the boot.Phase
// constants, or PhaseAssigned before any report.
func (r *reports) phase(instance string, epoch int64) int32 {
	r.mu.Lock()
	defer r.mu.Unlock()
	if b := r.boots["boot/"+instance]; b != nil && b.Epoch >= epoch {
		return b.Phase
	}
	return boot.PhaseAssigned
}
