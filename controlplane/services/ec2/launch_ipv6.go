package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// checkLaunchIPv6 checks the IPv6 parameters of one interface. most is the launch's maximum number of instances.
func checkLaunchIPv6(s *gen.InstanceNetworkInterfaceSpecification, most int64) error {
	q, err := vpc.ParseIPv6Request(s)
	switch {
	case err != nil:
		return err
	case most > 1 && len(q.Addresses)+len(q.Prefixes) > 0:
		return apierr.New("InvalidParameterCombination", "IPv6 addresses or prefixes cannot be specified when launching multiple instances")
	case s.NetworkInterfaceId != nil && q.Total() > 0:
		return apierr.New("InvalidParameterCombination", "IPv6 addresses or prefixes cannot be specified for an existing network interface")
	}
	return nil
}

// resolveIPv6 sets n.ipv6 to the IPv6 addresses that the specification s asks for, and checks them against the instance
// type's limit.
func (n *nic) resolveIPv6(l *launch, s *gen.InstanceNetworkInterfaceSpecification) (err error) {
	if names := l.in.PrivateDnsNameOptions; n.index == 0 && names != nil {
		if err := vpc.CheckIPv6OnlyNames(n.subnet, ptr.Val(names.HostnameType), ptr.Val(names.EnableResourceNameDnsARecord)); err != nil {
			return err
		}
	}

	spec := *s
	if n.index == 0 && ptr.Val(l.in.EnablePrimaryIpv6) {
		spec.PrimaryIpv6 = new(true)
	}
	if n.ipv6, err = vpc.ParseIPv6Request(&spec); err != nil {
		return err
	}

	count := n.ipv6.InSubnet(n.subnet).Total()
	if n.existing != nil {
		eni := *n.existing
		if err := vpc.SetPrimaryIPv6(&eni, eni.PrimaryIPv6 || n.ipv6.Primary); err != nil {
			return err
		}
		n.existing, count = &eni, vpc.IPv6Count(&eni)
	}
	if count > l.instanceType.Addresses {
		return vpc.IPv6LimitExceeded(l.instanceType.Addresses)
	}
	return nil
}

// subnetIn returns the subnet that the interface would use in a zone: its explicit subnet, or else the zone's default
// subnet, or else nil.
func (n *nic) subnetIn(c *action.Call, zone string) *model.Subnet {
	if n.subnet != nil {
		return n.subnet
	}
	s, _ := vpc.DefaultSubnet(c, zone) // a missing default subnet is reported later, by resolveSubnetsAndGroups
	return s
}

// keepIPv6Zones removes from l.zones each zone in which the launch needs IPv6 but the subnet has no IPv6 address range.
// It fails if no zone is left.
func (l *launch) keepIPv6Zones(c *action.Call) error {
	var refusal error
	l.zones = slices.DeleteFunc(l.zones, func(zone string) bool {
		for _, n := range l.nics {
			switch s := n.subnetIn(c, zone); {
			case s == nil || s.DualStack():
				continue
			case n.ipv6.InSubnet(s).Total() > 0:
				refusal = vpc.NoIPv6Block("IPv6 addresses", s.ID)
			case n.index == 0 && ptr.Val(ptr.Val(l.in.PrivateDnsNameOptions).EnableResourceNameDnsAAAARecord):
				refusal = vpc.NoIPv6Block("EnableResourceNameDnsAAAARecord", s.ID)
			default:
				continue
			}
			return true
		}
		return false
	})
	if len(l.zones) == 0 {
		return refusal
	}
	return nil
}

// dualStack reports whether, in any of the zones, an interface of the launch would be in a subnet that has IPv6.
func (l *launch) dualStack(c *action.Call, zones []string) bool {
	return slices.ContainsFunc(zones, func(zone string) bool {
		return slices.ContainsFunc(l.nics, func(n nic) bool { return n.subnetIn(c, zone).DualStack() })
	})
}

// checkMetadataStorable refuses to enable IPv6 for the instance metadata service until all servers are upgraded,
// because an older server would not pass that option to the hosts.
func checkMetadataStorable(c *action.Call, o model.MetadataOptions) error {
	if o.HTTPIPv6 == "enabled" && !c.Knows(schema.IPv6) {
		return store.ErrUpgrading
	}
	return nil
}

// noIPv6Hosts returns the error for a launch or a start that failed because no suitable host supports IPv6.
func noIPv6Hosts(zones []string) error {
	return apierr.New("Unsupported", "The requested configuration is currently not supported: the subnet has an IPv6 CIDR block, and "+
		"no suitable host in the Availability Zone (%s) supports IPv6. The operator can see why with `mica doctor`.", strings.Join(zones, ", "))
}
