package conformance

import (
	"context"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestTheLargestOfEverything sends the largest request of each action that takes a list or a count. The request must be
// accepted, or refused with an EC2 error. After a restart, all servers must have the accepted changes intact. The test
// group upgrade also runs the full sizes with three servers.
//
//testrun:covers controlplane/api controlplane/compute/quota controlplane/services
func TestTheLargestOfEverything(t *testing.T) {
	for servers, most := range map[int]int{1: 1000, 3: 50} {
		t.Run(fmt.Sprint("servers=", servers), func(t *testing.T) {
			if testkit.InGroup(testkit.GroupUpgrade) {
				most = 1000
			}
			c := newCluster(t, servers)
			furnish(t, c.leader, 4096)
			for _, step := range largest {
				c.grow(t, step.action, most, step.form)
				if step.then != nil {
					step.then(t, c.leader)
				}
			}
			c.largestBatches(t)
			c.growDocuments(t, most)
			before := c.digests(t)
			c.restart(t)
			for i, after := range c.digests(t) {
				if after != before[0] || before[i] != before[0] {
					t.Errorf("server %d has another state than the leader had before the restart", i)
				}
			}
		})
	}
}

// step is the largest request of an action. form builds the request for a given count.
type step struct {
	action string
	form   func(v store.View, n int) url.Values
	then   func(testing.TB, store.DB)
}

// largest are run in this order.
var largest = []step{
	{"AllocateHosts", func(_ store.View, n int) url.Values {
		return fullTags(url.Values{"AvailabilityZone": {zone}, "InstanceType": {"t3.nano"}, "Quantity": {fmt.Sprint(n)}}, "dedicated-host")
	}, nil},
	{"ModifyHosts", func(v store.View, n int) url.Values {
		form := named("HostId.%d", n, idsOf(store.DedicatedHosts, v, func(d *model.DedicatedHost) string { return d.ID }))
		form.Set("AutoPlacement", "off")
		return form
	}, nil},
	{"ReleaseHosts", func(v store.View, n int) url.Values {
		return named("HostId.%d", n, idsOf(store.DedicatedHosts, v, func(d *model.DedicatedHost) string { return d.ID }))
	}, nil},
	{"RunInstances", func(_ store.View, n int) url.Values {
		data := make([]byte, 16<<10)
		r := rand.NewChaCha8([32]byte{1})
		_, _ = r.Read(data)
		form := url.Values{"ImageId": {image}, "InstanceType": {"t3.nano"}, "MinCount": {fmt.Sprint(n)}, "MaxCount": {fmt.Sprint(n)}, "UserData": {base64.StdEncoding.EncodeToString(data)}}
		return fullTags(form, "instance", "volume", "network-interface")
	}, reported(model.PhaseRunning)},
	{"CreateTags", func(v store.View, n int) url.Values {
		form := named("ResourceId.%d", n, idsOf(store.Instances, v, func(i *model.Instance) string { return i.ID }))
		tags := fullTags(url.Values{}, "other")
		for name, value := range tags {
			if rest, ok := strings.CutPrefix(name, "TagSpecification.1."); ok && rest != "ResourceType" {
				form[rest] = value
			}
		}
		return form
	}, nil},
	{"RebootInstances", instances, nil},
	{"MonitorInstances", instances, nil},
	{"UnmonitorInstances", instances, nil},
	{"ModifyInstanceCreditSpecification", func(v store.View, n int) url.Values {
		ids := idsOf(store.Instances, v, func(i *model.Instance) string { return i.ID })
		form := named("InstanceCreditSpecification.%d.InstanceId", n, ids)
		for i := range len(form) {
			form.Set(fmt.Sprintf("InstanceCreditSpecification.%d.CpuCredits", i+1), "standard")
		}
		return form
	}, nil},
	{"StopInstances", instances, reported(model.PhaseReleased)},
	{"StartInstances", instances, nil},
	{"CreateFlowLogs", func(v store.View, n int) url.Values {
		form := named("ResourceId.%d", n, idsOf(store.Interfaces, v, func(i *model.Interface) string { return i.ID }))
		form["ResourceType"], form["TrafficType"], form["LogGroupName"] = []string{"NetworkInterface"}, []string{"ALL"}, []string{"flows"}
		return fullTags(form, "vpc-flow-log")
	}, nil},
	{"DeleteFlowLogs", func(v store.View, n int) url.Values {
		return named("FlowLogId.%d", n, idsOf(store.FlowLogs, v, func(f *model.FlowLog) string { return f.ID }))
	}, nil},
	{"TerminateInstances", instances, nil},
	{"DeleteTags", func(v store.View, n int) url.Values {
		return named("ResourceId.%d", n, idsOf(store.Volumes, v, func(i *model.Volume) string { return i.ID }))
	}, nil},
	{"AuthorizeSecurityGroupIngress", func(v store.View, n int) url.Values {
		form := url.Values{"GroupId": {plausible(v)["GroupId"]}, "IpPermissions.1.IpProtocol": {"tcp"}, "IpPermissions.1.FromPort": {"1"}, "IpPermissions.1.ToPort": {"2"}}
		for i := range n {
			form.Set(fmt.Sprintf("IpPermissions.1.IpRanges.%d.CidrIp", i+1), fmt.Sprintf("10.1.%d.%d/32", i/256, i%256))
			form.Set(fmt.Sprintf("IpPermissions.1.IpRanges.%d.Description", i+1), strings.Repeat("x", 255))
		}
		return fullTags(form, "security-group-rule")
	}, nil},
	{"UpdateSecurityGroupRuleDescriptionsIngress", func(v store.View, n int) url.Values {
		form, ids := rules(v)
		for i := range min(n, len(ids)) {
			form.Set(fmt.Sprintf("SecurityGroupRuleDescription.%d.SecurityGroupRuleId", i+1), ids[i])
			form.Set(fmt.Sprintf("SecurityGroupRuleDescription.%d.Description", i+1), strings.Repeat("y", 255))
		}
		return form
	}, nil},
	{"ModifySecurityGroupRules", func(v store.View, n int) url.Values {
		form, ids := rules(v)
		for i := range min(n, len(ids)) {
			rule := fmt.Sprintf("SecurityGroupRule.%d.", i+1)
			form.Set(rule+"SecurityGroupRuleId", ids[i])
			form.Set(rule+"SecurityGroupRule.IpProtocol", "udp")
			form.Set(rule+"SecurityGroupRule.FromPort", "1")
			form.Set(rule+"SecurityGroupRule.ToPort", "2")
			form.Set(rule+"SecurityGroupRule.CidrIpv4", fmt.Sprintf("10.2.%d.%d/32", i/256, i%256))
		}
		return form
	}, nil},
	{"RevokeSecurityGroupIngress", func(v store.View, n int) url.Values {
		form, ids := rules(v)
		for i := range min(n, len(ids)) {
			form.Set(fmt.Sprintf("SecurityGroupRuleId.%d", i+1), ids[i])
		}
		return form
	}, nil},
	{"CreateManagedPrefixList", func(_ store.View, n int) url.Values {
		form := url.Values{"PrefixListName": {"offices"}, "AddressFamily": {"IPv4"}, "MaxEntries": {"1000"}}
		return fullTags(entries(form, "Entry", n, 3), "prefix-list")
	}, nil},
	{"ModifyManagedPrefixList", func(v store.View, n int) url.Values {
		form := url.Values{}
		for l := range store.PrefixListsByAccount.All(v, account) {
			form = url.Values{"PrefixListId": {l.ID}, "CurrentVersion": {"1"}}
		}
		return entries(form, "AddEntry", n, 4)
	}, nil},
	{"ModifyImageAttribute", func(_ store.View, n int) url.Values {
		form := url.Values{"ImageId": {image}}
		for i := range n {
			form.Set(fmt.Sprintf("LaunchPermission.Add.%d.UserId", i+1), fmt.Sprintf("%012d", i+1000))
		}
		return form
	}, nil},
	{"CreateNetworkInterface", func(v store.View, n int) url.Values {
		return fullTags(url.Values{"SubnetId": {plausible(v)["SubnetId"]}, "SecondaryPrivateIpAddressCount": {fmt.Sprint(n)}}, "network-interface")
	}, nil},
	{"UnassignPrivateIpAddresses", func(v store.View, n int) url.Values {
		form := url.Values{}
		for e := range store.Interfaces.List(v) {
			if len(e.Secondary) == 0 {
				continue
			}
			form = url.Values{"NetworkInterfaceId": {e.ID}}
			for i, s := range e.Secondary[:min(n, len(e.Secondary))] {
				form.Set(fmt.Sprintf("PrivateIpAddress.%d", i+1), s.IP.String())
			}
		}
		return form
	}, nil},
	{"AssignPrivateIpAddresses", func(v store.View, n int) url.Values {
		form := url.Values{"SecondaryPrivateIpAddressCount": {fmt.Sprint(n)}}
		for e := range store.Interfaces.List(v) {
			if e.Instance == "" {
				form.Set("NetworkInterfaceId", e.ID)
			}
		}
		return form
	}, nil},
}

// fullTags adds the maximum number of tags, each of the maximum length, for each resource type.
func fullTags(form url.Values, types ...string) url.Values {
	for i, resource := range types {
		r := rand.New(rand.NewPCG(uint64(len(resource)), 1))
		form.Set(fmt.Sprintf("TagSpecification.%d.ResourceType", i+1), resource)
		for n := range 50 {
			value := make([]byte, 256)
			for k := range value {
				value[k] = byte('a' + r.IntN(26))
			}
			tag := fmt.Sprintf("TagSpecification.%d.Tag.%d.", i+1, n+1)
			form.Set(tag+"Key", fmt.Sprintf("%0128d", n))
			form.Set(tag+"Value", string(value))
		}
	}
	return form
}

func entries(form url.Values, list string, n, net int) url.Values {
	for i := range n {
		form.Set(fmt.Sprintf("%s.%d.Cidr", list, i+1), fmt.Sprintf("10.%d.%d.%d/32", net, i/256, i%256))
		form.Set(fmt.Sprintf("%s.%d.Description", list, i+1), strings.Repeat("x", 255))
	}
	return form
}

func named(format string, n int, ids []string) url.Values {
	form := url.Values{}
	for i := range min(n, len(ids)) {
		form.Set(fmt.Sprintf(format, i+1), ids[i])
	}
	return form
}

func idsOf[R any](t *store.Table[*R], v store.View, id func(*R) string) (out []string) {
	for r := range t.List(v) {
		out = append(out, id(r))
	}
	return out
}

func instances(v store.View, n int) url.Values {
	return named("InstanceId.%d", n, idsOf(store.Instances, v, func(i *model.Instance) string { return i.ID }))
}

// rules returns a request that names the group with the most ingress rules, and the IDs of those rules.
func rules(v store.View) (form url.Values, ids []string) {
	for g := range store.SecurityGroups.List(v) {
		var here []string
		for r := range store.SecurityRulesByGroup.All(v, g.ID) {
			if !r.Egress && r.Source == "" {
				here = append(here, r.ID)
			}
		}
		if len(here) > len(ids) || form == nil {
			form, ids = url.Values{"GroupId": {g.ID}}, here
		}
	}
	return form, ids
}

// reported makes the hosts report a phase for all boots.
func reported(phase model.Phase) func(testing.TB, store.DB) {
	return func(t testing.TB, db store.DB) {
		t.Helper()
		for i := range store.Instances.List(db.Stale()) {
			err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
				b := store.Boots.Get(tx, model.BootID(i.ID, i.Epoch))
				if err := lifecycle.ReportVolume(tx, b.Host, lifecycle.VolumeReport{ID: i.RootVolume, State: "created"}); err != nil {
					return err
				}
				return lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: phase})
			})
			require.NoError(t, err)
		}
	}
}

var errorCode = regexp.MustCompile(`<Code>([^<]*)</Code><Message>([^<]*)`)

// grow sends the largest request that the API accepts, by lowering the count until it succeeds.
func (c *cluster) grow(t *testing.T, name string, most int, form func(store.View, int) url.Values) {
	t.Helper()
	a, err := registry().Find(wire.EC2, name)
	require.NoError(t, err)
	for n := most; n > 0; n = n * 9 / 10 {
		begun := time.Now()
		code, message := c.send(t, a, form(c.leader.Stale(), n))
		if code == "" {
			t.Logf("%s takes %d: %v", name, n, time.Since(begun).Round(time.Millisecond))
			return
		}
		if code == "InternalError" || code == "Unavailable" {
			t.Fatalf("%s of %d: %s: %s", name, n, code, message)
		}
		if n == 1 {
			t.Errorf("%s does not take even one: %s: %s", name, code, message)
		}
	}
}

// send returns the code and the message of a refusal. It does not read answers: some are large.
func (c *cluster) send(t *testing.T, a *wire.Action[*action.Call], form url.Values) (code, message string) {
	t.Helper()
	body := form.Encode()
	r := httptest.NewRequest(http.MethodPost, "/?Action="+a.Name+"&Version="+a.Of.Version, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	signer := &auth.Signer{AccessKey: accessKey, Secret: secret, Region: region, Service: a.Of.Name}
	require.NoError(t, signer.Sign(r, []byte(body), time.Now()))
	w := httptest.NewRecorder()
	c.front.ServeHTTP(w, r)
	if w.Code == http.StatusOK {
		return "", ""
	}
	m := errorCode.FindStringSubmatch(w.Body.String())
	if m == nil {
		t.Fatalf("%s: %d %s", a.Name, w.Code, w.Body)
	}
	return m[1], m[2]
}

// TestALaunchThatIsTooLargeIsRefusedAtOnce checks that the size of the request is refused with EC2's error code before
// placement, which would find no capacity here.
func TestALaunchThatIsTooLargeIsRefusedAtOnce(t *testing.T) {
	b := Subject{Registry: registry(), DB: newDB, Account: account, Region: region}.bench(t)
	a, err := b.Registry.Find(wire.EC2, "RunInstances")
	require.NoError(t, err)
	form := url.Values{"ImageId": {image}, "InstanceType": {"t3.nano"}, "MinCount": {"1000"}, "MaxCount": {"1000"}}
	if got := b.signed(a, fullTags(form, "instance", "volume", "network-interface")); got.code != "InsufficientInstanceCapacity" {
		t.Errorf("one that only finds no room: %d %s", got.status, got.text)
	}
	for name := range form {
		if strings.HasSuffix(name, ".Value") {
			form.Set(name, strings.Repeat("😀", 256))
		}
	}
	if got := b.signed(a, form); got.code != "ResourceCountExceeded" || got.status != http.StatusBadRequest || !strings.Contains(got.text, "fewer instances") {
		t.Errorf("%d %s", got.status, got.text)
	}
	b.unchanged()
}
