package dispatch

import (
	"fmt"
	"net/netip"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// endpointNames returns the DNS names of a VPC endpoint that resolve to its interface n. A VPC endpoint gives a service
// private addresses inside a VPC.
func (a *assigner) endpointNames(node *model.NetworkNode, n *model.Interface) []*agentpb.Name {
	e := store.VPCEndpoints.Get(a.r, node.Endpoint)
	if e == nil {
		return nil
	}
	ip := n.PrivateIP.String()
	out := []*agentpb.Name{{Ip: ip, PublicName: e.DNSName("")}, {Ip: ip, PublicName: e.DNSName(n.Zone)}}
	if e.PrivateDNS { // a name in Resource resolves only in this VPC, whereas peered VPCs could resolve a PublicName too
		out = append(out, &agentpb.Name{Ip: ip, Resource: model.EndpointServiceNamed(e.Service).PrivateDNSName(e.Region)})
	}
	return out
}

// endpointClient returns the address of a client that connected to the API through a VPC endpoint, in the form
// IP%VPC+ENDPOINT:PORT. The client can be on any host, so the server can check only that the endpoint's node (its proxy
// in one zone) runs on the host that reports the connection.
func endpointClient(r store.Reader, in *agentpb.Visitor, from netip.AddrPort) (guestAddress, error) {
	n := store.EndpointNodes.Get(r, in.GetEndpointNode())
	if n == nil || n.Host != in.GetHostId() || !nodeShouldRun(n) || n.ServiceBalancer != "" || !from.Addr().Is4() {
		return "", status.Error(codes.PermissionDenied, "that node of a VPC endpoint is not running on this host")
	}
	return guestAddress(fmt.Sprintf("%s%%%s+%s:%d", from.Addr(), n.VPC, n.Endpoint, from.Port())), nil
}
