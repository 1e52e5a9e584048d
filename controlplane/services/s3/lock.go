package s3

import (
	"context"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxRetentionYears is S3's limit for a default retention.
const maxRetentionYears = 100

func (a *API) registerLock(r *kit.Registry) {
	wire.Handle(r, reads("GetObjectLockConfiguration"), getLock)
	wire.HandlePrepared(r, writes("PutObjectLockConfiguration"), a.setLockInStore, putLock)
}

func getLock(c *action.Call, in *s3.GetObjectLockConfigurationRequest) (*s3.GetObjectLockConfigurationOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if !b.Lock.Enabled {
		return nil, lacks("ObjectLockConfigurationNotFoundError", "Object Lock")
	}

	cfg := &s3.ObjectLockConfiguration{ObjectLockEnabled: new("Enabled")}
	if l := b.Lock; l.Mode != "" {
		cfg.Rule = &s3.ObjectLockRule{DefaultRetention: &s3.DefaultRetention{Mode: &l.Mode, Days: ptr.NonZero(l.Days), Years: ptr.NonZero(l.Years)}}
	}
	return &s3.GetObjectLockConfigurationOutput{ObjectLockConfiguration: cfg}, nil
}

// parseLock checks a new configuration for a bucket.
func parseLock(b *model.Bucket, cfg *s3.ObjectLockConfiguration) (model.BucketLock, error) {
	d := ptr.Val(ptr.Val(cfg.Rule).DefaultRetention)
	lock := model.BucketLock{Enabled: true, Mode: ptr.Val(d.Mode), Days: ptr.Val(d.Days), Years: ptr.Val(d.Years)}
	switch {
	case cfg.ObjectLockEnabled == nil:
		return lock, malformed("ObjectLockEnabled must be Enabled. Object Lock cannot be turned off.")
	case cfg.Rule != nil && (d.Mode == nil || (d.Days == nil) == (d.Years == nil)):
		return lock, malformed("A default retention must have a Mode, and either Days or Years.")
	case cfg.Rule != nil && (lock.Days+lock.Years < 1 || lock.Days > 365*maxRetentionYears || lock.Years > maxRetentionYears):
		return lock, apierr.New("InvalidRetentionPeriod", "The default retention must be between 1 day and %d years.", maxRetentionYears)
	case b.Versioning != model.VersioningEnabled:
		return lock, wrongState("Object Lock requires versioning. Enable versioning on the bucket first.")
	}
	return lock, nil
}

// setLockInStore runs before the transaction, so that the row never promises locks that the store cannot keep.
func (a *API) setLockInStore(ctx context.Context, in *s3.PutObjectLockConfigurationRequest) (any, error) {
	c := action.Of(ctx)
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if _, err := parseLock(b, in.ObjectLockConfiguration); err != nil {
		return nil, err
	}
	if !c.Knows(schema.ObjectLock) {
		return nil, store.ErrUpgrading
	}
	return b.ID, a.enableLock(ctx, b)
}

func (a *API) enableLock(ctx context.Context, b *model.Bucket) error {
	_, err := a.client(b).Call(ctx, objects.Request{Ticket: objects.Ticket{Operation: "EnableObjectLock"}, Method: http.MethodPost}, nil)
	return err
}

func putLock(c *action.Call, in *s3.PutObjectLockConfigurationRequest) (*s3.PutObjectLockConfigurationOutput, error) {
	return change[s3.PutObjectLockConfigurationOutput](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) (err error) {
		if c.Prepared != b.ID {
			return errReplaced
		}
		b.Lock, err = parseLock(b, in.ObjectLockConfiguration)
		return err
	})
}

// checkSuspension keeps versioning on for a bucket with replication or Object Lock. Otherwise a write could replace a version
// that is pending or locked.
func checkSuspension(b *model.Bucket, versioning string) error {
	if len(b.Replication.Rules) > 0 && versioning != model.VersioningEnabled {
		return apierr.WithStatus(http.StatusConflict, "InvalidBucketState", "Versioning cannot be suspended while the bucket has a replication configuration.")
	}
	if b.Lock.Enabled && versioning != model.VersioningEnabled {
		return wrongState("Versioning cannot be suspended, because the bucket has Object Lock.")
	}
	return nil
}

func wrongState(message string) error {
	return apierr.WithStatus(http.StatusConflict, "InvalidBucketState", "%s", message)
}
