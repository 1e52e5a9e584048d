package instance

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
)

// adminVerbs has the subcommand of `mica instance admin` for each of the users' commands that has one.
var adminVerbs = map[string]string{"start": "start", "stop": "stop", "restart": "reboot", "rm": "terminate", "delete": "terminate"}

// adviseAdmin adds the operator's command to the error for an instance that the caller's account does not have. It does so only
// for an ID: any account can use any name, so a mistyped name could lead to a stranger's instance.
func adviseAdmin(cmd *cobra.Command, id string, notFound error) error {
	verb := adminVerbs[cmd.Name()]
	if verb == "" || !cli.InstanceID.MatchString(id) {
		return notFound
	}

	all, _ := cli.Get[[]operator.ListedInstance](cmd, "/v1/instances?details") // only the operator gets a response
	at := slices.IndexFunc(all, func(i operator.ListedInstance) bool { return i.ID == id && i.State != "terminated" })
	if at < 0 {
		return notFound
	}

	i := all[at]
	return fmt.Errorf("%w\n%s belongs to the account %s, in %s. As the operator, run: %s",
		notFound, cli.Label(i.Name, id), cli.Printable(cmp.Or(i.AccountName, i.Account)), i.Region,
		cli.CommandLine(cmd, "mica", "instance", "admin", verb, id))
}
