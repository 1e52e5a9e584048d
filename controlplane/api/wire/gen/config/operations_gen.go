// Code generated from gen/models and gen/members/config.txt; DO NOT EDIT.

package config

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Config.
var Service = &protocol.Service{
	Name: "config", Signs: "config", Policy: "config", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2014-11-12", Namespace: "", Target: "StarlingDoveService", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterValueException",
	Instead: "Mica's Config has a recorder, managed rules and remediation, but no queries or aggregators. Deploy the template of a conformance pack as a CloudFormation stack.",
	Empty: map[string]*protocol.EmptyList{
		"DescribeAggregationAuthorizations":           {Members: "Limit NextToken", Lists: "AggregationAuthorizations"},
		"DescribeConfigurationAggregators":            {Members: "ConfigurationAggregatorNames NextToken Limit", Lists: "ConfigurationAggregators"},
		"DescribeConformancePacks":                    {Members: "ConformancePackNames Limit NextToken", Lists: "ConformancePackDetails"},
		"DescribeConformancePackStatus":               {Members: "ConformancePackNames Limit NextToken", Lists: "ConformancePackStatusDetails"},
		"DescribeOrganizationConfigRules":             {Members: "OrganizationConfigRuleNames Limit NextToken", Lists: "OrganizationConfigRules"},
		"DescribeOrganizationConfigRuleStatuses":      {Members: "OrganizationConfigRuleNames Limit NextToken", Lists: "OrganizationConfigRuleStatuses"},
		"DescribeOrganizationConformancePacks":        {Members: "OrganizationConformancePackNames Limit NextToken", Lists: "OrganizationConformancePacks"},
		"DescribeOrganizationConformancePackStatuses": {Members: "OrganizationConformancePackNames Limit NextToken", Lists: "OrganizationConformancePackStatuses"},
		"DescribePendingAggregationRequests":          {Members: "Limit NextToken", Lists: "PendingAggregationRequests"},
		"DescribeRetentionConfigurations":             {Members: "RetentionConfigurationNames NextToken", Lists: "RetentionConfigurations"},
		"ListConformancePackComplianceScores":         {Members: "Filters SortOrder SortBy Limit NextToken", Lists: "ConformancePackComplianceScores"},
		"ListConnectors":                              {Members: "MaxResults NextToken Filters", Lists: "ConnectorSummaries"},
		"ListResourceEvaluations":                     {Members: "Filters Limit NextToken", Lists: "ResourceEvaluations"},
		"ListStoredQueries":                           {Members: "NextToken MaxResults", Lists: "StoredQueryMetadata"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResult)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*PutConfigurationRecorderRequest) Operation() (*protocol.Service, string, *PutConfigurationRecorderResult) {
	return Service, "PutConfigurationRecorder", new(PutConfigurationRecorderResult)
}
func (*DescribeConfigurationRecordersRequest) Operation() (*protocol.Service, string, *DescribeConfigurationRecordersResponse) {
	return Service, "DescribeConfigurationRecorders", new(DescribeConfigurationRecordersResponse)
}
func (*DescribeConfigurationRecorderStatusRequest) Operation() (*protocol.Service, string, *DescribeConfigurationRecorderStatusResponse) {
	return Service, "DescribeConfigurationRecorderStatus", new(DescribeConfigurationRecorderStatusResponse)
}
func (*StartConfigurationRecorderRequest) Operation() (*protocol.Service, string, *StartConfigurationRecorderResult) {
	return Service, "StartConfigurationRecorder", new(StartConfigurationRecorderResult)
}
func (*StopConfigurationRecorderRequest) Operation() (*protocol.Service, string, *StopConfigurationRecorderResult) {
	return Service, "StopConfigurationRecorder", new(StopConfigurationRecorderResult)
}
func (*DeleteConfigurationRecorderRequest) Operation() (*protocol.Service, string, *DeleteConfigurationRecorderResult) {
	return Service, "DeleteConfigurationRecorder", new(DeleteConfigurationRecorderResult)
}
func (*PutDeliveryChannelRequest) Operation() (*protocol.Service, string, *PutDeliveryChannelResult) {
	return Service, "PutDeliveryChannel", new(PutDeliveryChannelResult)
}
func (*DescribeDeliveryChannelsRequest) Operation() (*protocol.Service, string, *DescribeDeliveryChannelsResponse) {
	return Service, "DescribeDeliveryChannels", new(DescribeDeliveryChannelsResponse)
}
func (*DescribeDeliveryChannelStatusRequest) Operation() (*protocol.Service, string, *DescribeDeliveryChannelStatusResponse) {
	return Service, "DescribeDeliveryChannelStatus", new(DescribeDeliveryChannelStatusResponse)
}
func (*DeleteDeliveryChannelRequest) Operation() (*protocol.Service, string, *DeleteDeliveryChannelResult) {
	return Service, "DeleteDeliveryChannel", new(DeleteDeliveryChannelResult)
}
func (*ListDiscoveredResourcesRequest) Operation() (*protocol.Service, string, *ListDiscoveredResourcesResponse) {
	return Service, "ListDiscoveredResources", new(ListDiscoveredResourcesResponse)
}
func (*GetDiscoveredResourceCountsRequest) Operation() (*protocol.Service, string, *GetDiscoveredResourceCountsResponse) {
	return Service, "GetDiscoveredResourceCounts", new(GetDiscoveredResourceCountsResponse)
}
func (*GetResourceConfigHistoryRequest) Operation() (*protocol.Service, string, *GetResourceConfigHistoryResponse) {
	return Service, "GetResourceConfigHistory", new(GetResourceConfigHistoryResponse)
}
func (*BatchGetResourceConfigRequest) Operation() (*protocol.Service, string, *BatchGetResourceConfigResponse) {
	return Service, "BatchGetResourceConfig", new(BatchGetResourceConfigResponse)
}
func (*PutConfigRuleRequest) Operation() (*protocol.Service, string, *PutConfigRuleResult) {
	return Service, "PutConfigRule", new(PutConfigRuleResult)
}
func (*DescribeConfigRulesRequest) Operation() (*protocol.Service, string, *DescribeConfigRulesResponse) {
	return Service, "DescribeConfigRules", new(DescribeConfigRulesResponse)
}
func (*DeleteConfigRuleRequest) Operation() (*protocol.Service, string, *DeleteConfigRuleResult) {
	return Service, "DeleteConfigRule", new(DeleteConfigRuleResult)
}
func (*StartConfigRulesEvaluationRequest) Operation() (*protocol.Service, string, *StartConfigRulesEvaluationResponse) {
	return Service, "StartConfigRulesEvaluation", new(StartConfigRulesEvaluationResponse)
}
func (*DescribeConfigRuleEvaluationStatusRequest) Operation() (*protocol.Service, string, *DescribeConfigRuleEvaluationStatusResponse) {
	return Service, "DescribeConfigRuleEvaluationStatus", new(DescribeConfigRuleEvaluationStatusResponse)
}
func (*DescribeComplianceByConfigRuleRequest) Operation() (*protocol.Service, string, *DescribeComplianceByConfigRuleResponse) {
	return Service, "DescribeComplianceByConfigRule", new(DescribeComplianceByConfigRuleResponse)
}
func (*DescribeComplianceByResourceRequest) Operation() (*protocol.Service, string, *DescribeComplianceByResourceResponse) {
	return Service, "DescribeComplianceByResource", new(DescribeComplianceByResourceResponse)
}
func (*GetComplianceDetailsByConfigRuleRequest) Operation() (*protocol.Service, string, *GetComplianceDetailsByConfigRuleResponse) {
	return Service, "GetComplianceDetailsByConfigRule", new(GetComplianceDetailsByConfigRuleResponse)
}
func (*GetComplianceDetailsByResourceRequest) Operation() (*protocol.Service, string, *GetComplianceDetailsByResourceResponse) {
	return Service, "GetComplianceDetailsByResource", new(GetComplianceDetailsByResourceResponse)
}
func (*PutRemediationConfigurationsRequest) Operation() (*protocol.Service, string, *PutRemediationConfigurationsResponse) {
	return Service, "PutRemediationConfigurations", new(PutRemediationConfigurationsResponse)
}
func (*DescribeRemediationConfigurationsRequest) Operation() (*protocol.Service, string, *DescribeRemediationConfigurationsResponse) {
	return Service, "DescribeRemediationConfigurations", new(DescribeRemediationConfigurationsResponse)
}
func (*DeleteRemediationConfigurationRequest) Operation() (*protocol.Service, string, *DeleteRemediationConfigurationResponse) {
	return Service, "DeleteRemediationConfiguration", new(DeleteRemediationConfigurationResponse)
}
func (*StartRemediationExecutionRequest) Operation() (*protocol.Service, string, *StartRemediationExecutionResponse) {
	return Service, "StartRemediationExecution", new(StartRemediationExecutionResponse)
}
func (*DescribeRemediationExecutionStatusRequest) Operation() (*protocol.Service, string, *DescribeRemediationExecutionStatusResponse) {
	return Service, "DescribeRemediationExecutionStatus", new(DescribeRemediationExecutionStatusResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResult) {
	return Service, "TagResource", new(TagResourceResult)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResult) {
	return Service, "UntagResource", new(UntagResourceResult)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResponse) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AssociateResourceTypes",
	"BatchGetAggregateResourceConfig",
	"BatchGetResourceConfig",
	"DeleteAggregationAuthorization",
	"DeleteConfigRule",
	"DeleteConfigurationAggregator",
	"DeleteConfigurationRecorder",
	"DeleteConformancePack",
	"DeleteConnector",
	"DeleteDeliveryChannel",
	"DeleteEvaluationResults",
	"DeleteOrganizationConfigRule",
	"DeleteOrganizationConformancePack",
	"DeletePendingAggregationRequest",
	"DeleteRemediationConfiguration",
	"DeleteRemediationExceptions",
	"DeleteResourceConfig",
	"DeleteRetentionConfiguration",
	"DeleteServiceLinkedConfigurationRecorder",
	"DeleteStoredQuery",
	"DeliverConfigSnapshot",
	"DescribeAggregateComplianceByConfigRules",
	"DescribeAggregateComplianceByConformancePacks",
	"DescribeAggregationAuthorizations",
	"DescribeComplianceByConfigRule",
	"DescribeComplianceByResource",
	"DescribeConfigRuleEvaluationStatus",
	"DescribeConfigRules",
	"DescribeConfigurationAggregatorSourcesStatus",
	"DescribeConfigurationAggregators",
	"DescribeConfigurationRecorderStatus",
	"DescribeConfigurationRecorders",
	"DescribeConformancePackCompliance",
	"DescribeConformancePackStatus",
	"DescribeConformancePacks",
	"DescribeDeliveryChannelStatus",
	"DescribeDeliveryChannels",
	"DescribeOrganizationConfigRuleStatuses",
	"DescribeOrganizationConfigRules",
	"DescribeOrganizationConformancePackStatuses",
	"DescribeOrganizationConformancePacks",
	"DescribePendingAggregationRequests",
	"DescribeRemediationConfigurations",
	"DescribeRemediationExceptions",
	"DescribeRemediationExecutionStatus",
	"DescribeRetentionConfigurations",
	"DisassociateResourceTypes",
	"GetAggregateComplianceDetailsByConfigRule",
	"GetAggregateConfigRuleComplianceSummary",
	"GetAggregateConformancePackComplianceSummary",
	"GetAggregateDiscoveredResourceCounts",
	"GetAggregateResourceConfig",
	"GetComplianceDetailsByConfigRule",
	"GetComplianceDetailsByResource",
	"GetComplianceSummaryByConfigRule",
	"GetComplianceSummaryByResourceType",
	"GetConformancePackComplianceDetails",
	"GetConformancePackComplianceSummary",
	"GetConnector",
	"GetCustomRulePolicy",
	"GetDiscoveredResourceCounts",
	"GetOrganizationConfigRuleDetailedStatus",
	"GetOrganizationConformancePackDetailedStatus",
	"GetOrganizationCustomRulePolicy",
	"GetResourceConfigHistory",
	"GetResourceEvaluationSummary",
	"GetStoredQuery",
	"ListAggregateDiscoveredResources",
	"ListConfigurationRecorders",
	"ListConformancePackComplianceScores",
	"ListConnectors",
	"ListDiscoveredResources",
	"ListResourceEvaluations",
	"ListStoredQueries",
	"ListTagsForResource",
	"PutAggregationAuthorization",
	"PutConfigRule",
	"PutConfigurationAggregator",
	"PutConfigurationRecorder",
	"PutConformancePack",
	"PutConnector",
	"PutDeliveryChannel",
	"PutEvaluations",
	"PutExternalEvaluation",
	"PutOrganizationConfigRule",
	"PutOrganizationConformancePack",
	"PutRemediationConfigurations",
	"PutRemediationExceptions",
	"PutResourceConfig",
	"PutRetentionConfiguration",
	"PutServiceLinkedConfigurationRecorder",
	"PutStoredQuery",
	"PutThirdPartyServiceLinkedConfigurationRecorder",
	"SelectAggregateResourceConfig",
	"SelectResourceConfig",
	"StartConfigRulesEvaluation",
	"StartConfigurationRecorder",
	"StartRemediationExecution",
	"StartResourceEvaluation",
	"StopConfigurationRecorder",
	"TagResource",
	"UntagResource",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"PutConfigurationRecorder",
	"DescribeConfigurationRecorders",
	"DescribeConfigurationRecorderStatus",
	"StartConfigurationRecorder",
	"StopConfigurationRecorder",
	"DeleteConfigurationRecorder",
	"PutDeliveryChannel",
	"DescribeDeliveryChannels",
	"DescribeDeliveryChannelStatus",
	"DeleteDeliveryChannel",
	"ListDiscoveredResources",
	"GetDiscoveredResourceCounts",
	"GetResourceConfigHistory",
	"BatchGetResourceConfig",
	"PutConfigRule",
	"DescribeConfigRules",
	"DeleteConfigRule",
	"StartConfigRulesEvaluation",
	"DescribeConfigRuleEvaluationStatus",
	"DescribeComplianceByConfigRule",
	"DescribeComplianceByResource",
	"GetComplianceDetailsByConfigRule",
	"GetComplianceDetailsByResource",
	"PutRemediationConfigurations",
	"DescribeRemediationConfigurations",
	"DeleteRemediationConfiguration",
	"StartRemediationExecution",
	"DescribeRemediationExecutionStatus",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"PutConfigurationRecorder":            "{\"ConfigurationRecorder\":{}}",
	"DescribeConfigurationRecorders":      "{}",
	"DescribeConfigurationRecorderStatus": "{}",
	"StartConfigurationRecorder":          "{\"ConfigurationRecorderName\":\"x\"}",
	"StopConfigurationRecorder":           "{\"ConfigurationRecorderName\":\"x\"}",
	"DeleteConfigurationRecorder":         "{\"ConfigurationRecorderName\":\"x\"}",
	"PutDeliveryChannel":                  "{\"DeliveryChannel\":{}}",
	"DescribeDeliveryChannels":            "{}",
	"DescribeDeliveryChannelStatus":       "{}",
	"DeleteDeliveryChannel":               "{\"DeliveryChannelName\":\"x\"}",
	"ListDiscoveredResources":             "{\"resourceType\":\"AWS::EC2::CustomerGateway\"}",
	"GetDiscoveredResourceCounts":         "{}",
	"GetResourceConfigHistory":            "{\"resourceId\":\"x\",\"resourceType\":\"AWS::EC2::CustomerGateway\"}",
	"BatchGetResourceConfig":              "{\"resourceKeys\":[{\"resourceId\":\"x\",\"resourceType\":\"AWS::EC2::CustomerGateway\"}]}",
	"PutConfigRule":                       "{\"ConfigRule\":{\"ConfigRuleName\":\"x\",\"Source\":{\"Owner\":\"CUSTOM_LAMBDA\"}}}",
	"DescribeConfigRules":                 "{}",
	"DeleteConfigRule":                    "{\"ConfigRuleName\":\"x\"}",
	"StartConfigRulesEvaluation":          "{}",
	"DescribeConfigRuleEvaluationStatus":  "{}",
	"DescribeComplianceByConfigRule":      "{}",
	"DescribeComplianceByResource":        "{}",
	"GetComplianceDetailsByConfigRule":    "{\"ConfigRuleName\":\"x\"}",
	"GetComplianceDetailsByResource":      "{}",
	"PutRemediationConfigurations":        "{\"RemediationConfigurations\":[{\"ConfigRuleName\":\"x\",\"TargetId\":\"x\",\"TargetType\":\"SSM_DOCUMENT\"}]}",
	"DescribeRemediationConfigurations":   "{\"ConfigRuleNames\":[\"x\"]}",
	"DeleteRemediationConfiguration":      "{\"ConfigRuleName\":\"x\"}",
	"StartRemediationExecution":           "{\"ConfigRuleName\":\"x\",\"ResourceKeys\":[{\"resourceId\":\"x\",\"resourceType\":\"AWS::EC2::CustomerGateway\"}]}",
	"DescribeRemediationExecutionStatus":  "{\"ConfigRuleName\":\"x\"}",
	"TagResource":                         "{\"ResourceArn\":\"x\",\"Tags\":[{}]}",
	"UntagResource":                       "{\"ResourceArn\":\"x\",\"TagKeys\":[\"x\"]}",
	"ListTagsForResource":                 "{\"ResourceArn\":\"x\"}",
}
