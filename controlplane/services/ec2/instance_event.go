package ec2

import (
	"crypto/sha256"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
)

// eventShown is how long an event is described after it is over.
const eventShown = 14 * 24 * time.Hour

// eventsOf returns an instance's scheduled events: a stop for maintenance, and a restart of its guest that is or was under way.
func eventsOf(i *instanceRow) []*gen.InstanceStatusEvent {
	out := []*gen.InstanceStatusEvent{}
	b := i.boot
	if i.state == model.StateRunning && b != nil && !b.ScheduledStop.IsZero() {
		out = append(out, &gen.InstanceStatusEvent{
			InstanceEventId: new(b.StopEventID()), Code: new(model.StopEventCode), Description: new(model.StopEventDescription), NotBefore: &b.ScheduledStop,
		})
	}
	if i.state != model.StateRunning || b == nil || b.Restart.Why == "" {
		return out
	}
	sum := sha256.Sum256([]byte(b.ID))
	id := fmt.Sprintf("instance-event-0%x", sum[:8])
	code, text := "instance-reboot", "The instance is being restarted: "+b.Restart.Why
	if b.Restart.ByHost {
		code = "system-reboot"
	}
	e := &gen.InstanceStatusEvent{InstanceEventId: &id, Code: &code, Description: &text, NotBefore: &b.Restart.After}
	if b.Phase >= model.PhaseRunning {
		if i.r.Now().Sub(b.LastChange) > eventShown {
			return out
		}
		text, e.NotAfter = "[Completed] "+text, &b.LastChange // tools skip events with this prefix
	}
	return append(out, e)
}
