package store

import "github.com/micacloud/mica/controlplane/state/model"

var (
	// VPCEndpoints are interface and gateway endpoints.
	VPCEndpoints = Define("vpc_endpoints", func(r *model.VPCEndpoint) string { return r.ID },
		by("account", func(r *model.VPCEndpoint) string { return r.Account }),
		by("service", func(r *model.VPCEndpoint) string { return r.Service }),
		by("vpc", func(r *model.VPCEndpoint) string { return r.VPC })).Since(9)
	// VPCEndpointServices are the services of PrivateLink, by the ARN of each "balancer".
	VPCEndpointServices = Define("vpc_endpoint_services", func(r *model.VPCEndpointService) string { return r.ID },
		by("account", func(r *model.VPCEndpointService) string { return r.Account }),
		Index[*model.VPCEndpointService]{Name: "balancer", Unique: true, Keys: func(r *model.VPCEndpointService) []string { return r.Balancers }},
	).Since(11)
	// EndpointNodes accept the connections of interface endpoints, one in each of their subnets.
	EndpointNodes = Define("endpoint_nodes", func(r *model.NATGateway) string { return r.ID },
		by("endpoint", func(r *model.NATGateway) string { return r.Endpoint }),
		by("interface", func(r *model.NATGateway) string { return r.Interface }),
		by("host", func(r *model.NATGateway) string { return r.Host })).Since(9)
)
