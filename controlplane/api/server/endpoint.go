package server

import (
	"net"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// splitRemote parses the remote address of a connection. That of a guest has the form ADDRESS%VPC:PORT, or
// ADDRESS%VPC+ENDPOINT:PORT if the guest connected to an interface endpoint. Only package dispatch creates such addresses.
func splitRemote(remote string) (address, vpc, endpoint string) {
	host, _, _ := net.SplitHostPort(remote)
	address, zone, ok := strings.Cut(host, "%vpc-")
	if ok {
		vpc, endpoint, _ = strings.Cut("vpc-"+zone, "+")
	}
	return address, vpc, endpoint
}

// ThroughEndpoint reports whether a connection with the given remote address came through an interface endpoint.
func ThroughEndpoint(remote string) bool {
	_, _, endpoint := splitRemote(remote)
	return endpoint != ""
}

// route sends requests that came through an interface endpoint directly to the API, because such an endpoint serves
// neither the web console nor the operator's paths.
func (s *Server) route(w http.ResponseWriter, r *http.Request) {
	if ThroughEndpoint(r.RemoteAddr) {
		s.serveService(w, r)
		return
	}
	s.handler.ServeHTTP(w, r)
}

// resolveEndpoint refuses a request for another service than that of its interface endpoint. For a guest's other
// requests, it sets the gateway endpoint that applies, if any. The Authorizer enforces the endpoint's policy.
func resolveEndpoint(r store.Reader, who *action.Identity) error {
	if who.VPC == "" {
		return nil
	}
	if who.Endpoint == "" {
		who.Endpoint = gatewayEndpoint(r, who)
		return nil
	}
	e := store.VPCEndpoints.Get(r, who.Endpoint)
	if e == nil {
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The VPC endpoint %s has been deleted.", who.Endpoint)
	}
	service := model.EndpointServiceNamed(e.Service)
	if who.IsNobody() { // an unsigned request names no region
		who.Region = e.Region
	}
	if service.Signs != who.Service || (!service.Global && who.Region != e.Region) {
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The VPC endpoint %s serves only %s, but the request is for %s in %s.",
			e.ID, e.ServiceName(), apierr.Clip(who.Service), apierr.Clip(who.Region))
	}
	return nil
}

// gatewayEndpoint returns the endpoint for the request's service in the route table of the guest's subnet, or "".
// It ignores the request's region, so that a client cannot avoid the policy by signing for another region.
func gatewayEndpoint(r store.Reader, who *action.Identity) string {
	for e := range store.VPCEndpointsByVPC.All(r, who.VPC) {
		if !e.Gateway || model.EndpointServiceNamed(e.Service).Signs != who.Service {
			continue
		}
		if slices.ContainsFunc(routesOf(r, who.VPC, who.From), func(x model.Route) bool { return x.Target == e.ID }) {
			return e.ID
		}
	}
	return ""
}

// routesOf returns the routes of the subnet that has an interface with the given address.
func routesOf(r store.Reader, vpc, address string) (routes []model.Route) {
	var subnet string
	for s := range store.SubnetsByVPC.All(r, vpc) {
		if store.InterfacesByAddress.Has(r, store.Key(s.ID, address)) {
			subnet = s.ID
		}
	}
	for t := range store.RouteTablesByVPC.All(r, vpc) {
		if _, associated := t.Subnets[subnet]; associated {
			return t.Routes
		}
		if t.Main {
			routes = t.Routes
		}
	}
	return routes
}
