// Code generated from gen/models and gen/members/s3.txt; DO NOT EDIT.

package s3_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, s3.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, s3.Service, table) }

var table = wiretest.Table{
	"CreateBucket": func() (query.Decodable, protocol.Output) {
		return new(s3.CreateBucketRequest), new(s3.CreateBucketOutput)
	},
	"DeleteBucket": func() (query.Decodable, protocol.Output) {
		return new(s3.DeleteBucketRequest), new(s3.DeleteBucketResult)
	},
	"HeadBucket": func() (query.Decodable, protocol.Output) { return new(s3.HeadBucketRequest), new(s3.HeadBucketOutput) },
	"ListBuckets": func() (query.Decodable, protocol.Output) {
		return new(s3.ListBucketsRequest), new(s3.ListBucketsOutput)
	},
	"GetBucketLocation": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketLocationRequest), new(s3.GetBucketLocationOutput)
	},
	"GetBucketVersioning": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketVersioningRequest), new(s3.GetBucketVersioningOutput)
	},
	"PutBucketVersioning": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketVersioningRequest), new(s3.PutBucketVersioningResult)
	},
	"GetBucketTagging": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketTaggingRequest), new(s3.GetBucketTaggingOutput)
	},
	"PutBucketTagging": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketTaggingRequest), new(s3.PutBucketTaggingResult)
	},
	"DeleteBucketTagging": func() (query.Decodable, protocol.Output) {
		return new(s3.DeleteBucketTaggingRequest), new(s3.DeleteBucketTaggingResult)
	},
	"GetBucketPolicy": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketPolicyRequest), new(s3.GetBucketPolicyOutput)
	},
	"PutBucketPolicy": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketPolicyRequest), new(s3.PutBucketPolicyResult)
	},
	"DeleteBucketPolicy": func() (query.Decodable, protocol.Output) {
		return new(s3.DeleteBucketPolicyRequest), new(s3.DeleteBucketPolicyResult)
	},
	"GetBucketPolicyStatus": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketPolicyStatusRequest), new(s3.GetBucketPolicyStatusOutput)
	},
	"GetPublicAccessBlock": func() (query.Decodable, protocol.Output) {
		return new(s3.GetPublicAccessBlockRequest), new(s3.GetPublicAccessBlockOutput)
	},
	"PutPublicAccessBlock": func() (query.Decodable, protocol.Output) {
		return new(s3.PutPublicAccessBlockRequest), new(s3.PutPublicAccessBlockResult)
	},
	"DeletePublicAccessBlock": func() (query.Decodable, protocol.Output) {
		return new(s3.DeletePublicAccessBlockRequest), new(s3.DeletePublicAccessBlockResult)
	},
	"GetBucketOwnershipControls": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketOwnershipControlsRequest), new(s3.GetBucketOwnershipControlsOutput)
	},
	"PutBucketOwnershipControls": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketOwnershipControlsRequest), new(s3.PutBucketOwnershipControlsResult)
	},
	"DeleteBucketOwnershipControls": func() (query.Decodable, protocol.Output) {
		return new(s3.DeleteBucketOwnershipControlsRequest), new(s3.DeleteBucketOwnershipControlsResult)
	},
	"GetBucketAcl": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketAclRequest), new(s3.GetBucketAclOutput)
	},
	"PutBucketAcl": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketAclRequest), new(s3.PutBucketAclResult)
	},
	"GetBucketLifecycleConfiguration": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketLifecycleConfigurationRequest), new(s3.GetBucketLifecycleConfigurationOutput)
	},
	"PutBucketLifecycleConfiguration": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketLifecycleConfigurationRequest), new(s3.PutBucketLifecycleConfigurationOutput)
	},
	"DeleteBucketLifecycle": func() (query.Decodable, protocol.Output) {
		return new(s3.DeleteBucketLifecycleRequest), new(s3.DeleteBucketLifecycleResult)
	},
	"GetBucketEncryption": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketEncryptionRequest), new(s3.GetBucketEncryptionOutput)
	},
	"PutBucketEncryption": func() (query.Decodable, protocol.Output) {
		return new(s3.PutBucketEncryptionRequest), new(s3.PutBucketEncryptionResult)
	},
	"DeleteBucketEncryption": func() (query.Decodable, protocol.Output) {
		return new(s3.DeleteBucketEncryptionRequest), new(s3.DeleteBucketEncryptionResult)
	},
	"GetBucketCors": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketCorsRequest), new(s3.GetBucketCorsOutput)
	},
	"GetBucketWebsite": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketWebsiteRequest), new(s3.GetBucketWebsiteOutput)
	},
	"GetBucketReplication": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketReplicationRequest), new(s3.GetBucketReplicationOutput)
	},
	"GetBucketLogging": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketLoggingRequest), new(s3.GetBucketLoggingOutput)
	},
	"GetBucketAccelerateConfiguration": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketAccelerateConfigurationRequest), new(s3.GetBucketAccelerateConfigurationOutput)
	},
	"GetBucketRequestPayment": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketRequestPaymentRequest), new(s3.GetBucketRequestPaymentOutput)
	},
	"GetBucketNotificationConfiguration": func() (query.Decodable, protocol.Output) {
		return new(s3.GetBucketNotificationConfigurationRequest), new(s3.NotificationConfiguration)
	},
	"GetObjectLockConfiguration": func() (query.Decodable, protocol.Output) {
		return new(s3.GetObjectLockConfigurationRequest), new(s3.GetObjectLockConfigurationOutput)
	},
}
