package ec2

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// lan returns the ID of the physical LAN that the interface is bridged to, or "" for an ordinary VPC interface.
func (n *nic) lan() string {
	if n.subnet == nil {
		return "" // the interface will use a default subnet, which is never on a LAN
	}
	return n.subnet.LANAt(n.index)
}

// checkLAN returns an error if the interface is on a LAN and has a public address, or if the account has no access to
// that LAN.
func (n *nic) checkLAN(c *action.Call) error {
	if n.lan() == "" {
		return nil
	}
	if ptr.Val(n.public) || (n.existing != nil && len(n.existing.PublicIPs()) > 0) {
		return vpc.NoPublicAddressOnLAN()
	}
	_, err := vpc.RequireGrant(c, n.lan())
	return err
}

// requireLANs restricts a launch to the hosts that are connected to the physical LANs of its interfaces.
func (l *launch) requireLANs(request *scheduler.Request) {
	for _, n := range l.nics {
		if id := n.lan(); id != "" {
			request.LANs = append(request.LANs, id)
		}
	}
	if request.LANs != nil {
		request.Features = append(request.Features, model.FeatureLAN)
	}
}

// requireLANsToStart restricts the start of a stopped instance to the hosts that are connected to its physical LANs. It
// fails if the account's access to one of those LANs was revoked.
func requireLANsToStart(c *action.Call, i *model.Instance, request *scheduler.Request) error {
	for _, n := range lifecycle.LocalInterfaces(c, i) {
		if _, err := vpc.RequireGrant(c, n.LAN); err != nil {
			return err
		}
	}
	lifecycle.RequireLANs(c, i, request)
	return nil
}

// noLAN is the error for a request that failed because the suitable hosts lack one of its LANs.
func noLAN(r store.Reader, request scheduler.Request) error {
	return apierr.New("Unsupported", "The requested configuration is currently not supported: no suitable host in the Availability Zone (%s) "+
		"has %s. The operator can see why with `mica lan ls`.", strings.Join(request.Zones, ", "), lifecycle.DescribeLANs(r, request.LANs))
}

// outpostARN returns the ARN (AWS resource name) of the Outpost of the instance's first interface on a physical LAN, or
// "". An Outpost is AWS hardware on a customer's premises, and is how the EC2 API shows that an instance is on a LAN.
func (i *instanceRow) outpostARN() string {
	for eni := range i.interfaces() {
		if eni.LAN != "" {
			return vpc.OutpostOf(i.r, eni)
		}
	}
	return ""
}
