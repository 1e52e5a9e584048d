package cdk

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	autoDeleteTag = "aws-cdk:auto-delete-objects"
	// portion is the number of versions after which the tag and the permissions are read again.
	portion = 200
)

// autoDeleteObjects empties a bucket just before its stack deletes it.
var autoDeleteObjects = &provider.Provider{
	Type: "Custom::S3AutoDeleteObjects", Spec: customType("BucketName"),
	Create: provider.Op{Uses: []string{"ServiceToken", "BucketName"}, Func: func(r *provider.Resource, _ provider.Map) {
		if row, _ := sibling(r, "AWS::S3::Bucket", r.Props.Text("BucketName")); row == nil {
			r.Fail("The BucketName must refer to a bucket of this stack.")
		}
		asFunction(r, func() {}) // an unusable role should fail now, and not in the deletion
	}},
	Delete: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
		name := r.Props.Text("BucketName")
		switch b := store.Buckets.Get(r.As, name); {
		case b == nil || b.Owned != r.Stack.Owned:
		case !deletesBucket(r, name):
			r.Event("The objects stay, because the stack does not delete the bucket %s", name)
		default:
			asFunction(r, func() { empty(r, name) })
		}
	}},
}

// deletesBucket reports whether the stack's current phase deletes a bucket. The tag cannot tell: a bucket may still have it
// after a rollback, or when only the custom resource gets another logical ID.
func deletesBucket(r *provider.Resource, name string) bool {
	row, record := sibling(r, "AWS::S3::Bucket", name)
	if row == nil || (row.New && record.Adopted) {
		return false
	}
	policy := row.OnDelete
	if row.Replaced && row.Obsolete {
		policy = row.OnReplace
	}
	if strings.HasPrefix(policy, "Retain") {
		return false
	}

	switch r.Stack.Status {
	case model.StackDeleting:
		return !slices.Contains(r.Stack.Operation.Skip, row.Logical)
	case model.StackUpdateCleanup:
		return row.Obsolete
	case model.StackRollingBack, model.StackRevertCleanup:
		return row.New
	}
	return false
}

// empty deletes one portion in each attempt.
func empty(r *provider.Resource, name string) {
	if tags := r.Try("s3:GetBucketTagging", provider.Map{"Bucket": name}); provider.TagsIn(tags["TagSet"])[autoDeleteTag] != "true" {
		r.Event("The objects stay, because the bucket %s lacks the tag %s=true", name, autoDeleteTag)
		return
	}

	role := *r.As
	more, _ := r.Outside("portion", func(view *action.Call) (any, error) {
		role.Tx = view.Tx
		return deletePortion(r.Env, &role, name)
	}).(bool)
	if more {
		// A new step counts as progress, so the next attempt follows at once. Only the latest step is kept.
		done, _ := strconv.Atoi(r.Notes["portions"])
		r.Steps, r.Notes["portions"] = nil, strconv.Itoa(done+1)
		r.Step(r.Notes["portions"], func() {})
	}
}

// deletePortion deletes some versions as a client would, so the store refuses those that Object Lock protects.
func deletePortion(env *kit.Env, c *action.Call, name string) (more bool, err error) {
	b := env.Bucket(c, name)
	b.Author = s3.AuthorOf(c)
	if err := env.Require(c, s3.Permission(c, "ListBucketVersions", b.Bucket, "")); err != nil {
		return false, err
	}

	deleted := 0
	for history, err := range b.Histories(c, "") {
		if err != nil {
			return false, err
		}
		for _, v := range slices.Backward(history) { // a failure must not make an old version the current one
			deleted++
			if deleted > portion {
				return true, nil
			}
			if err := env.Require(c, s3.Permission(c, "DeleteObjectVersion", b.Bucket, v.Key).With("s3:versionid", v.ID)); err != nil {
				return false, err
			}
			if _, err := b.Call(c, objects.ForVersion("DeleteObject", http.MethodDelete, v.Key, v.ID), nil); err != nil {
				return false, err
			}
		}
	}
	return false, nil
}
