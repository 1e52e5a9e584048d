package vpc

import (
	"cmp"
	"errors"
	"net/netip"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// listedVPC is a VPC in the output of --json.
type listedVPC struct {
	Name    string   `json:"name"`
	ID      string   `json:"id"`
	Default bool     `json:"default"`
	CIDRs   []string `json:"cidrs"`
}

type shownVPC struct {
	listedVPC
	Subnets []shownSubnet `json:"subnets"`
	Groups  []shownGroup  `json:"security_groups"`
}

type shownSubnet struct {
	Name     string `json:"name"`
	ID       string `json:"id"`
	Zone     string `json:"zone"`
	CIDR     string `json:"cidr"`
	PublicIP bool   `json:"public_ip"` // its instances get public addresses by default
}

type shownGroup struct {
	Name string `json:"name"`
	ID   string `json:"id"`
}

// Names completes the names of the caller's VPCs.
var Names = cli.NamesFrom(func(cmd *cobra.Command, api *cli.API) []string {
	out, _ := client.Do(cmd.Context(), api.Client, &gen.DescribeVpcsRequest{})
	return cli.Map(out.Vpcs, func(v *gen.Vpc) string { return cmp.Or(cli.VPCName(v), *v.VpcId) })
})

func listVPC(v *gen.Vpc) listedVPC {
	row := listedVPC{Name: cli.VPCName(v), ID: *v.VpcId, Default: ptr.Val(v.IsDefault), CIDRs: cli.Map(cli.BlocksOf(v), netip.Prefix.String)}
	for _, a := range v.Ipv6CidrBlockAssociationSet {
		if ptr.Val(ptr.Val(a.Ipv6CidrBlockState).State) == "associated" {
			row.CIDRs = append(row.CIDRs, *a.Ipv6CidrBlock)
		}
	}
	return row
}

func listCommand() *cobra.Command {
	return cli.WithJSON(cli.OnAPI(&cobra.Command{
		Use: "list", Short: "List your VPCs", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, api *cli.API, _ []string) error {
		out, err := client.Do(cmd.Context(), api.Client, &gen.DescribeVpcsRequest{})
		rows := cli.Map(out.Vpcs, listVPC)
		slices.SortFunc(rows, func(a, b listedVPC) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
		return cli.Result(cmd, rows, err, func() {
			cli.Table(cmd, rows, cli.Row{"name", "blocks", "default", "id"}, func(v listedVPC) cli.Row {
				return cli.Row{cli.Printable(v.Name), strings.Join(v.CIDRs, "\n"), cli.Either(v.Default, "yes", ""), v.ID}
			})
		})
	}))
}

// onVPC sets up a command whose only argument is a VPC.
func onVPC(c *cobra.Command, run func(*cobra.Command, *cli.API, *gen.Vpc) error) *cobra.Command {
	c.Args = cobra.ExactArgs(1)
	return cli.OnAPI(c, func(cmd *cobra.Command, api *cli.API, args []string) error {
		if args[0] == "" { // an unset variable must not mean the default VPC
			return errors.New("the VPC's name is empty")
		}
		v, err := api.FindVPC(cmd.Context(), args[0], "")
		if err != nil {
			return err
		}
		return run(cmd, api, v)
	})
}

func showCommand() *cobra.Command {
	return cli.WithJSON(onVPC(&cobra.Command{
		Use: "show VPC", Short: "Show a VPC with its subnets and security groups", Example: "  mica vpc show shop",
	}, func(cmd *cobra.Command, api *cli.API, v *gen.Vpc) error {
		out := shownVPC{listedVPC: listVPC(v), Subnets: []shownSubnet{}}
		subnets, err := api.Subnets(cmd.Context(), "vpc-id", out.ID)
		for _, s := range subnets {
			out.Subnets = append(out.Subnets,
				shownSubnet{client.Tag(s.Tags, "Name"), *s.SubnetId, *s.AvailabilityZone, ptr.Val(s.CidrBlock), ptr.Val(s.MapPublicIpOnLaunch)})
		}
		slices.SortFunc(out.Subnets, func(a, b shownSubnet) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Zone, b.Zone)) })

		groups, failed := client.Do(cmd.Context(), api.Client, &gen.DescribeSecurityGroupsRequest{Filters: []*gen.Filter{client.Filter("vpc-id", out.ID)}})
		out.Groups = cli.Map(groups.SecurityGroups, func(g *gen.SecurityGroup) shownGroup { return shownGroup{*g.GroupName, *g.GroupId} })
		return cli.Fields(cmd, out, cmp.Or(err, failed))
	}))
}
