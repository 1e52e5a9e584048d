package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInstanceNames(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifyPrivateDnsNameOptions", Resource: "instance", Mutates: true}, a.modifyPrivateNames)
	wire.Check(r, "ModifyPrivateDnsNameOptions", func(in *gen.ModifyPrivateDnsNameOptionsRequest) error {
		return resource.CheckOneOf("privateDnsHostnameType", in.PrivateDnsHostnameType, model.NameByAddress, model.NameByResource)
	})
}

// checkNames validates the private DNS name options of a launch.
func checkNames(p *gen.PrivateDnsNameOptionsRequest) error {
	if p == nil {
		return nil
	}
	return resource.CheckOneOf("hostnameType", p.HostnameType, model.NameByAddress, model.NameByResource)
}

// named sets a new instance's DNS name options from the request, or else from the subnet of its primary interface.
func named(i *model.Instance, eni *model.Interface, s *model.Subnet, asked *gen.PrivateDnsNameOptionsRequest) {
	i.Hostname = model.NameByAddress
	if s != nil {
		i.Hostname, i.ARecord, i.AAAARecord = vpc.HostnameType(s), s.ARecord, s.AAAARecord
	}
	if asked != nil {
		i.Hostname, i.ARecord = ptr.Or(asked.HostnameType, i.Hostname), ptr.Or(asked.EnableResourceNameDnsARecord, i.ARecord)
		i.AAAARecord = ptr.Or(asked.EnableResourceNameDnsAAAARecord, i.AAAARecord)
	}
	i.HostPrivateDNS = privateLabel(i, eni)
}

// privateLabel is an instance's private DNS name without its domain.
func privateLabel(i *model.Instance, primary *model.Interface) string {
	if i.Hostname == model.NameByResource || primary.IPv6Only() {
		return i.ID
	}
	return model.PrivateHostname(primary.PrivateIP)
}

// instanceName is the private DNS name of an instance, in full; empty without an interface.
func instanceName(i *instanceRow) string {
	primary := i.primary()
	if primary == nil {
		return ""
	}
	return privateLabel(i.Instance, primary) + "." + model.PrivateDomain(i.Region)
}

// privateNames returns an instance's DNS name options. Rows from earlier releases get them from their subnet.
func privateNames(i *instanceRow) (kind string, record bool) {
	if i.primary().IPv6Only() { // also if it was adopted without these options
		return model.NameByResource, false
	}
	if i.Hostname == "" {
		s := store.Subnets.Get(i.r, i.SubnetID)
		return model.NameByAddress, s != nil && s.ARecord
	}
	return i.Hostname, i.ARecord
}

func toPrivateNames(i *instanceRow) *gen.PrivateDnsNameOptionsResponse {
	kind, record := privateNames(i)
	return &gen.PrivateDnsNameOptionsResponse{HostnameType: &kind, EnableResourceNameDnsARecord: &record, EnableResourceNameDnsAAAARecord: &i.AAAARecord}
}

// modifyPrivateNames changes an instance's private DNS name options. The hostname type can change only while the
// instance is stopped, because the guest sets its hostname at boot.
func (a *API) modifyPrivateNames(c *action.Call, in *gen.ModifyPrivateDnsNameOptionsRequest) (*gen.ModifyPrivateDnsNameOptionsResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	if in.PrivateDnsHostnameType == nil && in.EnableResourceNameDnsARecord == nil && in.EnableResourceNameDnsAAAARecord == nil {
		return nil, resource.MissingParameter("PrivateDnsHostnameType")
	}
	next := *i.Instance
	next.Hostname, next.ARecord = privateNames(i)
	next.Hostname = ptr.Or(in.PrivateDnsHostnameType, next.Hostname)
	next.ARecord = ptr.Or(in.EnableResourceNameDnsARecord, next.ARecord)
	next.AAAARecord = ptr.Or(in.EnableResourceNameDnsAAAARecord, next.AAAARecord)
	primary, was := i.primary(), i.Hostname
	switch {
	case primary == nil:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is %s: its hostname options cannot be changed.", i.ID, i.state.Name)
	case ptr.Val(in.EnableResourceNameDnsAAAARecord) && !store.Subnets.Get(c, primary.Subnet).DualStack():
		return nil, vpc.NoIPv6Block("EnableResourceNameDnsAAAARecord", primary.Subnet)
	case cmp.Or(was, model.NameByAddress) != next.Hostname && i.state != model.StateStopped:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in the 'stopped' state.", i.ID)
	}
	if err := vpc.CheckIPv6OnlyNames(store.Subnets.Get(c, primary.Subnet), next.Hostname, next.ARecord); err != nil {
		return nil, err
	}
	next.HostPrivateDNS = privateLabel(&next, primary)
	return &gen.ModifyPrivateDnsNameOptionsResult{Return: yes}, store.Instances.Put(c.Tx, &next)
}
