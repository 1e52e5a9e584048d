package s3

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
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

func setACL(b *model.Bucket, canned string) error {
	if canned != aclPrivate && canned != aclLogDelivery {
		return ErrACL
	}
	b.LogDelivery = canned == aclLogDelivery
	return nil
}

// OwnerACL returns the ACL of a private bucket, which is also that of every object.
func OwnerACL(b *model.Bucket) *s3.GetBucketAclOutput {
	return &s3.GetBucketAclOutput{
		Owner:  &s3.Owner{ID: &b.Account},
		Grants: []*s3.Grant{{Grantee: &s3.Grantee{Type: new("CanonicalUser"), ID: &b.Account}, Permission: new("FULL_CONTROL")}},
	}
}

func getACL(c *action.Call, in *s3.GetBucketAclRequest) (*s3.GetBucketAclOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	out := OwnerACL(b)
	if b.LogDelivery {
		group := &s3.Grantee{Type: new("Group"), URI: new("http://acs.amazonaws.com/groups/s3/LogDelivery")}
		out.Grants = append(out.Grants, &s3.Grant{Grantee: group, Permission: new("WRITE")}, &s3.Grant{Grantee: group, Permission: new("READ_ACP")})
	}
	return out, nil
}

func putACL(c *action.Call, in *s3.PutBucketAclRequest) (*s3.PutBucketAclResult, error) {
	return change[s3.PutBucketAclResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error { return setACL(b, *in.ACL) })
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
