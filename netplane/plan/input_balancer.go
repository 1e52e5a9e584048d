package plan

import "net/netip"

// Forwarder is a node (one of the interfaces) of a network load balancer that leaves the client's address as the source
// of the packets that it forwards (ADR 206). It can be on any host.
type Forwarder struct {
	ID        string // eni-...
	SubnetID  string
	PrivateIP netip.Addr
	Groups    []string // security groups; an ingress rule that names one of them admits the forwarded traffic
}

// ServiceLink is a PrivateLink connection (ADR 207). It joins an endpoint, which is an interface in the client's VPC,
// to a node of the load balancer that provides the service. Both are on this host, usually in different VPCs.
type ServiceLink struct {
	Endpoint string // the endpoint's interface ID, in the VPC that lists the link
	Node     string // the load balancer node's interface ID
	// Address is the load balancer's address on the link. It is link-local, and unique among the links of Node.
	Address netip.Addr
	// Filtered means that the ingress rules of Node's security groups apply to the endpoint's clients.
	Filtered bool
}
