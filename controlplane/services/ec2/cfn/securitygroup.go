package cfn

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

var securityGroup = &provider.Provider{
	Type: "AWS::EC2::SecurityGroup", Key: "GroupId", Ref: "Id", Tags: tags("security-group"),
	Name:   provider.Name{Property: "GroupName", Max: 255},
	Rename: map[string]string{"GroupDescription": "Description"},
	Create: provider.Op{Action: "ec2:CreateSecurityGroup", Result: "GroupId"},
	Read: provider.Op{
		Action: "ec2:DescribeSecurityGroups", Key: "GroupIds", Result: "SecurityGroups.0",
		Func: func(r *provider.Resource, found Map) {
			if !r.Props.Has("VpcId") { // as on AWS, Ref then returns the name
				found["Id"] = found["GroupName"]
			}
		},
	},
	Delete:   provider.Op{Action: "ec2:DeleteSecurityGroup"},
	Settings: []provider.Setting{ingress.inline(), egress.inline()},
}

func defaultGroup(r *provider.Resource, vpcID string) string {
	return r.Call("ec2:DescribeSecurityGroups", filters("vpc-id", vpcID, "group-name", "default")).Text("SecurityGroups.0.GroupId")
}

// direction has the words that differ in the names of actions and properties for inbound and outbound rules.
type direction struct{ name, peer string }

var ingress, egress = direction{"Ingress", "Source"}, direction{"Egress", "Destination"}

// provider returns the type of a rule that is a separate resource.
func (d direction) provider() *provider.Provider {
	properties := []string{"GroupId", "IpProtocol", "FromPort", "ToPort", "CidrIp", "CidrIpv6", "Description"}
	properties = append(properties, d.peer+"PrefixListId", d.peer+"SecurityGroupId")
	if d == ingress {
		properties = append(properties, "GroupName", "SourceSecurityGroupName", "SourceSecurityGroupOwnerId")
	}
	group := func(r *provider.Resource) Map { return r.Props.Pick("GroupId", "GroupName") }

	return &provider.Provider{
		Type: "AWS::EC2::SecurityGroup" + d.name, Key: "SecurityGroupRuleIds", Tags: provider.Tags{Mark: tags("security-group-rule").Mark},
		Constant: []string{"GroupName", "SourceSecurityGroupOwnerId"},
		Create: provider.Op{Uses: properties, Func: func(r *provider.Resource, _ Map) {
			if d == egress {
				removeDefaultEgress(r, r.Props.Text("GroupId"))
			}
			r.ID = d.call(r, "Authorize", group(r), r.Props).Text("SecurityGroupRules.0.SecurityGroupRuleId")
		}},
		Read: provider.Op{
			Action: "ec2:DescribeSecurityGroupRules", Result: "SecurityGroupRules.0",
			Func: func(r *provider.Resource, found Map) {
				maps.Copy(found, d.asStated(r, found, []Map{r.Props}))
			},
		},
		Delete: provider.Op{
			Action: "ec2:RevokeSecurityGroup" + d.name, Edit: provider.With("GroupId", "GroupName"),
			Func: func(r *provider.Resource, _ Map) {
				if strings.Contains(string(r.Stack.Status), "ROLLBACK") { // otherwise, deleting a rule must not allow more traffic
					restoreDefaultEgress(r, r.Props.Text("GroupId"))
				}
			},
		},
		Settings: []provider.Setting{provider.SetBy(func(r *provider.Resource) {
			description := Map{"SecurityGroupRuleId": r.ID, "Description": r.Props["Description"]}
			r.Call("ec2:UpdateSecurityGroupRuleDescriptions"+d.name, group(r).With(Map{"SecurityGroupRuleDescriptions": description}))
		}, "Description")},
	}
}

// inline returns the Setting of the rules that are a property of their group. It does not change the group's other rules.
func (d direction) inline() provider.Setting {
	property := "SecurityGroup" + d.name
	s := provider.SetBy(func(r *provider.Resource) {
		group, stated := Map{"GroupId": r.ID}, r.Props.Maps(property)
		_, removed := r.Diff(property)
		for _, rule := range removed {
			r.Tolerate(func() { d.call(r, "Revoke", group, rule.(Map)) })
		}

		if d == egress && len(stated) > 0 {
			removeDefaultEgress(r, r.ID)
		} else if d == egress && len(d.rules(r, r.ID)) == 0 {
			restoreDefaultEgress(r, r.ID)
		}

		// A template can have a rule twice, so a removed rule may still be wanted.
		for _, rule := range stated {
			var added Map
			r.Except(func() { added = d.call(r, "Authorize", group, rule).Map("SecurityGroupRules.0") }, "InvalidPermission.Duplicate")
			if isDefaultEgress(added) { // the tag tells them apart
				r.Check(mark(r, "security-group-rule", added.Text("SecurityGroupRuleId"), model.Tags{provider.TagStackID: r.Stack.ID}))
			}
		}
	}, property)

	s.Get.Func = func(r *provider.Resource, found Map) {
		stated := r.Props.Maps(property)
		found[property] = value.Each(d.rules(r, r.ID), func(rule Map) any {
			separate := provider.TagsIn(rule["Tags"])[provider.TagLogicalID] != ""
			if separate || (len(stated) == 0 && isDefaultEgress(rule)) {
				return nil
			}
			return d.asStated(r, rule, stated)
		})
	}
	return s
}

// call authorizes or revokes a rule of a template.
func (d direction) call(r *provider.Resource, verb string, group, rule Map) Map {
	peers := Map{}
	peers.Set("IpRanges.CidrIp", rule["CidrIp"])
	peers.Set("Ipv6Ranges.CidrIpv6", rule["CidrIpv6"])
	peers.Set("PrefixListIds.PrefixListId", rule[d.peer+"PrefixListId"])
	peers.Set("UserIdGroupPairs.GroupId", rule[d.peer+"SecurityGroupId"])
	peers.Set("UserIdGroupPairs.GroupName", rule["SourceSecurityGroupName"])
	peers.Set("UserIdGroupPairs.UserId", rule["SourceSecurityGroupOwnerId"])
	if len(peers) != 1 {
		r.Fail("A rule must have exactly one of CidrIp, CidrIpv6, %sPrefixListId and %[1]sSecurityGroupId.", d.peer)
	}
	for kind := range peers {
		peers.Map(kind).Set("Description", rule["Description"])
	}

	permission := rule.Pick("IpProtocol", "FromPort", "ToPort").With(peers)
	return r.Call("ec2:"+verb+"SecurityGroup"+d.name, group.With(Map{"IpPermissions": permission}))
}

func (d direction) rules(r *provider.Resource, group string) []Map {
	all := r.Call("ec2:DescribeSecurityGroupRules", filters("group-id", group)).Maps("SecurityGroupRules")
	return slices.DeleteFunc(all, func(rule Map) bool { return rule.Bool("IsEgress") != (d == egress) })
}

var protocolNumbers = map[string]string{"icmp": "1", "tcp": "6", "udp": "17", "icmpv6": "58"}

// asStated converts one of EC2's rules to a template's form. If one of the stated rules means the same, it uses that spelling.
func (d direction) asStated(r *provider.Resource, rule Map, stated []Map) Map {
	peer, protocol := rule.Map("ReferencedGroupInfo"), rule.Text("IpProtocol")
	actual := rule.Pick("GroupId", "IpProtocol", "FromPort", "ToPort", "CidrIpv6", "Description").With(Map{
		"CidrIp": rule["CidrIpv4"], d.peer + "PrefixListId": rule["PrefixListId"], d.peer + "SecurityGroupId": peer["GroupId"],
	})
	same := func(property, text string) bool {
		switch property {
		case "GroupName", "SourceSecurityGroupOwnerId":
			return true
		case "SourceSecurityGroupName":
			found := r.Call("ec2:DescribeSecurityGroups", filters("group-id", peer.Text("GroupId")))
			return found.Text("SecurityGroups.0.GroupName") == text
		case "IpProtocol":
			return strings.EqualFold(text, protocol) || text == protocolNumbers[protocol]
		case "FromPort", "ToPort":
			return text == actual.Text(property) || protocolNumbers[protocol] == ""
		}
		return samePrefix(text, actual.Text(property))
	}

	for _, s := range stated {
		if slices.ContainsFunc(s.Names(), func(property string) bool { return !same(property, s.Text(property)) }) {
			continue
		}

		// The result also has what the template omits, unless the rule means the same without it.
		if s.Has("SourceSecurityGroupName") {
			delete(actual, "SourceSecurityGroupId")
		}
		maps.DeleteFunc(actual, func(_ string, v any) bool { return value.Text(v) == "-1" })
		return actual.With(s)
	}
	return actual
}

// isDefaultEgress reports whether a rule is one of those that EC2 gives a new group.
func isDefaultEgress(rule Map) bool {
	return rule.Bool("IsEgress") && rule.Text("IpProtocol") == "-1" && rule.Text("Description") == "" && !rule.Has("Tags.0") &&
		strings.HasSuffix(rule.Text("CidrIpv4")+rule.Text("CidrIpv6"), "/0")
}

// removeDefaultEgress revokes the rules that allow all outbound traffic, and notes their ranges. As on AWS, any outbound rule of
// a template replaces them.
func removeDefaultEgress(r *provider.Resource, group string) {
	for _, rule := range egress.rules(r, group) {
		if !isDefaultEgress(rule) {
			continue
		}
		r.Call("ec2:RevokeSecurityGroupEgress", Map{"GroupId": group, "SecurityGroupRuleIds": rule["SecurityGroupRuleId"]})
		if rule.Has("CidrIpv4") {
			r.Notes["CidrIp"] = rule.Text("CidrIpv4")
		} else {
			r.Notes["CidrIpv6"] = rule.Text("CidrIpv6")
		}
	}
}

func restoreDefaultEgress(r *provider.Resource, group string) {
	for _, family := range []string{"CidrIp", "CidrIpv6"} {
		if all := r.Notes[family]; all != "" {
			rule := Map{"IpProtocol": "-1", family: all}
			r.Except(func() { egress.call(r, "Authorize", Map{"GroupId": group}, rule) }, "InvalidPermission.Duplicate")
		}
	}
}
