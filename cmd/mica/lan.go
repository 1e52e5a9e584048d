package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/base/backoff"
)

func lanCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "lan", Short: "Let instances join your own LANs and VLANs",
		Long: "A LAN is one of your own networks. An instance on it gets its address from the LAN's DHCP server, and uses\n" +
			"mDNS and IPv6 like any other machine there. Security groups do not apply on a LAN, so only the accounts that\n" +
			"you grant it to can use it. Launch an instance on a LAN with `mica launch --lan NAME`.",
	}
	c.AddCommand(lanAddCommand(), lanListCommand(), lanSetCommand(), lanGrantCommand(), lanRevokeCommand(), lanRemoveCommand())
	return c
}

// lanDeviceFlags adds the flags that say how hosts reach a LAN. The result returns the change that they ask for.
func lanDeviceFlags(c *cobra.Command) func() (adminapi.LANChange, error) {
	device := c.Flags().String("device", "", "`name` of the Ethernet device or bridge that leads to the LAN on every host, or none")
	vlan := c.Flags().Int("vlan", 0, "VLAN `ID` on that device; 0 is untagged")
	hosts := c.Flags().StringArray("host", nil, "`HOST=DEVICE` for a host with another device, HOST=none for a host without the LAN, "+
		"or HOST=default; can be repeated")
	return func() (change adminapi.LANChange, err error) {
		if c.Flags().Changed("device") {
			change.Device = device
		}
		if c.Flags().Changed("vlan") {
			change.VLAN = vlan
		}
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
	var accounts []string
	c := &cobra.Command{
		Use: "add NAME", Short: "Add a LAN and print its Outpost ARN", Args: cobra.ExactArgs(1),
		Example: "  mica lan add home --device eth0\n" +
			"  mica lan add iot --device eth0 --vlan 20 --host pi=end0 --account lab",
	}
	devices := lanDeviceFlags(c)
	c.Flags().StringSliceVar(&accounts, "account", nil, "name or ID of an `account` that may use the LAN; can be repeated (default: the operator's)")
	c.Flags().StringVar(&in.Region, "region", "", "`region` of the hosts that have the LAN (default: the first region)")
	c.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if in.LANChange, err = devices(); err != nil {
			return err
		}
		if in.Device == nil && len(in.HostDevices) == 0 {
			return errors.New("name the device that leads to the LAN with --device or --host; `ip -br link` lists the devices")
		}
		in.Name, in.Grant = args[0], accounts
		admin, err := newAdminClient(cmd)
		if err != nil {
			return err
		}
		var l adminapi.LANView
		if err := admin.do(cmd.Context(), http.MethodPost, adminapi.PathLANs, in, &l); err != nil {
			return err
		}
		l = admin.awaitLANReports(cmd.Context(), l)
		warnAboutLAN(cmd, l)
		if wantsJSON(cmd) {
			return printJSON(cmd, l)
		}
		fmt.Fprintln(cmd.OutOrStdout(), l.ARN)
		fmt.Fprintf(cmd.ErrOrStderr(), "%s is usable on %s hosts. Launch an instance on it with `mica launch IMAGE --lan %s`.\n", l.Name, usableHosts(l), l.Name)
		return nil
	}
	return withJSON(c)
}

// awaitLANReports waits a limited time until all hosts have checked a new LAN, and returns its latest state.
func (c *adminClient) awaitLANReports(ctx context.Context, l adminapi.LANView) adminapi.LANView {
	ctx, cancel := context.WithTimeout(ctx, 15*time.Second)
	defer cancel()
	for slices.ContainsFunc(l.Hosts, func(h adminapi.LANHost) bool { return !h.Usable && h.Problem == "" }) {
		if c.rereadLAN(ctx, &l, 100*time.Millisecond) != nil {
			break
		}
	}
	return l
}

// rereadLAN reads a LAN again after a pause.
func (c *adminClient) rereadLAN(ctx context.Context, l *adminapi.LANView, pause time.Duration) error {
	if !backoff.Sleep(ctx, pause) {
		return ctx.Err()
	}
	var all []adminapi.LANView
	if err := c.do(ctx, http.MethodGet, adminapi.PathLANs, nil, &all); err != nil {
		return err
	}
	if at := slices.IndexFunc(all, func(x adminapi.LANView) bool { return x.ID == l.ID }); at >= 0 {
		*l = all[at]
	}
	return nil
}

func warnAboutLAN(cmd *cobra.Command, l adminapi.LANView) {
	for _, line := range slices.Concat(lanProblems(l), lanWarnings(l)) {
		fmt.Fprintln(cmd.ErrOrStderr(), "Warning:", line)
	}
}

func usableHosts(l adminapi.LANView) string {
	usable := slices.DeleteFunc(slices.Clone(l.Hosts), func(h adminapi.LANHost) bool { return !h.Usable })
	return fmt.Sprintf("%d of %d", len(usable), len(l.Hosts))
}

func lanProblems(l adminapi.LANView) (lines []string) {
	if len(l.Hosts) == 0 {
		return []string{l.Name + ": no host has a device for the LAN"}
	}
	for _, h := range l.Hosts {
		if !h.Usable {
			lines = append(lines, printable(fmt.Sprintf("%s on %s: %s", l.Name, h.Name, cmp.Or(h.Problem, "the host has not checked its device yet"))))
		}
	}
	return lines
}

func lanWarnings(l adminapi.LANView) (lines []string) {
	for _, h := range l.Hosts {
		if h.Warning != "" {
			lines = append(lines, printable(fmt.Sprintf("%s on %s: %s", l.Name, h.Name, h.Warning)))
		}
	}
	return lines
}

func lanListCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "ls", Aliases: []string{"list"}, Short: "List the LANs, and the hosts that cannot use them", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			admin, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []adminapi.LANView
			if err := admin.do(cmd.Context(), http.MethodGet, adminapi.PathLANs, nil, &all); err != nil {
				return err
			}
			switch {
			case wantsJSON(cmd):
				return printList(cmd, all)
			case len(all) == 0:
				fmt.Fprintln(cmd.ErrOrStderr(), "There are no LANs. Add one with `mica lan add NAME --device DEVICE`.")
			default:
				printLANs(cmd, all)
			}
			return nil
		},
	})
}

func printLANs(cmd *cobra.Command, all []adminapi.LANView) {
	t := newTable(cmd)
	t.AppendHeader(table.Row{"name", "device", "vlan", "hosts", "accounts", "instances", "outpost arn"})
	var notes []string
	for _, l := range all {
		devices, accounts, vlan := []string{cmp.Or(l.Device, adminapi.NoDevice)}, []string{}, "-"
		for _, host := range slices.Sorted(maps.Keys(l.HostDevices)) {
			devices = append(devices, printable(host)+"="+l.HostDevices[host])
		}
		for _, a := range l.Accounts {
			accounts = append(accounts, a.Name)
		}
		if l.VLAN != 0 {
			vlan = strconv.Itoa(l.VLAN)
		}
		t.AppendRow(table.Row{l.Name, strings.Join(devices, "\n"), vlan, usableHosts(l), cmp.Or(strings.Join(accounts, "\n"), "-"), len(l.Instances), l.ARN})
		notes = slices.Concat(notes, lanProblems(l), lanWarnings(l))
	}
	t.Render()
	for _, line := range notes {
		fmt.Fprintln(cmd.OutOrStdout(), line)
	}
}

func lanPath(name string) string { return adminapi.PathLANs + "/" + url.PathEscape(name) }

// changeLAN applies a change. Unless the change is a revocation, it then prints the hosts' problems and warnings.
func changeLAN(cmd *cobra.Command, name string, change adminapi.LANChange) error {
	admin, err := newAdminClient(cmd)
	if err != nil {
		return err
	}
	var l adminapi.LANView
	if err := admin.do(cmd.Context(), http.MethodPost, lanPath(name)+"/change", change, &l); err != nil || len(change.Revoke) > 0 {
		return err
	}
	if len(change.Grant) == 0 {
		// Hosts check a new device at once, but report only a result that differs, so there is no report to wait for.
		if err := admin.rereadLAN(cmd.Context(), &l, 2*time.Second); err != nil {
			return fmt.Errorf("the LAN was changed, but its state cannot be read: %w", err)
		}
		fmt.Fprintf(cmd.ErrOrStderr(), "%s was changed. A busy host can report later, so check the result with `mica lan ls`.\n", l.Name)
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
		Use: "rm NAME", Aliases: []string{"remove"}, Short: "Remove a LAN", Args: cobra.ExactArgs(1),
		Example: "  mica lan rm iot",
		RunE: func(cmd *cobra.Command, args []string) error {
			admin, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			return admin.do(cmd.Context(), http.MethodPost, lanPath(args[0])+"/remove?force="+strconv.FormatBool(force), nil, nil)
		},
	}
	c.Flags().BoolVar(&force, "force", false, "remove the LAN although instances are on it, and disconnect them permanently")
	return c
}

// lanChecks are the doctor's checks of the LANs on all hosts. Only a server's machine can make them.
func lanChecks(cmd *cobra.Command) []doctor.Check {
	var all []adminapi.LANView
	if !askServer(cmd, adminapi.PathLANs, &all) || len(all) == 0 {
		return nil
	}
	return checkLANs(all)
}

func checkLANs(all []adminapi.LANView) []doctor.Check {
	var problems, warnings []string
	for _, l := range all {
		problems, warnings = append(problems, lanProblems(l)...), append(warnings, lanWarnings(l)...)
	}
	devices := doctor.Check{Name: "LAN devices", Status: doctor.Pass, Detail: "every LAN is usable on all of its hosts"}
	if len(problems) > 0 {
		devices.Status, devices.Detail = doctor.Warn, strings.Join(problems, "; ")
		devices.Fix = "repair the device, or run `mica lan set LAN --host HOST=DEVICE`; HOST=none says that the host does not have the LAN"
	}
	isolation := doctor.Check{Name: "LAN isolation", Status: doctor.Pass, Detail: "no LAN device leads to the tunnels between hosts"}
	if len(warnings) > 0 {
		isolation.Status, isolation.Detail = doctor.Warn, strings.Join(warnings, "; ")
		isolation.Fix = "run `mica encryption on`, move the LAN or the hosts' --underlay to a separate VLAN or device with rp_filter=1, " +
			"or grant the LAN only to accounts that you trust"
	}
	return []doctor.Check{devices, isolation}
}
