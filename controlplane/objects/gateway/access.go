package gateway

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// headerKeys are the headers that are also condition keys, after "s3:".
var headerKeys = []string{
	"x-amz-acl", "x-amz-grant-full-control", "x-amz-metadata-directive", "x-amz-storage-class", "x-amz-website-redirect-location",
	"x-amz-server-side-encryption", "x-amz-server-side-encryption-aws-kms-key-id", "x-amz-server-side-encryption-customer-algorithm",
	"if-match", "if-none-match",
}

// maxKeyValue limits what policies match their patterns against. It has room for a bucket's name and an object's key.
const maxKeyValue = 2048

func (x *exchange) authorize() error {
	if err := x.takeTags(); err != nil {
		return err
	}
	if x.out.Source != nil {
		if err := x.authorizeSource(); err != nil {
			return err
		}
	}

	lockErr := x.takeLock() // only an authorized caller learns whether the bucket has Object Lock
	own, err := x.permission(x.op, x.bucket, x.out.Key, x.out.Query.Get("versionId"))
	if err != nil {
		return err
	}
	x.addRequestKeys(own.Keys)
	for name, values := range own.Keys {
		if slices.ContainsFunc(values, func(v string) bool { return len(v) > maxKeyValue }) {
			return invalid("The value of %s is longer than %d bytes.", apierr.Clip(strings.TrimPrefix(name, "s3:")), maxKeyValue)
		}
	}
	needs := []wire.Resource{own}
	for name, sets := range map[string]bool{"Tagging": len(x.tags) > 0, "Retention": x.lock.mode != "", "LegalHold": x.lock.hold != ""} {
		own.Action = "s3:PutObject" + name
		if x.op.creates && sets {
			needs = append(needs, own)
		}
	}
	x.takeBypass(x.out.Header, x.out.Key, x.out.Query.Get("versionId"))
	return cmp.Or(x.env.Require(x.Call, needs...), lockErr)
}

// authorizeSource checks the reading side of a copy. If the copy keeps the source's tags, they become the request's tags.
// The copy then needs the permission to set them, and the engine stores exactly the tags that policies saw.
func (x *exchange) authorizeSource() error {
	s := x.out.Source
	read, err := x.permission(operations["GetObject"], x.source, s.Key, s.Version)
	if err == nil {
		err = x.env.Require(x.Call, read)
	}
	if err != nil {
		return err
	}

	tags, err := x.source.ObjectTags(x.Call, s.Key, s.Version)
	switch {
	case err != nil && apierr.From(err).Status >= http.StatusInternalServerError:
		return err
	case err != nil: // there is no such object, which the engine will report
		if err := x.mayLearnAbsence(x.source, s.Key); err != nil {
			return err
		}
	}
	if directive := x.out.Header.Get("X-Amz-Tagging-Directive"); !x.op.creates || (directive != "" && directive != "COPY") {
		return nil
	}

	encoded := url.Values{}
	for key, value := range tags {
		x.tags[key] = value
		encoded.Set(key, value)
	}
	x.out.Header.Set("X-Amz-Tagging-Directive", "REPLACE")
	if len(tags) == 0 {
		return nil
	}
	x.out.Header.Set("X-Amz-Tagging", encoded.Encode())
	readTags, err := x.permission(operations["GetObjectTagging"], x.source, s.Key, s.Version)
	if err != nil {
		return err
	}
	return x.env.Require(x.Call, readTags)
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
	x.lock.addKeys(keys)
	for key, value := range x.tags {
		keys["s3:RequestObjectTag/"+key] = []string{value}
		keys["s3:RequestObjectTagKeys"] = append(keys["s3:RequestObjectTagKeys"], key)
	}
}

// mayLearnAbsence returns an error unless the caller may list the key. Other callers must not learn that it does not exist.
func (x *exchange) mayLearnAbsence(b *objects.Bucket, key string) error {
	return x.env.Require(x.Call, s3.Permission(x.Call, "ListBucket", b.Bucket, "").With("s3:prefix", key))
}
