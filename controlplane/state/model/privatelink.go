package model

import (
	"strings"
	"time"
)

// VPCEndpointService offers network load balancers to the interface endpoints of other VPCs and accounts (ADR 207).
type VPCEndpointService struct {
	ID string // vpce-svc-...
	Owned
	Balancers          []string // ARNs; a load balancer is in at most one service
	AcceptanceRequired bool
	Permissions        []ServicePermission // who may create endpoints, besides the owner
	Created            time.Time
	Tags               Tags
}

// ServicePermission allows a principal to create endpoints for a VPCEndpointService.
type ServicePermission struct {
	ID        string // vpce-svc-perm-...
	Principal string // "*", or the ARN of an account's root, a user or a role
}

// The values of VPCEndpoint.Acceptance.
const (
	AcceptancePending  = "pending"
	AcceptanceAccepted = "accepted"
	AcceptanceRejected = "rejected"
)

// IsPrivateLink reports whether the endpoint's Service is the ID of a VPCEndpointService, and not one of Mica's own services.
func (e *VPCEndpoint) IsPrivateLink() bool { return isServiceID(e.Service) }

func isServiceID(name string) bool { return strings.HasPrefix(name, "vpce-svc-") }

// ServiceName returns the name that consumers give to CreateVpcEndpoint.
func (s *VPCEndpointService) ServiceName() string {
	return EndpointServiceNamed(s.ID).ServiceName(s.Region)
}

// BaseDNSName returns the domain of the names of the service's endpoints.
func (s *VPCEndpointService) BaseDNSName() string {
	return EndpointServiceNamed(s.ID).BaseDNSName(s.Region)
}

// AttributePrivateLinkRules stores a setting of SetSecurityGroups in a load balancer's Attributes. With the value "off", the
// inbound rules of its security groups do not apply to traffic from endpoints.
const AttributePrivateLinkRules = "private_link.enforce_inbound_rules"
