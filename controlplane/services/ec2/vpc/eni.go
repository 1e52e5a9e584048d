package vpc

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInterfaces(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeNetworkInterfaces"}, a.describeNetworkInterfaces)
	a.registerInterfaceChanges(r)
	a.registerInterfaceAttributes(r)
	a.registerInterfaceAddresses(r)
	a.registerInterfaceIPv6(r)
}

// InterfaceRow is a network interface as filters see it.
type InterfaceRow = resource.RowWithReader[*model.Interface]

var interfaceListing = resource.Interfaces.ListingWithReader("DescribeNetworkInterfaces", wire.PageLimits{Min: 5, Max: 1000},
	resource.Fields[InterfaceRow]{
		"addresses.association.owner-id":  eachAddress(func(x heldAddress) []string { return resource.StringValue(x.owner()) }),
		"addresses.association.public-ip": eachAddress(func(x heldAddress) []string { return resource.AddrValue(x.public) }),
		"addresses.primary":               eachAddress(func(x heldAddress) []string { return resource.BoolValue(x.primary) }),
		"addresses.private-ip-address":    eachAddress(func(x heldAddress) []string { return resource.AddrValue(x.private) }),
		"association.allocation-id":       eachAddress(func(x heldAddress) []string { return resource.StringValue(x.elastic.ID) }),
		"association.association-id":      eachAddress(func(x heldAddress) []string { return resource.StringValue(x.elastic.Association) }),
		"association.ip-owner-id":         eachAddress(func(x heldAddress) []string { return resource.StringValue(x.owner()) }),
		"association.public-dns-name":     eachAddress(func(x heldAddress) []string { return resource.StringValue(x.publicName()) }),
		"association.public-ip":           eachAddress(func(x heldAddress) []string { return resource.AddrValue(x.public) }),
		"availability-zone":               func(i InterfaceRow) []string { return resource.StringValue(i.Row.Zone) },
		"availability-zone-id":            func(i InterfaceRow) []string { return resource.StringValue(model.ZoneID(i.Row.Zone)) },
		"description":                     func(i InterfaceRow) []string { return []string{i.Row.Description} },
		"group-id":                        func(i InterfaceRow) []string { return i.Row.Groups },
		"group-name":                      InterfaceGroupNames,
		"interface-type":                  func(i InterfaceRow) []string { return resource.StringValue(interfaceType(i.Row)) },
		"mac-address":                     func(i InterfaceRow) []string { return resource.StringValue(i.Row.MAC) },
		"network-interface-id":            func(i InterfaceRow) []string { return resource.StringValue(i.Row.ID) },
		"operator.managed":                resource.ConstantValue[InterfaceRow]("false"),
		"owner-id":                        func(i InterfaceRow) []string { return resource.StringValue(i.Row.Account) },
		"private-dns-name":                func(i InterfaceRow) []string { return resource.StringValue(privateName(i.Row)) },
		"private-ip-address":              eachAddress(func(x heldAddress) []string { return resource.AddrValue(x.private) }),
		"requester-id":                    func(i InterfaceRow) []string { return resource.StringValue(i.Row.Account) },
		"requester-managed":               func(i InterfaceRow) []string { return resource.BoolValue(IsRequesterManaged(i.Row)) },
		"source-dest-check":               func(i InterfaceRow) []string { return resource.BoolValue(i.Row.SourceDestCheck) },
		"status":                          func(i InterfaceRow) []string { return resource.StringValue(interfaceStatus(i.Row)) },
		"subnet-id":                       func(i InterfaceRow) []string { return resource.StringValue(i.Row.Subnet) },
		"vpc-id":                          func(i InterfaceRow) []string { return resource.StringValue(i.Row.VPC) },

		"attachment.attach-time":           ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.TimeValue(ptr.Val(t.AttachTime)) }),
		"attachment.attachment-id":         ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.StringValue(ptr.Val(t.AttachmentId)) }),
		"attachment.delete-on-termination": ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.BoolValue(*t.DeleteOnTermination) }),
		"attachment.device-index":          ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.IntValue(*t.DeviceIndex) }),
		"attachment.instance-id":           ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.StringValue(ptr.Val(t.InstanceId)) }),
		"attachment.instance-owner-id":     ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.StringValue(*t.InstanceOwnerId) }),
		"attachment.status":                ofAttachment(func(t *gen.NetworkInterfaceAttachment) []string { return resource.StringValue(*t.Status) }),
		"attachment.nat-gateway-id":        natGatewayOf,

		"ipv6-addresses.ipv6-address": interfaceIPv6Addresses,
		"operator.principal":          resource.NoValue[InterfaceRow],
	})

// poolOwner is EC2's name for the owner of public addresses that are not Elastic IPs.
const poolOwner = "amazon"

// serviceAttachment is the prefix of attachments that services make.
const serviceAttachment = "ela-attach"

// natOwner is the owner that EC2 reports for the attachment of a NAT gateway's interface.
const natOwner = "amazon-aws"

// heldAddress is a private address of an interface with what is bound to it.
type heldAddress struct {
	private, public netip.Addr
	primary         bool
	region          string
	domain          *model.CloudDomain
	named           bool            // its VPC has enableDnsHostnames: the public address has a name
	elastic         model.ElasticIP // the zero row if the public address is not an Elastic IP
}

// heldAddresses are an interface's IPv4 addresses, the primary one first.
func heldAddresses(r store.Reader, i *model.Interface) []heldAddress {
	if i.IPv6Only() {
		return nil
	}
	v := store.VPCs.Get(r, i.VPC)
	named := v != nil && v.DNSHostnames
	out := []heldAddress{{private: i.PrivateIP, public: i.PublicIP, primary: true, region: i.Region, named: named}}
	for _, s := range i.Secondary {
		out = append(out, heldAddress{private: s.IP, public: s.Public, region: i.Region, named: named})
	}
	for k := range out {
		if !out[k].public.IsValid() {
			continue
		}
		out[k].domain = store.CloudDomain(r)
		if e := store.ElasticIPsByPublic.First(r, out[k].public.String()); e != nil {
			out[k].elastic = *e
		}
	}
	return out
}

// owner returns the owner of the public address, or "" if there is no public address.
func (x heldAddress) owner() string {
	switch {
	case !x.public.IsValid():
		return ""
	case x.elastic.ID != "":
		return x.elastic.Account
	}
	return poolOwner
}

func (x heldAddress) publicName() string {
	if !x.public.IsValid() || !x.named {
		return ""
	}
	return x.domain.Shown(model.PublicHostname(x.public, x.region))
}

func (x heldAddress) privateName() string {
	return model.PrivateHostname(x.private) + "." + model.PrivateDomain(x.region)
}

func (x heldAddress) association() *gen.NetworkInterfaceAssociation {
	if !x.public.IsValid() {
		return nil
	}
	return &gen.NetworkInterfaceAssociation{
		AllocationId: ptr.NonZero(x.elastic.ID), AssociationId: ptr.NonZero(x.elastic.Association), IpOwnerId: new(x.owner()),
		PublicDnsName: new(x.publicName()), PublicIp: new(x.public.String()),
	}
}

func eachAddress(of func(heldAddress) []string) func(InterfaceRow) []string {
	return resource.Each(func(i InterfaceRow) []heldAddress { return heldAddresses(i.Reader, i.Row) }, of)
}

// InterfaceGroupNames returns the names of an interface's security groups.
func InterfaceGroupNames(i InterfaceRow) []string {
	return kit.Map(GroupIdentifiers(i.Reader, i.Row.Groups), func(g *gen.GroupIdentifier) string { return *g.GroupName })
}

func ofAttachment(of func(*gen.NetworkInterfaceAttachment) []string) func(InterfaceRow) []string {
	return func(i InterfaceRow) []string {
		if t := toAttachment(i.Row); t != nil {
			return of(t)
		}
		return nil
	}
}

func natGatewayOf(i InterfaceRow) (out []string) {
	for g := range store.NATGatewaysByInterface.All(i.Reader, i.Row.ID) {
		out = append(out, g.ID)
	}
	return out
}

// kindNAT is the Kind of interfaces that NAT gateways have.
const kindNAT = "nat_gateway"

// kindConnect is the Kind of interfaces that instance connect endpoints have.
const kindConnect = "ec2_instance_connect_endpoint"

// kindALB is shown as "interface", as on EC2.
const kindALB, kindNLB = model.KindApplicationBalancer, "network_load_balancer"

func interfaceType(i *model.Interface) string {
	if i.Kind == "" || i.Kind == kindALB || i.Kind == model.KindClientVPN {
		return "interface"
	}
	return i.Kind
}

// BalancerInterface makes the interface of a load balancer's node.
func BalancerInterface(tx *store.Tx, b *model.LoadBalancer, at model.BalancerSubnet, description string) (*model.Interface, error) {
	s := store.Subnets.Get(tx, at.Subnet)
	if s == nil || slices.ContainsFunc(b.Groups, func(id string) bool { return store.SecurityGroups.Get(tx, id) == nil }) {
		return nil, apierr.New("InvalidParameterValue", "The subnet %s or a security group of the load balancer has been deleted.", at.Subnet)
	}
	eni, err := CreateInterface(tx, b.Owned, InterfaceSpec{Subnet: s, PrivateIP: at.Address, Groups: b.Groups, SourceDestCheck: true, AutoPublicIP: !b.Internal, Description: description})
	if err != nil {
		return nil, err
	}
	next := *eni
	next.Kind = kindALB
	if b.Type == model.BalancerNetwork {
		next.Kind = kindNLB
	}
	return &next, store.Interfaces.Put(tx, &next)
}

// IsRequesterManaged reports whether an interface belongs to a service. Only that service may change it.
func IsRequesterManaged(i *model.Interface) bool { return i.Kind != "" && i.Kind != "interface" }

func interfaceStatus(i *model.Interface) string {
	if i.Instance == "" && !IsRequesterManaged(i) {
		return "available"
	}
	return "in-use"
}

// privateName is the private DNS name of an interface, in full. It is empty in an IPv6-only subnet.
func privateName(i *model.Interface) string {
	if i.IPv6Only() {
		return ""
	}
	return model.PrivateHostname(i.PrivateIP) + "." + model.PrivateDomain(i.Region)
}

func (a *API) describeNetworkInterfaces(c *action.Call, in *gen.DescribeNetworkInterfacesRequest) (*gen.DescribeNetworkInterfacesResult, error) {
	rows, next, err := interfaceListing.Page(c, in.NetworkInterfaceIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(i InterfaceRow) *gen.NetworkInterface { return toInterface(c, i.Row) }
	return &gen.DescribeNetworkInterfacesResult{NetworkInterfaces: kit.Map(rows, to), NextToken: next}, err
}

// toInterface shows an interface as DescribeNetworkInterfaces does.
func toInterface(r store.Reader, i *model.Interface) *gen.NetworkInterface {
	out := &gen.NetworkInterface{
		NetworkInterfaceId: &i.ID,
		OwnerId:            &i.Account,
		VpcId:              &i.VPC,
		SubnetId:           &i.Subnet,
		AvailabilityZone:   &i.Zone,
		Description:        &i.Description,
		Groups:             GroupIdentifiers(r, i.Groups),
		InterfaceType:      new(interfaceType(i)),
		Ipv6Addresses:      toInterfaceIPv6(i),
		Ipv6Address:        FirstIPv6(i),
		Ipv6Native:         ptr.NonZero(i.IPv6Only()),
		MacAddress:         &i.MAC,
		OutpostArn:         ptr.NonZero(OutpostOf(r, i)),
		PrivateDnsName:     ptr.NonZero(privateName(i)),
		PrivateIpAddress:   privateAddressText(i),
		RequesterId:        &i.Account,
		RequesterManaged:   new(IsRequesterManaged(i)),
		SourceDestCheck:    &i.SourceDestCheck,
		Status:             new(interfaceStatus(i)),
		TagSet:             resource.TagsOrEmpty(i.Tags),
		Attachment:         toAttachment(i),

		ConnectionTrackingConfiguration: toTracking(i.Tracking),
	}
	for _, p := range i.IPv6Prefixes {
		out.Ipv6Prefixes = append(out.Ipv6Prefixes, &gen.Ipv6PrefixSpecification{Ipv6Prefix: prefixText(p)})
	}
	for _, x := range heldAddresses(r, i) {
		out.PrivateIpAddresses = append(out.PrivateIpAddresses, &gen.NetworkInterfacePrivateIpAddress{
			Association: x.association(), Primary: new(x.primary), PrivateDnsName: new(x.privateName()), PrivateIpAddress: new(x.private.String()),
		})
	}
	if !i.IPv6Only() {
		out.Association = out.PrivateIpAddresses[0].Association
	}
	return out
}

// toAttachment converts an interface's attachment for a response. It returns nil if the interface is detached.
func toAttachment(i *model.Interface) *gen.NetworkInterfaceAttachment {
	switch {
	case IsRequesterManaged(i):
		return &gen.NetworkInterfaceAttachment{
			AttachmentId: new(serviceAttachment + "-" + strings.TrimPrefix(i.ID, ids.Interface+"-")), DeleteOnTermination: new(false), DeviceIndex: new(int64(1)),
			NetworkCardIndex: new(int64(0)), InstanceOwnerId: new(natOwner), Status: new("attached"),
		}
	case i.Instance == "":
		return nil
	}
	return &gen.NetworkInterfaceAttachment{
		AttachTime:          &i.Attached,
		AttachmentId:        &i.AttachmentID,
		DeleteOnTermination: &i.DeleteOnTermination,
		DeviceIndex:         new(int64(i.DeviceIndex)),
		NetworkCardIndex:    new(int64(0)),
		InstanceId:          &i.Instance,
		InstanceOwnerId:     &i.Account,
		Status:              new(i.AttachmentState()),
	}
}

// ToInstanceInterface converts an interface for the response of DescribeInstances.
func ToInstanceInterface(r store.Reader, i *model.Interface) *gen.InstanceNetworkInterface {
	out := &gen.InstanceNetworkInterface{
		NetworkInterfaceId: &i.ID,
		OwnerId:            &i.Account,
		VpcId:              &i.VPC,
		SubnetId:           &i.Subnet,
		Description:        &i.Description,
		Groups:             GroupIdentifiers(r, i.Groups),
		InterfaceType:      new(interfaceType(i)),
		Ipv6Addresses:      toInstanceIPv6(i),
		MacAddress:         &i.MAC,
		PrivateDnsName:     ptr.NonZero(privateName(i)),
		PrivateIpAddress:   privateAddressText(i),
		SourceDestCheck:    &i.SourceDestCheck,
		Status:             new("in-use"),

		ConnectionTrackingConfiguration: (*gen.ConnectionTrackingSpecificationResponse)(toTracking(i.Tracking)),
		Attachment: &gen.InstanceNetworkInterfaceAttachment{
			AttachTime:          &i.Attached,
			AttachmentId:        &i.AttachmentID,
			DeleteOnTermination: &i.DeleteOnTermination,
			DeviceIndex:         new(int64(i.DeviceIndex)),
			NetworkCardIndex:    new(int64(0)),
			Status:              new(i.AttachmentState()),
		},
	}
	for _, p := range i.IPv6Prefixes {
		out.Ipv6Prefixes = append(out.Ipv6Prefixes, &gen.InstanceIpv6Prefix{Ipv6Prefix: prefixText(p)})
	}
	for _, x := range heldAddresses(r, i) {
		shown := &gen.InstancePrivateIpAddress{Primary: new(x.primary), PrivateDnsName: new(x.privateName()), PrivateIpAddress: new(x.private.String())}
		if x.public.IsValid() {
			shown.Association = &gen.InstanceNetworkInterfaceAssociation{IpOwnerId: new(x.owner()), PublicDnsName: new(x.publicName()), PublicIp: new(x.public.String())}
		}
		out.PrivateIpAddresses = append(out.PrivateIpAddresses, shown)
	}
	if !i.IPv6Only() {
		out.Association = out.PrivateIpAddresses[0].Association
	}
	return out
}

// InterfaceSpec describes the network interface that CreateInterface creates.
type InterfaceSpec struct {
	ID                  string // empty: a new one
	Subnet              *model.Subnet
	PrivateIP           netip.Addr   // the zero Addr: any free one
	Secondary           []netip.Addr // explicitly requested
	SecondaryCount      int          // how many more to assign automatically
	IPv6                IPv6Request  // after InSubnet, if the subnet's default is to apply
	Groups              []string     // ids, from ResolveGroups
	Description         string
	AutoPublicIP        bool
	SourceDestCheck     bool
	Instance            string // attaches the interface from the start
	DeviceIndex         int
	DeleteOnTermination bool
	Tags                model.Tags
	Tracking            *gen.ConnectionTrackingSpecificationRequest // checked with CheckConnectionTracking; may be nil
}

// CreateInterface creates a network interface with an address from its subnet.
func CreateInterface(tx *store.Tx, owner model.Owned, s InterfaceSpec) (*model.Interface, error) {
	addr, err := primaryAddressFor(tx, s)
	if err != nil {
		return nil, err
	}
	mac, err := chosenMAC(tx, owner, s.Subnet, s.Tags)
	if err != nil {
		return nil, err
	}
	id := s.ID
	for id == "" || (s.ID == "" && store.InterfacesByMAC.First(tx, store.Key(s.Subnet.VPC, macOf(id))) != nil) {
		id = ids.Beside(ids.Interface, s.Instance) // the MAC is 40 bits of its digest: another id if it is taken
	}
	i := &model.Interface{
		ID:                  id,
		Owned:               owner,
		VPC:                 s.Subnet.VPC,
		Subnet:              s.Subnet.ID,
		Zone:                s.Subnet.Zone,
		Description:         s.Description,
		MAC:                 cmp.Or(mac, macOf(id)),
		PrivateIP:           addr,
		AutoPublicIP:        s.AutoPublicIP,
		Groups:              slices.Clone(s.Groups),
		SourceDestCheck:     s.SourceDestCheck,
		DeleteOnTermination: s.DeleteOnTermination,
		Created:             tx.Now(),
		Tags:                s.Tags.Clone(),
	}
	if err := setTracking(tx, i, s.Tracking); err != nil {
		return nil, err
	}
	if err := addIPv6(tx, s.Subnet, i, s.IPv6); err != nil {
		return nil, err
	}
	if s.Instance != "" {
		i.Instance, i.DeviceIndex = s.Instance, s.DeviceIndex
		i.LAN = s.Subnet.LANAt(s.DeviceIndex)
		i.AttachmentID, i.Attached, i.Arriving = ids.New(ids.Attachment), tx.Now(), true
	}
	if err := store.Interfaces.Put(tx, i); err != nil {
		return nil, err
	}
	return addSecondary(tx, s.Subnet, i, s.Secondary, s.SecondaryCount)
}

// macOf derives an interface's MAC from its id: a locally administered unicast
// address.
func macOf(eni string) string {
	sum := sha256.Sum256([]byte(eni))
	return fmt.Sprintf("02:%02x:%02x:%02x:%02x:%02x", sum[0], sum[1], sum[2], sum[3], sum[4])
}

// PublicDNSName returns the public DNS name of an interface's primary address, or "" if it has none.
func PublicDNSName(r store.Reader, i *model.Interface) string {
	if i.IPv6Only() {
		return ""
	}
	return heldAddresses(r, i)[0].publicName()
}
