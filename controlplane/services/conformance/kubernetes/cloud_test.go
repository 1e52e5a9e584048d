package kubernetes

import (
	"errors"
	"log/slog"
	"net/netip"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

// clusterTag marks the resources of the cluster "demo".
const clusterTag = "kubernetes.io/cluster/demo"

// cloud has a host in each of two zones, and what a cluster's installer creates: $vpc with the public subnets $subnetA
// and $subnetB, their route table $routes, the security group $nodeGroup, and the running instance $node in $subnetA.
type cloud struct {
	t      *testing.T
	db     *store.Memory
	env    *kit.Env
	server *server.Server
	vars   map[string]string
	// admin is an IAM user with all permissions.
	admin *client
}

func newCloud(t *testing.T) *cloud {
	t.Helper()
	const region = servicetest.Region
	log := slog.New(slog.DiscardHandler)
	zones := []ec2.Zone{{Name: region + "a", ID: "euc1-az1"}, {Name: region + "b", ID: "euc1-az2"}}
	c := &cloud{t: t, db: servicetest.NewDB(t), vars: map[string]string{
		"account": servicetest.Account, "region": region, "zoneA": zones[0].Name, "zoneB": zones[1].Name, "image": servicetest.Image,
	}}
	c.env = services.New(services.Config{
		Env: kit.Env{Log: log, Operator: servicetest.Operator, Keys: seal.New()},
		EC2: ec2.Deps{Regions: []ec2.Region{{Name: region, Zones: zones}}, PublicPool: netip.MustParsePrefix("100.127.0.0/24")},
	})
	var err error
	c.server, err = server.New(server.Config{Regions: []string{region}, Access: c.env.Access, Log: log}, c.db, c.env.Registry,
		server.Signed(&auth.Verifier{Lookup: auth.FromStore(c.db), Sessions: auth.SessionsFrom(c.db)}))
	require.NoError(t, err)
	c.update(func(tx *store.Tx) error {
		a := *store.Hosts.Get(tx, "host-1")
		a.Repository, a.Features = "repository", []string{model.FeatureBalancer, model.FeatureBalancerRewrites}
		b := a
		b.ID, b.Name, b.Zone = "host-2", "host-2", zones[1].Name
		return errors.Join(store.Hosts.Put(tx, &a), store.Hosts.Put(tx, &b), auth.EnsureSeal(tx))
	})
	key := store.AccessKeys.Get(c.db.Stale(), "AK"+servicetest.Account)
	root := &client{cloud: c, key: key.ID, secret: key.Secret}
	root.do("iam:CreateUser UserName=admin")
	root.do("iam:AttachUserPolicy UserName=admin PolicyArn=arn:aws:iam::aws:policy/AdministratorAccess")
	made := root.do("iam:CreateAccessKey UserName=admin")
	c.admin = &client{cloud: c, key: made.get("AccessKey.AccessKeyId"), secret: made.get("AccessKey.SecretAccessKey")}
	c.install()
	if t.Failed() {
		t.FailNow()
	}
	return c
}

func (c *cloud) install() {
	const owned = clusterTag + "=owned karpenter.sh/discovery=demo"
	a := c.admin
	a.do("CreateVpc CidrBlock=10.0.0.0/16").keep("vpc", "vpc.vpcId")
	a.do("ModifyVpcAttribute VpcId=$vpc EnableDnsHostnames.Value=true")
	a.do("CreateInternetGateway").keep("gateway", "internetGateway.internetGatewayId")
	a.do("AttachInternetGateway InternetGatewayId=$gateway VpcId=$vpc")
	a.do("CreateRouteTable VpcId=$vpc"+tagged(owned, "route-table")).keep("routes", "routeTable.routeTableId")
	a.do("CreateRoute RouteTableId=$routes DestinationCidrBlock=0.0.0.0/0 GatewayId=$gateway")
	for zone, cidr := range map[string]string{"A": "10.0.1.0/24", "B": "10.0.2.0/24"} {
		a.do("CreateSubnet VpcId=$vpc AvailabilityZone=$zone"+zone+" CidrBlock="+cidr+tagged(owned+" kubernetes.io/role/elb=1", "subnet")).
			keep("subnet"+zone, "subnet.subnetId")
		a.do("AssociateRouteTable RouteTableId=$routes SubnetId=$subnet" + zone)
	}
	a.do("CreateSecurityGroup VpcId=$vpc GroupName=nodes GroupDescription=nodes"+tagged(owned, "security-group")).keep("nodeGroup", "groupId")
	a.do("RunInstances ImageId=$image InstanceType=m5.large MinCount=1 MaxCount=1 SubnetId=$subnetA PrivateIpAddress=10.0.1.10 "+
		"SecurityGroupId.1=$nodeGroup"+tagged(owned, "instance")).keep("node", "instancesSet.instanceId")
	c.settle()
}

// role returns a session of a new role whose policy has the statements.
func (c *cloud) role(statements ...string) *client {
	c.t.Helper()
	policy := c.admin.do("iam:CreatePolicy PolicyName=controller PolicyDocument=" + c.admin.document(statements...))
	return c.roleWith(policy.get("Policy.Arn"))
}

// roleWith returns a session of a new role with managed policies.
func (c *cloud) roleWith(policies ...string) *client {
	c.t.Helper()
	trust := c.admin.document(`{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"AWS":"arn:aws:iam::$account:root"}}`)
	role := c.admin.do("iam:CreateRole RoleName=controller AssumeRolePolicyDocument=" + trust).get("Role.Arn")
	for _, policy := range policies {
		c.admin.do("iam:AttachRolePolicy RoleName=controller PolicyArn=" + policy)
	}
	r := c.admin.do("sts:AssumeRole RoleSessionName=pod RoleArn=" + role)
	if c.t.Failed() {
		c.t.FailNow()
	}
	return &client{c, r.get("Credentials.AccessKeyId"), r.get("Credentials.SecretAccessKey"), r.get("Credentials.SessionToken")}
}

func (c *cloud) update(change func(*store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.db.Update(c.t.Context(), store.Meta{}, change))
}

// settle runs the Auto Scaling groups and reports for the hosts until nothing changes. It replaces a controller's polling.
func (c *cloud) settle() {
	c.t.Helper()
	groups := &autoscaling.Runner{Env: c.env}
	for range 50 {
		before := c.db.Stale().Version()
		for id := range groups.Keys(c.db.Stale()) {
			if _, err := groups.Do(c.t.Context(), c.db, id, time.Now()); err != nil {
				c.t.Fatal(err)
			}
		}
		c.reportInstances()
		c.reportStorage()
		c.reportBalancers()
		if c.db.Stale().Version() == before {
			return
		}
	}
	c.t.Fatal("the cloud keeps changing")
}

func (c *cloud) reportInstances() {
	view := c.db.Stale()
	for b := range store.Boots.List(view) {
		if b.Phase == model.PhaseReleased {
			continue
		}
		report := lifecycle.BootReport{Instance: b.Instance, Epoch: b.Epoch, Phase: model.PhaseRunning}
		if store.Instances.Get(view, b.Instance).Effective() != model.WantRunning {
			report.Phase, report.Cause = model.PhaseReleased, model.EndAsked
		}
		for v := range store.VolumesByInstance.All(view, b.Instance) {
			if v.Attachment != "" {
				report.Attachments = append(report.Attachments, lifecycle.AttachmentReport{ID: v.Attachment, Gone: v.Leaving != model.LeaveNot})
			}
		}
		c.update(func(tx *store.Tx) error { return lifecycle.ReportBoot(tx, b.Host, report) })
	}
	for i := range store.Instances.List(view) {
		c.update(func(tx *store.Tx) error {
			_, err := lifecycle.SettleAt(tx, i.ID, time.Now())
			return err
		})
	}
}

func (c *cloud) reportStorage() {
	for v := range store.Volumes.List(c.db.Stale()) {
		report := lifecycle.VolumeReport{ID: v.ID, State: lifecycle.VolumeCreated, SizeGiB: v.SizeGiB, Arrived: v.Moves}
		if v.State == model.VolumeDeleting {
			report.State = lifecycle.VolumeDeleted
		}
		if v.Host != "" {
			c.update(func(tx *store.Tx) error { return lifecycle.ReportVolume(tx, v.Host, report) })
		}
	}
	for s := range store.Snapshots.List(c.db.Stale()) {
		if s.State == model.SnapshotPending {
			report := lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted, Progress: 100}
			c.update(func(tx *store.Tx) error { return lifecycle.ReportSnapshot(tx, s.Host, report) })
		}
	}
}

func (c *cloud) reportBalancers() {
	seen := map[string]model.TargetSeen{}
	for t := range store.Targets.List(c.db.Stale()) {
		seen[balancing.Registration(t)] = model.TargetSeen{State: balancing.Healthy}
	}
	for n := range store.BalancerNodes.List(c.db.Stale()) {
		c.update(func(tx *store.Tx) error {
			if n.State == model.NATDeleting {
				return lifecycle.ReportNetworkNode(tx, n.Host, n.ID, true)
			}
			return balancing.ReportNode(tx, n.Host, balancing.NodeReport{ID: n.ID, Targets: seen})
		})
	}
}
