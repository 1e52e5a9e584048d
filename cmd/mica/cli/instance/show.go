package instance

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// shownInstance is the output of `mica show`. It extends a row of `mica ls`.
type shownInstance struct {
	listedInstance
	CPUs      int64             `json:"cpus"`
	MemoryMiB int64             `json:"memory_mib,omitempty"` // unknown to a user who may not describe instance types
	Arch      string            `json:"architecture"`
	VPC       string            `json:"vpc_id"`
	Subnet    string            `json:"subnet_id"`
	Groups    []shownGroup      `json:"security_groups"`
	Volumes   []shownVolume     `json:"volumes"`
	KeyPair   string            `json:"key_pair"`
	Role      string            `json:"instance_profile"`
	Tags      map[string]string `json:"tags"`
	Notes     []string          `json:"notes,omitempty"` // by line

	// The protections are unknown to a user who may not describe an instance's attributes.
	TerminationProtection *bool `json:"termination_protection,omitempty"`
	StopProtection        *bool `json:"stop_protection,omitempty"`
	AutomaticRecovery     bool  `json:"automatic_recovery"`
}

type shownGroup struct {
	Name string `json:"name"`
	ID   string `json:"id"`
}

type shownVolume struct {
	Device string `json:"device"`
	Name   string `json:"name"`
	ID     string `json:"id"`
	GiB    int64  `json:"size_gib,omitempty"`
}

func showCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "show NAME|ID", Short: "Show an instance's state, size, addresses, volumes, tags and protection", Args: cobra.ExactArgs(1),
		Example: "  mica show web",
	})
	return onInstance(c, func(api *cli.API, i *gen.Instance, _ []string) error {
		return cli.Fields(c, describe(c, api, i), nil)
	})
}

// describe leaves out the details that the caller may not ask for.
func describe(cmd *cobra.Command, api *cli.API, i *gen.Instance) shownInstance {
	ctx, cpu := cmd.Context(), ptr.Val(i.CpuOptions)
	out := shownInstance{
		listedInstance: listInstance(i), CPUs: ptr.Val(cpu.CoreCount) * ptr.Val(cpu.ThreadsPerCore), Arch: ptr.Val(i.Architecture),
		VPC: ptr.Val(i.VpcId), Subnet: ptr.Val(i.SubnetId), KeyPair: ptr.Val(i.KeyName), Role: ptr.Val(ptr.Val(i.IamInstanceProfile).Arn),
		Groups: []shownGroup{}, Volumes: []shownVolume{}, Tags: tagsOf(i),
	}
	out.Host = hostsOfInstances(cmd)[out.ID]
	out.setStatus(instanceStatuses(ctx, api)[out.ID])
	if t, err := describeType(ctx, api, out.Type); err == nil {
		out.MemoryMiB = *t.MemoryInfo.SizeInMiB
	}

	for _, g := range i.SecurityGroups {
		out.Groups = append(out.Groups, shownGroup{ptr.Val(g.GroupName), *g.GroupId})
	}

	out.Notes = notesOf(out.Tags)
	if asJSON, _ := cmd.Flags().GetBool("json"); !asJSON { // a program gets every tag
		for _, key := range noteKeys(out.Tags) {
			delete(out.Tags, key)
		}
	}

	out.TerminationProtection = ptr.Val(attributeOf(ctx, api, out.ID, "disableApiTermination").DisableApiTermination).Value
	out.StopProtection = ptr.Val(attributeOf(ctx, api, out.ID, "disableApiStop").DisableApiStop).Value
	out.AutomaticRecovery = ptr.Val(ptr.Val(i.MaintenanceOptions).AutoRecovery) != "disabled"

	volumes, _ := api.Volumes(ctx, client.Filter("attachment.instance-id", out.ID))
	for _, m := range i.BlockDeviceMappings {
		row := shownVolume{Device: *m.DeviceName, ID: *m.Ebs.VolumeId}
		if n := slices.IndexFunc(volumes, func(v *gen.Volume) bool { return *v.VolumeId == row.ID }); n >= 0 {
			row.Name, row.GiB = client.Tag(volumes[n].Tags, "Name"), ptr.Val(volumes[n].Size)
		}
		out.Volumes = append(out.Volumes, row)
	}
	return out
}

// attributeOf returns an empty answer if the attribute cannot be read.
func attributeOf(ctx context.Context, api *cli.API, id, name string) gen.InstanceAttribute {
	out, _ := client.Do(ctx, api.Client, &gen.DescribeInstanceAttributeRequest{InstanceId: &id, Attribute: &name})
	return ptr.Val(out)
}

func describeType(ctx context.Context, api *cli.API, name string) (*gen.InstanceTypeInfo, error) {
	out, err := client.Do(ctx, api.Client, &gen.DescribeInstanceTypesRequest{InstanceTypes: []string{name}})
	if len(out.InstanceTypes) == 0 {
		return nil, cmp.Or(err, fmt.Errorf("the instance type %s does not exist", name))
	}
	return out.InstanceTypes[0], nil
}
