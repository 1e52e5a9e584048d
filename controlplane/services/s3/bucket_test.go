package s3_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestCreateBucketAgain(t *testing.T) {
	const create = `CreateBucket {"Bucket":"data"}`
	newOwner(t).Refused("BucketAlreadyOwnedByYou", create)

	c := servicetest.NewCaller(t, "s3", func(cfg *services.Config) {
		cfg.Objects, cfg.EC2.Regions[0].Name = servicetest.EmptyStore{}, "us-east-1"
	}).Root(servicetest.Account, "us-east-1")
	c.Do(create)
	id := store.Buckets.Get(c.DB.Stale(), "data").ID
	c.Do(create)
	if store.Buckets.Get(c.DB.Stale(), "data").ID != id {
		t.Error("the bucket was replaced")
	}
	c.Refused("BucketAlreadyOwnedByYou", `CreateBucket {"Bucket":"data","x-amz-bucket-object-lock-enabled":true}`)
}
