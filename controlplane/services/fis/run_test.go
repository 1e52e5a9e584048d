package fis_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestInterruptedExperimentsAreUndone(t *testing.T) {
	for name, test := range map[string]struct {
		interrupt               func(c *cloud)
		status, reason, lastOne string
	}{
		"by a user":     {func(c *cloud) { c.Do(`StopExperiment {"id":"$id"}`) }, "stopped", "A user", "cancelled"},
		"by the alarm":  {func(c *cloud) { c.Do(fireAlarm) }, "stopped", "The alarm errors", "cancelled"},
		"alarm deleted": {func(c *cloud) { c.Do(`cloudwatch:DeleteAlarms {"AlarmNames":["errors"]}`) }, "failed", "not exist", "cancelled"},
		"role deleted":  {func(c *cloud) { c.deleteRole(); c.after(5 * time.Minute) }, "failed", "was deleted", "failed"},
		"role denied": {
			func(c *cloud) { c.rolePolicy(servicetest.DenyOn("*", "*")); c.after(5 * time.Minute) }, "failed", "ec2:TerminateInstances", "failed",
		},
	} {
		scenario(t, name, func(c *cloud) {
			id, before := c.launch(), c.acls()
			c.run(webInstances+","+oneSubnet, stopWeb, cutSubnet, terminateLater)
			c.Do(`DeleteExperimentTemplate {"id":"$template"}`)
			c.want("running", "").Want("Experiment.Actions.end.State.Status", "pending")
			c.wantState("stopped", id)
			c.equal("the ACL's tag", c.aclOf("subnet").Tags["managedByFIS"], "true")
			test.interrupt(c)
			c.settle()
			c.want(test.status, test.reason).Want("Experiment.Actions.end.State.Status", test.lastOne)
			c.wantState("running", id)
			c.equal("the ACLs", c.acls(), before)
		})
	}
}

func TestRoleMustAllowTheFaultAndItsUndoing(t *testing.T) {
	for name := range strings.FieldsSeq(`StopInstances StartInstances CreateNetworkAcl CreateTags CreateNetworkAclEntry
		ReplaceNetworkAclAssociation DeleteNetworkAcl`) {
		scenario(t, name, func(c *cloud) {
			id, before := c.launch(), c.acls()
			c.rolePolicy(servicetest.DenyOn("ec2:"+name, "*"))
			c.run(webInstances+","+oneSubnet, stopWeb, cutSubnet)
			c.want("failed", "ec2:"+name).Want("Experiment.State.Error.Code", "AuthorizationFailure")
			c.wantState("running", id)
			c.equal("the instance's boot", c.instance(id).Epoch, int64(1))
			c.equal("the ACLs", c.acls(), before)
		})
	}
}

func TestStopInstances(t *testing.T) {
	scenario(t, "restarts only its own stops", func(c *cloud) {
		ours, stopped, takenOver := c.launch(), c.launch(), c.launch()
		c.Do(`ec2:StopInstances {"InstanceId":[%q]}`, stopped)
		c.run(webInstances, stopWeb)
		c.Do(`ec2:StartInstances {"InstanceId":[%q]}`, takenOver)
		c.after(4 * time.Minute)
		c.Do(`ec2:StopInstances {"InstanceId":[%q]}`, takenOver)
		c.wantState("stopped", ours)
		c.after(time.Minute)
		c.want("completed", "")
		c.wantState("running", ours)
		c.wantState("stopped", stopped, takenOver)
		c.Refused("ValidationException: already completed", `StopExperiment {"id":"$id"}`)
	})
	scenario(t, "a slow guest does not hold up the others", func(c *cloud) {
		a, b := c.launch(), c.launch()
		c.hung = min(a, b)
		c.run(webInstances, stopWeb)
		c.after(time.Hour)
		c.want("running", "").Want("Experiment.Actions.stop.State.Reason", "Waiting to restore "+c.hung+": The instance is still stopping.")
		c.wantState("running", max(a, b))
		c.hung = ""
		c.settle()
		c.want("completed", "")
		c.wantState("running", a, b)
	})
	scenario(t, "waits for capacity", func(c *cloud) {
		id := c.launch()
		c.run(webInstances, stopWeb)
		for _, state := range []string{"stopped", "running"} {
			c.Update(func(tx *store.Tx) error {
				host := *store.Hosts.Get(tx, "host-1")
				host.Cordoned = state == "stopped"
				return store.Hosts.Put(tx, &host)
			})
			c.after(time.Hour)
			c.wantState(state, id)
		}
		c.want("completed", "")
	})
	for tolerated, status := range map[string]string{"true": "completed", "false": "failed"} {
		scenario(t, "completeIfInstancesTerminated "+tolerated, func(c *cloud) {
			a, b := c.launch(), c.launch()
			c.run(webInstances, strings.Replace(stopWeb, `"PT5M"`, `"PT5M","completeIfInstancesTerminated":"`+tolerated+`"`, 1))
			c.Do(`ec2:TerminateInstances {"InstanceId":[%q]}`, min(a, b))
			c.after(5 * time.Minute)
			c.want(status, "")
			c.wantState("running", max(a, b))
		})
	}
	scenario(t, "a suspended account starts nothing", func(c *cloud) {
		id, before := c.launch(), c.acls()
		c.run(webInstances+","+oneSubnet, stopWeb, cutSubnet)
		c.Update(func(tx *store.Tx) error {
			account := *store.Accounts.Get(tx, servicetest.Account)
			account.Suspension.Since = tx.Now()
			return store.Accounts.Put(tx, &account)
		})
		c.settle()
		c.equal("the status", store.Experiments.Get(c.DB.Stale(), c.Vars["id"]).Status, "stopped")
		c.wantState("stopped", id)
		c.equal("the ACLs", c.acls(), before)
	})
}

func TestActions(t *testing.T) {
	scenario(t, "reboot, then terminate", func(c *cloud) {
		id := c.launch()
		c.run(webInstances+","+oneSubnet, cutSubnet, terminateLater, `"r":{"actionId":"aws:ec2:reboot-instances","targets":{"Instances":"web"}}`)
		c.after(time.Minute)
		c.equal("reboots", int(c.instance(id).RebootCount), 1)
		c.wantState("running", id)
		c.after(4 * time.Minute)
		c.want("completed", "")
		c.wantState("terminated", id)
	})
	scenario(t, "termination protection", func(c *cloud) {
		a, b := c.launch(), c.launch(`"DisableApiTermination":true,`)
		c.run(webInstances, `"end":{"actionId":"aws:ec2:terminate-instances","targets":{"Instances":"web"}}`)
		c.want("failed", "disableApiTermination")
		c.wantState("running", a, b)
	})
	scenario(t, "assert an alarm's state", func(c *cloud) {
		c.run("", `"a":{"actionId":"aws:cloudwatch:assert-alarm-state","parameters":{"alarmArns":"$alarm","alarmStates":"ALARM, OK"}}`)
		c.want("failed", "cloudwatch:DescribeAlarms")
		c.rolePolicy(kit.AllowAll("cloudwatch:DescribeAlarms"))
		c.start()
		c.want("failed", "INSUFFICIENT_DATA, not ALARM or OK")
		c.Do("%s", strings.Replace(fireAlarm, "ALARM", "OK", 1))
		c.start()
		c.want("completed", "")
		c.Do(fireAlarm)
		c.start()
		c.want("failed", "did not start")
	})
}

func TestSpotInterruption(t *testing.T) {
	const interrupt = `"spot":{"actionId":"aws:ec2:send-spot-instance-interruptions","targets":{"SpotInstances":"web"},
		"parameters":{"durationBeforeInterruption":"PT5M"}}`
	target := strings.Replace(webInstances, ":instance", ":spot-instance", 1)
	scenario(t, "recommendation, notice, termination", func(c *cloud) {
		onDemand, id := c.launch(), c.launch(`"InstanceMarketOptions":{"MarketType":"spot"},`)
		c.run(target, interrupt)
		c.equal("the recommendation", c.instance(id).Spot.AtRisk.Unix(), time.Now().Unix())
		c.after(3 * time.Minute)
		c.equal("the notice", time.Until(c.instance(id).Spot.Ends), 2*time.Minute)
		c.after(2 * time.Minute)
		c.want("completed", "")
		c.wantState("terminated", id)
		c.wantState("running", onDemand)
		c.Do(`ec2:DescribeSpotInstanceRequests {}`).Want("SpotInstanceRequests.0.Status.Code", "instance-terminated-by-experiment")
	})
	scenario(t, "a persistent request is interrupted once", func(c *cloud) {
		id := c.launch(`"InstanceMarketOptions":{"MarketType":"spot",
			"SpotOptions":{"SpotInstanceType":"persistent","InstanceInterruptionBehavior":"stop"}},`)
		c.run(target, interrupt)
		for range 10 {
			c.after(time.Minute)
		}
		c.want("completed", "")
		c.equal("the instance's boot", c.instance(id).Epoch, int64(2))
	})
	scenario(t, "stopped or denied before the notice", func(c *cloud) {
		id := c.launch(`"InstanceMarketOptions":{"MarketType":"spot"},`)
		c.run(target, interrupt)
		c.Do(`StopExperiment {"id":"$id"}`)
		c.after(time.Hour)
		c.start()
		c.rolePolicy(servicetest.DenyIf("StringEquals", "aws:ResourceTag/app", "web"))
		c.after(time.Hour)
		c.want("failed", "ec2:SendSpotInstanceInterruptions")
		c.equal("the notice", c.instance(id).Spot.Ends, time.Time{})
	})
}

func TestHistory(t *testing.T) {
	scenario(t, "events and log", func(c *cloud) {
		events, stop := c.events.Watch()
		defer stop()
		c.template(oneSubnet, cutSubnet)
		const logging = `UpdateExperimentTemplate {"id":"$template",
			"logConfiguration":{"logSchemaVersion":2,"cloudWatchLogsConfiguration":{"logGroupArn":"$logs:log-group:chaos:*"}}}`
		c.Refused("ValidationException: does not exist", logging)
		c.Do(`logs:CreateLogGroup {"logGroupName":"chaos"}`)
		c.User(kit.AllowAll("fis:*", "iam:PassRole")).Denied(logging)
		c.Do(logging)
		c.start()
		c.after(5 * time.Minute)
		var got []string
		for len(events) > 0 {
			got = append(got, regexp.MustCompile(`"new-state":.*?"status":"(\w+)"`).FindStringSubmatch((<-events)[0].Detail)[1])
		}
		c.equal("the events", got, []string{"running", "completed"})
		got = kit.Map(c.log.lines, func(e model.LogEvent) string {
			return regexp.MustCompile(`"log_type":"(.*?)"`).FindStringSubmatch(e.Message)[1]
		})
		c.equal("the log", got, []string{"experiment-start", "target-resolution-end", "action-start", "action-end", "experiment-end"})
	})
	scenario(t, "quota and retention", func(c *cloud) {
		c.run("", waitMinute)
		first := c.Vars["id"]
		for range 41 {
			c.after(time.Minute)
			for range 5 {
				c.start()
			}
			c.Refused("ServiceQuotaExceededException", startExperiment)
		}
		c.Refused("ResourceNotFoundException", `GetExperiment {"id":%q}`, first)
		c.after(121 * 24 * time.Hour)
		c.Do(`ListExperiments {}`).Want("Experiments.#", "5") // these have only just ended
	})
}
