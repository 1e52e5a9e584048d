package host

import (
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
)

func cloudSettingCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "list", Aliases: []string{"ls"}, Short: "List the cloud's settings and their values", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			header := cli.Row{"name", "value", "allowed", "description"}
			return cli.List(cmd, adminapi.PathCloudSettings, header, func(s adminapi.CloudSetting) cli.Row {
				return cli.Row{s.Name, s.Value, strings.Join(s.Values, ", "), s.About}
			})
		},
	}

	show := &cobra.Command{
		Use: "show SETTING", Short: "Show a setting of the cloud", Args: cobra.ExactArgs(1),
		Example: "  mica cloud-setting show data-volumes",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Show(cmd, cloudSettingPath(args[0]), printCloudSetting)
		},
	}

	set := &cobra.Command{
		Use: "set SETTING VALUE", Short: "Change a setting of the cloud", Args: cobra.ExactArgs(2),
		Long: "Change a setting for all accounts, servers and hosts. It takes effect without a restart.",
		Example: "  mica cloud-setting set data-volumes delete\n" +
			"  mica cloud-setting set cpu-credits enforce",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Put[adminapi.CloudSetting](cmd, cloudSettingPath(args[0]), adminapi.CloudSettingChange{Value: args[1]})
			return cli.Result(cmd, out, err, func() { printCloudSetting(cmd, out) })
		},
	}

	return cli.Group(&cobra.Command{Use: "cloud-setting", Short: "Show and change the settings of the whole cloud"},
		cli.WithJSON(list), cli.WithJSON(show), cli.WithJSON(set))
}

func cloudSettingPath(name string) string {
	return adminapi.PathCloudSettings + "/" + url.PathEscape(name)
}

func printCloudSetting(cmd *cobra.Command, s adminapi.CloudSetting) {
	cli.Printf(cmd, "%s is %s.\n%s: %s.\n", s.Name, s.Value, s.About, strings.Join(s.Values, " or "))
}
