package support

import (
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/doctor"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/host/kernellog"
)

const (
	// period is how far the logs go back.
	period = 7 * 24 * time.Hour
	// mostEvents limits the kernel's messages, of which a failing disk can cause millions.
	mostEvents = 1000
	// serverLimit is how long the bundle waits for each response of a server that may be stuck.
	serverLimit = 20 * time.Second
)

// clusterViews are the paths of the operator's API that the bundle has. They describe machines, and no account's resources.
var clusterViews = []struct{ file, path string }{
	{"cluster/status.json", "/v1/status"},
	{"cluster/hosts.json", "/v1/hosts"},
	{"cluster/servers.json", "/v1/cluster"},
}

// collect adds every part. A part that fails does not stop the others.
func collect(cmd *cobra.Command, b *bundle, cfg *settings.Config) {
	ctx, root := cmd.Context(), os.DirFS("/")
	since := b.created.Add(-period)

	b.add("settings.txt", describeSettings(cfg))
	b.add("versions.txt", describeVersions(ctx, root))
	b.add("machine.txt", describeMachine(root))
	b.add("network.txt", describeNetwork())
	b.add("filesystems.txt", describeFileSystems(root))

	if err := cfg.Check(); err != nil {
		b.missing("doctor's results, because a setting is invalid", err)
	} else {
		b.addJSON("doctor.json", doctor.Checks(cmd, cfg))
	}

	cli.SetActivity("Reading the logs")
	events, err := kernellog.ReadContext(ctx, since)
	if err != nil {
		b.missing("a part of the kernel's log", err)
	}
	b.addJSON("kernel-events.json", append([]kernellog.Event{}, last(events, mostEvents)...))

	addLogs(ctx, b, cli.String(cmd, "log"), since)
	addGuestLogs(b, root, cfg.NamePrefix, os.DirFS(filepath.Join(cfg.DataDir, "instances")))

	cli.SetActivity("Reading the cluster's status")
	addCluster(cmd, b, cfg)
	cli.SetActivity("Writing the bundle")
}

func addCluster(cmd *cobra.Command, b *bundle, cfg *settings.Config) {
	if _, err := os.Stat(cfg.AdminSocket()); err != nil {
		b.gaps = append(b.gaps, "the cluster's status: no server is running on this machine")
		return
	}

	for _, view := range clusterViews {
		restore := cli.Limit(cmd, serverLimit)
		response, err := cli.Get[any](cmd, view.path)
		restore()

		if err != nil {
			b.missing(view.file, err)
			continue
		}
		b.addJSON(view.file, response)
	}
}

func last[T any](all []T, most int) []T { return all[max(len(all)-most, 0):] }
