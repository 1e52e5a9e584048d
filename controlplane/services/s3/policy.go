package s3

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxPolicy is S3's limit, in characters other than white space. The whole text may be four times as long.
const maxPolicy = 20 << 10

var (
	errNoPolicy      = notFound("NoSuchBucketPolicy", "The bucket policy does not exist.")
	errForeignPolicy = apierr.WithStatus(http.StatusMethodNotAllowed, "MethodNotAllowed", "Only the bucket's own account can use its policy actions.")
)

func registerPolicy(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketPolicy"), getPolicy)
	wire.Handle(r, reads("GetBucketPolicyStatus"), getPolicyStatus)
	wire.Handle(r, writes("PutBucketPolicy"), putPolicy)
	wire.Handle(r, writes("DeleteBucketPolicy"), deletePolicy)
	wire.Handle(r, reads("GetPublicAccessBlock"), getBlock)
	wire.Handle(r, writes("PutPublicAccessBlock"), putBlock)
	wire.Handle(r, writes("DeletePublicAccessBlock"), deleteBlock)
}

func getPolicy(c *action.Call, in *s3.GetBucketPolicyRequest) (*s3.GetBucketPolicyOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	switch {
	case err != nil:
		return nil, err
	case b.Account != c.Account:
		return nil, errForeignPolicy
	case b.Policy == "":
		return nil, errNoPolicy
	}
	return &s3.GetBucketPolicyOutput{Policy: new(iam.ShowPolicy(c, policy.Resource, b.Policy))}, nil
}

func getPolicyStatus(c *action.Call, in *s3.GetBucketPolicyStatusRequest) (*s3.GetBucketPolicyStatusOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if b.Policy == "" {
		return nil, errNoPolicy
	}
	return &s3.GetBucketPolicyStatusOutput{PolicyStatus: &s3.PolicyStatus{IsPublic: &b.Public}}, nil
}

func putPolicy(c *action.Call, in *s3.PutBucketPolicyRequest) (*s3.PutBucketPolicyResult, error) {
	return change[s3.PutBucketPolicyResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		if b.Account != c.Account {
			return errForeignPolicy
		}
		if policy.Size(*in.Policy) > maxPolicy || len(*in.Policy) > 4*maxPolicy {
			return apierr.New("MalformedPolicy", "The policy is larger than %d characters.", maxPolicy)
		}
		parsed, err := policy.Parse(policy.Resource, policy.TrimBOM(*in.Policy))
		if err != nil {
			return apierr.New("MalformedPolicy", "The policy is not valid: %v.", err)
		}
		for _, s := range parsed.Statements {
			if !s.OnlyWithin(b.ARN()) {
				return apierr.New("MalformedPolicy", "Policy has invalid resource: statement %d must name %s or its objects.", s.Index+1, b.ARN())
			}
		}
		if b.Public = parsed.Public(); b.Public && b.Block.BlockPolicy {
			return denied("The policy is public, and the bucket's public access block has BlockPublicPolicy. Change that setting first.")
		}
		if b.Policy, err = iam.BindPolicy(c, policy.Resource, *in.Policy); err != nil {
			return apierr.New("MalformedPolicy", "Invalid principal in policy: %v.", err)
		}
		return nil
	})
}

func deletePolicy(c *action.Call, in *s3.DeleteBucketPolicyRequest) (*s3.DeleteBucketPolicyResult, error) {
	return change[s3.DeleteBucketPolicyResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		if b.Account != c.Account {
			return errForeignPolicy
		}
		b.Policy, b.Public = "", false
		return nil
	})
}

func getBlock(c *action.Call, in *s3.GetPublicAccessBlockRequest) (*s3.GetPublicAccessBlockOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if !b.HasBlock {
		return nil, notFound("NoSuchPublicAccessBlockConfiguration", "The bucket has no public access block.")
	}
	return &s3.GetPublicAccessBlockOutput{PublicAccessBlockConfiguration: &s3.PublicAccessBlockConfiguration{
		BlockPublicAcls: &b.Block.BlockACLs, IgnorePublicAcls: &b.Block.IgnoreACLs,
		BlockPublicPolicy: &b.Block.BlockPolicy, RestrictPublicBuckets: &b.Block.Restrict,
	}}, nil
}

func putBlock(c *action.Call, in *s3.PutPublicAccessBlockRequest) (*s3.PutPublicAccessBlockResult, error) {
	return change[s3.PutPublicAccessBlockResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		p := in.PublicAccessBlockConfiguration
		b.HasBlock, b.Block = true, model.PublicAccessBlock{
			BlockACLs: ptr.Val(p.BlockPublicAcls), IgnoreACLs: ptr.Val(p.IgnorePublicAcls),
			BlockPolicy: ptr.Val(p.BlockPublicPolicy), Restrict: ptr.Val(p.RestrictPublicBuckets),
		}
		return nil
	})
}

func deleteBlock(c *action.Call, in *s3.DeletePublicAccessBlockRequest) (*s3.DeletePublicAccessBlockResult, error) {
	return change[s3.DeletePublicAccessBlockResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.HasBlock, b.Block = false, model.PublicAccessBlock{}
		return nil
	})
}
