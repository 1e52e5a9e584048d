package adminapi

import (
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/load"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

func (a *API) registerHosts(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/hosts", answer(a.hosts))
	handle("GET /v1/hosts/{id}", answer(a.host))
	handle("GET /v1/hosts/{id}/guests", answer(a.guestLoads))
	handle("GET /v1/hosts/{id}/doctor", answer(a.diagnose))
	handle("GET /v1/instances/{id}/outside-ipv6", answer(a.outsideIPv6))
	handle("PATCH /v1/hosts/{id}", answer(a.setHost))
	handle("POST /v1/hosts/{id}/cordon", answer(a.onHost("CordonHost", cordon)))
	handle("POST /v1/hosts/{id}/uncordon", answer(a.onHost("UncordonHost", func(tx *store.Tx, id string) ([]string, error) { return nil, lifecycle.Cordon(tx, id, false) })))
	handle("POST /v1/hosts/{id}/approve", answer(a.onHost("ApproveHost", func(tx *store.Tx, id string) ([]string, error) { return nil, lifecycle.Approve(tx, id) })))
	handle("POST /v1/hosts/{id}/drain", answer(a.drain))
	handle("POST /v1/hosts/{id}/start-drained", withBody(a.startDrained))
	a.registerHostData(handle)
	a.registerPools(handle)
	a.registerCeph(handle)
	a.registerReplication(handle)
	handle("GET "+PathCPUModels, answer(a.cpuModels))
	handle("PUT "+PathCPUModels, withBody(a.setCPUModel))
	handle("GET "+PathEncryption, answer(a.encryption))
	handle("PUT "+PathEncryption, withBody(a.setEncryption))
	handle("GET "+PathRebalancing, answer(a.rebalancing))
	handle("PUT "+PathRebalancing, withBody(a.setRebalancing))
	handle("GET "+PathRebalancePlan, answer(a.rebalancePlan))
	handle("GET "+PathCloudSettings, answer(a.cloudSettings))
	handle("GET "+PathCloudSettings+"/{name}", answer(a.cloudSetting))
	handle("PUT "+PathCloudSettings+"/{name}", withBody(a.setCloudSetting))
}

// HostView is a host as `mica host list` shows it.
type HostView struct {
	model.Host
	UsedVCPUs         int
	UsedMemoryMiB     int
	ReservedMemoryMiB int
	Guests            int
	NUMA              []NodeView `json:",omitempty"`
	DedicatedHost     string     // h-...
	Owner             string     // of the dedicated instances on it, or of the Dedicated Host
	Trouble           string     // why boots are not placed on the host, or only one at a time
	Waits             string     // which change that the host has reported needs the operator's approval
	Program           string     `json:",omitempty"` // the version of its agent, while that is connected
	FullPools         []string   `json:",omitempty"` // the names of its pools that are nearly full
	// SwapWarnings say what to change about its swap, if its memory ratio is above 1.
	SwapWarnings []string `json:",omitempty"`
	// Load is measured. It is nil while the host is down or reports no metrics.
	Load *load.Load `json:",omitempty"`
}

// State returns a short status that shows whether the host accepts instances.
func (h *HostView) State() string {
	switch {
	case !h.Up:
		return "down"
	case h.Retiring:
		return "retiring"
	case !h.Maintenance.IsZero():
		return "in maintenance"
	case h.Draining:
		return "draining"
	case h.Cordoned:
		return "cordoned"
	case h.Unready != "":
		return "not ready"
	case h.Waits != "" && h.Waits == h.Trouble:
		return "to be approved"
	case h.MemoryPressure != "":
		return "low memory"
	case h.Trouble != "":
		return "failing"
	}
	return "up"
}

// HostDetail is a host as `mica host show` shows it.
type HostDetail struct {
	HostView
	Instances    []InstanceView   // that are on it
	Volumes      int              // files of instances, running and stopped
	Reservations map[string]int   // free slots, by capacity reservation
	FileSystems  []FileSystemView `json:",omitempty"`
	// Only is the data that has no current copy on another machine.
	Only []copies.Item `json:",omitempty"`
}

func hostView(r store.Reader, h *model.Host) HostView {
	row := HostView{Host: *h, Trouble: lifecycle.WhySkipped(h), Waits: lifecycle.PendingApproval(h), NUMA: nodeViews(r, h), FullPools: fullPools(h)}
	if u := store.HostUsage.Get(r, h.ID); u != nil {
		row.UsedVCPUs, row.UsedMemoryMiB, row.Guests, row.ReservedMemoryMiB = u.VCPUs, u.MemoryMiB, u.Boots, u.ReservedMemoryMiB
		row.DedicatedHost, row.Owner = u.Allocation, u.AllocatedTo+u.Owner
	}
	return row
}

func (a *API) hosts(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []HostView{}
	programs := a.programs()
	for h := range store.Hosts.List(v) {
		out = append(out, a.liveHostView(v, h, programs))
	}
	return out, nil
}

// diagnose runs the checks of `mica doctor` on a host.
func (a *API) diagnose(r *http.Request) (any, error) {
	h, err := lifecycle.FindHost(a.DB.Stale(), r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	reply, err := a.Hosts.Command(r.Context(), h.ID, &agentpb.Command{Kind: &agentpb.Command_Diagnose{Diagnose: &agentpb.Diagnose{}}})
	if err != nil {
		return nil, apierr.WithStatus(http.StatusServiceUnavailable, "Unavailable", "%s was not checked: %v", h.Name, err)
	}
	return json.RawMessage(reply.Data), nil
}

func (a *API) host(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	h, err := lifecycle.FindHost(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	out := HostDetail{HostView: a.liveHostView(v, h, a.programs()), Instances: []InstanceView{}, Reservations: map[string]int{}}
	for b := range store.BootsByHost.All(v, h.ID) {
		if i := store.Instances.Get(v, b.Instance); i != nil && b.Phase < model.PhaseEnded {
			out.Instances = append(out.Instances, a.view(v, i))
		}
	}
	slices.SortFunc(out.Instances, func(x, y InstanceView) int { return strings.Compare(x.ID, y.ID) })
	_, fileSystems := lifecycle.ResidentsOf(v, h.ID)
	out.FileSystems = fileSystemViews(v, fileSystems)
	out.Only = copies.Without(v, copies.Machine{Host: h.ID})
	for range store.VolumesByHost.All(v, h.ID) {
		out.Volumes++
	}
	for c := range store.CapacityReservationsBySlot.All(v, h.ID) {
		out.Reservations[c.ID] = c.Slots[h.ID]
	}
	return out, nil
}

// HostSettings are the host settings that an operator can change. A nil field keeps its value.
type HostSettings struct {
	Rack          *string `json:"rack,omitempty"`
	VCPURatio     *int    `json:"vcpu_ratio,omitempty"`
	MemoryPercent *int    `json:"memory_percent,omitempty"`
}

func (a *API) setHost(r *http.Request) (any, error) {
	var in HostSettings
	d := json.NewDecoder(io.LimitReader(r.Body, 1<<16))
	d.DisallowUnknownFields()
	if err := d.Decode(&in); err != nil {
		return nil, apierr.New("InvalidParameterValue", "invalid host settings: %v", err)
	}
	if (in.VCPURatio != nil && (*in.VCPURatio < 0 || *in.VCPURatio > 1000)) || (in.MemoryPercent != nil && (*in.MemoryPercent < 0 || *in.MemoryPercent > 1000)) {
		return nil, apierr.New("InvalidParameterValue", "the CPU ratio must be from 0 to 1000, and the memory ratio from 0 to 10 (1000%%); "+
			"0 uses the cluster's setting")
	}
	return a.onHost("SetHost", func(tx *store.Tx, id string) ([]string, error) {
		next := *store.Hosts.Get(tx, id)
		if in.Rack != nil {
			next.Rack = *in.Rack
		}
		if in.VCPURatio != nil {
			next.VCPURatio = *in.VCPURatio
		}
		if in.MemoryPercent != nil {
			next.MemoryPercent = *in.MemoryPercent
		}
		return nil, store.Hosts.Put(tx, &next)
	})(r)
}

// HostChange is the answer to a command on a host.
type HostChange struct {
	Host    string   `json:"host"`
	Stopped []string `json:"stopped,omitempty"` // the instances that the command stopped
	Moving  []string `json:"moving,omitempty"`  // the instances that are migrating now
	Waiting []string `json:"waiting,omitempty"` // the instances that migrate after those
	// Why has the reasons for stopping instances instead of migrating them.
	Why map[string]string `json:"why,omitempty"`
	// Loss is what the command destroys, or restores from an earlier snapshot.
	Loss []copies.Item `json:"loss,omitempty"`
	// Left is what a failover leaves on the host.
	Left []copies.Item `json:"left,omitempty"`
	// Digest identifies Loss. A command with the parameter accept=DIGEST fails if it would affect other data.
	Digest string `json:"digest,omitempty"`
	// Absent are other hosts that a restored server still waits for. They may have newer copies of what is in Loss.
	Absent []string `json:"absent,omitempty"`
	// Stays is the data that only a drained host has.
	Stays []copies.Item `json:"stays,omitempty"`
}

// onHost returns a handler for an audited change to one host.
func (a *API) onHost(action string, change func(*store.Tx, string) ([]string, error)) func(*http.Request) (any, error) {
	return func(r *http.Request) (any, error) {
		var out HostChange
		err := a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, func(tx *store.Tx) error {
			h, err := lifecycle.FindHost(tx, r.PathValue("id"))
			if err != nil {
				return err
			}
			out.Host = h.ID
			out.Stopped, err = change(tx, h.ID)
			return err
		})
		return out, err
	}
}

// drain empties a host, by migrating its running instances or by stopping them all.
func (a *API) drain(r *http.Request) (any, error) {
	if r.URL.Query().Get("stop") == "true" {
		return a.onHost("DrainHost", lifecycle.Drain)(r)
	}
	var out HostChange
	err := a.DB.Update(r.Context(), store.Meta{Action: "DrainHost", Actor: "operator"}, func(tx *store.Tx) error {
		h, err := hostToDrain(tx, r.PathValue("id"))
		if err != nil {
			return err
		}
		did, err := lifecycle.Evacuate(tx, h.ID, a.Placement)
		out = HostChange{Host: h.ID, Stopped: slices.Sorted(maps.Keys(did.Stopped)), Moving: did.Moving, Waiting: did.Waiting, Why: did.Stopped}
		out.Stays = staying(tx, h.ID, slices.Concat(did.Moving, did.Waiting))
		return err
	})
	return out, err
}
