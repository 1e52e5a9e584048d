// Package vpc has the users' commands for VPCs, and for reaching them by VPN. They work from any machine.
package vpc

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{vpcCommand(), vpnCommand()}
}

func vpcCommand() *cobra.Command {
	var o recipe.VPCOptions
	var zones int
	create := cli.OnAPI(&cobra.Command{
		Use: "create NAME", Short: "Create a VPC with its subnets, gateways and routes", Args: cobra.ExactArgs(1),
		Long: "Create a VPC with a public and a private subnet in each zone, and print its ID.\n" +
			"If a step fails, the command removes what it created.",
		Example: "  mica vpc create shop --cidr 10.20.0.0/16 --nat",
	}, func(cmd *cobra.Command, api *cli.API, args []string) error {
		o.Name = args[0]
		return createVPC(cmd, api, o, zones)
	})
	create.Flags().StringVar(&o.CIDR, "cidr", "10.0.0.0/16", "IPv4 `block` of the VPC, from /16 to /28")
	create.Flags().IntVar(&zones, "zones", 2, "use at most this `number` of the region's zones")
	create.Flags().BoolVar(&o.Public, "public", true, "create public subnets and an internet gateway")
	create.Flags().BoolVar(&o.Private, "private", true, "create private subnets")
	create.Flags().BoolVar(&o.NAT, "nat", false, "let the private subnets reach the internet through a NAT gateway")
	create.Flags().BoolVar(&o.IPv6, "ipv6", false, "give the VPC and its subnets IPv6 blocks")

	return cli.Group(&cobra.Command{Use: "vpc", Short: "Create, list and delete VPCs"}, create, listCommand(), showCommand(), deleteCommand())
}

func createVPC(cmd *cobra.Command, api *cli.API, o recipe.VPCOptions, zones int) error {
	switch {
	case strings.TrimSpace(o.Name) == "":
		return errors.New("the VPC's name is empty")
	case zones < 1:
		return errors.New("--zones must be at least 1")
	}

	out, err := client.Do(cmd.Context(), api.Client, &gen.DescribeAvailabilityZonesRequest{})
	if err != nil {
		return err
	}
	for _, zone := range out.AvailabilityZones[:min(zones, len(out.AvailabilityZones))] {
		o.Zones = append(o.Zones, *zone.ZoneName)
	}

	id, err := recipe.CreateVPC(cmd.Context(), api.Client, o, cli.Steps(cmd))
	return cli.Report(cmd, err, "%s\n", id)
}

func deleteCommand() *cobra.Command {
	return cli.WithYes(onVPC(&cobra.Command{
		Use: "delete VPC", Short: "Delete a VPC with its subnets, gateways and security groups",
		Long:    "List the parts of a VPC, ask for confirmation, and delete them. The command changes nothing while an instance or\nanother resource uses the VPC.",
		Example: "  mica vpc delete shop",
	}, func(cmd *cobra.Command, api *cli.API, v *gen.Vpc) error {
		plan, err := recipe.PlanVPCDeletion(cmd.Context(), api.Client, *v.VpcId)
		if err != nil {
			return err
		}

		label := cli.Label(cli.VPCName(v), *v.VpcId)
		cmd.PrintErrf("This permanently deletes the VPC %s%s\n", label, cli.Either(len(plan.Parts) > 0, ", with:", "."))
		cli.Lines(cmd.ErrOrStderr(), "  %s", plan.Parts)
		if ptr.Val(v.IsDefault) {
			cmd.PrintErrln("It is the default VPC, so `mica launch` will need --subnet.")
		}
		if err := cli.AskToProceed(cmd, "Continue?"); err != nil {
			return err
		}
		return cli.Report(cmd, plan.Run(cmd.Context(), api.Client), "Deleted %s.\n", label)
	}))
}
