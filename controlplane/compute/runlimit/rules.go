package runlimit

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/units"
)

// An ending says how and why a limit ends an instance.
type ending struct {
	reason    model.Reason
	terminate bool
	operator  bool // it is the operator's limit
}

// rules are the limits that apply to an instance in its current state.
type rules struct {
	expires  time.Time // zero is never
	onExpiry ending
	idle     time.Duration // zero is never
	onIdle   ending
}

// rulesOf combines an instance's tags with its account's limits. Stop and termination protection override only the tags.
func rulesOf(i *model.Instance, account model.RunLimit) (r rules) {
	own, _ := FromTags(i.Tags) // an invalid tag predates the validation, and is ignored
	running := i.Effective() == model.WantRunning
	terminate := own.Terminate && !i.NoAPITerminate && i.Effective() != model.WantTerminated
	expire := func(at time.Time, e ending, why string) {
		if r.expires.IsZero() || at.Before(r.expires) {
			e.reason = model.ReasonFor("Client.InstanceExpired", why)
			r.expires, r.onExpiry = at, e
		}
	}
	idle := func(d time.Duration, e ending, setBy string) {
		if running && d > 0 && (r.idle == 0 || d < r.idle) {
			e.reason = model.ReasonFor("Client.InstanceIdle", "The instance was idle for "+units.FormatDuration(d)+setBy)
			r.idle, r.onIdle = d, e
		}
	}
	const ranFor, byOperator = "The instance reached its maximum run time of ", " (the operator's limit for this account)"
	byTag := func(key string) string { return " (tag " + key + ")" }
	if terminate || (running && !i.NoAPIStop) {
		e := ending{terminate: terminate}
		if !own.ExpiresAt.IsZero() {
			expire(own.ExpiresAt, e, "The instance expired at "+own.ExpiresAt.Format(time.RFC3339)+byTag(model.TagExpiresAt))
		}
		if running && own.MaxRunTime > 0 {
			expire(i.LaunchTime.Add(own.MaxRunTime), e, ranFor+units.FormatDuration(own.MaxRunTime)+byTag(model.TagMaxRunTime))
		}
	}
	if running && account.MaxRunTime > 0 {
		expire(i.LaunchTime.Add(account.MaxRunTime), ending{operator: true}, ranFor+units.FormatDuration(account.MaxRunTime)+byOperator)
	}
	idle(account.IdleStop, ending{operator: true}, byOperator)
	if !i.NoAPIStop {
		idle(own.IdleStop, ending{}, byTag(model.TagIdleStop))
	}
	return r
}
