package eventbridge

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ownEvents returns a function that describes all kinds of events that Mica sends. Call it after the services are installed.
func ownEvents(env *kit.Env) func() []pattern.Outline {
	return sync.OnceValue(func() []pattern.Outline {
		all := eventbus.Outlines()
		for a := range env.Registry.Actions() {
			if a.Mutates && !a.Data {
				all = append(all, eventbus.CallOutline(a.Of.Signs, a.Name))
			}
		}
		return all
	})
}

// Warnings returns the function that gives the console the warning about an event pattern, or "".
func Warnings(env *kit.Env) func(eventPattern string) string {
	own := ownEvents(env)
	return func(text string) string { return warningAbout(text, own()) }
}

// warningAbout returns a sentence about an event pattern that waits for an event which Mica never sends, or else "".
func warningAbout(text string, own []pattern.Outline) string {
	p, err := pattern.Compile(text)
	if err != nil || !awaitsTheCloud(text) || slices.ContainsFunc(own, p.MayMatch) {
		return ""
	}
	return "The rule never fires, because its pattern matches none of the events that Mica sends. Check its source and detail-type."
}

// awaitsTheCloud reports whether a pattern is about the events of services, as opposed to those that a user sends with PutEvents.
func awaitsTheCloud(text string) bool {
	parsed, _ := value.Parse(text) // it has compiled
	fields, _ := parsed.(value.Map)

	items, _ := fields["source"].([]any)
	reserved := []string{"aws.", "mica."}
	if items == nil {
		items, _ = fields["detail-type"].([]any)
		reserved = []string{"AWS "}
	}

	for _, item := range items {
		if filter, ok := item.(value.Map); ok {
			item = filter["prefix"]
		}
		if !slices.ContainsFunc(reserved, func(prefix string) bool { return strings.HasPrefix(value.Text(item), prefix) }) {
			return false
		}
	}
	return len(items) > 0
}

func (a *API) findings(_ context.Context, tx *store.Tx) (out []kit.Finding) {
	for r := range store.EventRules.List(tx) {
		if warning := warningAbout(r.Pattern, a.ownEvents()); warning != "" {
			out = append(out, kit.Finding{Resource: eventbus.RuleARN(r), Topic: "event rules", Problem: warning})
		}
	}
	return out
}
