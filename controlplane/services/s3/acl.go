package s3

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The ACLs that a bucket can have. Neither grants access: the second one is for server access logs, which do not exist.
const (
	aclPrivate     = "private"
	aclLogDelivery = "log-delivery-write"
)

// ErrACL refuses an ACL that would grant access.
var ErrACL error = apierr.New("AccessControlListNotSupported", "ACLs that grant access are not supported. Use a bucket policy.")

func registerACL(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketAcl"), getACL)
	wire.Handle(r, writes("PutBucketAcl"), putACL)
	wire.Handle(r, reads("GetBucketOwnershipControls"), getOwnership)
	put := writes("PutBucketOwnershipControls")
	put.Partial = "the bucket's owner always owns its objects"
	wire.Handle(r, put, putOwnership)
	wire.Handle(r, writes("DeleteBucketOwnershipControls"), deleteOwnership)
}

// CheckOneACL returns an error unless a request gives its ACL in exactly one way.
func CheckOneACL(canned, grant, document bool) error {
	switch {
	case !canned && !grant && !document:
		return apierr.New("MissingSecurityHeader", "The request must have the header x-amz-acl, a grant header or an ACL in its body.")
	case canned && grant, document && (canned || grant):
		return apierr.New("InvalidRequest", "The request can have only one of the header x-amz-acl, grant headers and an ACL in its body.")
	}
	return nil
}

// NamesOnlyOwner reports whether a grant header, such as id="111122223333", names only a bucket's owner.
func NamesOnlyOwner(header string, b *model.Bucket) bool {
	for grantee := range strings.SplitSeq(header, ",") {
		if grantee = strings.TrimSpace(grantee); grantee != "id="+b.Account && grantee != `id="`+b.Account+`"` {
			return false
		}
	}
	return true
}

// SameACL reports whether a request's ACL has the same grants as a known ACL, and names no other owner.
func SameACL(given *s3.AccessControlPolicy, known *s3.GetBucketAclOutput) bool {
	summary := func(grants []*s3.Grant) (lines []string) {
		for _, g := range grants {
			to := ptr.Val(g.Grantee)
			lines = append(lines, strings.Join([]string{ptr.Val(to.ID), ptr.Val(to.URI), ptr.Val(to.EmailAddress), ptr.Val(g.Permission)}, " "))
		}
		slices.Sort(lines)
		return slices.Compact(lines)
	}
	return ptr.Or(ptr.Val(given.Owner).ID, *known.Owner.ID) == *known.Owner.ID && slices.Equal(summary(given.Grants), summary(known.Grants))
}

// setACL accepts the two ACLs that a bucket can have, in any of their forms.
func setACL(b *model.Bucket, canned, fullControl *string, document *s3.AccessControlPolicy) error {
	if err := CheckOneACL(canned != nil, fullControl != nil, document != nil); err != nil {
		return err
	}
	switch {
	case ptr.Val(canned) == aclPrivate, NamesOnlyOwner(ptr.Val(fullControl), b), document != nil && SameACL(document, OwnerACL(b)):
		b.LogDelivery = false
	case ptr.Val(canned) == aclLogDelivery, document != nil && SameACL(document, logDeliveryACL(b)):
		b.LogDelivery = true
	default:
		return ErrACL
	}
	return nil
}

// OwnerACL returns the ACL of a private bucket, which is also that of every object.
func OwnerACL(b *model.Bucket) *s3.GetBucketAclOutput {
	return &s3.GetBucketAclOutput{
		Owner:  &s3.Owner{ID: &b.Account, DisplayName: &b.Account},
		Grants: []*s3.Grant{{Grantee: &s3.Grantee{Type: new("CanonicalUser"), ID: &b.Account, DisplayName: &b.Account}, Permission: new("FULL_CONTROL")}},
	}
}

func getACL(c *action.Call, in *s3.GetBucketAclRequest) (*s3.GetBucketAclOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if b.LogDelivery {
		return logDeliveryACL(b), nil
	}
	return OwnerACL(b), nil
}

func logDeliveryACL(b *model.Bucket) *s3.GetBucketAclOutput {
	out, group := OwnerACL(b), &s3.Grantee{Type: new("Group"), URI: new("http://acs.amazonaws.com/groups/s3/LogDelivery")}
	out.Grants = append(out.Grants, &s3.Grant{Grantee: group, Permission: new("WRITE")}, &s3.Grant{Grantee: group, Permission: new("READ_ACP")})
	return out
}

func putACL(c *action.Call, in *s3.PutBucketAclRequest) (*s3.PutBucketAclResult, error) {
	return change[s3.PutBucketAclResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		return setACL(b, in.ACL, in.GrantFullControl, in.AccessControlPolicy)
	})
}

func getOwnership(c *action.Call, in *s3.GetBucketOwnershipControlsRequest) (*s3.GetBucketOwnershipControlsOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if b.Ownership == "" {
		return nil, notFound("OwnershipControlsNotFoundError", "The bucket has no ownership controls.")
	}
	rules := []*s3.OwnershipControlsRule{{ObjectOwnership: &b.Ownership}}
	return &s3.GetBucketOwnershipControlsOutput{OwnershipControls: &s3.OwnershipControls{Rules: rules}}, nil
}

func putOwnership(c *action.Call, in *s3.PutBucketOwnershipControlsRequest) (*s3.PutBucketOwnershipControlsResult, error) {
	return change[s3.PutBucketOwnershipControlsResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		if len(in.OwnershipControls.Rules) != 1 {
			return apierr.New("MalformedXML", "The ownership controls must have exactly one rule.")
		}
		b.Ownership = *in.OwnershipControls.Rules[0].ObjectOwnership
		return nil
	})
}

func deleteOwnership(c *action.Call, in *s3.DeleteBucketOwnershipControlsRequest) (*s3.DeleteBucketOwnershipControlsResult, error) {
	return change[s3.DeleteBucketOwnershipControlsResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.Ownership = ""
		return nil
	})
}
