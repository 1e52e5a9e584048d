// Package delivery lets other services use S3 buckets: it delivers logs, and reads and writes the files of imports and
// exports. It checks the bucket's owner and the current policies on every use (ADR 213).
package delivery

import (
	"cmp"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Service uses buckets for the other services and for hosts.
type Service struct {
	Env *kit.Env
	DB  store.DB
}

// open returns the bucket of a grant.
func open(env *kit.Env, r store.Reader, g model.BucketGrant) (*objects.Bucket, error) {
	b := env.Bucket(r, g.Name)
	if b == nil || b.Account != g.Account {
		return nil, apierr.New("NoSuchBucket", "The account %s no longer has the bucket %s.", g.Account, g.Name)
	}
	if b.Refusal != nil {
		return nil, b.Refusal
	}
	return b, nil
}

// existingTags begins the condition keys that only the object's store can answer.
const existingTags = "s3:existingobjecttag/"

// Read returns an object if the caller may read it. version may be empty. The caller must close the body.
// Do not call it in a transaction that writes.
func Read(env *kit.Env, c *action.Call, b *objects.Bucket, key, version string) (*http.Response, error) {
	name := "GetObject"
	if version != "" {
		name = "GetObjectVersion"
	}
	need := s3.Permission(c, name, b.Bucket, key).With("s3:versionid", version)
	var missing error
	if env.Access.UsesKey(c, need, existingTags) {
		var tags model.Tags
		if tags, missing = b.ObjectTags(c, key, version); apierr.Is(missing, "ServiceUnavailable") {
			return nil, missing
		}
		for key, value := range tags {
			need.Keys["s3:ExistingObjectTag/"+key] = []string{value}
		}
	}
	if err := cmp.Or(objects.CheckKey(key), env.Require(c, need), missing); err != nil {
		return nil, err
	}
	s3.UseKeysAs(env, c, b)
	return b.Get(c, key, version)
}
