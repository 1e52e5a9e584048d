package dispatch

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// needFlowLogs makes the host receive the settings of the flow logs that cover an instance's interfaces. A flow log
// records the network connections of an interface, a subnet or a VPC.
func (a *assigner) needFlowLogs(i *model.Instance) {
	for _, n := range a.interfaces(i) {
		a.needInterfaceFlowLogs(n)
	}
}

// needInterfaceFlowLogs makes the host receive the settings of the flow logs of an interface, its subnet and its VPC.
func (a *assigner) needInterfaceFlowLogs(n *model.Interface) {
	for _, resource := range []string{n.ID, n.Subnet, n.VPC} {
		for f := range store.FlowLogsByResource.All(a.r, resource) {
			a.needs["flowlog "+f.ID] = true
		}
	}
}

// flowLogItem builds the message that gives hosts a flow log's settings. It returns nil if the flow log does not exist.
func (a *assigner) flowLogItem(id string) *agentpb.Item {
	f := store.FlowLogs.Get(a.r, id)
	if f == nil {
		return nil
	}
	return &agentpb.Item{Key: "flowlog/" + f.ID, Value: &agentpb.Item_FlowLog{FlowLog: &agentpb.FlowLog{
		Id: f.ID, Resource: f.Resource, Folder: f.Destination, Traffic: f.Traffic, Format: f.Format, IntervalS: int32(f.Interval),
		Header:  f.DestinationType == "s3", // log files in buckets have a header; log groups do not
		ToGroup: a.hasLogGroup(f.Owned, f.LogGroup), LogToken: f.Grant.Token,
	}}}
}

// hasLogGroup reports whether owner's account has a CloudWatch Logs group with a name in owner's region.
func (a *assigner) hasLogGroup(owner model.Owned, name string) bool {
	return store.LogGroupsByName.Has(a.r, store.Key(owner.Account, owner.Region, name))
}
