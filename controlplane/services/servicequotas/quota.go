package servicequotas

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/base/ptr"
)

var pager = kit.Pager{Max: 100, Invalid: "IllegalArgumentException", BadToken: "InvalidPaginationTokenException"}

func (a *API) listServices(c *action.Call, in *servicequotas.ListServicesRequest) (*servicequotas.ListServicesResponse, error) {
	codes := kit.Map(a.limits.All, func(q quota.Quota) string { return q.Service() })
	slices.Sort(codes)
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[string]{
		Name: "ListServices", Rows: slices.Values(slices.Compact(codes)), Key: func(code string) string { return code },
	})
	out := &servicequotas.ListServicesResponse{NextToken: next, Services: []*servicequotas.ServiceInfo{}}
	for _, code := range rows {
		out.Services = append(out.Services, &servicequotas.ServiceInfo{ServiceCode: &code, ServiceName: new(a.title(code))})
	}
	return out, err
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
	rows, next, err := kit.Page(c, pager, l.size, l.token, kit.Listing[*quota.Quota]{
		Name: l.name + " " + l.service, Rows: slices.Values(of), Key: (*quota.Quota).Code, Match: l.match,
	})
	return kit.Map(rows, func(q *quota.Quota) *servicequotas.ServiceQuota { return a.show(c, q, l.limit(q)) }), next, err
}

// applied returns a function that gives the caller's applied value of a quota.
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
	rows, next, err := a.list(c, listing{"ListAWSDefaultServiceQuotas", *in.ServiceCode, in.MaxResults, in.NextToken, nil, a.limits.Default})
	return &servicequotas.ListAWSDefaultServiceQuotasResponse{Quotas: rows, NextToken: next}, err
}

func (a *API) getServiceQuota(c *action.Call, in *servicequotas.GetServiceQuotaRequest) (*servicequotas.GetServiceQuotaResponse, error) {
	q, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	return &servicequotas.GetServiceQuotaResponse{Quota: a.show(c, q, a.applied(c)(q))}, nil
}

func (a *API) getDefault(c *action.Call, in *servicequotas.GetAWSDefaultServiceQuotaRequest) (*servicequotas.GetAWSDefaultServiceQuotaResponse, error) {
	q, err := a.find(*in.ServiceCode, *in.QuotaCode)
	if err != nil {
		return nil, err
	}
	return &servicequotas.GetAWSDefaultServiceQuotaResponse{Quota: a.show(c, q, a.limits.Default(q))}, nil
}
