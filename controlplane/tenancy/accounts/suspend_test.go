package accounts_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

func suspend(tx *store.Tx, account string) error {
	return accounts.Suspend(tx, account, "The term has ended")
}

func stopAll(tx *store.Tx, account string) error {
	_, err := accounts.StopAll(tx, account, "")
	return err
}

func TestStoppedInstancesAreNotReplaced(t *testing.T) {
	c := newCloud(t)
	a := c.filled(3)
	for _, change := range []func(*store.Tx, string) error{stopAll, suspend, accounts.Resume} {
		c.begin(a, change)
		c.settle()
		states := map[model.Desired]int{}
		for i := range store.InstancesByAccount.All(c.db.Stale(), a.id) {
			states[i.Effective()]++
		}
		if states[model.WantRunning] != 0 || states[model.WantStopped] != 8 || states[model.WantTerminated] != 1 {
			t.Fatalf("the instances are %v, want 8 stopped and the one that the account terminated", states)
		}
	}
	idle := c.db.Stale().Version()
	c.begin(a, stopAll)
	if c.db.Stale().Version() != idle {
		t.Error("stopping again writes to the log")
	}
	a.Do(`StartInstances {"InstanceId":["$instance","$spot"]}`)
	member := store.ScalingInstancesByOwner.First(c.db.Stale(), store.Key(a.id, servicetest.Region)).ID
	a.Do(`autoscaling:ResumeProcesses {"AutoScalingGroupName":"web"}`)
	c.settle()
	if store.Instances.Get(c.db.Stale(), member).Effective() != model.WantTerminated {
		t.Error("the resumed group does not replace its stopped instance")
	}
}

func TestSuspensionRefusesDelegationsAndOtherAccounts(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	const allow = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"AWS":"` + servicetest.Account + `"},`
	role := a.Do(`iam:CreateRole {"RoleName":"guest","AssumeRolePolicyDocument":%q}`, allow+`"Action":"sts:AssumeRole"}}`).Get("Role.Arn")
	a.Do(`s3:CreateBucket {"Bucket":"data"}`)
	a.Do(`s3:PutBucketPolicy {"Bucket":"data","Policy":%q}`, allow+`"Action":"s3:*","Resource":"arn:aws:s3:::data"}}`)
	visitor := c.User(`{"Effect":"Allow","Action":"*","Resource":"*"}`)
	const assume, read = `sts:AssumeRole {"RoleArn":%q,"RoleSessionName":"visit"}`, `s3:GetBucketVersioning {"Bucket":"data"}`
	delegated := func(tx *store.Tx) error {
		call, err := c.Env.ActFor(t.Context(), tx, model.Owned{Account: a.id}, model.Delegation{}, "alarm")
		return errors.Join(err, c.Env.Require(call, wire.Resource{ARN: "*", Action: "ec2:StartInstances"}))
	}

	c.begin(a, suspend)
	a.Refused("Blocked: The term has ended", "sts:GetCallerIdentity {}")
	visitor.Refused("AccessDenied: not active", assume, role)
	visitor.Refused("AllAccessDisabled", read)
	if c.try(delegated) == nil {
		t.Error("a service still acts for the account")
	}

	c.begin(a, accounts.Resume)
	visitor.Do(assume, role)
	visitor.Do(read)
	c.update(delegated)
}

func TestChangesOfState(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	refused := func(change func(*store.Tx, string) error, account, want string) {
		t.Helper()
		if err := c.try(func(tx *store.Tx) error { return change(tx, account) }); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	c.update(func(tx *store.Tx) error {
		return store.Accounts.Put(tx, &model.Account{ID: servicetest.Operator, Name: "root"})
	})
	for _, change := range []func(*store.Tx, string) error{suspend, accounts.BeginReset, accounts.BeginDelete} {
		refused(change, servicetest.Operator, "operator's account")
		refused(change, "3", "does not exist")
	}
	for _, reason := range []string{"two\nlines", strings.Repeat("é", accounts.MaxReason+1)} {
		refused(func(tx *store.Tx, id string) error { return accounts.Suspend(tx, id, reason) }, a.id, "one line")
	}

	c.begin(a, suspend)
	c.begin(a, accounts.BeginReset)
	c.finish(c.db, a, 0)
	a.Refused("Blocked: is suspended", "DescribeVpcs {}")

	c.begin(a, accounts.BeginReset)
	c.step(c.db, a, 1)
	c.begin(a, accounts.BeginDelete)
	refused(accounts.Resume, a.id, "is being deleted")
	refused(accounts.BeginReset, a.id, "is being deleted")
	c.finish(c.db, a, 0)
	c.checkNoMention(a.id)
}

func TestExperimentDoesNotUndoStopAll(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	a.Vars["role"] = a.Do(`iam:CreateRole {"RoleName":"fis","AssumeRolePolicyDocument":$trust}`).Get("Role.Arn")
	a.Do(`iam:PutRolePolicy {"RoleName":"fis","PolicyName":"all","PolicyDocument":$allow}`)
	a.Vars["instance"] = a.Do(`RunInstances {$one}`).Get("Instances.0.InstanceId")
	c.settle()
	template := a.Do(`fis:CreateExperimentTemplate {"clientToken":"t","description":"stop","roleArn":"$role",
		"stopConditions":[{"source":"none"}],"targets":{"one":{"resourceType":"aws:ec2:instance","selectionMode":"ALL",
		"resourceArns":["arn:aws:ec2:$region:$account:instance/$instance"]}},"actions":{"stop":{"actionId":"aws:ec2:stop-instances",
		"targets":{"Instances":"one"},"parameters":{"startInstancesAfterDuration":"PT1H"}}}}`).Get("ExperimentTemplate.Id")
	experiment := a.Do(`fis:StartExperiment {"clientToken":"t","experimentTemplateId":%q}`, template).Get("Experiment.Id")
	c.settle()
	c.begin(a, stopAll)
	a.Do(`fis:StopExperiment {"id":%q}`, experiment)
	c.settle()
	a.Do(`fis:GetExperiment {"id":%q}`, experiment).Want("Experiment.State.Status", "stopped")
	a.Do(`DescribeInstances {}`).Want("Reservations.0.Instances.0.State.Name", "stopped")
}
