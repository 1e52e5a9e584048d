package autoscaling

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxHooks               = 50
	launching, terminating = "autoscaling:EC2_INSTANCE_LAUNCHING", "autoscaling:EC2_INSTANCE_TERMINATING"
	proceed, abandon       = "CONTINUE", "ABANDON"
)

var (
	transitions = map[bool]string{true: launching, false: terminating}
	results     = map[bool]string{true: proceed, false: abandon}
)

func (a *API) registerHooks(r *registry) {
	wire.Handle(r, writes("PutLifecycleHook", groupResource), a.putHook)
	wire.Handle(r, writes("DeleteLifecycleHook", groupResource), deleteHook)
	wire.Handle(r, reads("DescribeLifecycleHooks", groupResource), describeHooks)
	wire.Handle(r, writes("CompleteLifecycleAction", groupResource), completeAction)
	wire.Handle(r, writes("RecordLifecycleActionHeartbeat", groupResource), heartbeat)
	wire.Handle(r, reads("DescribeLifecycleHookTypes", "*"), func(*action.Call, *autoscaling.DescribeLifecycleHookTypesRequest) (*autoscaling.DescribeLifecycleHookTypesAnswer, error) {
		return &autoscaling.DescribeLifecycleHookTypesAnswer{LifecycleHookTypes: []string{launching, terminating}}, nil
	})
}

// hookNamed returns the named hook, or the zero hook if it does not exist.
func hookNamed(g *model.ScalingGroup, name string) model.LifecycleHook {
	for _, h := range g.Hooks {
		if h.Name == name {
			return h
		}
	}
	return model.LifecycleHook{}
}

// longest returns how many seconds heartbeats can keep an instance waiting.
func longest(h model.LifecycleHook) int64 { return min(100*h.Timeout, 48*3600) }

func (a *API) setHook(c *action.Call, g *model.ScalingGroup, in *autoscaling.LifecycleHookSpecification) error {
	was := hookNamed(g, *in.LifecycleHookName)
	transition, result := ptr.Or(in.LifecycleTransition, transitions[was.Launching]), ptr.Or(in.DefaultResult, results[was.Continue])
	h := model.LifecycleHook{
		Name: *in.LifecycleHookName, Metadata: ptr.Or(in.NotificationMetadata, was.Metadata), Timeout: ptr.Or(in.HeartbeatTimeout, cmp.Or(was.Timeout, 3600)),
		Launching: transition == launching, Continue: result == proceed, Topic: ptr.Or(in.NotificationTargetARN, was.Topic), Role: ptr.Or(in.RoleARN, was.Role),
	}
	g.Hooks = append(without(g.Hooks, func(o model.LifecycleHook) bool { return o.Name == h.Name }), h)
	switch {
	case was.Name == "" && in.LifecycleTransition == nil:
		return invalid("LifecycleTransition is required for a new lifecycle hook.")
	case h.Topic != "" && !eventbus.IsTopicOf(g.Owned, h.Topic) && !queue.IsARN(h.Topic), len(h.Role) > 2048:
		return invalid("The notification target must be an SNS topic or an SQS queue in this account and region.")
	case h.Timeout < 30 || h.Timeout > 7200 || len(h.Metadata) > 4000:
		return invalid("The heartbeat timeout must be between 30 and 7200 seconds, and the metadata must not exceed 4000 bytes.")
	case len(g.Hooks) > maxHooks:
		return apierr.New("LimitExceeded", "A group may have at most %d lifecycle hooks.", maxHooks)
	}

	err := cmp.Or(checkName(h.Name), allOf([]string{launching, terminating}, transition), allOf([]string{proceed, abandon}, result))
	if err != nil || !queue.IsARN(h.Topic) {
		return err
	}
	return a.testQueue(c, g, h)
}

// testQueue checks that the caller or the hook's role may send to the hook's queue, and sends the test notification.
func (a *API) testQueue(c *action.Call, g *model.ScalingGroup, h model.LifecycleHook) error {
	// Terraform retries at this message, while it is still attaching the role's policy.
	const failed = "Unable to publish test message to notification target "

	if q := store.Queues.Get(c, h.Topic); q == nil || q.Owned != g.Owned {
		return invalid(failed+"%s. The queue does not exist in this account and region.", h.Topic)
	}
	if a.RequireOfEither(c, principal, h.Role, groupARN(g), wire.Resource{ARN: h.Topic, Action: "sqs:SendMessage"}) != nil {
		return invalid(failed+"%s. Pass a role that trusts %s and is allowed sqs:SendMessage on the queue.", h.Topic, principal)
	}
	return publish(c.Tx, g, h.Topic, "test notification", map[string]string{"Event": testNotification})
}

// checkName validates the name of a hook, policy or scheduled action.
func checkName(name string) error {
	if name == "" || len(name) > 255 {
		return invalid("The name must be 1 to 255 characters long.")
	}
	return nil
}

func (a *API) putHook(c *action.Call, in *autoscaling.PutLifecycleHookType) (*autoscaling.PutLifecycleHookAnswer, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		return a.setHook(c, g, &autoscaling.LifecycleHookSpecification{
			LifecycleHookName: in.LifecycleHookName, LifecycleTransition: in.LifecycleTransition, NotificationMetadata: in.NotificationMetadata,
			HeartbeatTimeout: in.HeartbeatTimeout, DefaultResult: in.DefaultResult, NotificationTargetARN: in.NotificationTargetARN, RoleARN: in.RoleARN,
		})
	})
}

// deleteHook abandons the launches that the hook holds, and lets terminations go on.
func deleteHook(c *action.Call, in *autoscaling.DeleteLifecycleHookType) (*autoscaling.DeleteLifecycleHookAnswer, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		h := hookNamed(g, *in.LifecycleHookName)
		if h.Name == "" {
			return invalid("No Lifecycle Hook found with name '%s' for group '%s'", apierr.Clip(*in.LifecycleHookName), g.Name)
		}
		g.Hooks = without(g.Hooks, func(o model.LifecycleHook) bool { return o == h })
		for m := range store.ScalingInstancesByGroup.All(c, g.ID) {
			if slices.ContainsFunc(m.Waits, func(w model.HookWait) bool { return w.Hook == h.Name }) {
				if err := release(c.Tx, new(*m), h.Name, !h.Launching); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func describeHooks(c *action.Call, in *autoscaling.DescribeLifecycleHooksType) (*autoscaling.DescribeLifecycleHooksAnswer, error) {
	g, err := groupNamed(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	out := &autoscaling.DescribeLifecycleHooksAnswer{LifecycleHooks: []*autoscaling.LifecycleHook{}}
	for _, h := range g.Hooks {
		if wanted(in.LifecycleHookNames, h.Name) {
			out.LifecycleHooks = append(out.LifecycleHooks, &autoscaling.LifecycleHook{
				AutoScalingGroupName: &g.Name, LifecycleHookName: &h.Name, LifecycleTransition: new(transitions[h.Launching]), NotificationMetadata: ptr.NonZero(h.Metadata), NotificationTargetARN: ptr.NonZero(h.Topic), RoleARN: ptr.NonZero(h.Role),
				HeartbeatTimeout: &h.Timeout, GlobalTimeout: new(longest(h)), DefaultResult: new(results[h.Continue]),
			})
		}
	}
	return out, nil
}

// hold makes an instance wait for its group's lifecycle hooks, and sends an event for each hook.
func hold(tx *store.Tx, g *model.ScalingGroup, m *model.ScalingInstance) error {
	for _, h := range rules.Hooks(g, m) {
		w := model.HookWait{Hook: h.Name, Token: ids.UUID(), Until: rules.After(m.Since, h.Timeout)}
		m.Waits = append(m.Waits, w)
		kind := terminationHeld
		if h.Launching {
			kind = launchHeld
		}
		detail := map[string]string{"LifecycleActionToken": w.Token, "LifecycleHookName": h.Name, "LifecycleTransition": transitions[h.Launching], "NotificationMetadata": h.Metadata}
		if err := announce(tx, g, m, kind, detail); err != nil {
			return err
		}
		if h.Topic != "" {
			if err := publish(tx, g, h.Topic, "lifecycle action", detail); err != nil {
				return err
			}
		}
	}
	return store.ScalingInstances.Put(tx, m)
}

// release ends an instance's wait for a hook. Abandoning also ends the waits for the other hooks, and terminates the
// instance.
func release(tx *store.Tx, m *model.ScalingInstance, hook string, goOn bool) error {
	m.Waits = without(m.Waits, func(w model.HookWait) bool { return w.Hook == hook || !goOn })
	if !goOn && !m.State.Ending() {
		m.Unhealthy = "the lifecycle hook " + hook + " being abandoned"
	}
	return store.ScalingInstances.Put(tx, m)
}

// held returns a copy of the instance that is waiting for a hook, and the hook's index in the instance's waits.
func held(c *action.Call, group, hook string, instance, token *string) (*model.ScalingInstance, int, error) {
	g, err := groupNamed(c, group)
	if err != nil {
		return nil, 0, err
	}
	for m := range store.ScalingInstancesByGroup.All(c, g.ID) {
		for n, w := range m.Waits {
			if w.Hook == hook && cmp.Or(instance, token) != nil && ptr.Or(instance, m.ID) == m.ID && ptr.Or(token, w.Token) == w.Token {
				return new(*m), n, nil
			}
		}
	}
	return nil, 0, invalid("No active Lifecycle Action found with instance ID or token %s", apierr.Clip(ptr.Val(cmp.Or(instance, token))))
}

func completeAction(c *action.Call, in *autoscaling.CompleteLifecycleActionType) (*autoscaling.CompleteLifecycleActionAnswer, error) {
	m, _, err := held(c, *in.AutoScalingGroupName, *in.LifecycleHookName, in.InstanceId, in.LifecycleActionToken)
	if err := cmp.Or(allOf([]string{proceed, abandon}, *in.LifecycleActionResult), err); err != nil {
		return nil, err
	}
	return nil, release(c.Tx, m, *in.LifecycleHookName, *in.LifecycleActionResult == proceed)
}

func heartbeat(c *action.Call, in *autoscaling.RecordLifecycleActionHeartbeatType) (*autoscaling.RecordLifecycleActionHeartbeatAnswer, error) {
	m, n, err := held(c, *in.AutoScalingGroupName, *in.LifecycleHookName, in.InstanceId, in.LifecycleActionToken)
	if err != nil {
		return nil, err
	}
	h := hookNamed(store.ScalingGroups.Get(c, m.Group), *in.LifecycleHookName)
	m.Waits = slices.Clone(m.Waits)
	m.Waits[n].Until = slices.MinFunc([]time.Time{rules.After(c.Now(), h.Timeout), rules.After(m.Since, longest(h))}, time.Time.Compare)
	return nil, store.ScalingInstances.Put(c.Tx, m)
}
