package clientvpn

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// expiryNotice is how long before its expiry a certificate or a revocation list is a problem.
const expiryNotice = 30 * 24 * time.Hour

// ServerProblem says why an endpoint's server does not run, or returns "". The argument is a result of lifecycle.VPNServer.
func ServerProblem(server *model.NetworkNode) string {
	switch {
	case server == nil:
		return "The endpoint has no target network. Associate a subnet with it."
	case server.Host == "":
		return "No host in the region can run the VPN server. Install openvpn on a host, and restart Mica on that host. " +
			"If a host already has openvpn, check that it is up and is not being drained."
	}
	return server.Failure.Message
}

// Problems returns sentences on what keeps an endpoint's clients out, now or soon.
func Problems(r store.Reader, e *model.ClientVPNEndpoint, now time.Time) (out []string) {
	server := lifecycle.VPNServer(r, e.ID)
	if problem := ServerProblem(server); problem != "" {
		out = append(out, problem)
	} else if server.State == model.NATPending {
		out = append(out, "The VPN server has not started yet. If this lasts, read the agent's log on its host.")
	}
	if len(e.Rules) == 0 {
		out = append(out, "The endpoint has no authorization rule, so clients reach nothing. Add a rule.")
	}
	for _, route := range e.Routes {
		if server != nil && !slices.Contains(e.RoutesThrough(server.Subnet), route.Destination) {
			out = append(out, fmt.Sprintf("The route to %s is not used, because %s stands by. Add the same route for %s.",
				route.Destination, route.Subnet, server.Subnet))
		}
	}
	if e.LogGroup != "" && !store.LogGroupsByName.Has(r, store.Key(e.Account, e.Region, e.LogGroup)) {
		out = append(out, fmt.Sprintf("Connections are not logged, because the log group %s does not exist. Create it.", e.LogGroup))
	}
	return append(out, certificateProblems(r, e, now)...)
}

func certificateProblems(r store.Reader, e *model.ClientVPNEndpoint, now time.Time) (out []string) {
	expires := func(what string, at time.Time) {
		if !at.IsZero() && at.Sub(now) < expiryNotice {
			out = append(out, fmt.Sprintf("%s is valid until %s. Clients cannot connect after that. Import a new one.", what, at.Format(time.DateOnly)))
		}
	}
	server, authority := store.Certificates.Get(r, e.ServerCertificate), store.Certificates.Get(r, e.ClientAuthority)
	if err := CheckServer(server); err != nil {
		out = append(out, fmt.Sprintf("The server certificate cannot be used: %v.", err))
	} else {
		expires("The server certificate", Chain(server)[0].NotAfter)
	}
	if err := CheckAuthority(authority); err != nil {
		out = append(out, fmt.Sprintf("The client certificate cannot be used: %v.", err))
	}
	for _, ca := range Authorities(authority) {
		expires("The certificate of the clients' CA", ca.NotAfter)
	}
	if list, err := ParseRevocations(e.Revocations); err == nil {
		expires("The revocation list", list.NextUpdate)
		if !Signs(authority, list) {
			out = append(out, "The revocation list is not signed by the clients' CA, which has been replaced. Import a new list.")
		}
	}
	return out
}
