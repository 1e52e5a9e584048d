// Code generated from gen/models and gen/members/elasticloadbalancing.txt; DO NOT EDIT.

package elasticloadbalancing

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendXML implements xmlenc.Appender.
func (v *Action) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	b = xmlenc.String(b, "<TargetGroupArn>", v.TargetGroupArn)
	if v.AuthenticateOidcConfig != nil {
		b = append(b, "<AuthenticateOidcConfig>"...)
		b = v.AuthenticateOidcConfig.AppendXML(b)
		b = append(b, "</AuthenticateOidcConfig>"...)
	}
	if v.AuthenticateCognitoConfig != nil {
		b = append(b, "<AuthenticateCognitoConfig>"...)
		b = v.AuthenticateCognitoConfig.AppendXML(b)
		b = append(b, "</AuthenticateCognitoConfig>"...)
	}
	b = xmlenc.Int(b, "<Order>", v.Order)
	if v.RedirectConfig != nil {
		b = append(b, "<RedirectConfig>"...)
		b = v.RedirectConfig.AppendXML(b)
		b = append(b, "</RedirectConfig>"...)
	}
	if v.FixedResponseConfig != nil {
		b = append(b, "<FixedResponseConfig>"...)
		b = v.FixedResponseConfig.AppendXML(b)
		b = append(b, "</FixedResponseConfig>"...)
	}
	if v.ForwardConfig != nil {
		b = append(b, "<ForwardConfig>"...)
		b = v.ForwardConfig.AppendXML(b)
		b = append(b, "</ForwardConfig>"...)
	}
	if v.JwtValidationConfig != nil {
		b = append(b, "<JwtValidationConfig>"...)
		b = v.JwtValidationConfig.AppendXML(b)
		b = append(b, "</JwtValidationConfig>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddListenerCertificatesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Certificates != nil {
		b = append(b, "<Certificates>"...)
		for _, e := range v.Certificates {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Certificates>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddTagsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AdministrativeOverride) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<State>", v.State)
	b = xmlenc.String(b, "<Reason>", v.Reason)
	b = xmlenc.String(b, "<Description>", v.Description)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnomalyDetection) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Result>", v.Result)
	b = xmlenc.String(b, "<MitigationInEffect>", v.MitigationInEffect)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AuthenticateCognitoActionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserPoolArn>", v.UserPoolArn)
	b = xmlenc.String(b, "<UserPoolClientId>", v.UserPoolClientId)
	b = xmlenc.String(b, "<UserPoolDomain>", v.UserPoolDomain)
	b = xmlenc.String(b, "<SessionCookieName>", v.SessionCookieName)
	b = xmlenc.String(b, "<Scope>", v.Scope)
	b = xmlenc.Int(b, "<SessionTimeout>", v.SessionTimeout)
	if v.AuthenticationRequestExtraParams != nil {
		b = append(b, "<AuthenticationRequestExtraParams>"...)
		for _, k := range slices.Sorted(maps.Keys(v.AuthenticationRequestExtraParams)) {
			e := v.AuthenticationRequestExtraParams[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</AuthenticationRequestExtraParams>"...)
	}
	b = xmlenc.String(b, "<OnUnauthenticatedRequest>", v.OnUnauthenticatedRequest)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AuthenticateOidcActionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Issuer>", v.Issuer)
	b = xmlenc.String(b, "<AuthorizationEndpoint>", v.AuthorizationEndpoint)
	b = xmlenc.String(b, "<TokenEndpoint>", v.TokenEndpoint)
	b = xmlenc.String(b, "<UserInfoEndpoint>", v.UserInfoEndpoint)
	b = xmlenc.String(b, "<ClientId>", v.ClientId)
	b = xmlenc.String(b, "<ClientSecret>", v.ClientSecret)
	b = xmlenc.String(b, "<SessionCookieName>", v.SessionCookieName)
	b = xmlenc.String(b, "<Scope>", v.Scope)
	b = xmlenc.Int(b, "<SessionTimeout>", v.SessionTimeout)
	if v.AuthenticationRequestExtraParams != nil {
		b = append(b, "<AuthenticationRequestExtraParams>"...)
		for _, k := range slices.Sorted(maps.Keys(v.AuthenticationRequestExtraParams)) {
			e := v.AuthenticationRequestExtraParams[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</AuthenticationRequestExtraParams>"...)
	}
	b = xmlenc.String(b, "<OnUnauthenticatedRequest>", v.OnUnauthenticatedRequest)
	b = xmlenc.Bool(b, "<UseExistingClientSecret>", v.UseExistingClientSecret)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZone) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ZoneName>", v.ZoneName)
	b = xmlenc.String(b, "<SubnetId>", v.SubnetId)
	b = xmlenc.String(b, "<OutpostId>", v.OutpostId)
	if v.LoadBalancerAddresses != nil {
		b = append(b, "<LoadBalancerAddresses>"...)
		for _, e := range v.LoadBalancerAddresses {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LoadBalancerAddresses>"...)
	}
	if v.SourceNatIpv6Prefixes != nil {
		b = append(b, "<SourceNatIpv6Prefixes>"...)
		for _, e := range v.SourceNatIpv6Prefixes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</SourceNatIpv6Prefixes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Code>", v.Code)
	b = xmlenc.String(b, "<Reason>", v.Reason)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Certificate) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<CertificateArn>", v.CertificateArn)
	b = xmlenc.Bool(b, "<IsDefault>", v.IsDefault)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Cipher) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.Int(b, "<Priority>", v.Priority)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateListenerOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Listeners != nil {
		b = append(b, "<Listeners>"...)
		for _, e := range v.Listeners {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Listeners>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateLoadBalancerOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoadBalancers != nil {
		b = append(b, "<LoadBalancers>"...)
		for _, e := range v.LoadBalancers {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LoadBalancers>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateRuleOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		b = append(b, "<Rules>"...)
		for _, e := range v.Rules {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Rules>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTargetGroupOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetGroups != nil {
		b = append(b, "<TargetGroups>"...)
		for _, e := range v.TargetGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TargetGroups>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTrustStoreOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrustStores != nil {
		b = append(b, "<TrustStores>"...)
		for _, e := range v.TrustStores {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TrustStores>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteListenerOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLoadBalancerOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteRuleOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTargetGroupOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTrustStoreOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeregisterTargetsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAccountLimitsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Limits != nil {
		b = append(b, "<Limits>"...)
		for _, e := range v.Limits {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Limits>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeCapacityReservationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<LastModifiedTime>", v.LastModifiedTime)
	b = xmlenc.Int(b, "<DecreaseRequestsRemaining>", v.DecreaseRequestsRemaining)
	if v.MinimumLoadBalancerCapacity != nil {
		b = append(b, "<MinimumLoadBalancerCapacity>"...)
		b = v.MinimumLoadBalancerCapacity.AppendXML(b)
		b = append(b, "</MinimumLoadBalancerCapacity>"...)
	}
	if v.CapacityReservationState != nil {
		b = append(b, "<CapacityReservationState>"...)
		for _, e := range v.CapacityReservationState {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</CapacityReservationState>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeListenerAttributesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, e := range v.Attributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeListenerCertificatesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Certificates != nil {
		b = append(b, "<Certificates>"...)
		for _, e := range v.Certificates {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Certificates>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeListenersOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Listeners != nil {
		b = append(b, "<Listeners>"...)
		for _, e := range v.Listeners {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Listeners>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLoadBalancerAttributesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, e := range v.Attributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLoadBalancersOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoadBalancers != nil {
		b = append(b, "<LoadBalancers>"...)
		for _, e := range v.LoadBalancers {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LoadBalancers>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeRulesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		b = append(b, "<Rules>"...)
		for _, e := range v.Rules {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Rules>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSSLPoliciesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SslPolicies != nil {
		b = append(b, "<SslPolicies>"...)
		for _, e := range v.SslPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</SslPolicies>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTagsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TagDescriptions != nil {
		b = append(b, "<TagDescriptions>"...)
		for _, e := range v.TagDescriptions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TagDescriptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTargetGroupAttributesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, e := range v.Attributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTargetGroupsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetGroups != nil {
		b = append(b, "<TargetGroups>"...)
		for _, e := range v.TargetGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TargetGroups>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTargetHealthOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetHealthDescriptions != nil {
		b = append(b, "<TargetHealthDescriptions>"...)
		for _, e := range v.TargetHealthDescriptions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TargetHealthDescriptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrustStoreAssociationsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrustStoreAssociations != nil {
		b = append(b, "<TrustStoreAssociations>"...)
		for _, e := range v.TrustStoreAssociations {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TrustStoreAssociations>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrustStoresOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrustStores != nil {
		b = append(b, "<TrustStores>"...)
		for _, e := range v.TrustStores {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TrustStores>"...)
	}
	b = xmlenc.String(b, "<NextMarker>", v.NextMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FixedResponseActionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<MessageBody>", v.MessageBody)
	b = xmlenc.String(b, "<StatusCode>", v.StatusCode)
	b = xmlenc.String(b, "<ContentType>", v.ContentType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ForwardActionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetGroups != nil {
		b = append(b, "<TargetGroups>"...)
		for _, e := range v.TargetGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TargetGroups>"...)
	}
	if v.TargetGroupStickinessConfig != nil {
		b = append(b, "<TargetGroupStickinessConfig>"...)
		b = v.TargetGroupStickinessConfig.AppendXML(b)
		b = append(b, "</TargetGroupStickinessConfig>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostHeaderConditionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	if v.RegexValues != nil {
		b = append(b, "<RegexValues>"...)
		for _, e := range v.RegexValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</RegexValues>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostHeaderRewriteConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rewrites != nil {
		b = append(b, "<Rewrites>"...)
		for _, e := range v.Rewrites {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Rewrites>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HttpHeaderConditionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HttpHeaderName>", v.HttpHeaderName)
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	if v.RegexValues != nil {
		b = append(b, "<RegexValues>"...)
		for _, e := range v.RegexValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</RegexValues>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HttpRequestMethodConditionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IpamPools) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Ipv4IpamPoolId>", v.Ipv4IpamPoolId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *JwtValidationActionAdditionalClaim) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Format>", v.Format)
	b = xmlenc.String(b, "<Name>", v.Name)
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *JwtValidationActionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<JwksEndpoint>", v.JwksEndpoint)
	b = xmlenc.String(b, "<Issuer>", v.Issuer)
	if v.AdditionalClaims != nil {
		b = append(b, "<AdditionalClaims>"...)
		for _, e := range v.AdditionalClaims {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AdditionalClaims>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Limit) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Listener) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ListenerArn>", v.ListenerArn)
	b = xmlenc.String(b, "<LoadBalancerArn>", v.LoadBalancerArn)
	b = xmlenc.Int(b, "<Port>", v.Port)
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	if v.Certificates != nil {
		b = append(b, "<Certificates>"...)
		for _, e := range v.Certificates {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Certificates>"...)
	}
	b = xmlenc.String(b, "<SslPolicy>", v.SslPolicy)
	if v.DefaultActions != nil {
		b = append(b, "<DefaultActions>"...)
		for _, e := range v.DefaultActions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</DefaultActions>"...)
	}
	if v.AlpnPolicy != nil {
		b = append(b, "<AlpnPolicy>"...)
		for _, e := range v.AlpnPolicy {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AlpnPolicy>"...)
	}
	if v.MutualAuthentication != nil {
		b = append(b, "<MutualAuthentication>"...)
		b = v.MutualAuthentication.AppendXML(b)
		b = append(b, "</MutualAuthentication>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListenerAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LoadBalancerArn>", v.LoadBalancerArn)
	b = xmlenc.String(b, "<DNSName>", v.DNSName)
	b = xmlenc.String(b, "<CanonicalHostedZoneId>", v.CanonicalHostedZoneId)
	b = xmlenc.Time(b, "<CreatedTime>", v.CreatedTime)
	b = xmlenc.String(b, "<LoadBalancerName>", v.LoadBalancerName)
	b = xmlenc.String(b, "<Scheme>", v.Scheme)
	b = xmlenc.String(b, "<VpcId>", v.VpcId)
	if v.State != nil {
		b = append(b, "<State>"...)
		b = v.State.AppendXML(b)
		b = append(b, "</State>"...)
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	if v.AvailabilityZones != nil {
		b = append(b, "<AvailabilityZones>"...)
		for _, e := range v.AvailabilityZones {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AvailabilityZones>"...)
	}
	if v.SecurityGroups != nil {
		b = append(b, "<SecurityGroups>"...)
		for _, e := range v.SecurityGroups {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</SecurityGroups>"...)
	}
	b = xmlenc.String(b, "<IpAddressType>", v.IpAddressType)
	b = xmlenc.String(b, "<CustomerOwnedIpv4Pool>", v.CustomerOwnedIpv4Pool)
	b = xmlenc.String(b, "<EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic>", v.EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic)
	b = xmlenc.String(b, "<EnablePrefixForIpv6SourceNat>", v.EnablePrefixForIpv6SourceNat)
	if v.IpamPools != nil {
		b = append(b, "<IpamPools>"...)
		b = v.IpamPools.AppendXML(b)
		b = append(b, "</IpamPools>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancerAddress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<IpAddress>", v.IpAddress)
	b = xmlenc.String(b, "<AllocationId>", v.AllocationId)
	b = xmlenc.String(b, "<PrivateIPv4Address>", v.PrivateIPv4Address)
	b = xmlenc.String(b, "<IPv6Address>", v.IPv6Address)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancerAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancerState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Code>", v.Code)
	b = xmlenc.String(b, "<Reason>", v.Reason)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Matcher) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HttpCode>", v.HttpCode)
	b = xmlenc.String(b, "<GrpcCode>", v.GrpcCode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MinimumLoadBalancerCapacity) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<CapacityUnits>", v.CapacityUnits)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyListenerAttributesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, e := range v.Attributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyListenerOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Listeners != nil {
		b = append(b, "<Listeners>"...)
		for _, e := range v.Listeners {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Listeners>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyLoadBalancerAttributesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, e := range v.Attributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyRuleOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		b = append(b, "<Rules>"...)
		for _, e := range v.Rules {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Rules>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTargetGroupAttributesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attributes != nil {
		b = append(b, "<Attributes>"...)
		for _, e := range v.Attributes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Attributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTargetGroupOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetGroups != nil {
		b = append(b, "<TargetGroups>"...)
		for _, e := range v.TargetGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TargetGroups>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTrustStoreOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrustStores != nil {
		b = append(b, "<TrustStores>"...)
		for _, e := range v.TrustStores {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TrustStores>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MutualAuthenticationAttributes) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Mode>", v.Mode)
	b = xmlenc.String(b, "<TrustStoreArn>", v.TrustStoreArn)
	b = xmlenc.Bool(b, "<IgnoreClientCertificateExpiry>", v.IgnoreClientCertificateExpiry)
	b = xmlenc.String(b, "<TrustStoreAssociationStatus>", v.TrustStoreAssociationStatus)
	b = xmlenc.String(b, "<AdvertiseTrustStoreCaNames>", v.AdvertiseTrustStoreCaNames)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PathPatternConditionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	if v.RegexValues != nil {
		b = append(b, "<RegexValues>"...)
		for _, e := range v.RegexValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</RegexValues>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *QueryStringConditionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Values>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *QueryStringKeyValuePair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RedirectActionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	b = xmlenc.String(b, "<Port>", v.Port)
	b = xmlenc.String(b, "<Host>", v.Host)
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<Query>", v.Query)
	b = xmlenc.String(b, "<StatusCode>", v.StatusCode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RegisterTargetsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RemoveListenerCertificatesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RemoveTagsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RewriteConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Regex>", v.Regex)
	b = xmlenc.String(b, "<Replace>", v.Replace)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Rule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<RuleArn>", v.RuleArn)
	b = xmlenc.String(b, "<Priority>", v.Priority)
	if v.Conditions != nil {
		b = append(b, "<Conditions>"...)
		for _, e := range v.Conditions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Conditions>"...)
	}
	if v.Actions != nil {
		b = append(b, "<Actions>"...)
		for _, e := range v.Actions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Actions>"...)
	}
	b = xmlenc.Bool(b, "<IsDefault>", v.IsDefault)
	if v.Transforms != nil {
		b = append(b, "<Transforms>"...)
		for _, e := range v.Transforms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Transforms>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RuleCondition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Field>", v.Field)
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	if v.HostHeaderConfig != nil {
		b = append(b, "<HostHeaderConfig>"...)
		b = v.HostHeaderConfig.AppendXML(b)
		b = append(b, "</HostHeaderConfig>"...)
	}
	if v.PathPatternConfig != nil {
		b = append(b, "<PathPatternConfig>"...)
		b = v.PathPatternConfig.AppendXML(b)
		b = append(b, "</PathPatternConfig>"...)
	}
	if v.HttpHeaderConfig != nil {
		b = append(b, "<HttpHeaderConfig>"...)
		b = v.HttpHeaderConfig.AppendXML(b)
		b = append(b, "</HttpHeaderConfig>"...)
	}
	if v.QueryStringConfig != nil {
		b = append(b, "<QueryStringConfig>"...)
		b = v.QueryStringConfig.AppendXML(b)
		b = append(b, "</QueryStringConfig>"...)
	}
	if v.HttpRequestMethodConfig != nil {
		b = append(b, "<HttpRequestMethodConfig>"...)
		b = v.HttpRequestMethodConfig.AppendXML(b)
		b = append(b, "</HttpRequestMethodConfig>"...)
	}
	if v.SourceIpConfig != nil {
		b = append(b, "<SourceIpConfig>"...)
		b = v.SourceIpConfig.AppendXML(b)
		b = append(b, "</SourceIpConfig>"...)
	}
	if v.RegexValues != nil {
		b = append(b, "<RegexValues>"...)
		for _, e := range v.RegexValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</RegexValues>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RuleTransform) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Type>", v.Type)
	if v.HostHeaderRewriteConfig != nil {
		b = append(b, "<HostHeaderRewriteConfig>"...)
		b = v.HostHeaderRewriteConfig.AppendXML(b)
		b = append(b, "</HostHeaderRewriteConfig>"...)
	}
	if v.UrlRewriteConfig != nil {
		b = append(b, "<UrlRewriteConfig>"...)
		b = v.UrlRewriteConfig.AppendXML(b)
		b = append(b, "</UrlRewriteConfig>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetIpAddressTypeOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<IpAddressType>", v.IpAddressType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetRulePrioritiesOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		b = append(b, "<Rules>"...)
		for _, e := range v.Rules {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Rules>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetSecurityGroupsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SecurityGroupIds != nil {
		b = append(b, "<SecurityGroupIds>"...)
		for _, e := range v.SecurityGroupIds {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</SecurityGroupIds>"...)
	}
	b = xmlenc.String(b, "<EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic>", v.EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetSubnetsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AvailabilityZones != nil {
		b = append(b, "<AvailabilityZones>"...)
		for _, e := range v.AvailabilityZones {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AvailabilityZones>"...)
	}
	b = xmlenc.String(b, "<IpAddressType>", v.IpAddressType)
	b = xmlenc.String(b, "<EnablePrefixForIpv6SourceNat>", v.EnablePrefixForIpv6SourceNat)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SourceIpConditionConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Values>"...)
	}
	b = xmlenc.String(b, "<IpAddressType>", v.IpAddressType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SslPolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SslProtocols != nil {
		b = append(b, "<SslProtocols>"...)
		for _, e := range v.SslProtocols {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</SslProtocols>"...)
	}
	if v.Ciphers != nil {
		b = append(b, "<Ciphers>"...)
		for _, e := range v.Ciphers {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Ciphers>"...)
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	if v.SupportedLoadBalancerTypes != nil {
		b = append(b, "<SupportedLoadBalancerTypes>"...)
		for _, e := range v.SupportedLoadBalancerTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</SupportedLoadBalancerTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagDescription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ResourceArn>", v.ResourceArn)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetDescription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.Int(b, "<Port>", v.Port)
	b = xmlenc.String(b, "<AvailabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<QuicServerId>", v.QuicServerId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TargetGroupArn>", v.TargetGroupArn)
	b = xmlenc.String(b, "<TargetGroupName>", v.TargetGroupName)
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	b = xmlenc.Int(b, "<Port>", v.Port)
	b = xmlenc.String(b, "<VpcId>", v.VpcId)
	b = xmlenc.String(b, "<HealthCheckProtocol>", v.HealthCheckProtocol)
	b = xmlenc.String(b, "<HealthCheckPort>", v.HealthCheckPort)
	b = xmlenc.Bool(b, "<HealthCheckEnabled>", v.HealthCheckEnabled)
	b = xmlenc.Int(b, "<HealthCheckIntervalSeconds>", v.HealthCheckIntervalSeconds)
	b = xmlenc.Int(b, "<HealthCheckTimeoutSeconds>", v.HealthCheckTimeoutSeconds)
	b = xmlenc.Int(b, "<HealthyThresholdCount>", v.HealthyThresholdCount)
	b = xmlenc.Int(b, "<UnhealthyThresholdCount>", v.UnhealthyThresholdCount)
	b = xmlenc.String(b, "<HealthCheckPath>", v.HealthCheckPath)
	if v.Matcher != nil {
		b = append(b, "<Matcher>"...)
		b = v.Matcher.AppendXML(b)
		b = append(b, "</Matcher>"...)
	}
	if v.LoadBalancerArns != nil {
		b = append(b, "<LoadBalancerArns>"...)
		for _, e := range v.LoadBalancerArns {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</LoadBalancerArns>"...)
	}
	b = xmlenc.String(b, "<TargetType>", v.TargetType)
	b = xmlenc.String(b, "<ProtocolVersion>", v.ProtocolVersion)
	b = xmlenc.String(b, "<IpAddressType>", v.IpAddressType)
	b = xmlenc.Int(b, "<TargetControlPort>", v.TargetControlPort)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGroupAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGroupStickinessConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<Enabled>", v.Enabled)
	b = xmlenc.Int(b, "<DurationSeconds>", v.DurationSeconds)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGroupTuple) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TargetGroupArn>", v.TargetGroupArn)
	b = xmlenc.Int(b, "<Weight>", v.Weight)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetHealth) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<State>", v.State)
	b = xmlenc.String(b, "<Reason>", v.Reason)
	b = xmlenc.String(b, "<Description>", v.Description)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetHealthDescription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Target != nil {
		b = append(b, "<Target>"...)
		b = v.Target.AppendXML(b)
		b = append(b, "</Target>"...)
	}
	b = xmlenc.String(b, "<HealthCheckPort>", v.HealthCheckPort)
	if v.TargetHealth != nil {
		b = append(b, "<TargetHealth>"...)
		b = v.TargetHealth.AppendXML(b)
		b = append(b, "</TargetHealth>"...)
	}
	if v.AnomalyDetection != nil {
		b = append(b, "<AnomalyDetection>"...)
		b = v.AnomalyDetection.AppendXML(b)
		b = append(b, "</AnomalyDetection>"...)
	}
	if v.AdministrativeOverride != nil {
		b = append(b, "<AdministrativeOverride>"...)
		b = v.AdministrativeOverride.AppendXML(b)
		b = append(b, "</AdministrativeOverride>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrustStore) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<TrustStoreArn>", v.TrustStoreArn)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.Int(b, "<NumberOfCaCertificates>", v.NumberOfCaCertificates)
	b = xmlenc.Int(b, "<TotalRevokedEntries>", v.TotalRevokedEntries)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrustStoreAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ResourceArn>", v.ResourceArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UrlRewriteConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rewrites != nil {
		b = append(b, "<Rewrites>"...)
		for _, e := range v.Rewrites {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Rewrites>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ZonalCapacityReservationState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.State != nil {
		b = append(b, "<State>"...)
		b = v.State.AppendXML(b)
		b = append(b, "</State>"...)
	}
	b = xmlenc.String(b, "<AvailabilityZone>", v.AvailabilityZone)
	b = xmlenc.Float(b, "<EffectiveCapacityUnits>", v.EffectiveCapacityUnits)
	return b
}
