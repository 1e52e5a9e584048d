package host

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

func deviceCommand() *cobra.Command {
	const naming = "\n\nDEVICE is the ID that `mica host device ls` shows, or a class with only one device on the host."
	enable := &cobra.Command{
		Use: "enable HOST DEVICE", Short: "Offer a device again, or confirm that it was wiped",
		Args: cobra.ExactArgs(2),
		Long: "Offer a disabled device again. After an account has used a device, no other account gets it until you run this\n" +
			"command with --wiped. Mica itself erases nothing." + naming,
		Example: "  mica host device enable h1 0000:01:00.0 --wiped", RunE: changeDevice("enable"),
	}
	enable.Flags().Bool("wiped", false, "confirm that the device has no data or firmware from its last account")

	return cli.Group(&cobra.Command{Use: "device", Short: "Offer a host's GPUs, USB devices and disks to instances"},
		cli.WithJSON(&cobra.Command{
			Use:   "list [HOST]",
			Short: "List the devices that hosts have, and the instances that use them",
			Args:  cobra.MaximumNArgs(1), Example: "  mica host device list h1", RunE: listDevices,
		}),
		cli.WithJSON(&cobra.Command{
			Use: "show HOST DEVICE", Short: "Show a device", Args: cobra.ExactArgs(2),
			Long: "Show a device of a host." + naming, Example: "  mica host device show h1 0000:01:00.0", RunE: showDevice,
		}),
		addDeviceCommand(),
		&cobra.Command{
			Use: "delete HOST DEVICE", Short: "Remove an unused device from the inventory",
			Args:    cobra.ExactArgs(2),
			Example: "  mica host device delete h1 0000:01:00.0",
			Long:    "Remove a device from the inventory, together with its grant. No guest may be using the device." + naming,
			RunE:    changeDevice("remove"),
		},
		&cobra.Command{
			Use: "disable HOST DEVICE", Short: "Stop giving a device to instances", Args: cobra.ExactArgs(2),
			Example: "  mica host device disable h1 0000:01:00.0",
			Long: "Stop giving a device to instances, for example while you wipe it. A running instance keeps the device until it\n" +
				"stops." + naming,
			RunE: changeDevice("disable"),
		},
		enable)
}

func listDevices(cmd *cobra.Command, args []string) error {
	all, err := cli.Get[[]adminapi.DeviceView](cmd, "/v1/devices?"+url.Values{"host": args}.Encode())
	return cli.Result(cmd, all, err, func() {
		header := cli.Row{"host", "kind", "device", "class", "state", "account", "instance", "description"}
		cli.Table(cmd, all, header, func(d adminapi.DeviceView) cli.Row {
			return cli.Row{d.HostName, d.Kind, d.ID, d.Class, d.State, cmp.Or(d.Account, d.UsedBy), d.Instance,
				d.Description}
		})
		for _, d := range all {
			if d.Reason != "" {
				cli.Printf(cmd, "%s %s: %s\n", d.HostName, d.ID, d.Reason)
			}
		}
	})
}

func showDevice(cmd *cobra.Command, args []string) error {
	all, err := cli.Get[[]adminapi.DeviceView](cmd, "/v1/devices?"+url.Values{"host": args[:1]}.Encode())
	if err != nil {
		return err
	}
	d, err := cli.Pick(all, args[1], "device", "mica host device list", func(d adminapi.DeviceView) []string {
		return append([]string{d.ID, d.Class}, d.Aliases...)
	})
	return cli.Fields(cmd, d, err)
}

func addDeviceCommand() *cobra.Command {
	var in adminapi.NewDevice
	kinds := []string{model.DevicePCI, model.DeviceUSB, model.DeviceMdev, model.DeviceDisk}
	c := &cobra.Command{
		Use: "add HOST", Short: "Add a device to the inventory", Args: cobra.ExactArgs(1),
		Long: "Put one of a host's devices into a class. Instance types ask for devices by class.\n\n" +
			"With --account, the device is granted to that account instead, and the class is its name. An instance of the\n" +
			"account asks for it with the tag mica:devices, and keeps it while stopped.\n\n" +
			"A PCI device includes all functions of its IOMMU group. Mica refuses devices that the host itself uses.",
		Example: "  mica host device add h1 --class gpu-12g --pci 0000:01:00\n" +
			"  mica host device add h1 --class zigbee --usb 10c4:ea60 --account 123456789012",
		RunE: func(cmd *cobra.Command, args []string) error {
			for _, kind := range kinds {
				if f := cmd.Flags().Lookup(kind); f.Changed {
					in.Kind, in.Device = kind, f.Value.String()
				}
			}
			// An unset shell variable must not offer it to all accounts.
			if cmd.Flags().Changed("account") && in.Account == "" {
				return errors.New("--account is empty; specify an account's ID or name")
			}
			d, err := cli.Post[adminapi.DeviceView](cmd, hostPath(args[0], "add-device"), in)
			if err != nil {
				return err
			}
			use := fmt.Sprintf("Instance types ask for it with `devices: {%s: 1}`.", d.Class)
			if d.Account != "" {
				use = fmt.Sprintf("Instances of account %s ask for it with the tag %s=%s.",
					d.Account, model.TagDevices, d.Class)
			}
			cli.Printf(cmd, "Added %s (%s). %s\n", d.ID, d.Description, use)
			return nil
		},
	}
	f := c.Flags()
	f.StringVar(&in.Class, "class", "", "`name` of the class, such as gpu-12g")
	f.String(model.DevicePCI, "", "`address` of a PCI device or virtual function, such as 0000:01:00")
	f.String(model.DeviceUSB, "", "USB device, as `vendor:product[:serial]`")
	f.String(model.DeviceMdev, "", "`UUID` of a mediated device")
	f.String(model.DeviceDisk, "", "`path` of a whole disk, such as /dev/sdb")
	f.StringVar(&in.Account, "account", "", "grant the device to the account with this ID or `name`")
	f.BoolVar(&in.NoWipe, "no-wipe", false, "let the device pass from one account to another without being wiped")
	_ = c.MarkFlagRequired("class") // the flag exists
	c.MarkFlagsOneRequired(kinds...)
	c.MarkFlagsMutuallyExclusive(kinds...)
	c.MarkFlagsMutuallyExclusive("account", "no-wipe")
	return c
}

// changeDevice posts a command on a device.
func changeDevice(verb string) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		in := adminapi.DeviceChange{Device: args[1], Wiped: cli.Bool(cmd, "wiped")}
		return cli.Call(cmd, http.MethodPost, hostPath(args[0], verb+"-device"), in)
	}
}
