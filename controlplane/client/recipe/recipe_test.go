package recipe

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

// cloud is the API of all services. It also plays the hosts, which do at once what they are asked.
type cloud struct {
	*servicetest.Cloud
	t   *testing.T
	api *client.Client
}

func newCloud(t *testing.T) *cloud {
	c := &cloud{t: t}
	c.Cloud = servicetest.New(t, func(cfg *services.Config, _ *server.Config) { cfg.Env.Keys = seal.New() })
	keys := client.Credentials{AccessKey: "AK" + servicetest.Account, Secret: "secret"}
	c.api = client.New(&http.Client{Transport: c}, c.URL, servicetest.Region, keys, "test")
	return c
}

func (c *cloud) RoundTrip(r *http.Request) (*http.Response, error) {
	err := c.DB.Update(c.t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for i := range store.Instances.List(c.DB.Stale()) {
			report := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseRunning}
			if i.Effective() != model.WantRunning {
				report.Phase, report.Cause = model.PhaseReleased, model.EndAsked
			}
			if b := lifecycle.Boot(tx, i); b != nil && b.Phase < report.Phase {
				err = errors.Join(err, lifecycle.ReportBoot(tx, b.Host, report))
			}
		}
		nodes := slices.Collect(store.NATGateways.List(c.DB.Stale()))
		for _, n := range slices.AppendSeq(nodes, store.ClientVPNNodes.List(c.DB.Stale())) {
			next := *n
			switch n.State {
			case model.NATPending:
				next.State, next.Host = model.NATAvailable, "host-1"
				err = errors.Join(err, lifecycle.NodeTable(n.ID).Put(tx, &next))
			case model.NATDeleting: // a node without a host ends at once
				next.State, next.Host = model.NATAvailable, ""
				err = errors.Join(err, lifecycle.NodeTable(n.ID).Put(tx, &next), lifecycle.DeleteNetworkNode(tx, n.ID))
			}
		}
		return err
	})
	if err != nil {
		c.t.Error(err)
	}
	return http.DefaultTransport.RoundTrip(r)
}

func describe[Out any](c *cloud, in client.Request[Out]) Out {
	c.t.Helper()
	out, err := client.Do(c.t.Context(), c.api, in)
	require.NoError(c.t, err)
	return out
}

// inventory describes everything that recipes create, except the KMS key that all VPNs share.
func (c *cloud) inventory() string {
	text, _ := json.Marshal([]any{
		describe(c, &gen.DescribeVpcsRequest{}), describe(c, &gen.DescribeSubnetsRequest{}),
		describe(c, &gen.DescribeRouteTablesRequest{}), describe(c, &gen.DescribeInternetGatewaysRequest{}),
		describe(c, &gen.DescribeEgressOnlyInternetGatewaysRequest{}), describe(c, &gen.DescribeAddressesRequest{}),
		describe(c, &gen.DescribeNetworkInterfacesRequest{}), describe(c, &gen.DescribeSecurityGroupsRequest{}),
		describe(c, &gen.DescribeKeyPairsRequest{}), describe(c, &gen.DescribeClientVpnEndpointsRequest{}),
		describe(c, &gen.DescribeInstancesRequest{Filters: []*gen.Filter{client.Live()}}),
		describe(c, &acm.ListCertificatesRequest{}), describe(c, &ssm.DescribeParametersRequest{}),
	})
	return string(text)
}

// refusing returns a client that asks refuse before each call, which it names by its action.
func (c *cloud) refusing(refuse func(action string) bool) *client.Client {
	return &client.Client{Send: func(r *http.Request, service string, body []byte) (*http.Response, error) {
		form, _ := url.ParseQuery(string(body))
		if refuse(cmp.Or(r.Header.Get("X-Amz-Target"), form.Get("Action"))) {
			return nil, apierr.New("Injected", "The test refuses this call.")
		}
		return c.api.Send(r, service, body)
	}}
}

var wizard = VPCOptions{
	Name: "shop", CIDR: "10.0.0.0/16", Zones: []string{servicetest.Zone}, Public: true, Private: true, NAT: true,
	IPv6: true,
}

func launchOptions(count int64) LaunchOptions {
	return LaunchOptions{
		Request: &gen.RunInstancesRequest{
			ImageId: new(servicetest.Image), InstanceType: new("t3.nano"), MinCount: &count, MaxCount: &count,
		},
		Group: &LaunchGroup{Name: "launch-web-abc", Description: "test", Ports: []Ports{{"tcp", 22, 22}}, IPv4: true},
	}
}

func TestNothingIsLeft(t *testing.T) {
	for name, perform := range map[string]func(context.Context, *cloud, *client.Client) error{
		"VPC": func(ctx context.Context, _ *cloud, api *client.Client) error {
			_, err := CreateVPC(ctx, api, wizard, nil)
			return err
		},
		"launch": func(ctx context.Context, _ *cloud, api *client.Client) error {
			o := launchOptions(1)
			o.Key = &LaunchKey{Text: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDtqJ7zOtqQtYqOo0CpvDXNlMhV3HeJDpjrASKGLWdop"}
			o.Request.KeyName, o.UniqueName, o.Wait = new("mine"), "web", true
			_, err := Launch(ctx, api, o, nil)
			return err
		},
		"VPN": func(ctx context.Context, c *cloud, api *client.Client) error {
			subnet := describe(c, &gen.DescribeSubnetsRequest{}).Subnets[0]
			_, err := CreateVPN(ctx, api, VPNOptions{
				Managed: true, VPC: *subnet.VpcId, Subnet: *subnet.SubnetId, ClientCIDR: "10.252.0.0/22",
				Authorize: []string{*subnet.CidrBlock},
			}, nil)
			return err
		},
	} {
		for _, fault := range []string{"refused", "cancelled"} {
			t.Run(name+" "+fault, func(t *testing.T) {
				// Each call meets the fault in turn, until the recipe ends before that call.
				for at := 1; ; at++ {
					c, calls, failed := newCloud(t), 0, ""
					before := c.inventory()
					ctx, cancel := context.WithCancel(t.Context())
					err := perform(ctx, c, c.refusing(func(action string) bool {
						calls++
						if calls == at {
							failed = action
							if fault == "cancelled" {
								cancel()
							}
						}
						return calls == at && fault == "refused"
					}))
					cancel()

					switch after := c.inventory(); {
					case failed == "" && (err != nil || after == before):
						t.Fatalf("without a fault: %v", err)
					case failed == "":
						return
					case err == nil && fault == "refused" && failed != "DescribeKeyPairs": // that call is optional
						t.Errorf("%s: the error was lost", failed)
					case err != nil && (after != before || strings.Contains(err.Error(), "not removed")):
						t.Errorf("%s: %v; the account has\n%s\nwant\n%s", failed, err, after, before)
					}
				}
			})
		}
	}
}

func TestWhatIsLeftIsNamed(t *testing.T) {
	c := newCloud(t)
	api := c.refusing(func(action string) bool { return action == "CreateSubnet" || action == "DeleteVpc" })
	_, err := CreateVPC(t.Context(), api, wizard, nil)

	left := describe(c, &gen.DescribeVpcsRequest{Filters: []*gen.Filter{client.Filter("tag:Name", "shop")}}).Vpcs
	if !apierr.Is(err, "Injected") || len(left) != 1 ||
		!strings.Contains(err.Error(), *left[0].VpcId+" was not removed") {
		t.Errorf("%d VPCs are left: %v", len(left), err)
	}
}

func TestRepeatedLaunchCreatesNothingTwice(t *testing.T) {
	c, o := newCloud(t), launchOptions(2)
	o.Request.ClientToken, o.Names = new("token"), []string{"web-1", "web-2"}
	first, err := Launch(t.Context(), c.refusing(func(action string) bool { return action == "CreateTags" }), o, nil)
	if len(first) != 2 || err == nil {
		t.Fatalf("without permission to tag: %d instances, %v", len(first), err)
	}

	_, err = Launch(t.Context(), c.api, o, nil)
	all, _ := c.api.Instances(t.Context())
	if err != nil || len(all) != 2 || client.Name(all[0]) == client.Name(all[1]) {
		t.Errorf("%d instances, %v", len(all), err)
	}
}

func TestOpenRulesCoverBothFamilies(t *testing.T) {
	for want, families := range map[string][2]bool{
		"icmp 0.0.0.0/0": {true, false}, "icmp 0.0.0.0/0 icmpv6 ::/0": {true, true}, "icmpv6 ::/0": {false, true},
	} {
		var got []string
		for _, rule := range (&LaunchGroup{
			Ports: []Ports{{"icmp", -1, -1}}, IPv4: families[0], IPv6: families[1],
		}).rules() {
			got = append(got, *rule.IpProtocol)
			if rule.IpRanges != nil {
				got = append(got, *rule.IpRanges[0].CidrIp)
			} else {
				got = append(got, *rule.Ipv6Ranges[0].CidrIpv6)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}

func TestSubnetBlocks(t *testing.T) {
	for cidr, want := range map[string]string{
		"10.4.5.6/16": "10.4.3.0/24", "10.0.0.0/24": "10.0.0.96/27", "10.0.0.0/26": "10.0.0.48/28",
		"10.0.0.0/27": "too small", "10.0.0.0/8": "cannot be a VPC", "2001:db8::/24": "cannot be a VPC",
	} {
		subnets, err := VPCOptions{CIDR: cidr, Zones: []string{"a", "b"}, Public: true, Private: true}.Subnets()
		if (err != nil && !strings.Contains(err.Error(), want)) || (err == nil && subnets[3].CIDR != want) {
			t.Errorf("%s: %v, %v; want %s", cidr, subnets, err, want)
		}
	}
}
