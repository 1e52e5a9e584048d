package plan

import "fmt"

// If the first reply of a connection is a reset, conntrack deletes the entry at once. When a router passes that reset on,
// it crosses the host again, and nothing says any more who had admitted the connection. So its first crossing copies the
// labels into sets, whose members expire after a few seconds: one set for the connections' sources, and one for each router.

const setResets = "resets"

// replyKey selects a reply's sender, and the port and the address that it goes to.
const replyKey = "src,dst,dst"

func (n *nsBuilder) resetsOfSources() string { return n.family.set(setResets) }

func (n *nsBuilder) resetsOf(router Interface) string {
	return n.family.set(setResets + "-" + tail(router.ID, 17))
}

// recentSets returns the sets whose members expire. Those for resets exist only if a packet can cross a host twice.
func (n *nsBuilder) recentSets() []Set {
	out := []Set{{Name: EndedSet(n.family), Type: SetRecent, Family: n.family}}
	if !n.vpc.hasDetours() {
		return out
	}

	out = append(out, Set{Name: n.resetsOfSources(), Type: SetRecent, Family: n.family})
	for _, r := range n.routers() {
		out = append(out, Set{Name: n.resetsOf(r), Type: SetRecent, Family: n.family})
	}
	return out
}

// resetRules fill the sets.
func (n *nsBuilder) resetRules() []string {
	remember := func(label int, set string) string {
		return fmt.Sprintf("%s -j SET --add-set %s %s --exist", hasLabel(label), set, replyKey)
	}

	out := []string{remember(labelSource, n.resetsOfSources()), remember(labelSourceMidstream, n.resetsOfSources())}
	for _, r := range n.routers() {
		labels := labelsOf(r)
		out = append(out, remember(labels.received, n.resetsOf(r)), remember(labels.sent, n.resetsOf(r)))
	}
	return out
}

// isRemembered matches a reset that is in a set.
func isRemembered(set string) string {
	return fmt.Sprintf("%s -m set --match-set %s %s", isReset, set, replyKey)
}
