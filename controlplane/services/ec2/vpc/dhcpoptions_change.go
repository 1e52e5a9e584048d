package vpc

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerDHCPChanges(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateDhcpOptions", Resource: "+dhcp-options", Mutates: true}
	create.Partial = "ipv6-address-preferred-lease-time is not supported"
	wire.Handle(r, create, a.createDhcpOptions)
	wire.Check(r, "CreateDhcpOptions", func(in *gen.CreateDhcpOptionsRequest) error {
		if _, err := parseDHCPOptions(in.DhcpConfigurations); err != nil {
			return err
		}
		return resource.CheckTagSpecs(in.TagSpecifications, "dhcp-options")
	})
	wire.Handle(r, wire.Spec{Name: "DeleteDhcpOptions", Resource: "dhcp-options", Mutates: true}, a.deleteDhcpOptions)
	wire.Handle(r, wire.Spec{Name: "AssociateDhcpOptions", Resource: "dhcp-options vpc", Mutates: true}, a.associateDhcpOptions)
}

// noDHCPOptions is the DHCP options id of a VPC that has no option set.
const noDHCPOptions = "default"

// amazonDNS stands for the VPC's resolver in a list of name servers.
const amazonDNS = "AmazonProvidedDNS"

// dhcpOption says which values an option takes.
type dhcpOption struct {
	most  int
	valid func(string) bool
}

// values returns an option's values from a request. One value may list several servers, separated by commas.
func (o dhcpOption) values(said []string) (out []string) {
	for _, v := range said {
		if o.most == 1 {
			out = append(out, v)
			continue
		}
		for s := range strings.SplitSeq(v, ",") {
			out = append(out, strings.TrimSpace(s))
		}
	}
	return out
}

// dhcpOptions are the options that a set may have, from CreateDhcpOptions in the EC2 API
// reference.
var dhcpOptions = map[string]dhcpOption{
	"domain-name":          {1, validDomains},
	"domain-name-servers":  {4, func(s string) bool { return s == amazonDNS || validServer(s) || validServer6(s) }},
	"ntp-servers":          {4, func(s string) bool { return validServer(s) || validServer6(s) }},
	"netbios-name-servers": {4, validServer},
	"netbios-node-type":    {1, func(s string) bool { return slices.Contains([]string{"1", "2", "4", "8"}, s) }},
}

func validServer(s string) bool {
	a, err := netip.ParseAddr(s)
	return err == nil && a.Is4() && a.String() == s && !a.IsUnspecified() && !a.IsMulticast()
}

// validServer6 accepts an IPv6 address that DHCPv6 can hand out.
func validServer6(s string) bool {
	a, err := netip.ParseAddr(s)
	return err == nil && a.Is6() && !a.Is4In6() && a.Zone() == "" && a.IsGlobalUnicast()
}

// maxDHCPText is the maximum length of a DHCP option.
const maxDHCPText = 255

// validDomains accepts domain names separated by spaces. Guests that support several search domains read the option
// that way.
func validDomains(s string) bool {
	invalid := func(name string) bool { return !validDomain(name) }
	return s != "" && len(s) <= maxDHCPText && !slices.ContainsFunc(strings.Split(s, " "), invalid)
}

func validDomain(s string) bool {
	for _, label := range strings.Split(strings.TrimSuffix(s, "."), ".") {
		if label == "" || len(label) > 63 || label[0] == '-' || label[len(label)-1] == '-' {
			return false
		}
		if strings.ContainsFunc(label, func(r rune) bool {
			return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && r != '-' && r != '_'
		}) {
			return false
		}
	}
	return true
}

func parseDHCPOptions(all []*gen.NewDhcpConfiguration) (map[string][]string, error) {
	out := map[string][]string{}
	for _, o := range all {
		if o == nil || ptr.Val(o.Key) == "" {
			return nil, resource.MissingParameter("DhcpConfiguration.Key")
		}
		option, known := dhcpOptions[*o.Key]
		values := option.values(o.Values)
		switch {
		case *o.Key == "ipv6-address-preferred-lease-time":
			return nil, apierr.New("InvalidParameterValue", "The option %s is not supported. Leases of IPv6 addresses have a fixed length.", *o.Key)
		case !known:
			return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter name is invalid. Unknown DHCP option", apierr.Clip(*o.Key))
		case out[*o.Key] != nil:
			return nil, apierr.New("InvalidParameterValue", "The DHCP option %s was specified more than once.", *o.Key)
		case len(values) == 0:
			return nil, resource.MissingParameter("DhcpConfiguration.Value")
		case len(values) > option.most:
			return nil, apierr.New("InvalidParameterValue", "The DHCP option %s has %d values; the limit is %d.", *o.Key, len(values), option.most)
		}
		for _, v := range values {
			if !option.valid(v) {
				return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter value is invalid. Invalid %s", apierr.Clip(v), *o.Key)
			}
		}
		out[*o.Key] = values
	}
	if len(out) == 0 {
		return nil, resource.MissingParameter("DhcpConfiguration")
	}
	return out, nil
}

func (a *API) createDhcpOptions(c *action.Call, in *gen.CreateDhcpOptionsRequest) (*gen.CreateDhcpOptionsResult, error) {
	values, err := parseDHCPOptions(in.DhcpConfigurations)
	if err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "dhcp-options")
	if err != nil {
		return nil, err
	}
	d := &model.DHCPOptions{ID: ids.New(ids.DHCPOptions), Owned: c.Owner(), Values: values, Tags: tags["dhcp-options"].Clone()}
	for _, tag := range in.RequestTags() {
		if key := ptr.Val(tag.Key); !slices.Contains(d.TagOrder, key) {
			d.TagOrder = append(d.TagOrder, key)
		}
	}
	return &gen.CreateDhcpOptionsResult{DhcpOptions: toDHCPOptions(d)}, store.DHCPOptions.Put(c.Tx, d)
}

func (a *API) deleteDhcpOptions(c *action.Call, in *gen.DeleteDhcpOptionsRequest) (*gen.DeleteDhcpOptionsResult, error) {
	d, err := resource.DHCPOptions.Require(c, ptr.Val(in.DhcpOptionsId))
	if err != nil {
		return nil, err
	}
	for v := range store.VPCsByAccount.All(c, c.Account) {
		if v.DHCPOptions == d.ID {
			return nil, apierr.New("DependencyViolation", "The dhcpOptions '%s' has dependencies and cannot be deleted.", d.ID)
		}
	}
	return &gen.DeleteDhcpOptionsResult{}, store.DHCPOptions.Delete(c.Tx, d.ID)
}

// associateDhcpOptions sets or removes a VPC's DHCP option set. Guests get the change when they renew their leases.
func (a *API) associateDhcpOptions(c *action.Call, in *gen.AssociateDhcpOptionsRequest) (*gen.AssociateDhcpOptionsResult, error) {
	set := ptr.Val(in.DhcpOptionsId)
	if set != noDHCPOptions {
		d, err := resource.DHCPOptions.Require(c, set)
		if err != nil {
			return nil, err
		}
		set = d.ID
	}
	vpc, err := resource.VPCs.Require(c, ptr.Val(in.VpcId))
	if err != nil {
		return nil, err
	}
	next := *vpc
	next.DHCPOptions = set
	return &gen.AssociateDhcpOptionsResult{}, store.VPCs.Put(c.Tx, &next)
}
