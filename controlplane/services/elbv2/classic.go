package elbv2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/elb"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// Classic returns the service of Classic Load Balancers, which has only empty lists. Install it after this package's own
// service, which then gets the requests that name no API version.
func Classic(*kit.Env) kit.Service {
	return kit.Service{API: elb.Service, Register: func(r *kit.Registry) {
		r.ResourcesOf(elb.Service.Name, func(*action.Call, string, wire.Input) []wire.Resource { return nil })
	}}
}
