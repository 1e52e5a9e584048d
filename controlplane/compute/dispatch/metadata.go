package dispatch

import (
	"maps"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/guestidentity"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// metadata returns what a guest reads from the instance metadata service. b is the instance's current boot, its run on
// one host. A live migration creates a new boot, but must not change what the guest reads, so only the scheduled
// maintenance events may depend on b.
func (a *assigner) metadata(b *model.Boot, i *model.Instance) *agentpb.Metadata {
	m := &agentpb.Metadata{
		Account: i.Account, Region: i.Region, Zone: i.Zone, ZoneId: model.ZoneID(i.Zone), Partition: "aws", Domain: "amazonaws.com",
		AmiId: i.ImageID, LaunchIndex: int32(i.LaunchIndex), InstanceType: i.Type, ReservationId: i.ReservationID,
		KeyName: i.KeyName, PublicKey: i.PublicKey, UserData: i.UserData, Tags: i.Tags, RootDevice: i.RootDevice, Arch: i.Arch,
		HttpTokens: i.Metadata.HTTPTokens, HopLimit: int32(i.Metadata.HopLimit), HttpEndpoint: i.Metadata.HTTPEndpoint, InstanceTags: i.Metadata.InstanceTags,
		PendingUnixNano: i.LaunchTime.UnixNano(), Notices: a.blockDevices(i), Identity: guestidentity.Of(a.r, i),
	}
	maps.Copy(m.Notices, a.notices(b, i))

	if i.Metadata.HTTPIPv6 == "enabled" {
		m.HttpProtocolIpv6 = i.Metadata.HTTPIPv6
	}
	if p := i.Profile; p.ID != "" {
		m.Profile = &agentpb.InstanceProfile{Arn: p.ARN, Id: p.Profile, SinceUnix: p.Since.Unix()}
	}

	for n, e := range a.interfaces(i) {
		meta := a.interfaceMeta(e)
		m.Interfaces = append(m.Interfaces, meta)
		if n == 0 {
			m.Hostname, m.PublicHostname = a.hostname(i, e), meta.PublicHostname
			m.SecurityGroups = meta.GroupNames
		}
	}
	return m
}

// blockDevices returns the metadata entries below block-device-mapping/, by path. As on EC2, they leave out the volumes
// that were attached after the latest start, and the device names of data volumes have no /dev/ prefix.
func (a *assigner) blockDevices(i *model.Instance) map[string]string {
	const at = "block-device-mapping/"
	out := map[string]string{at + "root": i.RootDevice}

	n := 0
	for _, v := range lifecycle.DataVolumes(a.r, i) {
		if !v.IsCD() && !(v.Hotplugged && v.Attached.After(i.LaunchTime)) {
			n++
			out[at+"ebs"+strconv.Itoa(n)] = strings.TrimPrefix(v.Device, "/dev/")
		}
	}
	return out
}

// interfaceMeta returns what a guest reads from the metadata service about one of its network interfaces.
func (a *assigner) interfaceMeta(e *model.Interface) *agentpb.InterfaceMeta {
	meta := &agentpb.InterfaceMeta{
		Id: e.ID, Mac: e.MAC, DeviceIndex: int32(e.DeviceIndex), SubnetId: e.Subnet, VpcId: e.VPC,
		PrivateIp: addrString(e.PrivateIP), PublicIp: addrString(e.PublicIP), GroupIds: e.Groups, Owner: e.Account, Local: e.LAN != "",
		Ipv6Addresses: toStrings(e.IPv6Addrs()), Ipv6Prefixes: toStrings(e.IPv6Prefixes),
	}

	if s := store.Subnets.Get(a.r, e.Subnet); s != nil {
		meta.SubnetCidr, meta.SubnetIpv6Cidr = guestIPv4Range(s).String(), ipv6Block(s)
	}
	if v := store.VPCs.Get(a.r, e.VPC); v != nil {
		for _, c := range v.CIDRs() {
			meta.VpcCidrs = append(meta.VpcCidrs, c.String())
		}
		meta.PublicHostname, meta.VpcIpv6Cidrs = store.CloudDomain(a.r).Shown(publicNames(v, e)[0]), toStrings(v.IPv6CIDRs())
	}

	meta.Hostname = model.PrivateHostname(e.PrivateIP) + "." + model.PrivateDomain(e.Region)
	if e.IPv6Only() {
		meta.Hostname = e.Instance + "." + model.PrivateDomain(e.Region)
	}

	for _, s := range e.Secondary {
		meta.Secondary = append(meta.Secondary, &agentpb.AddressMeta{PrivateIp: addrString(s.IP), PublicIp: addrString(s.Public)})
	}
	for _, id := range e.Groups {
		if g := store.SecurityGroups.Get(a.r, id); g != nil {
			meta.GroupNames = append(meta.GroupNames, g.Name)
		}
	}
	return meta
}
