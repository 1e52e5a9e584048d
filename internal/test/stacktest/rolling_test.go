package stacktest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// groupTemplate has a group of three instances.
func groupTemplate(instanceType, updatePolicy string) string {
	return fmt.Sprintf(`
Resources:
  Template:
    Type: AWS::EC2::LaunchTemplate
    Properties: {LaunchTemplateData: {ImageId: %s, InstanceType: %s}}
  Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    UpdatePolicy: {%s}
    Properties:
      LaunchTemplate: {LaunchTemplateId: !Ref Template, Version: !GetAtt Template.LatestVersionNumber}
      AvailabilityZones: [eu-central-1a]
      MinSize: 1
      DesiredCapacity: 3
      MaxSize: 5
`, Image, instanceType, updatePolicy)
}

func describeGroup(c *Cloud) Map {
	return c.Do("autoscaling:DescribeAutoScalingGroups", nil).Map("AutoScalingGroups.0")
}

// servingIn returns the IDs and types of the instances that are in service.
func servingIn(c *Cloud) (ids, types []string) {
	for m := range store.ScalingInstances.List(c.DB.Stale()) {
		if m.State == model.MemberInService {
			ids, types = append(ids, m.ID), append(types, m.Type)
		}
	}
	return ids, types
}

func TestRollingUpdate(t *testing.T) {
	const signals = "WaitOnResourceSignals: true, PauseTime: PT1M, "
	for name, test := range map[string]struct {
		policy string
		// signals has a letter for each instance that is launched: Success, Failure, or "-" for no signal.
		signals string
		failure string
		// fewest is the lowest number of instances in service, and kept the number of first instances that remain.
		fewest, kept int
	}{
		"one at a time":     {policy: "PauseTime: PT30S", signals: "---", fewest: 2},
		"batches":           {policy: signals + "MaxBatchSize: 2", signals: "SSS", fewest: 1},
		"limited batches":   {policy: signals + "MaxBatchSize: 3, MinInstancesInService: 2", signals: "SSS", fewest: 2},
		"temporary growth":  {policy: signals + "MaxBatchSize: 2, MinInstancesInService: 3", signals: "SSS", fewest: 3},
		"tolerated failure": {policy: signals + "MinSuccessfulInstancesPercent: 60", signals: "FSS", fewest: 2},
		"too many failures": {policy: signals + "MinSuccessfulInstancesPercent: 60", signals: "-FSS", failure: "FAILURE", fewest: 2, kept: 1},
		"failure":           {policy: signals, signals: "SFSS", failure: "Received FAILURE signal", fewest: 2, kept: 1},
		"silence":           {policy: signals + "MinInstancesInService: 3", signals: "-", failure: "Failed to receive", fewest: 3, kept: 3},
		"no room":           {policy: "MinInstancesInService: 5", failure: "less than the group's MaxSize", fewest: 3, kept: 3},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			Run(t, func(t *testing.T, c *Cloud) {
				policy := "AutoScalingRollingUpdate: {SuspendProcesses: [AZRebalance, HealthCheck], " + test.policy + "}"
				s := c.Create("web", groupTemplate("t3.micro", policy)).Want(model.StackCreated)
				c.Do("autoscaling:SuspendProcesses", Map{"AutoScalingGroupName": s.Physical("Group"), "ScalingProcesses": "AZRebalance"})
				first, _ := servingIn(c)

				fewest := signalNewInstances(t, c, s.Update(groupTemplate("t3.small", policy)), first, test.signals)
				status, instanceType, version := model.StackUpdated, "t3.small", "2"
				if test.failure != "" {
					status, instanceType, version = model.StackReverted, "t3.micro", "1"
				}
				s.Want(status, test.failure)

				ids, types := servingIn(c)
				kept := len(slices.DeleteFunc(first, func(id string) bool { return !slices.Contains(ids, id) }))
				if fewest != test.fewest || kept != test.kept || !slices.Equal(types, slices.Repeat([]string{instanceType}, 3)) {
					t.Errorf("at least %d were in service, %d were kept, and the types are %v", fewest, kept, types)
				}
				wantTexts(t, describeGroup(c), "DesiredCapacity", "3", "LaunchTemplate.Version", version,
					"SuspendedProcesses.*.ProcessName", `["AZRebalance"]`)
				wantTexts(t, c.Do("ec2:DescribeLaunchTemplates", nil), "LaunchTemplates.0.LatestVersionNumber", version)
			})
		})
	}
}

// signalNewInstances follows an update to its end, and returns the lowest number of instances in service.
func signalNewInstances(t *testing.T, c *Cloud, s Stack, first []string, signals string) (fewest int) {
	fewest = len(first)
	var launched []string
	c.Await("the update", func() bool {
		ids, _ := servingIn(c)
		fewest = min(fewest, len(ids))
		for _, id := range ids {
			if slices.Contains(first, id) || slices.Contains(launched, id) {
				continue
			}
			if n := len(launched); n < len(signals) && signals[n] != '-' {
				wantTexts(t, describeGroup(c), "SuspendedProcesses.1.ProcessName", "HealthCheck")
				status := map[byte]string{'S': "SUCCESS", 'F': "FAILURE"}[signals[n]]
				s.Do("SignalResource", Map{"LogicalResourceId": "Group", "UniqueId": id, "Status": status})
			}
			launched = append(launched, id)
		}
		return !s.Row().Status.Busy()
	})

	if len(launched) != len(signals) {
		t.Errorf("%d instances were launched, want %d", len(launched), len(signals))
	}
	return fewest
}

func TestGroupThatCannotLaunchRollsBack(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		const policy = "AutoScalingRollingUpdate: {}"
		s := c.Create("web", groupTemplate("t3.micro", policy)).Want(model.StackCreated)
		failBoots(c, "t3.small")
		s.Update(groupTemplate("t3.small", policy)).Want(model.StackReverted, "reached only 2 of its desired capacity of 3")
		if _, types := servingIn(c); fmt.Sprint(types) != "[t3.micro t3.micro t3.micro]" {
			t.Errorf("in service: %v", types)
		}
	})
}

func TestRollingUpdateGoesOnWhileEnoughInstancesAreActive(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		const policy = "AutoScalingRollingUpdate: {MinActiveInstancesPercent: 60}"
		s := c.Create("web", groupTemplate("t3.micro", policy)).Want(model.StackCreated)
		failBoots(c, "t3.small")
		s.Update(groupTemplate("t3.small", policy)).Want(model.StackReverted, "reached only 1 of its desired capacity of 3")
	})
}

func TestGroupIsReplacedInsteadOfRolled(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		const policy = "AutoScalingReplacingUpdate: {WillReplace: true}, AutoScalingRollingUpdate: {}"
		s := c.Create("web", groupTemplate("t3.micro", policy)).Want(model.StackCreated)
		first := s.Physical("Group")
		s.Update(groupTemplate("t3.small", policy)).Want(model.StackUpdated)
		if _, types := servingIn(c); s.Physical("Group") == first || fmt.Sprint(types) != "[t3.small t3.small t3.small]" {
			t.Errorf("the group %s became %s with %v", first, s.Physical("Group"), types)
		}
	})
}

func TestGroupSizeOfScheduledActions(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("web", groupTemplate("t3.micro", "")).Want(model.StackCreated)
		size := Map{"AutoScalingGroupName": s.Physical("Group"), "DesiredCapacity": 2}
		c.Do("autoscaling:PutScheduledUpdateGroupAction", size.With(Map{"ScheduledActionName": "night", "Recurrence": "0 19 * * *"}))
		c.Do("autoscaling:SetDesiredCapacity", size)

		s.Update(groupTemplate("t3.small", "AutoScalingScheduledAction: {IgnoreUnmodifiedGroupSizeProperties: true}")).Want(model.StackUpdated)
		wantTexts(t, describeGroup(c), "DesiredCapacity", "2", "Instances.0.InstanceType", "t3.micro")
		s.Update(groupTemplate("t3.medium", "")).Want(model.StackUpdated)
		wantTexts(t, describeGroup(c), "DesiredCapacity", "3")
	})
}

func TestGroupPassesOnStackTags(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("web", groupTemplate("t3.micro", ""), Map{"Tags": Map{"team": "data"}}).Want(model.StackCreated)
		ids, _ := servingIn(c)
		tags := func() model.Tags { return store.Instances.Get(c.DB.Stale(), ids[0]).Tags }
		if got := tags(); got[provider.TagStackID] != s.ID || got[provider.TagLogicalID] != "Group" || got["team"] != "data" {
			t.Errorf("the instance has the tags %v", got)
		}

		name := s.Physical("Group")
		c.Refused("ValidationError: reserved", "autoscaling:DeleteTags", Map{"Tags": []any{Map{"ResourceId": name, "Key": provider.TagStackID}}})
		c.Do("autoscaling:DetachInstances", Map{"AutoScalingGroupName": name, "InstanceIds": ids[0], "ShouldDecrementDesiredCapacity": true})
		c.Await("the removal of the stack's tags", func() bool { return tags()[provider.TagStackID] == "" })
	})
}
