// Code generated from gen/models and gen/members/config.txt; DO NOT EDIT.

package config

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *BaseConfigurationItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.ConfigurationItemCaptureTime != nil {
			w.Name("configurationItemCaptureTime")
			w.Time(*v.ConfigurationItemCaptureTime)
		}
		if v.ConfigurationItemStatus != nil {
			w.Name("configurationItemStatus")
			w.String(*v.ConfigurationItemStatus)
		}
		if v.ConfigurationStateId != nil {
			w.Name("configurationStateId")
			w.String(*v.ConfigurationStateId)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.ResourceName != nil {
			w.Name("resourceName")
			w.String(*v.ResourceName)
		}
		if v.AwsRegion != nil {
			w.Name("awsRegion")
			w.String(*v.AwsRegion)
		}
		if v.AvailabilityZone != nil {
			w.Name("availabilityZone")
			w.String(*v.AvailabilityZone)
		}
		if v.ResourceCreationTime != nil {
			w.Name("resourceCreationTime")
			w.Time(*v.ResourceCreationTime)
		}
		if v.Configuration != nil {
			w.Name("configuration")
			w.String(*v.Configuration)
		}
		if v.SupplementaryConfiguration != nil {
			w.Name("supplementaryConfiguration")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.SupplementaryConfiguration)) {
				e := v.SupplementaryConfiguration[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.RecordingFrequency != nil {
			w.Name("recordingFrequency")
			w.String(*v.RecordingFrequency)
		}
		if v.ConfigurationItemDeliveryTime != nil {
			w.Name("configurationItemDeliveryTime")
			w.Time(*v.ConfigurationItemDeliveryTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BatchGetResourceConfigResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BaseConfigurationItems != nil {
			w.Name("baseConfigurationItems")
			w.List()
			for _, e := range v.BaseConfigurationItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.UnprocessedResourceKeys != nil {
			w.Name("unprocessedResourceKeys")
			w.List()
			for _, e := range v.UnprocessedResourceKeys {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Compliance) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceType != nil {
			w.Name("ComplianceType")
			w.String(*v.ComplianceType)
		}
		if v.ComplianceContributorCount != nil {
			w.Name("ComplianceContributorCount")
			v.ComplianceContributorCount.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComplianceByConfigRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRuleName != nil {
			w.Name("ConfigRuleName")
			w.String(*v.ConfigRuleName)
		}
		if v.Compliance != nil {
			w.Name("Compliance")
			v.Compliance.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComplianceByResource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("ResourceId")
			w.String(*v.ResourceId)
		}
		if v.Compliance != nil {
			w.Name("Compliance")
			v.Compliance.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ComplianceContributorCount) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CappedCount != nil {
			w.Name("CappedCount")
			w.Int(*v.CappedCount)
		}
		if v.CapExceeded != nil {
			w.Name("CapExceeded")
			w.Bool(*v.CapExceeded)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigExportDeliveryInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LastStatus != nil {
			w.Name("lastStatus")
			w.String(*v.LastStatus)
		}
		if v.LastErrorCode != nil {
			w.Name("lastErrorCode")
			w.String(*v.LastErrorCode)
		}
		if v.LastErrorMessage != nil {
			w.Name("lastErrorMessage")
			w.String(*v.LastErrorMessage)
		}
		if v.LastAttemptTime != nil {
			w.Name("lastAttemptTime")
			w.Time(*v.LastAttemptTime)
		}
		if v.LastSuccessfulTime != nil {
			w.Name("lastSuccessfulTime")
			w.Time(*v.LastSuccessfulTime)
		}
		if v.NextDeliveryTime != nil {
			w.Name("nextDeliveryTime")
			w.Time(*v.NextDeliveryTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRuleName != nil {
			w.Name("ConfigRuleName")
			w.String(*v.ConfigRuleName)
		}
		if v.ConfigRuleArn != nil {
			w.Name("ConfigRuleArn")
			w.String(*v.ConfigRuleArn)
		}
		if v.ConfigRuleId != nil {
			w.Name("ConfigRuleId")
			w.String(*v.ConfigRuleId)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Scope != nil {
			w.Name("Scope")
			v.Scope.AppendDocument(w)
		}
		if v.Source != nil {
			w.Name("Source")
			v.Source.AppendDocument(w)
		}
		if v.InputParameters != nil {
			w.Name("InputParameters")
			w.String(*v.InputParameters)
		}
		if v.MaximumExecutionFrequency != nil {
			w.Name("MaximumExecutionFrequency")
			w.String(*v.MaximumExecutionFrequency)
		}
		if v.ConfigRuleState != nil {
			w.Name("ConfigRuleState")
			w.String(*v.ConfigRuleState)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			w.String(*v.CreatedBy)
		}
		if v.EvaluationModes != nil {
			w.Name("EvaluationModes")
			w.List()
			for _, e := range v.EvaluationModes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.RuleEvaluationVisibility != nil {
			w.Name("RuleEvaluationVisibility")
			w.String(*v.RuleEvaluationVisibility)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigRuleEvaluationStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRuleName != nil {
			w.Name("ConfigRuleName")
			w.String(*v.ConfigRuleName)
		}
		if v.ConfigRuleArn != nil {
			w.Name("ConfigRuleArn")
			w.String(*v.ConfigRuleArn)
		}
		if v.ConfigRuleId != nil {
			w.Name("ConfigRuleId")
			w.String(*v.ConfigRuleId)
		}
		if v.LastSuccessfulInvocationTime != nil {
			w.Name("LastSuccessfulInvocationTime")
			w.Time(*v.LastSuccessfulInvocationTime)
		}
		if v.LastFailedInvocationTime != nil {
			w.Name("LastFailedInvocationTime")
			w.Time(*v.LastFailedInvocationTime)
		}
		if v.LastSuccessfulEvaluationTime != nil {
			w.Name("LastSuccessfulEvaluationTime")
			w.Time(*v.LastSuccessfulEvaluationTime)
		}
		if v.LastFailedEvaluationTime != nil {
			w.Name("LastFailedEvaluationTime")
			w.Time(*v.LastFailedEvaluationTime)
		}
		if v.FirstActivatedTime != nil {
			w.Name("FirstActivatedTime")
			w.Time(*v.FirstActivatedTime)
		}
		if v.LastDeactivatedTime != nil {
			w.Name("LastDeactivatedTime")
			w.Time(*v.LastDeactivatedTime)
		}
		if v.LastErrorCode != nil {
			w.Name("LastErrorCode")
			w.String(*v.LastErrorCode)
		}
		if v.LastErrorMessage != nil {
			w.Name("LastErrorMessage")
			w.String(*v.LastErrorMessage)
		}
		if v.FirstEvaluationStarted != nil {
			w.Name("FirstEvaluationStarted")
			w.Bool(*v.FirstEvaluationStarted)
		}
		if v.LastDebugLogDeliveryStatus != nil {
			w.Name("LastDebugLogDeliveryStatus")
			w.String(*v.LastDebugLogDeliveryStatus)
		}
		if v.LastDebugLogDeliveryStatusReason != nil {
			w.Name("LastDebugLogDeliveryStatusReason")
			w.String(*v.LastDebugLogDeliveryStatusReason)
		}
		if v.LastDebugLogDeliveryTime != nil {
			w.Name("LastDebugLogDeliveryTime")
			w.Time(*v.LastDebugLogDeliveryTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigSnapshotDeliveryProperties) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DeliveryFrequency != nil {
			w.Name("deliveryFrequency")
			w.String(*v.DeliveryFrequency)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigStreamDeliveryInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LastStatus != nil {
			w.Name("lastStatus")
			w.String(*v.LastStatus)
		}
		if v.LastErrorCode != nil {
			w.Name("lastErrorCode")
			w.String(*v.LastErrorCode)
		}
		if v.LastErrorMessage != nil {
			w.Name("lastErrorMessage")
			w.String(*v.LastErrorMessage)
		}
		if v.LastStatusChangeTime != nil {
			w.Name("lastStatusChangeTime")
			w.Time(*v.LastStatusChangeTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigurationItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Version != nil {
			w.Name("version")
			w.String(*v.Version)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.ConfigurationItemCaptureTime != nil {
			w.Name("configurationItemCaptureTime")
			w.Time(*v.ConfigurationItemCaptureTime)
		}
		if v.ConfigurationItemStatus != nil {
			w.Name("configurationItemStatus")
			w.String(*v.ConfigurationItemStatus)
		}
		if v.ConfigurationStateId != nil {
			w.Name("configurationStateId")
			w.String(*v.ConfigurationStateId)
		}
		if v.ConfigurationItemMD5Hash != nil {
			w.Name("configurationItemMD5Hash")
			w.String(*v.ConfigurationItemMD5Hash)
		}
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.ResourceName != nil {
			w.Name("resourceName")
			w.String(*v.ResourceName)
		}
		if v.AwsRegion != nil {
			w.Name("awsRegion")
			w.String(*v.AwsRegion)
		}
		if v.AvailabilityZone != nil {
			w.Name("availabilityZone")
			w.String(*v.AvailabilityZone)
		}
		if v.ResourceCreationTime != nil {
			w.Name("resourceCreationTime")
			w.Time(*v.ResourceCreationTime)
		}
		if v.Tags != nil {
			w.Name("tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.RelatedEvents != nil {
			w.Name("relatedEvents")
			w.List()
			for _, e := range v.RelatedEvents {
				w.String(e)
			}
			w.EndList()
		}
		if v.Relationships != nil {
			w.Name("relationships")
			w.List()
			for _, e := range v.Relationships {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Configuration != nil {
			w.Name("configuration")
			w.String(*v.Configuration)
		}
		if v.SupplementaryConfiguration != nil {
			w.Name("supplementaryConfiguration")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.SupplementaryConfiguration)) {
				e := v.SupplementaryConfiguration[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.RecordingFrequency != nil {
			w.Name("recordingFrequency")
			w.String(*v.RecordingFrequency)
		}
		if v.ConfigurationItemDeliveryTime != nil {
			w.Name("configurationItemDeliveryTime")
			w.Time(*v.ConfigurationItemDeliveryTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigurationRecorder) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.RoleARN != nil {
			w.Name("roleARN")
			w.String(*v.RoleARN)
		}
		if v.RecordingGroup != nil {
			w.Name("recordingGroup")
			v.RecordingGroup.AppendDocument(w)
		}
		if v.RecordingMode != nil {
			w.Name("recordingMode")
			v.RecordingMode.AppendDocument(w)
		}
		if v.RecordingScope != nil {
			w.Name("recordingScope")
			w.String(*v.RecordingScope)
		}
		if v.ServicePrincipal != nil {
			w.Name("servicePrincipal")
			w.String(*v.ServicePrincipal)
		}
		if v.ConnectorArn != nil {
			w.Name("connectorArn")
			w.String(*v.ConnectorArn)
		}
		if v.ScopeConfiguration != nil {
			w.Name("scopeConfiguration")
			v.ScopeConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConfigurationRecorderStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.LastStartTime != nil {
			w.Name("lastStartTime")
			w.Time(*v.LastStartTime)
		}
		if v.LastStopTime != nil {
			w.Name("lastStopTime")
			w.Time(*v.LastStopTime)
		}
		if v.Recording != nil {
			w.Name("recording")
			w.Bool(*v.Recording)
		}
		if v.LastStatus != nil {
			w.Name("lastStatus")
			w.String(*v.LastStatus)
		}
		if v.LastErrorCode != nil {
			w.Name("lastErrorCode")
			w.String(*v.LastErrorCode)
		}
		if v.LastErrorMessage != nil {
			w.Name("lastErrorMessage")
			w.String(*v.LastErrorMessage)
		}
		if v.LastStatusChangeTime != nil {
			w.Name("lastStatusChangeTime")
			w.Time(*v.LastStatusChangeTime)
		}
		if v.ServicePrincipal != nil {
			w.Name("servicePrincipal")
			w.String(*v.ServicePrincipal)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CustomPolicyDetails) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyRuntime != nil {
			w.Name("PolicyRuntime")
			w.String(*v.PolicyRuntime)
		}
		if v.PolicyText != nil {
			w.Name("PolicyText")
			w.String(*v.PolicyText)
		}
		if v.EnableDebugLogDelivery != nil {
			w.Name("EnableDebugLogDelivery")
			w.Bool(*v.EnableDebugLogDelivery)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteRemediationConfigurationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeliveryChannel) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.S3BucketName != nil {
			w.Name("s3BucketName")
			w.String(*v.S3BucketName)
		}
		if v.S3KeyPrefix != nil {
			w.Name("s3KeyPrefix")
			w.String(*v.S3KeyPrefix)
		}
		if v.S3KmsKeyArn != nil {
			w.Name("s3KmsKeyArn")
			w.String(*v.S3KmsKeyArn)
		}
		if v.SnsTopicARN != nil {
			w.Name("snsTopicARN")
			w.String(*v.SnsTopicARN)
		}
		if v.ConfigSnapshotDeliveryProperties != nil {
			w.Name("configSnapshotDeliveryProperties")
			v.ConfigSnapshotDeliveryProperties.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeliveryChannelStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("name")
			w.String(*v.Name)
		}
		if v.ConfigSnapshotDeliveryInfo != nil {
			w.Name("configSnapshotDeliveryInfo")
			v.ConfigSnapshotDeliveryInfo.AppendDocument(w)
		}
		if v.ConfigHistoryDeliveryInfo != nil {
			w.Name("configHistoryDeliveryInfo")
			v.ConfigHistoryDeliveryInfo.AppendDocument(w)
		}
		if v.ConfigStreamDeliveryInfo != nil {
			w.Name("configStreamDeliveryInfo")
			v.ConfigStreamDeliveryInfo.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeComplianceByConfigRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceByConfigRules != nil {
			w.Name("ComplianceByConfigRules")
			w.List()
			for _, e := range v.ComplianceByConfigRules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeComplianceByResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceByResources != nil {
			w.Name("ComplianceByResources")
			w.List()
			for _, e := range v.ComplianceByResources {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeConfigRuleEvaluationStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRulesEvaluationStatus != nil {
			w.Name("ConfigRulesEvaluationStatus")
			w.List()
			for _, e := range v.ConfigRulesEvaluationStatus {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeConfigRulesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRules != nil {
			w.Name("ConfigRules")
			w.List()
			for _, e := range v.ConfigRules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeConfigurationRecorderStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigurationRecordersStatus != nil {
			w.Name("ConfigurationRecordersStatus")
			w.List()
			for _, e := range v.ConfigurationRecordersStatus {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeConfigurationRecordersResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigurationRecorders != nil {
			w.Name("ConfigurationRecorders")
			w.List()
			for _, e := range v.ConfigurationRecorders {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeDeliveryChannelStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DeliveryChannelsStatus != nil {
			w.Name("DeliveryChannelsStatus")
			w.List()
			for _, e := range v.DeliveryChannelsStatus {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeDeliveryChannelsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DeliveryChannels != nil {
			w.Name("DeliveryChannels")
			w.List()
			for _, e := range v.DeliveryChannels {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeRemediationConfigurationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RemediationConfigurations != nil {
			w.Name("RemediationConfigurations")
			w.List()
			for _, e := range v.RemediationConfigurations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeRemediationExecutionStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RemediationExecutionStatuses != nil {
			w.Name("RemediationExecutionStatuses")
			w.List()
			for _, e := range v.RemediationExecutionStatuses {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EvaluationModeConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Mode != nil {
			w.Name("Mode")
			w.String(*v.Mode)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EvaluationResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EvaluationResultIdentifier != nil {
			w.Name("EvaluationResultIdentifier")
			v.EvaluationResultIdentifier.AppendDocument(w)
		}
		if v.ComplianceType != nil {
			w.Name("ComplianceType")
			w.String(*v.ComplianceType)
		}
		if v.ResultRecordedTime != nil {
			w.Name("ResultRecordedTime")
			w.Time(*v.ResultRecordedTime)
		}
		if v.ConfigRuleInvokedTime != nil {
			w.Name("ConfigRuleInvokedTime")
			w.Time(*v.ConfigRuleInvokedTime)
		}
		if v.Annotation != nil {
			w.Name("Annotation")
			w.String(*v.Annotation)
		}
		if v.ResultToken != nil {
			w.Name("ResultToken")
			w.String(*v.ResultToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EvaluationResultIdentifier) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EvaluationResultQualifier != nil {
			w.Name("EvaluationResultQualifier")
			v.EvaluationResultQualifier.AppendDocument(w)
		}
		if v.OrderingTimestamp != nil {
			w.Name("OrderingTimestamp")
			w.Time(*v.OrderingTimestamp)
		}
		if v.ResourceEvaluationId != nil {
			w.Name("ResourceEvaluationId")
			w.String(*v.ResourceEvaluationId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EvaluationResultQualifier) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRuleName != nil {
			w.Name("ConfigRuleName")
			w.String(*v.ConfigRuleName)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("ResourceId")
			w.String(*v.ResourceId)
		}
		if v.EvaluationMode != nil {
			w.Name("EvaluationMode")
			w.String(*v.EvaluationMode)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExclusionByResourceTypes) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTypes != nil {
			w.Name("resourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExecutionControls) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SsmControls != nil {
			w.Name("SsmControls")
			v.SsmControls.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FailedRemediationBatch) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailureMessage != nil {
			w.Name("FailureMessage")
			w.String(*v.FailureMessage)
		}
		if v.FailedItems != nil {
			w.Name("FailedItems")
			w.List()
			for _, e := range v.FailedItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetComplianceDetailsByConfigRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EvaluationResults != nil {
			w.Name("EvaluationResults")
			w.List()
			for _, e := range v.EvaluationResults {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetComplianceDetailsByResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EvaluationResults != nil {
			w.Name("EvaluationResults")
			w.List()
			for _, e := range v.EvaluationResults {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetDiscoveredResourceCountsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TotalDiscoveredResources != nil {
			w.Name("totalDiscoveredResources")
			w.Int(*v.TotalDiscoveredResources)
		}
		if v.ResourceCounts != nil {
			w.Name("resourceCounts")
			w.List()
			for _, e := range v.ResourceCounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetResourceConfigHistoryResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigurationItems != nil {
			w.Name("configurationItems")
			w.List()
			for _, e := range v.ConfigurationItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListDiscoveredResourcesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceIdentifiers != nil {
			w.Name("resourceIdentifiers")
			w.List()
			for _, e := range v.ResourceIdentifiers {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutRemediationConfigurationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedBatches != nil {
			w.Name("FailedBatches")
			w.List()
			for _, e := range v.FailedBatches {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecordingGroup) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AllSupported != nil {
			w.Name("allSupported")
			w.Bool(*v.AllSupported)
		}
		if v.IncludeGlobalResourceTypes != nil {
			w.Name("includeGlobalResourceTypes")
			w.Bool(*v.IncludeGlobalResourceTypes)
		}
		if v.ResourceTypes != nil {
			w.Name("resourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.ExclusionByResourceTypes != nil {
			w.Name("exclusionByResourceTypes")
			v.ExclusionByResourceTypes.AppendDocument(w)
		}
		if v.RecordingStrategy != nil {
			w.Name("recordingStrategy")
			v.RecordingStrategy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecordingMode) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RecordingFrequency != nil {
			w.Name("recordingFrequency")
			w.String(*v.RecordingFrequency)
		}
		if v.RecordingModeOverrides != nil {
			w.Name("recordingModeOverrides")
			w.List()
			for _, e := range v.RecordingModeOverrides {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecordingModeOverride) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Description != nil {
			w.Name("description")
			w.String(*v.Description)
		}
		if v.ResourceTypes != nil {
			w.Name("resourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.RecordingFrequency != nil {
			w.Name("recordingFrequency")
			w.String(*v.RecordingFrequency)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecordingStrategy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UseOnly != nil {
			w.Name("useOnly")
			w.String(*v.UseOnly)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Relationship) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.ResourceName != nil {
			w.Name("resourceName")
			w.String(*v.ResourceName)
		}
		if v.RelationshipName != nil {
			w.Name("relationshipName")
			w.String(*v.RelationshipName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemediationConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConfigRuleName != nil {
			w.Name("ConfigRuleName")
			w.String(*v.ConfigRuleName)
		}
		if v.TargetType != nil {
			w.Name("TargetType")
			w.String(*v.TargetType)
		}
		if v.TargetId != nil {
			w.Name("TargetId")
			w.String(*v.TargetId)
		}
		if v.TargetVersion != nil {
			w.Name("TargetVersion")
			w.String(*v.TargetVersion)
		}
		if v.Parameters != nil {
			w.Name("Parameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Parameters)) {
				e := v.Parameters[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.Automatic != nil {
			w.Name("Automatic")
			w.Bool(*v.Automatic)
		}
		if v.ExecutionControls != nil {
			w.Name("ExecutionControls")
			v.ExecutionControls.AppendDocument(w)
		}
		if v.MaximumAutomaticAttempts != nil {
			w.Name("MaximumAutomaticAttempts")
			w.Int(*v.MaximumAutomaticAttempts)
		}
		if v.RetryAttemptSeconds != nil {
			w.Name("RetryAttemptSeconds")
			w.Int(*v.RetryAttemptSeconds)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.CreatedByService != nil {
			w.Name("CreatedByService")
			w.String(*v.CreatedByService)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemediationExecutionStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceKey != nil {
			w.Name("ResourceKey")
			v.ResourceKey.AppendDocument(w)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.StepDetails != nil {
			w.Name("StepDetails")
			w.List()
			for _, e := range v.StepDetails {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.InvocationTime != nil {
			w.Name("InvocationTime")
			w.Time(*v.InvocationTime)
		}
		if v.LastUpdatedTime != nil {
			w.Name("LastUpdatedTime")
			w.Time(*v.LastUpdatedTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemediationExecutionStep) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.StopTime != nil {
			w.Name("StopTime")
			w.Time(*v.StopTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemediationParameterValue) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceValue != nil {
			w.Name("ResourceValue")
			v.ResourceValue.AppendDocument(w)
		}
		if v.StaticValue != nil {
			w.Name("StaticValue")
			v.StaticValue.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceCount) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.Count != nil {
			w.Name("count")
			w.Int(*v.Count)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceIdentifier) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.ResourceName != nil {
			w.Name("resourceName")
			w.String(*v.ResourceName)
		}
		if v.ResourceDeletionTime != nil {
			w.Name("resourceDeletionTime")
			w.Time(*v.ResourceDeletionTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceKey) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("resourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceValue) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Scope) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ComplianceResourceTypes != nil {
			w.Name("ComplianceResourceTypes")
			w.List()
			for _, e := range v.ComplianceResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.TagKey != nil {
			w.Name("TagKey")
			w.String(*v.TagKey)
		}
		if v.TagValue != nil {
			w.Name("TagValue")
			w.String(*v.TagValue)
		}
		if v.ComplianceResourceId != nil {
			w.Name("ComplianceResourceId")
			w.String(*v.ComplianceResourceId)
		}
		if v.ServicePrincipals != nil {
			w.Name("ServicePrincipals")
			w.List()
			for _, e := range v.ServicePrincipals {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScopeConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ScopeType != nil {
			w.Name("scopeType")
			w.String(*v.ScopeType)
		}
		if v.ScopeValues != nil {
			w.Name("scopeValues")
			w.List()
			for _, e := range v.ScopeValues {
				w.String(e)
			}
			w.EndList()
		}
		if v.AllRegions != nil {
			w.Name("allRegions")
			w.Bool(*v.AllRegions)
		}
		if v.IncludedRegions != nil {
			w.Name("includedRegions")
			w.List()
			for _, e := range v.IncludedRegions {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Source) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Owner != nil {
			w.Name("Owner")
			w.String(*v.Owner)
		}
		if v.SourceIdentifier != nil {
			w.Name("SourceIdentifier")
			w.String(*v.SourceIdentifier)
		}
		if v.SourceDetails != nil {
			w.Name("SourceDetails")
			w.List()
			for _, e := range v.SourceDetails {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.CustomPolicyDetails != nil {
			w.Name("CustomPolicyDetails")
			v.CustomPolicyDetails.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SourceDetail) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EventSource != nil {
			w.Name("EventSource")
			w.String(*v.EventSource)
		}
		if v.MessageType != nil {
			w.Name("MessageType")
			w.String(*v.MessageType)
		}
		if v.MaximumExecutionFrequency != nil {
			w.Name("MaximumExecutionFrequency")
			w.String(*v.MaximumExecutionFrequency)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SsmControls) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConcurrentExecutionRatePercentage != nil {
			w.Name("ConcurrentExecutionRatePercentage")
			w.Int(*v.ConcurrentExecutionRatePercentage)
		}
		if v.ErrorPercentage != nil {
			w.Name("ErrorPercentage")
			w.Int(*v.ErrorPercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartConfigRulesEvaluationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartRemediationExecutionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailureMessage != nil {
			w.Name("FailureMessage")
			w.String(*v.FailureMessage)
		}
		if v.FailedItems != nil {
			w.Name("FailedItems")
			w.List()
			for _, e := range v.FailedItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StaticValue) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteConfigRuleResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteConfigurationRecorderResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteDeliveryChannelResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutConfigRuleResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutConfigurationRecorderResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutDeliveryChannelResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartConfigurationRecorderResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StopConfigurationRecorderResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
