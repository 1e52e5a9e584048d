package lifecycle

import (
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// RequireZones restricts a request to the hosts that answer from hosted zones, if the VPC has a private zone.
func RequireZones(r store.Reader, vpc string, request *scheduler.Request) {
	if store.HostedZonesByVPC.Has(r, vpc) {
		request.Features = append(request.Features, model.FeatureHostedZones)
	}
}
