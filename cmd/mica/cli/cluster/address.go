package cluster

import (
	"cmp"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/cluster"
)

func addressCommand() *cobra.Command {
	set := &cobra.Command{
		Use: "set ADDRESS[:PORT]", Short: "Serve the API and the web console at one address that moves between the servers",
		Long: "Give the cluster one IPv4 address for the API and the web console. One server holds the address, and another\n" +
			"server takes it over when that server fails. The address must be unused, and in the servers' local network.\n" +
			"The default port is that of the leader's --listen. The API is served there over HTTPS, even by a server that\n" +
			"otherwise listens only on a loopback address.",
		Args: cobra.ExactArgs(1), Example: "  mica cluster address set 192.168.1.5",
		RunE: func(cmd *cobra.Command, args []string) error { return setAddress(cmd, args[0]) },
	}
	unset := &cobra.Command{
		Use: "delete", Aliases: []string{"unset"}, Short: "Remove the cluster's API address", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Report(cmd, host.ExplainOldLeader(cli.Call(cmd, http.MethodDelete, cluster.PathAPIAddress, nil)),
				"The cluster has no API address. Run `mica aws-config` again to update your profile.\n")
		},
	}
	return cli.Group(&cobra.Command{Use: "address", Short: "Manage the cluster's address for the API and the web console"},
		set, unset, cli.WithJSON(&cobra.Command{Use: "show", Short: "Show the address and the server that holds it", Args: cobra.NoArgs, RunE: showAddress}))
}

func showAddress(cmd *cobra.Command, _ []string) error {
	o, err := cli.Get[cluster.Overview](cmd, "/v1/cluster")
	text, _ := DescribeAddress(&o)
	return cli.Result(cmd, map[string]string{"address": o.APIAddress, "server": o.APIHolder}, err, func() {
		cli.Println(cmd, cli.Either(o.APIAddress == "", "The cluster has no API address.", text))
	})
}

// setAddress returns when a server answers at the address.
func setAddress(cmd *cobra.Command, address string) error {
	if err := cli.Call(cmd, http.MethodPut, cluster.PathAPIAddress, cluster.SetAPIAddress{Address: address}); err != nil {
		return host.ExplainOldLeader(err)
	}

	defer cli.Limit(cmd, time.Minute)()
	state := "the leader does not respond"
	err := cli.Poll(cmd, "Waiting for a server to hold the address", func() (held bool, _ error) {
		if o, err := cli.Get[cluster.Overview](cmd, "/v1/cluster"); err == nil {
			state, held = DescribeAddress(&o)
		}
		return held, nil
	})
	if err != nil {
		return fmt.Errorf("the address is set, but it does not work yet: %s. The servers keep trying; "+
			"see `mica cluster status`", state)
	}

	cli.Printf(cmd, "%s\nRun `mica aws-config` again to put the address into your profile.\n", state)
	return nil
}

// DescribeAddress says which server holds the cluster's API address, and why servers cannot hold it.
func DescribeAddress(o *cluster.Overview) (text string, held bool) {
	holder, problems := "no server", ""
	for _, s := range o.Servers {
		if s.ID == o.APIHolder && s.APIAddress.Held {
			holder, held = fmt.Sprintf("%s (%s)", s.Name, s.ID), true
		}
		if s.APIAddress.Problem != "" {
			problems += fmt.Sprintf("; %s cannot hold it: %s", cmp.Or(s.Name, s.ID), s.APIAddress.Problem)
		}
	}
	return fmt.Sprintf("%s holds the API address https://%s%s", holder, o.APIAddress, problems), held
}
