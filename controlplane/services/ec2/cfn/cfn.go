// Package cfn has the CloudFormation providers of EC2.
package cfn

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{
	vpc, vpcBlock, subnet, subnetBlock, peering, endpoint, flowLog,
	internetGateway, gatewayAttachment, egressOnlyGateway, natGateway,
	vpnGateway, customerGateway, vpnConnection, vpnConnectionRoute, routePropagation,
	transitGateway, transitAttachment, transitVPCAttachment, transitTable, transitRoute, transitAssociation, transitPropagation,
	routeTable, route, routeTableAssociation, networkACL, networkACLEntry, networkACLAssociation,
	securityGroup, ingress.provider(), egress.provider(),
	address, addressAssociation, networkInterface, interfaceAttachment,
	instance, launchTemplate, keyPair, placementGroup, volume, volumeAttachment,
}

// Map is provider.Map.
type Map = provider.Map

// tags returns the Tags of an EC2 resource type, such as "vpc".
func tags(resourceType string) provider.Tags {
	t := provider.ByPrefix("ec2", resourceType+"/")
	t.EC2 = resourceType
	t.Mark = func(r *provider.Resource, marks model.Tags) error { return mark(r, resourceType, r.ID, marks) }
	return t
}

// namedTags is tags for a type that stacks know by its name. The result of Read has its ID in a member.
func namedTags(resourceType, member string) provider.Tags {
	t := tags(resourceType)
	t.Mark = func(r *provider.Resource, marks model.Tags) error {
		return mark(r, resourceType, r.Find().Text(member), marks)
	}
	return t
}

// mark adds reserved tags to a resource.
func mark(r *provider.Resource, resourceType, id string, marks model.Tags) error {
	types := resource.Taggables()
	t := types[slices.IndexFunc(types, func(t resource.Taggable) bool { return t.ResourceType == resourceType })]
	all, ok := t.Get(r.As, id)
	if !ok {
		return t.Kind.NotFound(id)
	}

	all = all.Clone()
	maps.Copy(all, marks)
	return t.Put(r.As, id, all)
}

// attribute returns the Setting of a property that an action such as ModifySubnetAttribute takes in a member Value.
func attribute(noun, property string, otherwise any) provider.Setting {
	return provider.Setting{
		Properties: []string{property}, Defaults: Map{property: otherwise},
		Set: provider.Op{
			Action: "ec2:Modify" + noun + "Attribute",
			Edit:   func(_ *provider.Resource, request Map) { request.Move(property, property+".Value") },
		},
	}
}

// hiddenAttribute is attribute for a property that only an action such as DescribeVpcAttribute shows.
func hiddenAttribute(noun, property string, otherwise any) provider.Setting {
	s := attribute(noun, property, otherwise)
	s.Get.Func = func(r *provider.Resource, found Map) { found.Set(property, readAttribute(r, noun, property)) }
	return s
}

func readAttribute(r *provider.Resource, noun, property string) any {
	name := strings.ToLower(property[:1]) + property[1:]
	return r.Call("ec2:Describe"+noun+"Attribute", Map{noun + "Id": r.ID, "Attribute": name}).Get(property + ".Value")
}

// filters returns a Describe request with pairs of filter name and value.
func filters(pairs ...string) Map {
	var list []any
	for pair := range slices.Chunk(pairs, 2) {
		list = append(list, Map{"Name": pair[0], "Values": pair[1]})
	}
	return Map{"Filters": list}
}

// item returns the first object that has a text at a path, or nil.
func item(list []Map, at, text string) Map {
	if i := slices.IndexFunc(list, func(m Map) bool { return m.Text(at) == text }); i >= 0 {
		return list[i]
	}
	return nil
}

// readPart returns the Read of a resource that is part of another. find returns nothing if the part does not exist.
func readPart(find func(*provider.Resource) Map) provider.Op {
	return provider.Op{Func: func(r *provider.Resource, found Map) {
		maps.Copy(found, find(r))
		if len(found) == 0 {
			r.Missing()
		}
	}}
}

// ended reports a resource as missing, although EC2 still lists it. If it was being created, the reason explains the failure.
func ended(r *provider.Resource, state, reason string) {
	r.Check(apierr.New("NotFound", "%s", strings.TrimSpace("The state of "+r.ID+" is "+state+". "+reason)))
}

// checkBatch fails if an action on several resources reports an error in its response.
func checkBatch(r *provider.Resource, response Map) {
	for _, e := range response.Maps("Unsuccessful.*.Error") {
		r.Check(apierr.New(e.Text("Code"), "%s", e.Text("Message")))
	}
}
