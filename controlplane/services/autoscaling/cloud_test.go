package autoscaling_test

import (
	"context"
	"maps"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	gen "github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	me     = "111111111111"
	region = "eu-central-1"
	zoneA  = region + "a"
	zoneB  = region + "b"
)

// cloud has a simulated host in each of two zones, and a launch template "web".
type cloud struct {
	*autoscaling.Runner
	t       *testing.T
	db      *store.Memory
	account string        // the calling account
	user    string        // the calling user; empty is the root user
	image   string        // of the template
	later   time.Duration // how far the groups' clock is ahead
	// broken makes guests die instead of starting.
	broken bool
	sick   string // an instance that fails the checks of load balancers
	alarms *alarm.Actions
	due    map[string]time.Time // when each group has asked to be reconciled next
	watch  func()               // is called whenever groups have done something
}

func newCloud(t *testing.T) *cloud {
	t.Helper()
	c := &cloud{t: t, due: map[string]time.Time{}, watch: func() {}, db: store.NewMemory(), Runner: &autoscaling.Runner{Env: services.New(services.Config{Env: kit.Env{Keys: seal.New()}, EC2: ec2.Deps{
		Regions:    []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: zoneA, ID: "euc1-az1"}, {Name: zoneB, ID: "euc1-az2"}}}},
		PublicPool: netip.MustParsePrefix("100.127.0.0/24"),
	}})}}
	c.alarms = c.Alarms
	c.host("host-a", zoneA, 16)
	c.host("host-b", zoneB, 16)
	c.become(me)
	return c
}

// become switches the caller to a new account, which has its own network and launch template.
func (c *cloud) become(account string) {
	c.account = account
	c.update(func(tx *store.Tx) error {
		i, err := ec2.RegisterLocalImage(tx, ec2.LocalImage{Owner: model.Owned{Account: account, Region: region}, Name: "debian", Digest: strings.Repeat("a", 64), VirtualBytes: 1 << 30})
		if err != nil {
			return err
		}
		c.image = i.ID
		return ec2.EnsureAccountNetwork(tx, account, region, []string{zoneA, zoneB})
	})
	c.ok("ec2", "CreateLaunchTemplate", "LaunchTemplateName=web&LaunchTemplateData.InstanceType=t3.nano&LaunchTemplateData.ImageId="+c.image)
}

func (c *cloud) host(id, zone string, vcpus int) {
	c.t.Helper()
	c.update(func(tx *store.Tx) error {
		return store.Hosts.Put(tx, &model.Host{ID: id, Name: id, Region: region, Zone: zone, Arch: "x86_64", VCPUs: vcpus, MemoryMiB: vcpus * 1024, Disks: 26, Features: []string{model.FeatureBalancer}, Up: vcpus > 0, UpChanged: tx.Now()})
	})
}

func (c *cloud) update(fn func(tx *store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.db.Update(context.Background(), store.Meta{}, fn))
}

func (c *cloud) call(service, name, form string) (out wire.Output, err error) {
	c.t.Helper()
	a, err := c.Registry.Find(c.Registry.Service(service), name)
	require.NoError(c.t, err)
	values, err := url.ParseQuery(form)
	require.NoError(c.t, err)
	in, err := a.Decode(values)
	if err != nil {
		return nil, err
	}
	err = c.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		who := action.Identity{Account: c.account, Region: region, User: c.user}
		call := &action.Call{Tx: tx, Context: context.Background(), Account: c.account, Region: region, Identity: who}
		if err := c.Check(call, service+":"+name, in); err != nil {
			return err
		}
		if call.Prepared, err = a.Prepare(call.Within(call.Context), in); err == nil {
			out, err = a.Call(call, in)
		}
		return err
	})
	return out, err
}

func (c *cloud) ok(service, name, form string) wire.Output {
	c.t.Helper()
	out, err := c.call(service, name, form)
	if err != nil {
		c.t.Fatalf("%s %s: %v", name, form, err)
	}
	return out
}

// refused checks that a call of Auto Scaling fails with a code and a text.
func (c *cloud) refused(code, text, name, form string) {
	c.t.Helper()
	if _, err := c.call("autoscaling", name, form); err == nil || !strings.Contains(err.Error(), text) || !strings.Contains(err.Error(), code) {
		c.t.Errorf("%s %s: %v, want %s with %q", name, form, err, code, text)
	}
}

// settle runs the groups and the hosts until nothing changes.
func (c *cloud) settle() {
	c.t.Helper()
	for range 200 {
		before := c.db.Stale().Version()
		for id := range c.Keys(c.db.Stale()) {
			again, err := c.Do(context.Background(), c.db, id, time.Now().Add(c.later))
			require.NoError(c.t, err)
			delete(c.due, id)
			if again > 0 {
				c.due[id] = time.Now().Add(again)
			}
		}
		c.watch()
		c.checkTargets()
		for b := range store.Boots.List(c.db.Stale()) {
			i := store.Instances.Get(c.db.Stale(), b.Instance)
			report := lifecycle.BootReport{Instance: b.Instance, Epoch: b.Epoch}
			switch {
			case b.Phase < model.PhaseRunning && c.broken:
				report.Phase, report.Cause = model.PhaseReleased, model.EndFailed
			case b.Phase < model.PhaseRunning && i.Effective() == model.WantRunning:
				report.Phase = model.PhaseRunning
			case b.Phase < model.PhaseReleased && i.Effective() != model.WantRunning:
				report.Phase, report.Cause = model.PhaseReleased, model.EndAsked
			default:
				continue
			}
			c.update(func(tx *store.Tx) error { return lifecycle.ReportBoot(tx, b.Host, report) })
		}
		for i := range store.Instances.List(c.db.Stale()) {
			c.update(func(tx *store.Tx) error {
				if err := lifecycle.Reschedule(tx, i.ID, scheduler.Policy{}); err != nil {
					return err
				}
				_, err := lifecycle.SettleAt(tx, i.ID, time.Now())
				return err
			})
		}
		if c.db.Stale().Version() == before {
			return
		}
	}
	c.t.Fatal("it never settles")
}

// checkTargets reports target health, as the load balancers' nodes would.
func (c *cloud) checkTargets() {
	seen := map[string]model.TargetSeen{}
	for t := range store.Targets.List(c.db.Stale()) {
		seen[balancing.Registration(t)] = model.TargetSeen{State: map[bool]string{false: balancing.Healthy, true: balancing.Unhealthy}[t.Target == c.sick]}
		c.update(func(tx *store.Tx) error { return balancing.TargetGone(tx, t.ID) })
		delete(c.due, t.ID)
		if t.Drains.After(time.Now()) {
			c.due[t.ID] = t.Drains
		}
	}
	for n := range store.BalancerNodes.List(c.db.Stale()) {
		c.update(func(tx *store.Tx) error {
			return balancing.ReportNode(tx, n.Host, balancing.NodeReport{ID: n.ID, Targets: seen})
		})
	}
}

// pass advances simulated time. A group is reconciled only at the times that it has asked for.
func (c *cloud) pass(d time.Duration) {
	for end := time.Now().Add(d); ; c.settle() {
		next := slices.MinFunc(slices.AppendSeq([]time.Time{end.Add(1)}, maps.Values(c.due)), time.Time.Compare)
		if next.After(end) {
			time.Sleep(time.Until(end))
			return
		}
		time.Sleep(time.Until(next))
	}
}

func (c *cloud) group(name string) *gen.AutoScalingGroup {
	c.t.Helper()
	out := c.ok("autoscaling", "DescribeAutoScalingGroups", "AutoScalingGroupNames.member.1="+name).(*gen.AutoScalingGroupsType)
	if len(out.AutoScalingGroups) != 1 {
		c.t.Fatalf("%d groups named %s", len(out.AutoScalingGroups), name)
	}
	return out.AutoScalingGroups[0]
}

func (c *cloud) activities(name string) []*gen.Activity {
	c.t.Helper()
	return c.ok("autoscaling", "DescribeScalingActivities", "AutoScalingGroupName="+name).(*gen.ActivitiesType).Activities
}
