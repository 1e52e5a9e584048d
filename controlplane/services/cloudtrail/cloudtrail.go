// Package cloudtrail has the actions of CloudTrail: who asked what of the API, and trails that
// have it written into a bucket.
package cloudtrail

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

// API answers the actions.
type API struct{ env *kit.Env }

// New returns the service.
func New(env *kit.Env) kit.Service {
	return kit.Service{API: cloudtrail.Service, Register: (&API{env}).register}
}

func (a *API) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial string) wire.Spec {
		return wire.Spec{Service: "cloudtrail", Name: name, Mutates: mutates, Resource: "trail", Partial: partial}
	}
	const plain = "no SNS, KMS, digests nor organizations"
	wire.Handle(r, wire.Spec{Service: "cloudtrail", Name: "LookupEvents", Resource: "event"}, a.lookupEvents)
	wire.Handle(r, spec("CreateTrail", true, plain), a.createTrail)
	wire.Handle(r, spec("UpdateTrail", true, plain), a.updateTrail)
	wire.Handle(r, spec("DeleteTrail", true, ""), a.deleteTrail)
	wire.Handle(r, spec("GetTrail", false, ""), a.getTrail)
	wire.Handle(r, spec("DescribeTrails", false, ""), a.describeTrails)
	wire.Handle(r, spec("ListTrails", false, ""), a.listTrails)
	wire.Handle(r, spec("StartLogging", true, ""), a.startLogging)
	wire.Handle(r, spec("StopLogging", true, ""), a.stopLogging)
	wire.Handle(r, spec("GetTrailStatus", false, ""), a.getTrailStatus)
	wire.Handle(r, spec("PutEventSelectors", true, "management events, no advanced selectors"), a.putEventSelectors)
	wire.Handle(r, spec("GetEventSelectors", false, ""), a.getEventSelectors)
	wire.Handle(r, spec("AddTags", true, ""), a.addTags)
	wire.Handle(r, spec("RemoveTags", true, ""), a.removeTags)
	wire.Handle(r, spec("ListTags", false, ""), a.listTags)
	registerResources(r)
}

func arn(account, region, name string) string {
	return "arn:aws:cloudtrail:" + region + ":" + account + ":trail/" + name
}

// registerResources says for policies which trail a request names.
func registerResources(r *wire.Registry[*action.Call]) {
	of := func(c *action.Call, said *string) []wire.Resource {
		name := ptr.Val(said)
		if !strings.HasPrefix(name, "arn:") {
			name = arn(c.Account, c.Region, name)
		}
		return []wire.Resource{{ARN: name, Keys: map[string][]string{}}}
	}
	wire.Resources(r, "cloudtrail:CreateTrail", func(c *action.Call, in *cloudtrail.CreateTrailRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:UpdateTrail", func(c *action.Call, in *cloudtrail.UpdateTrailRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:DeleteTrail", func(c *action.Call, in *cloudtrail.DeleteTrailRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:GetTrail", func(c *action.Call, in *cloudtrail.GetTrailRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:StartLogging", func(c *action.Call, in *cloudtrail.StartLoggingRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:StopLogging", func(c *action.Call, in *cloudtrail.StopLoggingRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:GetTrailStatus", func(c *action.Call, in *cloudtrail.GetTrailStatusRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "cloudtrail:PutEventSelectors", func(c *action.Call, in *cloudtrail.PutEventSelectorsRequest) []wire.Resource {
		return of(c, in.TrailName)
	})
	wire.Resources(r, "cloudtrail:GetEventSelectors", func(c *action.Call, in *cloudtrail.GetEventSelectorsRequest) []wire.Resource {
		return of(c, in.TrailName)
	})
	wire.Resources(r, "cloudtrail:AddTags", func(c *action.Call, in *cloudtrail.AddTagsRequest) []wire.Resource { return of(c, in.ResourceId) })
	wire.Resources(r, "cloudtrail:RemoveTags", func(c *action.Call, in *cloudtrail.RemoveTagsRequest) []wire.Resource { return of(c, in.ResourceId) })
}

func unsupported(what string) error {
	return apierr.New("UnsupportedOperationException", "%s are not supported here: leave that out.", what)
}
