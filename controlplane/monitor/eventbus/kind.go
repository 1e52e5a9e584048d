package eventbus

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
)

// Kind is a kind of event that Mica sends.
type Kind struct{ Source, DetailType string }

// declared has the results of Declare. It does not change after the packages are initialized.
var declared []Kind

// Declare adds a kind to those that Mica is known to send, so that a rule for it gets no warning. Call it while packages are
// initialized.
func Declare(source, detailType string) Kind {
	k := Kind{source, detailType}
	if !slices.Contains(declared, k) {
		declared = append(declared, k)
	}
	return k
}

// Event returns a new event of the kind.
func (k Kind) Event(owner model.Owned, at time.Time, resources []string, detail any) *model.Event {
	return New(owner, at, k.Source, k.DetailType, resources, detail)
}

// Outlines returns what is known in advance about the events of each declared kind.
func Outlines() (all []pattern.Outline) {
	for _, k := range declared {
		all = append(all, pattern.Outline{"source": k.Source, "detail-type": k.DetailType})
	}
	return all
}

// CallKind returns the kind of the events about a service's API calls. service is its name in signatures.
func CallKind(service string) Kind { return Kind{"aws." + service, "AWS API Call via CloudTrail"} }

// CallOutline returns what is known in advance about the event of a call. A refused call has no event.
func CallOutline(service, action string) pattern.Outline {
	k := CallKind(service)
	detail := pattern.Outline{"eventSource": service + ".amazonaws.com", "eventName": action, "errorCode": pattern.Absent}
	detail["responseElements"] = nil
	return pattern.Outline{"source": k.Source, "detail-type": k.DetailType, "detail": detail}
}

// AwaitsCall reports whether one of an owner's rules may match the event of a call. Most calls interest no rule, and storing
// their events would double the work of the store's writer.
func AwaitsCall(r store.Reader, owner model.Owned, service, action string) bool {
	for rule := range store.EventRulesByListens.All(r, store.Key(owner.Account, owner.Region)) {
		if !mayMatchCallsOf(rule.Pattern, service) {
			continue
		}
		p, err := compile(rule.Pattern)
		if err == nil && p.MayMatch(CallOutline(service, action)) {
			return true
		}
	}
	return false
}

// callPatterns has the results of mayMatchCallsOf. They are small, so they outlast the compiled patterns.
var callPatterns = bounded.Memo[bool]{Bytes: 4 << 20}

// mayMatchCallsOf reports whether a pattern can match the event of any call of a service.
func mayMatchCallsOf(text, service string) bool {
	may, _ := callPatterns.Get(func() (bool, error) {
		k := CallKind(service)
		p, err := compile(text)
		return err == nil && p.MayMatch(pattern.Outline{"source": k.Source, "detail-type": k.DetailType}), nil
	}, text, service)
	return may
}
