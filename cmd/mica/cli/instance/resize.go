package instance

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func resizeCommand() *cobra.Command {
	c := cli.WithYes(&cobra.Command{
		Use: "resize NAME|ID", Short: "Change an instance's CPUs, memory or root volume", Args: cobra.ExactArgs(1),
		Long: "Change an instance's type, or enlarge its root volume. Sizes that you omit stay as they are.\n\n" +
			"For a new type, a running instance is stopped and started, so the command checks that it can start, and asks first.\n" +
			"The restart runs on the server, and continues if this command ends; `mica job list` shows it.\n\n" +
			"A volume grows while the instance runs; cloud-init grows its file system at the next boot.",
		Example: "  mica resize web --cpus 4 --memory 8G\n  mica resize web --disk 40G",
	})
	f := c.Flags()
	f.IntP("cpus", "c", 0, "`number` of vCPUs")
	f.StringP("memory", "m", "", "memory `size`, such as 512M or 6G")
	f.StringP("type", "t", "", "instance `type`, instead of --cpus and --memory")
	f.StringP("disk", "d", "", "`size` of the root volume, such as 40G; it cannot shrink")
	c.MarkFlagsOneRequired("cpus", "memory", "type", "disk")
	c.MarkFlagsMutuallyExclusive("type", "cpus")
	c.MarkFlagsMutuallyExclusive("type", "memory")
	return onInstance(c, func(api *cli.API, i *gen.Instance, _ []string) error { return resize(c, api, i) })
}

// resize checks all flags and asks its question before it changes anything.
func resize(cmd *cobra.Command, api *cli.API, i *gen.Instance) error {
	state := client.State(i)
	if state != "running" && state != "stopped" {
		return fmt.Errorf("%s is %s; only a running or stopped instance can be resized", client.Label(i), state)
	}
	newType, err := chosenType(cmd, api, i)
	if err != nil {
		return err
	}
	root, gib, err := chosenDisk(cmd, api, i)
	if err != nil {
		return err
	}

	// A volume cannot shrink again, so it grows only after the type was accepted.
	jobs := newSnapshotClient(cmd, api)
	var restart *instancesnapshot.Plan
	switch {
	case newType == *i.InstanceType:
	case state == "running":
		if restart, err = jobs.PlanResize(cmd.Context(), *i.InstanceId, newType); err != nil {
			return fmt.Errorf("%s was not changed: %w", client.Label(i), err)
		}
		cli.Lines(cmd.ErrOrStderr(), "%s", restart.Effects)
		err = cli.AskToProceed(cmd, fmt.Sprintf("Change the type from %s to %s?", *i.InstanceType, newType))
	default:
		err = client.Call(cmd.Context(), api.Client, &gen.ModifyInstanceAttributeRequest{
			InstanceId: i.InstanceId, InstanceType: &gen.AttributeValue{Value: &newType},
		})
	}
	if err != nil {
		return err
	}

	if root != nil {
		if gib != *root.Size {
			if err := api.GrowVolume(cmd.Context(), *root.VolumeId, gib); err != nil {
				return err
			}
		}
		cli.Printf(cmd, "The root volume of %s has %d GiB.\n", client.Label(i), gib)
	}
	if restart != nil {
		_, err = jobs.Run(cmd.Context(), restart)
	}
	return cli.Report(cmd, err, "%s has the type %s.\n", client.Label(i), newType)
}

// chosenType returns the type that the flags ask for. That is the current type if it has the size.
func chosenType(cmd *cobra.Command, api *cli.API, i *gen.Instance) (string, error) {
	ctx, changed := cmd.Context(), cmd.Flags().Changed
	if changed("type") {
		_, err := describeType(ctx, api, cli.String(cmd, "type"))
		return cli.String(cmd, "type"), err
	} else if !changed("cpus") && !changed("memory") {
		return *i.InstanceType, nil
	}

	now, err := describeType(ctx, api, *i.InstanceType)
	if err != nil {
		return "", err
	}
	oldCPUs, oldMiB := int(*now.VCpuInfo.DefaultVCpus), int(*now.MemoryInfo.SizeInMiB)
	cpus, mib := oldCPUs, oldMiB
	if changed("cpus") {
		if cpus, _ = cmd.Flags().GetInt("cpus"); cpus < 1 {
			return "", errors.New("--cpus must be at least 1")
		}
	}
	if changed("memory") {
		if mib, err = parseMiB(cli.String(cmd, "memory")); err != nil {
			return "", fmt.Errorf("--memory: %w", err)
		}
	}
	if cpus == oldCPUs && mib == oldMiB {
		return *i.InstanceType, nil
	}

	types, err := ami.TypesOfSize(ctx, api, cpus, mib, ptr.Val(i.Architecture), ptr.Val(i.CurrentInstanceBootMode))
	if err != nil {
		return "", err
	}
	_, err = describeType(ctx, api, types[0]) // a custom type can be too large, or turned off
	return types[0], err
}

// chosenDisk returns the root volume and its new size, or nil without --disk.
func chosenDisk(cmd *cobra.Command, api *cli.API, i *gen.Instance) (*gen.Volume, int64, error) {
	if !cmd.Flags().Changed("disk") {
		return nil, 0, nil
	}
	gib, err := cli.ParseGiB(cli.String(cmd, "disk"))
	if err != nil {
		return nil, 0, fmt.Errorf("--disk: %w", err)
	}

	found, err := api.Volumes(cmd.Context(),
		client.Filter("attachment.instance-id", *i.InstanceId), client.Filter("attachment.device", ptr.Val(i.RootDeviceName)))
	switch {
	case len(found) == 0:
		return nil, 0, cmp.Or(err, fmt.Errorf("%s has no root volume", client.Label(i)))
	case int64(gib) < *found[0].Size:
		return nil, 0, fmt.Errorf("the root volume of %s has %d GiB, and a volume cannot shrink", client.Label(i), *found[0].Size)
	}
	return found[0], int64(gib), nil
}

func renameCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "rename NAME|ID NEW_NAME", Short: "Change an instance's name", Args: cobra.ExactArgs(2),
		Long:    "Change an instance's Name tag. The guest's host name does not change.",
		Example: "  mica rename web shop",
	}
	return onInstance(c, func(api *cli.API, i *gen.Instance, args []string) error {
		name := strings.TrimSpace(args[0])
		err := cli.CheckName(name, ids.Instance)
		if err == nil && name != client.Name(i) {
			err = recipe.CheckName(c.Context(), api.Client, name, nil)
		}
		if err == nil {
			err = changeTags(c.Context(), api, *i.InstanceId, model.Tags{"Name": name})
		}
		return cli.Report(c, err, "Renamed %s to %s.\n", client.Label(i), name)
	})
}
