package s3

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	replicationService = "s3.amazonaws.com"

	maxReplicationRules = 100
	maxDestinations     = 28 // S3's limit
	maxRuleTags         = 10 // an object has no more

	enabled, disabled = "Enabled", "Disabled"
)

var replicationStatus = map[bool]*string{true: new(enabled), false: new(disabled)}

func (a *API) registerReplication(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketReplication"), getReplication)
	wire.HandlePrepared(r, writes("PutBucketReplication"), a.checkReplicationStores, a.putReplication)
	wire.Handle(r, writes("DeleteBucketReplication"), deleteReplication)
}

func invalidRequest(format string, args ...any) error {
	return apierr.New("InvalidRequest", format, args...)
}

// replicationNeeds returns the permissions for the role and the keys in a configuration.
func replicationNeeds(c *action.Call, source string, cfg *s3.ReplicationConfiguration) []wire.Resource {
	needs, seen := []wire.Resource{kit.PassRole(ptr.Val(cfg.Role), replicationService, source)}, map[string]bool{"": true}
	for _, r := range cfg.Rules[:min(len(cfg.Rules), maxReplicationRules)] {
		if key := ptr.Val(ptr.Val(ptr.Val(r.Destination).EncryptionConfiguration).ReplicaKmsKeyID); !seen[key] {
			needs, seen[key] = append(needs, kit.UseKey(c, key, "s3", "DescribeKey")...), true
		}
	}
	return needs
}

func getReplication(c *action.Call, in *s3.GetBucketReplicationRequest) (*s3.GetBucketReplicationOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if len(b.Replication.Rules) == 0 {
		return nil, lacks("ReplicationConfigurationNotFoundError", "replication")
	}
	cfg := &s3.ReplicationConfiguration{Role: &b.Replication.Role, Rules: kit.Map(b.Replication.Rules, showReplicationRule)}
	return &s3.GetBucketReplicationOutput{ReplicationConfiguration: cfg}, nil
}

func showReplicationRule(r model.ReplicationRule) *s3.ReplicationRule {
	out := &s3.ReplicationRule{
		ID: &r.ID, Status: replicationStatus[r.Enabled],
		Destination: &s3.Destination{Bucket: new(model.BucketARN(r.Destination)), StorageClass: ptr.NonZero(r.StorageClass)},
	}
	if r.KMSKey != "" {
		out.Destination.EncryptionConfiguration = &s3.EncryptionConfiguration{ReplicaKmsKeyID: &r.KMSKey}
		out.SourceSelectionCriteria = &s3.SourceSelectionCriteria{SseKmsEncryptedObjects: &s3.SseKmsEncryptedObjects{Status: new(enabled)}}
	}
	if r.Legacy {
		out.Prefix = &r.Prefix
		return out
	}

	out.Priority, out.DeleteMarkerReplication = &r.Priority, &s3.DeleteMarkerReplication{Status: replicationStatus[r.DeleteMarkers]}
	switch {
	case r.And:
		out.Filter = &s3.ReplicationRuleFilter{And: &s3.ReplicationRuleAndOperator{Prefix: ptr.NonZero(r.Prefix), Tags: showTags(r.Tags)}}
	case len(r.Tags) > 0:
		out.Filter = &s3.ReplicationRuleFilter{Tag: showTags(r.Tags)[0]}
	default:
		out.Filter = &s3.ReplicationRuleFilter{Prefix: ptr.NonZero(r.Prefix)}
	}
	return out
}

func deleteReplication(c *action.Call, in *s3.DeleteBucketReplicationRequest) (*s3.DeleteBucketReplicationResult, error) {
	return change[s3.DeleteBucketReplicationResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.Replication = model.BucketReplication{}
		return nil
	})
}

// checkReplicationStores runs before the transaction, because it may ask another server.
func (a *API) checkReplicationStores(ctx context.Context, in *s3.PutBucketReplicationRequest) (any, error) {
	c := action.Of(ctx)
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	rules, err := parseReplication(c, b, in.ReplicationConfiguration)
	if err != nil {
		return nil, err
	}
	buckets := kit.Map(rules, func(r model.ReplicationRule) *model.Bucket { return store.Buckets.Get(c, r.Destination) })
	return nil, a.checkDirectories(ctx, append(buckets, b)...)
}

// checkDirectories refuses buckets in an external store. Such a store chooses the IDs and times of versions itself, so a
// repeated or late copy would become the current version.
func (a *API) checkDirectories(ctx context.Context, buckets ...*model.Bucket) error {
	router, ok := a.env.Objects.(*objects.Router)
	if !ok {
		return nil
	}
	for _, b := range buckets {
		if s, err := router.Describe(ctx, b.Store); err != nil {
			return err
		} else if s.External() {
			return invalidRequest("Replication is not supported for the bucket %s, because it is in an external store.", b.Name)
		}
	}
	return nil
}

func (a *API) putReplication(c *action.Call, in *s3.PutBucketReplicationRequest) (*s3.PutBucketReplicationResult, error) {
	return change[s3.PutBucketReplicationResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) (err error) {
		if !c.Knows(schema.BucketReplication) {
			return store.ErrUpgrading
		}
		b.Replication = model.BucketReplication{Role: *in.ReplicationConfiguration.Role}
		if b.Replication.Rules, err = parseReplication(c, b, in.ReplicationConfiguration); err != nil {
			return err
		}
		b.Replication.Caller, err = a.env.Delegate(c, replicationService, b.Replication.Role, b.ARN())
		return err
	})
}

func parseReplication(c *action.Call, b *model.Bucket, cfg *s3.ReplicationConfiguration) (rules []model.ReplicationRule, err error) {
	switch {
	case c.Account != b.Account:
		return nil, denied("Only the account that owns a bucket can configure its replication.")
	case b.Versioning != model.VersioningEnabled:
		return nil, invalidRequest("Versioning must be 'Enabled' on the bucket to apply a replication configuration.")
	case *cfg.Role == "" || len(*cfg.Role) > maxTargetARN:
		return nil, invalid("A replication configuration must have the ARN of a role.")
	case len(cfg.Rules) == 0 || len(cfg.Rules) > maxReplicationRules:
		return nil, malformed("A replication configuration must have 1 to %d rules.", maxReplicationRules)
	}

	destinations := map[string]bool{}
	for _, given := range cfg.Rules {
		r, err := parseReplicationRule(given)
		if err != nil {
			return nil, err
		}
		if err := checkDestination(b, store.Buckets.Get(c, r.Destination)); err != nil {
			return nil, err
		}
		// The key of AWS is created at its first use.
		if to := store.Buckets.Get(c, r.Destination); r.KMSKey != "" && !strings.HasSuffix(r.KMSKey, "alias/aws/s3") &&
			envelope.Find(c, to.Account, to.Region, r.KMSKey) == nil {
			return nil, invalid("The key %q does not exist in the account and region of the bucket %s.", apierr.Clip(r.KMSKey), to.Name)
		}
		clashes := func(other model.ReplicationRule) bool {
			overlap := strings.HasPrefix(r.Prefix, other.Prefix) || strings.HasPrefix(other.Prefix, r.Prefix)
			return other.ID == r.ID || (overlap && other.Destination == r.Destination && other.Priority == r.Priority)
		}
		if slices.ContainsFunc(rules, clashes) {
			return nil, invalidRequest("Each rule needs its own ID. Rules with the same destination and overlapping prefixes need different priorities.")
		}
		destinations[r.Destination] = true
		if len(destinations) > maxDestinations {
			return nil, invalidRequest("A bucket can be replicated to at most %d buckets.", maxDestinations)
		}
		rules = append(rules, r)
	}
	return rules, nil
}

// checkDestination returns an error unless a bucket, which may be nil, can take another bucket's replicas.
func checkDestination(from, to *model.Bucket) error {
	switch {
	case to == nil || to.Account != from.Account:
		return invalidRequest("The destination bucket does not exist in the same account.")
	case to.Name == from.Name:
		return invalidRequest("The destination bucket cannot be the same as the source bucket.")
	case to.Versioning != model.VersioningEnabled:
		return invalidRequest("Destination bucket must have versioning enabled.")
	case from.Lock.Enabled && !to.Lock.Enabled:
		return invalidRequest("The destination bucket must have Object Lock, because the source bucket has it.")
	}
	return nil
}

func parseReplicationRule(in *s3.ReplicationRule) (r model.ReplicationRule, err error) {
	name, isARN := strings.CutPrefix(*in.Destination.Bucket, model.BucketARN(""))
	r = model.ReplicationRule{
		ID: cmp.Or(ptr.Val(in.ID), ids.UUID()), Enabled: *in.Status == enabled, Priority: ptr.Val(in.Priority), Legacy: in.Filter == nil,
		Destination: name, StorageClass: ptr.Val(in.Destination.StorageClass),
		KMSKey: ptr.Val(ptr.Val(in.Destination.EncryptionConfiguration).ReplicaKmsKeyID),
	}
	markers := ptr.Val(ptr.Val(in.DeleteMarkerReplication).Status)
	r.DeleteMarkers = markers == enabled || (r.Legacy && markers == "")

	filter := ptr.Val(in.Filter)
	tags, and := ptr.Val(filter.And).Tags, ptr.Val(filter.And)
	if filter.Tag != nil {
		tags = []*s3.Tag{filter.Tag}
	}
	r.And, r.Prefix = filter.And != nil, ptr.Val(cmp.Or(in.Prefix, filter.Prefix, and.Prefix))
	selectsKMS := ptr.Val(ptr.Val(ptr.Val(in.SourceSelectionCriteria).SseKmsEncryptedObjects).Status) == enabled

	switch {
	case !isARN:
		return r, invalid("The destination must be a bucket's ARN, such as arn:aws:s3:::copy.")
	case r.StorageClass != "" && r.StorageClass != "STANDARD":
		return r, invalid("The storage class %s is not supported. Use STANDARD.", r.StorageClass)
	case len(r.ID) > maxRuleID || len(r.Prefix) > maxKeyFilter || len(r.KMSKey) > maxTargetARN || len(tags) > maxRuleTags:
		return r, invalid("A rule's ID, prefix or KMS key is too long, or the rule has more than %d tags.", maxRuleTags)
	case in.Prefix != nil && in.Filter != nil, filter.Tag != nil && filter.Prefix != nil, r.And && (filter.Tag != nil || filter.Prefix != nil):
		return r, malformed("A rule has either a Prefix or a Filter, and a filter has one of Prefix, Tag and And.")
	case r.Legacy && (r.Priority != 0 || !r.DeleteMarkers):
		return r, invalidRequest("A rule needs a Filter to have a Priority, or to disable DeleteMarkerReplication.")
	case r.DeleteMarkers && len(tags) > 0:
		return r, invalidRequest("Delete marker replication is not supported if any Tag filter is specified.")
	case selectsKMS != (r.KMSKey != ""):
		return r, invalidRequest("SseKmsEncryptedObjects and ReplicaKmsKeyID must be specified together.")
	}
	r.Tags, err = parseTags(tags)
	return r, err
}
