package gateway

import (
	"net/http"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/internal/apierr"
)

// headerKeys are the headers that are also condition keys, after "s3:".
var headerKeys = []string{"x-amz-acl", "x-amz-metadata-directive", "x-amz-storage-class", "x-amz-website-redirect-location", "if-match", "if-none-match"}

func (x *exchange) authorize() error {
	own, err := x.permission(x.op, x.bucket, x.out.Key, x.out.Query.Get("versionId"))
	if err != nil {
		return err
	}
	x.addRequestKeys(own.Keys)
	needs := []wire.Resource{own}
	if x.op.creates && len(x.tags) > 0 {
		own.Action = "s3:PutObjectTagging"
		needs = append(needs, own)
	}
	if s := x.out.Source; s != nil {
		read, err := x.permission(operations["GetObject"], x.source, s.Key, s.Version)
		if err != nil {
			return err
		}
		needs = append(needs, read)
	}
	return x.env.Require(x.Call, needs...)
}

// permission returns what an operation needs on an object, or on the bucket if key is empty.
func (x *exchange) permission(op operation, b *objects.Bucket, key, version string) (wire.Resource, error) {
	name := op.permission
	if version != "" {
		name = op.ofVersion
	}
	r := s3.Permission(x.Call, name, b.Bucket, key).With("s3:versionid", version)
	if !op.seesTags || !x.env.Access.UsesKey(x.Call, r, "s3:existingobjecttag/") {
		return r, nil
	}
	tags, err := b.ObjectTags(x.Call, key, version)
	if err != nil && apierr.From(err).Status >= http.StatusInternalServerError { // other errors mean that there is no object
		return r, err
	}
	for key, value := range tags {
		r.Keys["s3:ExistingObjectTag/"+key] = []string{value}
	}
	return r, nil
}

func (x *exchange) addRequestKeys(keys map[string][]string) {
	for _, name := range headerKeys {
		if value := x.Request.Header.Get(name); value != "" {
			keys["s3:"+name] = []string{value}
		}
	}
	if x.out.Key == "" {
		keys["s3:prefix"] = []string{""}
		for _, name := range []string{"prefix", "delimiter", "max-keys"} {
			if x.out.Query.Has(name) {
				keys["s3:"+name] = x.out.Query[name]
			}
		}
	}
	if x.op.permission == "PutObject" {
		final := x.Operation == "PutObject" || x.Operation == "CopyObject" || x.Operation == "CompleteMultipartUpload"
		keys["s3:ObjectCreationOperation"] = []string{strconv.FormatBool(final)}
	}
	if x.source != nil {
		keys["s3:x-amz-copy-source"] = []string{x.source.Name + "/" + x.out.Source.Key}
	}
	for key, value := range x.tags {
		keys["s3:RequestObjectTag/"+key] = []string{value}
		keys["s3:RequestObjectTagKeys"] = append(keys["s3:RequestObjectTagKeys"], key)
	}
}

// mayLearnAbsence returns an error unless the caller may list the key. Other callers must not learn that it does not exist.
func (x *exchange) mayLearnAbsence() error {
	return x.env.Require(x.Call, s3.Permission(x.Call, "ListBucket", x.bucket.Bucket, "").With("s3:prefix", x.out.Key))
}
