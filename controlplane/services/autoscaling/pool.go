package autoscaling

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerPools(r *registry) {
	wire.Handle(r, writes("PutWarmPool", groupResource), a.putPool)
	wire.Handle(r, writes("DeleteWarmPool", groupResource), deletePool)
	wire.Handle(r, reads("DescribeWarmPool", groupResource), describePool)
}

func (a *API) putPool(c *action.Call, in *autoscaling.PutWarmPoolType) (*autoscaling.PutWarmPoolAnswer, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		p := cmp.Or(g.Pool, model.WarmPool{State: "Stopped", Prepared: -1})
		ptr.Assign(&p.State, in.PoolState)
		ptr.Assign(&p.Min, in.MinSize)
		ptr.Assign(&p.Prepared, in.MaxGroupPreparedCapacity)
		ptr.Assign(&p.Reuse, ptr.Val(in.InstanceReusePolicy).ReuseOnScaleIn)
		g.Pool = p
		switch {
		case p.Deleting:
			return invalid("The warm pool is being deleted.")
		case g.Mixed.Request+g.Launching().Mixed.Request != "":
			return invalid("A group cannot have both a warm pool and a mixed instances policy.")
		case p.Min < 0 || p.Prepared < -1 || max(p.Min, p.Prepared) > maxInstances:
			return invalid("Warm pool sizes must be between 0 and %d.", maxInstances)
		}
		// A pool changes only how many instances there are, so the group keeps its delegation.
		err := a.eachLaunch(c, g, func(in *gen.RunInstancesRequest) error { return a.validateLaunch(c, g, *in) })
		return cmp.Or(allOf([]string{"Stopped", "Running", "Hibernated"}, p.State), err)
	})
}

func pooled(r store.Reader, g *model.ScalingGroup) (out []*autoscaling.Instance) {
	for m := range store.ScalingInstancesByGroup.All(r, g.ID) {
		if m.State.Warmed() {
			out = append(out, toInstance(m))
		}
	}
	return out
}

func deletePool(c *action.Call, in *autoscaling.DeleteWarmPoolType) (*autoscaling.DeleteWarmPoolAnswer, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		switch {
		case g.Pool.State == "":
			return invalid("No warm pool found for Auto Scaling group %s.", g.Name)
		case pooled(c, g) == nil:
			g.Pool = model.WarmPool{}
		case !ptr.Val(in.ForceDelete):
			return apierr.New("ResourceInUse", "The warm pool still has instances. Set its sizes to 0, or use ForceDelete.")
		default:
			g.Pool.Deleting = true
		}
		return nil
	})
}

func describePool(c *action.Call, in *autoscaling.DescribeWarmPoolType) (*autoscaling.DescribeWarmPoolAnswer, error) {
	g, err := groupNamed(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	rows, next, err := pageOf(c, "DescribeWarmPool", pooled(c, g), func(i *autoscaling.Instance) string { return *i.InstanceId }, in.MaxRecords, in.NextToken)
	return &autoscaling.DescribeWarmPoolAnswer{WarmPoolConfiguration: toPool(g.Pool), Instances: rows, NextToken: next}, err
}

func toPool(p model.WarmPool) *autoscaling.WarmPoolConfiguration {
	if p.State == "" {
		return nil
	}
	out := &autoscaling.WarmPoolConfiguration{PoolState: &p.State, MinSize: &p.Min, MaxGroupPreparedCapacity: ifSet(p.Prepared)}
	if p.Reuse {
		out.InstanceReusePolicy = &autoscaling.InstanceReusePolicy{ReuseOnScaleIn: &p.Reuse}
	}
	if p.Deleting {
		out.Status = new("PendingDelete")
	}
	return out
}
