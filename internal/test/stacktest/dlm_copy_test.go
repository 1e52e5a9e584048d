package stacktest

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var ownSnapshots = Map{"OwnerIds": "self"}

// copyingPolicy returns the request for a policy that runs each hour, keeps one original, and copies it as rule says.
func (c *Cloud) copyingPolicy(details, rule Map) Map {
	schedule := Map{
		"Name": "hourly", "CopyTags": true, "CrossRegionCopyRules": rule,
		"CreateRule": Map{"CronExpression": "cron(30 * * * ? *)"}, "RetainRule": Map{"Count": 1},
	}
	return Map{
		"ExecutionRoleArn": "arn:aws:iam::" + Account + ":role/dlm", "Description": "hourly", "State": "ENABLED",
		"PolicyDetails": details.With(Map{"TargetTags": Map{"role": "web"}, "Schedules": schedule}),
	}
}

func (c *Caller) wantCount(name, list string, want int) {
	c.cloud.t.Helper()
	request := ownSnapshots
	if list == "Images" {
		request = Map{"Owners": "self"}
	}
	if got := c.Do(name, request).List(list); len(got) != want {
		c.cloud.t.Errorf("%s in %s: want %d, got %v", name, c.Identity.Region, want, got)
	}
}

// expireCopies ends the retention of all copies.
func (c *Cloud) expireCopies() {
	expire := func(tags model.Tags) model.Tags {
		tags = tags.Clone()
		if tags[dlm.TagExpires] != "" {
			tags[dlm.TagExpires] = time.Now().Format(time.RFC3339)
		}
		return tags
	}
	editAll(c, store.Snapshots, func(s *model.Snapshot) { s.Tags = expire(s.Tags) })
	editAll(c, store.Images, func(i *model.Image) { i.Tags = expire(i.Tags) })
}

var (
	ofVolumes = Map{"ResourceTypes": "VOLUME"}
	dailyCopy = Map{"Target": otherRegion, "Encrypted": false, "RetainRule": Map{"Interval": 1, "IntervalUnit": "DAYS"}}
)

func TestALifecyclePolicyCopiesSnapshots(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far := c.addFarHost()
		c.serviceRole("dlm", "AWSDataLifecycleManagerServiceRole")
		tagged := Map{"ResourceType": "volume", "Tags": Map{"role": "web"}}
		c.Do("ec2:CreateVolume", Map{"AvailabilityZone": Region + "a", "Size": 1, "TagSpecifications": tagged})
		policy := c.Do("dlm:CreateLifecyclePolicy", c.copyingPolicy(ofVolumes, dailyCopy.With(Map{"Encrypted": true, "CopyTags": true})))

		// The copies have their own retention, and a new leader makes no second copy.
		c.Pass(time.Hour)
		c.ReplaceLeader()
		c.Pass(time.Hour)
		c.wantCount("ec2:DescribeSnapshots", "Snapshots", 1)
		far.want("ec2:DescribeSnapshots", Map{"Filters": Map{"Name": "tag:role", "Values": "web"}}, "Snapshots.*.Encrypted", "[true,true]")

		// A copy that its owner has deleted does not return.
		original := c.Do("ec2:DescribeSnapshots", ownSnapshots).Text("Snapshots.0.SnapshotId")
		newest := far.Do("ec2:DescribeSnapshots", Map{"Filters": Map{"Name": "tag:" + dlm.TagOriginal, "Values": original}})
		far.Do("ec2:DeleteSnapshot", newest.Map("Snapshots.0").Pick("SnapshotId"))
		c.Pass(2 * time.Minute)
		far.wantCount("ec2:DescribeSnapshots", "Snapshots", 1)

		// While the region is down, its last copy stays, and the policy catches up afterwards.
		c.setFarHost(false)
		c.Pass(time.Hour)
		c.expireCopies()
		c.wantProblem("lifecycle-copy-late", "No host that is up")
		far.wantCount("ec2:DescribeSnapshots", "Snapshots", 1)

		c.setFarHost(true)
		c.Pass(3 * time.Minute)
		c.wantProblem("lifecycle-copy-late", "")
		original = c.Do("ec2:DescribeSnapshots", ownSnapshots).Text("Snapshots.0.SnapshotId")
		far.wantCount("ec2:DescribeSnapshots", "Snapshots", 1)
		far.want("ec2:DescribeSnapshots", Map{"Filters": Map{"Name": "tag:" + dlm.TagOriginal, "Values": original}}, "Snapshots.0.State", "completed")

		c.Do("iam:PutRolePolicy", Map{"RoleName": "dlm", "PolicyName": "no", "PolicyDocument": `{"Statement":` + Deny("ec2:CopySnapshot") + `}`})
		c.Pass(time.Hour)
		if message := c.Do("dlm:GetLifecyclePolicy", policy).Text("Policy.StatusMessage"); !strings.Contains(message, "ec2:CopySnapshot") {
			t.Errorf("the policy says %q", message)
		}
	}, withOtherRegion)
}

func TestALifecyclePolicyRepeatsAFailedCopyOfAnImage(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far, instance := c.addFarHost(), c.launchWeb(1)
		c.serviceRole("dlm", "AWSDataLifecycleManagerServiceRoleForAMIManagement")
		request := c.copyingPolicy(Map{"PolicyType": "IMAGE_MANAGEMENT", "ResourceTypes": "INSTANCE"}, dailyCopy)
		request.Set("PolicyDetails.Schedules.CreateRule.CronExpression", "cron(30 0 * * ? *)")
		c.Do("dlm:CreateLifecyclePolicy", request)

		var copied *model.Snapshot
		c.Await("the copy", func() bool {
			copied = store.SnapshotsByBusy.First(c.DB.Stale(), farHost)
			return copied != nil
		})
		c.Write(func(tx *store.Tx) error {
			return lifecycle.ReportSnapshot(tx, farHost, lifecycle.SnapshotReport{ID: copied.ID, State: model.SnapshotError, Message: "the disk is full"})
		})
		c.wantProblem("lifecycle-copy-late", "the disk is full")

		c.Pass(65 * time.Minute)
		far.want("ec2:DescribeImages", Map{"Owners": "self"}, "Images.*.State", `["available"]`)
		far.wantCount("ec2:DescribeSnapshots", "Snapshots", 1)
		c.wantProblem("lifecycle-copy-late", "")

		// The last copy expires only once its instance is gone.
		c.expireCopies()
		far.wantCount("ec2:DescribeImages", "Images", 1)
		c.Do("ec2:TerminateInstances", Map{"InstanceIds": instance})
		c.Pass(2 * time.Minute)
		far.wantCount("ec2:DescribeImages", "Images", 0)
		far.wantCount("ec2:DescribeSnapshots", "Snapshots", 0)
	}, withOtherRegion)
}

func TestRefusedCopyRules(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.serviceRole("dlm")
		nearKey := c.Do("kms:CreateKey", Map{}).Text("KeyMetadata.Arn")
		for says, change := range map[string]Map{
			"another region of this cloud: eu-west-1": {"Target": Region},
			"Cannot copy to 'us-east-1'":              {"Target": "us-east-1"},
			"not both":                                {"TargetRegion": otherRegion},
			"requires a RetainRule":                   {"RetainRule": Map{"Interval": 1}},
			"at most 100 years":                       {"RetainRule": Map{"Interval": 101, "IntervalUnit": "YEARS"}},
			"requires Encrypted":                      {"CmkArn": nearKey},
			"a key of its own region":                 {"CmkArn": nearKey, "Encrypted": true},
			"DeprecateRule":                           {"DeprecateRule": Map{"Interval": 1, "IntervalUnit": "DAYS"}},
		} {
			c.Refused("InvalidRequestException: "+says, "dlm:CreateLifecyclePolicy", c.copyingPolicy(ofVolumes, dailyCopy.With(change)))
		}

		twice := c.copyingPolicy(ofVolumes, nil)
		twice.Set("PolicyDetails.Schedules.CrossRegionCopyRules", []any{dailyCopy, dailyCopy})
		c.Refused("InvalidRequestException: more than once", "dlm:CreateLifecyclePolicy", twice)
	}, withOtherRegion)
}
