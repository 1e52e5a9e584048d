package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func init() {
	exempt["s3"] = map[string]string{"PutBucketEncryption *": "each upload checks its own caller's permission to use the key"}
	fixtures["s3"] = func(w *world) {
		w.Objects = servicetest.EmptyStore{}
		do[s3.CreateBucketOutput](w, "s3:CreateBucket", &s3.CreateBucketRequest{
			Bucket: new("data"), CreateBucketConfiguration: &s3.CreateBucketConfiguration{Tags: []*s3.Tag{{Key: new("team"), Value: new("a")}}},
		})
		w.set(map[string]string{"Bucket": "data", "ResourceArn": "arn:aws:s3:::data"})
	}
	fixtures["s3control"] = fixtures["s3"]
}
