package fis_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func TestInvalidTemplates(t *testing.T) {
	c := newCloud(t)
	valid := fmt.Sprintf(createTemplate, webInstances+","+oneSubnet, stopWeb+","+cutSubnet+","+terminateLater)
	c.Do("%s", valid)
	const tags = `"resourceTags":{"app":"web"}`
	for _, test := range []struct{ old, new, message string }{
		{"aws:ec2:stop-instances", "aws:ecs:stop-task", "use one of aws:cloudwatch"},
		{"aws:ec2:instance", "aws:ec2:host", "use one of aws:ec2:instance"},
		{`"ALL"`, `"COUNT(0)"`, "selection mode"},
		{`"ALL"`, `"PERCENT(101)"`, "selection mode"},
		{"PT5M", "5m", "such as PT5M"},
		{"PT5M", "PT12H1S", "to PT12H"},
		{"PT5M", "PT99999999999999999999H", "to PT12H"},
		{`"duration":"PT5M",`, "", "duration is required"},
		{`"duration"`, `"time"`, `"time" is unknown`},
		{`"all"`, `"s3"`, "one of all, availability-zone"},
		{`"all"`, `"prefix-list"`, "prefixListIdentifier"},
		{`["cut"]`, `["end"]`, "never start: end"},
		{`["cut"]`, `["other"]`, "not an action"},
		{`"Instances":"web"`, `"Instances":"net"`, `no target "net" of the type aws:ec2:instance`},
		{`"Instances"`, `"Hosts"`, "with the key Instances"},
		{`"stop":`, `"stop it":`, "no spaces"},
		{tags, `"resourceTags":{}`, "it needs resourceArns"},
		{tags, tags + `,"resourceArns":["$ec2:instance/i-1"]`, "cannot be combined"},
		{tags, `"filters":[{"path":"State","values":["running"]}]`, "not an attribute"},
		{tags, `"filters":[{"path":"LaunchTime.wall","values":["1"]}]`, "not an attribute"},
		{tags, `"resourceTags":{"app":"` + strings.Repeat("x", 70000) + `"}`, "64 KiB"},
		{"$ec2:subnet", "arn:aws:ec2:eu-central-1:222222222222:subnet", "own account"},
		{"$alarm", "arn:aws:cloudwatch:eu-central-1:222222222222:alarm:errors", "in this account"},
		{`"aws:cloudwatch:alarm"`, `"none"`, "without a value"},
		{"$role", "arn:aws:iam::222222222222:role/chaos", "does not exist in this account"},
	} {
		c.Refused("ValidationException: "+test.message, "%s", strings.Replace(valid, test.old, test.new, 1))
	}
}

func TestTemplateAccess(t *testing.T) {
	c := newCloud(t)
	c.run(oneSubnet, cutSubnet)
	const update = `UpdateExperimentTemplate {"id":"$template","description":"new"}`
	for _, user := range []*servicetest.Caller{
		c.User(kit.AllowAll("fis:*")),
		c.User(kit.AllowAll("*"), servicetest.DenyOn("fis:*", "arn:aws:fis:*:*:action/aws:network:*")),
	} {
		user.Denied(createTemplate, oneSubnet, cutSubnet)
		user.Denied(update)
		user.Do(startExperiment)
	}
	for _, other := range []*servicetest.Caller{c.Root(servicetest.Operator, servicetest.Region), c.Root(servicetest.Account, "us-east-1")} {
		for _, request := range []string{
			update, startExperiment, `GetExperimentTemplate {"id":"$template"}`, `DeleteExperimentTemplate {"id":"$template"}`,
			`GetExperiment {"id":"$id"}`, `StopExperiment {"id":"$id"}`, `ListExperimentResolvedTargets {"id":"$id"}`,
			`TagResource {"resourceArn":"$fis:experiment/$id","tags":{"a":"b"}}`,
		} {
			other.Refused("ResourceNotFoundException", "%s", request)
		}
		other.Do(`ListExperiments {}`).Want("Experiments.#", "0")
		other.Do(`ListExperimentTemplates {}`).Want("ExperimentTemplates.#", "0")
	}

	// A new role of the same name is not used until someone passes it.
	c.deleteRole()
	c.createRole()
	c.Refused("ValidationException: Update the template's role", startExperiment)
	c.equal("the findings", len(c.Env.Findings(t.Context(), c.DB.Stale())), 1)
	c.Do(update).Want("ExperimentTemplate.Description", "new").Want("ExperimentTemplate.Actions.cut.Parameters.scope", "all")
	c.Do(startExperiment)
}

func TestTargetSelection(t *testing.T) {
	c := newCloud(t)
	all := []string{c.launch(), c.launch(), c.launch(), c.launch(), c.launch(`"SubnetId":"$subnet",`)}
	c.Do(`ec2:TerminateInstances {"InstanceId":[%q]}`, c.launch())
	c.Vars["own"], c.Vars["foreign"] = all[0], launchAs(c.Root(servicetest.Operator, servicetest.Region))
	preview := func(target, planned string) servicetest.Answer {
		c.template(target, planned)
		c.Vars["id"] = c.Do(`StartExperiment {"clientToken":"t","experimentTemplateId":"$template",
			"experimentOptions":{"actionsMode":"skip-all"}}`).Get("Experiment.Id")
		c.settle()
		return c.Do(`ListExperimentResolvedTargets {"id":"$id"}`)
	}
	const tags, target = `"resourceTags":{"app":"web"}`, `"web":{"resourceType":"aws:ec2:instance",%s,"selectionMode":%q}`
	for _, test := range []struct{ criteria, mode, count, status, reason string }{
		{tags, "ALL", "5", "completed", ""},
		{tags, "COUNT(3)", "3", "completed", ""},
		{tags, "COUNT(9)", "5", "completed", ""},
		{tags, "PERCENT(50)", "2", "completed", ""},
		{tags, "PERCENT(5)", "0", "failed", "rounds down"},
		{`"resourceArns":["$ec2:instance/$own","$ec2:instance/$own"]`, "ALL", "1", "completed", ""},
		{`"resourceArns":["$ec2:instance/$foreign"]`, "ALL", "0", "failed", "does not exist"},
		{tags + `,"filters":[{"path":"State.Name","values":["stopped","running"]},{"path":"NetworkInterfaces.VpcId","values":["$vpc"]}]`,
			"ALL", "1", "completed", ""},
		{`"resourceTags":{"app":"web","other":""}`, "ALL", "0", "failed", "is empty"},
	} {
		preview(fmt.Sprintf(target, test.criteria, test.mode), stopWeb).Want("ResolvedTargets.#", test.count)
		c.want(test.status, test.reason)
	}
	c.Do(`UpdateExperimentTemplate {"id":"$template","experimentOptions":{"emptyTargetResolutionMode":"skip"}}`)
	c.start()
	c.want("completed", "").Want("Experiment.Actions.stop.State.Status", "skipped")

	chosen := map[string]bool{}
	for range 20 {
		chosen[preview(fmt.Sprintf(target, tags, "COUNT(1)"), stopWeb).Get("ResolvedTargets.0.TargetInformation.arn")] = true
	}
	c.equal("the choice is random", len(chosen) > 1, true)
	c.wantState("running", all...)

	preview(`"net":{"resourceType":"aws:ec2:subnet","selectionMode":"ALL","parameters":{"vpc":"$vpc","availabilityZoneIdentifier":"euc1-az1"}}`,
		cutSubnet).Want("ResolvedTargets.#", "1").Want("ResolvedTargets.0.TargetInformation.arn", c.Vars["ec2"]+":subnet/"+c.Vars["subnet"])
}
