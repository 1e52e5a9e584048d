// Code generated from gen/models and gen/members/cloudtrail.txt; DO NOT EDIT.

package cloudtrail

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *AddTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AdvancedEventSelector) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.FieldSelectors != nil {
			w.Name("FieldSelectors")
			w.List()
			for _, e := range v.FieldSelectors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AdvancedFieldSelector) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Field != nil {
			w.Name("Field")
			w.String(*v.Field)
		}
		if v.Equals != nil {
			w.Name("Equals")
			w.List()
			for _, e := range v.Equals {
				w.String(e)
			}
			w.EndList()
		}
		if v.StartsWith != nil {
			w.Name("StartsWith")
			w.List()
			for _, e := range v.StartsWith {
				w.String(e)
			}
			w.EndList()
		}
		if v.EndsWith != nil {
			w.Name("EndsWith")
			w.List()
			for _, e := range v.EndsWith {
				w.String(e)
			}
			w.EndList()
		}
		if v.NotEquals != nil {
			w.Name("NotEquals")
			w.List()
			for _, e := range v.NotEquals {
				w.String(e)
			}
			w.EndList()
		}
		if v.NotStartsWith != nil {
			w.Name("NotStartsWith")
			w.List()
			for _, e := range v.NotStartsWith {
				w.String(e)
			}
			w.EndList()
		}
		if v.NotEndsWith != nil {
			w.Name("NotEndsWith")
			w.List()
			for _, e := range v.NotEndsWith {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateTrailResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.S3BucketName != nil {
			w.Name("S3BucketName")
			w.String(*v.S3BucketName)
		}
		if v.S3KeyPrefix != nil {
			w.Name("S3KeyPrefix")
			w.String(*v.S3KeyPrefix)
		}
		if v.SnsTopicName != nil {
			w.Name("SnsTopicName")
			w.String(*v.SnsTopicName)
		}
		if v.SnsTopicARN != nil {
			w.Name("SnsTopicARN")
			w.String(*v.SnsTopicARN)
		}
		if v.IncludeGlobalServiceEvents != nil {
			w.Name("IncludeGlobalServiceEvents")
			w.Bool(*v.IncludeGlobalServiceEvents)
		}
		if v.IsMultiRegionTrail != nil {
			w.Name("IsMultiRegionTrail")
			w.Bool(*v.IsMultiRegionTrail)
		}
		if v.TrailARN != nil {
			w.Name("TrailARN")
			w.String(*v.TrailARN)
		}
		if v.LogFileValidationEnabled != nil {
			w.Name("LogFileValidationEnabled")
			w.Bool(*v.LogFileValidationEnabled)
		}
		if v.CloudWatchLogsLogGroupArn != nil {
			w.Name("CloudWatchLogsLogGroupArn")
			w.String(*v.CloudWatchLogsLogGroupArn)
		}
		if v.CloudWatchLogsRoleArn != nil {
			w.Name("CloudWatchLogsRoleArn")
			w.String(*v.CloudWatchLogsRoleArn)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.IsOrganizationTrail != nil {
			w.Name("IsOrganizationTrail")
			w.Bool(*v.IsOrganizationTrail)
		}
		if v.RecursiveLogging != nil {
			w.Name("RecursiveLogging")
			w.Bool(*v.RecursiveLogging)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DataResource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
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
func (v *DeleteTrailResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeTrailsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TrailList != nil {
			w.Name("trailList")
			w.List()
			for _, e := range v.TrailList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Event) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EventId != nil {
			w.Name("EventId")
			w.String(*v.EventId)
		}
		if v.EventName != nil {
			w.Name("EventName")
			w.String(*v.EventName)
		}
		if v.ReadOnly != nil {
			w.Name("ReadOnly")
			w.String(*v.ReadOnly)
		}
		if v.AccessKeyId != nil {
			w.Name("AccessKeyId")
			w.String(*v.AccessKeyId)
		}
		if v.EventTime != nil {
			w.Name("EventTime")
			w.Time(*v.EventTime)
		}
		if v.EventSource != nil {
			w.Name("EventSource")
			w.String(*v.EventSource)
		}
		if v.Username != nil {
			w.Name("Username")
			w.String(*v.Username)
		}
		if v.Resources != nil {
			w.Name("Resources")
			w.List()
			for _, e := range v.Resources {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.CloudTrailEvent != nil {
			w.Name("CloudTrailEvent")
			w.String(*v.CloudTrailEvent)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EventSelector) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ReadWriteType != nil {
			w.Name("ReadWriteType")
			w.String(*v.ReadWriteType)
		}
		if v.IncludeManagementEvents != nil {
			w.Name("IncludeManagementEvents")
			w.Bool(*v.IncludeManagementEvents)
		}
		if v.DataResources != nil {
			w.Name("DataResources")
			w.List()
			for _, e := range v.DataResources {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExcludeManagementEventSources != nil {
			w.Name("ExcludeManagementEventSources")
			w.List()
			for _, e := range v.ExcludeManagementEventSources {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetEventSelectorsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TrailARN != nil {
			w.Name("TrailARN")
			w.String(*v.TrailARN)
		}
		if v.EventSelectors != nil {
			w.Name("EventSelectors")
			w.List()
			for _, e := range v.EventSelectors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AdvancedEventSelectors != nil {
			w.Name("AdvancedEventSelectors")
			w.List()
			for _, e := range v.AdvancedEventSelectors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetTrailResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Trail != nil {
			w.Name("Trail")
			v.Trail.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetTrailStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.IsLogging != nil {
			w.Name("IsLogging")
			w.Bool(*v.IsLogging)
		}
		if v.LatestDeliveryError != nil {
			w.Name("LatestDeliveryError")
			w.String(*v.LatestDeliveryError)
		}
		if v.LatestNotificationError != nil {
			w.Name("LatestNotificationError")
			w.String(*v.LatestNotificationError)
		}
		if v.LatestDeliveryTime != nil {
			w.Name("LatestDeliveryTime")
			w.Time(*v.LatestDeliveryTime)
		}
		if v.LatestNotificationTime != nil {
			w.Name("LatestNotificationTime")
			w.Time(*v.LatestNotificationTime)
		}
		if v.StartLoggingTime != nil {
			w.Name("StartLoggingTime")
			w.Time(*v.StartLoggingTime)
		}
		if v.StopLoggingTime != nil {
			w.Name("StopLoggingTime")
			w.Time(*v.StopLoggingTime)
		}
		if v.LatestCloudWatchLogsDeliveryError != nil {
			w.Name("LatestCloudWatchLogsDeliveryError")
			w.String(*v.LatestCloudWatchLogsDeliveryError)
		}
		if v.LatestCloudWatchLogsDeliveryTime != nil {
			w.Name("LatestCloudWatchLogsDeliveryTime")
			w.Time(*v.LatestCloudWatchLogsDeliveryTime)
		}
		if v.LatestDigestDeliveryTime != nil {
			w.Name("LatestDigestDeliveryTime")
			w.Time(*v.LatestDigestDeliveryTime)
		}
		if v.LatestDigestDeliveryError != nil {
			w.Name("LatestDigestDeliveryError")
			w.String(*v.LatestDigestDeliveryError)
		}
		if v.LatestDeliveryAttemptTime != nil {
			w.Name("LatestDeliveryAttemptTime")
			w.String(*v.LatestDeliveryAttemptTime)
		}
		if v.LatestNotificationAttemptTime != nil {
			w.Name("LatestNotificationAttemptTime")
			w.String(*v.LatestNotificationAttemptTime)
		}
		if v.LatestNotificationAttemptSucceeded != nil {
			w.Name("LatestNotificationAttemptSucceeded")
			w.String(*v.LatestNotificationAttemptSucceeded)
		}
		if v.LatestDeliveryAttemptSucceeded != nil {
			w.Name("LatestDeliveryAttemptSucceeded")
			w.String(*v.LatestDeliveryAttemptSucceeded)
		}
		if v.TimeLoggingStarted != nil {
			w.Name("TimeLoggingStarted")
			w.String(*v.TimeLoggingStarted)
		}
		if v.TimeLoggingStopped != nil {
			w.Name("TimeLoggingStopped")
			w.String(*v.TimeLoggingStopped)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTagList != nil {
			w.Name("ResourceTagList")
			w.List()
			for _, e := range v.ResourceTagList {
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
func (v *ListTrailsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Trails != nil {
			w.Name("Trails")
			w.List()
			for _, e := range v.Trails {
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
func (v *LookupEventsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Events != nil {
			w.Name("Events")
			w.List()
			for _, e := range v.Events {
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
func (v *PutEventSelectorsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TrailARN != nil {
			w.Name("TrailARN")
			w.String(*v.TrailARN)
		}
		if v.EventSelectors != nil {
			w.Name("EventSelectors")
			w.List()
			for _, e := range v.EventSelectors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AdvancedEventSelectors != nil {
			w.Name("AdvancedEventSelectors")
			w.List()
			for _, e := range v.AdvancedEventSelectors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemoveTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Resource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceTag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceId != nil {
			w.Name("ResourceId")
			w.String(*v.ResourceId)
		}
		if v.TagsList != nil {
			w.Name("TagsList")
			w.List()
			for _, e := range v.TagsList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartLoggingResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StopLoggingResponse) AppendDocument(w *document.Writer) {
	w.Map()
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
func (v *Trail) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.S3BucketName != nil {
			w.Name("S3BucketName")
			w.String(*v.S3BucketName)
		}
		if v.S3KeyPrefix != nil {
			w.Name("S3KeyPrefix")
			w.String(*v.S3KeyPrefix)
		}
		if v.SnsTopicName != nil {
			w.Name("SnsTopicName")
			w.String(*v.SnsTopicName)
		}
		if v.SnsTopicARN != nil {
			w.Name("SnsTopicARN")
			w.String(*v.SnsTopicARN)
		}
		if v.IncludeGlobalServiceEvents != nil {
			w.Name("IncludeGlobalServiceEvents")
			w.Bool(*v.IncludeGlobalServiceEvents)
		}
		if v.IsMultiRegionTrail != nil {
			w.Name("IsMultiRegionTrail")
			w.Bool(*v.IsMultiRegionTrail)
		}
		if v.HomeRegion != nil {
			w.Name("HomeRegion")
			w.String(*v.HomeRegion)
		}
		if v.TrailARN != nil {
			w.Name("TrailARN")
			w.String(*v.TrailARN)
		}
		if v.LogFileValidationEnabled != nil {
			w.Name("LogFileValidationEnabled")
			w.Bool(*v.LogFileValidationEnabled)
		}
		if v.CloudWatchLogsLogGroupArn != nil {
			w.Name("CloudWatchLogsLogGroupArn")
			w.String(*v.CloudWatchLogsLogGroupArn)
		}
		if v.CloudWatchLogsRoleArn != nil {
			w.Name("CloudWatchLogsRoleArn")
			w.String(*v.CloudWatchLogsRoleArn)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.HasCustomEventSelectors != nil {
			w.Name("HasCustomEventSelectors")
			w.Bool(*v.HasCustomEventSelectors)
		}
		if v.HasInsightSelectors != nil {
			w.Name("HasInsightSelectors")
			w.Bool(*v.HasInsightSelectors)
		}
		if v.IsOrganizationTrail != nil {
			w.Name("IsOrganizationTrail")
			w.Bool(*v.IsOrganizationTrail)
		}
		if v.RecursiveLogging != nil {
			w.Name("RecursiveLogging")
			w.Bool(*v.RecursiveLogging)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TrailInfo) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TrailARN != nil {
			w.Name("TrailARN")
			w.String(*v.TrailARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.HomeRegion != nil {
			w.Name("HomeRegion")
			w.String(*v.HomeRegion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateTrailResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.S3BucketName != nil {
			w.Name("S3BucketName")
			w.String(*v.S3BucketName)
		}
		if v.S3KeyPrefix != nil {
			w.Name("S3KeyPrefix")
			w.String(*v.S3KeyPrefix)
		}
		if v.SnsTopicName != nil {
			w.Name("SnsTopicName")
			w.String(*v.SnsTopicName)
		}
		if v.SnsTopicARN != nil {
			w.Name("SnsTopicARN")
			w.String(*v.SnsTopicARN)
		}
		if v.IncludeGlobalServiceEvents != nil {
			w.Name("IncludeGlobalServiceEvents")
			w.Bool(*v.IncludeGlobalServiceEvents)
		}
		if v.IsMultiRegionTrail != nil {
			w.Name("IsMultiRegionTrail")
			w.Bool(*v.IsMultiRegionTrail)
		}
		if v.TrailARN != nil {
			w.Name("TrailARN")
			w.String(*v.TrailARN)
		}
		if v.LogFileValidationEnabled != nil {
			w.Name("LogFileValidationEnabled")
			w.Bool(*v.LogFileValidationEnabled)
		}
		if v.CloudWatchLogsLogGroupArn != nil {
			w.Name("CloudWatchLogsLogGroupArn")
			w.String(*v.CloudWatchLogsLogGroupArn)
		}
		if v.CloudWatchLogsRoleArn != nil {
			w.Name("CloudWatchLogsRoleArn")
			w.String(*v.CloudWatchLogsRoleArn)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.IsOrganizationTrail != nil {
			w.Name("IsOrganizationTrail")
			w.Bool(*v.IsOrganizationTrail)
		}
		if v.RecursiveLogging != nil {
			w.Name("RecursiveLogging")
			w.Bool(*v.RecursiveLogging)
		}
	}
	w.EndMap()
}
