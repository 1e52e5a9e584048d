package store

import "github.com/micacloud/mica/controlplane/state/model"

var (
	// ClientVPNEndpoints have a unique index "public" by their address, and are by each "certificate" and "group" that they use.
	ClientVPNEndpoints = Define("client_vpn_endpoints", func(r *model.ClientVPNEndpoint) string { return r.ID },
		by("account", func(r *model.ClientVPNEndpoint) string { return r.Account }),
		by("vpc", func(r *model.ClientVPNEndpoint) string { return r.VPC }),
		unique("public", func(r *model.ClientVPNEndpoint) string { return r.Address.String() }),
		Index[*model.ClientVPNEndpoint]{Name: "group", Keys: func(r *model.ClientVPNEndpoint) []string { return r.Groups }},
		Index[*model.ClientVPNEndpoint]{Name: "certificate", Keys: func(r *model.ClientVPNEndpoint) []string {
			return []string{r.ServerCertificate, r.ClientAuthority}
		}}).Since(11)
	// ClientVPNNodes are the target networks of Client VPN endpoints, by association ID.
	ClientVPNNodes = Define("client_vpn_nodes", func(r *model.NATGateway) string { return r.ID },
		by("endpoint", func(r *model.NATGateway) string { return r.ClientVPN }),
		by("interface", func(r *model.NATGateway) string { return r.Interface }),
		by("host", func(r *model.NATGateway) string { return r.Host })).Since(11)
)
