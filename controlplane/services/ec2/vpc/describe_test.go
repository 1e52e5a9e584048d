package vpc

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// lister calls a Describe and returns the ids that it shows and the next token.
type lister func(w *world, ids []string, filters []*gen.Filter, max *int64, token *string) ([]string, *string, error)

// describes has every paged Describe action of this package, with the error codes for its IDs.
var describes = map[string]struct {
	list    lister
	kind    resource.IDKind
	maximum int64
}{
	"DescribeVpcs": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeVpcs, &gen.DescribeVpcsRequest{VpcIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.Vpcs, func(x *gen.Vpc) *string { return x.VpcId }), out.NextToken, nil
	}, resource.VPCs.Kind, 1000},
	"DescribeSubnets": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeSubnets, &gen.DescribeSubnetsRequest{SubnetIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.Subnets, func(x *gen.Subnet) *string { return x.SubnetId }), out.NextToken, nil
	}, resource.Subnets.Kind, 1000},
	"DescribeRouteTables": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeRouteTables, &gen.DescribeRouteTablesRequest{RouteTableIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.RouteTables, func(x *gen.RouteTable) *string { return x.RouteTableId }), out.NextToken, nil
	}, resource.RouteTables.Kind, 100},
	"DescribeInternetGateways": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeInternetGateways, &gen.DescribeInternetGatewaysRequest{InternetGatewayIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.InternetGateways, func(x *gen.InternetGateway) *string { return x.InternetGatewayId }), out.NextToken, nil
	}, resource.InternetGateways.Kind, 1000},
	"DescribeNetworkInterfaces": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeNetworkInterfaces, &gen.DescribeNetworkInterfacesRequest{NetworkInterfaceIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.NetworkInterfaces, func(x *gen.NetworkInterface) *string { return x.NetworkInterfaceId }), out.NextToken, nil
	}, resource.Interfaces.Kind, 1000},
	"DescribeNetworkAcls": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeNetworkAcls, &gen.DescribeNetworkAclsRequest{NetworkAclIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.NetworkAcls, func(x *gen.NetworkAcl) *string { return x.NetworkAclId }), out.NextToken, nil
	}, resource.NetworkACLs.Kind, 1000},
	"DescribeDhcpOptions": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeDhcpOptions, &gen.DescribeDhcpOptionsRequest{DhcpOptionsIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.DhcpOptions, func(x *gen.DhcpOptions) *string { return x.DhcpOptionsId }), out.NextToken, nil
	}, resource.DHCPOptions.Kind, 1000},
	"DescribeSecurityGroups": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeSecurityGroups, &gen.DescribeSecurityGroupsRequest{GroupIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.SecurityGroups, func(x *gen.SecurityGroup) *string { return x.GroupId }), out.NextToken, nil
	}, resource.SecurityGroups.Kind, 1000},
	"DescribeSecurityGroupRules": {func(w *world, ids []string, f []*gen.Filter, max *int64, token *string) ([]string, *string, error) {
		out, err := ec2test.Look(w, w.api.describeSecurityGroupRules, &gen.DescribeSecurityGroupRulesRequest{SecurityGroupRuleIds: ids, Filters: f, MaxResults: max, NextToken: token})
		if err != nil {
			return nil, nil, err
		}
		return ec2test.IDs(out.SecurityGroupRules, func(x *gen.SecurityGroupRule) *string { return x.SecurityGroupRuleId }), out.NextToken, nil
	}, resource.SecurityRules.Kind, 1000},
}

func TestDescribeByID(t *testing.T) {
	w := newWorld(t)
	w.eni(w.Subnet("eu-central-1a"), "")
	other := w.as("999988887777", ec2test.Region)
	other.ensureNetwork("eu-central-1a")
	for name, d := range describes {
		all, next, err := d.list(w, nil, nil, nil, nil)
		if err != nil || len(all) == 0 || next != nil || !slices.IsSorted(all) {
			t.Fatalf("%s: %v, next %v, %v", name, all, next, err)
		}
		got, _, err := d.list(w, []string{all[0], all[0]}, nil, nil, nil)
		if err != nil || !slices.Equal(got, all[:1]) {
			t.Errorf("%s of %s twice: %v, %v", name, all[0], got, err)
		}
		unknown := d.kind.Prefix + "-0123456789abcdef0"
		for _, tt := range []struct {
			ids  []string
			code string
		}{
			{[]string{unknown}, d.kind.NotFoundCode},
			{[]string{all[0], unknown}, d.kind.NotFoundCode},
			{[]string{"x"}, d.kind.MalformedCode},
			{[]string{""}, d.kind.MalformedCode},
			{[]string{d.kind.Prefix + "-xyz"}, map[bool]string{true: d.kind.NotFoundCode, false: d.kind.MalformedCode}[d.kind.ByPrefix]},
			{[]string{unknown, "i-0123456789abcdef0"}, d.kind.MalformedCode},
			{[]string{strings.ToUpper(all[0])}, d.kind.MalformedCode},
		} {
			_, _, err := d.list(w, tt.ids, nil, nil, nil)
			ec2test.WantCode(t, err, tt.code, fmt.Sprint(name, tt.ids))
		}
		_, _, err = d.list(other, all[:1], nil, nil, nil)
		ec2test.WantCode(t, err, d.kind.NotFoundCode, name+" of another account's")
		got, _, err = d.list(w, all[:1], ec2test.Filter("tag:nobody", "*"), nil, nil)
		if err != nil || len(got) != 0 {
			t.Errorf("%s: ids and filters count together: %v, %v", name, got, err)
		}
	}
}

func TestDescribePages(t *testing.T) {
	w := newWorld(t)
	w.Update(func(tx *store.Tx) error { // twelve more of everything
		for n := range 12 {
			if err := copyRows(tx, n); err != nil {
				return err
			}
		}
		return nil
	})
	for name, d := range describes {
		all, _, err := d.list(w, nil, nil, nil, nil)
		require.NoError(t, err)
		var paged []string
		var token *string
		for {
			rows, next, err := d.list(w, nil, nil, new(int64(5)), token)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			paged = append(paged, rows...)
			if token = next; token == nil {
				break
			}
			if len(rows) != 5 {
				t.Fatalf("%s: a page of %d", name, len(rows))
			}
		}
		if !slices.Equal(all, paged) || (name != "DescribeNetworkInterfaces" && len(all) < 13) {
			t.Errorf("%s in pages:\n%v, at once:\n%v", name, paged, all)
		}
		for _, max := range []int64{-1, 0, 4, d.maximum + 1} {
			_, _, err := d.list(w, nil, nil, &max, nil)
			ec2test.WantCode(t, err, "InvalidParameterValue", fmt.Sprint(name, " MaxResults ", max))
		}
		_, _, err = d.list(w, nil, nil, nil, new("made-up"))
		ec2test.WantCode(t, err, "InvalidNextToken", name)
	}
	_, token, _ := describes["DescribeSubnets"].list(w, nil, nil, new(int64(5)), nil)
	_, _, err := describes["DescribeVpcs"].list(w, nil, nil, nil, token)
	ec2test.WantCode(t, err, "InvalidNextToken", "a token of another action")
	_, _, err = describes["DescribeSubnets"].list(w.as("999988887777", ec2test.Region), nil, nil, nil, token)
	ec2test.WantCode(t, err, "InvalidNextToken", "a token of another account")
}

// copyRows adds a row to each network table, only to increase the number of rows.
func copyRows(tx *store.Tx, n int) error {
	// The whole random part is replaced. A copy that kept most of it could get the original's ID, and overwrite it.
	id := func(old string) string {
		prefix, _, _ := strings.Cut(old, "-")
		return fmt.Sprintf("%s-%017x", prefix, n+1)
	}
	v := *ec2test.First(store.VPCs.List(tx))
	v.ID, v.Default = id(v.ID), false
	s := *ec2test.First(store.Subnets.List(tx))
	s.VNI = 0
	s.ID = id(s.ID)
	rt := *ec2test.First(store.RouteTables.List(tx))
	rt.ID = id(rt.ID)
	g := *ec2test.First(store.InternetGateways.List(tx))
	g.ID = id(g.ID)
	acl := *ec2test.First(store.NetworkACLs.List(tx))
	acl.ID = id(acl.ID)
	o := *ec2test.First(store.DHCPOptions.List(tx))
	o.ID = id(o.ID)
	sg := *ec2test.First(store.SecurityGroups.List(tx))
	sg.ID, sg.Name = id(sg.ID), fmt.Sprint("copy", n)
	r := *ec2test.First(store.SecurityRules.List(tx))
	r.ID = id(r.ID)
	for _, put := range []func() error{
		func() error { return store.VPCs.Put(tx, &v) }, func() error { return store.Subnets.Put(tx, &s) },
		func() error { return store.RouteTables.Put(tx, &rt) }, func() error { return store.InternetGateways.Put(tx, &g) },
		func() error { return store.NetworkACLs.Put(tx, &acl) }, func() error { return store.DHCPOptions.Put(tx, &o) },
		func() error { return store.SecurityGroups.Put(tx, &sg) }, func() error { return store.SecurityRules.Put(tx, &r) },
	} {
		if err := put(); err != nil {
			return err
		}
	}
	return nil
}

// TestFilterValues tries a matching value and a near miss for each filter that can match.
func TestFilterValues(t *testing.T) {
	w := newWorld(t)
	vpc, subnet, group := w.DefaultVPC(), w.Subnet("eu-central-1a"), w.DefaultGroup()
	eni := w.eni(subnet, "i-0123456789abcdef0")
	w.Update(func(tx *store.Tx) error {
		row := *store.Interfaces.Get(tx, eni.ID)
		row.PublicIP = netip.MustParseAddr("100.127.0.5")
		return store.Interfaces.Put(tx, &row)
	})
	eni = store.Interfaces.Get(w.DB.Stale(), eni.ID)
	web := w.group("web")
	ec2test.Must(w, ec2test.Do, w.api.authorizeIngress, &gen.AuthorizeSecurityGroupIngressRequest{GroupId: &web, IpPermissions: []*gen.IpPermission{
		{IpProtocol: new("tcp"), FromPort: new(int64(80)), ToPort: new(int64(81)), IpRanges: []*gen.IpRange{{CidrIp: new("10.1.0.0/16")}}},
		{IpProtocol: new("udp"), FromPort: new(int64(53)), ToPort: new(int64(53)), UserIdGroupPairs: []*gen.UserIdGroupPair{{GroupId: &group.ID}}},
	}})
	table := ec2test.First(store.RouteTables.List(w.DB.Stale()))
	gateway := ec2test.First(store.InternetGateways.List(w.DB.Stale()))
	acl := ec2test.First(store.NetworkACLs.List(w.DB.Stale()))
	for _, tt := range []struct {
		action string
		want   string // the id that all filters must find
		values map[string]string
	}{
		{"DescribeVpcs", vpc.ID, map[string]string{"cidr": "172.31.0.0/16", "cidrBlock": "172.31.0.0/16", "vpcId": vpc.ID, "cidr-block-association.cidr-block": "172.31.0.0/*", "cidr-block-association.state": "associated", "cidr-block-association.association-id": "vpc-cidr-assoc-*", "dhcp-options-id": vpc.DHCPOptions, "is-default": "true", "isDefault": "true", "owner-id": ec2test.Account, "state": "available", "vpc-id": vpc.ID}},
		{"DescribeSubnets", subnet.ID, map[string]string{"availability-zone": "eu-central-1a", "availabilityZone": "*1a", "vpcId": vpc.ID, "availability-zone-id": "euc1-az1", "availabilityZoneId": "euc1-az1", "available-ip-address-count": "4090", "cidr-block": "172.31.0.0/20", "cidr": "172.31.0.0/20", "cidrBlock": "172.31.0.?/20", "default-for-az": "true", "defaultForAz": "true", "enable-dns64": "false", "ipv6-native": "false", "map-public-ip-on-launch": "true", "owner-id": ec2test.Account, "state": "available", "subnet-arn": "arn:aws:ec2:eu-central-1:" + ec2test.Account + ":subnet/" + subnet.ID, "subnet-id": subnet.ID, "vpc-id": vpc.ID, "private-dns-name-options-on-launch.hostname-type": "ip-name"}},
		{"DescribeRouteTables", table.ID, map[string]string{"association.main": "true", "association.route-table-association-id": table.MainID, "association.route-table-id": table.ID, "owner-id": ec2test.Account, "route-table-id": table.ID, "route.destination-cidr-block": "0.0.0.0/0", "route.gateway-id": gateway.ID, "route.origin": "CreateRoute", "route.state": "active", "vpc-id": vpc.ID}},
		{"DescribeInternetGateways", gateway.ID, map[string]string{"attachment.state": "available", "attachment.vpc-id": vpc.ID, "internet-gateway-id": gateway.ID, "owner-id": ec2test.Account}},
		{"DescribeNetworkInterfaces", eni.ID, map[string]string{"addresses.association.owner-id": "amazon", "addresses.association.public-ip": "100.127.0.5", "addresses.primary": "true", "addresses.private-ip-address": eni.PrivateIP.String(), "association.ip-owner-id": "amazon", "association.public-ip": "100.127.0.*", "association.public-dns-name": "ec2-100-127-0-5.eu-central-1.compute.amazonaws.com", "attachment.attach-time": eni.Attached.UTC().Format("2006-01-02T15:*"), "attachment.attachment-id": eni.AttachmentID, "attachment.delete-on-termination": "true", "attachment.device-index": "0", "attachment.instance-id": "i-0123456789abcdef0", "attachment.instance-owner-id": ec2test.Account, "attachment.status": "attaching", "availability-zone": "eu-central-1a", "description": "for tests", "group-id": group.ID, "group-name": "default", "interface-type": "interface", "mac-address": eni.MAC, "network-interface-id": eni.ID, "owner-id": ec2test.Account, "private-dns-name": "ip-172-31-*.eu-central-1.compute.internal", "private-ip-address": eni.PrivateIP.String(), "requester-managed": "false", "source-dest-check": "true", "status": "in-use", "subnet-id": subnet.ID, "tag:Name": "eni", "tag-key": "Name", "vpc-id": vpc.ID}},
		{"DescribeNetworkAcls", acl.ID, map[string]string{"association.association-id": acl.Subnets[subnet.ID], "association.network-acl-id": acl.ID, "association.subnet-id": subnet.ID, "default": "true", "entry.cidr": "0.0.0.0/0", "entry.egress": "true", "entry.protocol": "-1", "entry.rule-action": "deny", "entry.rule-number": "32767", "network-acl-id": acl.ID, "owner-id": ec2test.Account, "vpc-id": vpc.ID}},
		{"DescribeDhcpOptions", vpc.DHCPOptions, map[string]string{"dhcp-options-id": vpc.DHCPOptions, "key": "domain-name", "value": "AmazonProvidedDNS", "owner-id": ec2test.Account}},
		{"DescribeSecurityGroups", web, map[string]string{"description": "for tests", "egress.ip-permission.cidr": "0.0.0.0/0", "egress.ip-permission.protocol": "-1", "group-id": web, "group-name": "web", "ip-permission.cidr": "10.1.0.0/16", "ip-permission.from-port": "80", "ip-permission.to-port": "81", "ip-permission.group-id": group.ID, "ip-permission.group-name": "default", "ip-permission.protocol": "udp", "ip-permission.user-id": ec2test.Account, "owner-id": ec2test.Account, "vpc-id": vpc.ID}},
	} {
		d := describes[tt.action]
		for f, value := range tt.values {
			got, _, err := d.list(w, nil, ec2test.Filter(f, value), nil, nil)
			if err != nil || !slices.Contains(got, tt.want) {
				t.Errorf("%s by %s=%s: %v, %v", tt.action, f, value, got, err)
			}
			got, _, err = d.list(w, nil, ec2test.Filter(f, strings.ReplaceAll(value, "*", "")+"!"), nil, nil)
			if err != nil || len(got) != 0 {
				t.Errorf("%s by %s=%s!: %v, %v", tt.action, f, value, got, err)
			}
		}
	}
	got, _, err := describes["DescribeSecurityGroups"].list(w, nil, append(ec2test.Filter("ip-permission.protocol", "udp"), ec2test.Filter("ip-permission.cidr", "10.1.0.0/16")...), nil, nil)
	if err != nil || !slices.Equal(got, []string{web}) {
		t.Errorf("filters that different rules match: %v, %v", got, err)
	}
}

func BenchmarkDescribe5000Interfaces(b *testing.B) {
	w := newWorld(b)
	subnet := &model.Subnet{ID: "subnet-0123456789abcdef0", Owned: model.Owned{Account: w.Account, Region: w.Region}, VPC: w.DefaultVPC().ID, Zone: "eu-central-1a", CIDR: defaultVPCBlock}
	w.Update(func(tx *store.Tx) error {
		c := w.Call(tx)
		for range 5000 {
			if _, err := CreateInterface(tx, model.Owned{Account: c.Account, Region: c.Region}, InterfaceSpec{Subnet: subnet}); err != nil {
				return err
			}
		}
		return nil
	})
	req := &gen.DescribeNetworkInterfacesRequest{Filters: ec2test.Filter("subnet-id", subnet.ID), MaxResults: new(int64(1000))}
	var h func(*action.Call, *gen.DescribeNetworkInterfacesRequest) (*gen.DescribeNetworkInterfacesResult, error) = w.api.describeNetworkInterfaces
	for b.Loop() {
		if out := ec2test.Must(w, ec2test.Look, h, req); len(out.NetworkInterfaces) != 1000 {
			b.Fatal(len(out.NetworkInterfaces))
		}
	}
}
