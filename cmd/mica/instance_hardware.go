package main

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/state/model"
)

func hardwareCommand() *cobra.Command {
	var boot string
	c := withJSON(&cobra.Command{
		Use: "hardware INSTANCE [virtio|compatible]", Short: "Show or choose an instance's virtual hardware", Args: cobra.RangeArgs(1, 2),
		Long: "virtio is the fast hardware of cloud images. compatible has SATA disks and e1000e network interfaces, for systems\n" +
			"without virtio drivers. The command sets the tags mica:hardware and mica:boot, which take effect at the next start.",
		Example: "  mica hardware desktop virtio\n  mica hardware desktop --boot cdrom",
	})
	c.Flags().StringVar(&boot, "boot", "", "`device` that the firmware tries first: disk or cdrom")
	return onInstance(c, func(client *awsClient, i *instance, args []string) error {
		var tags []string
		tag := func(key, value string) {
			at := "Tag." + strconv.Itoa(len(tags)/4+1)
			tags = append(tags, at+".Key", key, at+".Value", value)
		}
		if len(args) > 0 {
			tag(model.TagHardware, args[0])
		}
		if boot != "" {
			tag(model.TagBoot, boot)
		}
		if tags == nil {
			return showHardware(c, i)
		}
		if err := client.ec2(c.Context(), "CreateTags", nil, append(tags, "ResourceId.1", i.ID)...); err != nil {
			return err
		}
		i, err := client.findInstance(c.Context(), i.ID)
		if err != nil {
			return err
		}
		if i.State != "stopped" {
			fmt.Fprintln(c.ErrOrStderr(), "The change takes effect when you stop and start the instance. A reboot is not enough.")
		}
		return showHardware(c, i)
	})
}

func showHardware(cmd *cobra.Command, i *instance) error {
	out := struct {
		Hardware string `json:"hardware"`
		Next     string `json:"hardware_at_next_start"`
		Boot     string `json:"boot"`
	}{Hardware: model.HardwareCompatible, Boot: cmp.Or(i.Tags.get(model.TagBoot), model.BootDisk)}
	if i.Virtio {
		out.Hardware = model.HardwareVirtio
	}
	out.Next = cmp.Or(i.Tags.get(model.TagHardware), out.Hardware)
	if wantsJSON(cmd) {
		return printJSON(cmd, out)
	}
	if out.Next != out.Hardware {
		out.Hardware += " (" + printable(out.Next) + " at the next start)"
	}
	fmt.Fprintf(cmd.OutOrStdout(), "Hardware:    %s\nBoots first: %s\n", out.Hardware, printable(out.Boot))
	return nil
}
