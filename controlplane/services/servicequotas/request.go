package servicequotas

import (
	"crypto/rand"
	"encoding/hex"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// requestIncrease records an account's quota increase request for the operator to decide.
func (a *API) requestIncrease(c *action.Call, in *servicequotas.RequestServiceQuotaIncreaseRequest) (*servicequotas.RequestServiceQuotaIncreaseResponse, error) {
	q, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	wanted := q.Counted(*in.DesiredValue)
	if now := a.applied(c)(q); wanted <= now {
		return nil, invalid("The desired value %g must be greater than the current quota of %g.", *in.DesiredValue, q.Shown(now))
	}
	if quota.Open(c, c.Account, c.Region, q.Name) != nil {
		return nil, apierr.New("ResourceAlreadyExistsException", "Only one open service quota increase request is allowed per quota.")
	}
	var id [16]byte
	_, _ = rand.Read(id[:]) // crypto/rand.Read never fails: it ends the program instead
	row := &model.QuotaRequest{
		ID: hex.EncodeToString(id[:]), Owned: c.Owner(), Name: q.Name, Wanted: wanted,
		Status: quota.Pending, By: c.Actor, Created: c.Now(), Updated: c.Now(),
	}
	return &servicequotas.RequestServiceQuotaIncreaseResponse{RequestedQuota: a.showRequest(c, row)}, quota.Ask(c.Tx, row)
}

func (a *API) showRequest(c *action.Call, row *model.QuotaRequest) *servicequotas.RequestedServiceQuotaChange {
	out := &servicequotas.RequestedServiceQuotaChange{
		Id: &row.ID, Status: &row.Status, Created: &row.Created, LastUpdated: &row.Updated, Requester: &row.By,
		GlobalQuota: new(false), Unit: new("None"), QuotaRequestedAtLevel: new(servicequotas.AppliedLevelEnumACCOUNT),
	}
	if q := a.limits.Named(row.Name); q != nil {
		out.ServiceCode, out.ServiceName, out.QuotaCode, out.QuotaName = new(q.Service()), new(a.title(q.Service())), new(q.Code()), &q.Title
		out.QuotaArn, out.DesiredValue = new(quotaARN(c, q)), new(q.Shown(row.Wanted))
	}
	return out
}

func (a *API) getRequested(c *action.Call, in *servicequotas.GetRequestedServiceQuotaChangeRequest) (*servicequotas.GetRequestedServiceQuotaChangeResponse, error) {
	row := store.QuotaRequests.Get(c, *in.RequestId)
	if row == nil || !row.OwnedBy(c.Account, c.Region) {
		return nil, noSuch("The request failed because the specified quota request does not exist: %s.", apierr.Clip(*in.RequestId))
	}
	return &servicequotas.GetRequestedServiceQuotaChangeResponse{RequestedQuota: a.showRequest(c, row)}, nil
}

// history selects a page of the caller's requests. Nil members select all.
type history struct {
	name                         string // of the listing
	service, code, status, level *string
	size                         *int64
	token                        *string
}

func (a *API) requests(c *action.Call, h history) ([]*servicequotas.RequestedServiceQuotaChange, *string, error) {
	is := func(want *string, have string) bool { return ptr.Or(want, have) == have }
	rows, next, err := kit.Page(c, pager, h.size, h.token, kit.Listing[*model.QuotaRequest]{
		Name: h.name, Rows: store.QuotaRequestsByQuota.Prefix(c, store.Key(c.Account, c.Region, "")),
		Key: func(r *model.QuotaRequest) string { return store.Key(r.Name, r.ID) }, // the order of the index
		Match: func(r *model.QuotaRequest) bool {
			q := a.limits.Named(r.Name)
			return q != nil && is(h.service, q.Service()) && is(h.code, q.Code()) && is(h.status, r.Status) &&
				ptr.Val(h.level) != servicequotas.AppliedLevelEnumRESOURCE
		},
	})
	return kit.Map(rows, func(r *model.QuotaRequest) *servicequotas.RequestedServiceQuotaChange { return a.showRequest(c, r) }), next, err
}

func (a *API) listRequested(c *action.Call, in *servicequotas.ListRequestedServiceQuotaChangeHistoryRequest) (*servicequotas.ListRequestedServiceQuotaChangeHistoryResponse, error) {
	rows, next, err := a.requests(c, history{
		name: "ListRequestedServiceQuotaChangeHistory", service: in.ServiceCode,
		status: in.Status, level: in.QuotaRequestedAtLevel, size: in.MaxResults, token: in.NextToken,
	})
	return &servicequotas.ListRequestedServiceQuotaChangeHistoryResponse{RequestedQuotas: rows, NextToken: next}, err
}

func (a *API) listRequestedByQuota(c *action.Call, in *servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaRequest) (*servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaResponse, error) {
	of, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	rows, next, err := a.requests(c, history{
		name: "ListRequestedServiceQuotaChangeHistoryByQuota " + of.Name, service: in.ServiceCode, code: in.QuotaCode,
		status: in.Status, level: in.QuotaRequestedAtLevel, size: in.MaxResults, token: in.NextToken,
	})
	return &servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaResponse{RequestedQuotas: rows, NextToken: next}, err
}
