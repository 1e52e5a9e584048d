package services_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	prodSelection = `{"ListOfTags": [{"ConditionKey": "env", "ConditionValue": "prod"}]}`
	prodTargets   = `[{"Key": "tag:env", "Values": ["prod"]}]`
)

// taggedCloud has instances whose root volumes have the same tag env.
func taggedCloud(t *testing.T) (c *servicetest.Caller, managed string) {
	c = servicetest.NewCaller(t, "ec2")
	launch := func(name, env string, running bool) string {
		id := c.Do(`RunInstances {"ImageId": %q, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1}`, servicetest.Image).Get("Instances.0.InstanceId")
		c.Update(func(tx *store.Tx) error {
			i := *store.Instances.Get(tx, id)
			v := *store.Volumes.Get(tx, i.RootVolume)
			i.Tags = model.Tags{"Name": name, "env": env}
			v.Tags, v.State = model.Tags{"Name": name + "-disk", "env": env}, model.VolumeInUse
			if err := store.Instances.Put(tx, &i); err != nil {
				return err
			}
			if err := store.Volumes.Put(tx, &v); err != nil || !running {
				return err
			}
			return lifecycle.ReportBoot(tx, "host-1", lifecycle.BootReport{Instance: id, Epoch: i.Epoch, Phase: model.PhaseRunning})
		})
		return id
	}

	managed = launch("managed", "prod", true)
	launch("bare", "prod", true)
	launch("starting", "prod", false)
	launch("typo", "Prod ", true)
	launch("test", "test", true)
	c.Update(func(tx *store.Tx) error {
		return store.ManagedNodes.Put(tx, &model.ManagedNode{ID: managed, Owned: problemOwner, LastPing: tx.Now()})
	})
	return c, managed
}

func previewAs(t *testing.T, c *servicetest.Caller, account, user, kind, raw string) string {
	who := action.Identity{Account: account, Region: servicetest.Region, User: user}
	q := selector.Query{Kind: kind, Selector: json.RawMessage(raw), Tags: []selector.Tag{{Key: "env", Value: "prod"}}}
	p, err := services.Selectors{Env: c.Env}.Preview(t.Context(), c.DB.Stale(), who, q)
	if err != nil {
		return "error: " + err.Error()
	}
	return fmt.Sprint(p.Matched.First, p.Stopped.First, p.Unmanaged.First, p.Similar, p.OtherValues.First)
}

func TestSelectorsMatchAsTheirServicesDo(t *testing.T) {
	c, _ := taggedCloud(t)
	for _, s := range []struct{ reason, kind, selector, want string }{
		{"an instance's backup includes its volumes", "backup", prodSelection, "[bare managed starting] [] [] map[env=Prod :2] [env=test]"},
		{
			"a policy for volumes ignores instances", "lifecycle-policy",
			`{"ResourceTypes": ["VOLUME"], "TargetTags": [{"Key": "env", "Value": "prod"}]}`,
			"[bare-disk managed-disk starting-disk] [] [] map[env=Prod :1] [env=test]",
		},
		{"a runbook needs no guest", "automation", prodTargets, "[bare managed starting] [] [] map[env=Prod :1] [env=test]"},
		{"a command needs a guest", "command", prodTargets, "[bare managed starting] [starting] [bare] map[env=Prod :1] [env=test]"},
		{"so does a window's", "window-command", prodTargets, "[bare managed starting] [starting] [bare] map[env=Prod :1] [env=test]"},
		{
			"an experiment applies its filters", "experiment",
			`{"resourceType": "aws:ec2:instance", "resourceTags": {"env": "prod"}, "filters": [{"path": "State.Name", "values": ["running"]}]}`,
			"[bare managed] [] [] map[env=Prod :1] [env=test]",
		},
		{
			"only Spot Instances can be interrupted", "experiment",
			`{"resourceType": "aws:ec2:spot-instance", "resourceTags": {"env": "prod"}}`, "[] [] [] map[] []",
		},
	} {
		if got := previewAs(t, c, servicetest.Account, "root", s.kind, s.selector); got != s.want {
			t.Errorf("%s: got %s, want %s", s.reason, got, s.want)
		}
	}
}

func TestSelectorsRevealOnlyWhatTheUserMayList(t *testing.T) {
	c, managed := taggedCloud(t)
	c.User(`{"Effect": "Allow", "Action": "ec2:DescribeInstances", "Resource": "*"}`)

	for _, s := range []struct{ account, user, kind, selector, want string }{
		{servicetest.Account, "user0", "backup", prodSelection, "ec2:DescribeVolumes"},
		{servicetest.Account, "user0", "lifecycle-policy", `{}`, "ec2:DescribeVolumes"},
		{servicetest.Account, "user0", "experiment", `{"resourceType": "aws:ec2:subnet"}`, "ec2:DescribeSubnets"},
		{servicetest.Account, "user0", "command", prodTargets, "[bare managed starting] [starting] [] "},
		{servicetest.Operator, "root", "command", `[{"Key": "InstanceIds", "Values": ["` + managed + `"]}]`, "[] [] [] map[] []"},
		{servicetest.Account, "root", "backup", `{"ListOfTags": [null]}`, "needs a ConditionKey"},
		{servicetest.Account, "root", "backup", `{"Conditions": {"StringEquals": [null]}}`, "needs a ConditionKey"},
		{servicetest.Account, "root", "lifecycle-policy", `{"TargetTags": [null]}`, "a key and a value"},
		{servicetest.Account, "root", "command", `{}`, "does not have the form"},
		{servicetest.Account, "root", "nothing", `{}`, "not a kind"},
	} {
		if got := previewAs(t, c, s.account, s.user, s.kind, s.selector); !strings.Contains(got, s.want) {
			t.Errorf("%s of %s as %s: got %s, want %s", s.kind, s.selector, s.user, got, s.want)
		}
	}
}
