package s3

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerBuckets(r *kit.Registry) {
	wire.HandlePrepared(r, writes("CreateBucket"), a.createInStore, a.createBucket)
	wire.HandlePrepared(r, writes("DeleteBucket"), a.deleteFromStore, deleteBucket)
	wire.Handle(r, reads("HeadBucket"), headBucket)
	wire.Handle(r, reads("GetBucketLocation"), getLocation)
	wire.Handle(r, reads("ListBuckets"), listBuckets)
}

// firstRegion is S3's oldest region, which has its own rules.
const firstRegion = "us-east-1"

var (
	nameForm = lazy.Regexp(`^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$`)

	errNameTaken = apierr.WithStatus(http.StatusConflict, "BucketAlreadyExists",
		"The bucket name is taken. All accounts share one namespace, so choose another name.")
	errReplaced = apierr.WithStatus(http.StatusConflict, "OperationAborted", "Another request has changed the bucket. Try again.")
)

// CheckName returns an error unless a text can be the name of a bucket.
func CheckName(name string) error {
	_, notAddress := netip.ParseAddr(name)
	if !nameForm.MatchString(name) || notAddress == nil || strings.HasSuffix(name, ".s3") ||
		slices.ContainsFunc([]string{"..", ".-", "-."}, func(pair string) bool { return strings.Contains(name, pair) }) {
		return apierr.New("InvalidBucketName", "The bucket name %q is not valid. It must be a DNS name of 3 to 63 lowercase letters, "+
			"digits, hyphens and dots that is not an IP address and does not end in .s3.", apierr.Clip(name))
	}
	return nil
}

// newBucket checks a request against the state, and returns the row without its place in a store.
func (a *API) newBucket(c *action.Call, in *s3.CreateBucketRequest) (b *model.Bucket, err error) {
	cfg := ptr.Val(in.CreateBucketConfiguration)
	b = &model.Bucket{
		Name: *in.Bucket, Owned: model.Owned{Account: c.Account, Region: cmp.Or(ptr.Val(cfg.LocationConstraint), c.Region)},
		Ownership: ptr.Or(in.ObjectOwnership, model.OwnerEnforced),
		HasBlock:  true, Block: model.PublicAccessBlock{BlockACLs: true, IgnoreACLs: true, BlockPolicy: true, Restrict: true},
	}
	if err := CheckName(b.Name); err != nil {
		return nil, err
	}
	if !slices.Contains(a.regions, b.Region) {
		return nil, apierr.New("InvalidLocationConstraint", "The location %q is not a region of this cloud: %s.", apierr.Clip(b.Region), strings.Join(a.regions, ", "))
	}
	if b.Tags, err = parseTags(cfg.Tags); err != nil {
		return nil, err
	}
	if ptr.Val(in.ObjectLockEnabledForBucket) {
		if !c.Knows(schema.ObjectLock) {
			return nil, store.ErrUpgrading
		}
		b.Lock.Enabled, b.Versioning = true, model.VersioningEnabled
	}
	if old := store.Buckets.Get(c, b.Name); old != nil && old.Account == c.Account {
		return nil, apierr.WithStatus(http.StatusConflict, "BucketAlreadyOwnedByYou", "You already own a bucket with this name.")
	} else if old != nil {
		return nil, errNameTaken
	}
	if in.ACL != nil || in.GrantFullControl != nil {
		if err := setACL(b, in.ACL, in.GrantFullControl, nil); err != nil {
			return nil, err
		}
	}
	if limit := a.limits.Of(c, c.Account, a.regions[0], &quotaBuckets); store.BucketsByAccount.Count(c, c.Account) >= limit {
		return nil, apierr.New("TooManyBuckets", "The account has reached its quota of %d buckets.", limit)
	}
	return b, nil
}

// isRepeated reports whether a request without settings names a bucket that the caller already has in us-east-1. For
// historical reasons, such a request succeeds there.
func isRepeated(c *action.Call, in *s3.CreateBucketRequest) bool {
	b := store.Buckets.Get(c, *in.Bucket)
	return b != nil && b.Account == c.Account && b.Region == firstRegion && c.Region == firstRegion && ptr.Or(in.ACL, aclPrivate) == aclPrivate &&
		in.CreateBucketConfiguration == nil && in.GrantFullControl == nil && in.ObjectOwnership == nil && !ptr.Val(in.ObjectLockEnabledForBucket)
}

// createInStore runs before the transaction. If that fails, an empty directory stays behind.
func (a *API) createInStore(ctx context.Context, in *s3.CreateBucketRequest) (any, error) {
	c := action.Of(ctx)
	if isRepeated(c, in) {
		return nil, nil
	}
	b, err := a.newBucket(c, in)
	if err != nil {
		return nil, err
	}
	if a.env.Objects == nil {
		return nil, apierr.New("NotImplemented", "This server does not store objects.")
	}
	if b.Store, err = objects.ChooseStore(ctx, a.env.Objects, c); err != nil {
		return nil, objects.Unavailable(err)
	}
	b.ID = objects.NewBucketID(b.Store, b.Account)
	if c.RequestID != "" {
		// If a new leader repeats the request, it must find the same directory.
		b.ID = fmt.Sprintf("%s%.8x", objects.AccountPrefix(b.ID), sha256.Sum256([]byte(c.RequestID+" "+b.Name)))
	}
	if err := a.client(b).Create(ctx); err != nil || !b.Lock.Enabled {
		return b, err
	}

	if err := a.client(b).SetVersioning(ctx, b.Versioning); err != nil {
		return nil, err
	}
	return b, a.enableLock(ctx, b)
}

func (a *API) createBucket(c *action.Call, in *s3.CreateBucketRequest) (*s3.CreateBucketOutput, error) {
	out := &s3.CreateBucketOutput{Location: new("/" + *in.Bucket), BucketArn: new(model.BucketARN(*in.Bucket))}
	if isRepeated(c, in) {
		return out, nil
	}
	b, err := a.newBucket(c, in)
	if err != nil {
		return nil, err
	}
	placed, ok := c.Prepared.(*model.Bucket)
	if !ok { // the bucket existed a moment ago
		return nil, errReplaced
	}

	b.Store, b.ID, b.Created = placed.Store, placed.ID, c.Now()
	if err := a.addKey(c.Tx, b); err != nil {
		return nil, err
	}
	return out, store.Buckets.Put(c.Tx, b)
}

// deleteFromStore runs first, because only the store can refuse writes at the moment at which it finds the bucket empty.
func (a *API) deleteFromStore(ctx context.Context, in *s3.DeleteBucketRequest) (any, error) {
	b, err := Find(action.Of(ctx), in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	return b.ID, a.client(b).Remove(ctx)
}

func deleteBucket(c *action.Call, in *s3.DeleteBucketRequest) (*s3.DeleteBucketResult, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if c.Prepared != b.ID {
		return nil, errReplaced
	}
	return &s3.DeleteBucketResult{}, store.Buckets.Delete(c.Tx, b.Name)
}

func headBucket(c *action.Call, in *s3.HeadBucketRequest) (*s3.HeadBucketOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	return &s3.HeadBucketOutput{BucketArn: new(b.ARN()), BucketRegion: &b.Region, AccessPointAlias: new(false)}, nil
}

func getLocation(c *action.Call, in *s3.GetBucketLocationRequest) (*s3.GetBucketLocationOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if b.Region == firstRegion { // it has no name here
		return &s3.GetBucketLocationOutput{LocationConstraint: new("")}, nil
	}
	return &s3.GetBucketLocationOutput{LocationConstraint: &b.Region}, nil
}

func listBuckets(c *action.Call, in *s3.ListBucketsRequest) (*s3.ListBucketsOutput, error) {
	pager := kit.Pager{Max: 10_000, Invalid: "InvalidArgument"}
	rows, next, err := kit.Page(c, pager, in.MaxBuckets, ptr.NonZero(ptr.Val(in.ContinuationToken)), kit.Listing[*model.Bucket]{
		Name: "ListBuckets", Rows: store.BucketsByAccount.All(c, c.Account), Key: func(b *model.Bucket) string { return b.Name },
		Match: func(b *model.Bucket) bool {
			return strings.HasPrefix(b.Name, ptr.Val(in.Prefix)) && ptr.Or(in.BucketRegion, b.Region) == b.Region
		},
	})
	out := &s3.ListBucketsOutput{Owner: &s3.Owner{ID: &c.Account, DisplayName: &c.Account}, Prefix: in.Prefix, ContinuationToken: next, Buckets: []*s3.Bucket{}}
	for _, b := range rows {
		out.Buckets = append(out.Buckets, &s3.Bucket{Name: &b.Name, CreationDate: &b.Created, BucketRegion: &b.Region, BucketArn: new(b.ARN())})
	}
	return out, err
}
