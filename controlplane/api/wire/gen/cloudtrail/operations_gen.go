// Code generated from models/apis/cloudtrail/2013-11-01/api-2.json of github.com/aws/aws-sdk-go@v1.55.8; DO NOT EDIT.

package cloudtrail

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS CloudTrail.
var Service = &protocol.Service{
	Name: "cloudtrail", Signs: "cloudtrail", Policy: "cloudtrail", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2013-11-01", Namespace: "", Target: "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101", Global: false, Model: "models/apis/cloudtrail/2013-11-01/api-2.json",
	Operations: Operations, Minimal: Minimal,
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddTags",
	"CancelQuery",
	"CreateChannel",
	"CreateEventDataStore",
	"CreateTrail",
	"DeleteChannel",
	"DeleteEventDataStore",
	"DeleteResourcePolicy",
	"DeleteTrail",
	"DeregisterOrganizationDelegatedAdmin",
	"DescribeQuery",
	"DescribeTrails",
	"DisableFederation",
	"EnableFederation",
	"GetChannel",
	"GetEventDataStore",
	"GetEventSelectors",
	"GetImport",
	"GetInsightSelectors",
	"GetQueryResults",
	"GetResourcePolicy",
	"GetTrail",
	"GetTrailStatus",
	"ListChannels",
	"ListEventDataStores",
	"ListImportFailures",
	"ListImports",
	"ListInsightsMetricData",
	"ListPublicKeys",
	"ListQueries",
	"ListTags",
	"ListTrails",
	"LookupEvents",
	"PutEventSelectors",
	"PutInsightSelectors",
	"PutResourcePolicy",
	"RegisterOrganizationDelegatedAdmin",
	"RemoveTags",
	"RestoreEventDataStore",
	"StartEventDataStoreIngestion",
	"StartImport",
	"StartLogging",
	"StartQuery",
	"StopEventDataStoreIngestion",
	"StopImport",
	"StopLogging",
	"UpdateChannel",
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
