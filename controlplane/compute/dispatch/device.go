package dispatch

import (
	"context"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// reportDevices records the devices, such as GPUs, that a host can pass through to guests. During an upgrade, the
// session keeps status until all servers support the table of devices. A call with a nil status only tries to write
// that kept status. Only the goroutine that receives from the host may call reportDevices.
func (s *Server) reportDevices(ctx context.Context, ses *session, status *agentpb.HostStatus) error {
	if status != nil {
		ses.pendingDevices = status
	}
	if ses.pendingDevices == nil || !s.DB.Stale().Knows(schema.Devices) {
		return nil
	}

	var found []model.FoundDevice
	for _, d := range ses.pendingDevices.Devices {
		found = append(found, model.FoundDevice{
			DeviceRef:   model.DeviceRef{Kind: d.Kind, Name: d.Id, Identity: d.Identity},
			Description: d.Description, Aliases: d.Aliases, Members: d.Members, Parents: d.Parents, Refusal: d.Refusal,
			NUMANode: int(d.NumaNode), GPU: d.Gpu, Network: d.Network, SizeMiB: int(d.SizeMib),
		})
	}
	ses.pendingDevices = nil

	if len(found) == 0 && store.HostDevices.Get(s.DB.Stale(), ses.host) == nil {
		return nil
	}

	return s.DB.Update(ctx, store.Meta{Action: "ReportDevices", Actor: ses.host}, func(tx *store.Tx) error {
		if !s.isCurrentSession(ses) {
			return nil // do not overwrite the report of a newer session
		}
		return lifecycle.ReportDevices(tx, ses.host, found)
	})
}

// toBootDevices converts the host devices that are passed through to a guest to the protocol's messages.
func toBootDevices(refs []model.DeviceRef) (out []*agentpb.BootDevice) {
	for _, d := range refs {
		out = append(out, &agentpb.BootDevice{Kind: d.Kind, Id: d.Name, Identity: d.Identity})
	}
	return out
}

// fromBootDevices reverses toBootDevices.
func fromBootDevices(devices []*agentpb.BootDevice) (out []model.DeviceRef) {
	for _, d := range devices {
		out = append(out, model.DeviceRef{Kind: d.Kind, Name: d.Id, Identity: d.Identity})
	}
	return out
}
