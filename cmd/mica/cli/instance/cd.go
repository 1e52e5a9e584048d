package instance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

func cdCommand() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "cd", Short: "Insert, eject and list the CDs of an instance"},
		cdInsertCommand(), cdEjectCommand(), cdListCommand())
}

// chosenDrives returns the device of the drive that --drive names, or all drives if the flag is empty.
func chosenDrives(flag string) ([]string, error) {
	if flag == "" {
		return model.CDDevices, nil
	}
	if device := "/dev/" + strings.TrimPrefix(flag, "/dev/"); model.IsCDDevice(device) {
		return []string{device}, nil
	}
	return nil, fmt.Errorf("invalid --drive %q: expected sr0 or sr1", flag)
}

func cdInsertCommand() *cobra.Command {
	var drive string
	c := &cobra.Command{
		Use: "insert INSTANCE ISO", Short: "Insert an ISO into a CD drive", Args: cobra.ExactArgs(2),
		Long: "Put an ISO into one of an instance's two CD drives. ISO is the name or ID of an image that was imported from an\n" +
			"ISO file. An instance that was started without CD drives must be stopped first.",
		Example: "  mica image import virtio-win.iso\n  mica cd insert desktop virtio-win",
	}
	c.Flags().StringVar(&drive, "drive", "", "`name` of the drive, sr0 or sr1 (default: the first empty drive)")
	return onInstance(c, func(api *cli.API, i *gen.Instance, args []string) error {
		drives, err := chosenDrives(drive)
		if err != nil {
			return err
		}
		for _, d := range i.BlockDeviceMappings {
			drives = slices.DeleteFunc(slices.Clone(drives), func(device string) bool {
				return device == *d.DeviceName
			})
		}
		if len(drives) == 0 {
			return fmt.Errorf("%s has a CD in %s already; remove it with `mica cd eject`",
				client.Label(i), cmp.Or(drive, "each drive"))
		}
		iso, err := ami.FindISO(c.Context(), api, args[0])
		if err != nil {
			return err
		}
		err = insertCD(c.Context(), api, i, iso, drives[0])
		return cli.Report(c, err, "Inserted %s into %s of %s.\n", cli.Printable(*iso.Name), drives[0], client.Label(i))
	})
}

// insertCD creates a volume from an ISO and attaches it. The volume is deleted when it is ejected, or with the
// instance.
func insertCD(ctx context.Context, c *cli.API, i *gen.Instance, iso *gen.Image, device string) error {
	// Ctrl-C does not interrupt these calls, so that it leaves no unattached volume.
	calls, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	v, err := client.Do(calls, c.Client, &gen.CreateVolumeRequest{
		SnapshotId: new(ami.ISOSnapshot(iso)), AvailabilityZone: i.Placement.AvailabilityZone, VolumeType: new("gp3"),
	})
	if err != nil {
		return err
	}
	err = client.Call(calls, c.Client, &gen.AttachVolumeRequest{
		VolumeId: v.VolumeId, InstanceId: i.InstanceId, Device: &device,
	})
	if err != nil {
		return errors.Join(err, client.Call(calls, c.Client, &gen.DeleteVolumeRequest{VolumeId: v.VolumeId}))
	}

	err = client.Call(calls, c.Client, &gen.ModifyInstanceAttributeRequest{
		InstanceId: i.InstanceId, BlockDeviceMappings: []*gen.InstanceBlockDeviceMappingSpecification{{
			DeviceName: &device, Ebs: &gen.EbsInstanceBlockDeviceSpecification{DeleteOnTermination: new(true)},
		}},
	})
	if err != nil {
		return fmt.Errorf("the CD was inserted, but its volume %s will remain after it is ejected: %w",
			*v.VolumeId, err)
	}
	return c.AwaitVolume(ctx, *v.VolumeId, func(v *gen.Volume) bool {
		return len(v.Attachments) == 0 || *v.Attachments[0].State != "attaching"
	})
}

// cdsOf returns the volumes in some drives of an instance, in the order of the drives. Each has one attachment.
func cdsOf(ctx context.Context, c *cli.API, i *gen.Instance, drives []string) (cds []*gen.Volume, _ error) {
	filters := []*gen.Filter{client.Filter("attachment.instance-id", *i.InstanceId)}
	out, err := client.Do(ctx, c.Client, &gen.DescribeVolumesRequest{Filters: filters})
	for _, drive := range drives {
		for _, v := range out.Volumes {
			if *v.Attachments[0].Device == drive {
				cds = append(cds, v)
			}
		}
	}
	return cds, err
}

func cdEjectCommand() *cobra.Command {
	var drive string
	c := &cobra.Command{
		Use: "eject INSTANCE", Short: "Eject the CDs of an instance", Args: cobra.ExactArgs(1),
		Example: "  mica cd eject desktop",
		Long: "Remove the CDs from an instance's drives, even if the guest has them mounted. A CD's volume is deleted if it would\n" +
			"be deleted with the instance, as those from a launch and from `mica cd insert` are. The ISO's image remains.",
	}
	c.Flags().StringVar(&drive, "drive", "", "`name` of the drive, sr0 or sr1 (default: both)")
	return onInstance(c, func(api *cli.API, i *gen.Instance, _ []string) error {
		drives, err := chosenDrives(drive)
		if err != nil {
			return err
		}
		cds, err := cdsOf(c.Context(), api, i, drives)
		if err == nil && len(cds) == 0 {
			err = fmt.Errorf("%s has no CD in %s", client.Label(i), strings.Join(drives, " or "))
		}
		for _, v := range cds {
			if err := ejectCD(c.Context(), api, i, v); err != nil {
				return err
			}
			cli.Printf(c, "Ejected the CD from %s of %s.\n", *v.Attachments[0].Device, client.Label(i))
		}
		return err
	})
}

func ejectCD(ctx context.Context, c *cli.API, i *gen.Instance, v *gen.Volume) error {
	detach := &gen.DetachVolumeRequest{VolumeId: v.VolumeId, InstanceId: i.InstanceId}
	if err := client.Call(ctx, c.Client, detach); err != nil {
		return err
	}
	err := c.AwaitVolume(ctx, *v.VolumeId, func(v *gen.Volume) bool { return *v.State == "available" })
	if err != nil || !ptr.Val(v.Attachments[0].DeleteOnTermination) { // a launch and `mica cd insert` set this
		return err
	}
	if err := client.Call(ctx, c.Client, &gen.DeleteVolumeRequest{VolumeId: v.VolumeId}); err != nil {
		return fmt.Errorf("the CD was ejected, but its volume %s was not deleted: %w", *v.VolumeId, err)
	}
	return nil
}

// listedCD is a row of `mica cd list`.
type listedCD struct {
	Drive  string `json:"drive"`
	ISO    string `json:"iso"` // the image's name; empty if no image has this content
	Volume string `json:"volume_id"`
	State  string `json:"state"`
}

func cdListCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "list INSTANCE", Aliases: []string{"show"}, Short: "List the CDs of an instance", Args: cobra.ExactArgs(1),
		Example: "  mica cd list desktop",
	})
	return onInstance(c, func(api *cli.API, i *gen.Instance, _ []string) error {
		cds, err := cdsOf(c.Context(), api, i, model.CDDevices)
		var rows []listedCD
		for _, v := range cds {
			row := listedCD{Drive: *v.Attachments[0].Device, Volume: *v.VolumeId, State: *v.Attachments[0].State}
			// A user who may not describe images still gets the list.
			filter := client.Filter("block-device-mapping.snapshot-id", cmp.Or(ptr.Val(v.SnapshotId), "none"))
			images, _ := api.Images(c.Context(), &gen.DescribeImagesRequest{Filters: []*gen.Filter{filter}})
			if len(images) > 0 {
				row.ISO = ptr.Val(images[0].Name)
			}
			rows = append(rows, row)
		}
		return cli.Result(c, rows, err, func() {
			cli.Table(c, rows, cli.Row{"Drive", "ISO", "Volume", "State"}, func(cd listedCD) cli.Row {
				return cli.Row{cd.Drive, cli.Printable(cd.ISO), cd.Volume, cd.State}
			})
		})
	})
}
