// Code generated from gen/models and gen/members/route53.txt; DO NOT EDIT.

package route53_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, route53.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, route53.Service, table) }

var table = wiretest.Table{
	"CreateHostedZone": func() (query.Decodable, protocol.Output) {
		return new(route53.CreateHostedZoneRequest), new(route53.CreateHostedZoneResponse)
	},
	"GetHostedZone": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHostedZoneRequest), new(route53.GetHostedZoneResponse)
	},
	"ListHostedZones": func() (query.Decodable, protocol.Output) {
		return new(route53.ListHostedZonesRequest), new(route53.ListHostedZonesResponse)
	},
	"ListHostedZonesByName": func() (query.Decodable, protocol.Output) {
		return new(route53.ListHostedZonesByNameRequest), new(route53.ListHostedZonesByNameResponse)
	},
	"ListHostedZonesByVPC": func() (query.Decodable, protocol.Output) {
		return new(route53.ListHostedZonesByVPCRequest), new(route53.ListHostedZonesByVPCResponse)
	},
	"GetHostedZoneCount": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHostedZoneCountRequest), new(route53.GetHostedZoneCountResponse)
	},
	"UpdateHostedZoneComment": func() (query.Decodable, protocol.Output) {
		return new(route53.UpdateHostedZoneCommentRequest), new(route53.UpdateHostedZoneCommentResponse)
	},
	"UpdateHostedZoneFeatures": func() (query.Decodable, protocol.Output) {
		return new(route53.UpdateHostedZoneFeaturesRequest), new(route53.UpdateHostedZoneFeaturesResponse)
	},
	"DeleteHostedZone": func() (query.Decodable, protocol.Output) {
		return new(route53.DeleteHostedZoneRequest), new(route53.DeleteHostedZoneResponse)
	},
	"AssociateVPCWithHostedZone": func() (query.Decodable, protocol.Output) {
		return new(route53.AssociateVPCWithHostedZoneRequest), new(route53.AssociateVPCWithHostedZoneResponse)
	},
	"DisassociateVPCFromHostedZone": func() (query.Decodable, protocol.Output) {
		return new(route53.DisassociateVPCFromHostedZoneRequest), new(route53.DisassociateVPCFromHostedZoneResponse)
	},
	"CreateVPCAssociationAuthorization": func() (query.Decodable, protocol.Output) {
		return new(route53.CreateVPCAssociationAuthorizationRequest), new(route53.CreateVPCAssociationAuthorizationResponse)
	},
	"DeleteVPCAssociationAuthorization": func() (query.Decodable, protocol.Output) {
		return new(route53.DeleteVPCAssociationAuthorizationRequest), new(route53.DeleteVPCAssociationAuthorizationResponse)
	},
	"ListVPCAssociationAuthorizations": func() (query.Decodable, protocol.Output) {
		return new(route53.ListVPCAssociationAuthorizationsRequest), new(route53.ListVPCAssociationAuthorizationsResponse)
	},
	"ChangeResourceRecordSets": func() (query.Decodable, protocol.Output) {
		return new(route53.ChangeResourceRecordSetsRequest), new(route53.ChangeResourceRecordSetsResponse)
	},
	"ListResourceRecordSets": func() (query.Decodable, protocol.Output) {
		return new(route53.ListResourceRecordSetsRequest), new(route53.ListResourceRecordSetsResponse)
	},
	"GetChange": func() (query.Decodable, protocol.Output) {
		return new(route53.GetChangeRequest), new(route53.GetChangeResponse)
	},
	"TestDNSAnswer": func() (query.Decodable, protocol.Output) {
		return new(route53.TestDNSAnswerRequest), new(route53.TestDNSAnswerResponse)
	},
	"CreateHealthCheck": func() (query.Decodable, protocol.Output) {
		return new(route53.CreateHealthCheckRequest), new(route53.CreateHealthCheckResponse)
	},
	"GetHealthCheck": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHealthCheckRequest), new(route53.GetHealthCheckResponse)
	},
	"ListHealthChecks": func() (query.Decodable, protocol.Output) {
		return new(route53.ListHealthChecksRequest), new(route53.ListHealthChecksResponse)
	},
	"GetHealthCheckCount": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHealthCheckCountRequest), new(route53.GetHealthCheckCountResponse)
	},
	"UpdateHealthCheck": func() (query.Decodable, protocol.Output) {
		return new(route53.UpdateHealthCheckRequest), new(route53.UpdateHealthCheckResponse)
	},
	"DeleteHealthCheck": func() (query.Decodable, protocol.Output) {
		return new(route53.DeleteHealthCheckRequest), new(route53.DeleteHealthCheckResponse)
	},
	"GetHealthCheckStatus": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHealthCheckStatusRequest), new(route53.GetHealthCheckStatusResponse)
	},
	"GetHealthCheckLastFailureReason": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHealthCheckLastFailureReasonRequest), new(route53.GetHealthCheckLastFailureReasonResponse)
	},
	"CreateReusableDelegationSet": func() (query.Decodable, protocol.Output) {
		return new(route53.CreateReusableDelegationSetRequest), new(route53.CreateReusableDelegationSetResponse)
	},
	"GetReusableDelegationSet": func() (query.Decodable, protocol.Output) {
		return new(route53.GetReusableDelegationSetRequest), new(route53.GetReusableDelegationSetResponse)
	},
	"ListReusableDelegationSets": func() (query.Decodable, protocol.Output) {
		return new(route53.ListReusableDelegationSetsRequest), new(route53.ListReusableDelegationSetsResponse)
	},
	"DeleteReusableDelegationSet": func() (query.Decodable, protocol.Output) {
		return new(route53.DeleteReusableDelegationSetRequest), new(route53.DeleteReusableDelegationSetResponse)
	},
	"ChangeTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(route53.ChangeTagsForResourceRequest), new(route53.ChangeTagsForResourceResponse)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(route53.ListTagsForResourceRequest), new(route53.ListTagsForResourceResponse)
	},
	"ListTagsForResources": func() (query.Decodable, protocol.Output) {
		return new(route53.ListTagsForResourcesRequest), new(route53.ListTagsForResourcesResponse)
	},
	"GetDNSSEC": func() (query.Decodable, protocol.Output) {
		return new(route53.GetDNSSECRequest), new(route53.GetDNSSECResponse)
	},
	"ListQueryLoggingConfigs": func() (query.Decodable, protocol.Output) {
		return new(route53.ListQueryLoggingConfigsRequest), new(route53.ListQueryLoggingConfigsResponse)
	},
	"GetAccountLimit": func() (query.Decodable, protocol.Output) {
		return new(route53.GetAccountLimitRequest), new(route53.GetAccountLimitResponse)
	},
	"GetHostedZoneLimit": func() (query.Decodable, protocol.Output) {
		return new(route53.GetHostedZoneLimitRequest), new(route53.GetHostedZoneLimitResponse)
	},
	"GetReusableDelegationSetLimit": func() (query.Decodable, protocol.Output) {
		return new(route53.GetReusableDelegationSetLimitRequest), new(route53.GetReusableDelegationSetLimitResponse)
	},
}
