package vpc

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerAddresses(r *wire.Registry[*action.Call]) {
	allocate := wire.Spec{Name: "AllocateAddress", Resource: "+elastic-ip", Mutates: true}
	allocate.Partial = "addresses come only from Mica's own pool"
	wire.Handle(r, allocate, a.allocateAddress)
	wire.Check(r, "AllocateAddress", checkAllocateAddress)
	wire.Handle(r, wire.Spec{Name: "AssociateAddress", Resource: "elastic-ip instance network-interface", Mutates: true}, a.associateAddress)
	wire.Check(r, "AssociateAddress", checkAssociateAddress)
	wire.Handle(r, wire.Spec{Name: "DisassociateAddress", Resource: "elastic-ip network-interface", Mutates: true}, a.disassociateAddress)
	wire.Check(r, "DisassociateAddress", func(in *gen.DisassociateAddressRequest) error {
		return byIDAlone(in.AssociationId, in.PublicIp, "You must specify an association id when unmapping an address from a VPC instance")
	})
	wire.Handle(r, wire.Spec{Name: "ReleaseAddress", Resource: "elastic-ip", Mutates: true}, a.releaseAddress)
	wire.Check(r, "ReleaseAddress", func(in *gen.ReleaseAddressRequest) error {
		return byIDAlone(in.AllocationId, in.PublicIp, "You must specify an allocation id when releasing a VPC elastic IP address")
	})
	wire.Handle(r, wire.Spec{Name: "DescribeAddresses"}, a.describeAddresses)
	wire.Handle(r, wire.Spec{Name: "DescribeAddressesAttribute"}, a.describeAddressesAttribute)
	names := wire.Spec{Name: "ModifyAddressAttribute", Resource: "elastic-ip", Mutates: true}
	names.Partial = "the name is only stored; the owner of the address pool must serve reverse DNS"
	wire.Handle(r, names, a.modifyAddressAttribute)
	wire.Handle(r, wire.Spec{Name: "ResetAddressAttribute", Resource: "elastic-ip", Mutates: true}, a.resetAddressAttribute)
}

// byIDAlone rejects a request that identifies an Elastic IP by its address. In a VPC, EC2 requires ids.
func byIDAlone(id, address *string, says string) error {
	switch {
	case id == nil && address == nil:
		return apierr.New("MissingParameter", "Either public IP or allocation id must be specified")
	case id != nil && address != nil:
		return apierr.New("InvalidParameterCombination", "You may specify public IP or an id, but not both in the same call")
	case id == nil:
		return apierr.New("InvalidParameterValue", "%s", says)
	}
	return nil
}

// domainVPC is the domain of all Elastic IPs: there is no EC2-Classic.
const domainVPC = "vpc"

func checkAllocateAddress(in *gen.AllocateAddressRequest) error {
	switch {
	case in.CustomerOwnedIpv4Pool != nil:
		return apierr.New("Unsupported", "The requested configuration is currently not supported: customer-owned address pools.")
	case in.PublicIpv4Pool != nil && *in.PublicIpv4Pool != poolOwner && !strings.HasPrefix(*in.PublicIpv4Pool, "ipv4pool-"):
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter publicIpv4Pool is invalid. Expecting 'ipv4pool-...' or '%s'.", apierr.Clip(*in.PublicIpv4Pool), poolOwner)
	case in.PublicIpv4Pool != nil && *in.PublicIpv4Pool != poolOwner:
		return apierr.New("InvalidPublicIpv4PoolID.NotFound", "The pool ID '%s' does not exist.", apierr.Clip(*in.PublicIpv4Pool))
	}
	if in.Address != nil {
		if a, err := netip.ParseAddr(*in.Address); err != nil || !a.Is4() {
			return apierr.New("InvalidParameterValue", "Value (%s) for parameter address is invalid. It is not a valid IPv4 address.", apierr.Clip(*in.Address))
		}
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "elastic-ip")
}

func (a *API) allocateAddress(c *action.Call, in *gen.AllocateAddressRequest) (*gen.AllocateAddressResult, error) {
	if err := checkAllocateAddress(in); err != nil {
		return nil, err
	}
	if in.NetworkBorderGroup != nil && *in.NetworkBorderGroup != c.Region {
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter networkBorderGroup is invalid. Expecting the region, %s.", apierr.Clip(*in.NetworkBorderGroup), c.Region)
	}
	if err := a.cloud.CheckQuota(c, AddressesQuota, resource.ElasticIPs.Count(c), 1); err != nil {
		return nil, err
	}
	var ip netip.Addr
	var err error
	if in.Address != nil {
		if ip, _ = netip.ParseAddr(*in.Address); !lifecycle.IsPublicAddressAssignable(c.Tx, a.deps.PublicPool, ip) {
			return nil, apierr.New("InvalidAddress.NotFound", "Address '%s' is not available.", ip)
		}
	} else if ip, err = lifecycle.PickPublicAddress(c.Tx, a.deps.PublicPool); err != nil {
		return nil, apierr.New("InsufficientAddressCapacity", "Cannot allocate an address: %v.", err)
	}
	tags := resource.NewTags(in.TagSpecifications, "elastic-ip")
	e := &model.ElasticIP{ID: ids.New(ids.Address), Owned: c.Owner(), PublicIP: ip, Created: c.Now(), Tags: tags}
	return &gen.AllocateAddressResult{
		AllocationId: &e.ID, PublicIp: new(ip.String()), Domain: new(domainVPC), PublicIpv4Pool: new(poolOwner), NetworkBorderGroup: &e.Region,
	}, store.ElasticIPs.Put(c.Tx, e)
}

func checkAssociateAddress(in *gen.AssociateAddressRequest) error {
	switch {
	case in.AllocationId == nil && in.PublicIp == nil:
		return apierr.New("MissingParameter", "Either public IP or allocation id must be specified")
	case in.AllocationId != nil && in.PublicIp != nil:
		return apierr.New("InvalidParameterCombination", "You may specify public IP or allocation id, but not both in the same call")
	case in.InstanceId == nil && in.NetworkInterfaceId == nil:
		return apierr.New("MissingParameter", "Either an instance ID or a network interface ID must be specified")
	case in.InstanceId != nil && in.NetworkInterfaceId != nil:
		return apierr.New("InvalidParameterCombination", "You may specify an instance ID or a network interface ID, but not both in the same call")
	}
	return CheckPrivateAddress(in.PrivateIpAddress)
}

// addressOf finds the Elastic IP of a request by allocation id or by public address.
func addressOf(c *action.Call, id, public *string) (*model.ElasticIP, error) {
	if id != nil {
		return resource.ElasticIPs.Require(c, *id)
	}
	e := store.ElasticIPsByPublic.First(c, *public)
	if e == nil || !e.OwnedBy(c.Account, c.Region) {
		return nil, noAddress(*public)
	}
	return e, nil
}

func noAddress(public string) error {
	return apierr.New("InvalidAddress.NotFound", "Address '%s' not found.", apierr.Clip(public))
}

// addressTarget finds the interface to associate an Elastic IP with.
func addressTarget(c *action.Call, in *gen.AssociateAddressRequest) (*model.Interface, error) {
	if in.NetworkInterfaceId != nil {
		return changeable(c, in.NetworkInterfaceId)
	}
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	switch i.state {
	case model.StatePending:
		return nil, apierr.New("InvalidInstanceID", "The pending instance '%s' is not in a valid state for this operation.", i.ID)
	case model.StateShuttingDown, model.StateTerminated:
		return nil, apierr.New("InvalidInstanceID", "The instance '%s' is not in a valid state for this operation.", i.ID)
	}
	return soleInterface(c, i.ID)
}

func (a *API) associateAddress(c *action.Call, in *gen.AssociateAddressRequest) (*gen.AssociateAddressResult, error) {
	if err := checkAssociateAddress(in); err != nil {
		return nil, err
	}
	e, err := addressOf(c, in.AllocationId, in.PublicIp)
	if err != nil {
		return nil, err
	}
	eni, err := addressTarget(c, in)
	if err != nil {
		return nil, err
	}
	private := eni.PrivateIP
	if in.PrivateIpAddress != nil {
		private, _ = netip.ParseAddr(*in.PrivateIpAddress)
	}
	may := ptr.Or(in.AllowReassociation, true)
	switch {
	case eni.LAN != "":
		return nil, NoPublicAddressOnLAN()
	case eni.IPv6Only():
		return nil, NoIPv4Block("An Elastic IP address", eni.Subnet)
	case !slices.Contains(eni.PrivateIPs(), private):
		return nil, apierr.New("InvalidParameterValue", "The private address %s is not assigned to network interface '%s'.", private, eni.ID)
	case gatewayOf(c, eni.VPC) == nil:
		return nil, apierr.New("Gateway.NotAttached", "Network %s is not attached to any internet gateway", eni.VPC)
	case e.Interface == eni.ID && e.PrivateIP == private:
		return &gen.AssociateAddressResult{AssociationId: &e.Association}, nil
	case ofGateway(c, e):
		return nil, RequesterManagedError()
	case e.Association != "" && !may:
		return nil, apierr.New("Resource.AlreadyAssociated", "resource %s is already associated with associate-id %s", e.ID, e.Association)
	case !may && elasticOf(c, eni.ID, private) != nil:
		return nil, apierr.New("Resource.AlreadyAssociated", "resource %s and %s is already associated with public address %s", eni.ID, private, elasticOf(c, eni.ID, private).PublicIP)
	}
	id, err := lifecycle.AssociateAddress(c.Tx, e.ID, eni.ID, private)
	return &gen.AssociateAddressResult{AssociationId: &id}, err
}

// ofGateway reports whether an Elastic IP belongs to a NAT gateway. Only that gateway may change it.
func ofGateway(r store.Reader, e *model.ElasticIP) bool {
	i := store.Interfaces.Get(r, e.Interface)
	return i != nil && IsRequesterManaged(i)
}

// elasticOf returns the Elastic IP of a private address of an interface, or nil.
func elasticOf(r store.Reader, eni string, private netip.Addr) *model.ElasticIP {
	for e := range store.ElasticIPsByInterface.All(r, eni) {
		if e.PrivateIP == private {
			return e
		}
	}
	return nil
}

func (a *API) disassociateAddress(c *action.Call, in *gen.DisassociateAddressRequest) (*gen.DisassociateAddressResult, error) {
	if in.AssociationId == nil {
		return nil, resource.MissingParameter("associationId")
	}
	e := store.ElasticIPsByAssociation.First(c, *in.AssociationId)
	switch {
	case e == nil || !e.OwnedBy(c.Account, c.Region):
		return nil, noAssociation(*in.AssociationId)
	case ofGateway(c, e):
		return nil, RequesterManagedError()
	}
	return &gen.DisassociateAddressResult{}, lifecycle.DisassociateAddress(c.Tx, e.ID)
}

func (a *API) releaseAddress(c *action.Call, in *gen.ReleaseAddressRequest) (*gen.ReleaseAddressResult, error) {
	if in.AllocationId == nil {
		return nil, resource.MissingParameter("allocationId")
	}
	e, err := resource.ElasticIPs.Require(c, *in.AllocationId)
	switch {
	case err != nil:
		return nil, err
	case in.NetworkBorderGroup != nil && *in.NetworkBorderGroup != e.Region:
		return nil, resource.ElasticIPs.Kind.NotFound(e.ID)
	case e.Association != "":
		return nil, apierr.New("InvalidIPAddress.InUse", "Address %s is in use.", e.PublicIP)
	}
	return &gen.ReleaseAddressResult{}, store.ElasticIPs.Delete(c.Tx, e.ID)
}

type addressRow = resource.RowWithReader[*model.ElasticIP]

var addressListing = resource.ElasticIPs.ListingWithReader("DescribeAddresses", wire.PageLimits{Min: 1, Max: 1000}, resource.Fields[addressRow]{
	"allocation-id":        func(e addressRow) []string { return resource.StringValue(e.Row.ID) },
	"association-id":       func(e addressRow) []string { return resource.StringValue(e.Row.Association) },
	"domain":               resource.ConstantValue[addressRow](domainVPC),
	"instance-id":          func(e addressRow) []string { return resource.StringValue(ptr.Val(toAddress(e).InstanceId)) },
	"network-border-group": func(e addressRow) []string { return resource.StringValue(e.Row.Region) },
	"network-interface-id": func(e addressRow) []string { return resource.StringValue(e.Row.Interface) },
	"network-interface-owner-id": func(e addressRow) []string {
		return resource.StringValue(ptr.Val(toAddress(e).NetworkInterfaceOwnerId))
	},
	"private-ip-address": func(e addressRow) []string { return resource.AddrValue(e.Row.PrivateIP) },
	"public-ip":          func(e addressRow) []string { return resource.AddrValue(e.Row.PublicIP) },
})

func (a *API) describeAddresses(c *action.Call, in *gen.DescribeAddressesRequest) (*gen.DescribeAddressesResult, error) {
	wanted := slices.Clone(in.AllocationIds)
	for _, public := range in.PublicIps {
		e, err := addressOf(c, nil, &public)
		if err != nil {
			return nil, err
		}
		wanted = append(wanted, e.ID)
	}
	rows, _, err := addressListing.Page(c, wanted, in.Filters, nil, nil)
	return &gen.DescribeAddressesResult{Addresses: kit.Map(rows, toAddress)}, err
}

func toAddress(row addressRow) *gen.Address {
	e := row.Row
	out := &gen.Address{
		AllocationId: &e.ID, PublicIp: new(e.PublicIP.String()), Domain: new(domainVPC), PublicIpv4Pool: new(poolOwner),
		NetworkBorderGroup: &e.Region, AssociationId: ptr.NonZero(e.Association), NetworkInterfaceId: ptr.NonZero(e.Interface), Tags: resource.ToTags(e.Tags),
	}
	if i := store.Interfaces.Get(row.Reader, e.Interface); e.Interface != "" && i != nil {
		out.PrivateIpAddress, out.NetworkInterfaceOwnerId, out.InstanceId = new(e.PrivateIP.String()), &i.Account, ptr.NonZero(i.Instance)
	}
	return out
}

// describeAddressesAttribute returns the reverse DNS names of Elastic IP addresses.
func (a *API) describeAddressesAttribute(c *action.Call, in *gen.DescribeAddressesAttributeRequest) (*gen.DescribeAddressesAttributeResult, error) {
	if err := resource.CheckOneOf("attribute", in.Attribute, "domain-name"); err != nil {
		return nil, err
	}
	l := *addressListing
	l.Action = "DescribeAddressesAttribute"
	rows, next, err := l.Page(c, in.AllocationIds, nil, in.MaxResults, in.NextToken)
	to := func(e addressRow) *gen.AddressAttribute { return toAddressName(e.Row) }
	return &gen.DescribeAddressesAttributeResult{Addresses: kit.Map(rows, to), NextToken: next}, err
}

func toAddressName(e *model.ElasticIP) *gen.AddressAttribute {
	return &gen.AddressAttribute{AllocationId: &e.ID, PublicIp: new(e.PublicIP.String()), PtrRecord: ptr.NonZero(e.PTR)}
}

func (a *API) modifyAddressAttribute(c *action.Call, in *gen.ModifyAddressAttributeRequest) (*gen.ModifyAddressAttributeResult, error) {
	e, err := resource.ElasticIPs.Require(c, *in.AllocationId)
	if err != nil {
		return nil, err
	}
	next := *e
	if next.PTR, err = hostName(ptr.Val(in.DomainName)); err != nil {
		return nil, err
	}
	return &gen.ModifyAddressAttributeResult{Address: toAddressName(&next)}, store.ElasticIPs.Put(c.Tx, &next)
}

func (a *API) resetAddressAttribute(c *action.Call, in *gen.ResetAddressAttributeRequest) (*gen.ResetAddressAttributeResult, error) {
	e, err := resource.ElasticIPs.Require(c, *in.AllocationId)
	if err != nil {
		return nil, err
	}
	next := *e
	next.PTR = ""
	return &gen.ResetAddressAttributeResult{Address: toAddressName(&next)}, store.ElasticIPs.Put(c.Tx, &next)
}
