package ec2

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (a *API) registerTopology(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeInstanceTopology"}, describeTopology)
}

var topologyListing = &resource.Listing[*instanceRow]{
	Action: "DescribeInstanceTopology", Kind: resource.Instances.Kind, Rows: instanceListing.Rows, Get: instanceListing.Get, ID: instanceListing.ID,
	Filters: wire.FilterTable[*instanceRow]{Fields: map[string]instanceField{
		"availability-zone": func(i *instanceRow) []string { return resource.StringValue(i.Zone) },
		"instance-type":     func(i *instanceRow) []string { return resource.StringValue(i.Type) },
		"zone-id":           func(i *instanceRow) []string { return resource.StringValue(model.ZoneID(i.Zone)) },
	}},
	Limits: wire.PageLimits{Min: 1, Max: 100, NotWithIDs: "instanceIds"},
}

// describeTopology says which of the caller's running instances are near each other.
func describeTopology(c *action.Call, in *gen.DescribeInstanceTopologyRequest) (*gen.DescribeInstanceTopologyResult, error) {
	var groups []string
	for _, name := range in.GroupNames {
		g := store.PlacementGroupsByName.First(c, store.Key(c.Account, c.Region, name))
		if g == nil {
			return nil, noGroup(name)
		}
		groups = append(groups, g.ID)
	}
	wanted := func(i *instanceRow) bool {
		return i.state == model.StateRunning && (groups == nil || slices.Contains(groups, i.Placement.GroupID))
	}
	if in.MaxResults == nil && len(in.InstanceIds) == 0 {
		in.MaxResults = new(int64(20)) // EC2's default
	}
	rows, next, err := topologyListing.Where(wanted).Page(c, in.InstanceIds, in.Filters, in.MaxResults, in.NextToken)
	rows = slices.DeleteFunc(rows, func(i *instanceRow) bool { return !wanted(i) })
	return &gen.DescribeInstanceTopologyResult{NextToken: next, Instances: kit.Map(rows, toTopology)}, err
}

// toTopology returns an instance's network nodes from the top down: zone, rack and host. Node names differ for each
// account, so that accounts cannot discover that they are neighbours.
func toTopology(i *instanceRow) *gen.InstanceTopology {
	rack := ""
	if h := store.Hosts.Get(i.r, i.boot.Host); h != nil {
		rack = h.Rack
	}
	out := &gen.InstanceTopology{InstanceId: &i.ID, InstanceType: &i.Type, AvailabilityZone: &i.Zone, ZoneId: new(model.ZoneID(i.Zone)), NetworkNodes: []string{
		networkNode(i.Account, i.Zone), networkNode(i.Account, i.Zone, rack), networkNode(i.Account, i.Zone, rack, i.boot.Host),
	}}
	if g := store.PlacementGroups.Get(i.r, i.Placement.GroupID); g != nil {
		out.GroupName = &g.Name
	}
	return out
}

func networkNode(parts ...string) string {
	sum := sha256.Sum256([]byte(store.Key(parts...)))
	return "nn-" + hex.EncodeToString(sum[:])[:17]
}
