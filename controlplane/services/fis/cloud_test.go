package fis_test

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Parts of templates.
const (
	webInstances = `"web":{"resourceType":"aws:ec2:instance","resourceTags":{"app":"web"},"selectionMode":"ALL"}`
	oneSubnet    = `"net":{"resourceType":"aws:ec2:subnet","resourceArns":["$ec2:subnet/$subnet"],"selectionMode":"ALL"}`
	stopWeb      = `"stop":{"actionId":"aws:ec2:stop-instances","targets":{"Instances":"web"},
		"parameters":{"startInstancesAfterDuration":"PT5M"}}`
	cutSubnet = `"cut":{"actionId":"aws:network:disrupt-connectivity","targets":{"Subnets":"net"},
		"parameters":{"duration":"PT5M","scope":"all"}}`
	terminateLater = `"end":{"actionId":"aws:ec2:terminate-instances","targets":{"Instances":"web"},"startAfter":["cut"]}`
	waitMinute     = `"wait":{"actionId":"aws:fis:wait","parameters":{"duration":"PT1M"}}`

	createTemplate = `CreateExperimentTemplate {"clientToken":"t","description":"test","roleArn":"$role",
		"stopConditions":[{"source":"aws:cloudwatch:alarm","value":"$alarm"}],"targets":{%s},"actions":{%s}}`
	startExperiment = `StartExperiment {"clientToken":"t","experimentTemplateId":"$template"}`
	fireAlarm       = `cloudwatch:SetAlarmState {"AlarmName":"errors","StateValue":"ALARM","StateReason":"test"}`
	policyPrefix    = "arn:aws:iam::aws:policy/service-role/AWSFaultInjectionSimulator"
)

// cloud has a role with AWS's managed policies, an alarm, and a subnet with its own ACL. The test plays the host and the leader.
type cloud struct {
	*servicetest.Caller
	t      *testing.T
	events *eventbus.DB
	log    logStore
	// hung names an instance whose guest does not shut down.
	hung string
}

type logStore struct {
	logs.Events
	lines []model.LogEvent
}

func (*logStore) Extents(context.Context, string) (map[string]model.LogExtent, error) {
	return nil, nil
}

func (s *logStore) Put(events []model.LogEvent) error {
	s.lines = append(s.lines, events...)
	return nil
}

// scenario runs a subtest in a new cloud, in simulated time.
func scenario(t *testing.T, name string, test func(c *cloud)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(newCloud(t)) }) })
}

func newCloud(t *testing.T) *cloud {
	c := &cloud{t: t}
	c.Caller = servicetest.NewCaller(t, "fis", func(cfg *services.Config) {
		cfg.Logs = &logs.Writer{Events: &c.log}
		cfg.EC2.Regions[0].Zones = append(cfg.EC2.Regions[0].Zones, ec2.Zone{Name: "eu-central-1b", ID: "euc1-az2"})
	})
	c.events = eventbus.Wrap(c.DB)
	v := c.Vars
	for _, service := range []string{"ec2", "fis", "logs", "cloudwatch"} {
		v[service] = "arn:aws:" + service + ":" + servicetest.Region + ":" + servicetest.Account
	}
	v["alarm"] = v["cloudwatch"] + ":alarm:errors"
	c.createRole()
	c.Do(`cloudwatch:PutMetricAlarm {"AlarmName":"errors","Namespace":"app","MetricName":"errors","Statistic":"Sum","Period":60,
		"EvaluationPeriods":1,"Threshold":1,"ComparisonOperator":"GreaterThanThreshold"}`)
	v["vpc"] = c.Do(`ec2:CreateVpc {"CidrBlock":"10.0.0.0/16"}`).Get("Vpc.VpcId")
	const subnet = `ec2:CreateSubnet {"VpcId":"$vpc","CidrBlock":%q,"AvailabilityZone":%q}`
	v["subnet"] = c.Do(subnet, "10.0.1.0/24", "eu-central-1a").Get("Subnet.SubnetId")
	v["far"] = c.Do(subnet, "10.0.2.0/24", "eu-central-1b").Get("Subnet.SubnetId")
	v["acl"] = c.Do(`ec2:CreateNetworkAcl {"VpcId":"$vpc"}`).Get("NetworkAcl.NetworkAclId")
	c.associate("subnet", v["acl"])
	return c
}

func (c *cloud) createRole() {
	const trust = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"fis.amazonaws.com"},
		"Condition":{"ArnLike":{"aws:SourceArn":"$fis:experiment/*"}}}}`
	c.Vars["role"] = c.Do(`iam:CreateRole {"RoleName":"chaos","AssumeRolePolicyDocument":%q}`, trust).Get("Role.Arn")
	c.Do(`iam:AttachRolePolicy {"RoleName":"chaos","PolicyArn":"%sEC2Access"}`, policyPrefix)
	c.Do(`iam:AttachRolePolicy {"RoleName":"chaos","PolicyArn":"%sNetworkAccess"}`, policyPrefix)
}

func (c *cloud) deleteRole() {
	c.Do(`iam:DetachRolePolicy {"RoleName":"chaos","PolicyArn":"%sEC2Access"}`, policyPrefix)
	c.Do(`iam:DetachRolePolicy {"RoleName":"chaos","PolicyArn":"%sNetworkAccess"}`, policyPrefix)
	c.Do(`iam:DeleteRole {"RoleName":"chaos"}`)
}

func (c *cloud) rolePolicy(statement string) {
	c.Do(`iam:PutRolePolicy {"RoleName":"chaos","PolicyName":"p","PolicyDocument":%q}`, `{"Version":"2012-10-17","Statement":`+statement+`}`)
}

// launch runs an instance with the tag app=web. Each extra member ends in a comma.
func (c *cloud) launch(extra ...string) string {
	defer c.settle()
	return launchAs(c.Caller, extra...)
}

func launchAs(c *servicetest.Caller, extra ...string) string {
	return c.Do(`ec2:RunInstances {%s"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1,
		"TagSpecification":[{"ResourceType":"instance","Tag":[{"Key":"app","Value":"web"}]}]}`,
		strings.Join(extra, ""), servicetest.Image).Get("Instances.0.InstanceId")
}

func (c *cloud) template(targets string, actions ...string) {
	c.t.Helper()
	c.Vars["template"] = c.Do(createTemplate, targets, strings.Join(actions, ",")).Get("ExperimentTemplate.Id")
}

// start starts the last template, as $id.
func (c *cloud) start() {
	c.t.Helper()
	c.Vars["id"] = c.Do(startExperiment).Get("Experiment.Id")
	c.settle()
}

func (c *cloud) run(targets string, actions ...string) {
	c.t.Helper()
	c.template(targets, actions...)
	c.start()
}

// after lets simulated time pass.
func (c *cloud) after(d time.Duration) {
	time.Sleep(d)
	c.settle()
}

// settle runs the loops of experiments and Spot requests, and the host, until nothing changes.
func (c *cloud) settle() {
	for was := (store.Version{}); was != c.DB.Stale().Version(); {
		was = c.DB.Stale().Version()
		for _, l := range c.Env.Loops() {
			if !strings.HasPrefix(l.Name, "experiment") && l.Name != "market" {
				continue
			}
			for key := range l.Keys(c.DB.Stale()) {
				if _, err := l.Do(c.t.Context(), c.events, key, time.Now()); err != nil {
					c.t.Fatal(err)
				}
			}
		}
		c.Update(c.reportBoots)
	}
}

func (c *cloud) reportBoots(tx *store.Tx) (err error) {
	for i := range store.Instances.List(tx) {
		report := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseRunning}
		if i.Effective() != model.WantRunning {
			report.Phase, report.Cause = model.PhaseEnded, model.EndAsked
		}
		if b := lifecycle.Boot(tx, i); b != nil && b.Phase < report.Phase && i.ID != c.hung {
			err = errors.Join(err, lifecycle.ReportBoot(tx, b.Host, report))
		}
	}
	return err
}

// want checks the status of $id and a part of its reason. An ended experiment must have no faults left.
func (c *cloud) want(status, reason string) servicetest.Answer {
	c.t.Helper()
	got := c.Do(`GetExperiment {"id":"$id"}`)
	if got.Get("Experiment.State.Status") != status || !strings.Contains(got.Get("Experiment.State.Reason"), reason) {
		c.t.Errorf("got %s, want %s with %q", got.Get("Experiment.State"), status, reason)
	}
	for f := range store.Faults.List(c.DB.Stale()) {
		if f.Experiment == c.Vars["id"] && got.Get("Experiment.EndTime") != "" {
			c.t.Errorf("the experiment ended with a fault on %s", f.Resource)
		}
	}
	return got
}

func (c *cloud) instance(id string) *model.Instance { return store.Instances.Get(c.DB.Stale(), id) }

func (c *cloud) wantState(state string, instances ...string) {
	c.t.Helper()
	for _, id := range instances {
		c.equal("the state of "+id, lifecycle.State(c.DB.Stale(), c.instance(id)).Name, state)
	}
}

func (c *cloud) equal(what string, got, want any) {
	c.t.Helper()
	if !reflect.DeepEqual(got, want) {
		c.t.Errorf("%s:\n got %+v\nwant %+v", what, got, want)
	}
}

func (c *cloud) acls() (all []model.NetworkACL) {
	for acl := range store.NetworkACLsByVPC.All(c.DB.Stale(), c.Vars["vpc"]) {
		all = append(all, *acl)
	}
	return all
}

// aclOf returns the ACL of the subnet in a variable.
func (c *cloud) aclOf(subnet string) model.NetworkACL {
	all := c.acls()
	return all[slices.IndexFunc(all, func(acl model.NetworkACL) bool { return acl.Subnets[c.Vars[subnet]] != "" })]
}

func (c *cloud) associate(subnet, acl string) {
	c.Do(`ec2:ReplaceNetworkAclAssociation {"AssociationId":%q,"NetworkAclId":%q}`, c.aclOf(subnet).Subnets[c.Vars[subnet]], acl)
}
