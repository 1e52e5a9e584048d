// Code generated from gen/models and gen/members/elasticloadbalancing.txt; DO NOT EDIT.

package elasticloadbalancing

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *Action) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesActionTypeEnum, "jwt-validation")
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "AuthenticateOidcConfig":
			d.Refuse(k, "false", "0")
		case "AuthenticateCognitoConfig":
			d.Refuse(k, "false", "0")
		case "Order":
			v.Order = d.Int(k, 32)
			d.InRange(k, v.Order, 1, 50000)
		case "RedirectConfig":
			if e := new(RedirectActionConfig); d.Given(e, k) {
				v.RedirectConfig = e
			}
		case "FixedResponseConfig":
			if e := new(FixedResponseActionConfig); d.Given(e, k) {
				v.FixedResponseConfig = e
			}
		case "ForwardConfig":
			if e := new(ForwardActionConfig); d.Given(e, k) {
				v.ForwardConfig = e
			}
		case "JwtValidationConfig":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *AddListenerCertificatesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "Certificates":
			v.Certificates = []*Certificate{}
			for k := range d.Items(k, "member") {
				e := new(Certificate)
				e.DecodeQuery(d, k)
				v.Certificates = append(v.Certificates, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
	d.Require(len(v.Certificates) > 0, n, "Certificates")
}

// DecodeQuery implements query.Decodable.
func (v *AddTagsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.ResourceArns) > 0, n, "ResourceArns")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *Certificate) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
		case "IsDefault":
			v.IsDefault = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateListenerInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "Protocol":
			v.Protocol = d.Enum(k, valuesProtocolEnum, "QUIC", "TCP_QUIC")
		case "Port":
			v.Port = d.Int(k, 32)
			d.InRange(k, v.Port, 1, 65535)
		case "SslPolicy":
			v.SslPolicy = d.Text(k)
		case "Certificates":
			v.Certificates = []*Certificate{}
			for k := range d.Items(k, "member") {
				e := new(Certificate)
				e.DecodeQuery(d, k)
				v.Certificates = append(v.Certificates, e)
			}
		case "DefaultActions":
			v.DefaultActions = []*Action{}
			for k := range d.Items(k, "member") {
				e := new(Action)
				e.DecodeQuery(d, k)
				v.DefaultActions = append(v.DefaultActions, e)
			}
		case "AlpnPolicy":
			v.AlpnPolicy = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlpnPolicy = append(v.AlpnPolicy, *e)
				}
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		case "MutualAuthentication":
			if e := new(MutualAuthenticationAttributes); d.Given(e, k) {
				v.MutualAuthentication = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
	d.Require(len(v.DefaultActions) > 0, n, "DefaultActions")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLoadBalancerInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "Subnets":
			v.Subnets = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Subnets = append(v.Subnets, *e)
				}
			}
		case "SubnetMappings":
			v.SubnetMappings = []*SubnetMapping{}
			for k := range d.Items(k, "member") {
				e := new(SubnetMapping)
				e.DecodeQuery(d, k)
				v.SubnetMappings = append(v.SubnetMappings, e)
			}
		case "SecurityGroups":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
		case "Scheme":
			v.Scheme = d.Enum(k, valuesLoadBalancerSchemeEnum)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		case "Type":
			v.Type = d.Enum(k, valuesLoadBalancerTypeEnum)
		case "IpAddressType":
			v.IpAddressType = d.Enum(k, valuesIpAddressType)
		case "CustomerOwnedIpv4Pool":
			d.Refuse(k)
		case "EnablePrefixForIpv6SourceNat":
			d.Default(k, "off")
		case "IpamPools":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *CreateRuleInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "Conditions":
			v.Conditions = []*RuleCondition{}
			for k := range d.Items(k, "member") {
				e := new(RuleCondition)
				e.DecodeQuery(d, k)
				v.Conditions = append(v.Conditions, e)
			}
		case "Priority":
			v.Priority = d.Int(k, 32)
			d.InRange(k, v.Priority, 1, 50000)
		case "Actions":
			v.Actions = []*Action{}
			for k := range d.Items(k, "member") {
				e := new(Action)
				e.DecodeQuery(d, k)
				v.Actions = append(v.Actions, e)
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		case "Transforms":
			v.Transforms = []*RuleTransform{}
			for k := range d.Items(k, "member") {
				e := new(RuleTransform)
				e.DecodeQuery(d, k)
				v.Transforms = append(v.Transforms, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
	d.Require(len(v.Conditions) > 0, n, "Conditions")
	d.Require(v.Priority != nil, n, "Priority")
	d.Require(len(v.Actions) > 0, n, "Actions")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTargetGroupInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "Protocol":
			v.Protocol = d.Enum(k, valuesProtocolEnum, "QUIC", "TCP_QUIC")
		case "ProtocolVersion":
			v.ProtocolVersion = d.Text(k)
		case "Port":
			v.Port = d.Int(k, 32)
			d.InRange(k, v.Port, 1, 65535)
		case "VpcId":
			v.VpcId = d.Text(k)
		case "HealthCheckProtocol":
			v.HealthCheckProtocol = d.Enum(k, valuesProtocolEnum, "QUIC", "TCP_QUIC")
		case "HealthCheckPort":
			v.HealthCheckPort = d.Text(k)
		case "HealthCheckEnabled":
			v.HealthCheckEnabled = d.Bool(k)
		case "HealthCheckPath":
			v.HealthCheckPath = d.Text(k)
			d.Length(k, v.HealthCheckPath, 1, 1024)
		case "HealthCheckIntervalSeconds":
			v.HealthCheckIntervalSeconds = d.Int(k, 32)
			d.InRange(k, v.HealthCheckIntervalSeconds, 5, 300)
		case "HealthCheckTimeoutSeconds":
			v.HealthCheckTimeoutSeconds = d.Int(k, 32)
			d.InRange(k, v.HealthCheckTimeoutSeconds, 2, 120)
		case "HealthyThresholdCount":
			v.HealthyThresholdCount = d.Int(k, 32)
			d.InRange(k, v.HealthyThresholdCount, 2, 10)
		case "UnhealthyThresholdCount":
			v.UnhealthyThresholdCount = d.Int(k, 32)
			d.InRange(k, v.UnhealthyThresholdCount, 2, 10)
		case "Matcher":
			if e := new(Matcher); d.Given(e, k) {
				v.Matcher = e
			}
		case "TargetType":
			v.TargetType = d.Enum(k, valuesTargetTypeEnum)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		case "IpAddressType":
			v.IpAddressType = d.Enum(k, valuesTargetGroupIpAddressTypeEnum)
		case "TargetControlPort":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTrustStoreInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 32)
		case "CaCertificatesBundleS3Bucket":
			v.CaCertificatesBundleS3Bucket = d.Text(k)
		case "CaCertificatesBundleS3Key":
			v.CaCertificatesBundleS3Key = d.Text(k)
		case "CaCertificatesBundleS3ObjectVersion":
			v.CaCertificatesBundleS3ObjectVersion = d.Text(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.CaCertificatesBundleS3Bucket != nil, n, "CaCertificatesBundleS3Bucket")
	d.Require(v.CaCertificatesBundleS3Key != nil, n, "CaCertificatesBundleS3Key")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteListenerInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLoadBalancerInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRuleInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RuleArn":
			v.RuleArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RuleArn != nil, n, "RuleArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTargetGroupInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTrustStoreInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrustStoreArn":
			v.TrustStoreArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrustStoreArn != nil, n, "TrustStoreArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeregisterTargetsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "Targets":
			v.Targets = []*TargetDescription{}
			for k := range d.Items(k, "member") {
				e := new(TargetDescription)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
	d.Require(len(v.Targets) > 0, n, "Targets")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAccountLimitsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeCapacityReservationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeListenerAttributesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeListenerCertificatesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeListenersInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "ListenerArns":
			v.ListenerArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ListenerArns = append(v.ListenerArns, *e)
				}
			}
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLoadBalancerAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLoadBalancersInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArns":
			v.LoadBalancerArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LoadBalancerArns = append(v.LoadBalancerArns, *e)
				}
			}
		case "Names":
			v.Names = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRulesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "RuleArns":
			v.RuleArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RuleArns = append(v.RuleArns, *e)
				}
			}
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSSLPoliciesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Names":
			v.Names = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		case "LoadBalancerType":
			v.LoadBalancerType = d.Enum(k, valuesLoadBalancerTypeEnum)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTagsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.ResourceArns) > 0, n, "ResourceArns")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTargetGroupAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTargetGroupsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "TargetGroupArns":
			v.TargetGroupArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TargetGroupArns = append(v.TargetGroupArns, *e)
				}
			}
		case "Names":
			v.Names = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTargetHealthInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "Targets":
			v.Targets = []*TargetDescription{}
			for k := range d.Items(k, "member") {
				e := new(TargetDescription)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
		case "Include":
			v.Include = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesDescribeTargetHealthInputIncludeEnum); e != nil {
					v.Include = append(v.Include, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrustStoreAssociationsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrustStoreArn":
			v.TrustStoreArn = d.Text(k)
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrustStoreArn != nil, n, "TrustStoreArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrustStoresInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrustStoreArns":
			v.TrustStoreArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TrustStoreArns = append(v.TrustStoreArns, *e)
				}
			}
		case "Names":
			v.Names = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
		case "Marker":
			v.Marker = d.Text(k)
		case "PageSize":
			v.PageSize = d.Int(k, 32)
			d.InRange(k, v.PageSize, 1, 400)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FixedResponseActionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MessageBody":
			v.MessageBody = d.Text(k)
			d.Length(k, v.MessageBody, 0, 1024)
		case "StatusCode":
			v.StatusCode = d.Text(k)
		case "ContentType":
			v.ContentType = d.Text(k)
			d.Length(k, v.ContentType, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StatusCode != nil, n, "StatusCode")
}

// DecodeQuery implements query.Decodable.
func (v *ForwardActionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroups":
			v.TargetGroups = []*TargetGroupTuple{}
			for k := range d.Items(k, "member") {
				e := new(TargetGroupTuple)
				e.DecodeQuery(d, k)
				v.TargetGroups = append(v.TargetGroups, e)
			}
		case "TargetGroupStickinessConfig":
			if e := new(TargetGroupStickinessConfig); d.Given(e, k) {
				v.TargetGroupStickinessConfig = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *HostHeaderConditionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		case "RegexValues":
			v.RegexValues = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RegexValues = append(v.RegexValues, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *HostHeaderRewriteConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rewrites":
			v.Rewrites = []*RewriteConfig{}
			for k := range d.Items(k, "member") {
				e := new(RewriteConfig)
				e.DecodeQuery(d, k)
				v.Rewrites = append(v.Rewrites, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *HttpHeaderConditionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpHeaderName":
			v.HttpHeaderName = d.Text(k)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		case "RegexValues":
			v.RegexValues = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RegexValues = append(v.RegexValues, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *HttpRequestMethodConditionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListenerAttribute) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 256)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LoadBalancerAttribute) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 256)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Matcher) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpCode":
			v.HttpCode = d.Text(k)
		case "GrpcCode":
			v.GrpcCode = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ModifyListenerAttributesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "Attributes":
			v.Attributes = []*ListenerAttribute{}
			for k := range d.Items(k, "member") {
				e := new(ListenerAttribute)
				e.DecodeQuery(d, k)
				v.Attributes = append(v.Attributes, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
	d.Require(len(v.Attributes) > 0, n, "Attributes")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyListenerInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "Port":
			v.Port = d.Int(k, 32)
			d.InRange(k, v.Port, 1, 65535)
		case "Protocol":
			v.Protocol = d.Enum(k, valuesProtocolEnum, "QUIC", "TCP_QUIC")
		case "SslPolicy":
			v.SslPolicy = d.Text(k)
		case "Certificates":
			v.Certificates = []*Certificate{}
			for k := range d.Items(k, "member") {
				e := new(Certificate)
				e.DecodeQuery(d, k)
				v.Certificates = append(v.Certificates, e)
			}
		case "DefaultActions":
			v.DefaultActions = []*Action{}
			for k := range d.Items(k, "member") {
				e := new(Action)
				e.DecodeQuery(d, k)
				v.DefaultActions = append(v.DefaultActions, e)
			}
		case "AlpnPolicy":
			v.AlpnPolicy = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AlpnPolicy = append(v.AlpnPolicy, *e)
				}
			}
		case "MutualAuthentication":
			if e := new(MutualAuthenticationAttributes); d.Given(e, k) {
				v.MutualAuthentication = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyLoadBalancerAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "Attributes":
			v.Attributes = []*LoadBalancerAttribute{}
			for k := range d.Items(k, "member") {
				e := new(LoadBalancerAttribute)
				e.DecodeQuery(d, k)
				v.Attributes = append(v.Attributes, e)
			}
			d.Count(k, len(v.Attributes), 0, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
	d.Require(len(v.Attributes) > 0, n, "Attributes")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyRuleInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RuleArn":
			v.RuleArn = d.Text(k)
		case "Conditions":
			v.Conditions = []*RuleCondition{}
			for k := range d.Items(k, "member") {
				e := new(RuleCondition)
				e.DecodeQuery(d, k)
				v.Conditions = append(v.Conditions, e)
			}
		case "Actions":
			v.Actions = []*Action{}
			for k := range d.Items(k, "member") {
				e := new(Action)
				e.DecodeQuery(d, k)
				v.Actions = append(v.Actions, e)
			}
		case "Transforms":
			v.Transforms = []*RuleTransform{}
			for k := range d.Items(k, "member") {
				e := new(RuleTransform)
				e.DecodeQuery(d, k)
				v.Transforms = append(v.Transforms, e)
			}
		case "ResetTransforms":
			v.ResetTransforms = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RuleArn != nil, n, "RuleArn")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTargetGroupAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "Attributes":
			v.Attributes = []*TargetGroupAttribute{}
			for k := range d.Items(k, "member") {
				e := new(TargetGroupAttribute)
				e.DecodeQuery(d, k)
				v.Attributes = append(v.Attributes, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
	d.Require(len(v.Attributes) > 0, n, "Attributes")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTargetGroupInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "HealthCheckProtocol":
			v.HealthCheckProtocol = d.Enum(k, valuesProtocolEnum, "QUIC", "TCP_QUIC")
		case "HealthCheckPort":
			v.HealthCheckPort = d.Text(k)
		case "HealthCheckPath":
			v.HealthCheckPath = d.Text(k)
			d.Length(k, v.HealthCheckPath, 1, 1024)
		case "HealthCheckEnabled":
			v.HealthCheckEnabled = d.Bool(k)
		case "HealthCheckIntervalSeconds":
			v.HealthCheckIntervalSeconds = d.Int(k, 32)
			d.InRange(k, v.HealthCheckIntervalSeconds, 5, 300)
		case "HealthCheckTimeoutSeconds":
			v.HealthCheckTimeoutSeconds = d.Int(k, 32)
			d.InRange(k, v.HealthCheckTimeoutSeconds, 2, 120)
		case "HealthyThresholdCount":
			v.HealthyThresholdCount = d.Int(k, 32)
			d.InRange(k, v.HealthyThresholdCount, 2, 10)
		case "UnhealthyThresholdCount":
			v.UnhealthyThresholdCount = d.Int(k, 32)
			d.InRange(k, v.UnhealthyThresholdCount, 2, 10)
		case "Matcher":
			if e := new(Matcher); d.Given(e, k) {
				v.Matcher = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTrustStoreInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrustStoreArn":
			v.TrustStoreArn = d.Text(k)
		case "CaCertificatesBundleS3Bucket":
			v.CaCertificatesBundleS3Bucket = d.Text(k)
		case "CaCertificatesBundleS3Key":
			v.CaCertificatesBundleS3Key = d.Text(k)
		case "CaCertificatesBundleS3ObjectVersion":
			v.CaCertificatesBundleS3ObjectVersion = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrustStoreArn != nil, n, "TrustStoreArn")
	d.Require(v.CaCertificatesBundleS3Bucket != nil, n, "CaCertificatesBundleS3Bucket")
	d.Require(v.CaCertificatesBundleS3Key != nil, n, "CaCertificatesBundleS3Key")
}

// DecodeQuery implements query.Decodable.
func (v *MutualAuthenticationAttributes) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Mode":
			v.Mode = d.Text(k)
		case "TrustStoreArn":
			v.TrustStoreArn = d.Text(k)
		case "IgnoreClientCertificateExpiry":
			v.IgnoreClientCertificateExpiry = d.Bool(k)
		case "TrustStoreAssociationStatus":
			v.TrustStoreAssociationStatus = d.Enum(k, valuesTrustStoreAssociationStatusEnum)
		case "AdvertiseTrustStoreCaNames":
			d.Default(k, "off")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PathPatternConditionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		case "RegexValues":
			v.RegexValues = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RegexValues = append(v.RegexValues, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *QueryStringConditionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Values":
			v.Values = []*QueryStringKeyValuePair{}
			for k := range d.Items(k, "member") {
				e := new(QueryStringKeyValuePair)
				e.DecodeQuery(d, k)
				v.Values = append(v.Values, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *QueryStringKeyValuePair) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RedirectActionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Protocol":
			v.Protocol = d.Text(k)
		case "Port":
			v.Port = d.Text(k)
		case "Host":
			v.Host = d.Text(k)
			d.Length(k, v.Host, 1, 128)
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 128)
		case "Query":
			v.Query = d.Text(k)
			d.Length(k, v.Query, 0, 128)
		case "StatusCode":
			v.StatusCode = d.Enum(k, valuesRedirectActionStatusCodeEnum)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StatusCode != nil, n, "StatusCode")
}

// DecodeQuery implements query.Decodable.
func (v *RegisterTargetsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "Targets":
			v.Targets = []*TargetDescription{}
			for k := range d.Items(k, "member") {
				e := new(TargetDescription)
				e.DecodeQuery(d, k)
				v.Targets = append(v.Targets, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetGroupArn != nil, n, "TargetGroupArn")
	d.Require(len(v.Targets) > 0, n, "Targets")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveListenerCertificatesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ListenerArn":
			v.ListenerArn = d.Text(k)
		case "Certificates":
			v.Certificates = []*Certificate{}
			for k := range d.Items(k, "member") {
				e := new(Certificate)
				e.DecodeQuery(d, k)
				v.Certificates = append(v.Certificates, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ListenerArn != nil, n, "ListenerArn")
	d.Require(len(v.Certificates) > 0, n, "Certificates")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveTagsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.ResourceArns) > 0, n, "ResourceArns")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *RewriteConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Regex":
			v.Regex = d.Text(k)
		case "Replace":
			v.Replace = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Regex != nil, n, "Regex")
	d.Require(v.Replace != nil, n, "Replace")
}

// DecodeQuery implements query.Decodable.
func (v *RuleCondition) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Field":
			v.Field = d.Text(k)
			d.Length(k, v.Field, 0, 64)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		case "HostHeaderConfig":
			if e := new(HostHeaderConditionConfig); d.Given(e, k) {
				v.HostHeaderConfig = e
			}
		case "PathPatternConfig":
			if e := new(PathPatternConditionConfig); d.Given(e, k) {
				v.PathPatternConfig = e
			}
		case "HttpHeaderConfig":
			if e := new(HttpHeaderConditionConfig); d.Given(e, k) {
				v.HttpHeaderConfig = e
			}
		case "QueryStringConfig":
			if e := new(QueryStringConditionConfig); d.Given(e, k) {
				v.QueryStringConfig = e
			}
		case "HttpRequestMethodConfig":
			if e := new(HttpRequestMethodConditionConfig); d.Given(e, k) {
				v.HttpRequestMethodConfig = e
			}
		case "SourceIpConfig":
			if e := new(SourceIpConditionConfig); d.Given(e, k) {
				v.SourceIpConfig = e
			}
		case "RegexValues":
			v.RegexValues = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.RegexValues = append(v.RegexValues, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RulePriorityPair) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RuleArn":
			v.RuleArn = d.Text(k)
		case "Priority":
			v.Priority = d.Int(k, 32)
			d.InRange(k, v.Priority, 1, 50000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RuleTransform) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesTransformTypeEnum)
		case "HostHeaderRewriteConfig":
			if e := new(HostHeaderRewriteConfig); d.Given(e, k) {
				v.HostHeaderRewriteConfig = e
			}
		case "UrlRewriteConfig":
			if e := new(UrlRewriteConfig); d.Given(e, k) {
				v.UrlRewriteConfig = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *SetIpAddressTypeInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "IpAddressType":
			v.IpAddressType = d.Enum(k, valuesIpAddressType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
	d.Require(v.IpAddressType != nil, n, "IpAddressType")
}

// DecodeQuery implements query.Decodable.
func (v *SetRulePrioritiesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RulePriorities":
			v.RulePriorities = []*RulePriorityPair{}
			for k := range d.Items(k, "member") {
				e := new(RulePriorityPair)
				e.DecodeQuery(d, k)
				v.RulePriorities = append(v.RulePriorities, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.RulePriorities) > 0, n, "RulePriorities")
}

// DecodeQuery implements query.Decodable.
func (v *SetSecurityGroupsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "SecurityGroups":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
		case "EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic":
			v.EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic = d.Enum(k, valuesEnforceSecurityGroupInboundRulesOnPrivateLinkTrafficEnum)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
	d.Require(len(v.SecurityGroups) > 0, n, "SecurityGroups")
}

// DecodeQuery implements query.Decodable.
func (v *SetSubnetsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoadBalancerArn":
			v.LoadBalancerArn = d.Text(k)
		case "Subnets":
			v.Subnets = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Subnets = append(v.Subnets, *e)
				}
			}
		case "SubnetMappings":
			v.SubnetMappings = []*SubnetMapping{}
			for k := range d.Items(k, "member") {
				e := new(SubnetMapping)
				e.DecodeQuery(d, k)
				v.SubnetMappings = append(v.SubnetMappings, e)
			}
		case "IpAddressType":
			v.IpAddressType = d.Enum(k, valuesIpAddressType)
		case "EnablePrefixForIpv6SourceNat":
			d.Default(k, "off")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LoadBalancerArn != nil, n, "LoadBalancerArn")
}

// DecodeQuery implements query.Decodable.
func (v *SourceIpConditionConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		case "IpAddressType":
			d.Default(k, "ipv4")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SubnetMapping) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubnetId":
			v.SubnetId = d.Text(k)
		case "AllocationId":
			v.AllocationId = d.Text(k)
		case "PrivateIPv4Address":
			v.PrivateIPv4Address = d.Text(k)
		case "IPv6Address":
			v.IPv6Address = d.Text(k)
		case "SourceNatIpv6Prefix":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *TargetDescription) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
		case "Port":
			v.Port = d.Int(k, 32)
			d.InRange(k, v.Port, 1, 65535)
		case "AvailabilityZone":
			v.AvailabilityZone = d.Text(k)
		case "QuicServerId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *TargetGroupAttribute) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 256)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TargetGroupStickinessConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		case "DurationSeconds":
			v.DurationSeconds = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TargetGroupTuple) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroupArn":
			v.TargetGroupArn = d.Text(k)
		case "Weight":
			v.Weight = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UrlRewriteConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rewrites":
			v.Rewrites = []*RewriteConfig{}
			for k := range d.Items(k, "member") {
				e := new(RewriteConfig)
				e.DecodeQuery(d, k)
				v.Rewrites = append(v.Rewrites, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

var valuesActionTypeEnum = []string{"forward", "authenticate-oidc", "authenticate-cognito", "redirect", "fixed-response"}

var valuesDescribeTargetHealthInputIncludeEnum = []string{"AnomalyDetection", "All"}

var valuesEnforceSecurityGroupInboundRulesOnPrivateLinkTrafficEnum = []string{"on", "off"}

var valuesIpAddressType = []string{"ipv4", "dualstack", "dualstack-without-public-ipv4"}

var valuesLoadBalancerSchemeEnum = []string{"internet-facing", "internal"}

var valuesLoadBalancerTypeEnum = []string{"application", "network", "gateway"}

var valuesProtocolEnum = []string{"HTTP", "HTTPS", "TCP", "TLS", "UDP", "TCP_UDP", "GENEVE"}

var valuesRedirectActionStatusCodeEnum = []string{"HTTP_301", "HTTP_302"}

var valuesTargetGroupIpAddressTypeEnum = []string{"ipv4", "ipv6"}

var valuesTargetTypeEnum = []string{"instance", "ip", "lambda", "alb"}

var valuesTransformTypeEnum = []string{"host-header-rewrite", "url-rewrite"}

var valuesTrustStoreAssociationStatusEnum = []string{"active", "removed"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddListenerCertificatesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddListenerCertificatesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddTagsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddTagsInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AddTagsInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateListenerInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateListenerInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateListenerInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLoadBalancerInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLoadBalancerInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateLoadBalancerInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateRuleInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateRuleInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateRuleInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTargetGroupInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTargetGroupInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTargetGroupInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTrustStoreInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTrustStoreInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTrustStoreInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteListenerInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteListenerInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLoadBalancerInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLoadBalancerInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRuleInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRuleInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTargetGroupInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTargetGroupInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTrustStoreInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTrustStoreInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeregisterTargetsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeregisterTargetsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAccountLimitsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAccountLimitsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeCapacityReservationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeCapacityReservationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeListenerAttributesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeListenerAttributesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeListenerCertificatesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeListenerCertificatesInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeListenersInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeListenersInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLoadBalancerAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLoadBalancerAttributesInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLoadBalancersInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLoadBalancersInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRulesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRulesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSSLPoliciesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSSLPoliciesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTagsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTagsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTargetGroupAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTargetGroupAttributesInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTargetGroupsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTargetGroupsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTargetHealthInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTargetHealthInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrustStoreAssociationsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrustStoreAssociationsInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrustStoresInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrustStoresInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyListenerAttributesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyListenerAttributesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyListenerInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyListenerInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyLoadBalancerAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyLoadBalancerAttributesInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyRuleInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyRuleInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTargetGroupAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTargetGroupAttributesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTargetGroupInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTargetGroupInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTrustStoreInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTrustStoreInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RegisterTargetsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RegisterTargetsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveListenerCertificatesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveListenerCertificatesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveTagsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveTagsInput) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *RemoveTagsInput) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetIpAddressTypeInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetIpAddressTypeInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetRulePrioritiesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetRulePrioritiesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetSecurityGroupsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetSecurityGroupsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetSubnetsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetSubnetsInput) Idempotency() (token *string, has bool) { return nil, false }
