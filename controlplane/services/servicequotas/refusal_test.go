package servicequotas_test

import (
	"strconv"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const (
	vpcs  = `"ServiceCode":"vpc","QuotaCode":"L-F678F1CE"`
	vCPUs = `"ServiceCode":"ec2","QuotaCode":"L-1216C47A"`
)

// setup sets $arn to the ARN of the quota on VPCs, and gives the quota the tag team=a.
func setup(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "servicequotas")
	c.Vars["arn"] = c.Do(`GetServiceQuota {%s}`, vpcs).Get("Quota.QuotaArn")
	c.Do(`TagResource {"ResourceARN":"$arn","Tags":[{"Key":"team","Value":"a"}]}`)
	return c
}

func TestRequests(t *testing.T) {
	c := setup(t)
	const ask, history = `RequestServiceQuotaIncrease {%s,"DesiredValue":%v}`, `ListRequestedServiceQuotaChangeHistory {%s}`
	c.Refused("NoSuchResourceException", ask, `"ServiceCode":"ec2","QuotaCode":"L-F678F1CE"`, 10)
	c.Refused("Unsupported: ContextId", ask, vpcs+`,"ContextId":"x"`, 10)
	c.Refused("IllegalArgumentException: must be greater", ask, vpcs, 5.5)
	id := c.Do(ask, vpcs, 6).Get("RequestedQuota.Id")
	c.Refused("ResourceAlreadyExistsException", ask, vpcs, 7)
	c.Do(ask, vCPUs, 64)

	c.Do(`ListRequestedServiceQuotaChangeHistoryByQuota {%s}`, vpcs).Want("RequestedQuotas.#", "1").Want("RequestedQuotas.0.Id", id)
	c.Do(history, `"Status":"APPROVED"`).Want("RequestedQuotas.#", "0")
	c.Do(history, `"QuotaRequestedAtLevel":"RESOURCE"`).Want("RequestedQuotas.#", "0")
	token := c.Do(history, `"MaxResults":1`).Want("RequestedQuotas.#", "1").Get("NextToken")
	c.Do(history, `"NextToken":"`+token+`"`).Want("RequestedQuotas.#", "1").Want("NextToken", "")
	c.Refused("InvalidPaginationTokenException", `ListServices {"NextToken":%q}`, token)

	for _, other := range []*servicetest.Caller{c.Root(servicetest.Operator, servicetest.Region), c.Root(servicetest.Account, "us-east-1")} {
		other.Refused("NoSuchResourceException", `GetRequestedServiceQuotaChange {"RequestId":%q}`, id)
		other.Refused("NoSuchResourceException", `ListTagsForResource {"ResourceARN":"$arn"}`)
		other.Do(history, "").Want("RequestedQuotas.#", "0")
	}
}

func TestEveryServiceHasAName(t *testing.T) {
	list := setup(t).Do(`ListServices {}`)
	n, _ := strconv.Atoi(list.Get("Services.#"))
	for i := range max(n, 1) {
		if at := "Services." + strconv.Itoa(i); list.Get(at+".ServiceName") == "" {
			t.Errorf("%s has quotas, so its kit.Service needs a Title", list.Get(at+".ServiceCode"))
		}
	}
}

func TestTags(t *testing.T) {
	c := setup(t)
	const tag = `TagResource {"ResourceARN":"$arn","Tags":%s}`
	c.Refused("IllegalArgumentException", tag, `[{"Key":"aws:x","Value":""}]`)
	c.Refused("TooManyTagsException", tag, servicetest.Tags(50))
	c.Do(`UntagResource {"ResourceARN":"$arn","TagKeys":["team"]}`)
	c.Do(tag, servicetest.Tags(50))
	c.Do(`ListTagsForResource {"ResourceARN":"$arn"}`).Want("Tags.#", "50")
}

func TestPolicies(t *testing.T) {
	c := setup(t)
	all := kit.AllowAll("servicequotas:*")
	for _, deny := range []string{
		servicetest.DenyOn("*", "$arn"),
		servicetest.DenyIf("StringEquals", "servicequotas:service", "vpc"),
		servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a"),
	} {
		user := c.User(all, deny)
		user.Denied(`GetServiceQuota {%s}`, vpcs)
		user.Denied(`ListRequestedServiceQuotaChangeHistoryByQuota {%s}`, vpcs)
		user.Denied(`RequestServiceQuotaIncrease {%s,"DesiredValue":9}`, vpcs)
		user.Do(`GetServiceQuota {%s}`, vCPUs)
	}
	user := c.User(all, servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", "team"))
	user.Denied(`UntagResource {"ResourceARN":"$arn","TagKeys":["team"]}`)
	user.Denied(`TagResource {"ResourceARN":"$arn","Tags":[{"Key":"team","Value":"b"}]}`)
}
