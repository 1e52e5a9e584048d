// Package quota knows an account's limits in a region: EC2's default, the operator's setting for the cloud, or a grant.
// The code that creates a resource counts the existing ones and asks here. Service Quotas and `mica quota` show the same.
package quota

import (
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Quota is a limit on the number of resources of one kind in a scope, such as a region.
type Quota struct {
	Name    string // Mica's name, such as vpcs-per-region
	Default int
	Error   string // EC2's error code for exceeding the quota
	Noun    string // the resource's name in the error message
	AWS     string // Service Quotas' service and quota code, such as vpc/L-F678F1CE; the code defaults to Name
	Title   string // the name in Service Quotas

	// Capacity marks a quota on the hosts' physical resources, such as vCPUs and disks. It does not apply to an account
	// that is not Limited, unless the operator sets a limit for that account.
	Capacity bool
	// Per is the number of counted units in one unit that Service Quotas shows, such as 1024 GiB per TiB. 0 means 1.
	Per int
	// Since is the feature that introduced a Capacity quota, if accounts could already use more by then. See Adopt.
	Since schema.Feature
	// Used returns what an account uses, or false if that is not known yet. It is required with Since.
	Used func(r store.Reader, account, region string) (int, bool)
	// Global says that the quota counts all regions, and is set in the first one.
	Global bool
}

// Unlimited is the value of a quota that does not limit an account.
const Unlimited = 1_000_000_000

// Service returns the code of the quota's service, such as ec2.
func (q *Quota) Service() string { s, _, _ := strings.Cut(q.AWS, "/"); return s }

// Code returns the quota's code in Service Quotas.
func (q *Quota) Code() string {
	if _, code, ok := strings.Cut(q.AWS, "/"); ok {
		return code
	}
	return q.Name
}

// Shown converts a limit to Service Quotas' unit.
func (q *Quota) Shown(limit int) float64 { return float64(limit) / float64(max(q.Per, 1)) }

// Counted converts a value from Service Quotas' unit to the counted unit.
func (q *Quota) Counted(shown float64) int {
	return int(min(shown*float64(max(q.Per, 1)), Unlimited))
}

// Unit returns the name of the counted unit.
func (q *Quota) Unit() string {
	if q.Per == 1024 {
		return "GiB"
	}
	return ""
}

// Limits are the quotas of a cloud.
type Limits struct {
	All []Quota
	// Cloud has the operator's limits for all accounts, by quota name.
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

// Default returns the limit for accounts that have no grant.
func (l *Limits) Default(q *Quota) int {
	if n, ok := l.Cloud[q.Name]; ok {
		return n
	}
	return q.Default
}

// Of returns an account's limit in a region.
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

// Row returns the stored row of an account's quota, or nil.
func Row(r store.Reader, account, region string, q *Quota) *model.Quota {
	return store.Quotas.Get(r, store.Key(account, region, q.Name))
}

// Grant sets an account's limit in a region. A limit below the current usage removes no resources.
func Grant(tx *store.Tx, account, region string, q *Quota, limit int) error {
	return Change(tx, account, region, q, func(row *model.Quota) { row.Limit, row.Granted = limit, true })
}

// Change updates a quota's row, or deletes the row if it becomes empty.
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
