// Package healthcheck runs Route 53's health checks on the leader.
//
// A check's result is a row, model.DNSHealth, so all servers and hosts answer by the same result, and a new leader continues
// from it. Only the count of consecutive results is kept in memory. Calculated, inverted and disabled checks need no work
// here: nameserver.Healthy derives their status.
package healthcheck

import (
	"context"
	"fmt"
	"iter"
	"net/netip"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// refreshEvery is how often an unchanged result is written again, so that its time shows that the check still runs.
const refreshEvery = 5 * time.Minute

// Checker runs the checks.
type Checker struct {
	// Reach lists the networks that checks may connect to, besides the internet and their account's public addresses.
	Reach []netip.Prefix

	mu       sync.Mutex
	progress map[string]progress
}

// progress is what the checker remembers about a check between attempts.
type progress struct {
	version  int64
	last     time.Time
	contrary int // consecutive results that contradict the stored status
}

// Loop returns the control loop.
func (c *Checker) Loop() reconcile.Loop {
	return reconcile.Loop{
		Name: "health check", Keys: keys, Do: c.reconcile, Hint: hint, Interval: time.Minute, Workers: 256,
		Account: store.DNSHealthChecks.Account, Urgent: true, Timeout: 30 * time.Second,
		Backoff: backoff.Between(time.Second, 10*time.Second),
	}
}

// keys yields the checks, and the results that have lost their check.
func keys(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		for check := range store.DNSHealthChecks.List(v) {
			if !yield(check.ID) {
				return
			}
		}
		for result := range store.DNSHealth.List(v) {
			if store.DNSHealthChecks.Get(v, result.ID) == nil && !yield(result.ID) {
				return
			}
		}
	}
}

func hint(v store.View, w store.Write, hint func(string)) {
	if was, is, _ := store.DNSHealthChecks.In(w); is != nil {
		hint(is.ID)
	} else if was != nil {
		hint(was.ID)
	}
	was, is, _ := store.Alarms.In(w)
	if was != nil && is != nil && was.State == is.State {
		return
	}
	if is == nil {
		is = was
	}
	if is != nil {
		for check := range store.DNSHealthChecksByAccount.All(v, is.Account) {
			if check.Alarm == is.Name {
				hint(check.ID)
			}
		}
	}
}

func (c *Checker) reconcile(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	check, stored := store.DNSHealthChecks.Get(v, id), store.DNSHealth.Get(v, id)
	if check == nil || check.Disabled || check.Type == model.CheckCalculated {
		c.remember(id, progress{})
		if stored == nil {
			return 0, nil
		}
		return 0, db.Update(ctx, store.Meta{Action: "ForgetHealthCheckResult", Actor: "control"}, func(tx *store.Tx) error {
			return store.DNSHealth.Delete(tx, id)
		})
	}
	result := model.DNSHealth{ID: id, Healthy: true}
	if stored != nil {
		result = *stored
	}
	if check.Type == model.CheckAlarm {
		seen := observeAlarm(v, check, result.Healthy)
		result.Healthy = seen.ok
		return 0, record(ctx, db, check, stored, seen.into(result, now))
	}

	interval, p := time.Duration(check.IntervalSeconds)*time.Second, c.recall(id)
	since := now.Sub(p.last)
	// After a long gap, another server has led. After a short one, many endpoints that time out have kept the workers busy.
	if p.version != check.Version || since < 0 || since > refreshEvery {
		p = progress{version: check.Version}
	} else if since < interval {
		return interval - since, nil
	}
	began := time.Now()
	seen := c.probe(ctx, v, check)
	if err := ctx.Err(); err != nil { // this server no longer leads, which says nothing about the endpoint
		return 0, err
	}
	p.last = now
	if seen.ok == result.Healthy {
		p.contrary = 0
	} else {
		p.contrary++

		// After a long outage of the cluster, one new attempt says more than the stored result.
		obsolete := stored != nil && now.Sub(stored.Checked) > 2*refreshEvery
		if p.contrary >= check.FailureThreshold || obsolete {
			result.Healthy = seen.ok
		}
	}
	err := record(ctx, db, check, stored, seen.into(result, now))
	if err == nil && result.Healthy == seen.ok {
		p.contrary = 0
	}
	c.remember(id, p)
	return max(interval-time.Since(began), time.Millisecond), err
}

func (c *Checker) recall(id string) progress {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.progress[id]
}

func (c *Checker) remember(id string, p progress) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.progress == nil {
		c.progress = map[string]progress{}
	}
	c.progress[id] = p
	if p == (progress{}) {
		delete(c.progress, id)
	}
}

// observation is the outcome of one attempt.
type observation struct {
	ok   bool
	text string
}

func (o observation) report() string {
	if o.ok {
		return "Success: " + o.text
	}
	return "Failure: " + o.text
}

func (o observation) into(result model.DNSHealth, now time.Time) *model.DNSHealth {
	result.Report, result.Checked = o.report(), now
	if !o.ok {
		result.Failure, result.Failed = result.Report, now
	}
	return &result
}

// record writes a result if it is new, and if the check has not changed since it was run.
func record(ctx context.Context, db store.DB, check *model.DNSHealthCheck, stored, result *model.DNSHealth) error {
	if stored != nil && stored.Healthy == result.Healthy && stored.Report == result.Report && result.Checked.Sub(stored.Checked) < refreshEvery {
		return nil
	}
	return db.Update(ctx, store.Meta{Action: "RecordHealthCheckResult", Actor: "control"}, func(tx *store.Tx) error {
		if current := store.DNSHealthChecks.Get(tx, check.ID); current == nil || current.Version != check.Version {
			return nil
		}
		return store.DNSHealth.Put(tx, result)
	})
}

// observeAlarm reads a check's alarm. An alarm that does not exist counts as having insufficient data.
func observeAlarm(r store.Reader, check *model.DNSHealthCheck, last bool) observation {
	text := "The CloudWatch alarm does not exist."
	if alarm := store.Alarms.Get(r, store.Key(check.Account, check.AlarmRegion, check.Alarm)); alarm != nil {
		text = "The CloudWatch alarm is in the state " + alarm.State + "."
		if alarm.State != model.AlarmNoData {
			return observation{alarm.State == model.AlarmOK, text}
		}
	}
	switch check.InsufficientData {
	case "Healthy":
		last = true
	case "Unhealthy":
		last = false
	}
	return observation{last, text}
}

// Status returns a check's last observation. Unlike in the stored row, Healthy is the status that record sets see.
func Status(r store.Reader, check *model.DNSHealthCheck, now time.Time) model.DNSHealth {
	out := model.DNSHealth{ID: check.ID, Report: "Success: The first check has not finished yet.", Checked: now}
	switch stored := store.DNSHealth.Get(r, check.ID); {
	case check.Disabled:
		out.Report = "Success: The health check is disabled."
	case check.Type == model.CheckCalculated:
		n := nameserver.HealthyChildren(r, check)
		out.Report = observation{n >= check.HealthThreshold, fmt.Sprintf("%d of %d child health checks are healthy.", n, len(check.Children))}.report()
	case stored != nil:
		out = *stored
	}
	out.Healthy = nameserver.Healthy(r, check.ID)
	return out
}
