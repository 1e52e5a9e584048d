package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
)

// isoSnapshot returns the snapshot of an ISO's CD, or "" if the image is not an ISO.
func isoSnapshot(i *gen.Image) string {
	disks := i.BlockDeviceMappings
	if len(disks) < 2 || snapshotOf(disks[0]) != "" || *disks[1].DeviceName != model.CDDevices[0] {
		return ""
	}
	return snapshotOf(disks[1])
}

func snapshotOf(m *gen.BlockDeviceMapping) string { return ptr.Val(ptr.Val(m.Ebs).SnapshotId) }

func cdCommand() *cobra.Command {
	c := &cobra.Command{Use: "cd", Short: "Insert, eject and list the CDs of an instance"}
	c.AddCommand(cdInsertCommand(), cdEjectCommand(), cdListCommand())
	return c
}

// onInstance completes a command whose first argument is an instance.
func onInstance(c *cobra.Command, run func(*awsClient, *gen.Instance, []string) error) *cobra.Command {
	c.ValidArgsFunction = completeInstance
	c.RunE = func(cmd *cobra.Command, args []string) error {
		api, err := newAWSClient(cmd)
		if err != nil {
			return err
		}
		i, err := api.findInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		return run(api, i, args[1:])
	}
	clientFlags(c)
	return c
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
	return onInstance(c, func(api *awsClient, i *gen.Instance, args []string) error {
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
		iso, err := api.findISO(c.Context(), args[0])
		if err != nil {
			return err
		}
		if err := api.insertCD(c.Context(), i, iso, drives[0]); err != nil {
			return err
		}
		fmt.Fprintf(c.OutOrStdout(), "Inserted %s into %s of %s.\n", printable(*iso.Name), drives[0], client.Label(i))
		return nil
	})
}

// findISO returns the ISO with an ID, or the caller's or the operator's ISO with a name.
func (c *awsClient) findISO(ctx context.Context, name string) (iso *gen.Image, err error) {
	if strings.HasPrefix(name, "ami-") {
		iso, err = c.imageByID(ctx, name)
	}
	for _, owner := range []string{"self", "operator"} {
		if iso == nil && err == nil {
			iso, err = c.newestImage(ctx, owner, []string{name, nameOfFile(name)}, "", "")
		}
	}
	switch {
	case err != nil:
		return nil, err
	case iso == nil:
		return nil, fmt.Errorf("no image is named %q; import the ISO file first with `mica image import` or `mica image upload`", name)
	case isoSnapshot(iso) == "":
		return nil, fmt.Errorf("the image %s is a disk, not an ISO", *iso.ImageId)
	}
	return iso, nil
}

// insertCD creates a volume from an ISO and attaches it. The volume is deleted when it is ejected, or with the instance.
func (c *awsClient) insertCD(ctx context.Context, i *gen.Instance, iso *gen.Image, device string) error {
	// Ctrl-C does not interrupt these calls, so that it leaves no unattached volume.
	calls, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	v, err := client.Do(calls, c.Client, &gen.CreateVolumeRequest{
		SnapshotId: new(isoSnapshot(iso)), AvailabilityZone: i.Placement.AvailabilityZone, VolumeType: new("gp3"),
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
	return c.awaitVolume(ctx, *v.VolumeId, func(v *gen.Volume) bool {
		return len(v.Attachments) == 0 || *v.Attachments[0].State != "attaching"
	})
}

// cdsOf returns the volumes in some drives of an instance, in the order of the drives. Each has one attachment.
func (c *awsClient) cdsOf(ctx context.Context, i *gen.Instance, drives []string) (cds []*gen.Volume, _ error) {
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

func (c *awsClient) awaitVolume(ctx context.Context, id string, done func(*gen.Volume) bool) error {
	err := backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, c.Client, &gen.DescribeVolumesRequest{VolumeIds: []string{id}})
		if len(out.Volumes) == 0 || *out.Volumes[0].State == "error" {
			return false, cmp.Or(err, errors.New("it failed or was deleted"))
		}
		return done(out.Volumes[0]), nil
	})
	if err != nil {
		return fmt.Errorf("wait for the volume %s: %w", id, err)
	}
	return nil
}

func cdEjectCommand() *cobra.Command {
	var drive string
	c := &cobra.Command{
		Use: "eject INSTANCE", Short: "Eject the CDs of an instance", Args: cobra.ExactArgs(1),
		Long: "Remove the CDs from an instance's drives, even if the guest has them mounted. A CD's volume is deleted if it would\n" +
			"be deleted with the instance, as those from a launch and from `mica cd insert` are. The ISO's image remains.",
	}
	c.Flags().StringVar(&drive, "drive", "", "`name` of the drive, sr0 or sr1 (default: both)")
	return onInstance(c, func(api *awsClient, i *gen.Instance, _ []string) error {
		drives, err := chosenDrives(drive)
		if err != nil {
			return err
		}
		cds, err := api.cdsOf(c.Context(), i, drives)
		if err == nil && len(cds) == 0 {
			err = fmt.Errorf("%s has no CD in %s", client.Label(i), strings.Join(drives, " or "))
		}
		for _, v := range cds {
			if err := api.ejectCD(c.Context(), i, v); err != nil {
				return err
			}
			fmt.Fprintf(c.OutOrStdout(), "Ejected the CD from %s of %s.\n", *v.Attachments[0].Device, client.Label(i))
		}
		return err
	})
}

func (c *awsClient) ejectCD(ctx context.Context, i *gen.Instance, v *gen.Volume) error {
	detach := &gen.DetachVolumeRequest{VolumeId: v.VolumeId, InstanceId: i.InstanceId}
	if err := client.Call(ctx, c.Client, detach); err != nil {
		return err
	}
	err := c.awaitVolume(ctx, *v.VolumeId, func(v *gen.Volume) bool { return *v.State == "available" })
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
	c := withJSON(&cobra.Command{Use: "list INSTANCE", Short: "List the CDs of an instance", Args: cobra.ExactArgs(1)})
	return onInstance(c, func(api *awsClient, i *gen.Instance, _ []string) error {
		cds, err := api.cdsOf(c.Context(), i, model.CDDevices)
		if err != nil {
			return err
		}
		rows, t := []listedCD{}, newTable(c)
		t.AppendHeader(table.Row{"Drive", "ISO", "Volume", "State"})
		for _, v := range cds {
			row := listedCD{Drive: *v.Attachments[0].Device, Volume: *v.VolumeId, State: *v.Attachments[0].State}
			// A user who may not describe images still gets the list.
			filter := client.Filter("block-device-mapping.snapshot-id", cmp.Or(ptr.Val(v.SnapshotId), "none"))
			images, _ := api.images(c.Context(), &gen.DescribeImagesRequest{Filters: []*gen.Filter{filter}})
			if len(images) > 0 {
				row.ISO = ptr.Val(images[0].Name)
			}
			rows = append(rows, row)
			t.AppendRow(table.Row{row.Drive, printable(row.ISO), row.Volume, row.State})
		}
		if wantsJSON(c) {
			return printJSON(c, rows)
		}
		t.Render()
		return nil
	})
}
