package stacktest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/proto/agentpb"
)

// scriptedGuests makes every guest answer Run Command. A script fails if it contains "exit 1".
func scriptedGuests(config *services.Config) {
	withOtherRegion(config)
	config.Command = func(_ context.Context, _ string, c *agentpb.Command) (*agentpb.Reply, error) {
		script, answer := string(c.GetGuestExec().GetScript()), "exited 0\n.\n.\n.\n"
		if script == guest.PlatformScript {
			answer = "Debian GNU/Linux\n12\nguest\n"
		} else if strings.Contains(script, "\nexit 1") {
			answer = "exited 1\n.\n.\n.\n"
		}
		return &agentpb.Reply{Data: []byte(answer)}, nil
	}
}

// managedProfile creates the instance profile "managed", which allows Run Command.
func (c *Cloud) managedProfile() {
	editAll(c, store.Hosts, func(h *model.Host) { h.Features = append(slices.Clone(h.Features), model.FeatureGuestExec) })
	c.Do("iam:CreateRole", Map{"RoleName": "managed", "AssumeRolePolicyDocument": `{"Version":"2012-10-17","Statement":[` +
		`{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}]}`})
	c.Do("iam:AttachRolePolicy", Map{"RoleName": "managed", "PolicyArn": "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"})
	c.Do("iam:CreateInstanceProfile", Map{"InstanceProfileName": "managed"})
	c.Do("iam:AddRoleToInstanceProfile", Map{"InstanceProfileName": "managed", "RoleName": "managed"})
}

var token = Map{"ClientToken": "token"}

func (c *Caller) builder(name string, request Map) Map {
	c.cloud.t.Helper()
	return c.Do("imagebuilder:"+name, request.With(token))
}

// addComponent adds a version of the pipeline's component. test has the keys of its first test step.
func (c *Cloud) addComponent(version, test string) string {
	return c.builder("CreateComponent", Map{"Name": "My_site", "SemanticVersion": version, "Platform": "Linux", "Data": `
schemaVersion: 1.0
phases:
- {name: test, steps: [{name: Check, action: ExecuteBash, ` + test + `}, {name: Restart, action: Reboot}]}
- {name: build, steps: [{name: Update, action: UpdateOS}]}`}).Text("ComponentBuildVersionArn")
}

const passes, fails = "inputs: {commands: [exit 0]}", "inputs: {commands: [exit 1]}"

var sharing = []Map{
	{"Region": otherRegion},
	{
		"Region": Region, "AmiDistributionConfiguration": Map{"LaunchPermission": Map{"UserIds": Operator}},
		"SsmParameterConfigurations": Map{"ParameterName": "/base"},
	},
}

// pipelineRequest returns a pipeline that builds the newest component, shares the image, and sets the parameter /base.
func (c *Cloud) pipelineRequest(test string) Map {
	c.managedProfile()
	newest := strings.Replace(c.addComponent("1.9.0", test), "1.9.0/1", "1.x.x", 1)
	named := Map{"Name": "base"}
	return named.
		With(c.builder("CreateImageRecipe", named.With(Map{"SemanticVersion": "1.0.0", "ParentImage": Image, "Components": Map{"ComponentArn": newest}}))).
		With(c.builder("CreateInfrastructureConfiguration", named.With(Map{"InstanceProfileName": "managed"}))).
		With(c.builder("CreateDistributionConfiguration", named.With(Map{"Distributions": sharing})))
}

func (c *Cloud) wantImage(id Map, status, reason string) Map {
	c.t.Helper()
	c.Await("the build", func() bool {
		return !store.ImageBuilds.Get(c.DB.Stale(), id.Text("ImageBuildVersionArn")).Ended.IsZero()
	})
	got := c.Do("imagebuilder:GetImage", id).Map("Image")
	if got.Text("State.Status") != status || !strings.Contains(got.Text("State.Reason"), reason) {
		c.t.Fatalf("want %s %q, got %s", status, reason, got.Text("State"))
	}
	return got
}

// wantNoLeftovers checks that the builds have left nothing that costs money or that others could launch.
func (c *Cloud) wantNoLeftovers() {
	c.t.Helper()
	c.Pass(time.Minute)
	c.want("ec2:DescribeVolumes", nil, "Volumes.0", "")
	c.Refused("ParameterNotFound", "ssm:GetParameter", Map{"Name": "/base"})
	for x := range store.Snapshots.List(c.DB.Stale()) {
		if x.State != model.SnapshotDeleted {
			c.t.Errorf("the snapshot %s in %s is %s", x.ID, x.Region, x.State)
		}
	}
	for i := range store.ImagesByAccount.All(c.DB.Stale(), Account) {
		if i.State != "deregistered" {
			c.t.Errorf("the image %s in %s is %s", i.ID, i.Region, i.State)
		}
	}
}

// awaitStep waits until a step of a build has begun, and reports whether the build is still running.
func (c *Cloud) awaitStep(id Map, n int) (running bool) {
	c.Await("a step", func() bool {
		b := store.ImageBuilds.Get(c.DB.Stale(), id.Text("ImageBuildVersionArn"))
		running = b.Ended.IsZero()
		return !running || !b.Steps[n].Started.IsZero()
	})
	return running
}

func TestAnImageIsSharedOnlyAfterItsTests(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		request := c.pipelineRequest(fails + ", onFailure: Ignore, maxAttempts: 2")
		id := c.builder("StartImagePipelineExecution", c.builder("CreateImagePipeline", request))
		for n := 0; c.awaitStep(id, n); n++ {
			if shared := c.Root(Operator).Do("ec2:DescribeImages", Map{"Owners": Account}); n < 12 && shared.Has("Images.0") {
				t.Fatalf("the image is shared in step %d", n)
			}
			c.ReplaceLeader()
		}

		amis := c.wantImage(id, "AVAILABLE", "").Texts("OutputResources.Amis.*.Image")
		if shared := c.Root(Operator).Do("ec2:DescribeImages", Map{"Owners": Account}); len(amis) != 2 || shared.Text("Images.0.ImageId") != amis[0] {
			t.Errorf("of %v, the other account sees %v", amis, shared)
		}
		c.want("ssm:GetParameter", Map{"Name": "/base"}, "Parameter.Value", amis[0])
		c.want("ec2:DescribeInstances", nil, "Reservations.*.Instances.0.State.Name", `["terminated","terminated"]`)
		all := c.want("imagebuilder:ListWorkflowExecutions", id, "WorkflowExecutions.*.Status", `["COMPLETED","COMPLETED","COMPLETED"]`)
		c.want("imagebuilder:ListWorkflowStepExecutions", all.Map("WorkflowExecutions.1").Pick("WorkflowExecutionId"), "Steps.*.AttemptNumber", "[1,1,2,1,1]")
		c.Refused("ResourceDependencyException", "imagebuilder:DeleteImageRecipe", request.Pick("ImageRecipeArn"))
	}, scriptedGuests)
}

func TestAFailedBuildLeavesNothing(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		request := c.pipelineRequest(fails)
		pipeline := c.builder("CreateImagePipeline", request)
		wantFailure := func(reason string) {
			c.t.Helper()
			c.wantImage(c.builder("StartImagePipelineExecution", pipeline), "FAILED", reason)
			c.wantNoLeftovers()
		}
		wantFailure("My_site/test/Check")
		c.addComponent("1.9.0", fails+", onFailure: Continue")
		wantFailure("My_site/test/Check")

		// The pipeline acts for the user who has changed its configuration.
		c.addComponent("1.10.0", passes)
		c.User("ann", AllowAll).builder("UpdateDistributionConfiguration", request.Pick("DistributionConfigurationArn").With(Map{"Distributions": sharing}))
		for _, name := range []string{"ssm:SendCommand", "ec2:CreateImage", "ec2:TerminateInstances", "ec2:CopyImage", "ssm:PutParameter"} {
			c.User("ann", AllowAll, Deny(name))
			wantFailure(name)
		}
		c.User("ann", AllowAll, Deny("ec2:RunInstances"))
		c.Refused("AccessDeniedException: ec2:RunInstances", "imagebuilder:StartImagePipelineExecution", pipeline.With(token))

		c.User("ann", AllowAll)
		c.Do("iam:DetachRolePolicy", Map{"RoleName": "managed", "PolicyArn": "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"})
		wantFailure("AmazonSSMManagedInstanceCore")
	}, scriptedGuests)
}

func TestABuildCanBeCanceledInAnyStep(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		pipeline := c.builder("CreateImagePipeline", c.pipelineRequest(passes))
		for n := range 12 {
			id := c.builder("StartImagePipelineExecution", pipeline)
			c.awaitStep(id, n)
			c.Refused("InvalidRequestException", "imagebuilder:DeleteImage", id)
			c.builder("CancelImageCreation", id)
			c.wantImage(id, "CANCELLED", "has canceled")
			c.wantNoLeftovers()
		}

		id := c.builder("StartImagePipelineExecution", pipeline)
		c.awaitStep(id, 7)
		for _, step := range backup.StopOperations(c.DB.Stale()) {
			c.Write(step)
		}
		c.wantImage(id, "CANCELLED", "restored")
		c.wantNoLeftovers()
	}, scriptedGuests)
}

func TestASuspendedAccountsBuildIsCleanedUpLater(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		request := c.pipelineRequest(passes)
		c.Refused("InvalidParameterValueException: t3.smal", "imagebuilder:UpdateInfrastructureConfiguration",
			request.Pick("InfrastructureConfigurationArn").With(token).With(Map{"InstanceProfileName": "managed", "InstanceTypes": "t3.smal"}))
		id := c.builder("StartImagePipelineExecution", c.builder("CreateImagePipeline", request))
		c.awaitStep(id, 0)
		c.Write(func(tx *store.Tx) error { return accounts.Suspend(tx, Account, "test") })
		c.Pass(5 * time.Minute)
		c.Write(func(tx *store.Tx) error { return accounts.Resume(tx, Account) })
		c.wantImage(id, "FAILED", "stopped")
		c.wantNoLeftovers()
	}, scriptedGuests)
}

func TestAPipelineFollowsItsSchedule(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		schedule := Map{"ScheduleExpression": "cron(5/10 * * * ?)", "AutoDisablePolicy": Map{"FailureCount": 2}}
		pipeline := c.builder("CreateImagePipeline", c.pipelineRequest(passes).With(Map{"Schedule": schedule}))
		c.Pass(30 * time.Minute)
		good := c.want("imagebuilder:ListImagePipelineImages", pipeline, "ImageSummaryList.*.State.Status", `["AVAILABLE"]`).Text("ImageSummaryList.0.Arn")

		c.addComponent("1.10.0", fails)
		c.Pass(30 * time.Minute)
		c.want("imagebuilder:ListImagePipelineImages", pipeline, "ImageSummaryList.*.State.Status", `["FAILED","FAILED","AVAILABLE"]`)
		c.want("imagebuilder:GetImagePipeline", pipeline, "ImagePipeline.Status", "DISABLED")
		c.want("imagebuilder:GetImage", Map{"ImageBuildVersionArn": strings.Replace(good, "1.0.0/1", "x.x.x", 1)}, "Image.Arn", good)
		c.want("imagebuilder:ListComponents", nil, "ComponentVersionList.*.Version", `["1.10.0","1.9.0"]`)
		if found := c.Env().Findings(t.Context(), c.DB.Stale()); !strings.Contains(fmt.Sprint(found), "test/Check") {
			t.Errorf("doctor's findings: %v", found)
		}
	}, scriptedGuests)
}

func TestAPipelineSkipsABuildThatExceedsTheQuotaOnStoredRecords(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		schedule := Map{"ScheduleExpression": "cron(5 * * * ?)"}
		pipeline := c.builder("CreateImagePipeline", c.pipelineRequest(passes).With(Map{"Schedule": schedule}))
		for n := range 60 {
			c.Do("secretsmanager:CreateSecret", Map{"Name": fmt.Sprint("large", n), "SecretString": strings.Repeat("x", 64_000)})
		}
		c.limit()
		c.Pass(10 * time.Minute)

		c.want("imagebuilder:ListImagePipelineImages", pipeline, "ImageSummaryList", "[]")
		row := store.BuilderResources.Get(c.DB.Stale(), pipeline.Text("ImagePipelineArn"))
		if !strings.Contains(row.Problem, "state-mib") || !row.Due.After(c.DB.Stale().Now()) {
			t.Errorf("the pipeline is due at %s, and has the problem %q", row.Due, row.Problem)
		}
	}, scriptedGuests, withSmallQuota)
}

func init() {
	samplesOfOperations[store.ImageBuilds.Name()] = sample{
		prepare: func(c *Cloud, user *Caller) func() {
			request := c.pipelineRequest(passes).Pick("ImageRecipeArn", "InfrastructureConfigurationArn")
			return func() { user.builder("CreateImage", request) }
		},
		succeeded: func(row model.Operation) bool { return row.(*model.ImageBuild).Status == "AVAILABLE" },
		call:      "ec2:CreateImage", service: "imagebuilder.amazonaws.com", principal: "user/amy",
	}
}

func TestAPipelineHasOnlyTheRightsOfItsEditors(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		amy, eve := c.User("amy", AllowAll), c.User("eve", allow("imagebuilder:CreateComponent"))
		request := c.pipelineRequest(passes)
		pipeline := amy.builder("CreateImagePipeline", request)
		c.Pass(time.Second)

		eve.builder("CreateComponent", Map{"Name": "My_site", "SemanticVersion": "1.10.0", "Platform": "Linux",
			"Data": "{schemaVersion: 1.0, phases: [{name: build, steps: [{name: Update, action: UpdateOS}]}]}"})
		c.Refused("AccessDeniedException: "+changedByEve, "imagebuilder:StartImagePipelineExecution", pipeline.With(token))

		c.Pass(time.Second)
		delete(request, "Name")
		amy.builder("UpdateImagePipeline", request.With(pipeline))
		c.wantImage(c.builder("StartImagePipelineExecution", pipeline), "AVAILABLE", "")
	}, scriptedGuests)
}

func TestAPipelineCanUseABuiltInComponent(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		request := c.pipelineRequest(passes)
		builtIn := Map{"ComponentArn": "arn:aws:imagebuilder:" + Region + ":aws:component/update-linux/x.x.x"}
		recipe := c.builder("CreateImageRecipe", Map{"Name": "updated", "SemanticVersion": "1.0.0", "ParentImage": Image, "Components": builtIn})
		pipeline := c.builder("CreateImagePipeline", merged(request, recipe))
		c.wantImage(c.builder("StartImagePipelineExecution", pipeline), "AVAILABLE", "")
	}, scriptedGuests)
}
