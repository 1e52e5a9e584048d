package s3

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// registerAbsentSettings adds the actions that read settings which no bucket can have. Terraform calls them for every bucket.
func registerAbsentSettings(r *kit.Registry) {
	wire.Handle(r, unset(reads("GetBucketWebsite")),
		func(c *action.Call, in *s3.GetBucketWebsiteRequest) (*s3.GetBucketWebsiteOutput, error) {
			return nil, cmp.Or(exists(c, in.Bucket, in.ExpectedBucketOwner), lacks("NoSuchWebsiteConfiguration", "website"))
		})
	wire.Handle(r, unset(reads("GetBucketAccelerateConfiguration")),
		func(c *action.Call, in *s3.GetBucketAccelerateConfigurationRequest) (*s3.GetBucketAccelerateConfigurationOutput, error) {
			return &s3.GetBucketAccelerateConfigurationOutput{}, exists(c, in.Bucket, in.ExpectedBucketOwner)
		})
	wire.Handle(r, unset(reads("GetBucketRequestPayment")),
		func(c *action.Call, in *s3.GetBucketRequestPaymentRequest) (*s3.GetBucketRequestPaymentOutput, error) {
			return &s3.GetBucketRequestPaymentOutput{Payer: new("BucketOwner")}, exists(c, in.Bucket, in.ExpectedBucketOwner)
		})
}

func unset(s wire.Spec) wire.Spec {
	s.Partial = "the setting cannot be turned on"
	return s
}

func exists(c *action.Call, name, expectedOwner *string) error {
	_, err := Find(c, name, expectedOwner)
	return err
}

func lacks(code, kind string) error {
	return notFound(code, "The bucket has no %s configuration.", kind)
}
