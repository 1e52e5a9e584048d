package balancer

import (
	"fmt"
	"maps"
	"slices"
)

const (
	// HAProxy sends each target (backend server) a share of the requests in proportion to its weight.
	fullWeight    = 100 // the weight of a normal target
	reducedWeight = 10  // the weight of an anomalous target

	// A target is anomalous if its share of failed requests exceeds that of its group's other targets by anomalyMargin.
	anomalyMargin      = 0.2
	anomalyMinRequests = 5 // the fewest requests that the target, and the others together, need for a comparison
	anomalyMinTargets  = 3 // the fewest targets that a group needs for a comparison, as in AWS's load balancers
)

// mitigationCommands returns the HAProxy commands that reduce the weights of anomalous targets, given HAProxy's
// statistics at the start and the end of a period. The weight of a target that is no longer anomalous doubles in each
// period until it is full.
func mitigationCommands(c configuration, before, now map[string]statRow) (commands []string) {
	type outcome struct{ requests, failures float64 }
	for _, group := range c.mitigated {
		// Count each target's requests and failures during the period. HAProxy's columns are pxname (the group), stot
		// (requests), hrsp_5xx (5xx responses), econ (connection errors) and eresp (response errors).
		targets, all := map[string]outcome{}, outcome{}
		for name, s := range now {
			if s["pxname"] != group || !c.servers[name].serving {
				continue
			}
			grown := func(column string) float64 { return max(0, s.number(column)-before[name].number(column)) }
			o := outcome{grown("stot"), grown("hrsp_5xx") + grown("econ") + grown("eresp")}
			targets[name], all = o, outcome{all.requests + o.requests, all.failures + o.failures}
		}

		// Compare each target's failure rate with that of the other targets.
		for _, name := range slices.Sorted(maps.Keys(targets)) {
			o, have := targets[name], int(now[name].number("uweight"))
			weight := min(fullWeight, max(reducedWeight, 2*have))
			if others := all.requests - o.requests; len(targets) >= anomalyMinTargets && min(o.requests, others) >= anomalyMinRequests &&
				o.failures/o.requests > (all.failures-o.failures)/others+anomalyMargin {
				weight = reducedWeight
			}
			if weight != have {
				commands = append(commands, fmt.Sprintf("set server %s weight %d", name, weight))
			}
		}
	}
	return commands
}
