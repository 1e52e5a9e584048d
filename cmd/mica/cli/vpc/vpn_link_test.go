package vpc

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/test/require"
)

// linkSite is a cloud with one VPC.
type linkSite struct {
	*servicetest.Cloud
	t   *testing.T
	api *cli.API
	end recipe.LinkEnd
}

func newLinkSite(t *testing.T, block string) linkSite {
	s := linkSite{Cloud: servicetest.New(t, nil), t: t}
	access := operator.Access{Endpoint: s.URL, Region: servicetest.Region, AccessKey: "AK" + servicetest.Account, SecretKey: "secret"}

	var err error
	s.api, err = cli.Profile{Access: access}.Connect()
	require.NoError(t, err)

	made, err := client.Do(t.Context(), s.api.Client, &gen.CreateVpcRequest{CidrBlock: &block})
	require.NoError(t, err)
	s.end = linkEnd(s.api, made.Vpc, nil)
	return s
}

func (s linkSite) connections() []*model.VPNConnection {
	return slices.Collect(store.VPNConnections.List(s.DB.Stale()))
}

// gateways counts the virtual private gateways and the customer gateways.
func (s linkSite) gateways() int {
	view := s.DB.Stale()
	return len(slices.Collect(store.VPNGateways.List(view))) + len(slices.Collect(store.CustomerGateways.List(view)))
}

// link runs `mica vpn link` for a machine, and returns the configuration.
func (s linkSite) link(f linkFlags) (string, error) {
	var out strings.Builder
	cmd := &cobra.Command{}
	cmd.SetContext(s.t.Context())
	cmd.SetOut(&out)
	cmd.SetErr(new(strings.Builder))

	f.VPC = s.end.VPC
	err := createLink(cmd, s.api, f)
	return out.String(), err
}

func machine(name, network string) linkFlags {
	return linkFlags{LinkOptions: recipe.LinkOptions{Name: name, Networks: []string{network}}, tunnel: vpnconfig.WireGuard}
}

func TestLinkCloudsExchangesKeys(t *testing.T) {
	home, office := newLinkSite(t, "10.1.0.0/16"), newLinkSite(t, "10.2.0.0/16")
	_, err := recipe.LinkClouds(t.Context(), home.end, office.end, recipe.LinkOptions{Name: "office", WireGuard: true})
	require.NoError(t, err)

	near, far := home.connections()[0], office.connections()[0]
	for own, other := range map[*model.VPNConnection]*model.VPNConnection{near: far, far: near} {
		key, err := vpnconfig.PublicKey(other.PrivateKey)
		require.NoError(t, err)
		if own.Tags[vpnconfig.TagPeerKey] != key || own.PreSharedKey1 != other.PreSharedKey1 {
			t.Errorf("%s does not have the keys of %s", own.ID, other.ID)
		}
	}

	view := home.DB.Stale()
	if peer := store.CustomerGateways.Get(view, near.CustomerGateway).Address; peer != far.Tunnels[0].Outside {
		t.Errorf("the home connects to %s instead of %s", peer, far.Tunnels[0].Outside)
	}
	routes := routerbox.Propagated(view, store.RouteTablesByVPC.First(view, home.end.VPC))
	if len(routes) != 1 || routes[0].Destination.String() != "10.2.0.0/16" {
		t.Errorf("the home's propagated routes: %v", routes)
	}
}

func TestFailedLinkLeavesNothing(t *testing.T) {
	// The office accepts a route that contains its VPC. Only the home, which comes second, refuses.
	home, office := newLinkSite(t, "10.1.0.0/16"), newLinkSite(t, "10.1.8.0/24")
	_, err := recipe.LinkClouds(t.Context(), home.end, office.end, recipe.LinkOptions{Name: "office"})
	if err == nil || !strings.Contains(err.Error(), "does not translate addresses") {
		t.Errorf("overlapping VPCs: %v", err)
	}

	if left := len(home.connections()) + home.gateways() + len(office.connections()) + office.gateways(); left != 0 {
		t.Errorf("%d resources are left", left)
	}
}

func TestLinksShareTheirGateway(t *testing.T) {
	s := newLinkSite(t, "10.1.0.0/16")
	for name, network := range map[string]string{"shop": "192.168.1.0/24", "depot": "192.168.2.0/24"} {
		_, err := s.link(machine(name, network))
		require.NoError(t, err)
	}
	if _, err := s.link(machine("shop", "192.168.3.0/24")); err == nil || !strings.Contains(err.Error(), "already named") {
		t.Errorf("a second link with the same name: %v", err)
	}

	for n, name := range []string{"shop", "depot"} {
		link, err := findLink(t.Context(), s.api, name)
		require.NoError(t, err)
		require.NoError(t, recipe.DeleteLink(t.Context(), s.api.Client, link, nil))

		if got, want := s.gateways(), []int{2, 0}[n]; got != want {
			t.Errorf("%d gateways are left without %s, want %d", got, name, want)
		}
	}
}

func TestLinkPrintsACompleteConfiguration(t *testing.T) {
	s := newLinkSite(t, "10.1.0.0/16")
	flags := machine("shop", "192.168.1.0/24")
	flags.remote = "home.example.com"
	config, err := s.link(flags)
	require.NoError(t, err)

	settings := map[string]string{}
	for line := range strings.Lines(config) {
		if name, value, found := strings.Cut(strings.TrimSpace(line), " = "); found {
			settings[name] = value
		}
	}
	private, err := vpnconfig.ParseKey(settings["PrivateKey"])
	require.NoError(t, err)
	public, err := vpnconfig.PublicKey(private)
	require.NoError(t, err)

	expected := s.connections()[0].Tags[vpnconfig.TagPeerKey]
	if public != expected || settings["Endpoint"] != "home.example.com:51820" || !strings.Contains(settings["AllowedIPs"], "10.1.0.0/16") {
		t.Errorf("the cloud expects the key %s, and has printed:\n%s", expected, config)
	}
}
