package notification

import (
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
)

// decode returns the text that a prefix or suffix stands for. S3's filters are URL-encoded, like the keys in its messages.
func decode(filter string) string {
	if text, err := url.QueryUnescape(filter); err == nil {
		return text
	}
	return filter
}

// covers reports whether an event of a rule, which may end in "*", includes another event.
func covers(pattern, event string) bool {
	group, wild := strings.CutSuffix(pattern, "*")
	return pattern == event || (wild && strings.HasPrefix(event, group))
}

// findRule returns the rule for a change, or nil.
func findRule(b *model.Bucket, c objects.Change) *model.NotificationRule {
	for i, r := range b.Notifications.Rules {
		if slices.ContainsFunc(r.Events, func(pattern string) bool { return covers(pattern, "s3:"+c.Event) }) &&
			strings.HasPrefix(c.Key, decode(r.Prefix)) && strings.HasSuffix(c.Key, decode(r.Suffix)) {
			return &b.Notifications.Rules[i]
		}
	}
	return nil
}

func toEventBridge(b *model.Bucket, c objects.Change) bool {
	return b.Notifications.EventBridge && c.Event != objects.EventLock
}

// Wanted reports whether a bucket sends an event for a change, or replicates it.
func Wanted(b *model.Bucket, c objects.Change) bool {
	return toEventBridge(b, c) || findRule(b, c) != nil || len(destinations(b, c)) > 0
}

// Overlap reports whether one change could match both rules.
func Overlap(a, b model.NotificationRule) bool {
	either := func(includes func(x, y string) bool, x, y string) bool { return includes(x, y) || includes(y, x) }
	shared := slices.ContainsFunc(a.Events, func(x string) bool {
		return slices.ContainsFunc(b.Events, func(y string) bool { return either(covers, x, y) })
	})
	return shared && either(strings.HasPrefix, decode(a.Prefix), decode(b.Prefix)) && either(strings.HasSuffix, decode(a.Suffix), decode(b.Suffix))
}
