package s3

import (
	"cmp"
	"crypto/rand"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// S3's limits, and one that keeps a number of days from overflowing a duration.
const (
	maxRules  = 1000
	maxRuleID = 255
	maxDays   = 100_000
)

func registerLifecycle(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketLifecycleConfiguration"), getLifecycle)
	put := writes("PutBucketLifecycleConfiguration")
	put.Partial = "no transitions, because there is one storage class"
	wire.Handle(r, put, putLifecycle)
	wire.Handle(r, writes("DeleteBucketLifecycle"), deleteLifecycle)
}

func putLifecycle(c *action.Call, in *s3.PutBucketLifecycleConfigurationRequest) (*s3.PutBucketLifecycleConfigurationOutput, error) {
	minimum := ptr.Or(in.TransitionDefaultMinimumObjectSize, "all_storage_classes_128K")
	_, err := change[struct{}](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		if len(in.LifecycleConfiguration.Rules) > maxRules {
			return invalid("A bucket can have at most %d lifecycle rules.", maxRules)
		}
		b.Lifecycle, b.TransitionMinimum = nil, minimum
		seen := map[string]bool{}
		for i, given := range in.LifecycleConfiguration.Rules {
			rule := model.BucketRule{ID: cmp.Or(ptr.Val(given.ID), rand.Text()), Enabled: *given.Status == "Enabled"}
			if seen[rule.ID] || len(rule.ID) > maxRuleID {
				return invalid("The ID of rule %d must be unique, and have at most %d characters.", i+1, maxRuleID)
			}
			if err := cmp.Or(parseFilter(&rule, given), parseActions(&rule, given)); err != nil {
				return err
			}
			b.Lifecycle, seen[rule.ID] = append(b.Lifecycle, rule), true
		}
		return nil
	})
	return &s3.PutBucketLifecycleConfigurationOutput{TransitionDefaultMinimumObjectSize: &minimum}, err
}

func countTrue(all ...bool) int { return len(slices.DeleteFunc(all, func(b bool) bool { return !b })) }

// maxPrefix is the length of the longest key.
const maxPrefix = 1024

func parseFilter(rule *model.BucketRule, in *s3.LifecycleRule) (err error) {
	f := in.Filter
	if (f == nil) == (in.Prefix == nil) {
		return apierr.New("MalformedXML", "A lifecycle rule needs either Filter or Prefix. An empty Filter selects all objects.")
	}
	if max(len(ptr.Val(in.Prefix)), len(ptr.Val(ptr.Val(f).Prefix)), len(ptr.Val(ptr.Val(ptr.Val(f).And).Prefix))) > maxPrefix {
		return invalid("A prefix can have at most %d bytes.", maxPrefix)
	}
	if f == nil {
		rule.Filter, rule.Prefix = model.FilterLegacy, *in.Prefix
		return nil
	}
	all := &s3.LifecycleRuleAndOperator{Prefix: f.Prefix, ObjectSizeGreaterThan: f.ObjectSizeGreaterThan, ObjectSizeLessThan: f.ObjectSizeLessThan}
	if f.Tag != nil {
		all.Tags = []*s3.Tag{f.Tag}
	}
	switch n := countTrue(f.Prefix != nil, f.Tag != nil, f.ObjectSizeGreaterThan != nil, f.ObjectSizeLessThan != nil, f.And != nil); {
	case n > 1:
		return apierr.New("MalformedXML", "A filter with several conditions must have them all in And.")
	case n == 0:
		rule.Filter = model.FilterEmpty
	case f.And == nil:
		rule.Filter = model.FilterSingle
	default:
		rule.Filter, all = model.FilterAnd, f.And
	}
	rule.Prefix, rule.Smaller = ptr.Val(all.Prefix), ptr.Val(all.ObjectSizeLessThan)
	rule.Larger, rule.HasLarger = ptr.Val(all.ObjectSizeGreaterThan), all.ObjectSizeGreaterThan != nil
	if rule.Larger < 0 || (all.ObjectSizeLessThan != nil && rule.Smaller <= rule.Larger) {
		return invalid("ObjectSizeLessThan must be larger than ObjectSizeGreaterThan, which must not be negative.")
	}
	rule.Tags, err = parseTags(all.Tags)
	return err
}

func parseActions(rule *model.BucketRule, in *s3.LifecycleRule) error {
	current, older := ptr.Val(in.Expiration), ptr.Val(in.NoncurrentVersionExpiration)
	uploads := ptr.Val(in.AbortIncompleteMultipartUpload).DaysAfterInitiation
	for _, n := range []*int64{current.Days, older.NoncurrentDays, older.NewerNoncurrentVersions, uploads} {
		if n != nil && (*n < 1 || *n > maxDays) {
			return invalid("A number of days or versions in a lifecycle rule must be from 1 to %d.", maxDays)
		}
	}
	rule.Days, rule.Date, rule.DeleteMarkers = ptr.Val(current.Days), ptr.Val(current.Date), ptr.Val(current.ExpiredObjectDeleteMarker)
	rule.NoncurrentDays, rule.KeepNoncurrent, rule.UploadDays = ptr.Val(older.NoncurrentDays), ptr.Val(older.NewerNoncurrentVersions), ptr.Val(uploads)
	switch expirations := countTrue(rule.Days > 0, current.Date != nil, rule.DeleteMarkers); {
	case expirations > 1:
		return apierr.New("MalformedXML", "An expiration can have only one of Days, Date and ExpiredObjectDeleteMarker.")
	case !rule.Date.Equal(rule.Date.Truncate(day)):
		return invalid("The date of an expiration must be at midnight UTC.")
	case rule.KeepNoncurrent > 0 && rule.NoncurrentDays == 0:
		return invalid("NewerNoncurrentVersions needs NoncurrentDays.")
	case expirations == 0 && rule.NoncurrentDays+rule.UploadDays == 0:
		return apierr.New("InvalidRequest", "A lifecycle rule needs at least one action.")
	case (rule.DeleteMarkers || rule.UploadDays > 0) && (len(rule.Tags) > 0 || rule.HasLarger || rule.Smaller > 0):
		return apierr.New("InvalidRequest", "A rule for delete markers or incomplete uploads can filter only by prefix.")
	}
	return nil
}

func getLifecycle(c *action.Call, in *s3.GetBucketLifecycleConfigurationRequest) (*s3.GetBucketLifecycleConfigurationOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if len(b.Lifecycle) == 0 {
		return nil, notFound("NoSuchLifecycleConfiguration", "The bucket has no lifecycle configuration.")
	}
	return &s3.GetBucketLifecycleConfigurationOutput{Rules: kit.Map(b.Lifecycle, showRule), TransitionDefaultMinimumObjectSize: &b.TransitionMinimum}, nil
}

func showRule(r model.BucketRule) *s3.LifecycleRule {
	out := &s3.LifecycleRule{ID: &r.ID, Status: new("Disabled"), Filter: showFilter(r)}
	if r.Enabled {
		out.Status = new("Enabled")
	}
	if out.Filter == nil {
		out.Prefix = &r.Prefix
	}
	if !r.Date.IsZero() {
		out.Expiration = &s3.LifecycleExpiration{Date: &r.Date}
	} else if r.Days > 0 || r.DeleteMarkers {
		out.Expiration = &s3.LifecycleExpiration{Days: ptr.NonZero(r.Days), ExpiredObjectDeleteMarker: ptr.NonZero(r.DeleteMarkers)}
	}
	if r.NoncurrentDays > 0 {
		out.NoncurrentVersionExpiration = &s3.NoncurrentVersionExpiration{NoncurrentDays: &r.NoncurrentDays, NewerNoncurrentVersions: ptr.NonZero(r.KeepNoncurrent)}
	}
	if r.UploadDays > 0 {
		out.AbortIncompleteMultipartUpload = &s3.AbortIncompleteMultipartUpload{DaysAfterInitiation: &r.UploadDays}
	}
	return out
}

func showFilter(r model.BucketRule) *s3.LifecycleRuleFilter {
	f := &s3.LifecycleRuleFilter{ObjectSizeLessThan: ptr.NonZero(r.Smaller)}
	if r.HasLarger {
		f.ObjectSizeGreaterThan = &r.Larger
	}
	switch {
	case r.Filter == model.FilterLegacy:
		return nil
	case r.Filter == model.FilterAnd:
		return &s3.LifecycleRuleFilter{And: &s3.LifecycleRuleAndOperator{
			Prefix: ptr.NonZero(r.Prefix), Tags: showTags(r.Tags), ObjectSizeGreaterThan: f.ObjectSizeGreaterThan, ObjectSizeLessThan: f.ObjectSizeLessThan,
		}}
	case len(r.Tags) > 0:
		f.Tag = showTags(r.Tags)[0]
	case r.Filter == model.FilterSingle && !r.HasLarger && r.Smaller == 0:
		f.Prefix = &r.Prefix
	}
	return f
}

func deleteLifecycle(c *action.Call, in *s3.DeleteBucketLifecycleRequest) (*s3.DeleteBucketLifecycleResult, error) {
	return change[s3.DeleteBucketLifecycleResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.Lifecycle, b.TransitionMinimum = nil, ""
		return nil
	})
}
