// Code generated from gen/models and gen/members/elasticloadbalancing.txt; DO NOT EDIT.

// Package elasticloadbalancing holds the generated types of Elastic Load Balancing; see package gen.
package elasticloadbalancing

import "time"

// Action is the structure of that name in the model.
type Action struct {
	Type                      *string                          `xml:"Type"`
	TargetGroupArn            *string                          `xml:"TargetGroupArn"`
	AuthenticateOidcConfig    *AuthenticateOidcActionConfig    `xml:"AuthenticateOidcConfig"`
	AuthenticateCognitoConfig *AuthenticateCognitoActionConfig `xml:"AuthenticateCognitoConfig"`
	Order                     *int64                           `xml:"Order"`
	RedirectConfig            *RedirectActionConfig            `xml:"RedirectConfig"`
	FixedResponseConfig       *FixedResponseActionConfig       `xml:"FixedResponseConfig"`
	ForwardConfig             *ForwardActionConfig             `xml:"ForwardConfig"`
	JwtValidationConfig       *JwtValidationActionConfig       `xml:"JwtValidationConfig"`
}

// AddListenerCertificatesInput is the structure of that name in the model.
type AddListenerCertificatesInput struct {
	ListenerArn  *string
	Certificates []*Certificate `wire:"Certificates.member"`
}

// AddListenerCertificatesOutput is the structure of that name in the model.
type AddListenerCertificatesOutput struct {
	Certificates []*Certificate `xml:"Certificates>member"`
}

// AddTagsInput is the structure of that name in the model.
type AddTagsInput struct {
	ResourceArns []string `wire:"ResourceArns.member"`
	Tags         []*Tag   `wire:"Tags.member"`
}

// AddTagsOutput is the structure of that name in the model.
type AddTagsOutput struct {
}

// AdministrativeOverride is the structure of that name in the model.
type AdministrativeOverride struct {
	State       *string `xml:"State"`
	Reason      *string `xml:"Reason"`
	Description *string `xml:"Description"`
}

// AnomalyDetection is the structure of that name in the model.
type AnomalyDetection struct {
	Result             *string `xml:"Result"`
	MitigationInEffect *string `xml:"MitigationInEffect"`
}

// AuthenticateCognitoActionConfig is the structure of that name in the model.
type AuthenticateCognitoActionConfig struct {
	UserPoolArn                      *string           `xml:"UserPoolArn"`
	UserPoolClientId                 *string           `xml:"UserPoolClientId"`
	UserPoolDomain                   *string           `xml:"UserPoolDomain"`
	SessionCookieName                *string           `xml:"SessionCookieName"`
	Scope                            *string           `xml:"Scope"`
	SessionTimeout                   *int64            `xml:"SessionTimeout"`
	AuthenticationRequestExtraParams map[string]string `xml:"AuthenticationRequestExtraParams"`
	OnUnauthenticatedRequest         *string           `xml:"OnUnauthenticatedRequest"`
}

// AuthenticateOidcActionConfig is the structure of that name in the model.
type AuthenticateOidcActionConfig struct {
	Issuer                           *string           `xml:"Issuer"`
	AuthorizationEndpoint            *string           `xml:"AuthorizationEndpoint"`
	TokenEndpoint                    *string           `xml:"TokenEndpoint"`
	UserInfoEndpoint                 *string           `xml:"UserInfoEndpoint"`
	ClientId                         *string           `xml:"ClientId"`
	ClientSecret                     *string           `xml:"ClientSecret"`
	SessionCookieName                *string           `xml:"SessionCookieName"`
	Scope                            *string           `xml:"Scope"`
	SessionTimeout                   *int64            `xml:"SessionTimeout"`
	AuthenticationRequestExtraParams map[string]string `xml:"AuthenticationRequestExtraParams"`
	OnUnauthenticatedRequest         *string           `xml:"OnUnauthenticatedRequest"`
	UseExistingClientSecret          *bool             `xml:"UseExistingClientSecret"`
}

// AvailabilityZone is the structure of that name in the model.
type AvailabilityZone struct {
	ZoneName              *string                `xml:"ZoneName"`
	SubnetId              *string                `xml:"SubnetId"`
	OutpostId             *string                `xml:"OutpostId"`
	LoadBalancerAddresses []*LoadBalancerAddress `xml:"LoadBalancerAddresses>member"`
	SourceNatIpv6Prefixes []string               `xml:"SourceNatIpv6Prefixes>member"`
}

// CapacityReservationStatus is the structure of that name in the model.
type CapacityReservationStatus struct {
	Code   *string `xml:"Code"`
	Reason *string `xml:"Reason"`
}

// Certificate is the structure of that name in the model.
type Certificate struct {
	CertificateArn *string `xml:"CertificateArn"`
	IsDefault      *bool   `xml:"IsDefault"`
}

// Cipher is the structure of that name in the model.
type Cipher struct {
	Name     *string `xml:"Name"`
	Priority *int64  `xml:"Priority"`
}

// CreateListenerInput is the structure of that name in the model.
type CreateListenerInput struct {
	LoadBalancerArn      *string
	Protocol             *string
	Port                 *int64
	SslPolicy            *string
	Certificates         []*Certificate `wire:"Certificates.member"`
	DefaultActions       []*Action      `wire:"DefaultActions.member"`
	AlpnPolicy           []string       `wire:"AlpnPolicy.member"`
	Tags                 []*Tag         `wire:"Tags.member"`
	MutualAuthentication *MutualAuthenticationAttributes
}

// CreateListenerOutput is the structure of that name in the model.
type CreateListenerOutput struct {
	Listeners []*Listener `xml:"Listeners>member"`
}

// CreateLoadBalancerInput is the structure of that name in the model.
type CreateLoadBalancerInput struct {
	Name           *string
	Subnets        []string         `wire:"Subnets.member"`
	SubnetMappings []*SubnetMapping `wire:"SubnetMappings.member"`
	SecurityGroups []string         `wire:"SecurityGroups.member"`
	Scheme         *string
	Tags           []*Tag `wire:"Tags.member"`
	Type           *string
	IpAddressType  *string
}

// CreateLoadBalancerOutput is the structure of that name in the model.
type CreateLoadBalancerOutput struct {
	LoadBalancers []*LoadBalancer `xml:"LoadBalancers>member"`
}

// CreateRuleInput is the structure of that name in the model.
type CreateRuleInput struct {
	ListenerArn *string
	Conditions  []*RuleCondition `wire:"Conditions.member"`
	Priority    *int64
	Actions     []*Action        `wire:"Actions.member"`
	Tags        []*Tag           `wire:"Tags.member"`
	Transforms  []*RuleTransform `wire:"Transforms.member"`
}

// CreateRuleOutput is the structure of that name in the model.
type CreateRuleOutput struct {
	Rules []*Rule `xml:"Rules>member"`
}

// CreateTargetGroupInput is the structure of that name in the model.
type CreateTargetGroupInput struct {
	Name                       *string
	Protocol                   *string
	ProtocolVersion            *string
	Port                       *int64
	VpcId                      *string
	HealthCheckProtocol        *string
	HealthCheckPort            *string
	HealthCheckEnabled         *bool
	HealthCheckPath            *string
	HealthCheckIntervalSeconds *int64
	HealthCheckTimeoutSeconds  *int64
	HealthyThresholdCount      *int64
	UnhealthyThresholdCount    *int64
	Matcher                    *Matcher
	TargetType                 *string
	Tags                       []*Tag `wire:"Tags.member"`
	IpAddressType              *string
}

// CreateTargetGroupOutput is the structure of that name in the model.
type CreateTargetGroupOutput struct {
	TargetGroups []*TargetGroup `xml:"TargetGroups>member"`
}

// CreateTrustStoreInput is the structure of that name in the model.
type CreateTrustStoreInput struct {
	Name                                *string
	CaCertificatesBundleS3Bucket        *string
	CaCertificatesBundleS3Key           *string
	CaCertificatesBundleS3ObjectVersion *string
	Tags                                []*Tag `wire:"Tags.member"`
}

// CreateTrustStoreOutput is the structure of that name in the model.
type CreateTrustStoreOutput struct {
	TrustStores []*TrustStore `xml:"TrustStores>member"`
}

// DeleteListenerInput is the structure of that name in the model.
type DeleteListenerInput struct {
	ListenerArn *string
}

// DeleteListenerOutput is the structure of that name in the model.
type DeleteListenerOutput struct {
}

// DeleteLoadBalancerInput is the structure of that name in the model.
type DeleteLoadBalancerInput struct {
	LoadBalancerArn *string
}

// DeleteLoadBalancerOutput is the structure of that name in the model.
type DeleteLoadBalancerOutput struct {
}

// DeleteRuleInput is the structure of that name in the model.
type DeleteRuleInput struct {
	RuleArn *string
}

// DeleteRuleOutput is the structure of that name in the model.
type DeleteRuleOutput struct {
}

// DeleteTargetGroupInput is the structure of that name in the model.
type DeleteTargetGroupInput struct {
	TargetGroupArn *string
}

// DeleteTargetGroupOutput is the structure of that name in the model.
type DeleteTargetGroupOutput struct {
}

// DeleteTrustStoreInput is the structure of that name in the model.
type DeleteTrustStoreInput struct {
	TrustStoreArn *string
}

// DeleteTrustStoreOutput is the structure of that name in the model.
type DeleteTrustStoreOutput struct {
}

// DeregisterTargetsInput is the structure of that name in the model.
type DeregisterTargetsInput struct {
	TargetGroupArn *string
	Targets        []*TargetDescription `wire:"Targets.member"`
}

// DeregisterTargetsOutput is the structure of that name in the model.
type DeregisterTargetsOutput struct {
}

// DescribeAccountLimitsInput is the structure of that name in the model.
type DescribeAccountLimitsInput struct {
	Marker   *string
	PageSize *int64
}

// DescribeAccountLimitsOutput is the structure of that name in the model.
type DescribeAccountLimitsOutput struct {
	Limits     []*Limit `xml:"Limits>member"`
	NextMarker *string  `xml:"NextMarker"`
}

// DescribeCapacityReservationRequest is the structure of that name in the model.
type DescribeCapacityReservationRequest struct {
	LoadBalancerArn *string
}

// DescribeCapacityReservationResult is the structure of that name in the model.
type DescribeCapacityReservationResult struct {
	LastModifiedTime            *time.Time                       `xml:"LastModifiedTime"`
	DecreaseRequestsRemaining   *int64                           `xml:"DecreaseRequestsRemaining"`
	MinimumLoadBalancerCapacity *MinimumLoadBalancerCapacity     `xml:"MinimumLoadBalancerCapacity"`
	CapacityReservationState    []*ZonalCapacityReservationState `xml:"CapacityReservationState>member"`
}

// DescribeListenerAttributesRequest is the structure of that name in the model.
type DescribeListenerAttributesRequest struct {
	ListenerArn *string
}

// DescribeListenerAttributesResult is the structure of that name in the model.
type DescribeListenerAttributesResult struct {
	Attributes []*ListenerAttribute `xml:"Attributes>member"`
}

// DescribeListenerCertificatesInput is the structure of that name in the model.
type DescribeListenerCertificatesInput struct {
	ListenerArn *string
	Marker      *string
	PageSize    *int64
}

// DescribeListenerCertificatesOutput is the structure of that name in the model.
type DescribeListenerCertificatesOutput struct {
	Certificates []*Certificate `xml:"Certificates>member"`
	NextMarker   *string        `xml:"NextMarker"`
}

// DescribeListenersInput is the structure of that name in the model.
type DescribeListenersInput struct {
	LoadBalancerArn *string
	ListenerArns    []string `wire:"ListenerArns.member"`
	Marker          *string
	PageSize        *int64
}

// DescribeListenersOutput is the structure of that name in the model.
type DescribeListenersOutput struct {
	Listeners  []*Listener `xml:"Listeners>member"`
	NextMarker *string     `xml:"NextMarker"`
}

// DescribeLoadBalancerAttributesInput is the structure of that name in the model.
type DescribeLoadBalancerAttributesInput struct {
	LoadBalancerArn *string
}

// DescribeLoadBalancerAttributesOutput is the structure of that name in the model.
type DescribeLoadBalancerAttributesOutput struct {
	Attributes []*LoadBalancerAttribute `xml:"Attributes>member"`
}

// DescribeLoadBalancersInput is the structure of that name in the model.
type DescribeLoadBalancersInput struct {
	LoadBalancerArns []string `wire:"LoadBalancerArns.member"`
	Names            []string `wire:"Names.member"`
	Marker           *string
	PageSize         *int64
}

// DescribeLoadBalancersOutput is the structure of that name in the model.
type DescribeLoadBalancersOutput struct {
	LoadBalancers []*LoadBalancer `xml:"LoadBalancers>member"`
	NextMarker    *string         `xml:"NextMarker"`
}

// DescribeRulesInput is the structure of that name in the model.
type DescribeRulesInput struct {
	ListenerArn *string
	RuleArns    []string `wire:"RuleArns.member"`
	Marker      *string
	PageSize    *int64
}

// DescribeRulesOutput is the structure of that name in the model.
type DescribeRulesOutput struct {
	Rules      []*Rule `xml:"Rules>member"`
	NextMarker *string `xml:"NextMarker"`
}

// DescribeSSLPoliciesInput is the structure of that name in the model.
type DescribeSSLPoliciesInput struct {
	Names            []string `wire:"Names.member"`
	Marker           *string
	PageSize         *int64
	LoadBalancerType *string
}

// DescribeSSLPoliciesOutput is the structure of that name in the model.
type DescribeSSLPoliciesOutput struct {
	SslPolicies []*SslPolicy `xml:"SslPolicies>member"`
	NextMarker  *string      `xml:"NextMarker"`
}

// DescribeTagsInput is the structure of that name in the model.
type DescribeTagsInput struct {
	ResourceArns []string `wire:"ResourceArns.member"`
}

// DescribeTagsOutput is the structure of that name in the model.
type DescribeTagsOutput struct {
	TagDescriptions []*TagDescription `xml:"TagDescriptions>member"`
}

// DescribeTargetGroupAttributesInput is the structure of that name in the model.
type DescribeTargetGroupAttributesInput struct {
	TargetGroupArn *string
}

// DescribeTargetGroupAttributesOutput is the structure of that name in the model.
type DescribeTargetGroupAttributesOutput struct {
	Attributes []*TargetGroupAttribute `xml:"Attributes>member"`
}

// DescribeTargetGroupsInput is the structure of that name in the model.
type DescribeTargetGroupsInput struct {
	LoadBalancerArn *string
	TargetGroupArns []string `wire:"TargetGroupArns.member"`
	Names           []string `wire:"Names.member"`
	Marker          *string
	PageSize        *int64
}

// DescribeTargetGroupsOutput is the structure of that name in the model.
type DescribeTargetGroupsOutput struct {
	TargetGroups []*TargetGroup `xml:"TargetGroups>member"`
	NextMarker   *string        `xml:"NextMarker"`
}

// DescribeTargetHealthInput is the structure of that name in the model.
type DescribeTargetHealthInput struct {
	TargetGroupArn *string
	Targets        []*TargetDescription `wire:"Targets.member"`
	Include        []string             `wire:"Include.member"`
}

// DescribeTargetHealthOutput is the structure of that name in the model.
type DescribeTargetHealthOutput struct {
	TargetHealthDescriptions []*TargetHealthDescription `xml:"TargetHealthDescriptions>member"`
}

// DescribeTrustStoreAssociationsInput is the structure of that name in the model.
type DescribeTrustStoreAssociationsInput struct {
	TrustStoreArn *string
	Marker        *string
	PageSize      *int64
}

// DescribeTrustStoreAssociationsOutput is the structure of that name in the model.
type DescribeTrustStoreAssociationsOutput struct {
	TrustStoreAssociations []*TrustStoreAssociation `xml:"TrustStoreAssociations>member"`
	NextMarker             *string                  `xml:"NextMarker"`
}

// DescribeTrustStoresInput is the structure of that name in the model.
type DescribeTrustStoresInput struct {
	TrustStoreArns []string `wire:"TrustStoreArns.member"`
	Names          []string `wire:"Names.member"`
	Marker         *string
	PageSize       *int64
}

// DescribeTrustStoresOutput is the structure of that name in the model.
type DescribeTrustStoresOutput struct {
	TrustStores []*TrustStore `xml:"TrustStores>member"`
	NextMarker  *string       `xml:"NextMarker"`
}

// FixedResponseActionConfig is the structure of that name in the model.
type FixedResponseActionConfig struct {
	MessageBody *string `xml:"MessageBody"`
	StatusCode  *string `xml:"StatusCode"`
	ContentType *string `xml:"ContentType"`
}

// ForwardActionConfig is the structure of that name in the model.
type ForwardActionConfig struct {
	TargetGroups                []*TargetGroupTuple          `xml:"TargetGroups>member" wire:"TargetGroups.member"`
	TargetGroupStickinessConfig *TargetGroupStickinessConfig `xml:"TargetGroupStickinessConfig"`
}

// HostHeaderConditionConfig is the structure of that name in the model.
type HostHeaderConditionConfig struct {
	Values      []string `xml:"Values>member" wire:"Values.member"`
	RegexValues []string `xml:"RegexValues>member" wire:"RegexValues.member"`
}

// HostHeaderRewriteConfig is the structure of that name in the model.
type HostHeaderRewriteConfig struct {
	Rewrites []*RewriteConfig `xml:"Rewrites>member" wire:"Rewrites.member"`
}

// HttpHeaderConditionConfig is the structure of that name in the model.
type HttpHeaderConditionConfig struct {
	HttpHeaderName *string  `xml:"HttpHeaderName"`
	Values         []string `xml:"Values>member" wire:"Values.member"`
	RegexValues    []string `xml:"RegexValues>member" wire:"RegexValues.member"`
}

// HttpRequestMethodConditionConfig is the structure of that name in the model.
type HttpRequestMethodConditionConfig struct {
	Values []string `xml:"Values>member" wire:"Values.member"`
}

// IpamPools is the structure of that name in the model.
type IpamPools struct {
	Ipv4IpamPoolId *string `xml:"Ipv4IpamPoolId"`
}

// JwtValidationActionAdditionalClaim is the structure of that name in the model.
type JwtValidationActionAdditionalClaim struct {
	Format *string  `xml:"Format"`
	Name   *string  `xml:"Name"`
	Values []string `xml:"Values>member"`
}

// JwtValidationActionConfig is the structure of that name in the model.
type JwtValidationActionConfig struct {
	JwksEndpoint     *string                               `xml:"JwksEndpoint"`
	Issuer           *string                               `xml:"Issuer"`
	AdditionalClaims []*JwtValidationActionAdditionalClaim `xml:"AdditionalClaims>member"`
}

// Limit is the structure of that name in the model.
type Limit struct {
	Name *string `xml:"Name"`
	Max  *string `xml:"Max"`
}

// Listener is the structure of that name in the model.
type Listener struct {
	ListenerArn          *string                         `xml:"ListenerArn"`
	LoadBalancerArn      *string                         `xml:"LoadBalancerArn"`
	Port                 *int64                          `xml:"Port"`
	Protocol             *string                         `xml:"Protocol"`
	Certificates         []*Certificate                  `xml:"Certificates>member"`
	SslPolicy            *string                         `xml:"SslPolicy"`
	DefaultActions       []*Action                       `xml:"DefaultActions>member"`
	AlpnPolicy           []string                        `xml:"AlpnPolicy>member"`
	MutualAuthentication *MutualAuthenticationAttributes `xml:"MutualAuthentication"`
}

// ListenerAttribute is the structure of that name in the model.
type ListenerAttribute struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// LoadBalancer is the structure of that name in the model.
type LoadBalancer struct {
	LoadBalancerArn                                      *string             `xml:"LoadBalancerArn"`
	DNSName                                              *string             `xml:"DNSName"`
	CanonicalHostedZoneId                                *string             `xml:"CanonicalHostedZoneId"`
	CreatedTime                                          *time.Time          `xml:"CreatedTime"`
	LoadBalancerName                                     *string             `xml:"LoadBalancerName"`
	Scheme                                               *string             `xml:"Scheme"`
	VpcId                                                *string             `xml:"VpcId"`
	State                                                *LoadBalancerState  `xml:"State"`
	Type                                                 *string             `xml:"Type"`
	AvailabilityZones                                    []*AvailabilityZone `xml:"AvailabilityZones>member"`
	SecurityGroups                                       []string            `xml:"SecurityGroups>member"`
	IpAddressType                                        *string             `xml:"IpAddressType"`
	CustomerOwnedIpv4Pool                                *string             `xml:"CustomerOwnedIpv4Pool"`
	EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic *string             `xml:"EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic"`
	EnablePrefixForIpv6SourceNat                         *string             `xml:"EnablePrefixForIpv6SourceNat"`
	IpamPools                                            *IpamPools          `xml:"IpamPools"`
}

// LoadBalancerAddress is the structure of that name in the model.
type LoadBalancerAddress struct {
	IpAddress          *string `xml:"IpAddress"`
	AllocationId       *string `xml:"AllocationId"`
	PrivateIPv4Address *string `xml:"PrivateIPv4Address"`
	IPv6Address        *string `xml:"IPv6Address"`
}

// LoadBalancerAttribute is the structure of that name in the model.
type LoadBalancerAttribute struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// LoadBalancerState is the structure of that name in the model.
type LoadBalancerState struct {
	Code   *string `xml:"Code"`
	Reason *string `xml:"Reason"`
}

// Matcher is the structure of that name in the model.
type Matcher struct {
	HttpCode *string `xml:"HttpCode"`
	GrpcCode *string `xml:"GrpcCode"`
}

// MinimumLoadBalancerCapacity is the structure of that name in the model.
type MinimumLoadBalancerCapacity struct {
	CapacityUnits *int64 `xml:"CapacityUnits"`
}

// ModifyListenerAttributesRequest is the structure of that name in the model.
type ModifyListenerAttributesRequest struct {
	ListenerArn *string
	Attributes  []*ListenerAttribute `wire:"Attributes.member"`
}

// ModifyListenerAttributesResult is the structure of that name in the model.
type ModifyListenerAttributesResult struct {
	Attributes []*ListenerAttribute `xml:"Attributes>member"`
}

// ModifyListenerInput is the structure of that name in the model.
type ModifyListenerInput struct {
	ListenerArn          *string
	Port                 *int64
	Protocol             *string
	SslPolicy            *string
	Certificates         []*Certificate `wire:"Certificates.member"`
	DefaultActions       []*Action      `wire:"DefaultActions.member"`
	AlpnPolicy           []string       `wire:"AlpnPolicy.member"`
	MutualAuthentication *MutualAuthenticationAttributes
}

// ModifyListenerOutput is the structure of that name in the model.
type ModifyListenerOutput struct {
	Listeners []*Listener `xml:"Listeners>member"`
}

// ModifyLoadBalancerAttributesInput is the structure of that name in the model.
type ModifyLoadBalancerAttributesInput struct {
	LoadBalancerArn *string
	Attributes      []*LoadBalancerAttribute `wire:"Attributes.member"`
}

// ModifyLoadBalancerAttributesOutput is the structure of that name in the model.
type ModifyLoadBalancerAttributesOutput struct {
	Attributes []*LoadBalancerAttribute `xml:"Attributes>member"`
}

// ModifyRuleInput is the structure of that name in the model.
type ModifyRuleInput struct {
	RuleArn         *string
	Conditions      []*RuleCondition `wire:"Conditions.member"`
	Actions         []*Action        `wire:"Actions.member"`
	Transforms      []*RuleTransform `wire:"Transforms.member"`
	ResetTransforms *bool
}

// ModifyRuleOutput is the structure of that name in the model.
type ModifyRuleOutput struct {
	Rules []*Rule `xml:"Rules>member"`
}

// ModifyTargetGroupAttributesInput is the structure of that name in the model.
type ModifyTargetGroupAttributesInput struct {
	TargetGroupArn *string
	Attributes     []*TargetGroupAttribute `wire:"Attributes.member"`
}

// ModifyTargetGroupAttributesOutput is the structure of that name in the model.
type ModifyTargetGroupAttributesOutput struct {
	Attributes []*TargetGroupAttribute `xml:"Attributes>member"`
}

// ModifyTargetGroupInput is the structure of that name in the model.
type ModifyTargetGroupInput struct {
	TargetGroupArn             *string
	HealthCheckProtocol        *string
	HealthCheckPort            *string
	HealthCheckPath            *string
	HealthCheckEnabled         *bool
	HealthCheckIntervalSeconds *int64
	HealthCheckTimeoutSeconds  *int64
	HealthyThresholdCount      *int64
	UnhealthyThresholdCount    *int64
	Matcher                    *Matcher
}

// ModifyTargetGroupOutput is the structure of that name in the model.
type ModifyTargetGroupOutput struct {
	TargetGroups []*TargetGroup `xml:"TargetGroups>member"`
}

// ModifyTrustStoreInput is the structure of that name in the model.
type ModifyTrustStoreInput struct {
	TrustStoreArn                       *string
	CaCertificatesBundleS3Bucket        *string
	CaCertificatesBundleS3Key           *string
	CaCertificatesBundleS3ObjectVersion *string
}

// ModifyTrustStoreOutput is the structure of that name in the model.
type ModifyTrustStoreOutput struct {
	TrustStores []*TrustStore `xml:"TrustStores>member"`
}

// MutualAuthenticationAttributes is the structure of that name in the model.
type MutualAuthenticationAttributes struct {
	Mode                          *string `xml:"Mode"`
	TrustStoreArn                 *string `xml:"TrustStoreArn"`
	IgnoreClientCertificateExpiry *bool   `xml:"IgnoreClientCertificateExpiry"`
	TrustStoreAssociationStatus   *string `xml:"TrustStoreAssociationStatus"`
	AdvertiseTrustStoreCaNames    *string `xml:"AdvertiseTrustStoreCaNames"`
}

// PathPatternConditionConfig is the structure of that name in the model.
type PathPatternConditionConfig struct {
	Values      []string `xml:"Values>member" wire:"Values.member"`
	RegexValues []string `xml:"RegexValues>member" wire:"RegexValues.member"`
}

// QueryStringConditionConfig is the structure of that name in the model.
type QueryStringConditionConfig struct {
	Values []*QueryStringKeyValuePair `xml:"Values>member" wire:"Values.member"`
}

// QueryStringKeyValuePair is the structure of that name in the model.
type QueryStringKeyValuePair struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// RedirectActionConfig is the structure of that name in the model.
type RedirectActionConfig struct {
	Protocol   *string `xml:"Protocol"`
	Port       *string `xml:"Port"`
	Host       *string `xml:"Host"`
	Path       *string `xml:"Path"`
	Query      *string `xml:"Query"`
	StatusCode *string `xml:"StatusCode"`
}

// RegisterTargetsInput is the structure of that name in the model.
type RegisterTargetsInput struct {
	TargetGroupArn *string
	Targets        []*TargetDescription `wire:"Targets.member"`
}

// RegisterTargetsOutput is the structure of that name in the model.
type RegisterTargetsOutput struct {
}

// RemoveListenerCertificatesInput is the structure of that name in the model.
type RemoveListenerCertificatesInput struct {
	ListenerArn  *string
	Certificates []*Certificate `wire:"Certificates.member"`
}

// RemoveListenerCertificatesOutput is the structure of that name in the model.
type RemoveListenerCertificatesOutput struct {
}

// RemoveTagsInput is the structure of that name in the model.
type RemoveTagsInput struct {
	ResourceArns []string `wire:"ResourceArns.member"`
	TagKeys      []string `wire:"TagKeys.member"`
}

// RemoveTagsOutput is the structure of that name in the model.
type RemoveTagsOutput struct {
}

// RewriteConfig is the structure of that name in the model.
type RewriteConfig struct {
	Regex   *string `xml:"Regex"`
	Replace *string `xml:"Replace"`
}

// Rule is the structure of that name in the model.
type Rule struct {
	RuleArn    *string          `xml:"RuleArn"`
	Priority   *string          `xml:"Priority"`
	Conditions []*RuleCondition `xml:"Conditions>member"`
	Actions    []*Action        `xml:"Actions>member"`
	IsDefault  *bool            `xml:"IsDefault"`
	Transforms []*RuleTransform `xml:"Transforms>member"`
}

// RuleCondition is the structure of that name in the model.
type RuleCondition struct {
	Field                   *string                           `xml:"Field"`
	Values                  []string                          `xml:"Values>member" wire:"Values.member"`
	HostHeaderConfig        *HostHeaderConditionConfig        `xml:"HostHeaderConfig"`
	PathPatternConfig       *PathPatternConditionConfig       `xml:"PathPatternConfig"`
	HttpHeaderConfig        *HttpHeaderConditionConfig        `xml:"HttpHeaderConfig"`
	QueryStringConfig       *QueryStringConditionConfig       `xml:"QueryStringConfig"`
	HttpRequestMethodConfig *HttpRequestMethodConditionConfig `xml:"HttpRequestMethodConfig"`
	SourceIpConfig          *SourceIpConditionConfig          `xml:"SourceIpConfig"`
	RegexValues             []string                          `xml:"RegexValues>member" wire:"RegexValues.member"`
}

// RulePriorityPair is the structure of that name in the model.
type RulePriorityPair struct {
	RuleArn  *string
	Priority *int64
}

// RuleTransform is the structure of that name in the model.
type RuleTransform struct {
	Type                    *string                  `xml:"Type"`
	HostHeaderRewriteConfig *HostHeaderRewriteConfig `xml:"HostHeaderRewriteConfig"`
	UrlRewriteConfig        *UrlRewriteConfig        `xml:"UrlRewriteConfig"`
}

// SetIpAddressTypeInput is the structure of that name in the model.
type SetIpAddressTypeInput struct {
	LoadBalancerArn *string
	IpAddressType   *string
}

// SetIpAddressTypeOutput is the structure of that name in the model.
type SetIpAddressTypeOutput struct {
	IpAddressType *string `xml:"IpAddressType"`
}

// SetRulePrioritiesInput is the structure of that name in the model.
type SetRulePrioritiesInput struct {
	RulePriorities []*RulePriorityPair `wire:"RulePriorities.member"`
}

// SetRulePrioritiesOutput is the structure of that name in the model.
type SetRulePrioritiesOutput struct {
	Rules []*Rule `xml:"Rules>member"`
}

// SetSecurityGroupsInput is the structure of that name in the model.
type SetSecurityGroupsInput struct {
	LoadBalancerArn                                      *string
	SecurityGroups                                       []string `wire:"SecurityGroups.member"`
	EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic *string
}

// SetSecurityGroupsOutput is the structure of that name in the model.
type SetSecurityGroupsOutput struct {
	SecurityGroupIds                                     []string `xml:"SecurityGroupIds>member"`
	EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic *string  `xml:"EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic"`
}

// SetSubnetsInput is the structure of that name in the model.
type SetSubnetsInput struct {
	LoadBalancerArn *string
	Subnets         []string         `wire:"Subnets.member"`
	SubnetMappings  []*SubnetMapping `wire:"SubnetMappings.member"`
	IpAddressType   *string
}

// SetSubnetsOutput is the structure of that name in the model.
type SetSubnetsOutput struct {
	AvailabilityZones            []*AvailabilityZone `xml:"AvailabilityZones>member"`
	IpAddressType                *string             `xml:"IpAddressType"`
	EnablePrefixForIpv6SourceNat *string             `xml:"EnablePrefixForIpv6SourceNat"`
}

// SourceIpConditionConfig is the structure of that name in the model.
type SourceIpConditionConfig struct {
	Values        []string `xml:"Values>member" wire:"Values.member"`
	IpAddressType *string  `xml:"IpAddressType"`
}

// SslPolicy is the structure of that name in the model.
type SslPolicy struct {
	SslProtocols               []string  `xml:"SslProtocols>member"`
	Ciphers                    []*Cipher `xml:"Ciphers>member"`
	Name                       *string   `xml:"Name"`
	SupportedLoadBalancerTypes []string  `xml:"SupportedLoadBalancerTypes>member"`
}

// SubnetMapping is the structure of that name in the model.
type SubnetMapping struct {
	SubnetId           *string
	AllocationId       *string
	PrivateIPv4Address *string
	IPv6Address        *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// TagDescription is the structure of that name in the model.
type TagDescription struct {
	ResourceArn *string `xml:"ResourceArn"`
	Tags        []*Tag  `xml:"Tags>member"`
}

// TargetDescription is the structure of that name in the model.
type TargetDescription struct {
	Id               *string `xml:"Id"`
	Port             *int64  `xml:"Port"`
	AvailabilityZone *string `xml:"AvailabilityZone"`
	QuicServerId     *string `xml:"QuicServerId"`
}

// TargetGroup is the structure of that name in the model.
type TargetGroup struct {
	TargetGroupArn             *string  `xml:"TargetGroupArn"`
	TargetGroupName            *string  `xml:"TargetGroupName"`
	Protocol                   *string  `xml:"Protocol"`
	Port                       *int64   `xml:"Port"`
	VpcId                      *string  `xml:"VpcId"`
	HealthCheckProtocol        *string  `xml:"HealthCheckProtocol"`
	HealthCheckPort            *string  `xml:"HealthCheckPort"`
	HealthCheckEnabled         *bool    `xml:"HealthCheckEnabled"`
	HealthCheckIntervalSeconds *int64   `xml:"HealthCheckIntervalSeconds"`
	HealthCheckTimeoutSeconds  *int64   `xml:"HealthCheckTimeoutSeconds"`
	HealthyThresholdCount      *int64   `xml:"HealthyThresholdCount"`
	UnhealthyThresholdCount    *int64   `xml:"UnhealthyThresholdCount"`
	HealthCheckPath            *string  `xml:"HealthCheckPath"`
	Matcher                    *Matcher `xml:"Matcher"`
	LoadBalancerArns           []string `xml:"LoadBalancerArns>member"`
	TargetType                 *string  `xml:"TargetType"`
	ProtocolVersion            *string  `xml:"ProtocolVersion"`
	IpAddressType              *string  `xml:"IpAddressType"`
	TargetControlPort          *int64   `xml:"TargetControlPort"`
}

// TargetGroupAttribute is the structure of that name in the model.
type TargetGroupAttribute struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// TargetGroupStickinessConfig is the structure of that name in the model.
type TargetGroupStickinessConfig struct {
	Enabled         *bool  `xml:"Enabled"`
	DurationSeconds *int64 `xml:"DurationSeconds"`
}

// TargetGroupTuple is the structure of that name in the model.
type TargetGroupTuple struct {
	TargetGroupArn *string `xml:"TargetGroupArn"`
	Weight         *int64  `xml:"Weight"`
}

// TargetHealth is the structure of that name in the model.
type TargetHealth struct {
	State       *string `xml:"State"`
	Reason      *string `xml:"Reason"`
	Description *string `xml:"Description"`
}

// TargetHealthDescription is the structure of that name in the model.
type TargetHealthDescription struct {
	Target                 *TargetDescription      `xml:"Target"`
	HealthCheckPort        *string                 `xml:"HealthCheckPort"`
	TargetHealth           *TargetHealth           `xml:"TargetHealth"`
	AnomalyDetection       *AnomalyDetection       `xml:"AnomalyDetection"`
	AdministrativeOverride *AdministrativeOverride `xml:"AdministrativeOverride"`
}

// TrustStore is the structure of that name in the model.
type TrustStore struct {
	Name                   *string `xml:"Name"`
	TrustStoreArn          *string `xml:"TrustStoreArn"`
	Status                 *string `xml:"Status"`
	NumberOfCaCertificates *int64  `xml:"NumberOfCaCertificates"`
	TotalRevokedEntries    *int64  `xml:"TotalRevokedEntries"`
}

// TrustStoreAssociation is the structure of that name in the model.
type TrustStoreAssociation struct {
	ResourceArn *string `xml:"ResourceArn"`
}

// UrlRewriteConfig is the structure of that name in the model.
type UrlRewriteConfig struct {
	Rewrites []*RewriteConfig `xml:"Rewrites>member" wire:"Rewrites.member"`
}

// ZonalCapacityReservationState is the structure of that name in the model.
type ZonalCapacityReservationState struct {
	State                  *CapacityReservationStatus `xml:"State"`
	AvailabilityZone       *string                    `xml:"AvailabilityZone"`
	EffectiveCapacityUnits *float64                   `xml:"EffectiveCapacityUnits"`
}
