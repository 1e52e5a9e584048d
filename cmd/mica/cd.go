package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/state/model"
)

// imageDisk is a block device mapping of an image.
type imageDisk struct {
	Device   string `xml:"deviceName"`
	Snapshot string `xml:"ebs>snapshotId"`
}

// isoSnapshot returns the snapshot of an ISO's CD, or "" if the image is not an ISO.
func (i *launchImage) isoSnapshot() string {
	if len(i.Disks) < 2 || i.Disks[0].Snapshot != "" || i.Disks[1].Device != model.CDDevices[0] {
		return ""
	}
	return i.Disks[1].Snapshot
}

// cdVolume is the part of DescribeVolumes' response that the cd commands use.
type cdVolume struct {
	ID         string `xml:"volumeId"`
	State      string `xml:"status"`
	Snapshot   string `xml:"snapshotId"`
	Device     string `xml:"attachmentSet>item>device"`
	Attachment string `xml:"attachmentSet>item>status"`
	// Temporary is set for a volume that a launch or `mica cd insert` created for this instance.
	Temporary bool `xml:"attachmentSet>item>deleteOnTermination"`
}

func cdCommand() *cobra.Command {
	c := &cobra.Command{Use: "cd", Short: "Insert, eject and list the CDs of an instance"}
	c.AddCommand(cdInsertCommand(), cdEjectCommand(), cdListCommand())
	return c
}

// onInstance completes a command whose first argument is an instance.
func onInstance(c *cobra.Command, run func(*awsClient, *instance, []string) error) *cobra.Command {
	c.ValidArgsFunction = completeInstance
	c.RunE = func(cmd *cobra.Command, args []string) error {
		client, err := newAWSClient(cmd)
		if err != nil {
			return err
		}
		i, err := client.findInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		return run(client, i, args[1:])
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
	return onInstance(c, func(client *awsClient, i *instance, args []string) error {
		drives, err := chosenDrives(drive)
		if err != nil {
			return err
		}
		for _, d := range i.Disks {
			drives = slices.DeleteFunc(slices.Clone(drives), func(device string) bool { return device == d.Device })
		}
		if len(drives) == 0 {
			return fmt.Errorf("%s has a CD in %s already; remove it with `mica cd eject`", i.label(), cmp.Or(drive, "each drive"))
		}
		iso, err := client.findISO(c.Context(), args[0])
		if err != nil {
			return err
		}
		if err := client.insertCD(c.Context(), i, iso, drives[0]); err != nil {
			return err
		}
		fmt.Fprintf(c.OutOrStdout(), "Inserted %s into %s of %s.\n", printable(iso.Name), drives[0], i.label())
		return nil
	})
}

// findISO returns the ISO with an ID, or the caller's or the operator's ISO with a name.
func (c *awsClient) findISO(ctx context.Context, name string) (iso *launchImage, err error) {
	if strings.HasPrefix(name, "ami-") {
		iso, err = c.imageByID(ctx, name)
	}
	for _, owner := range []string{"self", "operator"} {
		if iso == nil && err == nil {
			var found *listedImage
			found, err = c.newestImage(ctx, owner, []string{name, nameOfFile(name)}, "", "")
			iso = launchable(found)
		}
	}
	switch {
	case err != nil:
		return nil, err
	case iso == nil:
		return nil, fmt.Errorf("no image is named %q; import the ISO file first with `mica image import` or `mica image upload`", name)
	case iso.isoSnapshot() == "":
		return nil, fmt.Errorf("the image %s is a disk, not an ISO", iso.ID)
	}
	return iso, nil
}

// insertCD creates a volume from an ISO and attaches it. The volume is deleted when it is ejected, or with the instance.
func (c *awsClient) insertCD(ctx context.Context, i *instance, iso *launchImage, device string) error {
	// Ctrl-C does not interrupt these calls, so that it leaves no unattached volume.
	calls, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	var v cdVolume
	err := c.ec2(calls, "CreateVolume", &v, "SnapshotId", iso.isoSnapshot(), "AvailabilityZone", i.Zone, "VolumeType", "gp3", "ClientToken", rand.Text())
	if err != nil {
		return err
	}
	if err := c.ec2(calls, "AttachVolume", nil, "VolumeId", v.ID, "InstanceId", i.ID, "Device", device); err != nil {
		return errors.Join(err, c.ec2(calls, "DeleteVolume", nil, "VolumeId", v.ID))
	}
	err = c.ec2(calls, "ModifyInstanceAttribute", nil, "InstanceId", i.ID,
		"BlockDeviceMapping.1.DeviceName", device, "BlockDeviceMapping.1.Ebs.DeleteOnTermination", "true")
	if err != nil {
		return fmt.Errorf("the CD was inserted, but its volume %s will remain after it is ejected: %w", v.ID, err)
	}
	return c.awaitVolume(ctx, v.ID, func(v cdVolume) bool { return v.Attachment != "attaching" })
}

func (c *awsClient) cdVolumes(ctx context.Context, params ...string) ([]cdVolume, error) {
	var out struct {
		Volumes []cdVolume `xml:"volumeSet>item"`
	}
	err := c.ec2(ctx, "DescribeVolumes", &out, params...)
	return out.Volumes, err
}

// cdsOf returns the volumes in some drives of an instance, in the order of the drives.
func (c *awsClient) cdsOf(ctx context.Context, i *instance, drives []string) ([]cdVolume, error) {
	all, err := c.cdVolumes(ctx, "Filter.1.Name", "attachment.instance-id", "Filter.1.Value.1", i.ID)
	all = slices.DeleteFunc(all, func(v cdVolume) bool { return !slices.Contains(drives, v.Device) })
	slices.SortFunc(all, func(a, b cdVolume) int { return strings.Compare(a.Device, b.Device) })
	return all, err
}

func (c *awsClient) awaitVolume(ctx context.Context, id string, done func(cdVolume) bool) error {
	for pause := 50 * time.Millisecond; ; pause = min(2*pause, time.Second) {
		found, err := c.cdVolumes(ctx, "VolumeId.1", id)
		if err == nil && (len(found) == 0 || found[0].State == "error") {
			err = errors.New("it failed or was deleted")
		}
		if err == nil && done(found[0]) {
			return nil
		}
		if err = cmp.Or(err, pauseFor(ctx, pause)); err != nil {
			return fmt.Errorf("wait for the volume %s: %w", id, err)
		}
	}
}

func cdEjectCommand() *cobra.Command {
	var drive string
	c := &cobra.Command{
		Use: "eject INSTANCE", Short: "Eject the CDs of an instance", Args: cobra.ExactArgs(1),
		Long: "Remove the CDs from an instance's drives, even if the guest has them mounted. A CD's volume is deleted if it would\n" +
			"be deleted with the instance, as those from a launch and from `mica cd insert` are. The ISO's image remains.",
	}
	c.Flags().StringVar(&drive, "drive", "", "`name` of the drive, sr0 or sr1 (default: both)")
	return onInstance(c, func(client *awsClient, i *instance, _ []string) error {
		drives, err := chosenDrives(drive)
		if err != nil {
			return err
		}
		cds, err := client.cdsOf(c.Context(), i, drives)
		if err == nil && len(cds) == 0 {
			err = fmt.Errorf("%s has no CD in %s", i.label(), strings.Join(drives, " or "))
		}
		for _, v := range cds {
			if err := client.ejectCD(c.Context(), i, v); err != nil {
				return err
			}
			fmt.Fprintf(c.OutOrStdout(), "Ejected the CD from %s of %s.\n", v.Device, i.label())
		}
		return err
	})
}

func (c *awsClient) ejectCD(ctx context.Context, i *instance, v cdVolume) error {
	if err := c.ec2(ctx, "DetachVolume", nil, "VolumeId", v.ID, "InstanceId", i.ID); err != nil {
		return err
	}
	if err := c.awaitVolume(ctx, v.ID, func(v cdVolume) bool { return v.State == "available" }); err != nil || !v.Temporary {
		return err
	}
	if err := c.ec2(ctx, "DeleteVolume", nil, "VolumeId", v.ID); err != nil {
		return fmt.Errorf("the CD was ejected, but its volume %s was not deleted: %w", v.ID, err)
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
	return onInstance(c, func(client *awsClient, i *instance, _ []string) error {
		cds, err := client.cdsOf(c.Context(), i, model.CDDevices)
		if err != nil {
			return err
		}
		rows, t := []listedCD{}, newTable(c)
		t.AppendHeader(table.Row{"Drive", "ISO", "Volume", "State"})
		for _, v := range cds {
			row := listedCD{Drive: v.Device, Volume: v.ID, State: v.Attachment}
			// A user who may not describe images still gets the list.
			images, _ := client.describeImages(c.Context(), "Filter.1.Name", "block-device-mapping.snapshot-id", "Filter.1.Value.1", cmp.Or(v.Snapshot, "none"))
			if len(images) > 0 {
				row.ISO = images[0].Name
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
