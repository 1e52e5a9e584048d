package vpc

import (
	"errors"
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
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxAddressesUnattached limits the addresses of an unattached interface. It is the limit of EC2's largest instance
// types.
const maxAddressesUnattached = 50

func (a *API) registerInterfaceAddresses(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "AssignPrivateIpAddresses", Resource: "network-interface", Mutates: true}, a.assignPrivateIPAddresses)
	wire.Check(r, "AssignPrivateIpAddresses", resource.Parses(checkAssign))
	wire.Handle(r, wire.Spec{Name: "UnassignPrivateIpAddresses", Resource: "network-interface", Mutates: true}, a.unassignPrivateIPAddresses)
}

// AddressRequest holds the private addresses that a request asks for on a new interface.
type AddressRequest struct {
	Primary        netip.Addr // the zero Addr: any free one
	Secondary      []netip.Addr
	SecondaryCount int // how many secondary addresses to assign automatically
}

// Total returns the number of addresses, including the primary address.
func (w AddressRequest) Total() int { return 1 + len(w.Secondary) + w.SecondaryCount }

// AutoAssigned returns the number of addresses that Mica chooses.
func (w AddressRequest) AutoAssigned() int {
	if w.Primary.IsValid() {
		return w.SecondaryCount
	}
	return 1 + w.SecondaryCount
}

// ParseAddressRequest reads the three parameters with which a request can choose the addresses of a new interface.
func ParseAddressRequest(primary *string, all []*gen.PrivateIpAddressSpecification, count *int64) (w AddressRequest, err error) {
	if w.Primary, err = parseAddress(primary); err != nil {
		return w, err
	}
	switch n := ptr.Val(count); {
	case n < 0 || (count != nil && n == 0 && len(all) > 0):
		return w, apierr.New("InvalidParameterValue", "Value (%d) for parameter secondaryPrivateIpAddressCount is invalid.", n)
	case n > 0 && len(all) > 0:
		return w, apierr.New("InvalidParameterCombination", "The parameter secondaryPrivateIpAddressCount cannot be used with the parameter privateIpAddresses")
	default:
		w.SecondaryCount = int(min(n, 1<<16))
	}
	for _, p := range all {
		if p == nil || ptr.Val(p.PrivateIpAddress) == "" {
			return w, resource.MissingParameter("PrivateIpAddresses.PrivateIpAddress")
		}
		a, err := parseAddress(p.PrivateIpAddress)
		switch {
		case err != nil:
			return w, err
		case ptr.Val(p.Primary) && w.Primary.IsValid() && w.Primary != a:
			return w, apierr.New("InvalidParameterCombination", "Only one primary private IP address can be specified.")
		case ptr.Val(p.Primary):
			w.Primary = a
		default:
			w.Secondary = append(w.Secondary, a)
		}
	}
	if twice := repeated(append(slices.Clone(w.Secondary), w.Primary)); twice.IsValid() {
		return w, apierr.New("InvalidParameterValue", "The address %s was specified more than once.", twice)
	}
	return w, nil
}

// repeated returns an address that a list has twice, or the zero Addr.
func repeated(all []netip.Addr) netip.Addr {
	slices.SortFunc(all, netip.Addr.Compare)
	for i := 1; i < len(all); i++ {
		if all[i] == all[i-1] {
			return all[i]
		}
	}
	return netip.Addr{}
}

func parseAddress(s *string) (netip.Addr, error) {
	if s == nil {
		return netip.Addr{}, nil
	}
	if err := CheckPrivateAddress(s); err != nil {
		return netip.Addr{}, err
	}
	return netip.MustParseAddr(*s), nil
}

// AddressLimitExceeded returns the error for an interface with too many private addresses.
func AddressLimitExceeded() error {
	return apierr.New("PrivateIpAddressLimitExceeded", "Number of private addresses will exceed limit.")
}

// addSecondary adds secondary addresses from the subnet to an interface: the requested addresses, and a number of
// automatically chosen ones.
func addSecondary(tx *store.Tx, subnet *model.Subnet, i *model.Interface, wanted []netip.Addr, more int) (*model.Interface, error) {
	if len(wanted)+more == 0 {
		return i, nil
	}
	next := *i
	next.Secondary = slices.Clone(i.Secondary)
	for range more {
		wanted = append(slices.Clip(wanted), netip.Addr{})
	}
	for _, w := range wanted {
		a, err := pickAddress(tx, subnet, w)
		if err != nil {
			return nil, err
		}
		next.Secondary = append(slices.Clip(next.Secondary), model.PrivateAddress{IP: a})
		row := next // a row must not change after Put
		if err := store.Interfaces.Put(tx, &row); err != nil {
			return nil, err
		}
	}
	return &next, nil
}

// checkAssign returns the addresses that a request names, in the order of the request.
func checkAssign(in *gen.AssignPrivateIpAddressesRequest) ([]netip.Addr, error) {
	n := ptr.Val(in.SecondaryPrivateIpAddressCount)
	switch {
	case ptr.Val(in.Ipv4PrefixCount) > 0 || len(in.Ipv4Prefixes) > 0:
		return nil, apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: address prefixes on network interfaces.")
	case in.SecondaryPrivateIpAddressCount != nil && len(in.PrivateIpAddresses) > 0:
		return nil, apierr.New("InvalidParameterCombination", "The parameter secondaryPrivateIpAddressCount cannot be used with the parameter privateIpAddresses")
	case in.SecondaryPrivateIpAddressCount == nil && len(in.PrivateIpAddresses) == 0:
		return nil, apierr.New("MissingParameter", "Either 'privateIpAddresses' or 'secondaryPrivateIpAddressCount' should be provided.")
	case in.SecondaryPrivateIpAddressCount != nil && n < 1:
		return nil, apierr.New("InvalidParameterValue", "Value (%d) for parameter secondaryPrivateIpAddressCount is invalid. Expecting a value greater than 0.", n)
	}
	return parseAddresses(in.PrivateIpAddresses)
}

func parseAddresses(all []string) ([]netip.Addr, error) {
	var out []netip.Addr
	for _, s := range all {
		a, err := parseAddress(&s)
		if err != nil {
			return nil, err
		}
		out = append(out, a)
	}
	if twice := repeated(slices.Clone(out)); twice.IsValid() {
		return nil, apierr.New("InvalidParameterValue", "The address %s was specified more than once.", twice)
	}
	return out, nil
}

func (a *API) assignPrivateIPAddresses(c *action.Call, in *gen.AssignPrivateIpAddressesRequest) (*gen.AssignPrivateIpAddressesResult, error) {
	wanted, err := checkAssign(in)
	if err != nil {
		return nil, err
	}
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	subnet, err := resource.Subnets.Require(c, i.Subnet)
	if err != nil {
		return nil, err
	}
	if subnet.IPv6Only() {
		return nil, NoIPv4Block("Private IPv4 addresses", subnet.ID)
	}
	more := ptr.Val(in.SecondaryPrivateIpAddressCount)
	fresh := 0
	for _, w := range wanted {
		if !slices.Contains(i.PrivateIPs(), w) {
			fresh++
		}
	}
	if len(i.PrivateIPs())+fresh+int(min(more, 1<<16)) > a.addressesOf(c, i) {
		return nil, AddressLimitExceeded()
	}
	had := len(i.Secondary)
	var free []netip.Addr
	moved := map[netip.Addr]model.PrivateAddress{}
	for _, w := range wanted {
		holder := store.InterfacesByAddress.First(c, store.Key(i.Subnet, w.String()))
		switch {
		case holder == nil:
			free = append(free, w)
		case !ptr.Val(in.AllowReassignment):
			return nil, apierr.New("InvalidParameterValue", "[%s] assigned, but move is not allowed.", w)
		case holder.ID != i.ID:
			if moved[w], err = takeAddress(c, holder, w, i.ID); err != nil {
				return nil, err
			}
			free = append(free, w)
		case w == i.PrivateIP:
			return nil, primaryAddress(w, i.ID)
		}
	}
	if i, err = addSecondary(c.Tx, subnet, i, free, int(more)); err != nil {
		return nil, err
	}
	i, err = withPublics(c, i, moved)
	if err != nil {
		return nil, err
	}
	out := &gen.AssignPrivateIpAddressesResult{NetworkInterfaceId: &i.ID, AssignedPrivateIpAddresses: []*gen.AssignedPrivateIpAddress{}, AssignedIpv4Prefixes: []*gen.Ipv4PrefixSpecification{}}
	for _, s := range i.Secondary[had:] {
		out.AssignedPrivateIpAddresses = append(out.AssignedPrivateIpAddresses, &gen.AssignedPrivateIpAddress{PrivateIpAddress: new(s.IP.String())})
	}
	return out, nil
}

// addressesOf returns the maximum number of addresses of an interface.
func (a *API) addressesOf(r store.Reader, i *model.Interface) int {
	if instance := store.Instances.Get(r, i.Instance); i.Instance != "" && instance != nil {
		if t := a.deps.InstanceLimits(instance.Type); t != nil {
			return t.Addresses
		}
	}
	return maxAddressesUnattached
}

func primaryAddress(a netip.Addr, eni string) error {
	return apierr.New("InvalidParameterValue",
		"The address %s is the primary address of network interface '%s' and cannot be moved or unassigned.", a, eni)
}

// takeAddress removes a secondary address from its current interface so that it can be reassigned, and returns it with
// its public address. An Elastic IP moves with its private address.
func takeAddress(c *action.Call, holder *model.Interface, a netip.Addr, to string) (model.PrivateAddress, error) {
	k := slices.IndexFunc(holder.Secondary, func(s model.PrivateAddress) bool { return s.IP == a })
	switch {
	case !holder.OwnedBy(c.Account, c.Region) || IsRequesterManaged(holder):
		return model.PrivateAddress{}, RequesterManagedError()
	case k < 0:
		return model.PrivateAddress{}, primaryAddress(a, holder.ID)
	}
	taken := holder.Secondary[k]
	for e := range store.ElasticIPsByInterface.All(c, holder.ID) {
		if e.PrivateIP == a {
			next := *e
			next.Interface = to
			if err := store.ElasticIPs.Put(c.Tx, &next); err != nil {
				return taken, err
			}
		}
	}
	next := *holder
	next.Secondary = slices.Delete(slices.Clone(holder.Secondary), k, k+1)
	return taken, store.Interfaces.Put(c.Tx, &next)
}

// withPublics stores the public addresses that moved with reassigned private addresses.
func withPublics(c *action.Call, i *model.Interface, moved map[netip.Addr]model.PrivateAddress) (*model.Interface, error) {
	if len(moved) == 0 {
		return i, nil
	}
	next := *i
	next.Secondary = slices.Clone(i.Secondary)
	for k, s := range next.Secondary {
		if m, ok := moved[s.IP]; ok {
			next.Secondary[k].Public = m.Public
		}
	}
	return &next, store.Interfaces.Put(c.Tx, &next)
}

func (a *API) unassignPrivateIPAddresses(c *action.Call, in *gen.UnassignPrivateIpAddressesRequest) (*gen.UnassignPrivateIpAddressesResult, error) {
	gone, err := parseAddresses(in.PrivateIpAddresses)
	switch {
	case err != nil:
		return nil, err
	case len(in.Ipv4Prefixes) > 0:
		return nil, apierr.New("InvalidParameterValue", "Address prefixes on network interfaces are not supported.")
	case len(gone) == 0:
		return nil, resource.MissingParameter("privateIpAddresses")
	}
	i, err := changeable(c, in.NetworkInterfaceId)
	if err != nil {
		return nil, err
	}
	for _, a := range gone {
		if a == i.IPv4() {
			return nil, primaryAddress(a, i.ID)
		}
		if !slices.Contains(i.PrivateIPs(), a) {
			return nil, apierr.New("InvalidParameterValue", "Some of [%s] are not assigned to interface %s", joinAddrs(gone), i.ID)
		}
	}
	if err := lifecycle.ClearElasticIPAssociations(c.Tx, i.ID, gone); err != nil {
		return nil, err
	}
	next := *i
	next.Secondary = slices.DeleteFunc(slices.Clone(i.Secondary), func(s model.PrivateAddress) bool { return slices.Contains(gone, s.IP) })
	return &gen.UnassignPrivateIpAddressesResult{}, store.Interfaces.Put(c.Tx, &next)
}

func joinAddrs(all []netip.Addr) string { return strings.Join(kit.Map(all, netip.Addr.String), ", ") }

// AssignPublicAddresses gives a public address to each of the interfaces that asks for one.
func (a *API) AssignPublicAddresses(c *action.Call, enis []string) error {
	for _, id := range enis {
		err := lifecycle.AssignPublicAddress(c.Tx, a.deps.PublicPool, id)
		if errors.Is(err, lifecycle.ErrNoPublicAddress) {
			return apierr.New("InsufficientAddressCapacity", "Not enough public addresses: %v. Launch without a public address, or enlarge the pool.", err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// CheckPrivateAddress returns an error unless the value is nil or an IPv4 address.
func CheckPrivateAddress(s *string) error {
	if s == nil {
		return nil
	}
	if a, err := netip.ParseAddr(*s); err != nil || !a.Is4() {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter privateIpAddress is invalid. It is not a valid IPv4 address", apierr.Clip(*s))
	}
	return nil
}
