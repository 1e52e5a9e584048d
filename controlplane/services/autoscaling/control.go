package autoscaling

import (
	"cmp"
	"context"
	"errors"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// memberControl makes a group's calls about its own members. It is the only code in this package that acts as the
// account's root, because a group must be able to scale in after its author was deleted. That is safe as long as an
// instance becomes a member only through an authorized launch, or after checkAttach.
type memberControl struct {
	env  *kit.Env
	root *action.Call
}

func controlMembers(ctx context.Context, env *kit.Env, tx *store.Tx, g *model.ScalingGroup) (memberControl, error) {
	root, err := env.ActFor(ctx, tx, g.Owned, model.Delegation{}, groupARN(g))
	return memberControl{env, root}, err
}

// checkAttach returns an error unless the caller may terminate an instance, as its group could.
func (a *API) checkAttach(c *action.Call, i *model.Instance) error {
	if err := a.Check(c, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: []string{i.ID}}); err != nil || !i.NoAPITerminate {
		return err
	}
	return a.Check(c, "ec2:ModifyInstanceAttribute", allowTermination(i.ID))
}

// tagAttached gives an attached instance its group's tags, if the caller may set them. Policies can depend on tags, so a
// group must not set them for a caller who cannot. Attaching does not require that permission.
func (a *API) tagAttached(c *action.Call, control memberControl, instance string, tags []*gen.Tag) error {
	if len(tags) == 0 {
		return nil
	}
	switch err := a.Check(c, "ec2:CreateTags", &gen.CreateTagsRequest{Resources: []string{instance}, Tags: tags}); {
	case isRefusal(err):
		return nil
	case err != nil:
		return err
	}
	return control.tag(instance, tags)
}

func allowTermination(instance string) *gen.ModifyInstanceAttributeRequest {
	return &gen.ModifyInstanceAttributeRequest{InstanceId: &instance, DisableApiTermination: &gen.AttributeBooleanValue{Value: new(false)}}
}

func (m memberControl) run(name string, in wire.Input) error {
	_, err := m.env.Run(m.root, name, in)
	return err
}

func (m memberControl) start(instance string) error {
	return m.run("ec2:StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{instance}})
}

// stop stops a member in spite of its stop protection. A member that cannot hibernate is stopped without its memory.
func (m memberControl) stop(i *model.Instance, hibernate bool) error {
	protect := func(on bool) error {
		if !i.NoAPIStop {
			return nil
		}
		in := &gen.ModifyInstanceAttributeRequest{InstanceId: &i.ID, DisableApiStop: &gen.AttributeBooleanValue{Value: &on}}
		return m.run("ec2:ModifyInstanceAttribute", in)
	}
	if err := protect(false); err != nil {
		return err
	}
	in := &gen.StopInstancesRequest{InstanceIds: []string{i.ID}, Hibernate: &hibernate}
	err := m.run("ec2:StopInstances", in)
	if hibernate && isRefusal(err) {
		in.Hibernate = nil
		err = m.run("ec2:StopInstances", in)
	}
	return cmp.Or(protect(true), err)
}

// terminate terminates a member. As at AWS, termination protection does not apply to a group.
func (m memberControl) terminate(instance string) error {
	if ptr.Val(store.Instances.Get(m.root, instance)).NoAPITerminate {
		if err := m.run("ec2:ModifyInstanceAttribute", allowTermination(instance)); err != nil {
			return err
		}
	}
	in := &gen.TerminateInstancesRequest{InstanceIds: []string{instance}}
	return m.run("ec2:TerminateInstances", in)
}

// tag gives a new member its group's tags. As at AWS, the user needs only the permission to tag the group.
func (m memberControl) tag(instance string, tags []*gen.Tag) error {
	if len(tags) == 0 {
		return nil
	}
	return m.run("ec2:CreateTags", &gen.CreateTagsRequest{Resources: []string{instance}, Tags: tags})
}

// register adds members to target groups. A refusal, such as for a deleted target group or a member that has just
// stopped, must not block the group, so it is only logged.
func (m memberControl) register(targetGroups []string, instances ...string) error {
	for _, group := range targetGroups {
		for _, id := range instances {
			in := &elb.RegisterTargetsInput{TargetGroupArn: &group, Targets: []*elb.TargetDescription{{Id: &id}}}
			if err := m.run("elasticloadbalancing:RegisterTargets", in); isRefusal(err) {
				m.env.Log.Warn("Auto Scaling group failed to register an instance", "target_group", group, "instance_id", id, "err", err)
			} else if err != nil {
				return err
			}
		}
	}
	return nil
}

// isRefusal reports whether an action rejected a request, as opposed to failing.
func isRefusal(err error) bool {
	e, ok := errors.AsType[*apierr.Error](err)
	return ok && e.Status < http.StatusInternalServerError
}
