package vpc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/vpnca"
)

var (
	vpnClientName = lazy.Regexp(`^[A-Za-z0-9][\w.@-]{0,63}$`)
	vpnRemoteHost = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9.-]*$`)
	vpnRemoteLine = regexp.MustCompile(`(?m)^remote .*$`)
)

func vpnCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "vpn", Short: "Reach a VPC's private addresses from your laptop or from another site",
		Long: "The commands link, links and unlink connect a VPC to another site, with WireGuard or IPsec.\n\n" +
			"The other commands manage a Client VPN endpoint and its certificates for you, one for each VPC. The key of the\n" +
			"certificate authority is kept in Parameter Store, below " + recipe.VPNParameters +
			". A host needs the package openvpn.",
	}
	c.AddCommand(vpnAddCommand(), vpnListCommand(), vpnShowCommand(), vpnRevokeCommand(), vpnRemoveCommand())
	for _, sub := range c.Commands() {
		sub.Flags().String("vpc", "", "`name` or ID of the VPC (default: the only VPC with a VPN, or else the default VPC)")
	}

	c.AddCommand(vpnLinkCommand(), vpnLinksCommand(), vpnUnlinkCommand())
	return c
}

func vpnAddCommand() *cobra.Command {
	var options vpnOptions
	var output, remote string
	c := cli.OnAPI(&cobra.Command{
		Use: "add NAME", Short: "Write an OpenVPN profile for a new client", Args: cobra.ExactArgs(1),
		Long: "Issue a certificate for a client, and write it with the endpoint's configuration to NAME.ovpn. The first client\n" +
			"of a VPC also creates the endpoint, with a rule that authorizes the whole VPC. Only traffic for the VPC uses\n" +
			"the tunnel. Instances' security groups must allow the endpoint's security group or the VPC's addresses.",
		Example: "  mica vpn add laptop\n" +
			"  mica vpn add phone --remote home.example.com:1194",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		return addVPNClient(cmd, api, args[0], cmp.Or(output, args[0]+".ovpn"), remote, options)
	})
	c.Flags().StringVarP(&output, "output", "o", "", "`file` to write, or - for standard output (default: NAME.ovpn)")
	c.Flags().StringVar(&remote, "remote", "",
		"`HOST:PORT` that your router forwards to the endpoint (default: the endpoint's address)")
	c.Flags().StringVar(&options.subnet, "subnet", "",
		"for a new endpoint: `name` or ID of its subnet (default: the VPC's first)")
	c.Flags().StringVar(&options.group, "security-group", "",
		"for a new endpoint: `name` or ID of its security group (default: the VPC's default group)")
	c.Flags().StringVar(&options.clients, "client-cidr", "",
		"for a new endpoint: `block` of the clients' addresses (default: "+vpnClientBlocks[0]+")")
	c.Flags().StringVar(&options.protocol, "protocol", "",
		"for a new endpoint: `protocol`, udp with port 1194 or tcp with port 443 (default: udp)")
	return c
}

func addVPNClient(cmd *cobra.Command, api *cli.API, name, output, remote string, options vpnOptions) error {
	if !vpnClientName.MatchString(name) {
		return fmt.Errorf("invalid name %q: use up to 64 letters, digits and the characters . _ @ -", name)
	}
	host, port, _ := net.SplitHostPort(remote) // both are empty if it is invalid
	if number, _ := strconv.ParseUint(port, 10, 16); remote != "" &&
		(!vpnRemoteHost.MatchString(host) || number == 0 || strconv.FormatUint(number, 10) != port) {
		return fmt.Errorf("invalid --remote %q: expected HOST:PORT, such as home.example.com:1194", remote)
	}
	if _, err := os.Lstat(output); output != "-" && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s exists already; remove it, or name another file with --output", output)
	}

	v, err := findOrCreateVPN(cmd, api, options)
	if err != nil {
		return err
	}
	ctx := cmd.Context()
	request := &gen.ExportClientVpnClientConfigurationRequest{ClientVpnEndpointId: v.ClientVpnEndpointId}
	exported, err := client.Do(ctx, v.api, request)
	if err != nil {
		return err
	}
	text := *exported.ClientConfiguration
	if remote != "" {
		text = vpnRemoteLine.ReplaceAllLiteralString(text, "remote "+host+" "+port)
	}

	certificate, err := v.issue(ctx, name)
	if err != nil {
		return err
	}
	if err := writeVPNProfile(cmd, output, vpnca.Profile(text, certificate)); err != nil {
		return errors.Join(err, v.deleteParameter(ctx, v.clientParameter(certificate.Serial))) // nobody has the key
	}
	if why := v.unavailable(); why != "" {
		cmd.PrintErrf("The endpoint %s accepts no clients now. %s\n", *v.ClientVpnEndpointId, why)
	}
	return nil
}

func writeVPNProfile(cmd *cobra.Command, file, profile string) error {
	if file == "-" {
		_, err := fmt.Fprint(cmd.OutOrStdout(), profile)
		return err
	}
	err := cli.WriteNewFile(file, []byte(profile), cli.SudoUser())
	return cli.Report(cmd, err, "Wrote %s. It contains the client's private key.\n"+
		"Import it into an OpenVPN client, or run `sudo openvpn --config %[1]s`.\n", file)
}

func vpnListCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "list", Short: "List the clients of a VPN", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, api *cli.API, _ []string) error {
		v, err := vpnOf(cmd.Context(), api, cli.String(cmd, "vpc"))
		if errors.Is(err, errNoVPN) && cli.WantsJSON(cmd) {
			return cli.PrintJSON(cmd, []vpnClient{})
		} else if err != nil {
			return err
		}
		clients, err := v.clients(cmd.Context())
		if err != nil {
			return err
		}
		if err := v.addConnections(cmd.Context(), clients); err != nil {
			cmd.PrintErrf("Connections are not shown: %v\n", err)
		}

		return cli.Result(cmd, clients, nil, func() {
			cli.Table(cmd, clients, cli.Row{"Name", "Added", "Certificate", "Connected as"}, func(c vpnClient) cli.Row {
				state := cli.Either(c.Revoked, "revoked", "valid")
				return cli.Row{cli.Printable(c.Name), c.Added.Format(time.DateOnly), state,
					cli.Printable(strings.Join(c.Addresses, " "))}
			})
		})
	}))
}

// shownVPN is the output of `mica vpn show`.
type shownVPN struct {
	ID       string `json:"id"`
	VPC      string `json:"vpc_id"`
	State    string `json:"state"`
	Reason   string `json:"state_reason,omitempty"`
	Address  string `json:"address"`
	Protocol string `json:"protocol"`
	Port     int64  `json:"port"`
	Clients  string `json:"client_cidr"`
}

func vpnShowCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "show", Short: "Show the endpoint of a VPN", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, api *cli.API, _ []string) error {
		v, err := vpnOf(cmd.Context(), api, cli.String(cmd, "vpc"))
		if err != nil {
			return err
		}
		return cli.Fields(cmd, shownVPN{
			ID: *v.ClientVpnEndpointId, VPC: ptr.Val(v.VpcId), State: *v.Status.Code, Reason: v.unavailable(), Address: ptr.Val(v.DnsName),
			Protocol: ptr.Val(v.TransportProtocol), Port: ptr.Val(v.VpnPort), Clients: ptr.Val(v.ClientCidrBlock),
		}, nil)
	}))
}

// addConnections fills in the addresses of the clients that are connected.
func (v *vpn) addConnections(ctx context.Context, clients []vpnClient) error {
	out, err := client.Do(ctx, v.api, &gen.DescribeClientVpnConnectionsRequest{
		ClientVpnEndpointId: v.ClientVpnEndpointId,
	})
	for _, x := range out.Connections {
		if at := slices.IndexFunc(clients, validClient(ptr.Val(x.CommonName))); at >= 0 && *x.Status.Code == "active" {
			clients[at].Addresses = append(clients[at].Addresses, ptr.Val(x.ClientIp))
		}
	}
	return err
}

func vpnRevokeCommand() *cobra.Command {
	return cli.OnAPI(&cobra.Command{
		Use: "revoke NAME", Short: "Revoke a client's certificate", Args: cobra.ExactArgs(1),
		Long:    "Revoke the certificate of a client, which ends its connections. The other clients reconnect by themselves.",
		Example: "  mica vpn revoke laptop",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		v, err := vpnOf(cmd.Context(), api, cli.String(cmd, "vpc"))
		if err != nil {
			return err
		}
		return cli.Report(cmd, v.revoke(cmd.Context(), args[0]), "Revoked %s.\n", args[0])
	})
}

func vpnRemoveCommand() *cobra.Command {
	return cli.WithYesOr(cli.OnAPI(&cobra.Command{
		Use: "delete", Short: "Delete a VPN with its certificates", Args: cobra.NoArgs,
		Long: "Delete the endpoint, its server certificate and its certificate authority. No profile works afterwards.\n" +
			"On a terminal, the command asks first.",
	}, func(cmd *cobra.Command, api *cli.API, _ []string) error {
		v, err := vpnOf(cmd.Context(), api, cli.String(cmd, "vpc"))
		if err != nil {
			return err
		}
		cmd.PrintErrf("This deletes the VPN %s of %s, and all of its clients.\n",
			*v.ClientVpnEndpointId, *v.VpcId)
		if err := cli.AskToProceed(cmd, "Continue?"); err != nil {
			return err
		}
		return cli.Report(cmd, v.remove(cmd.Context()), "Deleted %s.\n", *v.ClientVpnEndpointId)
	}), cli.Proceeds)
}
