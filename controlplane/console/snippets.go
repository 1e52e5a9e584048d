package console

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// tools is one call as other tools write it. A tool that has no form for it is empty.
type tools struct {
	CLI       string `json:"AWS CLI"`
	Terraform string `json:"Terraform,omitempty"`
	Boto3     string `json:"boto3"`
}

// sameAs translates a call that a page made. It works from the decoded request, so a new button needs nothing for it.
func (c *Console) sameAs(w http.ResponseWriter, r *http.Request) {
	form, ok := formOf(w, r)
	if !ok {
		return
	}
	request, err := c.cfg.Preview.Decode(r.PathValue("service"), form)
	var text []byte
	if err == nil {
		text, err = json.Marshal(request)
	}
	var params map[string]any
	if err == nil {
		d := json.NewDecoder(bytes.NewReader(text))
		d.UseNumber()
		err = d.Decode(&params)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	region := ""
	if len(c.cfg.Regions) > 1 {
		region = r.PathValue("region")
	}
	dropNulls(params)
	hideSecrets(form.Get("Action"), params)
	answer(w, translate(region, r.PathValue("service"), form.Get("Action"), params))
}

func dropNulls(value any) {
	switch v := value.(type) {
	case map[string]any:
		maps.DeleteFunc(v, func(_ string, member any) bool { dropNulls(member); return member == nil })
	case []any:
		for _, item := range v {
			dropNulls(item)
		}
	}
}

// clientNames are what clients call the services that sign under another name.
var clientNames = map[string]string{"monitoring": "cloudwatch", "elasticloadbalancing": "elbv2"}

// translate writes a call for each tool. An empty region is the only one.
func translate(region, service, action string, params map[string]any) tools {
	if name := clientNames[service]; name != "" {
		service = name
	}
	cli, client := []string{"aws", service, wordsOf(action, "-")}, literal(service)
	if region != "" {
		cli, client = append(cli, "--region", forShell(region)), client+", "+literal(region)
	}
	var arguments []string
	for _, name := range slices.Sorted(maps.Keys(params)) {
		cli = append(cli, option(action, name, params[name])...)
		arguments = append(arguments, name+"="+python(params[name]))
	}
	if action == "CreateVirtualMFADevice" { // the CLI requires a file for the device's secret
		cli = append(cli, "--bootstrap-method QRCodePNG --outfile mfa.png")
	}
	return tools{
		CLI:       strings.Join(cli, " "),
		Terraform: terraform(action, params),
		Boto3:     fmt.Sprintf("boto3.client(%s).%s(%s)", client, wordsOf(action, "_"), strings.Join(arguments, ", ")),
	}
}

var (
	wordBegins   = regexp.MustCompile(`([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z]{2})`)
	plainInShell = regexp.MustCompile(`^[\w@%+=:,./-]+$`)
)

// wordsOf writes a name in lower case, with a separator between its words.
func wordsOf(name, between string) string {
	return strings.ToLower(wordBegins.ReplaceAllString(name, "${1}${3}"+between+"${2}${4}"))
}

func forShell(s string) string {
	if plainInShell.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// literal is a value in JSON. A text in JSON is one in Python too.
func literal(value any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) // it was decoded from JSON
	return strings.TrimSuffix(b.String(), "\n")
}

// option is a parameter on the command line.
func option(action, name string, value any) []string {
	flag := "--" + wordsOf(name, "-")
	if action == "Subscribe" && name == "Endpoint" { // the CLI would read --endpoint as --endpoint-url
		flag = "--notification-endpoint"
	}
	switch v := value.(type) {
	case bool:
		if !v && name == "Egress" {
			return []string{"--ingress"}
		} else if !v {
			flag = "--no-" + flag[2:]
		}
		return []string{flag}
	case string:
		if strings.HasPrefix(v, "-") {
			return []string{flag + "=" + forShell(v)}
		}
		return []string{flag, forShell(v)}
	case []any:
		out := []string{flag}
		for _, item := range v {
			text, ok := item.(string)
			if !ok || strings.HasPrefix(text, "-") {
				return []string{flag, forShell(literal(v))}
			}
			out = append(out, forShell(text))
		}
		return out
	}
	if action == "RunInstances" && strings.HasSuffix(name, "Count") { // the CLI has one option for MinCount and MaxCount
		if name == "MinCount" {
			return nil
		}
		flag = "--count"
	}
	return []string{flag, forShell(literal(value))}
}

func python(value any) string {
	var parts []string
	switch v := value.(type) {
	case bool:
		return map[bool]string{true: "True", false: "False"}[v]
	case []any:
		for _, item := range v {
			parts = append(parts, python(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			parts = append(parts, literal(name)+": "+python(v[name]))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return literal(value)
}

// rule are the arguments of a security group's rule.
const rule = ` security_group_id=GroupId ip_protocol=IpPermissions.IpProtocol from_port=IpPermissions.FromPort to_port=IpPermissions.ToPort
	cidr_ipv4=IpPermissions.IpRanges.CidrIp description=IpPermissions.IpRanges.Description
	cidr_ipv6=IpPermissions.Ipv6Ranges.CidrIpv6 description=IpPermissions.Ipv6Ranges.Description
	prefix_list_id=IpPermissions.PrefixListIds.PrefixListId referenced_security_group_id=IpPermissions.UserIdGroupPairs.GroupId`

// resources has, by action, Terraform's resource and where its arguments are in the request; of a list the first item counts.
// A value in quotes stands for itself.
var resources = map[string]string{
	"CreateVolume":                  "aws_ebs_volume availability_zone=AvailabilityZone size=Size type=VolumeType snapshot_id=SnapshotId",
	"AttachVolume":                  "aws_volume_attachment device_name=Device volume_id=VolumeId instance_id=InstanceId",
	"CreateSnapshot":                "aws_ebs_snapshot volume_id=VolumeId description=Description",
	"AllocateAddress":               "aws_eip domain=Domain",
	"AssociateAddress":              "aws_eip_association allocation_id=AllocationId instance_id=InstanceId",
	"AttachInternetGateway":         "aws_internet_gateway_attachment internet_gateway_id=InternetGatewayId vpc_id=VpcId",
	"AssociateRouteTable":           "aws_route_table_association route_table_id=RouteTableId subnet_id=SubnetId",
	"AuthorizeSecurityGroupIngress": "aws_vpc_security_group_ingress_rule" + rule,
	"AuthorizeSecurityGroupEgress":  "aws_vpc_security_group_egress_rule" + rule,
	"CreateNetworkAclEntry": `aws_network_acl_rule network_acl_id=NetworkAclId rule_number=RuleNumber egress=Egress protocol=Protocol rule_action=RuleAction
		cidr_block=CidrBlock ipv6_cidr_block=Ipv6CidrBlock from_port=PortRange.From to_port=PortRange.To icmp_type=IcmpTypeCode.Type icmp_code=IcmpTypeCode.Code`,
	"CreateTags":       "aws_ec2_tag resource_id=Resources key=Tags.Key value=Tags.Value",
	"StartInstances":   `aws_ec2_instance_state instance_id=InstanceIds state="running"`,
	"StopInstances":    `aws_ec2_instance_state instance_id=InstanceIds state="stopped"`,
	"CreateAccessKey":  "aws_iam_access_key user=UserName",
	"PutUserPolicy":    "aws_iam_user_policy user=UserName name=PolicyName policy=PolicyDocument",
	"PutRolePolicy":    "aws_iam_role_policy role=RoleName name=PolicyName policy=PolicyDocument",
	"AttachUserPolicy": "aws_iam_user_policy_attachment user=UserName policy_arn=PolicyArn",
	"AttachRolePolicy": "aws_iam_role_policy_attachment role=RoleName policy_arn=PolicyArn",
}

var notATemplate = strings.NewReplacer("${", "$${", "%{", "%%{")

// terraform returns the resource that makes what a call made, or nothing.
func terraform(action string, params map[string]any) string {
	parts := strings.Fields(resources[action])
	if len(parts) == 0 {
		return ""
	}
	out := fmt.Sprintf("resource %q \"this\" {\n", parts[0])
	for _, part := range parts[1:] {
		name, from, _ := strings.Cut(part, "=")
		if strings.HasPrefix(from, `"`) {
			out += fmt.Sprintf("  %s = %s\n", name, from)
			continue
		}
		var value any = params
		for member := range strings.SplitSeq(from, ".") {
			in, _ := value.(map[string]any)
			value = in[member]
			if list, _ := value.([]any); len(list) > 1 {
				return "" // it would take several resources
			} else if len(list) == 1 {
				value = list[0]
			}
		}
		if value != nil {
			out += fmt.Sprintf("  %s = %s\n", name, notATemplate.Replace(literal(value)))
		}
	}
	return out + "}"
}
