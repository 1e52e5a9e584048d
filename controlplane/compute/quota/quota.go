// Package quota knows an account's limits in a region: EC2's default, the operator's setting for the cloud, or a grant.
// The code that creates a resource counts the existing ones and asks here. Service Quotas and `mica quota` show the same.
package quota

import (
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Quota is a limit on how many of a thing there may be in a place.
type Quota struct {
	Name    string // Mica's own: vpcs-per-region
	Default int
	Error   string // EC2's code for one too many
	Noun    string // of the error's message
	AWS     string // Service Quotas' service and code: vpc/L-F678F1CE; without a code the name is it
	Title   string // what Service Quotas calls it

	// Capacity says that the things are of the hosts' own: vCPUs, disks. An account that is not
	// Limited has as many as there are, unless the operator says otherwise.
	Capacity bool
	// Per is how many of what is counted are one of what Service Quotas shows: 1024 GiB are a
	// TiB. 0 is 1.
	Per int
	// Since is the feature that introduced a Capacity quota, if accounts could already use more by then. See Adopt.
	Since schema.Feature
	// Used returns what an account uses, or false if that is not known yet. It is required with Since.
	Used func(r store.Reader, account, region string) (int, bool)
	// Global says that the quota counts all regions, and is set in the first one.
	Global bool
}

// Unlimited is the limit of who has none.
const Unlimited = 1_000_000_000

// Service is the code of the service that the quota is of, such as ec2.
func (q *Quota) Service() string { s, _, _ := strings.Cut(q.AWS, "/"); return s }

// Code is what Service Quotas knows the quota by.
func (q *Quota) Code() string {
	if _, code, ok := strings.Cut(q.AWS, "/"); ok {
		return code
	}
	return q.Name
}

// Shown is a limit in Service Quotas' unit.
func (q *Quota) Shown(limit int) float64 { return float64(limit) / float64(max(q.Per, 1)) }

// Counted is a value of Service Quotas in the unit that is counted.
func (q *Quota) Counted(shown float64) int {
	return int(min(shown*float64(max(q.Per, 1)), Unlimited))
}

// Unit is the name of what is counted.
func (q *Quota) Unit() string {
	if q.Per == 1024 {
		return "GiB"
	}
	return ""
}

// Limits are the quotas of a cloud.
type Limits struct {
	All []Quota
	// Cloud has what the operator set for all accounts, by the quotas' names.
	Cloud map[string]int
}

// Named returns the quota of a name, or nil.
func (l *Limits) Named(name string) *Quota {
	for i := range l.All {
		if l.All[i].Name == name {
			return &l.All[i]
		}
	}
	return nil
}

// Default returns what accounts have to which nothing else was granted.
func (l *Limits) Default(q *Quota) int {
	if n, ok := l.Cloud[q.Name]; ok {
		return n
	}
	return q.Default
}

// Of returns what an account may have in a region.
func (l *Limits) Of(r store.Reader, account, region string, q *Quota) int {
	if row := Row(r, account, region, q); row != nil && row.Granted {
		return row.Limit
	}
	if q.Capacity {
		if a := store.Accounts.Get(r, account); a == nil || !a.Limited || a.QuotaSchema < q.Since.Number() {
			return Unlimited
		}
	}
	return l.Default(q)
}

// Row returns what was written down of an account's quota, or nil.
func Row(r store.Reader, account, region string, q *Quota) *model.Quota {
	return store.Quotas.Get(r, store.Key(account, region, q.Name))
}

// Grant sets what an account may have in a region. Less than it has takes nothing away.
func Grant(tx *store.Tx, account, region string, q *Quota, limit int) error {
	return Change(tx, account, region, q, func(row *model.Quota) { row.Limit, row.Granted = limit, true })
}

// Change writes a quota's row again, or deletes it when nothing is left in it.
func Change(tx *store.Tx, account, region string, q *Quota, change func(*model.Quota)) error {
	next := model.Quota{ID: store.Key(account, region, q.Name), Owned: model.Owned{Account: account, Region: region}, Name: q.Name}
	was := store.Quotas.Get(tx, next.ID)
	if was != nil {
		next = *was
	}
	change(&next)
	if !next.Granted && len(next.Tags) == 0 {
		if was == nil {
			return nil
		}
		return store.Quotas.Delete(tx, next.ID)
	}
	return store.Quotas.Put(tx, &next)
}
