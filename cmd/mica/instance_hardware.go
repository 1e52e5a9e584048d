package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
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
	return onInstance(c, func(api *awsClient, i *gen.Instance, args []string) error {
		tags := client.Tags(map[string]string{model.TagHardware: strings.Join(args, ""), model.TagBoot: boot})
		if tags == nil {
			return showHardware(c, i)
		}

		request := &gen.CreateTagsRequest{Resources: []string{*i.InstanceId}, Tags: tags}
		if err := client.Call(c.Context(), api.Client, request); err != nil {
			return err
		}
		i, err := api.findInstance(c.Context(), *i.InstanceId)
		if err != nil {
			return err
		}
		if client.State(i) != "stopped" {
			fmt.Fprintln(c.ErrOrStderr(), "The change takes effect when you stop and start the instance. A reboot is not enough.")
		}
		return showHardware(c, i)
	})
}

func showHardware(cmd *cobra.Command, i *gen.Instance) error {
	out := struct {
		Hardware string `json:"hardware"`
		Next     string `json:"hardware_at_next_start"`
		Boot     string `json:"boot"`
	}{Hardware: model.HardwareCompatible, Boot: cmp.Or(client.Tag(i.Tags, model.TagBoot), model.BootDisk)}
	if ptr.Val(i.EnaSupport) {
		out.Hardware = model.HardwareVirtio
	}
	out.Next = cmp.Or(client.Tag(i.Tags, model.TagHardware), out.Hardware)
	if wantsJSON(cmd) {
		return printJSON(cmd, out)
	}
	if out.Next != out.Hardware {
		out.Hardware += " (" + printable(out.Next) + " at the next start)"
	}
	fmt.Fprintf(cmd.OutOrStdout(), "Hardware:    %s\nBoots first: %s\n", out.Hardware, printable(out.Boot))
	return nil
}
