package balancer

import (
	"fmt"
	"maps"
	"slices"
)

const (
	// HAProxy's weights for a normal target and for an anomalous target.
	fullWeight    = 100
	reducedWeight = 10

	// A target is anomalous if its share of failed requests exceeds that of the group's other targets by anomalyMargin.
	anomalyMargin      = 0.2
	anomalyMinRequests = 5
	anomalyMinTargets  = 3 // as in ELB
)

// mitigationCommands returns the HAProxy commands that reduce the weights of anomalous targets, given HAProxy's
// statistics at the start and the end of a period. The weight of a target that is no longer anomalous doubles in each
// period until it is full.
func mitigationCommands(c configuration, before, now map[string]statRow) (commands []string) {
	type outcome struct{ requests, failures float64 }
	for _, group := range c.mitigated {
		// Count each target's requests (stot) and failures: 5xx responses, connection errors and response errors.
		targets, all := map[string]outcome{}, outcome{}
		for name, s := range now {
			if s["pxname"] != group || !c.servers[name].serves {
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
