package admission

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const mib = 1 << 20

// QuotaState limits the size of an account's rows, which every server holds in memory.
var QuotaState = quota.Quota{
	Name: "state-mib", Default: 128, Error: "StateQuotaExceeded", AWS: "servicequotas", Capacity: true, Global: true, Since: schema.AdoptedQuotas,
	Title: "Size of the account's stored settings and resource records, in MiB",
	Used: func(r store.Reader, account, _ string) (int, bool) {
		return int((store.AccountBytes(r, account) + mib - 1) / mib), true
	},
}

// An account that is over its quota must often change a resource before it can delete it: turn a protection off, or scale
// a group to zero. So an action that adds no rows and at most smallChange bytes may go up to headroom beyond the quota.
const (
	smallChange = 1 << 10
	headroom    = 4 * mib
)

// upkeep are the actions that add a small row to keep a resource running or safe. They may use half of the headroom.
var upkeep = []string{"StartInstances", "CreateAccessKey", "PutSecretValue", "UpdateSecret"}

// Large accounts cannot grow once the state reaches 1/stateFraction of a server's memory. Small accounts can then add
// at most the same amount again, and a stored byte takes up to three bytes in memory.
const stateFraction = 6

func (g *Guard) checkState(c *action.Call, name string, grown []store.Growth) error {
	for _, growth := range grown {
		slack := int64(0)
		if growth.Rows <= 0 && growth.Bytes <= smallChange {
			slack = headroom
		} else if slices.Contains(upkeep, name) {
			slack = headroom / 2
		}
		switch refusal := g.exceeded(c, growth.Account, slack); {
		case refusal == nil:
		case growth.Account != c.Account:
			return apierr.New(QuotaState.Error, "The account %s, which owns the resource, cannot store more.", growth.Account)
		default:
			return refusal()
		}
	}
	return nil
}

// CheckGrowth refuses growth that background work causes in an account that is over its quota. The work may use half of
// the headroom, because it was admitted earlier. Small changes always pass, because work must be able to record its
// progress.
func (g *Guard) CheckGrowth(r store.Reader, growth store.Growth) error {
	if growth.Bytes <= 0 || (growth.Rows <= 0 && growth.Bytes <= smallChange) {
		return nil
	}
	if refusal := g.exceeded(r, growth.Account, headroom/2); refusal != nil {
		return refusal()
	}
	return nil
}

// exceeded returns nil if an account's state, less slack, is within its quota and its share of the servers' memory.
// Otherwise it returns a function that makes the error.
func (g *Guard) exceeded(r store.Reader, account string, slack int64) func() error {
	used := store.AccountBytes(r, account)
	if limit := g.Limits.Of(r, account, g.Region, &QuotaState); used-slack > int64(limit)*mib {
		return func() error {
			return apierr.New(QuotaState.Error, "The request exceeds your account's limit of %d MiB of stored data (quota %s). %s "+
				"Delete what you no longer need, or request an increase through Service Quotas.", limit, QuotaState.Name, largest(r, account))
		}
	}

	room := g.Memory / stateFraction
	if room == 0 || account == g.Operator || store.AccountBytes(r, "") <= room || used-slack <= room/int64(max(store.Accounts.Len(r), 1)) {
		return nil
	}
	return func() error {
		return apierr.New(QuotaState.Error, "The servers of this cloud are short of memory, and your account stores more than its share. %s "+
			"Delete what you no longer need, or ask the operator of this cloud.", largest(r, account))
	}
}

// largest describes the largest parts of an account's state.
func largest(r store.Reader, account string) string {
	var parts []string
	tables := store.LargestTables(r, account)
	for _, t := range tables[:min(len(tables), 3)] {
		if 10*t.Bytes >= tables[0].Bytes {
			parts = append(parts, fmt.Sprintf("%s (%d KiB)", strings.ReplaceAll(t.Table, "_", " "), (t.Bytes+1023)>>10))
		}
	}
	return "Most of it is in " + strings.Join(parts, ", ") + "."
}
