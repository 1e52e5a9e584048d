package s3

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/notification"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxNotificationRules = 100 // S3's limit
	maxRuleEvents        = 32
	maxTargetARN         = 512
	maxKeyFilter         = 1024
)

func (a *API) registerNotifications(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketNotificationConfiguration"), getNotifications)
	wire.Handle(r, writes("PutBucketNotificationConfiguration"), a.putNotifications)
	r.Rehearse("s3:PutBucketNotificationConfiguration") // it parses the policies of the targets
}

// changeReporter returns the value of objects.Bucket.Changed.
func (a *API) changeReporter(b *model.Bucket) func(context.Context, objects.Change) error {
	if (!b.Notifications.Is() && len(b.Replication.Rules) == 0) || a.env.ReportChange == nil {
		return nil
	}
	return func(ctx context.Context, c objects.Change) error {
		if !notification.Wanted(b, c) {
			return nil
		}
		return a.env.ReportChange(ctx, c)
	}
}

// AuthorOf returns the caller as the author of changes.
func AuthorOf(c *action.Call) objects.Author {
	return objects.Author{Account: c.Identity.Account, Principal: c.Identity.ARN(), Address: c.Identity.From, RequestID: c.RequestID}
}

func getNotifications(c *action.Call, in *s3.GetBucketNotificationConfigurationRequest) (*s3.NotificationConfiguration, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}

	out := &s3.NotificationConfiguration{}
	if b.Notifications.EventBridge {
		out.EventBridgeConfiguration = &s3.EventBridgeConfiguration{}
	}
	for _, r := range b.Notifications.Rules {
		if queue.IsARN(r.Target) {
			out.QueueConfigurations = append(out.QueueConfigurations, &s3.QueueConfiguration{Id: &r.ID, QueueArn: &r.Target, Events: r.Events, Filter: showKeyFilter(r)})
		} else {
			out.TopicConfigurations = append(out.TopicConfigurations, &s3.TopicConfiguration{Id: &r.ID, TopicArn: &r.Target, Events: r.Events, Filter: showKeyFilter(r)})
		}
	}
	return out, nil
}

func showKeyFilter(r model.NotificationRule) *s3.NotificationConfigurationFilter {
	var rules []*s3.FilterRule
	if r.Prefix != "" {
		rules = append(rules, &s3.FilterRule{Name: new("prefix"), Value: &r.Prefix})
	}
	if r.Suffix != "" {
		rules = append(rules, &s3.FilterRule{Name: new("suffix"), Value: &r.Suffix})
	}
	if rules == nil {
		return nil
	}
	return &s3.NotificationConfigurationFilter{Key: &s3.S3KeyFilter{FilterRules: rules}}
}

func (a *API) putNotifications(c *action.Call, in *s3.PutBucketNotificationConfigurationRequest) (*s3.PutBucketNotificationConfigurationResult, error) {
	return change[s3.PutBucketNotificationConfigurationResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) (err error) {
		if b.Notifications, err = parseNotifications(b, in.NotificationConfiguration); err != nil {
			return err
		}
		if b.Notifications.Is() && !c.Knows(schema.BucketEvents) {
			return store.ErrUpgrading
		}

		seen := map[string]bool{}
		for _, r := range b.Notifications.Rules {
			if !seen[r.Target] {
				if err := a.tryTarget(c, b, r.Target, ptr.Val(in.SkipDestinationValidation)); err != nil {
					return err
				}
			}
			seen[r.Target] = true
		}
		return nil
	})
}

func parseNotifications(b *model.Bucket, cfg *s3.NotificationConfiguration) (n model.BucketNotifications, err error) {
	if len(cfg.QueueConfigurations)+len(cfg.TopicConfigurations) > maxNotificationRules {
		return n, invalid("A bucket can have at most %d notification configurations.", maxNotificationRules)
	}
	n.EventBridge = cfg.EventBridgeConfiguration != nil

	for _, q := range cfg.QueueConfigurations {
		if to, _ := arn.Parse(*q.QueueArn); !queue.IsARN(*q.QueueArn) || to.Region != b.Region || len(*q.QueueArn) > maxTargetARN {
			return n, invalid("%q is not the ARN of a queue in the bucket's region.", apierr.Clip(*q.QueueArn))
		}
		if err := addNotificationRule(&n, model.NotificationRule{ID: ptr.Val(q.Id), Target: *q.QueueArn, Events: q.Events}, q.Filter); err != nil {
			return n, err
		}
	}
	for _, t := range cfg.TopicConfigurations {
		if !eventbus.IsTopicOf(b.Owned, *t.TopicArn) {
			return n, invalid("%q is not the ARN of a topic in the bucket's account and region.", apierr.Clip(*t.TopicArn))
		}
		if err := addNotificationRule(&n, model.NotificationRule{ID: ptr.Val(t.Id), Target: *t.TopicArn, Events: t.Events}, t.Filter); err != nil {
			return n, err
		}
	}
	return n, nil
}

func addNotificationRule(n *model.BucketNotifications, r model.NotificationRule, filter *s3.NotificationConfigurationFilter) error {
	r.ID = cmp.Or(r.ID, ids.UUID())
	switch {
	case len(r.ID) > maxRuleID:
		return invalid("The ID of a notification configuration is longer than %d characters.", maxRuleID)
	case len(r.Events) == 0 || len(r.Events) > maxRuleEvents:
		return invalid("A notification configuration must have 1 to %d events.", maxRuleEvents)
	}

	unset := map[string]*string{"prefix": &r.Prefix, "suffix": &r.Suffix}
	for _, f := range ptr.Val(ptr.Val(filter).Key).FilterRules {
		name := strings.ToLower(ptr.Val(f.Name)) // S3's own responses have "Prefix"
		field := unset[name]
		if field == nil || len(ptr.Val(f.Value)) > maxKeyFilter {
			return invalid("A filter can have one prefix and one suffix, of at most %d bytes each.", maxKeyFilter)
		}
		*field = ptr.Val(f.Value)
		delete(unset, name)
	}

	if slices.ContainsFunc(n.Rules, func(other model.NotificationRule) bool { return other.ID == r.ID }) {
		return invalid("Two notification configurations have the ID %q.", apierr.Clip(r.ID))
	}
	if slices.ContainsFunc(n.Rules, func(other model.NotificationRule) bool { return notification.Overlap(r, other) }) {
		return invalid("Configuration is ambiguously defined. Two configurations for the same event must differ in their prefixes or suffixes, " +
			"so that no key matches both.")
	}
	n.Rules = append(n.Rules, r)
	return nil
}

// tryTarget checks that the bucket may send to a queue or a topic, and sends the test event. skip leaves out what a delivery
// checks again. The permission for a topic is checked only here, so skip does not affect it.
func (a *API) tryTarget(c *action.Call, b *model.Bucket, to string, skip bool) error {
	const refused = "Unable to validate the following destination configurations: %s. Check that it exists, and that its policy allows %s for s3.amazonaws.com."
	allowed := eventbus.BucketMaySend(c, b, to) == policy.Allowed
	switch {
	case allowed:
	case queue.IsARN(to) && !skip:
		return invalid(refused, to, "sqs:SendMessage")
	case !queue.IsARN(to) && (c.Account != b.Account || a.env.Require(c, wire.Resource{ARN: to, Action: "sns:Publish"}) != nil):
		return invalid(refused, to, "sns:Publish")
	}
	if skip {
		return nil
	}

	err := eventbus.SendForBucket(c.Tx, b, to, notification.TestMessage(b, c.RequestID, c.Now()))
	switch {
	case errors.Is(err, eventbus.ErrNoTopic):
		return invalid(refused, to, "sns:Publish")
	case errors.Is(err, eventbus.ErrBacklog):
		return nil
	}
	return err
}
