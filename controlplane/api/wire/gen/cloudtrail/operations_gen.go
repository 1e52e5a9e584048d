// Code generated from gen/models and gen/members/cloudtrail.txt; DO NOT EDIT.

package cloudtrail

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS CloudTrail.
var Service = &protocol.Service{
	Name: "cloudtrail", Signs: "cloudtrail", Policy: "cloudtrail", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2013-11-01", Namespace: "", Target: "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterException",
	Empty: map[string]*protocol.EmptyList{
		"ListChannels":        {Members: "MaxResults NextToken", Lists: "Channels"},
		"ListDashboards":      {Members: "NamePrefix Type NextToken MaxResults", Lists: "Dashboards"},
		"ListEventDataStores": {Members: "NextToken MaxResults", Lists: "EventDataStores"},
		"ListImports":         {Members: "MaxResults Destination ImportStatus NextToken", Lists: "Imports"},
		"ListPublicKeys":      {Members: "StartTime EndTime NextToken", Lists: "PublicKeyList"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "AddTags", Request: (*AddTagsRequest)(nil), Response: (*AddTagsResponse)(nil)},
		{Action: "RemoveTags", Request: (*RemoveTagsRequest)(nil), Response: (*RemoveTagsResponse)(nil)},
		{Action: "ListTags", Request: (*ListTagsRequest)(nil), Response: (*ListTagsResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*LookupEventsRequest) Operation() (*protocol.Service, string, *LookupEventsResponse) {
	return Service, "LookupEvents", new(LookupEventsResponse)
}
func (*CreateTrailRequest) Operation() (*protocol.Service, string, *CreateTrailResponse) {
	return Service, "CreateTrail", new(CreateTrailResponse)
}
func (*UpdateTrailRequest) Operation() (*protocol.Service, string, *UpdateTrailResponse) {
	return Service, "UpdateTrail", new(UpdateTrailResponse)
}
func (*DeleteTrailRequest) Operation() (*protocol.Service, string, *DeleteTrailResponse) {
	return Service, "DeleteTrail", new(DeleteTrailResponse)
}
func (*GetTrailRequest) Operation() (*protocol.Service, string, *GetTrailResponse) {
	return Service, "GetTrail", new(GetTrailResponse)
}
func (*DescribeTrailsRequest) Operation() (*protocol.Service, string, *DescribeTrailsResponse) {
	return Service, "DescribeTrails", new(DescribeTrailsResponse)
}
func (*ListTrailsRequest) Operation() (*protocol.Service, string, *ListTrailsResponse) {
	return Service, "ListTrails", new(ListTrailsResponse)
}
func (*StartLoggingRequest) Operation() (*protocol.Service, string, *StartLoggingResponse) {
	return Service, "StartLogging", new(StartLoggingResponse)
}
func (*StopLoggingRequest) Operation() (*protocol.Service, string, *StopLoggingResponse) {
	return Service, "StopLogging", new(StopLoggingResponse)
}
func (*GetTrailStatusRequest) Operation() (*protocol.Service, string, *GetTrailStatusResponse) {
	return Service, "GetTrailStatus", new(GetTrailStatusResponse)
}
func (*PutEventSelectorsRequest) Operation() (*protocol.Service, string, *PutEventSelectorsResponse) {
	return Service, "PutEventSelectors", new(PutEventSelectorsResponse)
}
func (*GetEventSelectorsRequest) Operation() (*protocol.Service, string, *GetEventSelectorsResponse) {
	return Service, "GetEventSelectors", new(GetEventSelectorsResponse)
}
func (*AddTagsRequest) Operation() (*protocol.Service, string, *AddTagsResponse) {
	return Service, "AddTags", new(AddTagsResponse)
}
func (*RemoveTagsRequest) Operation() (*protocol.Service, string, *RemoveTagsResponse) {
	return Service, "RemoveTags", new(RemoveTagsResponse)
}
func (*ListTagsRequest) Operation() (*protocol.Service, string, *ListTagsResponse) {
	return Service, "ListTags", new(ListTagsResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddTags",
	"CancelQuery",
	"CreateChannel",
	"CreateDashboard",
	"CreateEventDataStore",
	"CreateTrail",
	"DeleteChannel",
	"DeleteDashboard",
	"DeleteEventDataStore",
	"DeleteResourcePolicy",
	"DeleteTrail",
	"DeregisterOrganizationDelegatedAdmin",
	"DescribeQuery",
	"DescribeTrails",
	"DisableFederation",
	"EnableFederation",
	"GenerateQuery",
	"GetChannel",
	"GetDashboard",
	"GetEventConfiguration",
	"GetEventDataStore",
	"GetEventSelectors",
	"GetImport",
	"GetInsightSelectors",
	"GetQueryResults",
	"GetResourcePolicy",
	"GetTrail",
	"GetTrailStatus",
	"ListChannels",
	"ListDashboards",
	"ListEventDataStores",
	"ListImportFailures",
	"ListImports",
	"ListInsightsData",
	"ListInsightsMetricData",
	"ListPublicKeys",
	"ListQueries",
	"ListTags",
	"ListTrails",
	"LookupEvents",
	"PutEventConfiguration",
	"PutEventSelectors",
	"PutInsightSelectors",
	"PutResourcePolicy",
	"RegisterOrganizationDelegatedAdmin",
	"RemoveTags",
	"RestoreEventDataStore",
	"SearchSampleQueries",
	"StartDashboardRefresh",
	"StartEventDataStoreIngestion",
	"StartImport",
	"StartLogging",
	"StartQuery",
	"StopEventDataStoreIngestion",
	"StopImport",
	"StopLogging",
	"UpdateChannel",
	"UpdateDashboard",
	"UpdateEventDataStore",
	"UpdateTrail",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"LookupEvents",
	"CreateTrail",
	"UpdateTrail",
	"DeleteTrail",
	"GetTrail",
	"DescribeTrails",
	"ListTrails",
	"StartLogging",
	"StopLogging",
	"GetTrailStatus",
	"PutEventSelectors",
	"GetEventSelectors",
	"AddTags",
	"RemoveTags",
	"ListTags",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"LookupEvents":      "{}",
	"CreateTrail":       "{\"Name\":\"x\",\"S3BucketName\":\"x\"}",
	"UpdateTrail":       "{\"Name\":\"x\"}",
	"DeleteTrail":       "{\"Name\":\"x\"}",
	"GetTrail":          "{\"Name\":\"x\"}",
	"DescribeTrails":    "{}",
	"ListTrails":        "{}",
	"StartLogging":      "{\"Name\":\"x\"}",
	"StopLogging":       "{\"Name\":\"x\"}",
	"GetTrailStatus":    "{\"Name\":\"x\"}",
	"PutEventSelectors": "{\"TrailName\":\"x\"}",
	"GetEventSelectors": "{\"TrailName\":\"x\"}",
	"AddTags":           "{\"ResourceId\":\"x\",\"TagsList\":[{\"Key\":\"x\"}]}",
	"RemoveTags":        "{\"ResourceId\":\"x\",\"TagsList\":[{\"Key\":\"x\"}]}",
	"ListTags":          "{\"ResourceIdList\":[\"x\"]}",
}
