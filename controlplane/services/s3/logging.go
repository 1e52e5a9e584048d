package s3

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// LoggingService is the principal that writes server access logs.
const LoggingService = "logging.s3.amazonaws.com"

// maxLogPrefix leaves room in a key for the rest of a log's name.
const maxLogPrefix = 512

// registerLogging adds the actions for a bucket's server access log. Package server makes the lines, and package delivery
// writes them.
func (a *API) registerLogging(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketLogging"), getLogging)
	wire.Handle(r, writes("PutBucketLogging"), a.putLogging)
}

func getLogging(c *action.Call, in *s3.GetBucketLoggingRequest) (*s3.GetBucketLoggingOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	l := b.Logging
	if !l.Grant.Is() {
		return &s3.GetBucketLoggingOutput{}, nil
	}

	out := &s3.LoggingEnabled{TargetBucket: &l.Grant.Name, TargetPrefix: &l.Prefix}
	if l.Format == model.LogKeysSimple {
		out.TargetObjectKeyFormat = &s3.TargetObjectKeyFormat{SimplePrefix: &s3.SimplePrefix{}}
	} else if l.Format != "" {
		out.TargetObjectKeyFormat = &s3.TargetObjectKeyFormat{PartitionedPrefix: &s3.PartitionedPrefix{PartitionDateSource: &l.Format}}
	}
	return &s3.GetBucketLoggingOutput{LoggingEnabled: out}, nil
}

func (a *API) putLogging(c *action.Call, in *s3.PutBucketLoggingRequest) (*s3.PutBucketLoggingResult, error) {
	return change[s3.PutBucketLoggingResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) (err error) {
		cfg := in.BucketLoggingStatus.LoggingEnabled
		b.Logging = (model.BucketLogging{})
		if cfg == nil {
			return nil
		}

		target := store.Buckets.Get(c, *cfg.TargetBucket)
		switch {
		case !c.Knows(schema.BucketLogging):
			return store.ErrUpgrading
		case target == nil || target.Account != b.Account:
			return apierr.New("InvalidTargetBucketForLogging", "The target bucket must exist, and have the same owner as the bucket that is logged.")
		case target.Region != b.Region:
			return apierr.New("CrossLocationLoggingProhibited", "The target bucket must be in the same region as the bucket that is logged.")
		case c.Account != b.Account: // the log would act as a user of another account
			return denied("Only the account that owns a bucket can turn on its access log.")
		case len(*cfg.TargetPrefix) > maxLogPrefix:
			return invalid("TargetPrefix is longer than %d bytes.", maxLogPrefix)
		}

		b.Logging = model.BucketLogging{Grant: model.BucketGrant{Name: target.Name, Account: target.Account}, Prefix: *cfg.TargetPrefix}
		if b.Logging.Format, err = parseLogFormat(ptr.Val(cfg.TargetObjectKeyFormat)); err != nil {
			return err
		}
		if b.Logging.Grant.Caller, err = a.env.Delegate(c, LoggingService, "", b.ARN()); err != nil {
			return err
		}
		if err := a.checkLog(c, a.env, c.Tx, b); err != nil {
			return apierr.New("InvalidTargetBucketForLogging", "%s", apierr.From(err).Message)
		}
		return nil
	})
}

func parseLogFormat(f s3.TargetObjectKeyFormat) (string, error) {
	switch {
	case f.SimplePrefix != nil && f.PartitionedPrefix != nil:
		return "", malformed("TargetObjectKeyFormat must have either SimplePrefix or PartitionedPrefix.")
	case f.SimplePrefix != nil:
		return model.LogKeysSimple, nil
	case f.PartitionedPrefix != nil:
		return ptr.Or(f.PartitionedPrefix.PartitionDateSource, model.LogKeysByEventTime), nil
	}
	return "", nil
}
