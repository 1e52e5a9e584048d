// Package cloudtrail implements CloudTrail: the history of API calls, and trails that deliver it to a bucket.
package cloudtrail

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// API answers the actions.
type API struct{ env *kit.Env }

// New returns the service.
func New(env *kit.Env) kit.Service {
	return kit.Service{
		API: cloudtrail.Service, Register: (&API{env}).register, Taggable: taggable, TagIndex: tagIndex,
		ResourceMembers: map[string]string{"TrailName": "AWS::CloudTrail::Trail"},
		LinkedRole:      "CloudTrail",
		Reading: kit.Reading{
			ReadOnly: []string{"Describe*", "Get*", "List*", "LookupEvents"},
			Audit:    []string{"Describe*", "Get*", "List*", "LookupEvents"},
		},
	}
}

func (a *API) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial string) wire.Spec {
		return wire.Spec{Service: "cloudtrail", Name: name, Mutates: mutates, Resource: "trail", Partial: partial}
	}
	const plain = "no SNS, KMS, log file digests or organization trails"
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
	wire.Handle(r, spec("PutEventSelectors", true, "management events only; no advanced selectors"), a.putEventSelectors)
	wire.Handle(r, spec("GetEventSelectors", false, ""), a.getEventSelectors)
	wire.Handle(r, spec("RemoveTags", true, ""), a.removeTags)
	wire.Handle(r, spec("ListTags", false, ""), a.listTags)
	r.ResourcesOf("cloudtrail", resources)
}

func unsupported(what string) error {
	return apierr.New("UnsupportedOperationException", "%s are not supported. Remove the parameter from the request.", what)
}
