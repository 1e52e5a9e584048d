// Package network has the operator's commands for LANs, and for the encryption between hosts.
package network

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{lanCommand(), encryptionCommand()}
}

func lanCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "lan", Short: "Let instances join your own LANs and VLANs",
		Long: "A LAN is one of your own networks. An instance on it gets its address from the LAN's DHCP server, and uses\n" +
			"mDNS and IPv6 like any other machine there. Security groups do not apply on a LAN, so only the accounts that\n" +
			"you grant it to can use it. Launch an instance on a LAN with `mica launch --lan NAME`.",
	}
	return cli.Group(c, lanAddCommand(), lanListCommand(), lanShowCommand(), lanSetCommand(), lanGrantCommand(), lanRevokeCommand(),
		lanRemoveCommand())
}

// lanDeviceFlags adds the flags that say how hosts reach a LAN. The result returns the change that they ask for.
func lanDeviceFlags(c *cobra.Command) func() (adminapi.LANChange, error) {
	device := c.Flags().String("device", "",
		"`name` of the Ethernet device or bridge that leads to the LAN on every host, or none")
	vlan := c.Flags().Int("vlan", 0, "VLAN `ID` on that device; 0 is untagged")
	hosts := c.Flags().StringArray("host", nil, "`HOST=DEVICE` for a host with another device, "+
		"HOST=none for a host without the LAN, or HOST=default; can be repeated")
	return func() (change adminapi.LANChange, err error) {
		change.Device, change.VLAN = cli.Given(c, "device", *device), cli.Given(c, "vlan", *vlan)
		change.HostDevices = map[string]string{}
		for _, pair := range *hosts {
			host, device, _ := strings.Cut(pair, "=")
			if host == "" || device == "" {
				return change, fmt.Errorf("invalid --host %q: expected HOST=DEVICE, such as pi=end0", pair)
			}
			change.HostDevices[host] = device
		}
		return change, nil
	}
}

func lanAddCommand() *cobra.Command {
	var in adminapi.NewLAN
	c := &cobra.Command{
		Use: "add NAME", Short: "Add a LAN and print its Outpost ARN", Args: cobra.ExactArgs(1),
		Example: "  mica lan add home --device eth0\n" +
			"  mica lan add iot --device eth0 --vlan 20 --host pi=end0 --account lab",
	}
	devices := lanDeviceFlags(c)
	accounts := c.Flags().StringSlice("account", nil,
		"name or ID of an `account` that may use the LAN; can be repeated (default: the operator's)")
	c.Flags().StringVar(&in.Region, "region", "", "`region` of the hosts that have the LAN (default: the first region)")
	c.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if in.LANChange, err = devices(); err != nil {
			return err
		}
		if in.Device == nil && len(in.HostDevices) == 0 {
			return errors.New("name the device that leads to the LAN with --device or --host; " +
				"`ip -br link` lists the devices")
		}

		in.Name, in.Grant = args[0], *accounts
		l, err := cli.Post[adminapi.LANView](cmd, adminapi.PathLANs, in)
		if err != nil {
			return err
		}
		l = awaitLANReports(cmd, l)
		warnAboutLAN(cmd, l)
		return cli.Result(cmd, l, nil, func() {
			cli.Println(cmd, l.ARN)
			cmd.PrintErrf("%s is usable on %s hosts. Launch an instance on it with `mica launch IMAGE --lan %[1]s`.\n",
				l.Name, usableHosts(l))
		})
	}
	return cli.WithJSON(c)
}

// awaitLANReports waits a limited time until all hosts have checked a new LAN, and returns its latest state.
func awaitLANReports(cmd *cobra.Command, l adminapi.LANView) adminapi.LANView {
	defer cli.Limit(cmd, 15*time.Second)()
	for slices.ContainsFunc(l.Hosts, func(h adminapi.LANHost) bool { return !h.Usable && h.Problem == "" }) {
		if rereadLAN(cmd, &l, 100*time.Millisecond) != nil {
			break
		}
	}
	return l
}

// rereadLAN reads a LAN again after a pause.
func rereadLAN(cmd *cobra.Command, l *adminapi.LANView, pause time.Duration) error {
	defer cli.BeginActivity("Waiting for the hosts to check the LAN " + l.Name)()

	if !backoff.Sleep(cmd.Context(), pause) {
		return cmd.Context().Err()
	}
	all, err := cli.Get[[]adminapi.LANView](cmd, adminapi.PathLANs)
	if at := slices.IndexFunc(all, func(x adminapi.LANView) bool { return x.ID == l.ID }); at >= 0 {
		*l = all[at]
	}
	return err
}

func warnAboutLAN(cmd *cobra.Command, l adminapi.LANView) {
	cli.Lines(cmd.ErrOrStderr(), "Warning: %s", slices.Concat(LANProblems(l), LANWarnings(l)))
}

func usableHosts(l adminapi.LANView) string {
	usable := slices.DeleteFunc(slices.Clone(l.Hosts), func(h adminapi.LANHost) bool { return !h.Usable })
	return fmt.Sprintf("%d of %d", len(usable), len(l.Hosts))
}

// LANProblems says why hosts cannot use a LAN.
func LANProblems(l adminapi.LANView) (lines []string) {
	if len(l.Hosts) == 0 {
		return []string{l.Name + ": no host has a device for the LAN"}
	}
	for _, h := range l.Hosts {
		if !h.Usable {
			lines = append(lines, cli.Printable(fmt.Sprintf("%s on %s: %s",
				l.Name, h.Name, cmp.Or(h.Problem, "the host has not checked its device yet"))))
		}
	}
	return lines
}

// LANWarnings returns the hosts' warnings about a LAN.
func LANWarnings(l adminapi.LANView) (lines []string) {
	for _, h := range l.Hosts {
		if h.Warning != "" {
			lines = append(lines, cli.Printable(fmt.Sprintf("%s on %s: %s", l.Name, h.Name, h.Warning)))
		}
	}
	return lines
}

func lanListCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List the LANs, and the hosts that cannot use them",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.OrOwn(cmd, cli.Show(cmd, adminapi.PathLANs, printLANs), listOwnLANs)
		},
	})
}

// ownLAN is a LAN as an account that may use it sees it.
type ownLAN struct {
	Name string `json:"name"`
	ARN  string `json:"outpost_arn"`
}

func listOwnLANs(cmd *cobra.Command, api *cli.API) error {
	out, err := client.Do(cmd.Context(), api.Client, &gen.DescribeLocalGatewaysRequest{})
	rows := cli.Map(out.LocalGateways, func(g *gen.LocalGateway) ownLAN { return ownLAN{client.Tag(g.Tags, "Name"), *g.OutpostArn} })
	return cli.Result(cmd, rows, err, func() {
		cli.Table(cmd, rows, cli.Row{"name", "outpost arn"}, func(l ownLAN) cli.Row { return cli.Row{l.Name, l.ARN} })
	})
}

func lanShowCommand() *cobra.Command {
	return cli.ShowFromList(&cobra.Command{
		Use: "show NAME", Short: "Show a LAN with its accounts, instances and hosts", Example: "  mica lan show home",
	}, "LAN", adminapi.PathLANs, func(l adminapi.LANView) []string { return []string{l.ID, l.Name} })
}

func printLANs(cmd *cobra.Command, all []adminapi.LANView) {
	if len(all) == 0 {
		cmd.PrintErrln("There are no LANs. Add one with `mica lan add NAME --device DEVICE`.")
		return
	}

	var notes []string
	header := cli.Row{"name", "device", "vlan", "hosts", "accounts", "instances", "outpost arn"}
	cli.Table(cmd, all, header, func(l adminapi.LANView) cli.Row {
		devices, accounts := []string{cmp.Or(l.Device, adminapi.NoDevice)}, []string{}
		for _, host := range slices.Sorted(maps.Keys(l.HostDevices)) {
			devices = append(devices, cli.Printable(host)+"="+l.HostDevices[host])
		}
		for _, a := range l.Accounts {
			accounts = append(accounts, a.Name)
		}
		vlan := cli.Either(l.VLAN == 0, "-", strconv.Itoa(l.VLAN))
		notes = slices.Concat(notes, LANProblems(l), LANWarnings(l))
		return cli.Row{l.Name, strings.Join(devices, "\n"), vlan, usableHosts(l),
			cmp.Or(strings.Join(accounts, "\n"), "-"), len(l.Instances), l.ARN}
	})
	cli.Lines(cmd.OutOrStdout(), "%s", notes)
}

// changeLAN applies a change. Unless the change is a revocation, it then prints the hosts' problems and warnings.
func changeLAN(cmd *cobra.Command, name string, change adminapi.LANChange) error {
	l, err := cli.Post[adminapi.LANView](cmd, cli.Path(adminapi.PathLANs, name, "change"), change)
	if err != nil || len(change.Revoke) > 0 {
		return err
	}
	if len(change.Grant) == 0 {
		// Hosts check a new device at once, but report only a result that differs, so there is no report to wait for.
		if err := rereadLAN(cmd, &l, 2*time.Second); err != nil {
			return fmt.Errorf("the LAN was changed, but its state cannot be read: %w", err)
		}
		cmd.PrintErrf("%s was changed. A busy host can report later, so check the result with `mica lan ls`.\n", l.Name)
	}
	warnAboutLAN(cmd, l)
	return nil
}

func lanSetCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "set NAME", Short: "Change the devices or the VLAN of a LAN", Args: cobra.ExactArgs(1),
		Long:    "Change the devices or the VLAN of a LAN. Running instances are reconnected at once.",
		Example: "  mica lan set home --host pi=end0 --host laptop=none",
	}
	devices := lanDeviceFlags(c)
	c.RunE = func(cmd *cobra.Command, args []string) error {
		change, err := devices()
		if err != nil {
			return err
		}
		if change.Device == nil && change.VLAN == nil && len(change.HostDevices) == 0 {
			return errors.New("nothing to change; use --device, --vlan or --host")
		}
		return changeLAN(cmd, args[0], change)
	}
	return c
}

func lanGrantCommand() *cobra.Command {
	return &cobra.Command{
		Use: "grant NAME ACCOUNT...", Short: "Allow accounts to use a LAN", Args: cobra.MinimumNArgs(2),
		Long:    "Allow accounts to use a LAN. Their instances can then do anything that a machine plugged into the LAN can do.",
		Example: "  mica lan grant iot lab",
		RunE: func(cmd *cobra.Command, args []string) error {
			return changeLAN(cmd, args[0], adminapi.LANChange{Grant: args[1:]})
		},
	}
}

func lanRevokeCommand() *cobra.Command {
	return &cobra.Command{
		Use: "revoke NAME ACCOUNT...", Short: "Disconnect accounts from a LAN", Args: cobra.MinimumNArgs(2),
		Long: "Disconnect accounts from a LAN. Their running instances lose the LAN at once, and keep running. Their stopped\n" +
			"instances on the LAN cannot start until you grant the LAN again or the interface is detached.",
		Example: "  mica lan revoke iot lab",
		RunE: func(cmd *cobra.Command, args []string) error {
			return changeLAN(cmd, args[0], adminapi.LANChange{Revoke: args[1:]})
		},
	}
}

func lanRemoveCommand() *cobra.Command {
	var force bool
	c := &cobra.Command{
		Use: "delete NAME", Short: "Remove a LAN", Args: cobra.ExactArgs(1),
		Example: "  mica lan delete iot",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Call(cmd, http.MethodPost,
				cli.Path(adminapi.PathLANs, args[0], "remove")+fmt.Sprint("?force=", force), nil)
		},
	}
	c.Flags().BoolVar(&force, "force", false,
		"remove the LAN although instances are on it, and disconnect them permanently")
	return c
}
