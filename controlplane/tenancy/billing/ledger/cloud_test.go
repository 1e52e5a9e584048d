package ledger_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
)

const (
	account = servicetest.Account
	day     = 24 * time.Hour
)

// A cloud has all services, and a simulated host.
type cloud struct {
	*servicetest.Caller
	t     *testing.T
	began map[string]time.Time
}

// simulate runs a test in simulated time, from midnight on 2000-01-01. A t3.micro costs 1 an hour, and an m5.large 4.
func simulate(t *testing.T, test func(c *cloud)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cloud{servicetest.NewCaller(t, "ec2"), t, map[string]time.Time{}}
		c.setPrice("instance:t3.micro", 1)
		c.setPrice("instance:m5.large", 4)
		test(c)
	})
}

func (c *cloud) setPrice(name string, rate float64) {
	c.Update(func(tx *store.Tx) error { return price.Set(tx, "", map[string]*float64{name: &rate}) })
}

// launch returns an instance that the host has not reported. more has members of the request.
func (c *cloud) launch(instanceType string, more ...string) string {
	c.t.Helper()
	members := strings.Join(append(more, `"MinCount":1,"MaxCount":1`), ",")
	return c.Do(`RunInstances {"ImageId":%q,"InstanceType":%q,%s}`, servicetest.Image, instanceType, members).Get("Instances.0.InstanceId")
}

func (c *cloud) run(instanceType string, more ...string) string {
	c.t.Helper()
	id := c.launch(instanceType, more...)
	c.began[id] = time.Now()
	c.report(id, model.PhaseRunning, "", 0)
	return id
}

func (c *cloud) report(id string, phase model.Phase, cause model.EndCause, ran time.Duration) {
	c.t.Helper()
	c.Update(func(tx *store.Tx) error {
		return lifecycle.ReportBoot(tx, "host-1", lifecycle.BootReport{Instance: id, Epoch: 1, Phase: phase, Cause: cause, Ran: ran})
	})
}

func (c *cloud) terminate(id string) {
	c.Do(`TerminateInstances {"InstanceId":[%q]}`, id)
	c.report(id, model.PhaseReleased, model.EndAsked, time.Since(c.began[id]))
}

func (c *cloud) setHostUp(up bool) {
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Up, h.UpChanged = up, tx.Now()
		return store.Hosts.Put(tx, &h)
	})
}

// pass lets time pass, and closes each hour.
func (c *cloud) pass(d time.Duration) {
	for end := time.Now().Add(d); time.Now().Before(end); {
		time.Sleep(min(time.Until(end), time.Until(time.Now().Truncate(time.Hour).Add(time.Hour))))
		c.closeHour()
	}
}

func (c *cloud) closeHour() {
	c.Update(func(tx *store.Tx) error { return ledger.Close(tx, account, tx.Now().Truncate(time.Hour)) })
}

func (c *cloud) offer(o model.Offering) string {
	c.Update(func(tx *store.Tx) error { return commitment.Offer(tx, &o) })
	return o.ID
}

func (c *cloud) days() []*model.UsageDay {
	return ledger.Read(c.DB.Stale(), account, time.Time{}, time.Now().Add(day), time.Now())
}

// sum adds the lines that have all the words: a date, kind, type, purchase=OPTION or team=VALUE.
func (c *cloud) sum(words string) (sum model.UsageLine) {
	for _, d := range c.days() {
	lines:
		for _, l := range d.Lines {
			text := fmt.Sprintf(" %s %s %s purchase=%s team=%s ", d.Day.Format(time.DateOnly), l.Kind, l.Type, l.Purchase, l.Tags["team"])
			for word := range strings.FieldsSeq(words) {
				if !strings.Contains(text, " "+word+" ") {
					continue lines
				}
			}
			sum.Quantity, sum.Cost, sum.Amortized = sum.Quantity+l.Quantity, sum.Cost+l.Cost, sum.Amortized+l.Amortized
		}
	}
	return sum
}

func near(a, b float64) bool { return math.Abs(a-b) < 1e-6 }

func (c *cloud) want(words string, quantity, cost float64) {
	c.t.Helper()
	if got := c.sum(words); !near(got.Quantity, quantity) || !near(got.Cost, cost) {
		c.t.Errorf("%s: %v units cost %v, want %v and %v", words, got.Quantity, got.Cost, quantity, cost)
	}
}

func count[R any](c *cloud, table *store.Table[*R]) (n int) {
	for range table.List(c.DB.Stale()) {
		n++
	}
	return n
}

func team(name string) string {
	return fmt.Sprintf(`"TagSpecification":[{"ResourceType":"instance","Tag":[{"Key":"team","Value":%q}]}]`, name)
}
