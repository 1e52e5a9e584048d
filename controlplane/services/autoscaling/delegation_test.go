package autoscaling_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	gen "github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	useTemplate = "UpdateAutoScalingGroup LaunchTemplate.LaunchTemplateName=web LaunchTemplate.Version="
	useLatest   = useTemplate + "%24Latest"
	newVersion  = "ec2:CreateLaunchTemplateVersion LaunchTemplateName=web SourceVersion=1 "
	refreshTo   = "StartInstanceRefresh DesiredConfiguration.LaunchTemplate.LaunchTemplateName=web DesiredConfiguration.LaunchTemplate.Version="
	advice      = "as a user who has permission to launch it"
)

func (s *scenario) stored() *model.ScalingGroup {
	return slices.Collect(store.ScalingGroups.List(s.db.Stale()))[0]
}

// wantFailure checks that a failed activity and a finding both give a reason and say what to do.
func (s *scenario) wantFailure(reason string) {
	s.t.Helper()
	explains := func(text string) bool { return strings.Contains(text, reason) && strings.Contains(text, advice) }
	var messages []string
	for _, a := range s.activities("web") {
		messages = append(messages, ptr.Val(a.StatusMessage))
	}
	if !slices.ContainsFunc(messages, explains) {
		s.t.Errorf("no activity explains %q: %q", reason, messages)
	}
	if found := s.findings(); !explains(found) {
		s.t.Errorf("the findings do not explain %q: %q", reason, found)
	}
}

func (s *scenario) findings() (text string) {
	for _, f := range s.Findings(s.t.Context(), s.db.Stale()) {
		text += f.Resource + ": " + f.Problem + "\n"
	}
	return text
}

// A template that changes after the group was saved is launched only as far as the group's author may.
func TestLaterTemplateVersionsAreAuthorized(t *testing.T) {
	const disk = "#BlockDeviceMapping.1.DeviceName=/dev/sdf #BlockDeviceMapping.1.Ebs.VolumeSize=1 #BlockDeviceMapping.1.Ebs.Encrypted=true "
	for _, test := range []struct{ name, data, deny, reason string }{
		{"profile", "#IamInstanceProfile.Name=admin", deny("iam:PassRole", adminRole, ""), "iam:PassRole"},
		{"type", "#InstanceType=t3.large", deny("ec2:*", "*", `"StringEquals":{"ec2:InstanceType":"t3.large"}`), "ec2:RunInstances"},
		{"image", "#ImageId=OTHER", deny("ec2:*", "arn:aws:ec2:*::image/OTHER", ""), "image/"},
		{"parameter", "#ImageId=resolve:ssm:/image", deny("ssm:*", "*", ""), "ssm:GetParameter"},
		{"key", disk + "#BlockDeviceMapping.1.Ebs.KmsKeyId=KEY", deny("kms:*", "*", ""), "kms:"},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := newScenario(t)
			s.adminProfile()
			s.play("kms:CreateKey")
			s.play("ssm:PutParameter Name=/image Type=String Value=" + s.image)
			other := *store.Images.Get(s.db.Stale(), s.image)
			other.ID, other.Name = "ami-0123456789abcdef0", "other"
			s.update(func(tx *store.Tx) error { return store.Images.Put(tx, &other) })
			key := slices.Collect(store.KMSKeys.List(s.db.Stale()))[0].ARN()
			fill := strings.NewReplacer("#", "LaunchTemplateData.", "OTHER", other.ID, "KEY", key).Replace

			s.grant(kit.AllowAll("*"), fill(test.deny))
			s.amy("group 1 4", useLatest, newVersion+fill(test.data), "SetDesiredCapacity DesiredCapacity=2", "is made=1")
			s.wantFailure(test.reason)
			s.amy(useLatest+" ! "+test.reason, refreshTo+"3 ! "+test.reason)
			s.play("UpdateAutoScalingGroup MaxSize=3 AvailabilityZones[1]=$b AvailabilityZones[2]=$a") // this lends the group no permissions
			s.play("PutWarmPool MinSize=1")
			s.later += time.Hour
			s.settle()
			s.play("is made=1")
			s.play(useLatest)
			s.play("is InService=2 Warmed:Stopped=1")
		})
	}
}

func TestChangesAreAuthorizedAtOnce(t *testing.T) {
	const mixed = "UpdateAutoScalingGroup MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification.LaunchTemplateName=web "
	s := newScenario(t)
	s.adminProfile()
	s.play("autoscaling:CreateLaunchConfiguration LaunchConfigurationName=admin InstanceType=t3.nano IamInstanceProfile=admin ImageId=" + s.image)
	s.play("group 0 2")
	s.grant(kit.AllowAll("autoscaling:*"))
	s.amy(useTemplate+"1 ! ec2:RunInstances", "UpdateAutoScalingGroup MaxSize=3", "SetDesiredCapacity DesiredCapacity=1", "is InService=1")

	s.grant(launcher, deny("ec2:*", "arn:aws:ec2:*:*:subnet/"+s.subnetIn(zoneB), ""),
		deny("ec2:*", "*", `"StringEquals":{"ec2:InstanceType":"t3.large"}`))
	s.amy(useTemplate+"1 ! subnet/", "UpdateAutoScalingGroup VPCZoneIdentifier="+s.subnetIn(zoneB)+" ! subnet/",
		"UpdateAutoScalingGroup AvailabilityZones[1]=$a", "UpdateAutoScalingGroup LaunchConfigurationName=admin ! iam:PassRole",
		mixed+"MixedInstancesPolicy.LaunchTemplate.Overrides[1].InstanceType=t3.nano "+
			"MixedInstancesPolicy.LaunchTemplate.Overrides[2].InstanceType=t3.large ! ec2:RunInstances")
}

// A user who may only launch gets a group that tags, registers, stops, starts and terminates its members.
func TestMembersNeedNoFurtherPermission(t *testing.T) {
	s := newScenario(t)
	s.play("balancer")
	s.play(newVersion + "LaunchTemplateData.DisableApiTermination=true LaunchTemplateData.DisableApiStop=true")
	s.grant(launcher)
	s.amy("group 0 2 TargetGroupARNs[1]=$tg Tags[1].Key=team Tags[1].Value=a Tags[1].PropagateAtLaunch=true", useLatest,
		"PutWarmPool PoolState=Hibernated", "is stopped=2", "SetDesiredCapacity DesiredCapacity=2", "is InService=2 targets=2 made=2")
	if i := store.Instances.Get(s.db.Stale(), s.made[0]); i.Tags["team"] != "a" || i.Tags[autoscaling.GroupTag] != "web" || !i.NoAPIStop {
		t.Errorf("the instance has the tags %v and the stop protection %t", i.Tags, i.NoAPIStop)
	}
	if found := s.findings(); found != "" {
		t.Errorf("unexpected findings: %s", found)
	}
	s.play("DeleteAutoScalingGroup ForceDelete=true")
	s.play("is all=0")
}

func TestAuthorLosesAccess(t *testing.T) {
	for reason, lines := range map[string][]string{
		"ec2:RunInstances": {"iam:DeleteUserPolicy UserName=amy PolicyName=all"},
		"was deleted":      {"iam:DeleteUserPolicy UserName=amy PolicyName=all", "iam:DeleteUser UserName=amy"},
	} {
		t.Run(reason, func(t *testing.T) {
			s := newScenario(t)
			s.grant(launcher)
			s.amy("group 2 4")
			for _, line := range append(lines, "SetDesiredCapacity DesiredCapacity=1", "is all=1", "SetDesiredCapacity DesiredCapacity=3", "is all=1") {
				s.play(line)
			}
			s.wantFailure(reason)
			if n := len(s.stored().Setbacks); n != 2 {
				t.Errorf("the group backs off in %d zones, want 2", n)
			}
			s.play(useTemplate + "1")
			s.play("is InService=3")
		})
	}
}

func TestRefreshLendsItsPermissionsOnlyOnSuccess(t *testing.T) {
	s := newScenario(t)
	s.adminProfile()
	s.grant(launcher)
	s.amy("group 1 4", useLatest)
	s.play(newVersion + "LaunchTemplateData.IamInstanceProfile.Name=admin")
	s.play(refreshTo + "3 Preferences.InstanceWarmup=600")
	s.play("is made=2 InProgress=1")
	s.amy("CancelInstanceRefresh", "SetDesiredCapacity DesiredCapacity=2", "is made=2")
	s.wantFailure("iam:PassRole")

	s.later += time.Minute // past the backoff
	s.play("SetDesiredCapacity DesiredCapacity=1")
	s.play(refreshTo + "3 Preferences.InstanceWarmup=0")
	s.amy("is Successful=1", "SetDesiredCapacity DesiredCapacity=2", "is InService=2")
}

func TestAttachNeedsPermissionToTerminate(t *testing.T) {
	s := newScenario(t)
	s.play("group 0 2")
	s.play("ec2:RunInstances LaunchTemplate.LaunchTemplateName=web MinCount=1 MaxCount=1 DisableApiTermination=true")
	attach := "AttachInstances InstanceIds[1]=" + slices.Collect(store.Instances.List(s.db.Stale()))[0].ID
	s.grant(launcher)
	s.amy(attach + " ! ec2:TerminateInstances")
	s.grant(launcher, kit.AllowAll("ec2:TerminateInstances"))
	s.amy(attach + " ! ec2:ModifyInstanceAttribute")
	group := *s.stored()
	group.Tags = []model.ScalingTag{{Key: "team", Value: "a", Propagate: true}}
	s.update(func(tx *store.Tx) error { return store.ScalingGroups.Put(tx, &group) })
	const denyTags = `{"Effect":"Deny","Action":"ec2:CreateTags","Resource":"*"}`
	s.grant(launcher, kit.AllowAll("ec2:TerminateInstances", "ec2:ModifyInstanceAttribute"), denyTags)
	s.amy(attach, "is InService=1")
	if tags := slices.Collect(store.Instances.List(s.db.Stale()))[0].Tags; tags["team"] != "" {
		t.Errorf("a caller without ec2:CreateTags set the tags %v", tags)
	}
}

func TestOlderGroupsLaunchAsRoot(t *testing.T) {
	s := newScenario(t)
	s.play("group 0 2")
	old := *s.stored()
	old.ActsFor = model.Delegation{}
	s.update(func(tx *store.Tx) error { return store.ScalingGroups.Put(tx, &old) })
	s.play("SetDesiredCapacity DesiredCapacity=1")
	s.play("is InService=1")
	if found := s.findings(); !strings.Contains(found, "autoScalingGroupName/web: ") || !strings.Contains(found, "root") {
		t.Errorf("the findings are %q", found)
	}
	s.play(useTemplate + "1")
	if found := s.findings(); found != "" {
		t.Errorf("after the update the findings are %q", found)
	}
}

func TestAlarmsNeedExecutePolicy(t *testing.T) {
	s := newScenario(t)
	s.grant(launcher)
	s.amy("group 0 2", "PutScalingPolicy PolicyName=p PolicyType=TargetTrackingScaling TargetTrackingConfiguration.TargetValue=50 "+
		"TargetTrackingConfiguration.PredefinedMetricSpecification.PredefinedMetricType=ASGAverageCPUUtilization")
	policy := s.ok("autoscaling", "DescribePolicies", "").(*gen.PoliciesType).ScalingPolicies[0]
	own := alarm.Get(s.db.Stale(), s.stored().Owned, *policy.Alarms[0].AlarmName)
	amys := *own
	amys.ActsFor = s.stored().ActsFor
	allowed := func(a *model.Alarm) error {
		return autoscaling.AlarmAllowed(&autoscaling.API{Env: s.Env}, t.Context(), s.db.Stale().ReadOnly(), a, *policy.PolicyARN)
	}
	if err := allowed(&amys); err != nil {
		t.Errorf("with the permission: %v", err)
	}
	s.grant(launcher, deny("autoscaling:ExecutePolicy", *s.group("web").AutoScalingGroupARN, ""))
	if err := allowed(&amys); err == nil || !strings.Contains(err.Error(), "autoscaling:ExecutePolicy") {
		t.Errorf("without the permission: %v", err)
	}
	if err := allowed(own); err != nil || own.ActsFor.Service != "autoscaling.amazonaws.com" {
		t.Errorf("the policy's own alarm acts for %+v: %v", own.ActsFor, err)
	}
}

// EC2 does not stop a one-time Spot Instance. That must not block a group that wants it in its warm pool.
func TestSpotInstancesStayOutOfWarmPools(t *testing.T) {
	s := newScenario(t)
	s.play("autoscaling:CreateLaunchConfiguration LaunchConfigurationName=spot InstanceType=t3.nano SpotPrice=1 ImageId=" + s.image)
	s.play("group 0 1")
	s.play("UpdateAutoScalingGroup LaunchConfigurationName=spot DesiredCapacity=1")
	s.play("PutWarmPool ! cannot launch Spot")
	s.play(useTemplate + "1")
	s.play("PutWarmPool InstanceReusePolicy.ReuseOnScaleIn=true")
	s.play("is spot=1 InService=1")
	s.play("SetDesiredCapacity DesiredCapacity=0")
	s.play("is spot=0 $1=0")
}

// A group sets its tags as the account's root, so they would give a device to a user who may not ask for it.
func TestAGroupDoesNotPropagateDevices(t *testing.T) {
	s := newScenario(t)
	s.play("group 0 2")
	_, err := s.call("autoscaling", "CreateOrUpdateTags",
		"Tags.member.1.ResourceId=web&Tags.member.1.Key=mica:devices&Tags.member.1.Value=zigbee&Tags.member.1.PropagateAtLaunch=true")
	if err == nil || !strings.Contains(err.Error(), "cannot propagate") {
		t.Errorf("tagging the group: %v", err)
	}
	s.update(func(tx *store.Tx) error { // an earlier release accepted the tag
		g := *s.stored()
		g.Tags = []model.ScalingTag{{Key: model.TagDevices, Value: "zigbee", Propagate: true}}
		return store.ScalingGroups.Put(tx, &g)
	})
	s.play("SetDesiredCapacity DesiredCapacity=1")
	s.play("is made=1")
	for i := range store.Instances.List(s.db.Stale()) {
		if names := model.DevicesInTag(i.Tags); len(names) > 0 {
			t.Errorf("the member asks for the devices %v", names)
		}
	}
}
