package servicequotas

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ptr"
)

// page is a request's page of a listing that has the account's own rows alone.
func page(c *action.Call, listing string, size *int64, token *string) (wire.Page, error) {
	if size == nil {
		size = new(int64(100))
	}
	return wire.PageLimits{Min: 1, Max: 100}.Page(store.Key(listing, c.Account, c.Region), 0, size, token)
}

func all[T any](T) bool { return true }

func (a *API) listServices(c *action.Call, in *servicequotas.ListServicesRequest) (*servicequotas.ListServicesResponse, error) {
	p, err := page(c, "ListServices", in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	var codes []string
	for i := range a.limits.All {
		codes = append(codes, a.limits.All[i].Service())
	}
	slices.Sort(codes)
	rows, next := wire.Take(p, slices.Values(slices.Compact(codes)), func(s string) string { return s }, all[string])
	out := &servicequotas.ListServicesResponse{NextToken: next, Services: []*servicequotas.ServiceInfo{}}
	for _, code := range rows {
		out.Services = append(out.Services, &servicequotas.ServiceInfo{ServiceCode: &code, ServiceName: new(serviceNames[code])})
	}
	return out, nil
}

// listing is a page of a service's quotas as a request asks for it.
type listing struct {
	name, service string
	size          *int64
	token         *string
	match         func(*quota.Quota) bool
	limit         func(*quota.Quota) int
}

func (a *API) list(c *action.Call, l listing) ([]*servicequotas.ServiceQuota, *string, error) {
	of, err := a.of(l.service)
	if err != nil {
		return nil, nil, err
	}
	p, err := page(c, l.name+" "+l.service, l.size, l.token)
	if err != nil {
		return nil, nil, err
	}
	rows, next := wire.Take(p, slices.Values(of), (*quota.Quota).Code, l.match)
	out := []*servicequotas.ServiceQuota{}
	for _, q := range rows {
		out = append(out, show(c, q, l.limit(q)))
	}
	return out, next, nil
}

// applied is what a quota is for the caller.
func (a *API) applied(c *action.Call) func(*quota.Quota) int {
	return func(q *quota.Quota) int { return a.limits.Of(c, c.Account, c.Region, q) }
}

func (a *API) listServiceQuotas(c *action.Call, in *servicequotas.ListServiceQuotasRequest) (*servicequotas.ListServiceQuotasResponse, error) {
	match := func(q *quota.Quota) bool {
		return (in.QuotaCode == nil || q.Code() == *in.QuotaCode) && ptr.Val(in.QuotaAppliedAtLevel) != servicequotas.AppliedLevelEnumRESOURCE
	}
	rows, next, err := a.list(c, listing{"ListServiceQuotas", *in.ServiceCode, in.MaxResults, in.NextToken, match, a.applied(c)})
	return &servicequotas.ListServiceQuotasResponse{Quotas: rows, NextToken: next}, err
}

func (a *API) listDefaults(c *action.Call, in *servicequotas.ListAWSDefaultServiceQuotasRequest) (*servicequotas.ListAWSDefaultServiceQuotasResponse, error) {
	rows, next, err := a.list(c, listing{"ListAWSDefaultServiceQuotas", *in.ServiceCode, in.MaxResults, in.NextToken, all[*quota.Quota], a.limits.Default})
	return &servicequotas.ListAWSDefaultServiceQuotasResponse{Quotas: rows, NextToken: next}, err
}

var errNoContext = invalid("There are no quotas of single resources here: leave ContextId out.")

func (a *API) getServiceQuota(c *action.Call, in *servicequotas.GetServiceQuotaRequest) (*servicequotas.GetServiceQuotaResponse, error) {
	if in.ContextId != nil {
		return nil, errNoContext
	}
	q, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	return &servicequotas.GetServiceQuotaResponse{Quota: show(c, q, a.applied(c)(q))}, nil
}

func (a *API) getDefault(c *action.Call, in *servicequotas.GetAWSDefaultServiceQuotaRequest) (*servicequotas.GetAWSDefaultServiceQuotaResponse, error) {
	q, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	return &servicequotas.GetAWSDefaultServiceQuotaResponse{Quota: show(c, q, a.limits.Default(q))}, nil
}
