package route53

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var managedPolicies = []kit.Policy{
	{
		Name: "AmazonRoute53FullAccess", Description: "Provides full access to Route 53.",
		Statements: []string{kit.AllowAll("route53:*")},
	},
	{
		Name: "AmazonRoute53ReadOnlyAccess", Description: "Provides read-only access to Route 53.",
		Statements: []string{kit.AllowAll("route53:Get*", "route53:List*")},
	},
}

// arnOf returns a resource's ARN, which has neither a region nor an account.
func arnOf(kind, id string) string { return arn.Of("route53", "", "", kind+"/"+bareID(kind, id)) }

func resources(_ *action.Call, name string, in wire.Input) []wire.Resource {
	named := namedResources(name, in)
	switch in := in.(type) {
	case *route53.ChangeResourceRecordSetsRequest:
		named[0] = withChanges(named[0], in.ChangeBatch.Changes)
	case *route53.CreateHostedZoneRequest:
		if in.VPC != nil {
			named[0] = withVPCKey(named[0], fromVPC(in.VPC))
		}
	case *route53.AssociateVPCWithHostedZoneRequest:
		named[0] = withVPCKey(named[0], fromVPC(in.VPC))
	case *route53.DisassociateVPCFromHostedZoneRequest:
		named[0] = withVPCKey(named[0], fromVPC(in.VPC))
	case *route53.CreateVPCAssociationAuthorizationRequest:
		named[0] = withVPCKey(named[0], fromVPC(in.VPC))
	case *route53.DeleteVPCAssociationAuthorizationRequest:
		named[0] = withVPCKey(named[0], fromVPC(in.VPC))
	case *route53.CreateReusableDelegationSetRequest:
		if id := ptr.Val(in.HostedZoneId); id != "" { // the request reads and changes the zone
			named = append(named, wire.Resource{ARN: arnOf(kindZone, id), Action: "route53:GetHostedZone"})
		}
	case *route53.ListHostedZonesByVPCRequest:
		named[0] = withVPCKey(named[0], model.ZoneVPC{Region: *in.VPCRegion, ID: *in.VPCId})
	}
	return named
}

// namedResources returns at least one resource. It is "*" for the actions that AWS authorizes on no resource type.
func namedResources(name string, in wire.Input) []wire.Resource {
	kind, members := kindZone, []string{"Id", "HostedZoneId"}
	switch {
	case strings.Contains(name, "TagsForResource"):
		kind, members = kit.Member(in, "ResourceType"), []string{"ResourceId", "ResourceIds"}
	case strings.Contains(name, "HealthCheck"):
		kind, members = kindCheck, []string{"HealthCheckId"}
	case strings.Contains(name, "DelegationSet"):
		kind, members = kindSet, []string{"Id", "DelegationSetId"}
	case name == "GetChange":
		kind = kindChange
	case name == "ListHostedZonesByName", name == "TestDNSAnswer":
		members = nil
	}
	ids := kit.Members(in, members...)
	if len(ids) == 0 {
		return []wire.Resource{{ARN: "*"}}
	}
	return kit.Map(ids, func(id string) wire.Resource { return wire.Resource{ARN: arnOf(kind, id)} })
}

func withVPCKey(r wire.Resource, v model.ZoneVPC) wire.Resource {
	return r.With("route53:VPCs", "VPCId="+v.ID+",VPCRegion="+v.Region)
}

// withChanges sets the condition keys of a batch. Names are in lower case, with octal escapes and without the final dot,
// so that no other spelling of a name escapes a policy.
func withChanges(r wire.Resource, changes []*route53.Change) wire.Resource {
	var actions, names, types []string
	for _, ch := range changes {
		name := *ch.ResourceRecordSet.Name
		if canonical, err := parseName(name); err == nil { // otherwise the handler refuses the batch
			name = strings.TrimSuffix(showName(canonical), ".")
		}
		actions, names, types = append(actions, *ch.Action), append(names, name), append(types, *ch.ResourceRecordSet.Type)
	}
	const key = "route53:ChangeResourceRecordSets"
	return r.With(key+"Actions", actions...).With(key+"NormalizedRecordNames", names...).With(key+"RecordTypes", types...)
}
