package model

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"
)

// VPCEndpoint connects a VPC to one service, and limits the requests with a policy (ADR 182). An interface endpoint has a
// row of the table EndpointNodes for each subnet. A gateway endpoint is the target of a route in each of its route tables.
type VPCEndpoint struct {
	ID string // vpce-...
	Owned
	VPC        string
	Service    string // the Name of an EndpointService, or the ID of a VPCEndpointService
	Gateway    bool   // false is an interface endpoint
	Policy     string // JSON; empty allows everything
	PrivateDNS bool
	RecordType string   // DnsRecordIpType; both accepted values mean A records
	Groups     []string // the security groups of its interfaces
	Deleting   bool     // the row is removed with its last node
	Created    time.Time
	Tags       Tags
	Acceptance string `since:"11"` // by the owner of a VPCEndpointService, such as AcceptancePending
}

// KindVPCEndpoint is the Kind of the network interfaces of an interface endpoint.
const KindVPCEndpoint = "vpc_endpoint"

// ServiceName returns the full name of the endpoint's service.
func (e *VPCEndpoint) ServiceName() string {
	return EndpointServiceNamed(e.Service).ServiceName(e.Region)
}

// DNSName returns an interface endpoint's name for one zone, or for all zones if zone is empty.
func (e *VPCEndpoint) DNSName(zone string) string {
	label := e.ID
	if zone != "" {
		label += "-" + zone
	}
	return label + "." + EndpointServiceNamed(e.Service).BaseDNSName(e.Region)
}

// EndpointService is a service for which a VPC endpoint can be created.
type EndpointService struct {
	Name string // the last part of the service name, such as "ssm"
	// Signs is the signing name of the requests that its endpoints accept.
	Signs              string
	Interface, Gateway bool // the types of its endpoints
	Global             bool // its service name and its private DNS name have no region
}

// EndpointServices are the services whose endpoints differ from the default, which is an interface endpoint with the
// service's signing name. Other services set kit.Service.Endpoint, and kit.Env.EndpointServices lists both kinds.
// Mica does not have DynamoDB, but most VPC modules create its gateway endpoint.
var EndpointServices = []EndpointService{
	ownService("acm"),
	ownService("autoscaling"),
	ownService("cloudtrail"),
	ownService("dlm"),
	{Name: "dynamodb", Signs: "dynamodb", Gateway: true},
	ownService("ebs"),
	ownService("ec2"),
	{Name: "ec2-instance-connect", Signs: "ec2-instance-connect", Interface: true}, // the prefix list of this name has another purpose
	{Name: "ec2messages", Signs: "ssm", Interface: true},
	ownService("elasticloadbalancing"),
	ownService("events"),
	{Name: "iam", Signs: "iam", Interface: true, Gateway: true, Global: true},
	ownService("kms"),
	ownService("logs"),
	ownService("monitoring"),
	ownService("rbin"),
	ownService("elasticfilesystem"),
	ownService("s3"),
	ownService("servicequotas"),
	ownService("sns"),
	ownService("sqs"),
	ownService("ssm"),
	{Name: "ssmmessages", Signs: "ssm", Interface: true},
	ownService("sts"),
}

func ownService(name string) EndpointService {
	return EndpointService{Name: name, Signs: name, Interface: true, Gateway: true}
}

// EndpointServiceNamed describes the service of an existing endpoint. The ID of a VPCEndpointService is a Name too.
// Such a service signs nothing, so its endpoints admit no API request.
func EndpointServiceNamed(name string) EndpointService {
	if isServiceID(name) {
		return EndpointService{Name: name, Interface: true}
	}
	if i := slices.IndexFunc(EndpointServices, func(s EndpointService) bool { return s.Name == name }); i >= 0 {
		return EndpointServices[i]
	}
	return EndpointService{Name: name, Signs: name, Interface: true}
}

// ServiceName returns the name in the API, such as com.amazonaws.eu-west-1.ssm.
func (s EndpointService) ServiceName(region string) string {
	if isServiceID(s.Name) {
		return "com.amazonaws.vpce." + region + "." + s.Name
	}
	if s.Global {
		return "com.amazonaws." + s.Name
	}
	return "com.amazonaws." + region + "." + s.Name
}

// PrivateDNSName returns the name that AWS clients use by default.
func (s EndpointService) PrivateDNSName(region string) string {
	if s.Global {
		return s.Name + ".amazonaws.com"
	}
	return s.Name + "." + region + ".amazonaws.com"
}

// BaseDNSName returns the domain of the names of the service's interface endpoints.
func (s EndpointService) BaseDNSName(region string) string {
	return s.Name + "." + region + ".vpce.amazonaws.com"
}

// AWSPrefixListID returns the ID of a prefix list that AWS owns. Rules and routes store it, so it must never change.
// It has 8 digits, as at AWS, and therefore differs from the IDs of all other lists.
func AWSPrefixListID(region, name string) string {
	sum := sha256.Sum256([]byte(region + " " + name))
	return "pl-" + hex.EncodeToString(sum[:4])
}
