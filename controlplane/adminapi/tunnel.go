package adminapi

import (
	"fmt"
	"net/http"
	"net/netip"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// tunnel connects the caller to an address in a VPC, through an Instance Connect Endpoint in that VPC. An instance's ID
// or name selects an endpoint in its VPC.
func (a *API) tunnel(w http.ResponseWriter, r *http.Request) {
	v, err := a.read(r)
	if err != nil {
		refuse(w, err)
		return
	}
	e, to, err := tunnelTo(v, r.PathValue("id"), r.FormValue("to"))
	if err != nil {
		refuse(w, err)
		return
	}
	guest, err := a.Hosts.OpenTunnel(r.Context(), e.Host, e.Interface, to)
	if err != nil {
		refuse(w, apierr.New("ConnectionFailed", "%s cannot connect to %s: %v. Check that the security groups of both allow the connection, and "+
			"that a service is listening on the port", e.ID, to, err))
		return
	}
	upgrade(w, "tunnel", guest)
}

// sessionChannel joins the caller's connection to the data channel of a Session Manager session.
func (a *API) sessionChannel(w http.ResponseWriter, r *http.Request) {
	channel, err := a.Services.OpenSession(r.Context(), a.DB, r.PathValue("id"))
	if err != nil {
		refuse(w, err)
		return
	}
	upgrade(w, "tunnel", channel)
}

// tunnelTo returns a tunnel's endpoint and destination.
func tunnelTo(v store.View, from, to string) (*model.NetworkNode, netip.AddrPort, error) {
	var none netip.AddrPort
	if !ids.Valid(ids.ConnectEndpoint, from) {
		i, err := find(v, from)
		if err != nil {
			return nil, none, err
		}
		if store.Subnets.Get(v, i.SubnetID).IPv6Only() {
			return nil, none, apierr.New("Unsupported", "%s is in an IPv6-only subnet, and instance connect endpoints carry only IPv4; "+
				"connect to its IPv6 address", i.ID)
		}
		for e := range store.ConnectEndpointsByVPC.All(v, i.VPCID) {
			if e.State == model.NATAvailable {
				for n := range store.InterfacesByInstance.All(v, i.ID) {
					if n.DeviceIndex == 0 {
						at, err := netip.ParseAddrPort(fmt.Sprintf("%s:%s", n.PrivateIP, to))
						if err != nil {
							return nil, none, apierr.New("InvalidParameterValue", "invalid port %q", to)
						}
						return e, at, nil
					}
				}
			}
		}
		return nil, none, apierr.New("InvalidInstanceConnectEndpointId.NotFound", "%s has no available instance connect endpoint; "+
			"create one with `aws ec2 create-instance-connect-endpoint --subnet-id ...`", i.VPCID)
	}
	at, err := netip.ParseAddrPort(to)
	if err != nil {
		return nil, none, apierr.New("InvalidParameterValue", "invalid destination %q: expected ADDRESS:PORT", to)
	}
	e := store.ConnectEndpoints.Get(v, from)
	if e == nil || e.State != model.NATAvailable || lifecycle.NodeOf(v, e.Interface) == nil {
		return nil, none, apierr.New("InvalidInstanceConnectEndpointId.NotFound", "instance connect endpoint %s does not exist or is not available", from)
	}
	for n := range store.InterfacesByVPC.All(v, e.VPC) {
		for _, ip := range n.PrivateIPs() {
			if ip == at.Addr() && n.ID != e.Interface {
				return e, at, nil
			}
		}
	}
	return nil, none, apierr.New("InvalidParameterValue", "no network interface in %s has the address %s", e.VPC, at.Addr())
}
