package recovery

import (
	"bytes"
	"encoding/json"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var testKey = bytes.Repeat([]byte{7}, 32)

// newCloud returns the root of an account in a cloud whose host can load recovered volumes.
func newCloud(t testing.TB, changes ...func(*services.Config)) *servicetest.Caller {
	c := servicetest.NewCaller(t, "ec2", changes...)
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Features = append(h.Features, model.FeatureSites)
		h.Repository = "repo-1"
		return store.Hosts.Put(tx, &h)
	})
	return c
}

// newShop returns a cloud with a router in a public subnet and a database in a private one.
func newShop(t testing.TB) *servicetest.Caller {
	c := newCloud(t)
	create := func(name, path, request string) { c.Vars[name] = c.Do("%s", request).Get(path) }
	c.Vars["image"] = servicetest.Image

	create("vpc", "Vpc.VpcId", `CreateVpc {"CidrBlock":"10.7.0.0/16"}`)
	c.Do(`AssociateVpcCidrBlock {"VpcId":"$vpc","CidrBlock":"10.8.0.0/16"}`)
	c.Do(`ModifyVpcAttribute {"VpcId":"$vpc","EnableDnsHostnames":{"Value":true}}`)
	create("dhcp", "DhcpOptions.DhcpOptionsId", `CreateDhcpOptions {"DhcpConfiguration":[{"Key":"domain-name","Value":["shop.test"]}]}`)
	c.Do(`AssociateDhcpOptions {"VpcId":"$vpc","DhcpOptionsId":"$dhcp"}`)
	create("front", "Subnet.SubnetId", `CreateSubnet {"VpcId":"$vpc","CidrBlock":"10.7.1.0/24"}`)
	create("back", "Subnet.SubnetId", `CreateSubnet {"VpcId":"$vpc","CidrBlock":"10.8.2.0/24"}`)
	c.Do(`ModifySubnetAttribute {"SubnetId":"$front","MapPublicIpOnLaunch":{"Value":true}}`)

	create("igw", "InternetGateway.InternetGatewayId", `CreateInternetGateway {}`)
	c.Do(`AttachInternetGateway {"VpcId":"$vpc","InternetGatewayId":"$igw"}`)
	create("outer", "RouteTable.RouteTableId", `CreateRouteTable {"VpcId":"$vpc"}`)
	c.Do(`AssociateRouteTable {"RouteTableId":"$outer","SubnetId":"$front"}`)
	c.Do(`CreateRoute {"RouteTableId":"$outer","DestinationCidrBlock":"0.0.0.0/0","GatewayId":"$igw"}`)
	create("eip", "AllocationId", `AllocateAddress {}`)
	create("nat", "NatGateway.NatGatewayId", `CreateNatGateway {"SubnetId":"$front","AllocationId":"$eip","PrivateIpAddress":"10.7.1.200"}`)
	create("inner", "RouteTable.RouteTableId", `CreateRouteTable {"VpcId":"$vpc"}`)
	c.Do(`AssociateRouteTable {"RouteTableId":"$inner","SubnetId":"$back"}`)
	c.Do(`CreateRoute {"RouteTableId":"$inner","DestinationCidrBlock":"0.0.0.0/0","NatGatewayId":"$nat"}`)

	create("acl", "NetworkAcl.NetworkAclId", `CreateNetworkAcl {"VpcId":"$vpc"}`)
	c.Do(`CreateNetworkAclEntry {"NetworkAclId":"$acl","RuleNumber":10,"Egress":false,"Protocol":"6","RuleAction":"deny",
		"CidrBlock":"10.7.9.0/24","PortRange":{"From":22,"To":23}}`)
	c.Do(`CreateNetworkAclEntry {"NetworkAclId":"$acl","RuleNumber":20,"Egress":true,"Protocol":"1","RuleAction":"allow",
		"CidrBlock":"0.0.0.0/0","Icmp":{"Type":8,"Code":-1}}`)
	create("association", "NetworkAcls.0.Associations.0.NetworkAclAssociationId",
		`DescribeNetworkAcls {"Filter":[{"Name":"association.subnet-id","Value":["$back"]}]}`)
	c.Do(`ReplaceNetworkAclAssociation {"AssociationId":"$association","NetworkAclId":"$acl"}`)

	create("web", "GroupId", `CreateSecurityGroup {"VpcId":"$vpc","GroupName":"web","GroupDescription":"the web"}`)
	create("sql", "GroupId", `CreateSecurityGroup {"VpcId":"$vpc","GroupName":"sql","GroupDescription":"the database"}`)
	c.Do(`AuthorizeSecurityGroupIngress {"GroupId":"$web","IpProtocol":"tcp","FromPort":443,"ToPort":443,"CidrIp":"0.0.0.0/0"}`)
	c.Do(`AuthorizeSecurityGroupIngress {"GroupId":"$sql","IpPermissions":[
		{"IpProtocol":"tcp","FromPort":5432,"ToPort":5432,"Groups":[{"GroupId":"$web","Description":"shop"}]}]}`)
	c.Do(`RevokeSecurityGroupEgress {"GroupId":"$sql","IpPermissions":[{"IpProtocol":"-1","IpRanges":[{"CidrIp":"0.0.0.0/0"}]}]}`)

	create("router", "Instances.0.InstanceId", `RunInstances {"ImageId":"$image","InstanceType":"t3.micro","MinCount":1,"MaxCount":1,
		"SubnetId":"$front","SecurityGroupId":["$web"],"PrivateIpAddress":"10.7.1.10","UserData":"aGVsbG8=",
		"TagSpecification":[{"ResourceType":"instance","Tag":[{"Key":"Name","Value":"router"},{"Key":"mica:start-order","Value":"1"}]}]}`)
	c.Do(`ModifyInstanceAttribute {"InstanceId":"$router","SourceDestCheck":{"Value":false}}`)
	c.Do(`CreateRoute {"RouteTableId":"$inner","DestinationCidrBlock":"10.99.0.0/16","InstanceId":"$router"}`)
	create("db", "Instances.0.InstanceId", `RunInstances {"ImageId":"$image","InstanceType":"m5.large","MinCount":1,"MaxCount":1,
		"DisableApiTermination":true,"MetadataOptions":{"HttpTokens":"required","HttpPutResponseHopLimit":3},
		"NetworkInterface":[
			{"DeviceIndex":0,"SubnetId":"$back","SecurityGroupId":["$sql"],
				"PrivateIpAddresses":[{"PrivateIpAddress":"10.8.2.20","Primary":true},{"PrivateIpAddress":"10.8.2.21","Primary":false}]},
			{"DeviceIndex":1,"SubnetId":"$front","SecurityGroupId":["$sql","$web"],"PrivateIpAddress":"10.7.1.20"}],
		"BlockDeviceMapping":[{"DeviceName":"/dev/sdf",
			"Ebs":{"VolumeSize":20,"VolumeType":"io2","Iops":500,"Encrypted":true,"DeleteOnTermination":false}}],
		"TagSpecification":[{"ResourceType":"instance","Tag":[{"Key":"Name","Value":"db"},{"Key":"mica:start-order","Value":"2"}]}]}`)
	return c
}

// senderOf pretends that each volume has a snapshot.
func senderOf(c *servicetest.Caller, site string) Sender {
	s := Sender{State: c.DB.Stale(), Site: site, Snapshots: map[string]*model.Snapshot{}}
	s.Key = func(*model.Snapshot) ([]byte, error) { return testKey, nil }
	for v := range store.Volumes.List(s.State) {
		s.Snapshots[v.ID] = &model.Snapshot{ID: strings.Replace(v.ID, "vol-", "snap-", 1)}
	}
	return s
}

// describe returns a cloud's description as the other site reads it.
func describe(t testing.TB, c *servicetest.Caller, site string) *Description {
	t.Helper()
	sealed, err := senderOf(c, site).DescribeCloud().Seal(testKey)
	require.NoError(t, err)
	d, err := Open(sealed, testKey)
	require.NoError(t, err)
	return d
}

// recoverAll returns the outcomes by the instances' names.
func recoverAll(t testing.TB, c *servicetest.Caller, d *Description, change ...func(*Receiver)) map[string]Outcome {
	t.Helper()
	all := map[string]Outcome{}
	c.Update(func(tx *store.Tx) (err error) {
		r := &Receiver{Context: t.Context(), Tx: tx, Env: c.Env, Description: d, Options: Options{
			Site: "home", Account: servicetest.Account, DefaultRegion: servicetest.Region,
			Repository: "site/home/" + strings.Repeat("0", 64), Host: "host-1", NewIdentity: true,
		}}
		for _, change := range change {
			change(r)
		}
		for n := range d.Instances {
			if all[d.Instances[n].Name()], err = r.Recover(&d.Instances[n]); err != nil {
				return err
			}
		}
		return nil
	})
	return all
}

func wantAction(t *testing.T, out Outcome, action Action, reason string) {
	t.Helper()
	if out.Action != action || !strings.Contains(out.Error, reason) {
		t.Errorf("got %+v, want %s %q", out, action, reason)
	}
}

var differsByCloud = regexp.MustCompile(`(?m)^\s*"(origin|mica:recovered-from)": .*\n|\b([a-z]+)-[0-9a-f]{17}\b|100\.127\.0\.\d+|,$`)

// essence returns the lines of a description without the IDs, in an order that does not depend on them.
func essence(t *testing.T, d *Description) []string {
	text, err := json.MarshalIndent(d, "", " ")
	require.NoError(t, err)
	lines := strings.Split(differsByCloud.ReplaceAllString(string(text), "$2"), "\n")
	slices.Sort(lines)
	return slices.DeleteFunc(lines, func(line string) bool { return slices.Contains([]string{`"tags": {`, "}"}, strings.TrimSpace(line)) })
}

func TestARecoveredCloudHasTheSameDescription(t *testing.T) {
	sent, office := describe(t, newShop(t), "office"), newCloud(t)
	for name, out := range recoverAll(t, office, sent) {
		if out.Action != Launch || !out.Runs || len(out.Notes) > 0 {
			t.Fatalf("%s: %+v", name, out)
		}
		office.Vars[name] = out.Instance
	}
	if diff := cmp.Diff(essence(t, sent), essence(t, describe(t, office, "home"))); diff != "" {
		t.Error(diff)
	}

	// The lines do not show what refers to what.
	db := office.Do(`DescribeInstances {"InstanceId":["$db"]}`).Want("Reservations.0.Instances.0.PrivateIpAddress", "10.8.2.20")
	router := office.Do(`DescribeInstances {"InstanceId":["$router"]}`).Want("Reservations.0.Instances.0.SourceDestCheck", "false")
	office.Vars["sql"] = db.Get("Reservations.0.Instances.0.SecurityGroups.0.GroupId")
	office.Vars["back"] = db.Get("Reservations.0.Instances.0.SubnetId")
	office.Do(`DescribeSecurityGroups {"GroupId":["$sql"]}`).Want("SecurityGroups.0.IpPermissionsEgress.#", "0").
		Want("SecurityGroups.0.IpPermissions.0.UserIdGroupPairs.0.GroupId", router.Get("Reservations.0.Instances.0.SecurityGroups.0.GroupId"))
	office.Do(`DescribeRouteTables {"Filter":[{"Name":"association.subnet-id","Value":["$back"]},{"Name":"route.instance-id","Value":["$router"]}]}`).
		Want("RouteTables.#", "1")

	// The account gets nothing that refers to the copy.
	office.Do(`DescribeSnapshots {"Owner":["self"]}`).Want("Snapshots.#", "0")
	office.Do(`DescribeImages {"Owner":["self"]}`).Want("Images.#", "0")
	for _, out := range recoverAll(t, office, sent) {
		wantAction(t, out, Existing, "")
	}
}

func TestTheKeyOfAnEncryptedDiskIsNotStoredInPlainText(t *testing.T) {
	office := newCloud(t)
	recoverAll(t, office, describe(t, newShop(t), "office"))

	v, encrypted := office.DB.Stale(), 0
	for volume := range store.Volumes.List(v) {
		if volume.KMSKey == "" {
			continue
		}
		encrypted++
		if x := store.Snapshots.Get(v, volume.SnapshotID); x.KMSKey == "" || bytes.Contains(x.Key, testKey) {
			t.Errorf("%s loads from %+v", volume.ID, x)
		}
	}
	if encrypted != 1 {
		t.Errorf("%d volumes are encrypted, want 1", encrypted)
	}
}

func TestADrillHasNoWayOut(t *testing.T) {
	office := newCloud(t)
	before := store.InternetGateways.Len(office.DB.Stale())
	for _, out := range recoverAll(t, office, describe(t, newShop(t), "office"), func(r *Receiver) { r.Drill = true }) {
		wantAction(t, out, Launch, "")
	}

	v := office.DB.Stale()
	if store.InternetGateways.Len(v) != before || store.NATGateways.Len(v) > 0 || store.ElasticIPs.Len(v) > 0 {
		t.Error("the drill has a gateway or an Elastic IP")
	}
	for n := range store.Interfaces.List(v) {
		if n.AutoPublicIP || n.PublicIP.IsValid() {
			t.Errorf("%s has a public address", n.ID)
		}
	}
	if d := describe(t, office, "third"); len(d.Instances) != 2 {
		t.Fatalf("%d instances are described without a row for their site", len(d.Instances))
	}
	office.Update(func(tx *store.Tx) error { return store.Sites.Put(tx, &model.Site{Name: "home"}) })
	if d := describe(t, office, "third"); len(d.Instances) > 0 {
		t.Error("a drill's instances are sent to another site")
	}
}

func TestAnInstanceRunsWithLessThanItHad(t *testing.T) {
	d := describe(t, newShop(t), "office")
	router := &d.Instances[0]
	router.Type, router.VCPUs, router.MemoryMiB = "home.special", 2, 1024
	office := newCloud(t, func(c *services.Config) { c.EC2.PublicPool = netip.Prefix{} })

	out := recoverAll(t, office, d)["router"]
	wantAction(t, out, Launch, "")
	for _, want := range []string{"custom.2cpu-1gib in place of home.special", "the NAT gateway"} {
		if !strings.Contains(strings.Join(out.Notes, "\n"), want) {
			t.Errorf("want %q in %q", want, out.Notes)
		}
	}
}

func TestAReservedAddressGoesToItsInstance(t *testing.T) {
	office := newCloud(t)
	reserved := office.Do(`AllocateAddress {"TagSpecification":[{"ResourceType":"elastic-ip","Tag":[{"Key":"mica:recovery-for","Value":"home/router"}]}]}`)
	office.Vars["router"] = recoverAll(t, office, describe(t, newShop(t), "office"))["router"].Instance
	office.Do(`DescribeInstances {"InstanceId":["$router"]}`).Want("Reservations.0.Instances.0.PublicIpAddress", reserved.Get("PublicIp"))
}
