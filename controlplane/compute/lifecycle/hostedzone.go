package lifecycle

import (
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// RequireHostedZones restricts a scheduler request to the hosts whose DNS resolver supports Route 53 hosted zones, if
// the VPC has a private hosted zone.
func RequireHostedZones(r store.Reader, vpc string, request *scheduler.Request) {
	if store.HostedZonesByVPC.Has(r, vpc) {
		request.Features = append(request.Features, model.FeatureHostedZones)
	}
}
