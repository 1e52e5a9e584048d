package stacktest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A trial is one operation on the stack of testdata/faults, with at most one fault. A step is a call of an action, or a
// transaction of the operation.
type trial struct {
	operation, fault string
	call             string
	commit           int
}

// The faults.
const (
	stepFails   = "fails"
	revoked     = "revoked"
	killedEarly = "killed-before"
	killedLate  = "killed-after"
)

// TestAFaultInEveryStep finds the steps of a create, an update and a delete, and then gives each step each fault. Outside of
// its group it tries a sample.
func TestAFaultInEveryStep(t *testing.T) {
	every := 17
	if testkit.InGroup(testkit.GroupStacks) {
		every = 1
	}

	var trials []trial
	for _, operation := range []string{"create", "update", "delete"} {
		clean := trial{operation: operation}.run(t)
		if len(clean.calls) < 8 || clean.commits < 5 {
			t.Fatalf("the %s has only the calls %v in %d transactions", operation, clean.calls, clean.commits)
		}
		for _, call := range slices.Sorted(maps.Keys(clean.calls)) {
			trials = append(trials, trial{operation, stepFails, call, 0}, trial{operation, revoked, call, 0})
		}
		for n := range clean.commits {
			for _, fault := range []string{stepFails, revoked, killedEarly, killedLate} {
				trials = append(trials, trial{operation, fault, "", n + 1})
			}
		}
	}

	for i := 0; i < len(trials); i += every {
		t.Run(strings.Trim(fmt.Sprint(trials[i]), "{}"), func(t *testing.T) {
			t.Parallel()
			trials[i].run(t)
		})
	}
}

// trialRun injects a trial's fault. It stands in for the cloud's kit.Access, through which every call passes.
type trialRun struct {
	trial
	kit.Access
	t     *testing.T
	cloud *Cloud

	armed, broken, killed atomic.Bool

	mu      sync.Mutex
	calls   map[string]bool
	commits int
}

func (tr trial) run(t *testing.T) *trialRun {
	r := &trialRun{trial: tr, calls: map[string]bool{}}
	read := func(name string) string {
		text, err := os.ReadFile("testdata/faults/" + name + ".yaml")
		require.NoError(t, err)
		return string(text)
	}
	Run(t, func(t *testing.T, c *Cloud) {
		r.t, r.cloud, r.Access, c.Env().Access = t, c, c.Env().Access, r
		c.PutObject("templates", "child", read("child"))
		r.play(read("parent"))
	}, func(config *services.Config) { config.Audit = r.record })
	return r
}

func (r *trialRun) record(call trail.Call) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.armed.Load() && call.Who.InvokedBy != "" && call.Code == "" {
		r.calls[call.Signs+":"+call.Action] = true
	}
}

// Authorize fails calls until the rollback begins.
func (r *trialRun) Authorize(c *action.Call, want wire.Access) error {
	if stack := store.Stacks.Get(c, c.Actor); r.broken.Load() && stack != nil && cmp.Or(r.call, want.Action) == want.Action {
		if root := cmp.Or(store.Stacks.Get(c, stack.Root), stack); !strings.Contains(string(root.Status), "ROLLBACK") {
			return errors.New("the injected fault")
		}
	}
	return r.Access.Authorize(c, want)
}

func (r *trialRun) strike() {
	r.broken.Store(r.fault == stepFails)
	if r.fault == revoked {
		viaStack := `,"Condition":{"ForAnyValue:StringEquals":{"aws:CalledVia":"cloudformation.amazonaws.com"}}}`
		r.cloud.User("amy", AllowAll, strings.TrimSuffix(Deny(cmp.Or(r.call, "*")), "}")+viaStack)
	}
}

// hook counts the transactions of jobs, and strikes at the trial's.
func (r *trialRun) hook(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
	due := false
	err := r.cloud.DB.Update(ctx, m, func(tx *store.Tx) error {
		before := tx.Savepoint()
		if err := change(tx); err != nil || m.Action != "RunJob" || len(tx.ChangesSince(before)) < 2 { // a waiting job writes only its row
			return err
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		r.commits++
		if due = r.commits == r.commit; due && r.fault != killedLate {
			return store.ErrNotLeader
		}
		return nil
	})

	if due && (r.fault == killedEarly || r.fault == killedLate) {
		r.killed.Store(true)
		<-ctx.Done()
		return store.ErrUnknownOutcome
	} else if due {
		r.strike()
	}
	return err
}

func (r *trialRun) play(template string) {
	c := r.cloud
	amy := c.User("amy", AllowAll)
	empty := c.Inventory()
	var s Stack
	var outputs map[string]string
	if r.operation != "create" {
		s = amy.Create("test", template).Want(model.StackCreated)
		outputs = s.Outputs()
	}
	before := c.Inventory()

	s, success := r.operate(amy, s, template)
	switch status := s.Row().Status; {
	case r.fault != stepFails && r.fault != revoked:
		s.Want(success)
	case r.call != "" && s.Row().Reason == "" && !r.aChildFailed():
		r.t.Errorf("the fault had no effect:\n%s", s.lastEvents())
	case r.fault == stepFails && strings.HasSuffix(string(status), "ROLLBACK_FAILED"):
		r.t.Errorf("the rollback failed without a fault:\n%s", s.lastEvents())
	}

	// With the fault gone, the user can finish what the operation left.
	if s.Row().Status == model.StackRevertFailed {
		s.Do("ContinueUpdateRollback")
		s.Want(model.StackReverted)
	}
	if s.Row().Status == model.StackReverted {
		r.checkRestored(s, before, outputs)
		s.Update(template, Parameters("Next", "true")).Want(model.StackUpdated)
	}
	if status := s.Row().Status; status == model.StackCreated || status == model.StackUpdated {
		r.checkInSync()
	}
	s.Delete().Want(model.StackDeleted)
	c.WantInventory(empty)
	if r.fault == killedEarly || r.fault == killedLate {
		r.checkObjectStore()
	}
}

// checkObjectStore looks for directories without a row. A bucket's directory is created before its transaction.
func (r *trialRun) checkObjectStore() {
	var listing objects.StoreListing
	templates := r.cloud.Env().Bucket(r.cloud.DB.Stale(), "templates")
	_, err := templates.Call(r.t.Context(), objects.Request{Ticket: objects.Ticket{Operation: "ListStore"}, Method: http.MethodGet}, &listing)
	require.NoError(r.t, err)
	if own := slices.DeleteFunc(listing.Paths, func(path string) bool { return !strings.Contains(path, Account) }); len(own) != 1 {
		r.t.Errorf("the store should have only the bucket of templates: %v", own)
	}
}

// operate runs the operation with its fault, and then removes the fault. It also returns the status that means success.
func (r *trialRun) operate(amy *Caller, s Stack, template string) (_ Stack, success model.StackStatus) {
	c := r.cloud
	c.Pass(time.Second)
	r.armed.Store(true)
	c.SetHook(r.hook)
	if r.call != "" {
		r.strike()
	}

	switch r.operation {
	case "create":
		s, success = amy.Create("test", template), model.StackCreated
	case "update":
		s, success = s.Update(template, Parameters("Next", "true")), model.StackUpdated
	default:
		s, success = s.Delete(), model.StackDeleted
	}
	for i := 0; i < 600 && s.Row().Status.Busy(); i++ {
		c.Pass(time.Second)
		if r.killed.Swap(false) {
			c.ReplaceLeader()
		}
	}
	s.Wait()

	c.SetHook(nil)
	r.armed.Store(false)
	r.broken.Store(false)
	c.User("amy", AllowAll)
	return s, success
}

func (r *trialRun) aChildFailed() bool {
	return len(r.cloud.Do("DescribeStacks", nil).List("Stacks.*.StackStatusReason")) > 0
}

// checkRestored checks that a failed update has deleted nothing, and that the old instances run.
func (r *trialRun) checkRestored(s Stack, before []string, outputs map[string]string) {
	r.cloud.Pass(time.Minute)
	now := r.cloud.Inventory()
	for _, line := range before {
		table, id, _ := strings.Cut(line, " ")
		if slices.Contains([]string{"volumes", "buckets", "instances"}, table) && !slices.Contains(now, line) {
			r.t.Errorf("the failed update deleted %s", line)
		} else if table == "instances" {
			found := r.cloud.Do("ec2:DescribeInstances", Map{"InstanceIds": id})
			wantMatch(r.t, id, found.Text("Reservations.0.Instances.0.State.Name"), "running")
		}
	}
	if !maps.Equal(s.Outputs(), outputs) {
		r.t.Errorf("the outputs changed from %v to %v", outputs, s.Outputs())
	}
	r.checkInSync()
}

func (r *trialRun) checkInSync() {
	for _, id := range r.cloud.Do("DescribeStacks", nil).Texts("Stacks.*.StackId") {
		s := Stack{id, r.cloud.Caller}
		s.Do("DetectStackDrift")
		drifts := s.Do("DescribeStackResourceDrifts", Map{"StackResourceDriftStatusFilters": []any{"MODIFIED", "DELETED", "UNKNOWN"}})
		wantMatch(r.t, "the drift", drifts.Text("StackResourceDrifts"), `\[\]`)
	}
}
