package conformance

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestTheLargestOfEverything makes the largest request of each action that takes a list or a
// number of things. It is accepted, or refused in EC2's words; and after a restart all servers
// have what was accepted, as it was. The group upgrade takes the full numbers with three
// servers, too.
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

// TestEveryBulkActionHasALargestRequest: an action that takes a list or a number of things is
// in the table, or is known to take few.
func TestEveryBulkActionHasALargestRequest(t *testing.T) {
	there := map[string]bool{}
	for _, step := range largest {
		there[step.action] = true
	}
	for a := range registry().Actions() {
		q := smallest(a)
		in, _ := a.Read(&wire.Request{Protocol: a.Of.Protocols[0], Form: q.form, Document: []byte(q.String())}) // what it says of the values does not matter
		if !a.Mutates || in == nil || there[a.Name] || few[a.Name] != "" {
			continue
		}
		if field := bulk(reflect.TypeOf(in).Elem()); field != "" {
			t.Errorf("%s takes several things as %s: add its largest request", a.Name, field)
		}
	}
}

// bulk returns a parameter by which a request makes or names many things.
func bulk(request reflect.Type) string {
	for i := range request.NumField() {
		f := request.Field(i)
		kind := f.Type
		if kind.Kind() == reflect.Pointer {
			kind = kind.Elem()
		}
		number := kind.Kind() == reflect.Int64 && (strings.HasSuffix(f.Name, "Count") || f.Name == "Quantity")
		if number || kind.Kind() == reflect.Slice && kind.Elem().Kind() != reflect.Uint8 && f.Name != "TagSpecifications" {
			return f.Name
		}
	}
	return ""
}

// few are actions whose lists can only be short, and why.
var few = map[string]string{
	"CreateAccount": fiftyTags, "CreateOrganizationalUnit": fiftyTags, "CreateMaintenanceWindow": fiftyTags,
	"PutBackupVaultNotifications": "the kinds of events",
	"PutConfigRule":               fiftyTags, "PutConfigurationRecorder": fiftyTags, "PutRemediationConfigurations": "25 rules",
	"StartConfigRulesEvaluation": "25 rules", "StartRemediationExecution": "100 resources",
	"StartAutomationExecution": "200 targets in one row", "RegisterTargetWithMaintenanceWindow": "5 targets", "UpdateMaintenanceWindowTarget": "5 targets",
	"RegisterTaskWithMaintenanceWindow": "5 targets", "UpdateMaintenanceWindowTask": "5 targets",

	"CreateStack": "200 parameters of 4 KiB", "UpdateStack": "as CreateStack", "CreateChangeSet": "as CreateStack",
	"DeleteStack": "a stack's 500 logical IDs", "ContinueUpdateRollback": "as DeleteStack", "DetectStackDrift": "as DeleteStack",

	"CreateFileSystem": "50 tags", "CreateMountTarget": "5 groups", "ModifyMountTargetSecurityGroups": "5 groups", "PutLifecycleConfiguration": "3 policies",
	"AddPermission": "one policy", "UntagQueue": fiftyTags, "ReceiveMessage": "ten messages", "SendMessageBatch": "ten messages",
	"DeleteMessageBatch": "ten messages", "ChangeMessageVisibilityBatch": "ten messages",

	"AssignIpv6Addresses":                         "an interface has at most 50 addresses and prefixes",
	"UnassignIpv6Addresses":                       "an interface has at most 50 addresses and prefixes",
	"ModifyInstanceCpuOptions":                    "the number of cores of one instance",
	"RequestCertificate":                          "one row with 100 names",
	"CreateNatGateway":                            "eight addresses",
	"ModifyTrafficMirrorFilterNetworkServices":    "one filter",
	"ModifyTrafficMirrorFilterRule":               "one rule",
	"ModifyTrafficMirrorSession":                  "one session",
	"CreateBudget":                                "one budget",
	"UpdateBudget":                                "one budget",
	"CreateNotification":                          "one budget",
	"UpdateCostAllocationTagsStatus":              "ten keys",
	"CreateSecret":                                fiftyTags,
	"PutSecretValue":                              "20 labels",
	"TagResources":                                "20 resources",
	"UntagResources":                              "20 resources",
	"CreateClientVpnEndpoint":                     "one endpoint",
	"ModifyClientVpnEndpoint":                     "one endpoint",
	"ApplySecurityGroupsToClientVpnTargetNetwork": "one endpoint",
	"ReplaceImageCriteriaInAllowedImagesSettings": "ten criteria",
	"AddTagsToCertificate":                        "50 tags", "ImportCertificate": "50 tags", "RemoveTagsFromCertificate": "50 tags", "CreateOrUpdateTags": "50 tags",
	"AttachInstances": "50 instances", "DetachInstances": "50 instances", "EnterStandby": "50 instances", "ExitStandby": "50 instances", "SetInstanceProtection": "50 instances",
	"AttachLoadBalancerTargetGroups": "50 target groups", "AttachTrafficSources": "50 target groups", "DetachLoadBalancerTargetGroups": "50 target groups", "DetachTrafficSources": "50 target groups",
	"DisableMetricsCollection": "one group", "EnableMetricsCollection": "one group", "PutScalingPolicy": "one group", "ResumeProcesses": "one group", "SuspendProcesses": "one group",
	"CancelSpotInstanceRequests": "100 rows", "RequestSpotInstances": "100 rows", "DeleteFleets": "100 rows",
	"BatchDeleteScheduledAction": "one group", "BatchPutScheduledUpdateGroupAction": "one group", "PutNotificationConfiguration": "one group",
	"CancelSpotFleetRequests": "100 rows", "ModifySpotFleetRequest": "one fleet", "CreateTrustStore": fiftyTags, "CreateTopic": fiftyTags, "PutMetricFilter": "one transformation",
	"CreateFleet": "1,000 instances, as RunInstances", "ModifyFleet": "1,000 instances, as RunInstances",
	"ModifyListenerAttributes":                  "one listener",
	"CreateInstanceConnectEndpoint":             "the groups of one interface",
	"TerminateInstanceInAutoScalingGroup":       "100 instances",
	"CreateVpcEndpoint":                         "the route tables of one VPC, or one subnet in each zone",
	"ModifyVpcEndpoint":                         "the route tables of one VPC, or one subnet in each zone",
	"SendCommand":                               "1,000 invocations of at most 4 KiB",
	"CancelCommand":                             "the invocations of one command",
	"CreateDocument":                            fiftyTags,
	"CreateAssociation":                         "one row with five targets",
	"UpdateAssociation":                         "one row with five targets",
	"StartAssociationsOnce":                     "ten associations",
	"DeleteVpcEndpoints":                        "25 endpoints",
	"CreateVpcEndpointServiceConfiguration":     "one row with 50 load balancers",
	"ModifyVpcEndpointServiceConfiguration":     "one row with 50 load balancers",
	"DeleteVpcEndpointServiceConfigurations":    "50 services",
	"ModifyVpcEndpointServicePermissions":       "one row with 200 principals",
	"AcceptVpcEndpointConnections":              "50 endpoints",
	"RejectVpcEndpointConnections":              "50 endpoints",
	"DeleteLaunchTemplateVersions":              "a change of each is a key alone",
	"DeleteDashboards":                          "a change of each is a key alone",
	"PutDashboard":                              "50 tags",
	"UntagLogGroup":                             "50 tags",
	"PutQueryDefinition":                        "50 log groups",
	"PutMetricAlarm":                            "twenty queries, five actions for a state, fifty tags",
	"PutCompositeAlarm":                         "five actions for a state, fifty tags",
	"DeleteAlarms":                              "a hundred alarms, each a key and an entry of its history",
	"EnableAlarmActions":                        "a hundred alarms",
	"DisableAlarmActions":                       "a hundred alarms",
	"PutParameter":                              "50 tags",
	"AddTagsToResource":                         "50 tags",
	"CreateKey":                                 "50 tags",
	"TagResource":                               "50 tags",
	"UntagResource":                             "50 tags",
	"CreateGrant":                               "a key has 17 operations",
	"RemoveTagsFromResource":                    "50 tags",
	"DeleteParameters":                          "ten names",
	"LabelParameterVersion":                     "ten labels",
	"UnlabelParameterVersion":                   "ten labels",
	"RegisterImage":                             "a root device",
	"ImportImage":                               "26 disks",
	"CreateImage":                               "the volumes of one instance",
	"CreateSnapshots":                           "the volumes of one instance",
	"ModifySnapshotAttribute":                   "a thousand accounts in one row",
	"EnableFastSnapshotRestores":                "fifty of an account",
	"DisableFastSnapshotRestores":               "fifty of an account",
	"CreateLifecyclePolicy":                     "four schedules of one policy",
	"UpdateLifecyclePolicy":                     "four schedules of one policy",
	"CompleteSnapshot":                          "its number is a number in one row",
	"CreateDhcpOptions":                         "four servers of a kind",
	"CreateExperimentTemplate":                  "a template is one row of at most 64 KiB",
	"UpdateExperimentTemplate":                  "a template is one row of at most 64 KiB",
	"CreatePlacementGroup":                      "seven partitions",
	"CreateCapacityReservation":                 "its number is a number in one row",
	"PurchaseReservedInstancesOffering":         "its number is a number in one row",
	"ModifyCapacityReservation":                 "its number is a number in one row",
	"StartNetworkInsightsAnalysis":              "it goes through no resource that is named",
	"ModifyInstanceAttribute":                   "an interface is in five groups",
	"ModifyNetworkInterfaceAttribute":           "an interface is in five groups",
	"ModifySubnetAttribute":                     "one attribute",
	"CreateNetworkInsightsPath":                 "one range of ports",
	"RevokeSecurityGroupEgress":                 "as RevokeSecurityGroupIngress",
	"AuthorizeSecurityGroupEgress":              "as AuthorizeSecurityGroupIngress",
	"UpdateSecurityGroupRuleDescriptionsEgress": "as UpdateSecurityGroupRuleDescriptionsIngress",

	"CreateAutoScalingGroup": "a group launches fifty instances at a time", "UpdateAutoScalingGroup": "a group launches fifty instances at a time",
	"CreateLaunchConfiguration": "five security groups, 26 disks",

	"CreateUser": fiftyTags, "CreateRole": fiftyTags, "CreatePolicy": fiftyTags, "CreateInstanceProfile": fiftyTags, "TagUser": fiftyTags, "TagRole": fiftyTags, "TagPolicy": fiftyTags, "TagInstanceProfile": fiftyTags,
	"UntagUser": fiftyTags, "UntagRole": fiftyTags, "UntagPolicy": fiftyTags, "UntagInstanceProfile": fiftyTags, "AssumeRole": "ten policies",
	"CreateVirtualMFADevice": fiftyTags, "TagMFADevice": fiftyTags, "UntagMFADevice": fiftyTags, "TagOpenIDConnectProvider": fiftyTags, "UntagOpenIDConnectProvider": fiftyTags,
	"CreateOpenIDConnectProvider": "a hundred clients", "UpdateOpenIDConnectProviderThumbprint": "five thumbprints", "GetFederationToken": "ten policies", "AssumeRoleWithWebIdentity": "ten policies",
	"AddTags": fiftyTags, "RemoveTags": fiftyTags, "CreateTrail": fiftyTags, "PutRule": fiftyTags,
	"PutEventSelectors": "five selectors", "PutTargets": "five targets", "RemoveTargets": "five targets", "PutEvents": "ten events of 256 KiB together",
	"StartSnapshot": fiftyTags, "CreateRule": fiftyTags, "UpdateRule": fiftyTags,

	"CreateLoadBalancer": "a subnet a zone", "SetSubnets": "a subnet a zone", "SetSecurityGroups": "five groups", "ModifyLoadBalancerAttributes": "twenty attributes of one thing",
	"CreateTargetGroup": fiftyTags, "ModifyTargetGroup": "its number is a number in one row", "ModifyTargetGroupAttributes": "twenty attributes of one thing",
	"RegisterTargets": "a thousand small rows", "DeregisterTargets": "a thousand small rows", "CreateListener": fiftyTags, "ModifyListener": "five target groups", "ModifyRule": "five conditions",
	"AddListenerCertificates": "25 certificates", "RemoveListenerCertificates": "25 certificates", "SetRulePriorities": "a hundred rules of a load balancer",
}

const fiftyTags = "fifty tags of one thing"

// step is the largest request of an action: form makes one for a number of things.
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

// fullTags adds as many tags as a resource may have, as long as they may be, for each type.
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

// rules returns a request that names the group with most rules for incoming packets, and these.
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

// reported has the hosts say of all boots how far they are.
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

// cluster is servers with logs on a disk, and an API before the one that leads.
type cluster struct {
	dir     string
	streams []*consensus.Stream
	nodes   []*consensus.Node
	leader  *consensus.Node
	front   *server.Server
}

func newCluster(t *testing.T, servers int) *cluster {
	t.Helper()
	c := &cluster{dir: t.TempDir()}
	t.Cleanup(func() { c.stop(t) })
	for i := range servers {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		c.streams = append(c.streams, streamOf(l))
		c.open(t, i)
		if i == 0 {
			c.lead(t)
		} else if err := c.leader.AddServer(consensus.Server{ID: fmt.Sprint("s", i), Address: l.Addr().String(), Voter: true}); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

func streamOf(l net.Listener) *consensus.Stream {
	return &consensus.Stream{Listener: l, DialPeer: func(address string, timeout time.Duration) (net.Conn, error) {
		return net.DialTimeout("tcp", address, timeout)
	}}
}

func (c *cluster) open(t *testing.T, i int) {
	t.Helper()
	n, err := consensus.Open(consensus.Config{
		ID: fmt.Sprint("s", i), Dir: filepath.Join(c.dir, fmt.Sprint(i)), Bootstrap: i == 0, Stream: c.streams[i], Logger: slog.New(slog.DiscardHandler),
		Heartbeat: 10 * time.Second, // a loaded machine is no reason for an election
		Fatal:     func(err error) { t.Errorf("server %d cannot go on: %v", i, err) },
	})
	require.NoError(t, err)
	c.nodes = append(c.nodes, n)
}

// lead waits until a server leads, and puts the API before it.
func (c *cluster) lead(t *testing.T) {
	t.Helper()
	testkit.Wait(t, 3*time.Minute, "a leader", func() bool {
		for _, n := range c.nodes {
			if n.Leader() {
				c.leader = n
				return true
			}
		}
		return false
	})
	var err error
	c.front, err = server.New(server.Config{Regions: []string{region}, Timeout: 10 * time.Minute, Log: slog.New(slog.DiscardHandler)}, c.leader, registry(), server.Signed(&auth.Verifier{Lookup: Subject{Account: account}.lookup}))
	require.NoError(t, err)
}

func (c *cluster) stop(t *testing.T) {
	for _, n := range c.nodes {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	}
	c.nodes = nil
}

// restart stops all servers and starts them with what they have on their disks.
func (c *cluster) restart(t *testing.T) {
	t.Helper()
	c.stop(t)
	for i, s := range c.streams {
		l, err := net.Listen("tcp", s.Addr().String())
		require.NoError(t, err)
		c.streams[i] = streamOf(l)
		c.open(t, i)
	}
	c.lead(t)
}

// digests returns what each server's state is, without its version: a new leader makes one.
func (c *cluster) digests(t *testing.T) (out [][sha256.Size]byte) {
	t.Helper()
	v, err := c.leader.Read(t.Context())
	require.NoError(t, err)
	for _, n := range c.nodes {
		testkit.Wait(t, 3*time.Minute, "all servers to have it all", func() bool { return n.Stale().Version().Rev >= v.Version().Rev })
		r, w := io.Pipe()
		go func() {
			_, err := n.WriteState(w)
			w.CloseWithError(err)
		}()
		var frame [8]byte // the first one has the version; its length comes first
		if _, err := io.ReadFull(r, frame[:]); err != nil {
			t.Fatal(err)
		}
		if _, err := io.CopyN(io.Discard, r, int64(binary.LittleEndian.Uint32(frame[:]))); err != nil {
			t.Fatal(err)
		}
		h := sha256.New()
		if _, err := io.Copy(h, r); err != nil {
			t.Fatal(err)
		}
		out = append(out, [sha256.Size]byte(h.Sum(nil)))
	}
	return out
}

var errorCode = regexp.MustCompile(`<Code>([^<]*)</Code><Message>([^<]*)`)

// grow makes a request for as many things as the API takes: it asks for fewer until it does.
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

// TestALaunchThatIsTooLargeIsRefusedAtOnce: by what it asks for, before there is a look at hosts,
// which have no room for it here. The answer is EC2's code for that.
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
