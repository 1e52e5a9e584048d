package s3

import (
	"cmp"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	"s3:x-amz-grant-read*":         "these grants are refused",
	"s3:x-amz-grant-write*":        "these grants are refused",
	"s3:x-amz-bucket-namespace":    "only the global namespace is accepted",
	"s3:AccessGrantsInstanceArn":   "there are no access grants",
	"s3:isReplicationPauseRequest": "replication cannot be paused",
	"HeadBucket s3:prefix":         "only listings have it",
	"HeadBucket s3:delimiter":      "only listings have it",
	"HeadBucket s3:max-keys":       "only listings have it",
}

// ObjectKeys are the condition keys of requests for objects. Package gateway serves these requests, outside the registry.
var ObjectKeys = []string{
	"s3:prefix", "s3:delimiter", "s3:max-keys", "s3:versionid", "s3:if-match", "s3:if-none-match", "s3:ObjectCreationOperation",
	"s3:ExistingObjectTag/*", "s3:RequestObjectTag/*", "s3:RequestObjectTagKeys",
	"s3:x-amz-acl", "s3:x-amz-copy-source", "s3:x-amz-metadata-directive", "s3:x-amz-storage-class", "s3:x-amz-website-redirect-location",
	"s3:x-amz-server-side-encryption", "s3:x-amz-server-side-encryption-aws-kms-key-id", "s3:x-amz-server-side-encryption-customer-algorithm",
	"s3:x-amz-grant-full-control", "s3:object-lock-mode", "s3:object-lock-retain-until-date", "s3:object-lock-remaining-retention-days", "s3:object-lock-legal-hold",
}

// Permission returns the permission for an action, such as GetObject, on a bucket or one of its keys. It has the condition
// keys that all of S3's actions share.
func Permission(c *action.Call, name string, b *model.Bucket, key string) wire.Resource {
	r := wire.Resource{ARN: b.ARN(), Keys: map[string][]string{}}
	if name != "" {
		r.Action = "s3:" + name
	}
	if key != "" {
		r.ARN += "/" + key
	}
	r.Owner, r.Policy = b.Account, effectivePolicy(c, b)
	set := func(key, value string) {
		if value != "" {
			r.Keys[key] = []string{value}
		}
	}
	s := c.Identity.Signature
	set("s3:ResourceAccount", b.Account)
	set("aws:ResourceAccount", b.Account)
	set("aws:RequestedRegion", b.Region) // a bucket answers whichever region a request is signed for
	set("s3:signatureversion", s.Algorithm)
	set("s3:x-amz-content-sha256", s.Payload)
	set("s3:TlsVersion", s.TLS)
	switch {
	case s.Form:
		set("s3:authType", "POST")
	case s.Presigned:
		set("s3:authType", "REST-QUERY-STRING")
	case s.Algorithm != "":
		set("s3:authType", "REST-HEADER")
	}
	if !s.Time.IsZero() {
		set("s3:signatureAge", strconv.FormatInt(max(time.Since(s.Time).Milliseconds(), 0), 10))
	}
	return r
}

func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	name := "*" // of ListBuckets
	if member := reflect.ValueOf(in).Elem().FieldByName("Bucket"); member.IsValid() {
		name = ptr.Val(member.Interface().(*string))
	}
	b := store.Buckets.Get(c, name)
	r := Permission(c, "", cmp.Or(b, &model.Bucket{Name: name, Owned: c.Owner()}), "")
	switch in := in.(type) {
	case *s3.ListBucketsRequest:
		return []wire.Resource{r}
	case *s3.CreateBucketRequest:
		if b != nil && b.Account != c.Account {
			r.Missing = errNameTaken
		}
		return creation(r, in)
	case *s3.PutBucketAclRequest:
		r = r.With("s3:x-amz-acl", ptr.Val(in.ACL)).With("s3:x-amz-grant-full-control", ptr.Val(in.GrantFullControl))
	}
	if b == nil {
		r.Missing = errNoSuchBucket // names are public, because they are unique in the cloud
	}
	if in, ok := in.(*s3.PutBucketReplicationRequest); ok && in.ReplicationConfiguration != nil {
		return append([]wire.Resource{r}, replicationNeeds(c, r.ARN, in.ReplicationConfiguration)...)
	}
	return []wire.Resource{r}
}

// creation returns the permissions for a new bucket and for the settings that come with it.
func creation(r wire.Resource, in *s3.CreateBucketRequest) []wire.Resource {
	cfg := ptr.Val(in.CreateBucketConfiguration)
	r = r.With("s3:x-amz-acl", ptr.Val(in.ACL)).With("s3:x-amz-object-ownership", ptr.Val(in.ObjectOwnership)).
		With("s3:x-amz-grant-full-control", ptr.Val(in.GrantFullControl)).
		With("s3:locationconstraint", ptr.Val(cfg.LocationConstraint)).With("aws:RequestedRegion", ptr.Val(cfg.LocationConstraint))
	for _, t := range cfg.Tags {
		r.Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
		r.Keys["aws:TagKeys"] = append(r.Keys["aws:TagKeys"], ptr.Val(t.Key))
	}

	needs := []wire.Resource{r}
	also := func(name string) {
		r.Action = name
		needs = append(needs, r)
	}
	if len(cfg.Tags) > 0 {
		also("s3:TagResource")
	}
	if ptr.Val(in.ObjectLockEnabledForBucket) {
		also("s3:PutBucketObjectLockConfiguration")
		also("s3:PutBucketVersioning")
	}
	return needs
}

func bucketOf(c *action.Call, resource arn.ARN) *model.Bucket {
	name, _, _ := strings.Cut(resource.Resource, "/")
	return store.Buckets.Get(c, name)
}

func tagsOf(c *action.Call, resource arn.ARN) model.Tags { return ptr.Val(bucketOf(c, resource)).Tags }

func policyOf(c *action.Call, resource arn.ARN) (owner, policy string) {
	if b := bucketOf(c, resource); b != nil {
		return b.Account, effectivePolicy(c, b)
	}
	return "", ""
}

// effectivePolicy applies RestrictPublicBuckets: a public policy then allows nothing to callers outside the account.
func effectivePolicy(c *action.Call, b *model.Bucket) string {
	if b.Public && b.Block.Restrict && c.Identity.Account != b.Account {
		return ""
	}
	return b.Policy
}
