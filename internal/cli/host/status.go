package host

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/internal/cli"
)

func statusCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "status", Short: "Show for each machine what is lost if it dies now, and what comes back", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, adminapi.PathOutlook, printOutlook) },
	})
}

func printOutlook(cmd *cobra.Command, all []adminapi.Outlook) {
	header := cli.Row{"if this dies", "the API", "lost", "back by itself", "back by a command", "writes lost since"}
	cli.Table(cmd, all, header, func(o adminapi.Outlook) cli.Row {
		byItself := []adminapi.Count{{Kind: copies.Instance, Count: o.ByItself}, {Kind: copies.FileSystem, Count: o.FileSystemsByItself}}
		byItself = slices.DeleteFunc(byItself, func(c adminapi.Count) bool { return c.Count == 0 })
		since := "-"
		if !o.Oldest.IsZero() {
			since = cli.Local(o.Oldest)
		}
		return cli.Row{o.Name, cli.Either(o.StopsAPI, "stops", "continues"), counts(o.Lost), counts(byItself), counts(o.ByCommand), since}
	})

	ceph, _ := cli.Get[cephcluster.Status](cmd, adminapi.PathCeph) // an older server has no such path
	printCephHealth(cmd, ceph)
	for _, o := range all {
		if o.Down {
			cli.Printf(cmd, "%s is down, and the other rows still count on its copies. If it will not return, run %s`mica host remove %s --lost`%s.\n",
				o.Name, cli.Either(ceph.Member(o.Host).Name == "", "", "`mica storage ceph remove "+o.Name+" --lost` and "),
				o.Name, cli.Either(o.Server == "", "", " and `mica cluster remove "+o.Server+" --lost`"))
		}
		if o.StopsCeph && !o.Down && ceph.Health != cephcluster.Unknown {
			cli.Printf(cmd, "If %s dies now, all volumes and buckets in Ceph may pause until a host returns. If none does, they need a backup.\n", o.Name)
		}
	}

	if n := slices.IndexFunc(all, func(o adminapi.Outlook) bool { return o.OnlyState }); n >= 0 && all[n].StateOn != "" {
		cli.Printf(cmd, "There is only one server. To restore it from its copy on %s, you need the key that `mica backup key` prints.\n", all[n].StateOn)
	} else if n >= 0 {
		cli.Printf(cmd, "There is only one server. Without it, the cloud's state returns to its last backup, or is lost if backups are off.\n")
	}
	if slices.ContainsFunc(all, func(o adminapi.Outlook) bool { return len(o.Lost) > 0 }) {
		cli.Printf(cmd, "`mica host show HOST` lists a host's data. Protect it with `mica backup on`, `mica replication set` and `mica peer-copies on`.\n")
	}
}

func counts(all []adminapi.Count) string {
	var parts []string
	for _, c := range all {
		parts = append(parts, cli.Counted(c.Count, string(c.Kind)))
	}
	return cmp.Or(strings.Join(parts, ", "), "-")
}
