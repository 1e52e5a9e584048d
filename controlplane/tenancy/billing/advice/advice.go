// Package advice finds resources that an account pays for but hardly uses. It only reads: advice is computed from the state
// and the metrics when somebody asks, and is never stored.
package advice

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
)

// Kind is what was found.
type Kind string

// The kinds of advice.
const (
	IdleInstance      Kind = "idle-instance"
	OversizedInstance Kind = "oversized-instance"
	UnattachedVolume  Kind = "unattached-volume"
	UnusedAddress     Kind = "unused-address"
	OldSnapshot       Kind = "old-snapshot"
)

const day = 24 * time.Hour

// Item is the advice for one resource.
type Item struct {
	Kind     Kind       `json:"kind"`
	Account  string     `json:"account"`
	Region   string     `json:"region"`
	Resource string     `json:"resource"`
	Tags     model.Tags `json:"tags,omitempty"`
	// Evidence describes the resource and its use. Action says what to do.
	Evidence string `json:"evidence"`
	Action   string `json:"action"`
	// Days is how many days of metrics the evidence covers, rounded up.
	Days int `json:"days,omitempty"`
	// Cost is what the resource costs in a month at the current On-Demand prices. Saving is the part that the action saves.
	Cost   float64 `json:"monthly_cost"`
	Saving float64 `json:"monthly_saving"`
}

// Type is the size of an instance type.
type Type struct {
	Name             string
	VCPUs, MemoryMiB int
}

// Advisor computes advice. It is safe for concurrent use.
type Advisor struct {
	// Metrics may be nil. Instances then get no advice.
	Metrics metric.Reader
	// Smaller returns the smaller types that an instance could change to.
	Smaller func(store.Reader, *model.Instance) []Type

	// A week of an instance's metrics has 90,000 samples, so their summary is kept until the end of the hour.
	mu    sync.Mutex
	hour  time.Time
	usage map[string]usage // by boot
}

// For returns the advice for accounts in all regions, with the largest saving first.
func (a *Advisor) For(ctx context.Context, r store.Reader, now time.Time, accounts ...string) ([]Item, error) {
	s, all := survey{r: r, prices: price.Current(r), now: now}, []Item{}
	s.imageSnapshots = sync.OnceValue(s.findImageSnapshots)
	for _, account := range accounts {
		instances, err := a.instances(ctx, s, account)
		if err != nil {
			return nil, err
		}
		all = append(all, slices.Concat(instances, s.volumes(account), s.addresses(account), s.snapshots(account))...)
	}
	for n := range all {
		all[n].Cost, all[n].Saving = Round(all[n].Cost), Round(all[n].Saving)
	}
	slices.SortFunc(all, func(x, y Item) int {
		return cmp.Or(cmp.Compare(y.Saving, x.Saving), cmp.Compare(x.Resource, y.Resource))
	})
	return all, nil
}

// Round rounds an amount to six decimals, which removes the noise of floating-point arithmetic.
func Round(amount float64) float64 { return math.Round(amount*1e6) / 1e6 }

// survey is the input of one call of For.
type survey struct {
	r              store.Reader
	prices         price.List
	now            time.Time
	imageSnapshots func() map[string]bool
}

// newItem returns advice that saves a resource's whole cost.
func newItem(kind Kind, owner model.Owned, id string, tags model.Tags, cost float64) Item {
	return Item{Kind: kind, Account: owner.Account, Region: owner.Region, Resource: id, Tags: tags, Cost: cost, Saving: cost}
}
