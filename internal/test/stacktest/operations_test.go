package stacktest

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/proto/agentpb"
)

// An operationRun is a sample in its own cloud.
type operationRun struct {
	*Cloud
	sample
	t     *testing.T
	table *store.Table[model.Operation]
	key   string

	mu    sync.Mutex
	calls []trail.Call // of the sample's action, since the operation began
}

// disturbances happen in the middle of an operation. Each checks the outcome.
var disturbances = map[string]func(*operationRun){
	"new leader": (*operationRun).replaceLeader,
	"restore":    (*operationRun).restore,
	"suspension": (*operationRun).suspend,
	"deletion":   (*operationRun).deleteAccount,
	"revocation": (*operationRun).revoke,
}

func TestEveryKindOfOperation(t *testing.T) {
	for _, table := range store.OperationTables() {
		s, known := samplesOfOperations[table.Name()]
		if !known {
			t.Errorf("the table %s has operations; add one to samplesOfOperations", table.Name())
			continue
		}

		for name, disturb := range disturbances {
			if (s.ofOperator && name != "restore") || (s.call == "" && name == "revocation") {
				continue
			}
			t.Run(table.Name()+"/"+name, func(t *testing.T) {
				t.Parallel()
				r := &operationRun{sample: s, table: table}
				Run(t, func(t *testing.T, c *Cloud) {
					r.begin(t, c)
					disturb(r)
				}, scriptedGuests, r.configure)
			})
		}
	}
}

// configure records the calls of the sample's action, and keeps commands running while the hosts are paused.
func (r *operationRun) configure(config *services.Config) {
	config.Audit = func(call trail.Call) {
		r.mu.Lock()
		defer r.mu.Unlock()
		if call.Signs+":"+call.Action == r.call && call.Who.InvokedBy != "" {
			r.calls = append(r.calls, call)
		}
	}

	answer := config.Command
	config.Command = func(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error) {
		switch script := string(c.GetGuestExec().GetScript()); {
		case script == guest.PlatformScript:
		case strings.Contains(script, "mode="+guestexec.Quote(string(guest.Cancel))):
			return &agentpb.Reply{Data: []byte("cancelled 137\n.\n.\n.\n")}, nil
		case r.HostsPaused.Load():
			return &agentpb.Reply{Data: []byte(guest.Running + "\n")}, nil
		}
		return answer(ctx, host, c)
	}
}

func (r *operationRun) begin(t *testing.T, c *Cloud) {
	r.t, r.Cloud = t, c
	c.Do("events:PutRule", Map{"Name": "calls", "EventPattern": `{"detail-type": ["AWS API Call via CloudTrail"]}`})
	c.Do("events:PutTargets", Map{"Rule": "calls", "Targets": Map{"Id": "a", "Arn": "https://example.org/calls"}})
	begin := r.prepare(c, c.User("amy", AllowAll))

	c.HostsPaused.Store(true)
	begin()
	c.Pass(30 * time.Second)
	for row := range r.table.List(c.DB.Stale()) {
		r.key = r.table.KeyOf(row)
	}
	if r.key == "" || !r.row().Unfinished() || len(r.audited()) > 0 {
		t.Fatalf("the operation is not in its middle: %+v, after the calls %+v", r.row(), r.audited())
	}
}

func (r *operationRun) row() model.Operation { return r.table.Get(r.DB.Stale(), r.key) }

func (r *operationRun) audited() []trail.Call {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.calls)
}

func (r *operationRun) finish() {
	r.t.Helper()
	r.HostsPaused.Store(false)
	r.Await("the end of the operation", func() bool { return !r.row().Unfinished() || r.succeeded(r.row()) })
	r.Pass(5 * time.Minute)
}

// wantNoEffect checks that the operation has not gone on.
func (r *operationRun) wantNoEffect() {
	r.t.Helper()
	if r.succeeded(r.row()) {
		r.t.Errorf("the operation has succeeded: %+v", r.row())
	}
	for _, call := range r.audited() {
		if call.Code == "" {
			r.t.Errorf("the operation has called %s", r.call)
		}
	}
}

// wantInTrail checks that the trail has the call once, and names the service and the user.
func (r *operationRun) wantInTrail(refused bool) {
	r.t.Helper()
	calls := r.audited()
	if len(calls) != 1 {
		r.t.Fatalf("the trail has %d calls of %s, want 1: %+v", len(calls), r.call, calls)
	}
	who := calls[0].Who
	if who.InvokedBy != r.service || !strings.Contains(who.ARN(), r.principal) || (calls[0].Code != "") != refused {
		r.t.Errorf("the trail has a call by %s for %s with the error %q, want by %s for %s",
			who.InvokedBy, who.ARN(), calls[0].Code, r.service, r.principal)
	}
}

func (r *operationRun) replaceLeader() {
	r.ReplaceLeader()
	r.finish()
	if !r.succeeded(r.row()) {
		r.t.Errorf("the operation has not succeeded: %+v", r.row())
	}
	if r.call == "" {
		return
	}

	r.wantInTrail(false)
	_, action, _ := strings.Cut(r.call, ":")
	events := 0
	for e := range store.Events.List(r.DB.Stale()) {
		if strings.Contains(e.Detail, `"eventName":"`+action+`"`) && strings.Contains(e.Detail, `"invokedBy":"`+r.service+`"`) {
			events++
		}
	}
	if events != 1 {
		r.t.Errorf("EventBridge has %d events of %s, want 1", events, r.call)
	}
}

func (r *operationRun) restore() {
	for _, step := range backup.StopOperations(r.DB.Stale()) {
		r.Write(step)
	}
	r.ReplaceLeader()
	r.finish()
	r.wantNoEffect()
}

func (r *operationRun) suspend() {
	r.Write(func(tx *store.Tx) error { return accounts.Suspend(tx, Account, "a test") })
	r.Pass(time.Second)
	r.HostsPaused.Store(false)
	r.Pass(10 * time.Minute)
	r.wantNoEffect()

	r.Write(func(tx *store.Tx) error { return accounts.Resume(tx, Account) })
	r.finish()
}

func (r *operationRun) deleteAccount() {
	r.Write(func(tx *store.Tx) error { return accounts.BeginDelete(tx, Account) })
	r.HostsPaused.Store(false)
	r.Await("the deletion", func() bool { return store.Accounts.Get(r.DB.Stale(), Account) == nil })
	r.Pass(5 * time.Minute)

	if left := store.LargestTables(r.DB.Stale(), Account); len(left) > 0 {
		r.t.Errorf("the account has left rows: %v", left)
	}
	if calls := r.audited(); slices.ContainsFunc(calls, func(c trail.Call) bool { return c.Code == "" }) {
		r.t.Errorf("the operation has called %s", r.call)
	}
}

func (r *operationRun) revoke() {
	r.User("amy", AllowAll, Deny(r.call))
	for _, role := range r.Do("iam:ListRoles", nil).Texts("Roles.*.RoleName") {
		r.Do("iam:PutRolePolicy", Map{"RoleName": role, "PolicyName": "revoked", "PolicyDocument": `{"Statement":` + Deny(r.call) + "}"})
	}
	r.finish()
	r.wantNoEffect()
	r.wantInTrail(true)
}

// These services are no operations, but call actions too.
func TestTheTrailHasTheCallsOfGroupsFleetsAndWindows(t *testing.T) {
	var calls sync.Map
	Run(t, func(t *testing.T, c *Cloud) {
		amy := c.User("amy", AllowAll)
		template := Map{"LaunchTemplateName": "web", "Version": "1"}
		amy.Do("ec2:CreateLaunchTemplate", Map{"LaunchTemplateName": "web", "LaunchTemplateData": Map{"ImageId": Image, "InstanceType": "t3.nano"}})
		group := Map{"AutoScalingGroupName": "web"}
		amy.Do("autoscaling:CreateAutoScalingGroup",
			group.With(Map{"LaunchTemplate": template, "MinSize": 0, "MaxSize": 1, "DesiredCapacity": 1, "AvailabilityZones": Region + "a"}))
		fleet := amy.Do("ec2:CreateFleet", Map{
			"LaunchTemplateConfigs":       Map{"LaunchTemplateSpecification": template},
			"TargetCapacitySpecification": Map{"TotalTargetCapacity": 1, "DefaultTargetCapacityType": "on-demand"},
		})
		prepareWindow(c, amy)()
		c.Pass(5 * time.Minute)

		amy.Do("autoscaling:SetDesiredCapacity", group.With(Map{"DesiredCapacity": 0}))
		amy.Do("ec2:ModifyFleet", fleet.Pick("FleetId").With(Map{"TargetCapacitySpecification": Map{"TotalTargetCapacity": 0}}))
		c.Pass(10 * time.Minute)

		for _, want := range []string{
			"RunInstances by autoscaling.amazonaws.com for amy", "TerminateInstances by autoscaling.amazonaws.com for root",
			"RunInstances by ec2fleet.amazonaws.com for amy", "TerminateInstances by ec2.amazonaws.com for root",
			"StartAutomationExecution by ssm.amazonaws.com for amy",
		} {
			if _, found := calls.Load(want); !found {
				t.Errorf("the trail lacks %s; it has %q", want, slices.Collect(maps.Keys(maps.Collect(iter.Seq2[any, any](calls.Range)))))
			}
		}
	}, func(config *services.Config) {
		config.Audit = func(call trail.Call) { calls.Store(call.Action+" by "+call.Who.InvokedBy+" for "+call.Who.User, true) }
	})
}
