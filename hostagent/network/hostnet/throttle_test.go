package hostnet

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestCrowdedTableIsReadWhenItGrowsOrAges(t *testing.T) {
	const capacity = 1600
	now := time.Now()
	watch := tableWatch{count: 800, readAt: now}

	if crowded(799, capacity) || !crowded(800, capacity) {
		t.Error("the table is crowded from half of its capacity")
	}
	if watch.due(850, capacity, now.Add(time.Second)) {
		t.Error("a table that has hardly changed is read again")
	}
	if !watch.due(900, capacity, now) || !watch.due(800, capacity, now.Add(tableRereadInterval)) || !(tableWatch{}).due(800, capacity, now) {
		t.Error("a table that has grown, or was read long ago or never, is not read")
	}
}

// No assignment changes when an address is throttled, so the change must not be mistaken for an empty one.
func TestThrottlingChangesThePlan(t *testing.T) {
	a, p := sharePlanner(t)
	update(t, a, &agentpb.Update{Complete: true, Put: append(fabric(), member(0, 1, 0), guestHere(0, 1, "100.127.0.5"))})
	_, err := p.next(a.NextView(true), environment{})
	require.NoError(t, err)

	s, err := p.next(a.NextView(true), environment{throttled: []netip.Prefix{netip.MustParsePrefix("100.127.0.5/32")}})
	require.NoError(t, err)

	if plan.CanApplyDelta(s.before.desired, s.after.desired) {
		t.Error("the change would be applied without the host's rules")
	}
	if text := s.full.desired.String(); !strings.Contains(text, "-s 100.127.0.5/32 -m conntrack --ctstate NEW -j DROP") {
		t.Errorf("the address is not throttled:\n%s", text)
	}
}
