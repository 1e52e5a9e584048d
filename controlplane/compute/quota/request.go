package quota

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The states of a request, as Service Quotas names them.
const (
	Pending  = "PENDING"
	Approved = "APPROVED"
	Denied   = "DENIED"
)

// keptRequests is how many requests are kept for each account and quota.
const keptRequests = 20

// Open returns an account's pending request for a quota, or nil.
func Open(r store.Reader, account, region, name string) *model.QuotaRequest {
	for row := range store.QuotaRequestsByQuota.All(r, store.Key(account, region, name)) {
		if row.Status == Pending {
			return row
		}
	}
	return nil
}

// Ask stores a request, and deletes the oldest requests for the same quota.
func Ask(tx *store.Tx, row *model.QuotaRequest) error {
	all := slices.Collect(store.QuotaRequestsByQuota.All(tx, store.Key(row.Account, row.Region, row.Name)))
	slices.SortFunc(all, func(a, b *model.QuotaRequest) int { return a.Created.Compare(b.Created) })
	for ; len(all) >= keptRequests; all = all[1:] {
		if err := store.QuotaRequests.Delete(tx, all[0].ID); err != nil {
			return err
		}
	}
	return store.QuotaRequests.Put(tx, row)
}

// Answer grants or denies a request. A granted value becomes the account's quota, but never lowers it.
func (l *Limits) Answer(tx *store.Tx, id string, grant bool) (*model.QuotaRequest, error) {
	was := store.QuotaRequests.Get(tx, id)
	if was == nil {
		return nil, fmt.Errorf("quota request %q does not exist; run `mica quota requests` to list them", id)
	}
	if was.Status != Pending {
		return nil, fmt.Errorf("quota request %s has already been decided: %s", id, was.Status)
	}
	next := *was
	next.Status, next.Updated = Denied, tx.Now()
	if grant {
		next.Status = Approved
		q := l.Named(next.Name)
		if q == nil {
			return nil, fmt.Errorf("quota request %s is for the quota %s, which no longer exists", id, next.Name)
		}
		if next.Wanted > l.Of(tx, next.Account, next.Region, q) {
			if err := Grant(tx, next.Account, next.Region, q, next.Wanted); err != nil {
				return nil, err
			}
		}
	}
	return &next, store.QuotaRequests.Put(tx, &next)
}
