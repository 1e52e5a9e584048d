package accounts_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/admission"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func (c *cloud) limits() *quota.Limits { return &quota.Limits{All: c.Env.Quotas()} }

func (c *cloud) setQuota(a tenant, name string, limit int) {
	c.t.Helper()
	c.update(func(tx *store.Tx) error {
		return quota.Grant(tx, a.id, servicetest.Region, c.limits().Named(name), limit)
	})
}

func (c *cloud) setBlocked(a tenant, blocked bool) {
	b := &model.Budget{Account: a.id, Name: model.OperatorBudget, Operator: true, TimeUnit: model.BudgetMonthly, Stops: true}
	if blocked {
		b.BlockedUntil = time.Now().Add(time.Hour)
	}
	c.update(func(tx *store.Tx) error { return store.Budgets.Put(tx, b) })
}

// tryEach fills an account, but first tries each request while guard is on. It returns the actions that were refused with
// code, and had no effect. The other requests are passed to allowed, with the bytes that they added.
func (c *cloud) tryEach(code string, guard func(a tenant, on bool), allowed func(action string, bytes int64)) (refused []string) {
	c.do = func(a tenant, request string) servicetest.Answer {
		action, _, _ := strings.Cut(request, " ")
		guard(a, true)
		version, bytes := c.db.Stale().Version(), store.AccountBytes(c.db.Stale(), a.id)
		answer, err := a.Try(request)
		switch {
		case err == nil:
			allowed(action, store.AccountBytes(c.db.Stale(), a.id)-bytes)
		case !apierr.Is(err, code) || c.db.Stale().Version() != version:
			c.t.Fatalf("%s: %v", request, err)
		}
		guard(a, false)
		if err == nil {
			return answer
		}
		refused = append(refused, action)
		return a.Do("%s", request)
	}
	c.filled(3)
	return refused
}

// cloud.filled writes to every table of accounts, so no table escapes the quota.
func TestNoActionGrowsBeyondTheStateQuota(t *testing.T) {
	c := newCloud(t)
	full := func(a tenant, on bool) { c.setQuota(a, "state-mib", map[bool]int{false: 1}[on]) }
	refused := c.tryEach("StateQuotaExceeded", full, func(action string, bytes int64) {
		if _, name, _ := strings.Cut(action, ":"); bytes > 1<<10 && !admission.Releases(name) {
			t.Errorf("%s added %d bytes", action, bytes)
		}
	})
	if slices.Contains(refused, "ec2:TerminateInstances") || slices.Contains(refused, "ec2:DeleteSnapshot") || len(refused) < 80 {
		t.Errorf("refused: %v", refused)
	}
}

func TestNothingThatCostsMoneyIsCreatedWithoutABudget(t *testing.T) {
	c := newCloud(t)
	refused := c.tryEach("BudgetExceeded", c.setBlocked, func(string, int64) {})
	slices.Sort(refused)
	const want = "ebs:StartSnapshot ec2:AllocateAddress ec2:AllocateHosts ec2:CopySnapshot ec2:CreateCapacityReservation ec2:CreateImage " +
		"ec2:CreateNatGateway ec2:CreateReplaceRootVolumeTask ec2:CreateSnapshot ec2:CreateVolume ec2:CreateVpcEndpoint " +
		"ec2:EnableFastLaunch ec2:ExportImage ec2:RunInstances elasticfilesystem:CreateFileSystem elasticloadbalancing:CreateLoadBalancer"
	if got := strings.Join(slices.Compact(refused), " "); got != want {
		t.Errorf("refused: %s", got)
	}
}

func TestNoJobBeginsThatTheBudgetWouldStop(t *testing.T) {
	c := newCloud(t)
	a := c.filled(3)
	c.setBlocked(a, true)
	a.Refused("BudgetExceeded", `jobs:StartClone {"InstanceId":"$plain","Name":"copy"}`)
}

func TestAnAccountOverItsStateQuotaCanCleanUp(t *testing.T) {
	c := newCloud(t)
	a, other := c.filled(3), c.newTenant(4)
	c.setQuota(a, "state-mib", 1)
	const create = `secretsmanager:CreateSecret {"Name":"s%d","SecretString":%q,"ClientRequestToken":"%032[1]d"}`
	n, value := 0, strings.Repeat("x", 60_000)
	for ; n < 20; n++ {
		if _, err := a.Try(fmt.Sprintf(create, n, value)); err != nil {
			break
		}
	}
	a.Refused("StateQuotaExceeded: Most of it is in secret", create, n, value)
	other.Do(create, n, value)
	a.Do(`secretsmanager:DeleteSecret {"SecretId":"s0","ForceDeleteWithoutRecovery":true}`)
	a.Do(create, n, value)

	c.setQuota(a, "state-mib", 0)
	a.Do(`StartInstances {"InstanceId":["$stopped"]}`)
	a.Do(`iam:CreateAccessKey {"UserName":"second"}`)
	a.Do(`secretsmanager:PutSecretValue {"SecretId":"db","SecretString":"new","ClientRequestToken":"%032d"}`, 1)
	a.Do(`ModifyInstanceAttribute {"InstanceId":"$instance","DisableApiTermination":{"Value":false}}`)
	a.Do(`TerminateInstances {"InstanceId":["$instance"]}`)
	a.Do(`autoscaling:UpdateAutoScalingGroup {"AutoScalingGroupName":"web","MinSize":0,"DesiredCapacity":0}`)
	c.finishDeleting(a)
}

func (c *cloud) finishDeleting(a tenant) {
	c.begin(a, accounts.BeginDelete)
	c.finish(c.db, a, 0)
	if n := store.AccountBytes(c.db.Stale(), a.id); n != 0 {
		c.t.Errorf("a deleted account still has %d bytes", n)
	}
}

func TestHostsWorkOnlyWithinAnAccountsQuotas(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	const withStore = `RunInstances {"ImageId":"$debian","InstanceType":"c5d.large","MinCount":1,"MaxCount":1}`
	c.setQuota(a, "instance-store-gb", 99)
	instance := a.Do(withStore).Get("Instances.0.InstanceId")
	a.Refused("InstanceLimitExceeded: of which you use 50 GB", withStore)

	const spot = `RequestSpotInstances {"InstanceCount":%d,"SpotPrice":"0.000001","LaunchSpecification":{"ImageId":"$debian","InstanceType":"t3.nano"}}`
	c.setQuota(a, "vcpus-standard", 4)
	a.Do(spot, 2)
	a.Refused("MaxSpotInstanceCountExceeded", spot, 1)

	c.settle()
	a.Vars["image"] = a.Do(`CreateImage {"InstanceId":%q,"Name":"web","NoReboot":true}`, instance).Get("ImageId")
	c.settle()
	c.setQuota(a, "vcpus-standard", 0)
	a.Refused("VcpuLimitExceeded", `EnableFastLaunch {"ImageId":"$image"}`)
}

func TestAnUpgradeLeavesNoAccountOverANewQuota(t *testing.T) {
	c := newCloud(t)
	large, small := c.newTenant(3), c.newTenant(4)
	c.update(func(tx *store.Tx) (err error) { // as an earlier release left them
		for _, id := range []string{large.id, small.id} {
			a := *store.Accounts.Get(tx, id)
			a.Limited, a.QuotaSchema = true, 0
			err = errors.Join(err, store.Accounts.Put(tx, &a))
		}
		return err
	})
	limits := quota.Limits{All: c.limits().All, Cloud: map[string]int{"state-mib": 2, "instance-store-gb": 60}}
	for n := range 40 {
		large.Do(`secretsmanager:CreateSecret {"Name":"s%d","SecretString":%q,"ClientRequestToken":"%032[1]d"}`, n, strings.Repeat("x", 60_000))
	}
	large.Do(`RunInstances {"ImageId":"$debian","InstanceType":"c5d.large","MinCount":2,"MaxCount":2}`)
	quotas := func() (all []int) {
		for _, a := range []tenant{large, small} {
			for _, name := range []string{"state-mib", "instance-store-gb"} {
				all = append(all, limits.Of(c.db.Stale(), a.id, servicetest.Region, limits.Named(name)))
			}
		}
		return all
	}
	if got := quotas(); slices.Min(got) != quota.Unlimited {
		t.Errorf("before they are adopted, the quotas are %v", got)
	}

	loop := quota.AdoptLoop(&limits, []string{servicetest.Region})
	for account := range loop.Keys(c.db.Stale()) {
		_, err := loop.Do(t.Context(), c.db, account, time.Now())
		c.must(err)
	}
	if got, left := quotas(), slices.Collect(loop.Keys(c.db.Stale())); !slices.Equal(got, []int{6, 200, 2, 60}) || len(left) > 0 {
		t.Errorf("the quotas are %v, and %v are left", got, left)
	}
}

func TestLoopsWithSeveralWorkersShareThemBetweenAccounts(t *testing.T) {
	for _, l := range services.New(services.Config{}).Loops() {
		if l.Workers > 1 && l.Account == nil {
			t.Errorf("the loop %q needs an Account", l.Name)
		}
	}
}
