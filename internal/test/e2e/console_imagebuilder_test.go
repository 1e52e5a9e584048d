package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleImageBuilder creates, changes, runs and deletes a pipeline. On simulated hosts, a build waits in its first step.
//
//testrun:covers controlplane/services/imagebuilder
func TestConsoleImageBuilder(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.ImportTiny()
	o := newOwner(t, m)
	o.createImagePipeline()

	o.Click("Edit recipe…")
	o.Submit("Parent image", "ami-", "Test commands", "grep team /etc/motd")
	o.Sees("Recipe 2.0.0")
	o.Sees("grep team /etc/motd")
	o.Sees(`echo "team: web" >/etc/motd`)

	o.Click("Run pipeline…")
	o.Submit()
	o.seesRow("LaunchInstance", "Waiting for qemu-guest-agent") // so the default profile allows Run Command
	o.seesRow("Web base/build/Update", "Pending")
	o.Inspect("image build")
	o.fitsLaptop("image build")
	o.Click("Cancel build…")
	o.Submit()
	o.seesRow("Web base/test/Commands", "Skipped")

	o.Click("web-base")
	o.Click("Run pipeline…")
	o.Submit()
	o.Click("web-base")
	o.seesRow("web-base/2.0.0/2", "Building")
	o.Inspect("image pipeline")
	o.fitsLaptop("image pipeline")

	o.open("Image pipelines")
	o.ClickInRow("Web base", "Disable")
	o.seesRow("Web base", "Disabled")
	o.Sees("aws imagebuilder update-image-pipeline")
	o.Click("Web base")
	o.Click("Edit schedule…")
	o.Submit("Day", "Monday", "Time", "04:30")
	o.Sees("Monday 04:30, Europe/Berlin. Next build: Disabled")
	o.prints("[[EXPRESSION_MATCH_ONLY true]]", "imagebuilder list-image-pipelines",
		"imagePipelineList[].[schedule.pipelineExecutionStartCondition, !!distributionConfigurationArn]")

	o.deleteImagePipeline()
}

func (o *owner) createImagePipeline() {
	template := o.m.made("LaunchTemplate.LaunchTemplateId", "create-launch-template", "--launch-template-name", "web",
		"--launch-template-data", "InstanceType=t3.nano")
	form := []string{
		"Name", "Web base", "Parent image", "ami-", "Build commands", `echo "team: web" >/etc/motd`, "Time zone", "Europe/Berlin",
		"Share with", "111122223333, all", "Parameter", "/images/web", "Launch template", "web", "Day", "Custom schedule", "Schedule",
	}

	// The last request is refused. The second attempt needs the names of all that the first has created.
	o.open("Image pipelines")
	o.Click("Create image pipeline…")
	o.Refused("The schedule is not valid", append(form, "weekly")...)
	o.Click("Create image pipeline…")
	o.Submit(append(form, "cron(0 1 1 1 ? 2099)")...) // it must not run during the test
	o.Sees("Recipe 1.0.0")
	o.seesRow("111122223333", "/images/web") // Debian's AWS CLI is too old to show the parameter

	var arn string
	o.m.MustAWS(&arn, "imagebuilder", "list-image-pipelines", "--query", "imagePipelineList[0].distributionConfigurationArn")
	o.prints("[map[userGroups:[all] userIds:[111122223333]] map[launchTemplateId:"+template+" setDefaultVersion:true]]",
		"imagebuilder get-distribution-configuration --distribution-configuration-arn "+arn,
		"distributionConfiguration.distributions[0].[amiDistributionConfiguration.launchPermission, launchTemplateConfigurations[0]]")
}

func (o *owner) deleteImagePipeline() {
	o.m.MustAWS(nil, "imagebuilder", "create-infrastructure-configuration", "--name", "other",
		"--instance-profile-name", "EC2InstanceProfileForImageBuilder")
	o.open("Image pipelines")
	o.ClickInRow("Web base", "Delete")
	o.Submit()
	o.Sees("No image pipelines.")
	o.prints("[]", "imagebuilder list-components", "componentVersionList") // a recipe would have kept its component
	o.prints("[]", "imagebuilder list-distribution-configurations", "distributionConfigurationSummaryList")
	o.prints("[other]", "imagebuilder list-infrastructure-configurations", "infrastructureConfigurationSummaryList[].name")

	o.open("Image builds")
	for _, build := range []string{"web-base/2.0.0/1", "web-base/2.0.0/2"} {
		o.seesRow(build, "Cancelled")
		o.ClickInRow(build, "Delete")
		o.Submit()
	}
	o.Sees("No builds.")
}
