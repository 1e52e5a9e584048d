package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (a *API) registerInstanceMonitoring(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "MonitorInstances", Resource: "instance", Mutates: true}, func(c *action.Call, in *gen.MonitorInstancesRequest) (*gen.MonitorInstancesResult, error) {
		all, err := setMonitoring(c, in.InstanceIds, true)
		return &gen.MonitorInstancesResult{InstanceMonitorings: all}, err
	})
	wire.Handle(r, wire.Spec{Name: "UnmonitorInstances", Resource: "instance", Mutates: true}, func(c *action.Call, in *gen.UnmonitorInstancesRequest) (*gen.UnmonitorInstancesResult, error) {
		all, err := setMonitoring(c, in.InstanceIds, false)
		return &gen.UnmonitorInstancesResult{InstanceMonitorings: all}, err
	})
	wire.Handle(r, wire.Spec{Name: "GetPasswordData", Resource: "instance"}, getPasswordData)
}

// setMonitoring stores the monitoring setting of instances, and returns the transitional state, as EC2 does.
func setMonitoring(c *action.Call, wanted []string, on bool) ([]*gen.InstanceMonitoring, error) {
	if len(wanted) == 0 {
		return nil, resource.MissingParameter("InstanceId")
	}
	rows, err := instanceListing.ByIDs(c, wanted)
	if err != nil {
		return nil, err
	}
	out := make([]*gen.InstanceMonitoring, 0, len(rows))
	for _, i := range rows {
		state := monitoringState(i)
		if i.Monitoring != on {
			state = "disabling"
			if on {
				state = "pending"
			}
			next := *i.Instance
			next.Monitoring = on
			if err := store.Instances.Put(c.Tx, &next); err != nil {
				return nil, err
			}
		}
		out = append(out, &gen.InstanceMonitoring{InstanceId: &i.ID, Monitoring: &gen.Monitoring{State: &state}})
	}
	return out, nil
}
