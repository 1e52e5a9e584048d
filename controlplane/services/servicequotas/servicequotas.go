// Package servicequotas has the actions of Service Quotas: an account's quotas, and its increase requests, which the
// operator decides.
package servicequotas

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/admission"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// API implements the actions.
type API struct {
	env    *kit.Env
	limits *quota.Limits
}

// With returns the constructor of the service.
func With(regions []string, cloud map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		a := &API{env, &quota.Limits{Cloud: cloud}}
		register := func(r *kit.Registry) {
			a.limits.All = env.Quotas() // complete only after all constructors have run
			a.register(r)
		}
		return kit.Service{
			API: servicequotas.Service, Register: register, Tags: a.resourceTags, TagIndex: a.tagIndex(),
			Quotas: []quota.Quota{admission.QuotaState}, Loops: []reconcile.Loop{quota.AdoptLoop(a.limits, regions)},
			Title: "Service Quotas",
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*"},
			},
		}
	}
}

func (a *API) register(r *kit.Registry) {
	const of, request = "quota", "quota-request"
	spec := func(name, resource string, mutates bool) wire.Spec {
		return wire.Spec{Service: "servicequotas", Name: name, Resource: resource, Mutates: mutates}
	}
	wire.Handle(r, spec("ListServices", of, false), a.listServices)
	wire.Handle(r, spec("ListServiceQuotas", of, false), a.listServiceQuotas)
	wire.Handle(r, spec("GetServiceQuota", of, false), a.getServiceQuota)
	wire.Handle(r, spec("ListAWSDefaultServiceQuotas", of, false), a.listDefaults)
	wire.Handle(r, spec("GetAWSDefaultServiceQuota", of, false), a.getDefault)
	wire.Handle(r, spec("RequestServiceQuotaIncrease", request, true), a.requestIncrease)
	wire.Handle(r, spec("GetRequestedServiceQuotaChange", request, false), a.getRequested)
	wire.Handle(r, spec("ListRequestedServiceQuotaChangeHistory", request, false), a.listRequested)
	wire.Handle(r, spec("ListRequestedServiceQuotaChangeHistoryByQuota", request, false), a.listRequestedByQuota)
	wire.Handle(r, spec("TagResource", of, true), a.tag)
	wire.Handle(r, spec("UntagResource", of, true), a.untag)
	wire.Handle(r, spec("ListTagsForResource", of, false), a.listTags)
	r.ResourcesOf("servicequotas", a.resources)
}

// resources says which quota a request is about.
func (a *API) resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if name == "GetAWSDefaultServiceQuota" || name == "ListServiceQuotas" {
		return nil // they have a QuotaCode, but AWS authorizes them on all resources
	}
	q, _ := a.find(kit.Member(in, "ServiceCode"), kit.Member(in, "QuotaCode"))
	if tagged := kit.Member(in, "ResourceARN"); tagged != "" {
		q, _ = a.byARN(c, tagged)
	}
	if q == nil { // the handler reports a quota that does not exist
		return nil
	}
	return []wire.Resource{wire.Resource{ARN: quotaARN(c, q)}.With("servicequotas:service", q.Service())}
}

// title returns the name of the service with a code.
func (a *API) title(code string) string {
	if code == "vpc" { // its actions are EC2's
		return "Amazon Virtual Private Cloud (Amazon VPC)"
	}
	for _, s := range a.env.Services {
		if s.API.Policy == code && s.Title != "" {
			return s.Title
		}
	}
	return ""
}

func noSuch(format string, args ...any) error {
	return apierr.New("NoSuchResourceException", format, args...)
}

func invalid(format string, args ...any) error {
	return apierr.New("IllegalArgumentException", format, args...)
}

// of returns the quotas of a service, in the order of their codes.
func (a *API) of(service string) ([]*quota.Quota, error) {
	var out []*quota.Quota
	for i := range a.limits.All {
		if q := &a.limits.All[i]; q.Service() == service {
			out = append(out, q)
		}
	}
	if len(out) == 0 {
		return nil, noSuch("The request failed because the specified service does not exist: %s. "+
			"Use ListServices to list the available services.", apierr.Clip(service))
	}
	slices.SortFunc(out, func(x, y *quota.Quota) int { return strings.Compare(x.Code(), y.Code()) })
	return out, nil
}

// find returns a quota by its service code and quota code.
func (a *API) find(service, code string) (*quota.Quota, error) {
	all, err := a.of(service)
	if err != nil {
		return nil, err
	}
	for _, q := range all {
		if q.Code() == code {
			return q, nil
		}
	}
	return nil, noSuch("The request failed because the specified service quota does not exist: %s.", apierr.Clip(code))
}

func quotaARN(c *action.Call, q *quota.Quota) string {
	return c.ARN("servicequotas", q.Service()+"/"+q.Code())
}

// show converts a quota and its limit for a response.
func (a *API) show(c *action.Call, q *quota.Quota, limit int) *servicequotas.ServiceQuota {
	return &servicequotas.ServiceQuota{
		ServiceCode: new(q.Service()), ServiceName: new(a.title(q.Service())), QuotaArn: new(quotaARN(c, q)), QuotaCode: new(q.Code()), QuotaName: &q.Title,
		Value: new(q.Shown(limit)), Unit: new("None"), Adjustable: new(true), GlobalQuota: new(false), QuotaAppliedAtLevel: new(servicequotas.AppliedLevelEnumACCOUNT),
	}
}
