package ec2_test

import (
	"encoding/json"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
)

// A deletion creates a resource, deletes it and returns its ID.
type deletion struct {
	idParameter string // of the Describe action
	state       string
	onlyByID    bool
	run         func(c *cloud) string
}

var deletions = map[string]deletion{
	"DescribeCustomerGateways": {"CustomerGatewayId.1", "deleted", false, (*cloud).deletedCustomerGateway},
	"DescribeVpnGateways": {"VpnGatewayId.1", "deleted", false, func(c *cloud) string {
		id := c.vpnGateway()
		ok[gen.DeleteVpnGatewayResult](c, "DeleteVpnGateway", "VpnGatewayId", id)
		return id
	}},
	"DescribeVpnConnections": {"VpnConnectionId.1", "deleted", false, func(c *cloud) string {
		id := withSite(c).connect()
		ok[gen.DeleteVpnConnectionResult](c, "DeleteVpnConnection", "VpnConnectionId", id)
		return id
	}},
	"DescribeTransitGateways": {"TransitGatewayIds.1", "deleted", false, func(c *cloud) string {
		return *c.deletedTransitGateway().TransitGatewayId
	}},
	"DescribeTransitGatewayRouteTables": {"TransitGatewayRouteTableIds.1", "deleted", false, func(c *cloud) string {
		return *c.deletedTransitGateway().Options.AssociationDefaultRouteTableId
	}},
	"DescribeTransitGatewayAttachments":    {"TransitGatewayAttachmentIds.1", "deleted", false, (*cloud).deletedAttachment},
	"DescribeTransitGatewayVpcAttachments": {"TransitGatewayAttachmentIds.1", "deleted", false, (*cloud).deletedAttachment},
	"DescribeVpcEndpoints": {"VpcEndpointId.1", "deleted", false, func(c *cloud) string {
		vpc := c.vpc("10.0.0.0/16")
		id := *ok[gen.CreateVpcEndpointResult](c, "CreateVpcEndpoint", "VpcId", vpc, "ServiceName", "com.amazonaws."+region+".s3").VpcEndpoint.VpcEndpointId
		ok[gen.DeleteVpcEndpointsResult](c, "DeleteVpcEndpoints", "VpcEndpointId.1", id)
		ok[gen.DeleteVpcResult](c, "DeleteVpc", "VpcId", vpc)
		return id
	}},
	"DescribeVpcBlockPublicAccessExclusions": {"ExclusionId.1", "delete-complete", false, func(c *cloud) string {
		id := c.exclude("VpcId", c.vpc("10.0.0.0/16"), "allow-egress")
		ok[gen.DeleteVpcBlockPublicAccessExclusionResult](c, "DeleteVpcBlockPublicAccessExclusion", "ExclusionId", id)
		return id
	}},
	"DescribeManagedPrefixLists": {"PrefixListId.1", "delete-complete", true, func(c *cloud) string {
		id := c.prefixList(1, "10.0.0.0/8")
		ok[gen.DeleteManagedPrefixListResult](c, "DeleteManagedPrefixList", "PrefixListId", id)
		return id
	}},
	"DescribePlacementGroups": {"GroupId.1", "deleted", true, func(c *cloud) string {
		id := *ok[gen.CreatePlacementGroupResult](c, "CreatePlacementGroup", "GroupName", "g", "Strategy", "spread").PlacementGroup.GroupId
		ok[gen.DeletePlacementGroupResult](c, "DeletePlacementGroup", "GroupName", "g")
		return id
	}},
	"DescribeClientVpnEndpoints": {"ClientVpnEndpointId.1", "deleted", true, func(c *cloud) string {
		e := &model.ClientVPNEndpoint{ID: ids.New(ids.ClientVPN), Owned: model.Owned{Account: me, Region: region}, Address: netip.MustParseAddr("100.127.0.9")}
		c.update(func(tx *store.Tx) error { return store.ClientVPNEndpoints.Put(tx, e) })
		ok[gen.DeleteClientVpnEndpointResult](c, "DeleteClientVpnEndpoint", "ClientVpnEndpointId", e.ID)
		return e.ID
	}},
	"DescribeVpcEndpointServiceConfigurations": {"ServiceId.1", "Deleted", true, func(c *cloud) string {
		s := &model.VPCEndpointService{ID: ids.New(resource.EndpointServices.Kind.Prefix), Owned: model.Owned{Account: me, Region: region}}
		c.update(func(tx *store.Tx) error { return store.VPCEndpointServices.Put(tx, s) })
		ok[gen.DeleteVpcEndpointServiceConfigurationsResult](c, "DeleteVpcEndpointServiceConfigurations", "ServiceId.1", s.ID)
		return s.ID
	}},
}

// withoutDeletion has the other actions whose results can have such a state, with the reason.
var withoutDeletion = map[string]string{
	"DescribeFleets":                   "the row stays, and its loop removes it",
	"DescribeInstanceConnectEndpoints": "the row stays, and its loop removes it",
	"DescribeNatGateways":              "the row stays, and its loop removes it",
	"DescribeVpcPeeringConnections":    "the row stays, and its loop removes it",
	"DescribeVpcEndpointConnections":   "it lists no resource, but the endpoints that other accounts have now",
	"DescribeVolumes":                  "a volume is listed as deleting, and clients then wait for InvalidVolume.NotFound",
}

func (c *cloud) deletedCustomerGateway() string {
	id := *ok[gen.CreateCustomerGatewayResult](c, "CreateCustomerGateway", "Type", "ipsec.1", "IpAddress", "198.51.100.1").CustomerGateway.CustomerGatewayId
	ok[gen.DeleteCustomerGatewayResult](c, "DeleteCustomerGateway", "CustomerGatewayId", id)
	return id
}

// resultOf returns a Describe action's result as JSON, or "" after an error.
func (c *cloud) resultOf(action string, params ...string) string {
	out, _, err := c.raw(action, params...)
	if err != nil {
		return ""
	}
	text, err := json.Marshal(out)
	require.NoError(c.t, err)
	return string(text)
}

func TestDeletedResourcesStayListed(t *testing.T) {
	for action, d := range deletions {
		t.Run(action, func(t *testing.T) {
			c := newCloud(t)
			id := d.run(c)

			if got := c.resultOf(action, d.idParameter, id); !strings.Contains(got, id) || !strings.Contains(got, `"`+d.state+`"`) {
				t.Errorf("by its ID: %s", got)
			}
			if got := c.resultOf(action, "MaxResults", "100") + c.resultOf(action); strings.Contains(got, id) == d.onlyByID {
				t.Errorf("among all: %s", got)
			}
			for _, stranger := range []*cloud{c.as(other, region), c.as(me, "us-east-1")} {
				if got := stranger.resultOf(action, d.idParameter, id) + stranger.resultOf(action); strings.Contains(got, id) {
					t.Errorf("%s in %s sees %s", stranger.account, stranger.region, got)
				}
			}
			if _, _, err := c.raw("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name"); err == nil {
				t.Error("it can still be tagged")
			}

			for after, want := range map[time.Duration]bool{time.Minute: true, 2 * time.Hour: false} {
				fresh := newCloud(t)
				id := d.run(fresh)
				_, err := resource.ForgetDeleted().Do(t.Context(), fresh.db, id, time.Now().Add(after))
				require.NoError(t, err)
				if got := fresh.resultOf(action, d.idParameter, id); strings.Contains(got, id) != want {
					t.Errorf("after %v: %q", after, got)
				}
			}
		})
	}
}

// Each gateway has the same address, and would exceed the quota if the deleted gateways counted.
func TestDeletedResourcesAreBounded(t *testing.T) {
	c := newCloudOf(t, map[string]int{"customer-gateways-per-region": 1})
	var last string
	for range 210 {
		last = c.deletedCustomerGateway()
	}

	got := c.resultOf("DescribeCustomerGateways")
	if n := strings.Count(got, `"cgw-`); n != 200 || !strings.Contains(got, last) {
		t.Errorf("%d gateways are listed", n)
	}
}

type apiShape struct {
	Enum    []string
	Member  struct{ Shape string }
	Members map[string]struct{ Shape string }
}

// hasDeletedState reports whether a resource's own state, or the code of its status, can say that it was deleted.
func hasDeletedState(shapes map[string]apiShape, resource apiShape) bool {
	for _, member := range resource.Members {
		state := shapes[member.Shape]
		if code, ok := state.Members["Code"]; ok {
			state = shapes[code.Shape]
		}
		if slices.ContainsFunc(state.Enum, func(v string) bool { return strings.EqualFold(v, "deleted") || v == "delete-complete" }) {
			return true
		}
	}
	return false
}

func TestEveryDeletedStateOfTheModelIsCovered(t *testing.T) {
	text, err := models.Read("ec2")
	require.NoError(t, err)
	var api struct {
		Operations map[string]struct{ Output struct{ Shape string } }
		Shapes     map[string]apiShape
	}
	require.NoError(t, json.Unmarshal(text, &api))

	c := newCloud(t)
	want := []string{"DescribeCustomerGateways"} // its state is a plain string in the model
	for name, operation := range api.Operations {
		if _, err := c.reg.Find(wire.EC2, name); err != nil || !strings.HasPrefix(name, "Describe") || wire.EC2.Empty[name] != nil {
			continue
		}
		for _, list := range api.Shapes[operation.Output.Shape].Members {
			if hasDeletedState(api.Shapes, api.Shapes[api.Shapes[list.Shape].Member.Shape]) {
				want = append(want, name)
			}
		}
	}

	have := slices.AppendSeq(slices.Collect(maps.Keys(deletions)), maps.Keys(withoutDeletion))
	slices.Sort(have)
	slices.Sort(want)
	if !slices.Equal(have, want) {
		t.Errorf("the tests cover %v, but the model has a deleted state for %v", have, want)
	}
}

func (c *cloud) deletedTransitGateway() *gen.TransitGateway {
	g := ok[gen.CreateTransitGatewayResult](c, "CreateTransitGateway").TransitGateway
	ok[gen.DeleteTransitGatewayResult](c, "DeleteTransitGateway", "TransitGatewayId", *g.TransitGatewayId)
	return g
}

func (c *cloud) deletedAttachment() string {
	gateway := *ok[gen.CreateTransitGatewayResult](c, "CreateTransitGateway").TransitGateway.TransitGatewayId
	vpc := c.vpc("10.0.0.0/16")
	subnet := *ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.0.0.0/24").Subnet.SubnetId

	made := ok[gen.CreateTransitGatewayVpcAttachmentResult](c, "CreateTransitGatewayVpcAttachment",
		"TransitGatewayId", gateway, "VpcId", vpc, "SubnetIds.1", subnet)
	id := *made.TransitGatewayVpcAttachment.TransitGatewayAttachmentId
	ok[gen.DeleteTransitGatewayVpcAttachmentResult](c, "DeleteTransitGatewayVpcAttachment", "TransitGatewayAttachmentId", id)
	return id
}
