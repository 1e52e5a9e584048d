// Package cfn has the CloudFormation providers of S3.
package cfn

import (
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{bucket, bucketPolicy}

var bucket = &provider.Provider{
	Type: "AWS::S3::Bucket", Key: "Bucket", Name: provider.Name{Property: "BucketName", Max: 63, Lower: true},
	Tags:   provider.ByAttribute("Arn"),
	Rename: map[string]string{"BucketName": "Bucket"},
	Filled: map[string]string{
		"LifecycleConfiguration.Rules.Id":                               provider.AnyValue,
		"LifecycleConfiguration.TransitionDefaultMinimumObjectSize":     "all_storage_classes_128K",
		"ReplicationConfiguration.Rules.Id":                             provider.AnyValue,
		"ReplicationConfiguration.Rules.DeleteMarkerReplication.Status": "Disabled",
		"ReplicationConfiguration.Rules.Priority":                       "0",
		"ObjectLockConfiguration.ObjectLockEnabled":                     "Enabled",

		"BucketEncryption.ServerSideEncryptionConfiguration.ServerSideEncryptionByDefault.SSEAlgorithm": "AES256",
	},
	Ordered: []string{"CorsConfiguration.CorsRules"}, // the first rule that matches applies
	Fixed:   map[string]string{"BucketNamespace": "global"},
	Existing: func(r *provider.Resource) string { // CreateBucket explains a name that is taken elsewhere
		if b := store.Buckets.Get(r.As, r.Props.Text("BucketName")); b != nil && b.Owned == r.As.Owner() {
			return b.Name
		}
		return ""
	},
	Create: provider.Op{Action: "s3:CreateBucket", Edit: func(r *provider.Resource, request provider.Map) {
		request.Set("CreateBucketConfiguration.LocationConstraint", r.As.Region)
	}},
	Read: provider.Op{Action: "s3:GetBucketLocation", Func: func(r *provider.Resource, found provider.Map) {
		found["Bucket"], found["Arn"] = r.ID, model.BucketARN(r.ID)
		found["DomainName"] = r.ID + ".s3.amazonaws.com"
		found["RegionalDomainName"] = r.ID + ".s3." + r.As.Region + ".amazonaws.com"
		found["DualStackDomainName"] = r.ID + ".s3.dualstack." + r.As.Region + ".amazonaws.com"
	}},
	Delete: provider.Op{Action: "s3:DeleteBucket"}, // it refuses a bucket that has objects
	Settings: []provider.Setting{
		publicAccess.setting(), ownership.setting(), encryption.setting(), cors.setting(), lifecycle.setting(),
		logging.setting(), notifications.setting(), accessControl, versioning,
	},
}

var accessControl = provider.Setting{
	Properties: []string{"AccessControl"},
	Set: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
		acl := cannedACLs[r.Props.Text("AccessControl")]
		if acl == "" {
			r.Fail("The AccessControl %.40s is not supported. Use a bucket policy to grant access.", r.Props.Text("AccessControl"))
		}
		r.Call("s3:PutBucketAcl", provider.Map{"Bucket": r.ID, "ACL": acl})
	}},
	Get: provider.Op{Action: "s3:GetBucketAcl", Func: func(r *provider.Resource, found provider.Map) {
		switch wanted := r.Props.Text("AccessControl"); {
		case len(found.List("Grants")) > 1:
			found["AccessControl"] = "LogDeliveryWrite"
		case cannedACLs[wanted] == "private":
			found["AccessControl"] = wanted
		default:
			found["AccessControl"] = "Private"
		}
	}},
}

// cannedACLs has the ACL for each AccessControl. On a bucket, S3 ignores those for the bucket's owner.
var cannedACLs = map[string]string{
	"": "private", "Private": "private", "BucketOwnerRead": "private", "BucketOwnerFullControl": "private",
	"LogDeliveryWrite": "log-delivery-write",
}

var bucketPolicy = &provider.Provider{
	Type: "AWS::S3::BucketPolicy", Key: "Bucket", Rename: map[string]string{"PolicyDocument": "Policy"},
	Existing: func(r *provider.Resource) string { return r.Props.Text("Bucket") },
	Create: provider.Op{Action: "s3:PutBucketPolicy", Edit: awaitBucket, Func: func(r *provider.Resource, _ provider.Map) {
		r.ID = r.Props.Text("Bucket")
	}},
	Read:     provider.Op{Action: "s3:GetBucketPolicy", Func: func(r *provider.Resource, found provider.Map) { found["Bucket"] = r.ID }},
	Delete:   provider.Op{Action: "s3:DeleteBucketPolicy"},
	Settings: []provider.Setting{{Properties: []string{"PolicyDocument"}, Set: provider.Op{Action: "s3:PutBucketPolicy"}}},
}

// awaitBucket is for templates that repeat the bucket's name instead of referring to the bucket, as some of AWS's samples do.
func awaitBucket(r *provider.Resource, request provider.Map) {
	if store.Buckets.Get(r.As, request.Text("Bucket")) == nil && r.Elapsed() < time.Minute {
		r.Wait("the bucket does not exist yet")
	}
}
