package cdk

import (
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/store"
)

// restrictDefaultGroup removes the two rules that a VPC's default security group has from the start.
var restrictDefaultGroup = &provider.Provider{
	Type: "Custom::VpcRestrictDefaultSG", Spec: customType("DefaultSecurityGroupId", "Account"),
	Create: provider.Op{Uses: []string{"ServiceToken", "DefaultSecurityGroupId", "Account"}, Func: revokeDefaultRules},
	Delete: provider.Op{Func: restoreDefaultRules},
}

var directions = []string{"Ingress", "Egress"}

func defaultRule(r *provider.Resource, direction string) provider.Map {
	group, rule := r.Props["DefaultSecurityGroupId"], provider.Map{"IpProtocol": "-1"}
	if direction == "Ingress" {
		rule["UserIdGroupPairs"] = provider.Map{"GroupId": group, "UserId": r.Props["Account"]}
	} else {
		rule["IpRanges"] = provider.Map{"CidrIp": "0.0.0.0/0"}
	}
	return provider.Map{"GroupId": group, "IpPermissions": rule}
}

func revokeDefaultRules(r *provider.Resource, _ provider.Map) {
	asFunction(r, func() {
		for _, direction := range directions {
			var response provider.Map
			revoke := func() { response = r.Call("ec2:RevokeSecurityGroup"+direction, defaultRule(r, direction)) }
			if r.Except(revoke, "InvalidPermission.NotFound") && !response.Has("UnknownIpPermissions.0") {
				r.Notes[direction] = "revoked"
			}
		}
	})
}

// restoreDefaultRules adds only the rules that were revoked, so that a rollback cannot open a group that was closed before.
func restoreDefaultRules(r *provider.Resource, _ provider.Map) {
	if store.SecurityGroups.Get(r.As, r.Props.Text("DefaultSecurityGroupId")) == nil {
		return
	}
	asFunction(r, func() {
		for _, direction := range directions {
			if r.Notes[direction] != "" {
				r.Try("ec2:AuthorizeSecurityGroup"+direction, defaultRule(r, direction), "InvalidPermission.Duplicate")
			}
		}
	})
}
