// Package cfn has the CloudFormation providers of Route 53.
package cfn

import (
	"path"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/route53"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{hostedZone, recordSet}

var hostedZone = &provider.Provider{
	Type: "AWS::Route53::HostedZone", Key: "Id",
	Tags: provider.Tags{Property: "HostedZoneTags", ARN: func(r *provider.Resource) string {
		return arn.Of("route53", "", "", "hostedzone/"+r.ID)
	}},
	Replaces: func(property string, old, next provider.Map) bool { // a zone is public or private for life
		return property == "VPCs" && old.Has("VPCs.0") != next.Has("VPCs.0")
	},
	Create: provider.Op{
		Action: "route53:CreateHostedZone",
		Edit: func(r *provider.Resource, request provider.Map) {
			request["CallerReference"], request["VPC"] = r.GeneratedName(provider.Name{Max: 128}), r.Props.Get("VPCs.0")
		},
		Func: func(r *provider.Resource, response provider.Map) { r.ID = path.Base(response.Text("HostedZone.Id")) },
	},
	Read: provider.Op{Action: "route53:GetHostedZone", Func: func(r *provider.Resource, found provider.Map) {
		found["Name"] = spelledLike(r.Props.Text("Name"), found.Text("HostedZone.Name"))
		found["HostedZoneConfig"], found["NameServers"] = found.Get("HostedZone.Config"), found.Get("DelegationSet.NameServers")
	}},
	Delete: provider.Op{Action: "route53:DeleteHostedZone"},
	Settings: []provider.Setting{{
		Properties: []string{"HostedZoneConfig"},
		Set: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
			r.Call("route53:UpdateHostedZoneComment", provider.Map{"Id": r.ID, "Comment": r.Props.Get("HostedZoneConfig.Comment")})
		}},
	}, {
		Properties: []string{"VPCs"}, Set: provider.Op{Func: setVPCs},
	}},
}

// setVPCs associates first, because a private zone must always have a VPC.
func setVPCs(r *provider.Resource, _ provider.Map) {
	for _, vpc := range value.Without(r.Props.List("VPCs"), r.Find().List("VPCs")) {
		r.Call("route53:AssociateVPCWithHostedZone", provider.Map{"HostedZoneId": r.ID, "VPC": vpc})
	}
	_, removed := r.Diff("VPCs")
	for _, vpc := range removed {
		r.Try("route53:DisassociateVPCFromHostedZone", provider.Map{"HostedZoneId": r.ID, "VPC": vpc})
	}
}

// spelledLike returns the template's spelling of a name from a response, unless it is another name.
func spelledLike(wanted, actual string) string {
	if route53.SameName(wanted, actual) {
		return wanted
	}
	return actual
}
