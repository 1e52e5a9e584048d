// Code generated from gen/models and gen/members/events.txt; DO NOT EDIT.

package events

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *AppSyncParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.GraphQLOperation != nil {
			w.Name("GraphQLOperation")
			w.String(*v.GraphQLOperation)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AwsVpcConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Subnets != nil {
			w.Name("Subnets")
			w.List()
			for _, e := range v.Subnets {
				w.String(e)
			}
			w.EndList()
		}
		if v.SecurityGroups != nil {
			w.Name("SecurityGroups")
			w.List()
			for _, e := range v.SecurityGroups {
				w.String(e)
			}
			w.EndList()
		}
		if v.AssignPublicIp != nil {
			w.Name("AssignPublicIp")
			w.String(*v.AssignPublicIp)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BatchArrayProperties) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Size != nil {
			w.Name("Size")
			w.Int(*v.Size)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BatchParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.JobDefinition != nil {
			w.Name("JobDefinition")
			w.String(*v.JobDefinition)
		}
		if v.JobName != nil {
			w.Name("JobName")
			w.String(*v.JobName)
		}
		if v.ArrayProperties != nil {
			w.Name("ArrayProperties")
			v.ArrayProperties.AppendDocument(w)
		}
		if v.RetryStrategy != nil {
			w.Name("RetryStrategy")
			v.RetryStrategy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BatchRetryStrategy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Attempts != nil {
			w.Name("Attempts")
			w.Int(*v.Attempts)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CapacityProviderStrategyItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CapacityProvider != nil {
			w.Name("capacityProvider")
			w.String(*v.CapacityProvider)
		}
		if v.Weight != nil {
			w.Name("weight")
			w.Int(*v.Weight)
		}
		if v.Base != nil {
			w.Name("base")
			w.Int(*v.Base)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeadLetterConfig) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.EventPattern != nil {
			w.Name("EventPattern")
			w.String(*v.EventPattern)
		}
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.RoleArn != nil {
			w.Name("RoleArn")
			w.String(*v.RoleArn)
		}
		if v.ManagedBy != nil {
			w.Name("ManagedBy")
			w.String(*v.ManagedBy)
		}
		if v.EventBusName != nil {
			w.Name("EventBusName")
			w.String(*v.EventBusName)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			w.String(*v.CreatedBy)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EcsParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TaskDefinitionArn != nil {
			w.Name("TaskDefinitionArn")
			w.String(*v.TaskDefinitionArn)
		}
		if v.TaskCount != nil {
			w.Name("TaskCount")
			w.Int(*v.TaskCount)
		}
		if v.LaunchType != nil {
			w.Name("LaunchType")
			w.String(*v.LaunchType)
		}
		if v.NetworkConfiguration != nil {
			w.Name("NetworkConfiguration")
			v.NetworkConfiguration.AppendDocument(w)
		}
		if v.PlatformVersion != nil {
			w.Name("PlatformVersion")
			w.String(*v.PlatformVersion)
		}
		if v.Group != nil {
			w.Name("Group")
			w.String(*v.Group)
		}
		if v.CapacityProviderStrategy != nil {
			w.Name("CapacityProviderStrategy")
			w.List()
			for _, e := range v.CapacityProviderStrategy {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.EnableECSManagedTags != nil {
			w.Name("EnableECSManagedTags")
			w.Bool(*v.EnableECSManagedTags)
		}
		if v.EnableExecuteCommand != nil {
			w.Name("EnableExecuteCommand")
			w.Bool(*v.EnableExecuteCommand)
		}
		if v.PlacementConstraints != nil {
			w.Name("PlacementConstraints")
			w.List()
			for _, e := range v.PlacementConstraints {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.PlacementStrategy != nil {
			w.Name("PlacementStrategy")
			w.List()
			for _, e := range v.PlacementStrategy {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.PropagateTags != nil {
			w.Name("PropagateTags")
			w.String(*v.PropagateTags)
		}
		if v.ReferenceId != nil {
			w.Name("ReferenceId")
			w.String(*v.ReferenceId)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EventBus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Policy != nil {
			w.Name("Policy")
			w.String(*v.Policy)
		}
		if v.CreationTime != nil {
			w.Name("CreationTime")
			w.Time(*v.CreationTime)
		}
		if v.LastModifiedTime != nil {
			w.Name("LastModifiedTime")
			w.Time(*v.LastModifiedTime)
		}
		if v.ManagedBy != nil {
			w.Name("ManagedBy")
			w.String(*v.ManagedBy)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *HttpParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PathParameterValues != nil {
			w.Name("PathParameterValues")
			w.List()
			for _, e := range v.PathParameterValues {
				w.String(e)
			}
			w.EndList()
		}
		if v.HeaderParameters != nil {
			w.Name("HeaderParameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.HeaderParameters)) {
				e := v.HeaderParameters[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.QueryStringParameters != nil {
			w.Name("QueryStringParameters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.QueryStringParameters)) {
				e := v.QueryStringParameters[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *InputTransformer) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.InputPathsMap != nil {
			w.Name("InputPathsMap")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.InputPathsMap)) {
				e := v.InputPathsMap[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.InputTemplate != nil {
			w.Name("InputTemplate")
			w.String(*v.InputTemplate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *KinesisParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PartitionKeyPath != nil {
			w.Name("PartitionKeyPath")
			w.String(*v.PartitionKeyPath)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListEventBusesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EventBuses != nil {
			w.Name("EventBuses")
			w.List()
			for _, e := range v.EventBuses {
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
func (v *ListRuleNamesByTargetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RuleNames != nil {
			w.Name("RuleNames")
			w.List()
			for _, e := range v.RuleNames {
				w.String(e)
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
func (v *ListRulesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Rules != nil {
			w.Name("Rules")
			w.List()
			for _, e := range v.Rules {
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
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTargetsByRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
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
func (v *NetworkConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AwsvpcConfiguration != nil {
			w.Name("awsvpcConfiguration")
			v.AwsvpcConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PlacementConstraint) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Expression != nil {
			w.Name("expression")
			w.String(*v.Expression)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PlacementStrategy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("type")
			w.String(*v.Type)
		}
		if v.Field != nil {
			w.Name("field")
			w.String(*v.Field)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutEventsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedEntryCount != nil {
			w.Name("FailedEntryCount")
			w.Int(*v.FailedEntryCount)
		}
		if v.Entries != nil {
			w.Name("Entries")
			w.List()
			for _, e := range v.Entries {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutEventsResultEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EventId != nil {
			w.Name("EventId")
			w.String(*v.EventId)
		}
		if v.ErrorCode != nil {
			w.Name("ErrorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutRuleResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RuleArn != nil {
			w.Name("RuleArn")
			w.String(*v.RuleArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutTargetsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedEntryCount != nil {
			w.Name("FailedEntryCount")
			w.Int(*v.FailedEntryCount)
		}
		if v.FailedEntries != nil {
			w.Name("FailedEntries")
			w.List()
			for _, e := range v.FailedEntries {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutTargetsResultEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetId != nil {
			w.Name("TargetId")
			w.String(*v.TargetId)
		}
		if v.ErrorCode != nil {
			w.Name("ErrorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RedshiftDataParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SecretManagerArn != nil {
			w.Name("SecretManagerArn")
			w.String(*v.SecretManagerArn)
		}
		if v.Database != nil {
			w.Name("Database")
			w.String(*v.Database)
		}
		if v.DbUser != nil {
			w.Name("DbUser")
			w.String(*v.DbUser)
		}
		if v.Sql != nil {
			w.Name("Sql")
			w.String(*v.Sql)
		}
		if v.StatementName != nil {
			w.Name("StatementName")
			w.String(*v.StatementName)
		}
		if v.WithEvent != nil {
			w.Name("WithEvent")
			w.Bool(*v.WithEvent)
		}
		if v.Sqls != nil {
			w.Name("Sqls")
			w.List()
			for _, e := range v.Sqls {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemoveTargetsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedEntryCount != nil {
			w.Name("FailedEntryCount")
			w.Int(*v.FailedEntryCount)
		}
		if v.FailedEntries != nil {
			w.Name("FailedEntries")
			w.List()
			for _, e := range v.FailedEntries {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemoveTargetsResultEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetId != nil {
			w.Name("TargetId")
			w.String(*v.TargetId)
		}
		if v.ErrorCode != nil {
			w.Name("ErrorCode")
			w.String(*v.ErrorCode)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RetryPolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MaximumRetryAttempts != nil {
			w.Name("MaximumRetryAttempts")
			w.Int(*v.MaximumRetryAttempts)
		}
		if v.MaximumEventAgeInSeconds != nil {
			w.Name("MaximumEventAgeInSeconds")
			w.Int(*v.MaximumEventAgeInSeconds)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Rule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.EventPattern != nil {
			w.Name("EventPattern")
			w.String(*v.EventPattern)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.RoleArn != nil {
			w.Name("RoleArn")
			w.String(*v.RoleArn)
		}
		if v.ManagedBy != nil {
			w.Name("ManagedBy")
			w.String(*v.ManagedBy)
		}
		if v.EventBusName != nil {
			w.Name("EventBusName")
			w.String(*v.EventBusName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RunCommandParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RunCommandTargets != nil {
			w.Name("RunCommandTargets")
			w.List()
			for _, e := range v.RunCommandTargets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RunCommandTarget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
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
func (v *SageMakerPipelineParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SageMakerPipelineParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PipelineParameterList != nil {
			w.Name("PipelineParameterList")
			w.List()
			for _, e := range v.PipelineParameterList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SqsParameters) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MessageGroupId != nil {
			w.Name("MessageGroupId")
			w.String(*v.MessageGroupId)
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
func (v *TagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Target) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.RoleArn != nil {
			w.Name("RoleArn")
			w.String(*v.RoleArn)
		}
		if v.Input != nil {
			w.Name("Input")
			w.String(*v.Input)
		}
		if v.InputPath != nil {
			w.Name("InputPath")
			w.String(*v.InputPath)
		}
		if v.InputTransformer != nil {
			w.Name("InputTransformer")
			v.InputTransformer.AppendDocument(w)
		}
		if v.KinesisParameters != nil {
			w.Name("KinesisParameters")
			v.KinesisParameters.AppendDocument(w)
		}
		if v.RunCommandParameters != nil {
			w.Name("RunCommandParameters")
			v.RunCommandParameters.AppendDocument(w)
		}
		if v.EcsParameters != nil {
			w.Name("EcsParameters")
			v.EcsParameters.AppendDocument(w)
		}
		if v.BatchParameters != nil {
			w.Name("BatchParameters")
			v.BatchParameters.AppendDocument(w)
		}
		if v.SqsParameters != nil {
			w.Name("SqsParameters")
			v.SqsParameters.AppendDocument(w)
		}
		if v.HttpParameters != nil {
			w.Name("HttpParameters")
			v.HttpParameters.AppendDocument(w)
		}
		if v.RedshiftDataParameters != nil {
			w.Name("RedshiftDataParameters")
			v.RedshiftDataParameters.AppendDocument(w)
		}
		if v.SageMakerPipelineParameters != nil {
			w.Name("SageMakerPipelineParameters")
			v.SageMakerPipelineParameters.AppendDocument(w)
		}
		if v.DeadLetterConfig != nil {
			w.Name("DeadLetterConfig")
			v.DeadLetterConfig.AppendDocument(w)
		}
		if v.RetryPolicy != nil {
			w.Name("RetryPolicy")
			v.RetryPolicy.AppendDocument(w)
		}
		if v.AppSyncParameters != nil {
			w.Name("AppSyncParameters")
			v.AppSyncParameters.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TestEventPatternResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Result != nil {
			w.Name("Result")
			w.Bool(*v.Result)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteRuleResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DisableRuleResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EnableRuleResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
