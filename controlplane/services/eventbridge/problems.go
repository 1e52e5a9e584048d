package eventbridge

import (
	"strings"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
)

var (
	undeliverable = problem.Define(problem.Kind{
		Name: "events-undeliverable", Severity: problem.Warning, Needs: "events:ListRules",
		Title: "Events cannot be delivered for {name}", Page: "/event-rules",
		Many:     "rules or subscriptions cannot deliver their events",
		Remedy:   problem.Remedy{Label: "Show rules", Command: "aws events list-rules"},
		Operator: problem.Remedy{Label: "Show details", Command: "mica events"},
	})
	ruleNeverFires = problem.Define(problem.Kind{
		Name: "event-rule-never-fires", Severity: problem.Notice, Needs: "events:ListRules",
		Title: "Event rule {name} never fires", Page: "/event-rules",
		Many:   "event rules never fire",
		Remedy: problem.Remedy{Label: "Show rules", Command: "aws events describe-rule --name {name}"},
	})
)

// troubledTries is how often a delivery may fail before that is a problem.
const troubledTries = 5

// deliveryProblems covers the deliveries of all services. It names no target, because a webhook's URL can contain a secret.
func deliveryProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	waiting, oldest := map[string]int{}, map[string]*model.Delivery{}
	for d := range store.DeliveriesByAccount.Prefix(v, scope.Account) {
		if d.Tries < troubledTries || eventbus.IsAnnouncement(d) { // package announce reports its own
			continue
		}

		key := store.Key(d.Account, d.Rule)
		waiting[key]++
		if oldest[key] == nil || d.Made.Before(oldest[key].Made) {
			oldest[key] = d
		}
	}

	for key, d := range oldest {
		subject, name := "notifications", "notifications"
		if rule := store.EventRules.Get(v, d.Rule); rule != nil {
			subject, name = eventbus.RuleARN(rule), "rule "+rule.Name
		} else if s := store.Subscriptions.Get(v, d.Rule); s != nil {
			subject, name = s.ID, "topic "+s.Topic[strings.LastIndex(s.Topic, ":")+1:]
		}
		cause := "The target refuses them or does not answer. Mica is still retrying " + units.Count(waiting[key], "message") + "."
		out = append(out, undeliverable.Of(d.Owned, subject, name, cause).From(d.Made))
	}
	return out
}
