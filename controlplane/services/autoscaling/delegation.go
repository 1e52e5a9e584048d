package autoscaling

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A group launches instances with the permissions of the user or role that last chose what it launches. Each launch is
// authorized again, because a template's $Latest or $Default version and the user's policies can change at any time.

// principal is the service's name in policies.
const principal = "autoscaling.amazonaws.com"

const updateAdvice = "Update the group's launch template or launch configuration as a user who has permission to launch it."

// nextLaunch returns a group with the settings and the delegation of its next launch, which may be those of a refresh.
func nextLaunch(g *model.ScalingGroup) *model.ScalingGroup {
	next := g.Launching()
	if refreshOverrides(g) {
		next.ActsFor = g.RefreshActsFor
	}
	return next
}

// refreshOverrides reports whether a group launches the desired configuration of a refresh instead of its own.
func refreshOverrides(g *model.ScalingGroup) bool {
	r := g.Refreshing()
	return r != nil && r.Status == model.RefreshInProgress && r.Launch != (model.LaunchSource{})
}

// delegate makes a group launch with the caller's permissions. It fails if such a launch would be refused.
func (a *API) delegate(c *action.Call, g *model.ScalingGroup) (err error) {
	if g.ActsFor, err = a.Delegate(c, principal, "", groupARN(g)); err != nil {
		return err
	}
	if err := a.checkLaunches(c, c.Tx, g); err != nil {
		return err
	}
	// The change may have removed the cause of failed launches, so the group does not wait out its backoff.
	g.Setbacks = without(g.Setbacks, func(s model.Setback) bool { return !s.Died })
	if !refreshOverrides(g) {
		return nil
	}
	g.RefreshActsFor = g.ActsFor // the refresh launches into the group's subnets too
	return a.checkLaunches(c, c.Tx, nextLaunch(g))
}

// checkLaunches returns an error if a launch of a group is invalid, or is not allowed for the group's delegation.
func (a *API) checkLaunches(ctx context.Context, tx *store.Tx, g *model.ScalingGroup) error {
	c, err := a.ActFor(ctx, tx, g.Owned, g.ActsFor, groupARN(g))
	if err != nil {
		return err
	}
	return a.eachLaunch(c, g, func(in *gen.RunInstancesRequest) error {
		if err := a.validateLaunch(c, g, *in); err != nil {
			return err
		}
		mixed := g.Mixed.Request != ""
		if !mixed || g.Mixed.Base > 0 || g.Mixed.Percent > 0 {
			if err := a.Check(c, "ec2:RunInstances", in); err != nil {
				return err
			}
		}
		if !mixed || g.Mixed.Percent == 100 {
			return nil
		}
		in.InstanceMarketOptions = spotAt(g.Mixed.MaxPrice)
		return a.Check(c, "ec2:RunInstances", in)
	})
}

// eachLaunch visits the requests that a group may send to EC2: each launch option in each zone, and each subnet.
func (a *API) eachLaunch(c *action.Call, g *model.ScalingGroup, visit func(*gen.RunInstancesRequest) error) error {
	options, err := launchOptions(a.Env, c, g)
	if err != nil {
		return err
	}
	for _, zone := range g.Zones {
		subnets := subnetsIn(c, g, zone)
		for n := range max(len(options), len(subnets)) {
			in, _, err := launchRequest(c, g, options[n%len(options)], zone, subnets[n%len(subnets)])
			if err != nil {
				return err
			}
			if err := visit(in); err != nil {
				return err
			}
		}
	}
	return nil
}

// validateLaunch looks up everything that a launch names, so that the caller who makes a mistake gets the error.
func (a *API) validateLaunch(c *action.Call, g *model.ScalingGroup, in gen.RunInstancesRequest) error {
	if g.Pool.State != "" && in.InstanceMarketOptions != nil {
		return invalid("A group with a warm pool cannot launch Spot Instances, because they cannot be stopped.")
	}
	run, err := a.Registry.Find(wire.EC2, "RunInstances")
	if err != nil {
		return err
	}
	in.TagSpecifications = withTags(in.TagSpecifications, propagatedTags(g))
	return launchError(g, run.Try(c, &in))
}

// launchError turns EC2's refusal of a group's launch into Auto Scaling's error. It returns other errors unchanged.
func launchError(g *model.ScalingGroup, err error) error {
	e, refused := errors.AsType[*apierr.Error](err)
	if !refused || e.Status == http.StatusForbidden {
		return err
	}

	out := apierr.From(invalid("%s", e.Message))
	out.Denied = e.Denied
	if g.Launch.Template != "" {
		out.Message = "You must use a valid fully-formed launch template. " + e.Message
	}
	return out
}

// explainFailure returns why a launch failed, and what to do if it failed for lack of a permission.
func explainFailure(err error) string {
	e, ok := errors.AsType[*apierr.Error](err)
	if !ok {
		return err.Error()
	}
	if e.Status != http.StatusForbidden && !e.Denied {
		return e.Message
	}
	why, _, _ := strings.Cut(e.Message, " Encoded authorization failure message:")
	return strings.TrimSuffix(why, ".") + ". " + updateAdvice
}

// findings lists the groups that launch as the account's root without a delegation, and the groups that cannot launch.
func (a *API) findings(ctx context.Context, tx *store.Tx) (out []kit.Finding) {
	for g := range store.ScalingGroups.List(tx) {
		if g.Deleting {
			continue
		}
		problem := ""
		if next := nextLaunch(g); next.ActsFor.Service == "" {
			problem = "The group was created by an older release and launches instances as the account's root. " + updateAdvice
		} else if err := a.checkLaunches(ctx, tx, next); err != nil {
			problem = "The group cannot launch instances: " + explainFailure(err)
		}
		if problem != "" {
			out = append(out, kit.Finding{Resource: groupARN(g), Problem: problem})
		}
	}
	return out
}

// alarmAllowed returns an error unless the user or role that an alarm acts for may execute a scaling policy.
func (a *API) alarmAllowed(ctx context.Context, tx *store.Tx, alarm *model.Alarm, policy string) error {
	c, err := a.ActFor(ctx, tx, alarm.Owned, alarm.ActsFor, alarm.ARN())
	if err != nil {
		return err
	}
	return a.Check(c, "autoscaling:ExecutePolicy", &autoscaling.ExecutePolicyType{PolicyName: &policy})
}
