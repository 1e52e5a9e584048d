// Code generated from gen/models and gen/members/s3.txt; DO NOT EDIT.

package s3

import (
	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendXML implements xmlenc.Appender.
func (v *AbortIncompleteMultipartUpload) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<DaysAfterInitiation>", v.DaysAfterInitiation)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AccessControlTranslation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Owner>", v.Owner)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BlockedEncryptionTypes) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.EncryptionType != nil {
		for _, e := range v.EncryptionType {
			b = xmlenc.Text(b, "<EncryptionType>", e)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Bucket) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.Time(b, "<CreationDate>", v.CreationDate)
	b = xmlenc.String(b, "<BucketRegion>", v.BucketRegion)
	b = xmlenc.String(b, "<BucketArn>", v.BucketArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CORSRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ID>", v.ID)
	if v.AllowedHeaders != nil {
		for _, e := range v.AllowedHeaders {
			b = xmlenc.Text(b, "<AllowedHeader>", e)
		}
	}
	if v.AllowedMethods != nil {
		for _, e := range v.AllowedMethods {
			b = xmlenc.Text(b, "<AllowedMethod>", e)
		}
	}
	if v.AllowedOrigins != nil {
		for _, e := range v.AllowedOrigins {
			b = xmlenc.Text(b, "<AllowedOrigin>", e)
		}
	}
	if v.ExposeHeaders != nil {
		for _, e := range v.ExposeHeaders {
			b = xmlenc.Text(b, "<ExposeHeader>", e)
		}
	}
	b = xmlenc.Int(b, "<MaxAgeSeconds>", v.MaxAgeSeconds)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Condition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HttpErrorCodeReturnedEquals>", v.HttpErrorCodeReturnedEquals)
	b = xmlenc.String(b, "<KeyPrefixEquals>", v.KeyPrefixEquals)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateBucketOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// EachHeader implements document.Headed.
func (v *CreateBucketOutput) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.Location != nil {
		set("Location", document.HeaderValue(*v.Location))
	}
	if v.BucketArn != nil {
		set("x-amz-bucket-arn", document.HeaderValue(*v.BucketArn))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *DefaultRetention) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Mode>", v.Mode)
	b = xmlenc.Int(b, "<Days>", v.Days)
	b = xmlenc.Int(b, "<Years>", v.Years)
	if v.DefaultEventHold != nil {
		b = append(b, "<DefaultEventHold>"...)
		b = v.DefaultEventHold.AppendXML(b)
		b = append(b, "</DefaultEventHold>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteMarkerReplication) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Destination) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Bucket>", v.Bucket)
	b = xmlenc.String(b, "<Account>", v.Account)
	b = xmlenc.String(b, "<StorageClass>", v.StorageClass)
	if v.AccessControlTranslation != nil {
		b = append(b, "<AccessControlTranslation>"...)
		b = v.AccessControlTranslation.AppendXML(b)
		b = append(b, "</AccessControlTranslation>"...)
	}
	if v.EncryptionConfiguration != nil {
		b = append(b, "<EncryptionConfiguration>"...)
		b = v.EncryptionConfiguration.AppendXML(b)
		b = append(b, "</EncryptionConfiguration>"...)
	}
	if v.ReplicationTime != nil {
		b = append(b, "<ReplicationTime>"...)
		b = v.ReplicationTime.AppendXML(b)
		b = append(b, "</ReplicationTime>"...)
	}
	if v.Metrics != nil {
		b = append(b, "<Metrics>"...)
		b = v.Metrics.AppendXML(b)
		b = append(b, "</Metrics>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EncryptionConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ReplicaKmsKeyID>", v.ReplicaKmsKeyID)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ErrorDocument) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EventBridgeConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EventHoldDuration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Days>", v.Days)
	b = xmlenc.Int(b, "<Years>", v.Years)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExistingObjectReplication) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FilterRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketAccelerateConfigurationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	return b
}

// EachHeader implements document.Headed.
func (v *GetBucketAccelerateConfigurationOutput) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.RequestCharged != nil {
		set("x-amz-request-charged", document.HeaderValue(*v.RequestCharged))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketAclOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Owner != nil {
		b = append(b, "<Owner>"...)
		b = v.Owner.AppendXML(b)
		b = append(b, "</Owner>"...)
	}
	if v.Grants != nil {
		b = append(b, "<AccessControlList>"...)
		for _, e := range v.Grants {
			b = append(b, "<Grant>"...)
			b = e.AppendXML(b)
			b = append(b, "</Grant>"...)
		}
		b = append(b, "</AccessControlList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketCorsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CORSRules != nil {
		for _, e := range v.CORSRules {
			b = append(b, "<CORSRule>"...)
			b = e.AppendXML(b)
			b = append(b, "</CORSRule>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketEncryptionOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = v.ServerSideEncryptionConfiguration.AppendXML(b)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketLifecycleConfigurationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		for _, e := range v.Rules {
			b = append(b, "<Rule>"...)
			b = e.AppendXML(b)
			b = append(b, "</Rule>"...)
		}
	}
	return b
}

// EachHeader implements document.Headed.
func (v *GetBucketLifecycleConfigurationOutput) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.TransitionDefaultMinimumObjectSize != nil {
		set("x-amz-transition-default-minimum-object-size", document.HeaderValue(*v.TransitionDefaultMinimumObjectSize))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketLocationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LocationConstraint>", v.LocationConstraint)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketLoggingOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoggingEnabled != nil {
		b = append(b, "<LoggingEnabled>"...)
		b = v.LoggingEnabled.AppendXML(b)
		b = append(b, "</LoggingEnabled>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketOwnershipControlsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = v.OwnershipControls.AppendXML(b)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketPolicyOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Policy != nil {
		b = append(b, *v.Policy...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketPolicyStatusOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = v.PolicyStatus.AppendXML(b)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketReplicationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = v.ReplicationConfiguration.AppendXML(b)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketRequestPaymentOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Payer>", v.Payer)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketTaggingOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TagSet != nil {
		b = append(b, "<TagSet>"...)
		for _, e := range v.TagSet {
			b = append(b, "<Tag>"...)
			b = e.AppendXML(b)
			b = append(b, "</Tag>"...)
		}
		b = append(b, "</TagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketVersioningOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.String(b, "<MfaDelete>", v.MFADelete)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetBucketWebsiteOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.RedirectAllRequestsTo != nil {
		b = append(b, "<RedirectAllRequestsTo>"...)
		b = v.RedirectAllRequestsTo.AppendXML(b)
		b = append(b, "</RedirectAllRequestsTo>"...)
	}
	if v.IndexDocument != nil {
		b = append(b, "<IndexDocument>"...)
		b = v.IndexDocument.AppendXML(b)
		b = append(b, "</IndexDocument>"...)
	}
	if v.ErrorDocument != nil {
		b = append(b, "<ErrorDocument>"...)
		b = v.ErrorDocument.AppendXML(b)
		b = append(b, "</ErrorDocument>"...)
	}
	if v.RoutingRules != nil {
		b = append(b, "<RoutingRules>"...)
		for _, e := range v.RoutingRules {
			b = append(b, "<RoutingRule>"...)
			b = e.AppendXML(b)
			b = append(b, "</RoutingRule>"...)
		}
		b = append(b, "</RoutingRules>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetObjectLockConfigurationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = v.ObjectLockConfiguration.AppendXML(b)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetPublicAccessBlockOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = v.PublicAccessBlockConfiguration.AppendXML(b)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Grant) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Grantee != nil {
		b = xmlenc.TypedStart(b, "Grantee", v.Grantee.Type)
		b = v.Grantee.AppendXML(b)
		b = append(b, "</Grantee>"...)
	}
	b = xmlenc.String(b, "<Permission>", v.Permission)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Grantee) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DisplayName>", v.DisplayName)
	b = xmlenc.String(b, "<EmailAddress>", v.EmailAddress)
	b = xmlenc.String(b, "<ID>", v.ID)
	b = xmlenc.String(b, "<URI>", v.URI)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HeadBucketOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// EachHeader implements document.Headed.
func (v *HeadBucketOutput) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.BucketArn != nil {
		set("x-amz-bucket-arn", document.HeaderValue(*v.BucketArn))
	}
	if v.BucketLocationType != nil {
		set("x-amz-bucket-location-type", document.HeaderValue(*v.BucketLocationType))
	}
	if v.BucketLocationName != nil {
		set("x-amz-bucket-location-name", document.HeaderValue(*v.BucketLocationName))
	}
	if v.BucketRegion != nil {
		set("x-amz-bucket-region", document.HeaderValue(*v.BucketRegion))
	}
	if v.AccessPointAlias != nil {
		set("x-amz-access-point-alias", document.HeaderValue(*v.AccessPointAlias))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *IndexDocument) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Suffix>", v.Suffix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LambdaFunctionConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<CloudFunction>", v.LambdaFunctionArn)
	if v.Events != nil {
		for _, e := range v.Events {
			b = xmlenc.Text(b, "<Event>", e)
		}
	}
	if v.Filter != nil {
		b = append(b, "<Filter>"...)
		b = v.Filter.AppendXML(b)
		b = append(b, "</Filter>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LifecycleExpiration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<Date>", v.Date)
	b = xmlenc.Int(b, "<Days>", v.Days)
	b = xmlenc.Bool(b, "<ExpiredObjectDeleteMarker>", v.ExpiredObjectDeleteMarker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LifecycleRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Expiration != nil {
		b = append(b, "<Expiration>"...)
		b = v.Expiration.AppendXML(b)
		b = append(b, "</Expiration>"...)
	}
	b = xmlenc.String(b, "<ID>", v.ID)
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	if v.Filter != nil {
		b = append(b, "<Filter>"...)
		b = v.Filter.AppendXML(b)
		b = append(b, "</Filter>"...)
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.Transitions != nil {
		for _, e := range v.Transitions {
			b = append(b, "<Transition>"...)
			b = e.AppendXML(b)
			b = append(b, "</Transition>"...)
		}
	}
	if v.NoncurrentVersionTransitions != nil {
		for _, e := range v.NoncurrentVersionTransitions {
			b = append(b, "<NoncurrentVersionTransition>"...)
			b = e.AppendXML(b)
			b = append(b, "</NoncurrentVersionTransition>"...)
		}
	}
	if v.NoncurrentVersionExpiration != nil {
		b = append(b, "<NoncurrentVersionExpiration>"...)
		b = v.NoncurrentVersionExpiration.AppendXML(b)
		b = append(b, "</NoncurrentVersionExpiration>"...)
	}
	if v.AbortIncompleteMultipartUpload != nil {
		b = append(b, "<AbortIncompleteMultipartUpload>"...)
		b = v.AbortIncompleteMultipartUpload.AppendXML(b)
		b = append(b, "</AbortIncompleteMultipartUpload>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LifecycleRuleAndOperator) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	if v.Tags != nil {
		for _, e := range v.Tags {
			b = append(b, "<Tag>"...)
			b = e.AppendXML(b)
			b = append(b, "</Tag>"...)
		}
	}
	b = xmlenc.Int(b, "<ObjectSizeGreaterThan>", v.ObjectSizeGreaterThan)
	b = xmlenc.Int(b, "<ObjectSizeLessThan>", v.ObjectSizeLessThan)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LifecycleRuleFilter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	if v.Tag != nil {
		b = append(b, "<Tag>"...)
		b = v.Tag.AppendXML(b)
		b = append(b, "</Tag>"...)
	}
	b = xmlenc.Int(b, "<ObjectSizeGreaterThan>", v.ObjectSizeGreaterThan)
	b = xmlenc.Int(b, "<ObjectSizeLessThan>", v.ObjectSizeLessThan)
	if v.And != nil {
		b = append(b, "<And>"...)
		b = v.And.AppendXML(b)
		b = append(b, "</And>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListBucketsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Buckets != nil {
		b = append(b, "<Buckets>"...)
		for _, e := range v.Buckets {
			b = append(b, "<Bucket>"...)
			b = e.AppendXML(b)
			b = append(b, "</Bucket>"...)
		}
		b = append(b, "</Buckets>"...)
	}
	if v.Owner != nil {
		b = append(b, "<Owner>"...)
		b = v.Owner.AppendXML(b)
		b = append(b, "</Owner>"...)
	}
	b = xmlenc.String(b, "<ContinuationToken>", v.ContinuationToken)
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoggingEnabled) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TargetBucket>", v.TargetBucket)
	if v.TargetGrants != nil {
		b = append(b, "<TargetGrants>"...)
		for _, e := range v.TargetGrants {
			b = append(b, "<Grant>"...)
			b = e.AppendXML(b)
			b = append(b, "</Grant>"...)
		}
		b = append(b, "</TargetGrants>"...)
	}
	b = xmlenc.String(b, "<TargetPrefix>", v.TargetPrefix)
	if v.TargetObjectKeyFormat != nil {
		b = append(b, "<TargetObjectKeyFormat>"...)
		b = v.TargetObjectKeyFormat.AppendXML(b)
		b = append(b, "</TargetObjectKeyFormat>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Metrics) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.EventThreshold != nil {
		b = append(b, "<EventThreshold>"...)
		b = v.EventThreshold.AppendXML(b)
		b = append(b, "</EventThreshold>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NoncurrentVersionExpiration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<NoncurrentDays>", v.NoncurrentDays)
	b = xmlenc.Int(b, "<NewerNoncurrentVersions>", v.NewerNoncurrentVersions)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NoncurrentVersionTransition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<NoncurrentDays>", v.NoncurrentDays)
	b = xmlenc.String(b, "<StorageClass>", v.StorageClass)
	b = xmlenc.Int(b, "<NewerNoncurrentVersions>", v.NewerNoncurrentVersions)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NotificationConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TopicConfigurations != nil {
		for _, e := range v.TopicConfigurations {
			b = append(b, "<TopicConfiguration>"...)
			b = e.AppendXML(b)
			b = append(b, "</TopicConfiguration>"...)
		}
	}
	if v.QueueConfigurations != nil {
		for _, e := range v.QueueConfigurations {
			b = append(b, "<QueueConfiguration>"...)
			b = e.AppendXML(b)
			b = append(b, "</QueueConfiguration>"...)
		}
	}
	if v.LambdaFunctionConfigurations != nil {
		for _, e := range v.LambdaFunctionConfigurations {
			b = append(b, "<CloudFunctionConfiguration>"...)
			b = e.AppendXML(b)
			b = append(b, "</CloudFunctionConfiguration>"...)
		}
	}
	if v.EventBridgeConfiguration != nil {
		b = append(b, "<EventBridgeConfiguration>"...)
		b = v.EventBridgeConfiguration.AppendXML(b)
		b = append(b, "</EventBridgeConfiguration>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NotificationConfigurationFilter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Key != nil {
		b = append(b, "<S3Key>"...)
		b = v.Key.AppendXML(b)
		b = append(b, "</S3Key>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ObjectLockConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ObjectLockEnabled>", v.ObjectLockEnabled)
	if v.Rule != nil {
		b = append(b, "<Rule>"...)
		b = v.Rule.AppendXML(b)
		b = append(b, "</Rule>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ObjectLockRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DefaultRetention != nil {
		b = append(b, "<DefaultRetention>"...)
		b = v.DefaultRetention.AppendXML(b)
		b = append(b, "</DefaultRetention>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Owner) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DisplayName>", v.DisplayName)
	b = xmlenc.String(b, "<ID>", v.ID)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OwnershipControls) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		for _, e := range v.Rules {
			b = append(b, "<Rule>"...)
			b = e.AppendXML(b)
			b = append(b, "</Rule>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OwnershipControlsRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ObjectOwnership>", v.ObjectOwnership)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PartitionedPrefix) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PartitionDateSource>", v.PartitionDateSource)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<IsPublic>", v.IsPublic)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PublicAccessBlockConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<BlockPublicAcls>", v.BlockPublicAcls)
	b = xmlenc.Bool(b, "<IgnorePublicAcls>", v.IgnorePublicAcls)
	b = xmlenc.Bool(b, "<BlockPublicPolicy>", v.BlockPublicPolicy)
	b = xmlenc.Bool(b, "<RestrictPublicBuckets>", v.RestrictPublicBuckets)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketLifecycleConfigurationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// EachHeader implements document.Headed.
func (v *PutBucketLifecycleConfigurationOutput) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.TransitionDefaultMinimumObjectSize != nil {
		set("x-amz-transition-default-minimum-object-size", document.HeaderValue(*v.TransitionDefaultMinimumObjectSize))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *PutObjectLockConfigurationOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// EachHeader implements document.Headed.
func (v *PutObjectLockConfigurationOutput) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.RequestCharged != nil {
		set("x-amz-request-charged", document.HeaderValue(*v.RequestCharged))
	}
}

// AppendXML implements xmlenc.Appender.
func (v *QueueConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Queue>", v.QueueArn)
	if v.Events != nil {
		for _, e := range v.Events {
			b = xmlenc.Text(b, "<Event>", e)
		}
	}
	if v.Filter != nil {
		b = append(b, "<Filter>"...)
		b = v.Filter.AppendXML(b)
		b = append(b, "</Filter>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Redirect) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HostName>", v.HostName)
	b = xmlenc.String(b, "<HttpRedirectCode>", v.HttpRedirectCode)
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	b = xmlenc.String(b, "<ReplaceKeyPrefixWith>", v.ReplaceKeyPrefixWith)
	b = xmlenc.String(b, "<ReplaceKeyWith>", v.ReplaceKeyWith)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RedirectAllRequestsTo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HostName>", v.HostName)
	b = xmlenc.String(b, "<Protocol>", v.Protocol)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicaModifications) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicationConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Role>", v.Role)
	if v.Rules != nil {
		for _, e := range v.Rules {
			b = append(b, "<Rule>"...)
			b = e.AppendXML(b)
			b = append(b, "</Rule>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicationRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ID>", v.ID)
	b = xmlenc.Int(b, "<Priority>", v.Priority)
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	if v.Filter != nil {
		b = append(b, "<Filter>"...)
		b = v.Filter.AppendXML(b)
		b = append(b, "</Filter>"...)
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.SourceSelectionCriteria != nil {
		b = append(b, "<SourceSelectionCriteria>"...)
		b = v.SourceSelectionCriteria.AppendXML(b)
		b = append(b, "</SourceSelectionCriteria>"...)
	}
	if v.ExistingObjectReplication != nil {
		b = append(b, "<ExistingObjectReplication>"...)
		b = v.ExistingObjectReplication.AppendXML(b)
		b = append(b, "</ExistingObjectReplication>"...)
	}
	if v.Destination != nil {
		b = append(b, "<Destination>"...)
		b = v.Destination.AppendXML(b)
		b = append(b, "</Destination>"...)
	}
	if v.DeleteMarkerReplication != nil {
		b = append(b, "<DeleteMarkerReplication>"...)
		b = v.DeleteMarkerReplication.AppendXML(b)
		b = append(b, "</DeleteMarkerReplication>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicationRuleAndOperator) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	if v.Tags != nil {
		for _, e := range v.Tags {
			b = append(b, "<Tag>"...)
			b = e.AppendXML(b)
			b = append(b, "</Tag>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicationRuleFilter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Prefix>", v.Prefix)
	if v.Tag != nil {
		b = append(b, "<Tag>"...)
		b = v.Tag.AppendXML(b)
		b = append(b, "</Tag>"...)
	}
	if v.And != nil {
		b = append(b, "<And>"...)
		b = v.And.AppendXML(b)
		b = append(b, "</And>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicationTime) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.Time != nil {
		b = append(b, "<Time>"...)
		b = v.Time.AppendXML(b)
		b = append(b, "</Time>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplicationTimeValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Minutes>", v.Minutes)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RoutingRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Condition != nil {
		b = append(b, "<Condition>"...)
		b = v.Condition.AppendXML(b)
		b = append(b, "</Condition>"...)
	}
	if v.Redirect != nil {
		b = append(b, "<Redirect>"...)
		b = v.Redirect.AppendXML(b)
		b = append(b, "</Redirect>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *S3KeyFilter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.FilterRules != nil {
		for _, e := range v.FilterRules {
			b = append(b, "<FilterRule>"...)
			b = e.AppendXML(b)
			b = append(b, "</FilterRule>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ServerSideEncryptionByDefault) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SSEAlgorithm>", v.SSEAlgorithm)
	b = xmlenc.String(b, "<KMSMasterKeyID>", v.KMSMasterKeyID)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ServerSideEncryptionConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Rules != nil {
		for _, e := range v.Rules {
			b = append(b, "<Rule>"...)
			b = e.AppendXML(b)
			b = append(b, "</Rule>"...)
		}
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ServerSideEncryptionRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ApplyServerSideEncryptionByDefault != nil {
		b = append(b, "<ApplyServerSideEncryptionByDefault>"...)
		b = v.ApplyServerSideEncryptionByDefault.AppendXML(b)
		b = append(b, "</ApplyServerSideEncryptionByDefault>"...)
	}
	b = xmlenc.Bool(b, "<BucketKeyEnabled>", v.BucketKeyEnabled)
	if v.BlockedEncryptionTypes != nil {
		b = append(b, "<BlockedEncryptionTypes>"...)
		b = v.BlockedEncryptionTypes.AppendXML(b)
		b = append(b, "</BlockedEncryptionTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SimplePrefix) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SourceSelectionCriteria) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SseKmsEncryptedObjects != nil {
		b = append(b, "<SseKmsEncryptedObjects>"...)
		b = v.SseKmsEncryptedObjects.AppendXML(b)
		b = append(b, "</SseKmsEncryptedObjects>"...)
	}
	if v.ReplicaModifications != nil {
		b = append(b, "<ReplicaModifications>"...)
		b = v.ReplicaModifications.AppendXML(b)
		b = append(b, "</ReplicaModifications>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SseKmsEncryptedObjects) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGrant) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Grantee != nil {
		b = xmlenc.TypedStart(b, "Grantee", v.Grantee.Type)
		b = v.Grantee.AppendXML(b)
		b = append(b, "</Grantee>"...)
	}
	b = xmlenc.String(b, "<Permission>", v.Permission)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetObjectKeyFormat) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SimplePrefix != nil {
		b = append(b, "<SimplePrefix>"...)
		b = v.SimplePrefix.AppendXML(b)
		b = append(b, "</SimplePrefix>"...)
	}
	if v.PartitionedPrefix != nil {
		b = append(b, "<PartitionedPrefix>"...)
		b = v.PartitionedPrefix.AppendXML(b)
		b = append(b, "</PartitionedPrefix>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TopicConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Topic>", v.TopicArn)
	if v.Events != nil {
		for _, e := range v.Events {
			b = xmlenc.Text(b, "<Event>", e)
		}
	}
	if v.Filter != nil {
		b = append(b, "<Filter>"...)
		b = v.Filter.AppendXML(b)
		b = append(b, "</Filter>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Transition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<Date>", v.Date)
	b = xmlenc.Int(b, "<Days>", v.Days)
	b = xmlenc.String(b, "<StorageClass>", v.StorageClass)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketCorsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketEncryptionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketLifecycleResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketOwnershipControlsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketReplicationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteBucketTaggingResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeletePublicAccessBlockResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketAclResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketCorsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketEncryptionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketLoggingResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketNotificationConfigurationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketOwnershipControlsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketReplicationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketTaggingResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutBucketVersioningResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutPublicAccessBlockResult) AppendXML(b []byte) []byte {
	return b
}
