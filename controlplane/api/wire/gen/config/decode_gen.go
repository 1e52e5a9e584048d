// Code generated from gen/models and gen/members/config.txt; DO NOT EDIT.

package config

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *BatchGetResourceConfigRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceKeys":
			v.ResourceKeys = []*ResourceKey{}
			for k := range d.Items(k, "member") {
				e := new(ResourceKey)
				e.DecodeQuery(d, k)
				v.ResourceKeys = append(v.ResourceKeys, e)
			}
			d.Count(k, len(v.ResourceKeys), 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceKeys != nil, n, "resourceKeys")
}

// DecodeQuery implements query.Decodable.
func (v *ConfigRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 128)
		case "ConfigRuleArn":
			v.ConfigRuleArn = d.Text(k)
			d.Length(k, v.ConfigRuleArn, 1, 256)
		case "ConfigRuleId":
			v.ConfigRuleId = d.Text(k)
			d.Length(k, v.ConfigRuleId, 1, 64)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 256)
		case "Scope":
			if e := new(Scope); d.Given(e, k) {
				v.Scope = e
			}
		case "Source":
			if e := new(Source); d.Given(e, k) {
				v.Source = e
			}
		case "InputParameters":
			v.InputParameters = d.Text(k)
			d.Length(k, v.InputParameters, 1, 1024)
		case "MaximumExecutionFrequency":
			v.MaximumExecutionFrequency = d.Enum(k, valuesMaximumExecutionFrequency)
		case "ConfigRuleState":
			v.ConfigRuleState = d.Enum(k, valuesConfigRuleState)
		case "CreatedBy":
			v.CreatedBy = d.Text(k)
			d.Length(k, v.CreatedBy, 1, 256)
		case "EvaluationModes":
			d.Default(k, "DETECTIVE")
		case "RuleEvaluationVisibility":
			v.RuleEvaluationVisibility = d.Enum(k, valuesRuleEvaluationVisibility)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
	d.Require(v.Source != nil, n, "Source")
}

// DecodeQuery implements query.Decodable.
func (v *ConfigurationRecorder) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "arn":
			v.Arn = d.Text(k)
			d.Length(k, v.Arn, 1, 1000)
		case "name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 256)
		case "roleARN":
			v.RoleARN = d.Text(k)
		case "recordingGroup":
			if e := new(RecordingGroup); d.Given(e, k) {
				v.RecordingGroup = e
			}
		case "recordingMode":
			if e := new(RecordingMode); d.Given(e, k) {
				v.RecordingMode = e
			}
		case "recordingScope":
			v.RecordingScope = d.Enum(k, valuesRecordingScope)
		case "servicePrincipal":
			d.Refuse(k)
		case "connectorArn":
			d.Refuse(k)
		case "scopeConfiguration":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CustomPolicyDetails) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyRuntime":
			v.PolicyRuntime = d.Text(k)
			d.Length(k, v.PolicyRuntime, 1, 64)
		case "PolicyText":
			v.PolicyText = d.Text(k)
			d.Length(k, v.PolicyText, 0, 10000)
		case "EnableDebugLogDelivery":
			v.EnableDebugLogDelivery = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyRuntime != nil, n, "PolicyRuntime")
	d.Require(v.PolicyText != nil, n, "PolicyText")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteConfigRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteConfigurationRecorderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigurationRecorderName":
			v.ConfigurationRecorderName = d.Text(k)
			d.Length(k, v.ConfigurationRecorderName, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigurationRecorderName != nil, n, "ConfigurationRecorderName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteDeliveryChannelRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeliveryChannelName":
			v.DeliveryChannelName = d.Text(k)
			d.Length(k, v.DeliveryChannelName, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DeliveryChannelName != nil, n, "DeliveryChannelName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRemediationConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 128)
		case "ResourceType":
			v.ResourceType = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
}

// DecodeQuery implements query.Decodable.
func (v *DeliveryChannel) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 256)
		case "s3BucketName":
			v.S3BucketName = d.Text(k)
		case "s3KeyPrefix":
			v.S3KeyPrefix = d.Text(k)
		case "s3KmsKeyArn":
			v.S3KmsKeyArn = d.Text(k)
		case "snsTopicARN":
			v.SnsTopicARN = d.Text(k)
		case "configSnapshotDeliveryProperties":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeComplianceByConfigRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleNames":
			v.ConfigRuleNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigRuleNames = append(v.ConfigRuleNames, *e)
				}
			}
			d.Count(k, len(v.ConfigRuleNames), 0, 25)
		case "ComplianceTypes":
			v.ComplianceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesComplianceType); e != nil {
					v.ComplianceTypes = append(v.ComplianceTypes, *e)
				}
			}
			d.Count(k, len(v.ComplianceTypes), 0, 3)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeComplianceByResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Text(k)
			d.Length(k, v.ResourceType, 1, 256)
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 1, 768)
		case "ComplianceTypes":
			v.ComplianceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesComplianceType); e != nil {
					v.ComplianceTypes = append(v.ComplianceTypes, *e)
				}
			}
			d.Count(k, len(v.ComplianceTypes), 0, 3)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeConfigRuleEvaluationStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleNames":
			v.ConfigRuleNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigRuleNames = append(v.ConfigRuleNames, *e)
				}
			}
			d.Count(k, len(v.ConfigRuleNames), 0, 25)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 50)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeConfigRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleNames":
			v.ConfigRuleNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigRuleNames = append(v.ConfigRuleNames, *e)
				}
			}
			d.Count(k, len(v.ConfigRuleNames), 0, 25)
		case "Filters":
			d.Default(k, "DETECTIVE", "EXTERNAL")
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeConfigurationRecorderStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigurationRecorderNames":
			v.ConfigurationRecorderNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigurationRecorderNames = append(v.ConfigurationRecorderNames, *e)
				}
			}
		case "ServicePrincipal":
			d.Refuse(k)
		case "Arn":
			v.Arn = d.Text(k)
			d.Length(k, v.Arn, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeConfigurationRecordersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigurationRecorderNames":
			v.ConfigurationRecorderNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigurationRecorderNames = append(v.ConfigurationRecorderNames, *e)
				}
			}
		case "ServicePrincipal":
			d.Refuse(k)
		case "Arn":
			v.Arn = d.Text(k)
			d.Length(k, v.Arn, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeDeliveryChannelStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeliveryChannelNames":
			v.DeliveryChannelNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.DeliveryChannelNames = append(v.DeliveryChannelNames, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeDeliveryChannelsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeliveryChannelNames":
			v.DeliveryChannelNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.DeliveryChannelNames = append(v.DeliveryChannelNames, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRemediationConfigurationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleNames":
			v.ConfigRuleNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigRuleNames = append(v.ConfigRuleNames, *e)
				}
			}
			d.Count(k, len(v.ConfigRuleNames), 0, 25)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleNames != nil, n, "ConfigRuleNames")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRemediationExecutionStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 128)
		case "ResourceKeys":
			v.ResourceKeys = []*ResourceKey{}
			for k := range d.Items(k, "member") {
				e := new(ResourceKey)
				e.DecodeQuery(d, k)
				v.ResourceKeys = append(v.ResourceKeys, e)
			}
			d.Count(k, len(v.ResourceKeys), 1, 100)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
}

// DecodeQuery implements query.Decodable.
func (v *ExclusionByResourceTypes) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesResourceType); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ExecutionControls) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SsmControls":
			if e := new(SsmControls); d.Given(e, k) {
				v.SsmControls = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetComplianceDetailsByConfigRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 64)
		case "ComplianceTypes":
			v.ComplianceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesComplianceType); e != nil {
					v.ComplianceTypes = append(v.ComplianceTypes, *e)
				}
			}
			d.Count(k, len(v.ComplianceTypes), 0, 3)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
}

// DecodeQuery implements query.Decodable.
func (v *GetComplianceDetailsByResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Text(k)
			d.Length(k, v.ResourceType, 1, 256)
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 1, 768)
		case "ComplianceTypes":
			v.ComplianceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesComplianceType); e != nil {
					v.ComplianceTypes = append(v.ComplianceTypes, *e)
				}
			}
			d.Count(k, len(v.ComplianceTypes), 0, 3)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "ResourceEvaluationId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetDiscoveredResourceCountsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ResourceTypes), 0, 20)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetResourceConfigHistoryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "resourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 1, 768)
		case "laterTime":
			v.LaterTime = d.Time(k)
		case "earlierTime":
			v.EarlierTime = d.Time(k)
		case "chronologicalOrder":
			v.ChronologicalOrder = d.Enum(k, valuesChronologicalOrder)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "nextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "resourceType")
	d.Require(v.ResourceId != nil, n, "resourceId")
}

// DecodeQuery implements query.Decodable.
func (v *ListDiscoveredResourcesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "resourceIds":
			v.ResourceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceIds = append(v.ResourceIds, *e)
				}
			}
		case "resourceName":
			v.ResourceName = d.Text(k)
		case "limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "includeDeletedResources":
			v.IncludeDeletedResources = d.Bool(k)
		case "nextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "resourceType")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1000)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *PutConfigRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRule":
			if e := new(ConfigRule); d.Given(e, k) {
				v.ConfigRule = e
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRule != nil, n, "ConfigRule")
}

// DecodeQuery implements query.Decodable.
func (v *PutConfigurationRecorderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigurationRecorder":
			if e := new(ConfigurationRecorder); d.Given(e, k) {
				v.ConfigurationRecorder = e
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigurationRecorder != nil, n, "ConfigurationRecorder")
}

// DecodeQuery implements query.Decodable.
func (v *PutDeliveryChannelRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeliveryChannel":
			if e := new(DeliveryChannel); d.Given(e, k) {
				v.DeliveryChannel = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DeliveryChannel != nil, n, "DeliveryChannel")
}

// DecodeQuery implements query.Decodable.
func (v *PutRemediationConfigurationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RemediationConfigurations":
			v.RemediationConfigurations = []*RemediationConfiguration{}
			for k := range d.Items(k, "member") {
				e := new(RemediationConfiguration)
				e.DecodeQuery(d, k)
				v.RemediationConfigurations = append(v.RemediationConfigurations, e)
			}
			d.Count(k, len(v.RemediationConfigurations), 0, 25)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RemediationConfigurations != nil, n, "RemediationConfigurations")
}

// DecodeQuery implements query.Decodable.
func (v *RecordingGroup) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "allSupported":
			v.AllSupported = d.Bool(k)
		case "includeGlobalResourceTypes":
			v.IncludeGlobalResourceTypes = d.Bool(k)
		case "resourceTypes":
			v.ResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesResourceType); e != nil {
					v.ResourceTypes = append(v.ResourceTypes, *e)
				}
			}
		case "exclusionByResourceTypes":
			if e := new(ExclusionByResourceTypes); d.Given(e, k) {
				v.ExclusionByResourceTypes = e
			}
		case "recordingStrategy":
			if e := new(RecordingStrategy); d.Given(e, k) {
				v.RecordingStrategy = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RecordingMode) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "recordingFrequency":
			v.RecordingFrequency = d.Enum(k, valuesRecordingFrequency)
		case "recordingModeOverrides":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RecordingFrequency != nil, n, "recordingFrequency")
}

// DecodeQuery implements query.Decodable.
func (v *RecordingStrategy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "useOnly":
			v.UseOnly = d.Enum(k, valuesRecordingStrategyType)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RemediationConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 128)
		case "TargetType":
			v.TargetType = d.Enum(k, valuesRemediationTargetType)
		case "TargetId":
			v.TargetId = d.Text(k)
			d.Length(k, v.TargetId, 1, 256)
		case "TargetVersion":
			v.TargetVersion = d.Text(k)
		case "Parameters":
			v.Parameters = map[string]*RemediationParameterValue{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(RemediationParameterValue)
				e.DecodeQuery(d, k)
				v.Parameters[name] = e
			}
			d.Count(k, len(v.Parameters), 0, 25)
		case "ResourceType":
			v.ResourceType = d.Text(k)
		case "Automatic":
			v.Automatic = d.Bool(k)
		case "ExecutionControls":
			if e := new(ExecutionControls); d.Given(e, k) {
				v.ExecutionControls = e
			}
		case "MaximumAutomaticAttempts":
			v.MaximumAutomaticAttempts = d.Int(k, 32)
			d.InRange(k, v.MaximumAutomaticAttempts, 1, 25)
		case "RetryAttemptSeconds":
			v.RetryAttemptSeconds = d.Int(k, 64)
			d.InRange(k, v.RetryAttemptSeconds, 1, 2678000)
		case "Arn":
			v.Arn = d.Text(k)
			d.Length(k, v.Arn, 1, 1024)
		case "CreatedByService":
			v.CreatedByService = d.Text(k)
			d.Length(k, v.CreatedByService, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
	d.Require(v.TargetType != nil, n, "TargetType")
	d.Require(v.TargetId != nil, n, "TargetId")
}

// DecodeQuery implements query.Decodable.
func (v *RemediationParameterValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceValue":
			if e := new(ResourceValue); d.Given(e, k) {
				v.ResourceValue = e
			}
		case "StaticValue":
			if e := new(StaticValue); d.Given(e, k) {
				v.StaticValue = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ResourceKey) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "resourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 1, 768)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "resourceType")
	d.Require(v.ResourceId != nil, n, "resourceId")
}

// DecodeQuery implements query.Decodable.
func (v *ResourceValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Enum(k, valuesResourceValueType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *Scope) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ComplianceResourceTypes":
			v.ComplianceResourceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ComplianceResourceTypes = append(v.ComplianceResourceTypes, *e)
				}
			}
			d.Count(k, len(v.ComplianceResourceTypes), 0, 100)
		case "TagKey":
			v.TagKey = d.Text(k)
			d.Length(k, v.TagKey, 1, 128)
		case "TagValue":
			v.TagValue = d.Text(k)
			d.Length(k, v.TagValue, 1, 256)
		case "ComplianceResourceId":
			v.ComplianceResourceId = d.Text(k)
			d.Length(k, v.ComplianceResourceId, 1, 768)
		case "ServicePrincipals":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Source) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Owner":
			v.Owner = d.Enum(k, valuesOwner)
		case "SourceIdentifier":
			v.SourceIdentifier = d.Text(k)
			d.Length(k, v.SourceIdentifier, 1, 256)
		case "SourceDetails":
			v.SourceDetails = []*SourceDetail{}
			for k := range d.Items(k, "member") {
				e := new(SourceDetail)
				e.DecodeQuery(d, k)
				v.SourceDetails = append(v.SourceDetails, e)
			}
			d.Count(k, len(v.SourceDetails), 0, 25)
		case "CustomPolicyDetails":
			if e := new(CustomPolicyDetails); d.Given(e, k) {
				v.CustomPolicyDetails = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Owner != nil, n, "Owner")
}

// DecodeQuery implements query.Decodable.
func (v *SourceDetail) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EventSource":
			v.EventSource = d.Enum(k, valuesEventSource)
		case "MessageType":
			v.MessageType = d.Enum(k, valuesMessageType)
		case "MaximumExecutionFrequency":
			v.MaximumExecutionFrequency = d.Enum(k, valuesMaximumExecutionFrequency)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SsmControls) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConcurrentExecutionRatePercentage":
			v.ConcurrentExecutionRatePercentage = d.Int(k, 32)
			d.InRange(k, v.ConcurrentExecutionRatePercentage, 1, 100)
		case "ErrorPercentage":
			v.ErrorPercentage = d.Int(k, 32)
			d.InRange(k, v.ErrorPercentage, 1, 100)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *StartConfigRulesEvaluationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleNames":
			v.ConfigRuleNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ConfigRuleNames = append(v.ConfigRuleNames, *e)
				}
			}
			d.Count(k, len(v.ConfigRuleNames), 1, 25)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *StartConfigurationRecorderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigurationRecorderName":
			v.ConfigurationRecorderName = d.Text(k)
			d.Length(k, v.ConfigurationRecorderName, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigurationRecorderName != nil, n, "ConfigurationRecorderName")
}

// DecodeQuery implements query.Decodable.
func (v *StartRemediationExecutionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigRuleName":
			v.ConfigRuleName = d.Text(k)
			d.Length(k, v.ConfigRuleName, 1, 128)
		case "ResourceKeys":
			v.ResourceKeys = []*ResourceKey{}
			for k := range d.Items(k, "member") {
				e := new(ResourceKey)
				e.DecodeQuery(d, k)
				v.ResourceKeys = append(v.ResourceKeys, e)
			}
			d.Count(k, len(v.ResourceKeys), 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigRuleName != nil, n, "ConfigRuleName")
	d.Require(v.ResourceKeys != nil, n, "ResourceKeys")
}

// DecodeQuery implements query.Decodable.
func (v *StaticValue) DecodeQuery(d *query.Decoder, n *query.Node) {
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
			d.Count(k, len(v.Values), 0, 25)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *StopConfigurationRecorderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConfigurationRecorderName":
			v.ConfigurationRecorderName = d.Text(k)
			d.Length(k, v.ConfigurationRecorderName, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConfigurationRecorderName != nil, n, "ConfigurationRecorderName")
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
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1000)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1000)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

var valuesChronologicalOrder = []string{"Reverse", "Forward"}

var valuesComplianceType = []string{"COMPLIANT", "NON_COMPLIANT", "NOT_APPLICABLE", "INSUFFICIENT_DATA"}

var valuesConfigRuleState = []string{"ACTIVE", "DELETING", "DELETING_RESULTS", "EVALUATING"}

var valuesEventSource = []string{"aws.config"}

var valuesMaximumExecutionFrequency = []string{"One_Hour", "Three_Hours", "Six_Hours", "Twelve_Hours", "TwentyFour_Hours"}

var valuesMessageType = []string{"ConfigurationItemChangeNotification", "ConfigurationSnapshotDeliveryCompleted", "ScheduledNotification", "OversizedConfigurationItemChangeNotification"}

var valuesOwner = []string{"CUSTOM_LAMBDA", "AWS", "CUSTOM_POLICY"}

var valuesRecordingFrequency = []string{"CONTINUOUS", "DAILY"}

var valuesRecordingScope = []string{"INTERNAL", "PAID"}

var valuesRecordingStrategyType = []string{"ALL_SUPPORTED_RESOURCE_TYPES", "INCLUSION_BY_RESOURCE_TYPES", "EXCLUSION_BY_RESOURCE_TYPES"}

var valuesRemediationTargetType = []string{"SSM_DOCUMENT"}

var valuesResourceType = []string{"AWS::EC2::CustomerGateway", "AWS::EC2::EIP", "AWS::EC2::Host", "AWS::EC2::Instance", "AWS::EC2::InternetGateway", "AWS::EC2::NetworkAcl", "AWS::EC2::NetworkInterface", "AWS::EC2::RouteTable", "AWS::EC2::SecurityGroup", "AWS::EC2::Subnet", "AWS::CloudTrail::Trail", "AWS::EC2::Volume", "AWS::EC2::VPC", "AWS::EC2::VPNConnection", "AWS::EC2::VPNGateway", "AWS::EC2::RegisteredHAInstance", "AWS::EC2::NatGateway", "AWS::EC2::EgressOnlyInternetGateway", "AWS::EC2::VPCEndpoint", "AWS::EC2::VPCEndpointService", "AWS::EC2::FlowLog", "AWS::EC2::VPCPeeringConnection", "AWS::Elasticsearch::Domain", "AWS::IAM::Group", "AWS::IAM::Policy", "AWS::IAM::Role", "AWS::IAM::User", "AWS::ElasticLoadBalancingV2::LoadBalancer", "AWS::ACM::Certificate", "AWS::RDS::DBInstance", "AWS::RDS::DBSubnetGroup", "AWS::RDS::DBSecurityGroup", "AWS::RDS::DBSnapshot", "AWS::RDS::DBCluster", "AWS::RDS::DBClusterSnapshot", "AWS::RDS::EventSubscription", "AWS::S3::Bucket", "AWS::S3::AccountPublicAccessBlock", "AWS::Redshift::Cluster", "AWS::Redshift::ClusterSnapshot", "AWS::Redshift::ClusterParameterGroup", "AWS::Redshift::ClusterSecurityGroup", "AWS::Redshift::ClusterSubnetGroup", "AWS::Redshift::EventSubscription", "AWS::SSM::ManagedInstanceInventory", "AWS::CloudWatch::Alarm", "AWS::CloudFormation::Stack", "AWS::ElasticLoadBalancing::LoadBalancer", "AWS::AutoScaling::AutoScalingGroup", "AWS::AutoScaling::LaunchConfiguration", "AWS::AutoScaling::ScalingPolicy", "AWS::AutoScaling::ScheduledAction", "AWS::DynamoDB::Table", "AWS::CodeBuild::Project", "AWS::WAF::RateBasedRule", "AWS::WAF::Rule", "AWS::WAF::RuleGroup", "AWS::WAF::WebACL", "AWS::WAFRegional::RateBasedRule", "AWS::WAFRegional::Rule", "AWS::WAFRegional::RuleGroup", "AWS::WAFRegional::WebACL", "AWS::CloudFront::Distribution", "AWS::CloudFront::StreamingDistribution", "AWS::Lambda::Function", "AWS::NetworkFirewall::Firewall", "AWS::NetworkFirewall::FirewallPolicy", "AWS::NetworkFirewall::RuleGroup", "AWS::ElasticBeanstalk::Application", "AWS::ElasticBeanstalk::ApplicationVersion", "AWS::ElasticBeanstalk::Environment", "AWS::WAFv2::WebACL", "AWS::WAFv2::RuleGroup", "AWS::WAFv2::IPSet", "AWS::WAFv2::RegexPatternSet", "AWS::WAFv2::ManagedRuleSet", "AWS::XRay::EncryptionConfig", "AWS::SSM::AssociationCompliance", "AWS::SSM::PatchCompliance", "AWS::Shield::Protection", "AWS::ShieldRegional::Protection", "AWS::Config::ConformancePackCompliance", "AWS::Config::ResourceCompliance", "AWS::ApiGateway::Stage", "AWS::ApiGateway::RestApi", "AWS::ApiGatewayV2::Stage", "AWS::ApiGatewayV2::Api", "AWS::CodePipeline::Pipeline", "AWS::ServiceCatalog::CloudFormationProvisionedProduct", "AWS::ServiceCatalog::CloudFormationProduct", "AWS::ServiceCatalog::Portfolio", "AWS::SQS::Queue", "AWS::KMS::Key", "AWS::QLDB::Ledger", "AWS::SecretsManager::Secret", "AWS::SNS::Topic", "AWS::SSM::FileData", "AWS::Backup::BackupPlan", "AWS::Backup::BackupSelection", "AWS::Backup::BackupVault", "AWS::Backup::RecoveryPoint", "AWS::ECR::Repository", "AWS::ECS::Cluster", "AWS::ECS::Service", "AWS::ECS::TaskDefinition", "AWS::EFS::AccessPoint", "AWS::EFS::FileSystem", "AWS::EKS::Cluster", "AWS::OpenSearch::Domain", "AWS::EC2::TransitGateway", "AWS::Kinesis::Stream", "AWS::Kinesis::StreamConsumer", "AWS::CodeDeploy::Application", "AWS::CodeDeploy::DeploymentConfig", "AWS::CodeDeploy::DeploymentGroup", "AWS::EC2::LaunchTemplate", "AWS::ECR::PublicRepository", "AWS::GuardDuty::Detector", "AWS::EMR::SecurityConfiguration", "AWS::SageMaker::CodeRepository", "AWS::Route53Resolver::ResolverEndpoint", "AWS::Route53Resolver::ResolverRule", "AWS::Route53Resolver::ResolverRuleAssociation", "AWS::DMS::ReplicationSubnetGroup", "AWS::DMS::EventSubscription", "AWS::MSK::Cluster", "AWS::StepFunctions::Activity", "AWS::WorkSpaces::Workspace", "AWS::WorkSpaces::ConnectionAlias", "AWS::SageMaker::Model", "AWS::ElasticLoadBalancingV2::Listener", "AWS::StepFunctions::StateMachine", "AWS::Batch::JobQueue", "AWS::Batch::ComputeEnvironment", "AWS::AccessAnalyzer::Analyzer", "AWS::Athena::WorkGroup", "AWS::Athena::DataCatalog", "AWS::Detective::Graph", "AWS::GlobalAccelerator::Accelerator", "AWS::GlobalAccelerator::EndpointGroup", "AWS::GlobalAccelerator::Listener", "AWS::EC2::TransitGatewayAttachment", "AWS::EC2::TransitGatewayRouteTable", "AWS::DMS::Certificate", "AWS::AppConfig::Application", "AWS::AppSync::GraphQLApi", "AWS::DataSync::LocationSMB", "AWS::DataSync::LocationFSxLustre", "AWS::DataSync::LocationS3", "AWS::DataSync::LocationEFS", "AWS::DataSync::Task", "AWS::DataSync::LocationNFS", "AWS::EC2::NetworkInsightsAccessScopeAnalysis", "AWS::EKS::FargateProfile", "AWS::Glue::Job", "AWS::GuardDuty::ThreatIntelSet", "AWS::GuardDuty::IPSet", "AWS::SageMaker::Workteam", "AWS::SageMaker::NotebookInstanceLifecycleConfig", "AWS::ServiceDiscovery::Service", "AWS::ServiceDiscovery::PublicDnsNamespace", "AWS::SES::ContactList", "AWS::SES::ConfigurationSet", "AWS::Route53::HostedZone", "AWS::IoTEvents::Input", "AWS::IoTEvents::DetectorModel", "AWS::IoTEvents::AlarmModel", "AWS::ServiceDiscovery::HttpNamespace", "AWS::Events::EventBus", "AWS::ImageBuilder::ContainerRecipe", "AWS::ImageBuilder::DistributionConfiguration", "AWS::ImageBuilder::InfrastructureConfiguration", "AWS::DataSync::LocationObjectStorage", "AWS::DataSync::LocationHDFS", "AWS::Glue::Classifier", "AWS::Route53RecoveryReadiness::Cell", "AWS::Route53RecoveryReadiness::ReadinessCheck", "AWS::ECR::RegistryPolicy", "AWS::Backup::ReportPlan", "AWS::Lightsail::Certificate", "AWS::RUM::AppMonitor", "AWS::Events::Endpoint", "AWS::SES::ReceiptRuleSet", "AWS::Events::Archive", "AWS::Events::ApiDestination", "AWS::Lightsail::Disk", "AWS::FIS::ExperimentTemplate", "AWS::DataSync::LocationFSxWindows", "AWS::SES::ReceiptFilter", "AWS::GuardDuty::Filter", "AWS::SES::Template", "AWS::AmazonMQ::Broker", "AWS::AppConfig::Environment", "AWS::AppConfig::ConfigurationProfile", "AWS::Cloud9::EnvironmentEC2", "AWS::EventSchemas::Registry", "AWS::EventSchemas::RegistryPolicy", "AWS::EventSchemas::Discoverer", "AWS::FraudDetector::Label", "AWS::FraudDetector::EntityType", "AWS::FraudDetector::Variable", "AWS::FraudDetector::Outcome", "AWS::IoT::Authorizer", "AWS::IoT::SecurityProfile", "AWS::IoT::RoleAlias", "AWS::IoT::Dimension", "AWS::IoTAnalytics::Datastore", "AWS::Lightsail::Bucket", "AWS::Lightsail::StaticIp", "AWS::MediaPackage::PackagingGroup", "AWS::Route53RecoveryReadiness::RecoveryGroup", "AWS::ResilienceHub::ResiliencyPolicy", "AWS::Transfer::Workflow", "AWS::EKS::IdentityProviderConfig", "AWS::EKS::Addon", "AWS::Glue::MLTransform", "AWS::IoT::Policy", "AWS::IoT::MitigationAction", "AWS::IoTTwinMaker::Workspace", "AWS::IoTTwinMaker::Entity", "AWS::IoTAnalytics::Dataset", "AWS::IoTAnalytics::Pipeline", "AWS::IoTAnalytics::Channel", "AWS::IoTSiteWise::Dashboard", "AWS::IoTSiteWise::Project", "AWS::IoTSiteWise::Portal", "AWS::IoTSiteWise::AssetModel", "AWS::IVS::Channel", "AWS::IVS::RecordingConfiguration", "AWS::IVS::PlaybackKeyPair", "AWS::KinesisAnalyticsV2::Application", "AWS::RDS::GlobalCluster", "AWS::S3::MultiRegionAccessPoint", "AWS::DeviceFarm::TestGridProject", "AWS::Budgets::BudgetsAction", "AWS::Lex::Bot", "AWS::CodeGuruReviewer::RepositoryAssociation", "AWS::IoT::CustomMetric", "AWS::Route53Resolver::FirewallDomainList", "AWS::RoboMaker::RobotApplicationVersion", "AWS::EC2::TrafficMirrorSession", "AWS::IoTSiteWise::Gateway", "AWS::Lex::BotAlias", "AWS::LookoutMetrics::Alert", "AWS::IoT::AccountAuditConfiguration", "AWS::EC2::TrafficMirrorTarget", "AWS::S3::StorageLens", "AWS::IoT::ScheduledAudit", "AWS::Events::Connection", "AWS::EventSchemas::Schema", "AWS::MediaPackage::PackagingConfiguration", "AWS::KinesisVideo::SignalingChannel", "AWS::AppStream::DirectoryConfig", "AWS::LookoutVision::Project", "AWS::Route53RecoveryControl::Cluster", "AWS::Route53RecoveryControl::SafetyRule", "AWS::Route53RecoveryControl::ControlPanel", "AWS::Route53RecoveryControl::RoutingControl", "AWS::Route53RecoveryReadiness::ResourceSet", "AWS::RoboMaker::SimulationApplication", "AWS::RoboMaker::RobotApplication", "AWS::HealthLake::FHIRDatastore", "AWS::Pinpoint::Segment", "AWS::Pinpoint::ApplicationSettings", "AWS::Events::Rule", "AWS::EC2::DHCPOptions", "AWS::EC2::NetworkInsightsPath", "AWS::EC2::TrafficMirrorFilter", "AWS::EC2::IPAM", "AWS::IoTTwinMaker::Scene", "AWS::NetworkManager::TransitGatewayRegistration", "AWS::CustomerProfiles::Domain", "AWS::AutoScaling::WarmPool", "AWS::Connect::PhoneNumber", "AWS::AppConfig::DeploymentStrategy", "AWS::AppFlow::Flow", "AWS::AuditManager::Assessment", "AWS::CloudWatch::MetricStream", "AWS::DeviceFarm::InstanceProfile", "AWS::DeviceFarm::Project", "AWS::EC2::EC2Fleet", "AWS::EC2::SubnetRouteTableAssociation", "AWS::ECR::PullThroughCacheRule", "AWS::GroundStation::Config", "AWS::ImageBuilder::ImagePipeline", "AWS::IoT::FleetMetric", "AWS::IoTWireless::ServiceProfile", "AWS::NetworkManager::Device", "AWS::NetworkManager::GlobalNetwork", "AWS::NetworkManager::Link", "AWS::NetworkManager::Site", "AWS::Panorama::Package", "AWS::Pinpoint::App", "AWS::Redshift::ScheduledAction", "AWS::Route53Resolver::FirewallRuleGroupAssociation", "AWS::SageMaker::AppImageConfig", "AWS::SageMaker::Image", "AWS::ECS::TaskSet", "AWS::Cassandra::Keyspace", "AWS::Signer::SigningProfile", "AWS::Amplify::App", "AWS::AppMesh::VirtualNode", "AWS::AppMesh::VirtualService", "AWS::AppRunner::VpcConnector", "AWS::AppStream::Application", "AWS::CodeArtifact::Repository", "AWS::EC2::PrefixList", "AWS::EC2::SpotFleet", "AWS::Evidently::Project", "AWS::Forecast::Dataset", "AWS::IAM::SAMLProvider", "AWS::IAM::ServerCertificate", "AWS::Pinpoint::Campaign", "AWS::Pinpoint::InAppTemplate", "AWS::SageMaker::Domain", "AWS::Transfer::Agreement", "AWS::Transfer::Connector", "AWS::KinesisFirehose::DeliveryStream", "AWS::Amplify::Branch", "AWS::AppIntegrations::EventIntegration", "AWS::AppMesh::Route", "AWS::Athena::PreparedStatement", "AWS::EC2::IPAMScope", "AWS::Evidently::Launch", "AWS::Forecast::DatasetGroup", "AWS::GreengrassV2::ComponentVersion", "AWS::GroundStation::MissionProfile", "AWS::MediaConnect::FlowEntitlement", "AWS::MediaConnect::FlowVpcInterface", "AWS::MediaTailor::PlaybackConfiguration", "AWS::MSK::Configuration", "AWS::Personalize::Dataset", "AWS::Personalize::Schema", "AWS::Personalize::Solution", "AWS::Pinpoint::EmailTemplate", "AWS::Pinpoint::EventStream", "AWS::ResilienceHub::App", "AWS::ACMPCA::CertificateAuthority", "AWS::AppConfig::HostedConfigurationVersion", "AWS::AppMesh::VirtualGateway", "AWS::AppMesh::VirtualRouter", "AWS::AppRunner::Service", "AWS::CustomerProfiles::ObjectType", "AWS::DMS::Endpoint", "AWS::EC2::CapacityReservation", "AWS::EC2::ClientVpnEndpoint", "AWS::Kendra::Index", "AWS::KinesisVideo::Stream", "AWS::Logs::Destination", "AWS::Pinpoint::EmailChannel", "AWS::S3::AccessPoint", "AWS::NetworkManager::CustomerGatewayAssociation", "AWS::NetworkManager::LinkAssociation", "AWS::IoTWireless::MulticastGroup", "AWS::Personalize::DatasetGroup", "AWS::IoTTwinMaker::ComponentType", "AWS::CodeBuild::ReportGroup", "AWS::SageMaker::FeatureGroup", "AWS::MSK::BatchScramSecret", "AWS::AppStream::Stack", "AWS::IoT::JobTemplate", "AWS::IoTWireless::FuotaTask", "AWS::IoT::ProvisioningTemplate", "AWS::InspectorV2::Filter", "AWS::Route53Resolver::ResolverQueryLoggingConfigAssociation", "AWS::ServiceDiscovery::Instance", "AWS::Transfer::Certificate", "AWS::MediaConnect::FlowSource", "AWS::APS::RuleGroupsNamespace", "AWS::CodeGuruProfiler::ProfilingGroup", "AWS::Route53Resolver::ResolverQueryLoggingConfig", "AWS::Batch::SchedulingPolicy", "AWS::ACMPCA::CertificateAuthorityActivation", "AWS::AppMesh::GatewayRoute", "AWS::AppMesh::Mesh", "AWS::Connect::Instance", "AWS::Connect::QuickConnect", "AWS::EC2::CarrierGateway", "AWS::EC2::IPAMPool", "AWS::EC2::TransitGatewayConnect", "AWS::EC2::TransitGatewayMulticastDomain", "AWS::ECS::CapacityProvider", "AWS::IAM::InstanceProfile", "AWS::IoT::CACertificate", "AWS::IoTTwinMaker::SyncJob", "AWS::KafkaConnect::Connector", "AWS::Lambda::CodeSigningConfig", "AWS::NetworkManager::ConnectPeer", "AWS::ResourceExplorer2::Index", "AWS::AppStream::Fleet", "AWS::Cognito::UserPool", "AWS::Cognito::UserPoolClient", "AWS::Cognito::UserPoolGroup", "AWS::EC2::NetworkInsightsAccessScope", "AWS::EC2::NetworkInsightsAnalysis", "AWS::Grafana::Workspace", "AWS::GroundStation::DataflowEndpointGroup", "AWS::ImageBuilder::ImageRecipe", "AWS::KMS::Alias", "AWS::M2::Environment", "AWS::QuickSight::DataSource", "AWS::QuickSight::Template", "AWS::QuickSight::Theme", "AWS::RDS::OptionGroup", "AWS::Redshift::EndpointAccess", "AWS::Route53Resolver::FirewallRuleGroup", "AWS::SSM::Document", "AWS::AppConfig::ExtensionAssociation", "AWS::AppIntegrations::Application", "AWS::AppSync::ApiCache", "AWS::Bedrock::Guardrail", "AWS::Bedrock::KnowledgeBase", "AWS::Cognito::IdentityPool", "AWS::Connect::Rule", "AWS::Connect::User", "AWS::EC2::ClientVpnTargetNetworkAssociation", "AWS::EC2::EIPAssociation", "AWS::EC2::IPAMResourceDiscovery", "AWS::EC2::IPAMResourceDiscoveryAssociation", "AWS::EC2::InstanceConnectEndpoint", "AWS::EC2::SnapshotBlockPublicAccess", "AWS::EC2::VPCBlockPublicAccessExclusion", "AWS::EC2::VPCBlockPublicAccessOptions", "AWS::EC2::VPCEndpointConnectionNotification", "AWS::EC2::VPNConnectionRoute", "AWS::Evidently::Segment", "AWS::IAM::OIDCProvider", "AWS::InspectorV2::Activation", "AWS::MSK::ClusterPolicy", "AWS::MSK::VpcConnection", "AWS::MediaConnect::Gateway", "AWS::MemoryDB::SubnetGroup", "AWS::OpenSearchServerless::Collection", "AWS::OpenSearchServerless::VpcEndpoint", "AWS::Redshift::EndpointAuthorization", "AWS::Route53Profiles::Profile", "AWS::S3::StorageLensGroup", "AWS::S3Express::BucketPolicy", "AWS::S3Express::DirectoryBucket", "AWS::SageMaker::InferenceExperiment", "AWS::SecurityHub::Standard", "AWS::Transfer::Profile", "AWS::CloudFormation::StackSet", "AWS::MediaPackageV2::Channel", "AWS::S3::AccessGrantsLocation", "AWS::S3::AccessGrant", "AWS::S3::AccessGrantsInstance", "AWS::EMRServerless::Application", "AWS::Config::AggregationAuthorization", "AWS::Bedrock::ApplicationInferenceProfile", "AWS::ApiGatewayV2::Integration", "AWS::SageMaker::MlflowTrackingServer", "AWS::SageMaker::ModelBiasJobDefinition", "AWS::SecretsManager::RotationSchedule", "AWS::Deadline::QueueFleetAssociation", "AWS::ECR::RepositoryCreationTemplate", "AWS::CloudFormation::LambdaHook", "AWS::EC2::SubnetNetworkAclAssociation", "AWS::ApiGateway::UsagePlan", "AWS::AppConfig::Extension", "AWS::Deadline::Fleet", "AWS::EMR::Studio", "AWS::S3Tables::TableBucket", "AWS::CloudFront::RealtimeLogConfig", "AWS::BackupGateway::Hypervisor", "AWS::BCMDataExports::Export", "AWS::CloudFormation::GuardHook", "AWS::CloudFront::PublicKey", "AWS::CloudTrail::EventDataStore", "AWS::EntityResolution::IdMappingWorkflow", "AWS::EntityResolution::SchemaMapping", "AWS::IoT::DomainConfiguration", "AWS::PCAConnectorAD::DirectoryRegistration", "AWS::RDS::Integration", "AWS::Config::ConformancePack", "AWS::RolesAnywhere::Profile", "AWS::CodeArtifact::Domain", "AWS::Backup::RestoreTestingPlan", "AWS::Config::StoredQuery", "AWS::SageMaker::DataQualityJobDefinition", "AWS::SageMaker::ModelExplainabilityJobDefinition", "AWS::SageMaker::ModelQualityJobDefinition", "AWS::SageMaker::StudioLifecycleConfig", "AWS::SES::DedicatedIpPool", "AWS::SES::MailManagerTrafficPolicy", "AWS::SSM::ResourceDataSync", "AWS::BedrockAgentCore::Runtime", "AWS::BedrockAgentCore::BrowserCustom", "AWS::ElasticLoadBalancingV2::TargetGroup", "AWS::EMRContainers::VirtualCluster", "AWS::EntityResolution::MatchingWorkflow", "AWS::IoTCoreDeviceAdvisor::SuiteDefinition", "AWS::EC2::SecurityGroupVpcAssociation", "AWS::EC2::VerifiedAccessInstance", "AWS::KafkaConnect::CustomPlugin", "AWS::NetworkManager::TransitGatewayPeering", "AWS::OpenSearchServerless::SecurityConfig", "AWS::Redshift::Integration", "AWS::RolesAnywhere::TrustAnchor", "AWS::Route53Profiles::ProfileAssociation", "AWS::SSMIncidents::ResponsePlan", "AWS::Transfer::Server", "AWS::Glue::Database", "AWS::Organizations::OrganizationalUnit", "AWS::EC2::IPAMPoolCidr", "AWS::EC2::VPCGatewayAttachment", "AWS::Bedrock::Prompt", "AWS::Comprehend::Flywheel", "AWS::DataSync::Agent", "AWS::MediaTailor::LiveSource", "AWS::MSK::ServerlessCluster", "AWS::IoTSiteWise::Asset", "AWS::B2BI::Capability", "AWS::CloudFront::KeyValueStore", "AWS::Deadline::Monitor", "AWS::GuardDuty::MalwareProtectionPlan", "AWS::Location::APIKey", "AWS::MediaPackageV2::OriginEndpoint", "AWS::PCAConnectorAD::Connector", "AWS::S3Tables::TableBucketPolicy", "AWS::SecretsManager::ResourcePolicy", "AWS::SSMContacts::Contact", "AWS::IoT::ThingGroup", "AWS::ImageBuilder::LifecyclePolicy", "AWS::GameLift::Build", "AWS::ECR::ReplicationConfiguration", "AWS::EC2::SubnetCidrBlock", "AWS::Connect::SecurityProfile", "AWS::CleanRoomsML::TrainingDataset", "AWS::AppStream::AppBlockBuilder", "AWS::Route53::DNSSEC", "AWS::SageMaker::UserProfile", "AWS::ApiGateway::Method"}

var valuesResourceValueType = []string{"RESOURCE_ID"}

var valuesRuleEvaluationVisibility = []string{"EXTERNAL", "INTERNAL"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *BatchGetResourceConfigRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *BatchGetResourceConfigRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteConfigRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteConfigRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteConfigurationRecorderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteConfigurationRecorderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteDeliveryChannelRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteDeliveryChannelRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRemediationConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRemediationConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeComplianceByConfigRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeComplianceByConfigRuleRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeComplianceByResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeComplianceByResourceRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeConfigRuleEvaluationStatusRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeConfigRuleEvaluationStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeConfigRulesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeConfigRulesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeConfigurationRecorderStatusRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeConfigurationRecorderStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeConfigurationRecordersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeConfigurationRecordersRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeDeliveryChannelStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeDeliveryChannelStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeDeliveryChannelsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeDeliveryChannelsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRemediationConfigurationsRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRemediationConfigurationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRemediationExecutionStatusRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRemediationExecutionStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetComplianceDetailsByConfigRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetComplianceDetailsByConfigRuleRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetComplianceDetailsByResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetComplianceDetailsByResourceRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDiscoveredResourceCountsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDiscoveredResourceCountsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetResourceConfigHistoryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetResourceConfigHistoryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListDiscoveredResourcesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListDiscoveredResourcesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutConfigRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutConfigRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutConfigRuleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutConfigurationRecorderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutConfigurationRecorderRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutConfigurationRecorderRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutDeliveryChannelRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutDeliveryChannelRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutRemediationConfigurationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutRemediationConfigurationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartConfigRulesEvaluationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartConfigRulesEvaluationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartConfigurationRecorderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartConfigurationRecorderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartRemediationExecutionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartRemediationExecutionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StopConfigurationRecorderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StopConfigurationRecorderRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }
