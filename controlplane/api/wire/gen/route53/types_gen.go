// Code generated from gen/models and gen/members/route53.txt; DO NOT EDIT.

// Package route53 holds the generated types of Amazon Route 53; see package gen.
package route53

import "time"

// AccountLimit is the structure of that name in the model.
type AccountLimit struct {
	Type  *string
	Value *int64
}

// AlarmIdentifier is the structure of that name in the model.
type AlarmIdentifier struct {
	Region *string
	Name   *string
}

// AliasTarget is the structure of that name in the model.
type AliasTarget struct {
	HostedZoneId         *string
	DNSName              *string
	EvaluateTargetHealth *bool
}

// AssociateVPCWithHostedZoneRequest is the structure of that name in the model.
type AssociateVPCWithHostedZoneRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
	VPC          *VPC
	Comment      *string
}

// AssociateVPCWithHostedZoneResponse is the structure of that name in the model.
type AssociateVPCWithHostedZoneResponse struct {
	ChangeInfo *ChangeInfo
}

// Change is the structure of that name in the model.
type Change struct {
	Action            *string
	ResourceRecordSet *ResourceRecordSet
}

// ChangeBatch is the structure of that name in the model.
type ChangeBatch struct {
	Comment *string
	Changes []*Change
}

// ChangeInfo is the structure of that name in the model.
type ChangeInfo struct {
	Id          *string
	Status      *string
	SubmittedAt *time.Time
	Comment     *string
}

// ChangeResourceRecordSetsRequest is the structure of that name in the model.
type ChangeResourceRecordSetsRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
	ChangeBatch  *ChangeBatch
}

// ChangeResourceRecordSetsResponse is the structure of that name in the model.
type ChangeResourceRecordSetsResponse struct {
	ChangeInfo *ChangeInfo
}

// ChangeTagsForResourceRequest is the structure of that name in the model.
type ChangeTagsForResourceRequest struct {
	ResourceType  *string `wire:"ResourceType,uri"`
	ResourceId    *string `wire:"ResourceId,uri"`
	AddTags       []*Tag
	RemoveTagKeys []string
}

// ChangeTagsForResourceResponse is the structure of that name in the model.
type ChangeTagsForResourceResponse struct {
}

// CidrRoutingConfig is the structure of that name in the model.
type CidrRoutingConfig struct {
	CollectionId *string
	LocationName *string
}

// CloudWatchAlarmConfiguration is the structure of that name in the model.
type CloudWatchAlarmConfiguration struct {
	EvaluationPeriods  *int64
	Threshold          *float64
	ComparisonOperator *string
	Period             *int64
	MetricName         *string
	Namespace          *string
	Statistic          *string
	Dimensions         []*Dimension
}

// Coordinates is the structure of that name in the model.
type Coordinates struct {
	Latitude  *string
	Longitude *string
}

// CreateHealthCheckRequest is the structure of that name in the model.
type CreateHealthCheckRequest struct {
	CallerReference   *string
	HealthCheckConfig *HealthCheckConfig
}

// CreateHealthCheckResponse is the structure of that name in the model.
type CreateHealthCheckResponse struct {
	HealthCheck *HealthCheck
	Location    *string
}

// CreateHostedZoneRequest is the structure of that name in the model.
type CreateHostedZoneRequest struct {
	Name             *string
	VPC              *VPC
	CallerReference  *string
	HostedZoneConfig *HostedZoneConfig
	DelegationSetId  *string
}

// CreateHostedZoneResponse is the structure of that name in the model.
type CreateHostedZoneResponse struct {
	HostedZone    *HostedZone
	ChangeInfo    *ChangeInfo
	DelegationSet *DelegationSet
	VPC           *VPC
	Location      *string
}

// CreateReusableDelegationSetRequest is the structure of that name in the model.
type CreateReusableDelegationSetRequest struct {
	CallerReference *string
	HostedZoneId    *string
}

// CreateReusableDelegationSetResponse is the structure of that name in the model.
type CreateReusableDelegationSetResponse struct {
	DelegationSet *DelegationSet
	Location      *string
}

// CreateVPCAssociationAuthorizationRequest is the structure of that name in the model.
type CreateVPCAssociationAuthorizationRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
	VPC          *VPC
}

// CreateVPCAssociationAuthorizationResponse is the structure of that name in the model.
type CreateVPCAssociationAuthorizationResponse struct {
	HostedZoneId *string
	VPC          *VPC
}

// DNSSECStatus is the structure of that name in the model.
type DNSSECStatus struct {
	ServeSignature *string
	StatusMessage  *string
}

// DelegationSet is the structure of that name in the model.
type DelegationSet struct {
	Id              *string
	CallerReference *string
	NameServers     []string
}

// DeleteHealthCheckRequest is the structure of that name in the model.
type DeleteHealthCheckRequest struct {
	HealthCheckId *string `wire:"HealthCheckId,uri"`
}

// DeleteHealthCheckResponse is the structure of that name in the model.
type DeleteHealthCheckResponse struct {
}

// DeleteHostedZoneRequest is the structure of that name in the model.
type DeleteHostedZoneRequest struct {
	Id *string `wire:"Id,uri"`
}

// DeleteHostedZoneResponse is the structure of that name in the model.
type DeleteHostedZoneResponse struct {
	ChangeInfo *ChangeInfo
}

// DeleteReusableDelegationSetRequest is the structure of that name in the model.
type DeleteReusableDelegationSetRequest struct {
	Id *string `wire:"Id,uri"`
}

// DeleteReusableDelegationSetResponse is the structure of that name in the model.
type DeleteReusableDelegationSetResponse struct {
}

// DeleteVPCAssociationAuthorizationRequest is the structure of that name in the model.
type DeleteVPCAssociationAuthorizationRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
	VPC          *VPC
}

// DeleteVPCAssociationAuthorizationResponse is the structure of that name in the model.
type DeleteVPCAssociationAuthorizationResponse struct {
}

// Dimension is the structure of that name in the model.
type Dimension struct {
	Name  *string
	Value *string
}

// DisassociateVPCFromHostedZoneRequest is the structure of that name in the model.
type DisassociateVPCFromHostedZoneRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
	VPC          *VPC
	Comment      *string
}

// DisassociateVPCFromHostedZoneResponse is the structure of that name in the model.
type DisassociateVPCFromHostedZoneResponse struct {
	ChangeInfo *ChangeInfo
}

// GeoLocation is the structure of that name in the model.
type GeoLocation struct {
	ContinentCode   *string
	CountryCode     *string
	SubdivisionCode *string
}

// GeoLocationDetails is the structure of that name in the model.
type GeoLocationDetails struct {
	ContinentCode   *string
	ContinentName   *string
	CountryCode     *string
	CountryName     *string
	SubdivisionCode *string
	SubdivisionName *string
}

// GeoProximityLocation is the structure of that name in the model.
type GeoProximityLocation struct {
	AWSRegion      *string
	LocalZoneGroup *string
	Coordinates    *Coordinates
	Bias           *int64
}

// GetAccountLimitRequest is the structure of that name in the model.
type GetAccountLimitRequest struct {
	Type *string `wire:"Type,uri"`
}

// GetAccountLimitResponse is the structure of that name in the model.
type GetAccountLimitResponse struct {
	Limit *AccountLimit
	Count *int64
}

// GetChangeRequest is the structure of that name in the model.
type GetChangeRequest struct {
	Id *string `wire:"Id,uri"`
}

// GetChangeResponse is the structure of that name in the model.
type GetChangeResponse struct {
	ChangeInfo *ChangeInfo
}

// GetDNSSECRequest is the structure of that name in the model.
type GetDNSSECRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
}

// GetDNSSECResponse is the structure of that name in the model.
type GetDNSSECResponse struct {
	Status         *DNSSECStatus
	KeySigningKeys []*KeySigningKey
}

// GetGeoLocationRequest is the structure of that name in the model.
type GetGeoLocationRequest struct {
	ContinentCode   *string `wire:"continentcode,querystring"`
	CountryCode     *string `wire:"countrycode,querystring"`
	SubdivisionCode *string `wire:"subdivisioncode,querystring"`
}

// GetGeoLocationResponse is the structure of that name in the model.
type GetGeoLocationResponse struct {
	GeoLocationDetails *GeoLocationDetails
}

// GetHealthCheckCountRequest is the structure of that name in the model.
type GetHealthCheckCountRequest struct {
}

// GetHealthCheckCountResponse is the structure of that name in the model.
type GetHealthCheckCountResponse struct {
	HealthCheckCount *int64
}

// GetHealthCheckLastFailureReasonRequest is the structure of that name in the model.
type GetHealthCheckLastFailureReasonRequest struct {
	HealthCheckId *string `wire:"HealthCheckId,uri"`
}

// GetHealthCheckLastFailureReasonResponse is the structure of that name in the model.
type GetHealthCheckLastFailureReasonResponse struct {
	HealthCheckObservations []*HealthCheckObservation
}

// GetHealthCheckRequest is the structure of that name in the model.
type GetHealthCheckRequest struct {
	HealthCheckId *string `wire:"HealthCheckId,uri"`
}

// GetHealthCheckResponse is the structure of that name in the model.
type GetHealthCheckResponse struct {
	HealthCheck *HealthCheck
}

// GetHealthCheckStatusRequest is the structure of that name in the model.
type GetHealthCheckStatusRequest struct {
	HealthCheckId *string `wire:"HealthCheckId,uri"`
}

// GetHealthCheckStatusResponse is the structure of that name in the model.
type GetHealthCheckStatusResponse struct {
	HealthCheckObservations []*HealthCheckObservation
}

// GetHostedZoneCountRequest is the structure of that name in the model.
type GetHostedZoneCountRequest struct {
}

// GetHostedZoneCountResponse is the structure of that name in the model.
type GetHostedZoneCountResponse struct {
	HostedZoneCount *int64
}

// GetHostedZoneLimitRequest is the structure of that name in the model.
type GetHostedZoneLimitRequest struct {
	Type         *string `wire:"Type,uri"`
	HostedZoneId *string `wire:"Id,uri"`
}

// GetHostedZoneLimitResponse is the structure of that name in the model.
type GetHostedZoneLimitResponse struct {
	Limit *HostedZoneLimit
	Count *int64
}

// GetHostedZoneRequest is the structure of that name in the model.
type GetHostedZoneRequest struct {
	Id *string `wire:"Id,uri"`
}

// GetHostedZoneResponse is the structure of that name in the model.
type GetHostedZoneResponse struct {
	HostedZone    *HostedZone
	DelegationSet *DelegationSet
	VPCs          []*VPC
}

// GetReusableDelegationSetLimitRequest is the structure of that name in the model.
type GetReusableDelegationSetLimitRequest struct {
	Type            *string `wire:"Type,uri"`
	DelegationSetId *string `wire:"Id,uri"`
}

// GetReusableDelegationSetLimitResponse is the structure of that name in the model.
type GetReusableDelegationSetLimitResponse struct {
	Limit *ReusableDelegationSetLimit
	Count *int64
}

// GetReusableDelegationSetRequest is the structure of that name in the model.
type GetReusableDelegationSetRequest struct {
	Id *string `wire:"Id,uri"`
}

// GetReusableDelegationSetResponse is the structure of that name in the model.
type GetReusableDelegationSetResponse struct {
	DelegationSet *DelegationSet
}

// HealthCheck is the structure of that name in the model.
type HealthCheck struct {
	Id                           *string
	CallerReference              *string
	LinkedService                *LinkedService
	HealthCheckConfig            *HealthCheckConfig
	HealthCheckVersion           *int64
	CloudWatchAlarmConfiguration *CloudWatchAlarmConfiguration
}

// HealthCheckConfig is the structure of that name in the model.
type HealthCheckConfig struct {
	IPAddress                    *string
	Port                         *int64
	Type                         *string
	ResourcePath                 *string
	FullyQualifiedDomainName     *string
	SearchString                 *string
	RequestInterval              *int64
	FailureThreshold             *int64
	MeasureLatency               *bool
	Inverted                     *bool
	Disabled                     *bool
	HealthThreshold              *int64
	ChildHealthChecks            []string
	EnableSNI                    *bool
	Regions                      []string
	AlarmIdentifier              *AlarmIdentifier
	InsufficientDataHealthStatus *string
	RoutingControlArn            *string
}

// HealthCheckObservation is the structure of that name in the model.
type HealthCheckObservation struct {
	Region       *string
	IPAddress    *string
	StatusReport *StatusReport
}

// HostedZone is the structure of that name in the model.
type HostedZone struct {
	Id                     *string
	Name                   *string
	CallerReference        *string
	Config                 *HostedZoneConfig
	ResourceRecordSetCount *int64
	LinkedService          *LinkedService
	Features               *HostedZoneFeatures
}

// HostedZoneConfig is the structure of that name in the model.
type HostedZoneConfig struct {
	Comment     *string
	PrivateZone *bool
}

// HostedZoneFailureReasons is the structure of that name in the model.
type HostedZoneFailureReasons struct {
	AcceleratedRecovery *string
}

// HostedZoneFeatures is the structure of that name in the model.
type HostedZoneFeatures struct {
	AcceleratedRecoveryStatus *string
	FailureReasons            *HostedZoneFailureReasons
}

// HostedZoneLimit is the structure of that name in the model.
type HostedZoneLimit struct {
	Type  *string
	Value *int64
}

// HostedZoneOwner is the structure of that name in the model.
type HostedZoneOwner struct {
	OwningAccount *string
	OwningService *string
}

// HostedZoneSummary is the structure of that name in the model.
type HostedZoneSummary struct {
	HostedZoneId *string
	Name         *string
	Owner        *HostedZoneOwner
}

// KeySigningKey is the structure of that name in the model.
type KeySigningKey struct {
	Name                     *string
	KmsArn                   *string
	Flag                     *int64
	SigningAlgorithmMnemonic *string
	SigningAlgorithmType     *int64
	DigestAlgorithmMnemonic  *string
	DigestAlgorithmType      *int64
	KeyTag                   *int64
	DigestValue              *string
	PublicKey                *string
	DSRecord                 *string
	DNSKEYRecord             *string
	Status                   *string
	StatusMessage            *string
	CreatedDate              *time.Time
	LastModifiedDate         *time.Time
}

// LinkedService is the structure of that name in the model.
type LinkedService struct {
	ServicePrincipal *string
	Description      *string
}

// ListGeoLocationsRequest is the structure of that name in the model.
type ListGeoLocationsRequest struct {
	StartContinentCode   *string `wire:"startcontinentcode,querystring"`
	StartCountryCode     *string `wire:"startcountrycode,querystring"`
	StartSubdivisionCode *string `wire:"startsubdivisioncode,querystring"`
	MaxItems             *string `wire:"maxitems,querystring"`
}

// ListGeoLocationsResponse is the structure of that name in the model.
type ListGeoLocationsResponse struct {
	GeoLocationDetailsList []*GeoLocationDetails
	IsTruncated            *bool
	NextContinentCode      *string
	NextCountryCode        *string
	NextSubdivisionCode    *string
	MaxItems               *string
}

// ListHealthChecksRequest is the structure of that name in the model.
type ListHealthChecksRequest struct {
	Marker   *string `wire:"marker,querystring"`
	MaxItems *string `wire:"maxitems,querystring"`
}

// ListHealthChecksResponse is the structure of that name in the model.
type ListHealthChecksResponse struct {
	HealthChecks []*HealthCheck
	Marker       *string
	IsTruncated  *bool
	NextMarker   *string
	MaxItems     *string
}

// ListHostedZonesByNameRequest is the structure of that name in the model.
type ListHostedZonesByNameRequest struct {
	DNSName      *string `wire:"dnsname,querystring"`
	HostedZoneId *string `wire:"hostedzoneid,querystring"`
	MaxItems     *string `wire:"maxitems,querystring"`
}

// ListHostedZonesByNameResponse is the structure of that name in the model.
type ListHostedZonesByNameResponse struct {
	HostedZones      []*HostedZone
	DNSName          *string
	HostedZoneId     *string
	IsTruncated      *bool
	NextDNSName      *string
	NextHostedZoneId *string
	MaxItems         *string
}

// ListHostedZonesByVPCRequest is the structure of that name in the model.
type ListHostedZonesByVPCRequest struct {
	VPCId     *string `wire:"vpcid,querystring"`
	VPCRegion *string `wire:"vpcregion,querystring"`
	MaxItems  *string `wire:"maxitems,querystring"`
	NextToken *string `wire:"nexttoken,querystring"`
}

// ListHostedZonesByVPCResponse is the structure of that name in the model.
type ListHostedZonesByVPCResponse struct {
	HostedZoneSummaries []*HostedZoneSummary
	MaxItems            *string
	NextToken           *string
}

// ListHostedZonesRequest is the structure of that name in the model.
type ListHostedZonesRequest struct {
	Marker          *string `wire:"marker,querystring"`
	MaxItems        *string `wire:"maxitems,querystring"`
	DelegationSetId *string `wire:"delegationsetid,querystring"`
	HostedZoneType  *string `wire:"hostedzonetype,querystring"`
}

// ListHostedZonesResponse is the structure of that name in the model.
type ListHostedZonesResponse struct {
	HostedZones []*HostedZone
	Marker      *string
	IsTruncated *bool
	NextMarker  *string
	MaxItems    *string
}

// ListQueryLoggingConfigsRequest is the structure of that name in the model.
type ListQueryLoggingConfigsRequest struct {
	HostedZoneId *string `wire:"hostedzoneid,querystring"`
	NextToken    *string `wire:"nexttoken,querystring"`
	MaxResults   *string `wire:"maxresults,querystring"`
}

// ListQueryLoggingConfigsResponse is the structure of that name in the model.
type ListQueryLoggingConfigsResponse struct {
	QueryLoggingConfigs []*QueryLoggingConfig
	NextToken           *string
}

// ListResourceRecordSetsRequest is the structure of that name in the model.
type ListResourceRecordSetsRequest struct {
	HostedZoneId          *string `wire:"Id,uri"`
	StartRecordName       *string `wire:"name,querystring"`
	StartRecordType       *string `wire:"type,querystring"`
	StartRecordIdentifier *string `wire:"identifier,querystring"`
	MaxItems              *string `wire:"maxitems,querystring"`
}

// ListResourceRecordSetsResponse is the structure of that name in the model.
type ListResourceRecordSetsResponse struct {
	ResourceRecordSets   []*ResourceRecordSet
	IsTruncated          *bool
	NextRecordName       *string
	NextRecordType       *string
	NextRecordIdentifier *string
	MaxItems             *string
}

// ListReusableDelegationSetsRequest is the structure of that name in the model.
type ListReusableDelegationSetsRequest struct {
	Marker   *string `wire:"marker,querystring"`
	MaxItems *string `wire:"maxitems,querystring"`
}

// ListReusableDelegationSetsResponse is the structure of that name in the model.
type ListReusableDelegationSetsResponse struct {
	DelegationSets []*DelegationSet
	Marker         *string
	IsTruncated    *bool
	NextMarker     *string
	MaxItems       *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceType *string `wire:"ResourceType,uri"`
	ResourceId   *string `wire:"ResourceId,uri"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	ResourceTagSet *ResourceTagSet
}

// ListTagsForResourcesRequest is the structure of that name in the model.
type ListTagsForResourcesRequest struct {
	ResourceType *string `wire:"ResourceType,uri"`
	ResourceIds  []string
}

// ListTagsForResourcesResponse is the structure of that name in the model.
type ListTagsForResourcesResponse struct {
	ResourceTagSets []*ResourceTagSet
}

// ListVPCAssociationAuthorizationsRequest is the structure of that name in the model.
type ListVPCAssociationAuthorizationsRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
	NextToken    *string `wire:"nexttoken,querystring"`
	MaxResults   *string `wire:"maxresults,querystring"`
}

// ListVPCAssociationAuthorizationsResponse is the structure of that name in the model.
type ListVPCAssociationAuthorizationsResponse struct {
	HostedZoneId *string
	NextToken    *string
	VPCs         []*VPC
}

// QueryLoggingConfig is the structure of that name in the model.
type QueryLoggingConfig struct {
	Id                        *string
	HostedZoneId              *string
	CloudWatchLogsLogGroupArn *string
}

// ResourceRecord is the structure of that name in the model.
type ResourceRecord struct {
	Value *string
}

// ResourceRecordSet is the structure of that name in the model.
type ResourceRecordSet struct {
	Name                    *string
	Type                    *string
	SetIdentifier           *string
	Weight                  *int64
	Region                  *string
	GeoLocation             *GeoLocation
	Failover                *string
	MultiValueAnswer        *bool
	TTL                     *int64
	ResourceRecords         []*ResourceRecord
	AliasTarget             *AliasTarget
	HealthCheckId           *string
	TrafficPolicyInstanceId *string
	CidrRoutingConfig       *CidrRoutingConfig
	GeoProximityLocation    *GeoProximityLocation
}

// ResourceTagSet is the structure of that name in the model.
type ResourceTagSet struct {
	ResourceType *string
	ResourceId   *string
	Tags         []*Tag
}

// ReusableDelegationSetLimit is the structure of that name in the model.
type ReusableDelegationSetLimit struct {
	Type  *string
	Value *int64
}

// StatusReport is the structure of that name in the model.
type StatusReport struct {
	Status      *string
	CheckedTime *time.Time
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TestDNSAnswerRequest is the structure of that name in the model.
type TestDNSAnswerRequest struct {
	HostedZoneId          *string `wire:"hostedzoneid,querystring"`
	RecordName            *string `wire:"recordname,querystring"`
	RecordType            *string `wire:"recordtype,querystring"`
	ResolverIP            *string `wire:"resolverip,querystring"`
	EDNS0ClientSubnetIP   *string `wire:"edns0clientsubnetip,querystring"`
	EDNS0ClientSubnetMask *string `wire:"edns0clientsubnetmask,querystring"`
}

// TestDNSAnswerResponse is the structure of that name in the model.
type TestDNSAnswerResponse struct {
	Nameserver   *string
	RecordName   *string
	RecordType   *string
	RecordData   []string
	ResponseCode *string
	Protocol     *string
}

// UpdateHealthCheckRequest is the structure of that name in the model.
type UpdateHealthCheckRequest struct {
	HealthCheckId                *string `wire:"HealthCheckId,uri"`
	HealthCheckVersion           *int64
	IPAddress                    *string
	Port                         *int64
	ResourcePath                 *string
	FullyQualifiedDomainName     *string
	SearchString                 *string
	FailureThreshold             *int64
	Inverted                     *bool
	Disabled                     *bool
	HealthThreshold              *int64
	ChildHealthChecks            []string
	EnableSNI                    *bool
	Regions                      []string
	AlarmIdentifier              *AlarmIdentifier
	InsufficientDataHealthStatus *string
	ResetElements                []string
}

// UpdateHealthCheckResponse is the structure of that name in the model.
type UpdateHealthCheckResponse struct {
	HealthCheck *HealthCheck
}

// UpdateHostedZoneCommentRequest is the structure of that name in the model.
type UpdateHostedZoneCommentRequest struct {
	Id      *string `wire:"Id,uri"`
	Comment *string
}

// UpdateHostedZoneCommentResponse is the structure of that name in the model.
type UpdateHostedZoneCommentResponse struct {
	HostedZone *HostedZone
}

// UpdateHostedZoneFeaturesRequest is the structure of that name in the model.
type UpdateHostedZoneFeaturesRequest struct {
	HostedZoneId *string `wire:"Id,uri"`
}

// UpdateHostedZoneFeaturesResponse is the structure of that name in the model.
type UpdateHostedZoneFeaturesResponse struct {
}

// VPC is the structure of that name in the model.
type VPC struct {
	VPCRegion *string
	VPCId     *string
}

// Values of ChangeAction.
const (
	ChangeActionCREATE = "CREATE"
	ChangeActionDELETE = "DELETE"
	ChangeActionUPSERT = "UPSERT"
)

// Values of ChangeStatus.
const (
	ChangeStatusPENDING = "PENDING"
	ChangeStatusINSYNC  = "INSYNC"
)
