package volume

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

func attachCommand() *cobra.Command {
	c := onVolume(&cobra.Command{
		Use: "attach VOLUME INSTANCE", Short: "Attach a volume to an instance", Args: cobra.ExactArgs(2),
		Long:    "Attach a volume to a running or stopped instance in the same zone. The volume is kept when the instance is deleted.",
		Example: "  mica volume attach data web",
	}, func(cmd *cobra.Command, api *cli.API, v *gen.Volume, args []string) error {
		i, err := api.FindInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		device, err := attach(cmd.Context(), api, *v.VolumeId, i, cli.String(cmd, "device"))
		return cli.Report(cmd, err, "Attached %s to %s as %s.\n", label(v), client.Label(i), device)
	})
	c.Flags().String("device", "", "device `name` in the API, such as /dev/sdf (default: the first free name)")
	return c
}

// attach returns the device name when the volume is attached. An empty device chooses a free name.
func attach(ctx context.Context, api *cli.API, volume string, i *gen.Instance, device string) (string, error) {
	if device = cmp.Or(device, freeDevice(i)); device == "" {
		return "", fmt.Errorf("%s uses all names from /dev/sdf to /dev/sdz; specify another with --device", client.Label(i))
	}
	if err := client.Call(ctx, api.Client, &gen.AttachVolumeRequest{VolumeId: &volume, InstanceId: i.InstanceId, Device: &device}); err != nil {
		return "", err
	}

	var state string
	err := api.AwaitVolume(ctx, volume, func(v *gen.Volume) bool {
		state = ptr.Val(ptr.Val(attachmentOf(v, *i.InstanceId)).State)
		return state != "attaching"
	})
	if err == nil && state != "attached" {
		err = fmt.Errorf("the host of %s did not attach %s", client.Label(i), volume)
	}
	return device, err
}

func attachmentOf(v *gen.Volume, instance string) *gen.VolumeAttachment {
	for _, a := range v.Attachments {
		if *a.InstanceId == instance {
			return a
		}
	}
	return nil
}

// freeDevice returns the first name that EC2 recommends and an instance does not use, or "". sdf and xvdf are the same device.
func freeDevice(i *gen.Instance) string {
	for letter := 'f'; letter <= 'z'; letter++ {
		taken := func(m *gen.InstanceBlockDeviceMapping) bool {
			return strings.HasSuffix(*m.DeviceName, "d"+string(letter))
		}
		if !slices.ContainsFunc(i.BlockDeviceMappings, taken) {
			return "/dev/sd" + string(letter)
		}
	}
	return ""
}

func detachCommand() *cobra.Command {
	c := onVolume(&cobra.Command{
		Use: "detach VOLUME [INSTANCE]", Short: "Detach a volume from its instance", Args: cobra.RangeArgs(1, 2),
		Long:    "Detach a volume. Unmount it in the guest first. INSTANCE is needed only for a volume that several instances share.",
		Example: "  mica volume detach data",
	}, detach)
	c.Flags().Bool("force", false, "detach the volume even if the guest does not release it; unwritten data is lost")
	return c
}

func detach(cmd *cobra.Command, api *cli.API, v *gen.Volume, args []string) error {
	ctx := cmd.Context()
	var instance string
	switch {
	case len(args) > 0:
		i, err := api.FindInstance(ctx, args[0])
		if err != nil {
			return err
		}
		instance = *i.InstanceId
	case len(v.Attachments) == 0:
		return cli.Report(cmd, nil, "%s is already detached.\n", label(v))
	case len(v.Attachments) > 1:
		return fmt.Errorf("%s is attached to %d instances; specify one", label(v), len(v.Attachments))
	default:
		instance = *v.Attachments[0].InstanceId
	}

	request := &gen.DetachVolumeRequest{VolumeId: v.VolumeId, InstanceId: &instance, Force: ptr.NonZero(cli.Bool(cmd, "force"))}
	if err := client.Call(ctx, api.Client, request); err != nil {
		return err
	}
	var state string
	err := api.AwaitVolume(ctx, *v.VolumeId, func(now *gen.Volume) bool {
		state = ptr.Val(ptr.Val(attachmentOf(now, instance)).State)
		return state != "detaching"
	})
	if err == nil && state != "" && state != "detached" {
		err = fmt.Errorf("%s is %s, because the guest does not release it; unmount it there, or add --force", label(v), state)
	}
	return cli.Report(cmd, err, "Detached %s.\n", label(v))
}
