package servicequotas

import (
	"crypto/rand"
	"encoding/hex"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

// requestIncrease writes down what an account asks for, until the operator answers.
func (a *API) requestIncrease(c *action.Call, in *servicequotas.RequestServiceQuotaIncreaseRequest) (*servicequotas.RequestServiceQuotaIncreaseResponse, error) {
	if in.ContextId != nil {
		return nil, errNoContext
	}
	q, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	wanted := q.Counted(*in.DesiredValue)
	if now := a.applied(c)(q); wanted <= now {
		return nil, invalid("The desired value %g must be greater than the quota, which is %g.", *in.DesiredValue, q.Shown(now))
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
		out.ServiceCode, out.ServiceName, out.QuotaCode, out.QuotaName = new(q.Service()), new(serviceNames[q.Service()]), new(q.Code()), &q.Title
		out.QuotaArn, out.DesiredValue = new(arn(c, q)), new(q.Shown(row.Wanted))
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

// requests returns a page of the caller's requests in a state, nil for any, of quotas that match.
func (a *API) requests(c *action.Call, p wire.Page, status *string, match func(*quota.Quota) bool) ([]*servicequotas.RequestedServiceQuotaChange, *string) {
	key := func(r *model.QuotaRequest) string { return store.Key(r.Name, r.ID) } // the order of the index
	rows, next := wire.Take(p, store.QuotaRequests.Prefix(c, "quota", store.Key(c.Account, c.Region, "")), key, func(r *model.QuotaRequest) bool {
		q := a.limits.Named(r.Name)
		return q != nil && match(q) && (status == nil || *status == r.Status)
	})
	out := []*servicequotas.RequestedServiceQuotaChange{}
	for _, r := range rows {
		out = append(out, a.showRequest(c, r))
	}
	return out, next
}

func (a *API) listRequested(c *action.Call, in *servicequotas.ListRequestedServiceQuotaChangeHistoryRequest) (*servicequotas.ListRequestedServiceQuotaChangeHistoryResponse, error) {
	p, err := page(c, "ListRequestedServiceQuotaChangeHistory", in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	rows, next := a.requests(c, p, in.Status, func(q *quota.Quota) bool { return in.ServiceCode == nil || q.Service() == *in.ServiceCode })
	return &servicequotas.ListRequestedServiceQuotaChangeHistoryResponse{RequestedQuotas: rows, NextToken: next}, nil
}

func (a *API) listRequestedByQuota(c *action.Call, in *servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaRequest) (*servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaResponse, error) {
	of, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	p, err := page(c, "ListRequestedServiceQuotaChangeHistoryByQuota "+of.Name, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	rows, next := a.requests(c, p, in.Status, func(q *quota.Quota) bool { return q == of })
	return &servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaResponse{RequestedQuotas: rows, NextToken: next}, nil
}
