package vpc

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpnCloud is a cloud with a VPN that `mica vpn` has created. It also plays the endpoint's host.
type vpnCloud struct {
	*servicetest.Cloud
	t   *testing.T
	api *cli.API
	vpn *vpn
	// connectedFor is the number of answers in which the host still lists the client "laptop".
	connectedFor atomic.Int32
}

func newVPNCloud(t *testing.T) *vpnCloud {
	c := &vpnCloud{t: t}
	c.Cloud = servicetest.New(t, func(cfg *services.Config, _ *server.Config) {
		cfg.Env.Command, cfg.Env.Keys = c.connections, seal.New()
	})
	api, err := cli.Profile{Access: operator.Access{
		Endpoint: c.URL, Region: servicetest.Region, AccessKey: "AK" + servicetest.Account, SecretKey: "secret",
	}}.Connect()
	c.must(err)
	c.api = api
	c.api.HTTP.Transport = c
	c.vpn = c.create()
	return c
}

// create creates a VPC with a VPN.
func (c *vpnCloud) create() *vpn {
	ctx, network := c.t.Context(), recipe.VPCOptions{
		CIDR: "10.0.0.0/16", Zones: []string{servicetest.Zone}, Private: true,
	}
	vpc, err := recipe.CreateVPC(ctx, c.api.Client, network, nil)
	c.must(err)
	settings, err := vpnSettings(ctx, c.api, vpc, vpnOptions{})
	c.must(err)
	_, err = recipe.CreateVPN(ctx, c.api.Client, settings, nil)
	c.must(err)
	return c.described(vpc)
}

func (c *vpnCloud) must(err error) {
	c.t.Helper()
	require.NoError(c.t, err)
}

// RoundTrip starts the pending VPN servers before each request.
func (c *vpnCloud) RoundTrip(r *http.Request) (*http.Response, error) {
	c.must(c.DB.Update(r.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for n := range store.ClientVPNNodes.List(tx) {
			next := *n
			if n.State == model.NATPending {
				next.State, next.Host = model.NATAvailable, "host-vpn"
				err = errors.Join(err, store.ClientVPNNodes.Put(tx, &next))
			}
		}
		return err
	}))
	return http.DefaultTransport.RoundTrip(r)
}

func (c *vpnCloud) connections(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
	var list agentpb.VPNConnectionList
	if c.connectedFor.Add(-1) >= 0 {
		list.Connections = []*agentpb.VPNConnection{{Id: "cvpn-connection-1", CommonName: "laptop",
			ClientIp: "10.252.0.2"}}
	}
	data, err := proto.Marshal(&list)
	return &agentpb.Reply{Data: data}, err
}

// described returns a VPC's VPN as a later command finds it.
func (c *vpnCloud) described(vpc string) *vpn {
	v, err := vpnOf(c.t.Context(), c.api, vpc)
	c.must(err)
	return v
}

func TestVPNAuthorityNeedsItsKMSKey(t *testing.T) {
	c, ctx := newVPNCloud(t), t.Context()
	c.create() // a second VPN shares the key
	out, err := client.Do(ctx, c.api.Client, &kms.ListKeysRequest{})
	c.must(err)
	if len(out.Keys) != 1 {
		t.Fatalf("the keys: %v", out.Keys)
	}
	_, err = c.vpn.authority(ctx)
	c.must(err)
	c.must(client.Call(ctx, c.api.Client, &kms.DisableKeyRequest{KeyId: out.Keys[0].KeyArn}))
	if _, err := c.vpn.authority(ctx); err == nil {
		t.Error("the CA can be read without the KMS key")
	}
}

func TestVPNRevokeWaitsForTheHost(t *testing.T) {
	c := newVPNCloud(t)
	_, err := c.vpn.issue(t.Context(), "laptop")
	c.must(err)
	c.connectedFor.Store(2)
	c.must(c.vpn.revoke(t.Context(), "laptop"))
	if c.connectedFor.Load() >= 0 {
		t.Error("the command ended while the client was connected")
	}
	c.vpn.Status.Message = new("No host in the region can run the VPN server.")
	if err := c.vpn.revoke(t.Context(), "laptop"); err == nil || !strings.Contains(err.Error(), "may keep its access") {
		t.Errorf("without a host: %v", err)
	}
}

func TestVPNWithoutTargetNetworkIsUnavailable(t *testing.T) {
	c := newVPNCloud(t)
	if why := c.vpn.unavailable(); why != "" {
		t.Errorf("a new VPN: %s", why)
	}
	c.must(c.vpn.disassociate(t.Context()))
	if c.described("").unavailable() == "" {
		t.Error("a VPN without a target network counts as available")
	}
}

func TestVPNRemoveKeepsTheOwnersCertificate(t *testing.T) {
	c := newVPNCloud(t)
	owners := c.create().ServerCertificateArn
	c.must(client.Call(t.Context(), c.api.Client, &gen.ModifyClientVpnEndpointRequest{
		ClientVpnEndpointId: c.vpn.ClientVpnEndpointId, ServerCertificateArn: owners,
	}))
	c.must(c.described(*c.vpn.VpcId).remove(t.Context()))
	for arn, want := range map[string]bool{*owners: true, *c.vpn.ServerCertificateArn: false} {
		if exists := store.Certificates.Get(c.DB.Stale(), arn) != nil; exists != want {
			t.Errorf("%s exists: %v, want %v", arn, exists, want)
		}
	}
}
