package lifecycle

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// LacksBalancerFeatures reports whether a host lacks a feature that a load balancer uses, usually because it runs an
// old release of Mica. Such a host would silently ignore settings: a rule's regular expressions and request rewrites,
// or a custom name for a header that the load balancer adds, which clients could then forge. A host without IPv6 cannot
// run a dual-stack load balancer.
func LacksBalancerFeatures(r store.Reader, h *model.Host, balancer string) bool {
	if b := store.LoadBalancers.Get(r, balancer); h != nil && b != nil && b.DualStack && !slices.Contains(h.Features, model.FeatureIPv6) {
		return true
	}
	if h != nil && lacksNetworkFeatures(r, h, balancer) {
		return true
	}

	if h == nil || slices.Contains(h.Features, model.FeatureBalancerRewrites) {
		return false
	}
	for l := range store.ListenersByBalancer.All(r, balancer) {
		for key := range l.Settings {
			if strings.HasPrefix(key, "routing.http.request.") {
				return true
			}
		}
		for rule := range store.ListenerRulesByListener.All(r, l.ID) {
			if UsesRegexes(rule) {
				return true
			}
		}
	}
	return false
}

// UsesRegexes reports whether a listener rule uses regular expressions, either in a condition or in a transform, which
// rewrites the request's URL or Host header.
func UsesRegexes(r *model.ListenerRule) bool {
	return len(r.Transforms) > 0 || slices.ContainsFunc(r.Conditions, func(c model.RuleCondition) bool { return len(c.Regexes) > 0 })
}
