package image

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
)

const (
	asHelp = "answer to lookups for this `system`, such as amazon-linux-2023, amazon-linux-2, " +
		"fck-nat or ubuntu/24.04"
	userHelp       = "login `user` for mica ssh (default: the user of the image's system)"
	rootDeviceHelp = "root device `name`: /dev/sda1 or /dev/xvda (default: the publisher's, or /dev/xvda)"
)

func imageAliasCommand() *cobra.Command {
	var in adminapi.NewImageAlias
	c := &cobra.Command{
		Use: "alias IMAGE", Short: "Make an image answer to another publisher's owner, name and parameters",
		Args: cobra.ExactArgs(1),
		Long: "Make an image answer to lookups for another publisher's AMIs. IMAGE is the name or ID of an image in the\n" +
			"operator's account. The alias covers later releases of the image, and the image keeps its own name and owner.\n\n" +
			"--name and --parameter can contain {date}, {arch} (x86_64 or arm64), {debarch} (amd64 or arm64) and\n" +
			"{uname} (x86_64 or aarch64).",
		Example: "  mica image alias rocky-9 --as amazon-linux-2023\n" +
			"  mica image alias talos --owner 540036508848 --name 'talos-v1.9.0-{debarch}'",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Image = args[0]
			if err := in.Check(); err != nil {
				return err
			}
			return addAlias(cmd, in, cmd.OutOrStdout())
		},
	}
	f := c.Flags()
	f.StringVar(&in.As, "as", "", asHelp)
	f.StringVar(&in.Owner, "owner", "", "publisher's account `ID`, amazon or aws-marketplace; requires --name")
	f.StringVar(&in.Name, "name", "", "publisher's AMI `name`; requires --owner")
	f.StringArrayVar(&in.Parameters, "parameter", nil,
		"`path` of a public parameter below /aws/service/; can be repeated")
	f.StringVar(&in.ForeignID, "id", "", "AMI `ID` from AWS that means this image in CloudFormation templates")
	f.StringVar(&in.User, "user", "", userHelp)
	f.StringVar(&in.RootDevice, "root-device", "", rootDeviceHelp)
	f.BoolVar(&in.AllRegions, "all-regions", true,
		"also register an imported image in each region that does not have it")
	return cli.Group(c, imageAliasListCommand(), imageAliasRemoveCommand())
}

// addAlias saves an alias, and describes the result on out.
func addAlias(cmd *cobra.Command, in adminapi.NewImageAlias, out io.Writer) error {
	images, err := cli.Post[[]adminapi.PublishedImage](cmd, adminapi.PathImageAliases, in)
	if err != nil {
		return err
	}
	for _, i := range images {
		line := fmt.Sprintf("%s (%s, %s, %s)", i.ID, i.Image, i.Arch, i.Region)
		if i.Alias != "" {
			line += " answers to " + i.Alias
		}
		if i.User != "" {
			line += "; log in as " + i.User
		}
		if !i.Public {
			line += "; other accounts cannot find it, because it is not public"
		}
		fmt.Fprintln(out, line)
	}
	return nil
}

func imageAliasListCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Aliases: []string{"show"}, Short: "List the images that answer to a publisher's owner, name or parameters",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			header := cli.Row{"name", "alias", "image", "region", "arch", "log in as", "owner", "found as"}
			return cli.List(cmd, adminapi.PathImageAliases, header, func(i adminapi.PublishedImage) cli.Row {
				found := strings.Join(append(i.Entry.Names, i.Entry.Parameters...), "\n")
				return cli.Row{i.Image, cmp.Or(i.Alias, "-"), cmp.Or(i.ID, "none"), i.Region, i.Arch, i.User,
					i.Entry.Owner, found}
			})
		},
	})
}

func imageAliasRemoveCommand() *cobra.Command {
	return &cobra.Command{
		Use: "delete IMAGE [ALIAS]", Short: "Remove one or all aliases of an image", Args: cobra.RangeArgs(1, 2),
		Example: "  mica image alias delete rocky-9 amazon-linux-2023",
		RunE: func(cmd *cobra.Command, args []string) error {
			query := url.Values{"image": args[:1], "key": args[1:]}
			return cli.Call(cmd, http.MethodDelete, adminapi.PathImageAliases+"?"+query.Encode(), nil)
		},
	}
}

// importAliasFlags adds the flags that create aliases to a command that imports an image. They are validated before the
// import.
func importAliasFlags(c *cobra.Command) {
	c.Flags().StringSlice("as", nil, asHelp+"; adds the image to all regions unless --region is set")
	c.Flags().String("user", "", userHelp)
	c.Flags().String("root-device", "", rootDeviceHelp)
	c.PreRunE = func(cmd *cobra.Command, _ []string) error {
		for _, alias := range importAliases(cmd) {
			if err := alias.Check(); err != nil {
				return err
			}
		}
		return nil
	}
}

// importAliases returns the aliases that the flags of importAliasFlags ask for, without their image.
func importAliases(cmd *cobra.Command) (out []adminapi.NewImageAlias) {
	systems, _ := cmd.Flags().GetStringSlice("as")
	user, rootDevice := cli.String(cmd, "user"), cli.String(cmd, "root-device")
	if len(systems) == 0 && user+rootDevice != "" {
		systems = []string{""}
	}
	for _, as := range systems {
		out = append(out, adminapi.NewImageAlias{
			ImageAlias: model.ImageAlias{As: as, User: user, RootDevice: rootDevice}, AllRegions: as != "" &&
				!cmd.Flags().Changed("region"),
		})
	}
	return out
}

// aliasImported creates the aliases that an import's flags ask for.
func aliasImported(cmd *cobra.Command, id string) error {
	for _, alias := range importAliases(cmd) {
		alias.Image = id
		if err := addAlias(cmd, alias, cmd.ErrOrStderr()); err != nil {
			return fmt.Errorf("%s was imported, but creating its alias failed: %w", id, err)
		}
	}
	return nil
}

// rememberUser saves the login user from the operator's own catalog, unless the servers can derive it from the image's
// name. The image works without it, so a failure is only reported.
func rememberUser(cmd *cobra.Command, name, user string) {
	if user == "" || user == publisher.CatalogUser(name) || cmd.Flags().Changed("user") {
		return
	}
	alias := adminapi.NewImageAlias{ImageAlias: model.ImageAlias{Image: name, User: user}}
	if err := addAlias(cmd, alias, io.Discard); err != nil {
		cmd.PrintErrf("cannot save the login user, so mica ssh needs -l %s: %v\n", user, err)
	}
}
