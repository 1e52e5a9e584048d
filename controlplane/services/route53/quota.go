package route53

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The quotas on public zones and on an account's record sets are Mica's own. The others have Route 53's defaults.
var (
	quotaZones = quota.Quota{
		Name: "hosted-zones", Default: 500, Error: "TooManyHostedZones", Noun: "hosted zones",
		AWS: "route53/L-4EA4796A", Title: "Hosted zones",
	}
	quotaPublicZones = quota.Quota{
		Name: "public-hosted-zones", Default: 500, Error: "TooManyHostedZones", Noun: "public hosted zones",
		AWS: "route53", Title: "Public hosted zones",
	}
	quotaZoneRecords = quota.Quota{
		Name: "record-sets-per-zone", Default: 10_000, Error: "InvalidChangeBatch", Noun: "record sets in a hosted zone",
		AWS: "route53/L-E209CC9F", Title: "Records per hosted zone",
	}
	quotaRecords = quota.Quota{
		Name: "record-sets", Default: 50_000, Error: "InvalidChangeBatch", Noun: "record sets in all hosted zones",
		AWS: "route53", Title: "Records in all hosted zones",
	}
	quotaVPCs = quota.Quota{
		Name: "vpcs-per-hosted-zone", Default: 300, Error: "LimitsExceeded", Noun: "VPCs of a private hosted zone",
		AWS: "route53", Title: "VPCs per private hosted zone",
	}
	quotaChecks = quota.Quota{
		Name: "health-checks", Default: 200, Error: "TooManyHealthChecks", Noun: "health checks",
		AWS: "route53/L-ACB674F3", Title: "Health checks",
	}
	quotaDelegationSets = quota.Quota{
		Name: "delegation-sets", Default: 100, Error: "LimitsExceeded", Noun: "reusable delegation sets",
		AWS: "route53", Title: "Reusable delegation sets",
	}

	allQuotas = []quota.Quota{quotaZones, quotaPublicZones, quotaZoneRecords, quotaRecords, quotaVPCs, quotaChecks, quotaDelegationSets}
)

func (a *API) registerLimits(r *kit.Registry) {
	wire.Handle(r, reads("GetAccountLimit", "account"), a.getAccountLimit)
	wire.Handle(r, reads("GetHostedZoneLimit", kindZone), a.getZoneLimit)
	wire.Handle(r, reads("GetReusableDelegationSetLimit", kindSet), a.getDelegationSetLimit)
}

func (a *API) limit(r store.Reader, account string, q quota.Quota) int {
	return a.limits.Of(r, account, a.regions[0], &q)
}

func errQuota(q quota.Quota, limit int) error {
	return apierr.New(q.Error, "The limit of %d %s has been reached (quota %s). "+
		"Request an increase through Service Quotas, or ask the operator of this cloud.", limit, q.Noun, q.Name)
}

// checkQuota returns the quota's error if the caller may not have that many.
func (a *API) checkQuota(c *action.Call, q quota.Quota, wanted int) error {
	if limit := a.limit(c, c.Account, q); wanted > limit {
		return errQuota(q, limit)
	}
	return nil
}

func (a *API) checkRecordQuotas(c *action.Call, z *model.HostedZone) error {
	if err := a.checkQuota(c, quotaZoneRecords, countRecordSets(c, z.ID)); err != nil {
		return err
	}
	all := 0
	for z := range store.HostedZonesByAccount.All(c, c.Account) {
		all += countRecordSets(c, z.ID)
	}
	return a.checkQuota(c, quotaRecords, all)
}

func (a *API) getAccountLimit(c *action.Call, in *route53.GetAccountLimitRequest) (*route53.GetAccountLimitResponse, error) {
	q, count := quotaZones, store.HostedZonesByAccount.Count(c, c.Account)
	switch *in.Type {
	case "MAX_HEALTH_CHECKS_BY_OWNER":
		q, count = quotaChecks, store.DNSHealthChecksByAccount.Count(c, c.Account)
	case "MAX_REUSABLE_DELEGATION_SETS_BY_OWNER":
		q, count = quotaDelegationSets, store.DelegationSetsByAccount.Count(c, c.Account)
	}
	limit := &route53.AccountLimit{Type: in.Type, Value: new(int64(a.limit(c, c.Account, q)))}
	return &route53.GetAccountLimitResponse{Limit: limit, Count: new(int64(count))}, nil
}

func (a *API) getZoneLimit(c *action.Call, in *route53.GetHostedZoneLimitRequest) (*route53.GetHostedZoneLimitResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	q, count := quotaZoneRecords, countRecordSets(c, z.ID)
	if *in.Type == "MAX_VPCS_ASSOCIATED_BY_ZONE" {
		q, count = quotaVPCs, len(z.VPCs)
		if !z.Private {
			return nil, apierr.New("HostedZoneNotPrivate", "The hosted zone %s is not private.", z.ID)
		}
	}
	limit := &route53.HostedZoneLimit{Type: in.Type, Value: new(int64(a.limit(c, c.Account, q)))}
	return &route53.GetHostedZoneLimitResponse{Limit: limit, Count: new(int64(count))}, nil
}

// getDelegationSetLimit reports the quota on public zones, because a set has no limit of its own.
func (a *API) getDelegationSetLimit(
	c *action.Call, in *route53.GetReusableDelegationSetLimitRequest,
) (*route53.GetReusableDelegationSetLimitResponse, error) {
	set, err := findDelegationSet(c, *in.DelegationSetId)
	if err != nil {
		return nil, err
	}
	limit := &route53.ReusableDelegationSetLimit{Type: in.Type, Value: new(int64(a.limit(c, c.Account, quotaPublicZones)))}
	return &route53.GetReusableDelegationSetLimitResponse{Limit: limit, Count: new(int64(countZonesOfSet(c, set)))}, nil
}
