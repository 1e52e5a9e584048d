package lifetime

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/clock"
)

// Clocks is a World whose server has a wall clock that can be set.
type Clocks interface {
	// SetServerClock makes the server's wall clock differ from the hosts' clocks.
	SetServerClock(ahead time.Duration)
}

// jumpClock sets the server's clock a month ahead or back, and corrects it a few minutes later. A month would end every
// retention. With the option restart, the server also starts with a clock that is ahead.
func (o *Owner) jumpClock(args []string) func() {
	clocks, ok := o.w.(Clocks)
	skipUnless(ok && len(o.hosts) > 0)

	jump, back := 31*24*time.Hour, slices.Contains(args, "back")
	if back {
		jump = -jump
	}

	return func() {
		clocks.SetServerClock(jump)
		defer clocks.SetServerClock(0)
		if slices.Contains(args, "restart") && !back {
			o.disturbed = true
			o.w.Begin(Kill, Server)()
		}

		o.expectRightTime(1)
		clocks.SetServerClock(0)
		o.expectRightTime(0)
	}
}

// expectRightTime lets two minutes pass. The cloud's time must then be right, and replicas must have continued.
func (o *Owner) expectRightTime(wrongClocks int) {
	var replicating []*instance
	for _, i := range sorted(o.instances) {
		if s := o.replicaOf(i); i.state == running && !i.away && s.Seconds == 60 && s.Problem == "" && !s.Late && !s.At.IsZero() {
			replicating = append(replicating, i)
		}
	}

	began := time.Now()
	time.Sleep(2 * time.Minute)

	var s clock.Status
	o.must(o.w.Admin(o.ctx, "GET "+adminapi.PathClock, nil, &s))
	if ahead := time.Until(s.Now); ahead.Abs() > clock.Tolerance || len(s.Differences) != wrongClocks {
		o.fail(Settles, "the cloud's time is %v ahead, and these clocks are reported as wrong: %v", ahead, s.Differences)
	}

	for _, i := range replicating {
		o.awaitReplica(i, func(s replication.Status) bool { return s.Current || (s.At.After(began) && !s.At.After(time.Now())) })
	}
}
