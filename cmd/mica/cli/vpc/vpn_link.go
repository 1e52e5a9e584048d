package vpc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/base/ptr"
)

// linkPatience is how long `mica vpn link` waits for the tunnel between two clouds.
const linkPatience = 90 * time.Second

// linkFlags are the flags of `mica vpn link`.
type linkFlags struct {
	recipe.LinkOptions
	tunnel, remote   string
	toProfile, toVPC string
	noWait           bool
}

func vpnLinkCommand() *cobra.Command {
	var f linkFlags
	c := cli.OnAPI(&cobra.Command{
		Use: "link NAME", Short: "Connect a VPC to another site", Args: cobra.ExactArgs(1),
		Long: "Create a site-to-site VPN connection with its gateways and routes. Security groups must also allow the other\n" +
			"site's addresses.\n\n" +
			"With --to-profile, the other site is another Mica, and the command creates both ends. This cloud opens the\n" +
			"tunnel, so it may be behind NAT.\n\n" +
			"With --network, the command prints the configuration for a machine with WireGuard or strongSwan. That machine\n" +
			"opens the tunnel. If this cloud is behind NAT, give the machine's address with --peer-address.",
		Example: "  mica vpn link office --vpc shop --to-profile office --to-vpc lab\n" +
			"  mica vpn link office --network 192.168.10.0/24 > mica.conf\n" +
			"  mica vpn link edge --network 10.99.0.1/32 --peer-address 203.0.113.7 > mica.conf",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		f.Name = args[0]
		return createLink(cmd, api, f)
	})

	flags := c.Flags()
	flags.StringVar(&f.VPC, "vpc", "", "`name` or ID of the VPC (default: the default VPC)")
	flags.StringVar(&f.tunnel, "tunnel", vpnconfig.WireGuard, "`protocol` of the tunnel: wireguard or ipsec")
	flags.StringVar(&f.toProfile, "to-profile", "", "`name` of the AWS profile of the other Mica")
	flags.StringVar(&f.toVPC, "to-vpc", "", "with --to-profile: `name` or ID of the other VPC (default: its default VPC)")
	flags.BoolVar(&f.noWait, "no-wait", false, "with --to-profile: do not wait until the tunnel is up")
	flags.StringSliceVar(&f.Networks, "network", nil, "`block` of addresses at the other site; can be repeated")
	flags.StringVar(&f.PeerAddress, "peer-address", "",
		"public IPv4 `address` of the other end, or of the router that forwards to it (default: that of the other Mica's tunnel, or none)")
	flags.IntVar(&f.PeerPort, "peer-port", 0, "for WireGuard: UDP `port` at that address (default: 51820)")
	flags.StringVar(&f.PeerKey, "peer-key", "", "for WireGuard: public `key` of the machine (default: a new key pair)")
	flags.StringVar(&f.remote, "remote", "", "`host` that forwards the tunnel's ports to this cloud (default: the tunnel's address)")
	cli.CompleteFlag(c, "tunnel", cli.Choices(vpnconfig.WireGuard, vpnconfig.IPsec))
	return c
}

// check refuses flags that are invalid or would have no effect.
func (f linkFlags) check() error {
	if address, err := netip.ParseAddr(f.PeerAddress); f.PeerAddress != "" && (err != nil || !address.Is4()) {
		return fmt.Errorf("invalid --peer-address %q: expected an IPv4 address", f.PeerAddress)
	}

	twoClouds := f.toProfile != ""
	switch {
	case !vpnClientName.MatchString(f.Name):
		return fmt.Errorf("invalid name %q: use up to 64 letters, digits and the characters . _ @ -", f.Name)
	case f.tunnel != vpnconfig.WireGuard && f.tunnel != vpnconfig.IPsec:
		return fmt.Errorf("invalid --tunnel %q: expected wireguard or ipsec", f.tunnel)
	case f.remote != "" && !vpnRemoteHost.MatchString(f.remote):
		return fmt.Errorf("invalid --remote %q: expected a host name or an IPv4 address, without a port", f.remote)
	case twoClouds == (len(f.Networks) > 0):
		return errors.New("name the other site with either --to-profile or --network")
	case twoClouds && (f.PeerKey != "" || f.remote != ""):
		return errors.New("--peer-key and --remote are for a printed configuration; leave them out with --to-profile")
	case !twoClouds && (f.toVPC != "" || f.noWait):
		return errors.New("--to-vpc and --no-wait need --to-profile")
	case f.tunnel == vpnconfig.IPsec && (f.PeerKey != "" || f.PeerPort != 0):
		return errors.New("--peer-key and --peer-port are only for WireGuard")
	}
	return nil
}

func createLink(cmd *cobra.Command, api *cli.API, f linkFlags) error {
	if err := f.check(); err != nil {
		return err
	}
	vpc, err := api.FindVPC(cmd.Context(), f.VPC, nameVPC)
	if err != nil {
		return err
	}

	f.VPC, f.WireGuard = *vpc.VpcId, f.tunnel == vpnconfig.WireGuard
	if f.toProfile != "" {
		return linkClouds(cmd, linkEnd(api, vpc, cli.Steps(cmd)), f)
	}
	return linkMachine(cmd, api, f)
}

func linkEnd(api *cli.API, vpc *gen.Vpc, progress func(string)) recipe.LinkEnd {
	return recipe.LinkEnd{API: api.Client, VPC: *vpc.VpcId, Networks: cli.Map(cli.BlocksOf(vpc), netip.Prefix.String), Progress: progress}
}

// linkClouds creates both ends, and waits until the tunnel is up.
func linkClouds(cmd *cobra.Command, here recipe.LinkEnd, f linkFlags) error {
	ctx := cmd.Context()
	other, err := cli.OtherAPI(f.toProfile, "")
	if err != nil {
		return err
	}
	vpc, err := other.FindVPC(ctx, f.toVPC, "name a VPC with --to-vpc")
	if err != nil {
		return fmt.Errorf("the other cloud: %w", err)
	}

	there := linkEnd(other, vpc, stepsOf(cmd, f.toProfile))
	connection, err := recipe.LinkClouds(ctx, here, there, f.LinkOptions)
	if err != nil || f.noWait {
		return err
	}

	if err := awaitTunnel(cmd, here.API, connection); err != nil {
		return fmt.Errorf("%w\nBoth ends exist and keep trying. `mica vpn links` shows their state. "+
			"To remove them, run `mica vpn unlink %s --to-profile %s`", err, f.Name, f.toProfile)
	}
	cli.Printf(cmd, "The link %s is up. Security groups must allow %s here, and %s at %s.\n",
		f.Name, strings.Join(there.Networks, ", "), strings.Join(here.Networks, ", "), f.toProfile)
	return nil
}

// stepsOf prints the progress in the cloud of a profile.
func stepsOf(cmd *cobra.Command, profile string) func(string) {
	return func(step string) { cmd.PrintErrf("%s: %s\n", profile, cli.Printable(step)) }
}

// awaitTunnel waits until a connection has a tunnel that is up.
func awaitTunnel(cmd *cobra.Command, api *client.Client, connection *gen.VpnConnection) error {
	defer cli.Limit(cmd, linkPatience)()

	link := shownLinkOf(connection)
	err := cli.Poll(cmd, "Waiting for the tunnel", func() (bool, error) {
		request := &gen.DescribeVpnConnectionsRequest{VpnConnectionIds: []string{link.ID}}
		out, err := client.Do(cmd.Context(), api, request)
		if len(out.VpnConnections) > 0 {
			link = shownLinkOf(out.VpnConnections[0])
		}
		return link.Up, err
	})

	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("the tunnel is not up: %s If the other cloud is behind a router, forward the tunnel's UDP ports "+
			"to it, and pass the router's address with --peer-address", cli.Printable(link.Reason))
	}
	return err
}

// linkMachine creates this cloud's end, and prints the configuration of the other end.
func linkMachine(cmd *cobra.Command, api *cli.API, f linkFlags) (err error) {
	ctx := cmd.Context()

	// The private key is made here, and no server ever sees it.
	var privateKey []byte
	if f.WireGuard && f.PeerKey == "" {
		privateKey = vpnconfig.NewPrivateKey()
		if f.PeerKey, err = vpnconfig.PublicKey(privateKey); err != nil {
			return err
		}
	}

	connection, err := recipe.CreateLink(ctx, api.Client, f.LinkOptions, cli.Steps(cmd))
	if err != nil {
		return err
	}

	sample, err := client.Do(ctx, api.Client, &gen.GetVpnConnectionDeviceSampleConfigurationRequest{
		VpnConnectionId:           connection.VpnConnectionId,
		VpnConnectionDeviceTypeId: new(cli.Either(f.WireGuard, vpnconfig.DeviceWireGuard, vpnconfig.DeviceStrongSwan)),
	})
	if err == nil {
		_, err = fmt.Fprint(cmd.OutOrStdout(), completeSample(ptr.Val(sample.VpnConnectionDeviceSampleConfiguration), privateKey, f.remote))
	}
	if err != nil {
		return errors.Join(err, recipe.DeleteLink(context.WithoutCancel(ctx), api.Client, connection, cli.Steps(cmd)))
	}

	cmd.PrintErrf("The configuration contains secret keys. Security groups must allow %s.\n", strings.Join(f.Networks, ", "))
	if f.PeerAddress == "" {
		cmd.PrintErrf("The other end must reach %s on UDP %s.\n",
			shownLinkOf(connection).Address, cli.Either(f.WireGuard, "port 51820", "ports 500 and 4500"))
	}
	return nil
}

// completeSample puts a private key and a host into a sample configuration. Both are optional.
func completeSample(sample string, privateKey []byte, remote string) string {
	if privateKey != nil {
		sample = strings.Replace(sample, vpnconfig.PrivateKeyPlaceholder, vpnconfig.FormatKey(privateKey), 1)
	}
	if remote != "" {
		sample = vpnconfig.Through(sample, remote)
	}
	return sample
}

// shownLink is an item of `mica vpn links`.
type shownLink struct {
	Name     string   `json:"name"`
	ID       string   `json:"id"`
	Tunnel   string   `json:"tunnel"`
	Address  string   `json:"address"`  // of the first tunnel
	Networks []string `json:"networks"` // the static routes
	BGP      bool     `json:"bgp"`
	// TransitGateway has the routes of a connection that is attached to it.
	TransitGateway string `json:"transit_gateway,omitempty"`
	Up             bool   `json:"up"`               // at least one tunnel is up
	Reason         string `json:"reason,omitempty"` // why the first tunnel is down, if none is up
}

func shownLinkOf(c *gen.VpnConnection) shownLink {
	link := shownLink{
		Name:     client.Tag(c.Tags, "Name"),
		ID:       *c.VpnConnectionId,
		Tunnel:   cmp.Or(client.Tag(c.Tags, vpnconfig.TagTunnel), vpnconfig.IPsec),
		Networks: []string{},
		BGP:      !ptr.Val(ptr.Val(c.Options).StaticRoutesOnly),

		TransitGateway: ptr.Val(c.TransitGatewayId),
	}
	for _, route := range c.Routes {
		link.Networks = append(link.Networks, ptr.Val(route.DestinationCidrBlock))
	}

	for _, t := range c.VgwTelemetry {
		link.Up = link.Up || ptr.Val(t.Status) == "UP"
		link.Address = cmp.Or(link.Address, ptr.Val(t.OutsideIpAddress))
		link.Reason = cmp.Or(link.Reason, ptr.Val(t.StatusMessage))
	}
	if link.Up {
		link.Reason = ""
	}
	return link
}

func vpnLinksCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "links", Short: "List the links to other sites", Args: cobra.NoArgs,
		Long: "List all site-to-site VPN connections, and say why a connection is down.",
	}, func(cmd *cobra.Command, api *cli.API, _ []string) error {
		all, err := recipe.Links(cmd.Context(), api.Client)
		links := append([]shownLink{}, cli.Map(all, shownLinkOf)...)

		return cli.Result(cmd, links, err, func() {
			cli.Table(cmd, links, cli.Row{"Name", "ID", "Tunnel", "Address", "Networks", "State"}, func(l shownLink) cli.Row {
				networks := cli.Either(l.BGP, "from BGP", strings.Join(l.Networks, " "))
				if l.TransitGateway != "" {
					networks = "routed by " + l.TransitGateway
				}
				state := cli.WithReason(cli.Either(l.Up, "up", "down"), l.Reason)
				return cli.Row{cli.Printable(l.Name), l.ID, l.Tunnel, l.Address, networks, cli.Printable(state)}
			})
		})
	}))
}

func vpnUnlinkCommand() *cobra.Command {
	c := cli.WithYes(cli.OnAPI(&cobra.Command{
		Use: "unlink NAME", Short: "Delete a link to another site", Args: cobra.ExactArgs(1),
		Long: "Delete a site-to-site VPN connection, by its name or ID, and the gateways that `mica vpn link` has created for\n" +
			"it.",
		Example: "  mica vpn unlink office\n" +
			"  mica vpn unlink office --to-profile office",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		return deleteLink(cmd, api, args[0], cli.String(cmd, "to-profile"))
	}))

	c.Flags().String("to-profile", "", "also delete the link with the same name in the Mica of the AWS profile with this `name`")
	return c
}

// deleteLink finds both ends before it deletes either, so that a mistake deletes nothing.
func deleteLink(cmd *cobra.Command, api *cli.API, name, otherProfile string) error {
	ctx := cmd.Context()
	near, err := findLink(ctx, api, name)
	if err != nil {
		return err
	}

	var other *cli.API
	var far *gen.VpnConnection
	if otherProfile != "" {
		if other, err = cli.OtherAPI(otherProfile, ""); err != nil {
			return err
		}
		if far, err = findLink(ctx, other, cmp.Or(client.Tag(near.Tags, "Name"), name)); err != nil {
			return fmt.Errorf("the other cloud: %w; leave out --to-profile to delete only this end", err)
		}
		cmd.PrintErrf("This deletes the VPN connection %s at %s.\n", cli.Printable(*far.VpnConnectionId), otherProfile)
	}

	cmd.PrintErrf("This deletes the VPN connection %s, and its routes and keys.\n", *near.VpnConnectionId)
	if err := cli.AskToProceed(cmd, "Continue?"); err != nil {
		return err
	}

	if far != nil {
		if err := recipe.DeleteLink(ctx, other.Client, far, stepsOf(cmd, otherProfile)); err != nil {
			return fmt.Errorf("the other cloud: %w", err)
		}
	}
	return recipe.DeleteLink(ctx, api.Client, near, cli.Steps(cmd))
}

func findLink(ctx context.Context, api *cli.API, name string) (*gen.VpnConnection, error) {
	all, err := recipe.Links(ctx, api.Client)
	if err != nil {
		return nil, err
	}
	return cli.Pick(all, name, "link", "mica vpn links", func(c *gen.VpnConnection) []string {
		return []string{*c.VpnConnectionId, client.Tag(c.Tags, "Name")}
	})
}
