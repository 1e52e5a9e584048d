package ec2

import (
	"context"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Fleets and Spot requests launch with the permissions that their author has at that moment, because a launch template
// or a parameter can change after the request. They end their own instances without a further check.

const spotPrincipal = "spot.amazonaws.com"

func fleetARN(f *model.Fleet) string {
	if isSpotFleet(f.ID) {
		return f.ARNOf("ec2", resource.SpotFleets.Name+"/"+f.ID)
	}
	return f.ARNOf("ec2", resource.Fleets.Name+"/"+f.ID)
}

// delegateFleet makes the caller the author of a fleet.
func (a *API) delegateFleet(c *action.Call, f *model.Fleet) (err error) {
	service := "ec2fleet.amazonaws.com"
	if isSpotFleet(f.ID) {
		service = "spotfleet.amazonaws.com"
	}
	f.ActsFor, err = a.env.Delegate(c, service, "", fleetARN(f))
	return err
}

// checkFleetLaunch returns an error unless the caller may run a fleet's launch, with the tags that the fleet adds.
func (a *API) checkFleetLaunch(c *action.Call, l *launch, tags []*gen.TagSpecification) error {
	return a.env.Access.Authorize(c, wire.Access{Action: "ec2:RunInstances", Resources: func() []wire.Resource {
		r := &accessOf{Call: c, api: a, name: "RunInstances", tags: tags}
		r.launch(l)
		return a.env.Registry.WithResourceTags(c, r.out)
	}})
}

// checkSpotLaunch returns an error unless the caller may run a Spot request's launch by one of the two actions that
// create such requests.
func (a *API) checkSpotLaunch(c *action.Call, in gen.RunInstancesRequest) error {
	if _, err := a.resolve(c, &in); err != nil {
		in.LaunchTemplate = nil // it may have been deleted, and the request has its values
	}
	err := a.env.Check(c, "ec2:RunInstances", &in)
	if err == nil {
		return nil
	}
	if a.env.Access.Authorize(c, a.launchAccess(c, "ec2:RequestSpotInstances", &in)) == nil {
		// The organization's limits on launches apply in any case.
		return a.env.Access.CheckControl(c, a.launchAccess(c, "ec2:RunInstances", &in))
	}
	return err
}

// launchAccess returns a permission on the resources of a launch.
func (a *API) launchAccess(c *action.Call, permission string, in *gen.RunInstancesRequest) wire.Access {
	return wire.Access{Action: permission, Resources: func() []wire.Resource {
		return a.env.Registry.WithResourceTags(c, a.resources(c, "RunInstances", in))
	}}
}

// fleetFindings lists the active fleets that launch as the account's root, and those that may no longer launch.
func (a *API) fleetFindings(ctx context.Context, tx *store.Tx) (out []kit.Finding) {
	for _, table := range []*store.Table[*model.Fleet]{store.Fleets, store.SpotFleets} {
		for f := range table.List(tx) {
			if !f.Deleted.IsZero() || *requestOf(f).Type != "maintain" {
				continue
			}
			problem := ""
			switch _, err := a.env.ActFor(ctx, tx, f.Owned, f.ActsFor, fleetARN(f)); {
			case err != nil:
				problem = apierr.From(err).Message
			case f.Failure.Code == "UnauthorizedOperation":
				problem = "The fleet's last launch was denied: " + f.Failure.Message
			case f.ActsFor.Service == "":
				problem = "The fleet launches instances as the account's root user, because its creator is unknown. Set its launch templates again."
			default:
				continue
			}
			out = append(out, kit.Finding{Resource: fleetARN(f), Problem: problem})
		}
	}
	return out
}
