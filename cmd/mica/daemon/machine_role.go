package daemon

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
)

// hostOf returns the servers of the cluster that this machine has joined with `mica agent`, or none if it has not
// joined.
func hostOf(c *settings.Config) ([]string, error) {
	up, err := serverlink.Open(c.AgentDir(), slog.Default())
	if err != nil || up == nil {
		return nil, err
	}
	return up.Servers(), nil
}

// IsUnused reports whether the data directory belongs to neither a server nor a host of a cluster.
func IsUnused(c *settings.Config) bool {
	servers, err := hostOf(c)
	return err == nil && len(servers) == 0 && !exists(c.RaftDir())
}

// UnreachableAdvice advises an operator whose command could not connect to the admin socket with the given error.
func UnreachableAdvice(c *settings.Config, err error) string {
	servers, hostErr := hostOf(c)
	switch {
	case errors.Is(err, fs.ErrPermission) || errors.Is(hostErr, fs.ErrPermission):
		return "This command requires root; try sudo"
	case cluster.IsMarkedRemoved(c.DataDir):
		return "This machine's server was removed from its cluster, so run the command on another server. " + cluster.RejoinAdvice
	case exists(filepath.Join(c.DataDir, "server-id")) && exists(c.RaftDir()):
		return fmt.Sprintf("This machine is a cluster server (data directory %s), but `mica server` is not running or uses a different --run-dir. "+
			"Start it, or run the command on another server", c.DataDir)
	case exists(c.RaftDir()):
		return fmt.Sprintf("This machine has a cloud in %s, but `mica up` is not running or uses a different --run-dir. "+
			"Start it, or check its log", c.DataDir)
	case len(servers) > 0:
		return fmt.Sprintf("This machine is a host of a cluster (data directory %s). Run the command on one of its servers: %s. "+
			"Do not run `mica up` here", c.DataDir, strings.Join(servers, ", "))
	case hostErr != nil:
		return hostErr.Error()
	}
	return fmt.Sprintf("There is no cloud in %s. Run `mica up` to start a single-machine cloud, or run the command on a "+
		"server of your cluster", c.DataDir)
}

// ExpectsServer reports whether this user has named Mica's directories, or can open the socket or the data of a server or a host
// on this machine. The user's profile may be for another cloud.
func ExpectsServer(c *settings.Config, flags *pflag.FlagSet) bool {
	writable := func(path string) bool { return unix.Access(path, unix.W_OK) == nil }
	named := flags.Changed("config") || flags.Changed("data-dir") || flags.Changed("run-dir")
	return named || writable(c.AdminSocket()) || writable(c.RaftDir()) || writable(c.AgentDir())
}

// noSecondCloud refuses to create a cloud on a host of a cluster, because both would manage the same guests and
// networks.
func noSecondCloud(c *settings.Config) error {
	if exists(c.RaftDir()) {
		return nil
	}
	servers, err := hostOf(c)
	if err != nil || len(servers) == 0 {
		return err
	}
	return fmt.Errorf("this machine is a host of a cluster (data directory %s, servers %s); "+
		"run `mica agent` here, and run other commands on a server. To start a separate cloud here, first run `mica host retire` and "+
		"`mica host remove` on a server, and then use another --data-dir", c.DataDir, strings.Join(servers, ", "))
}
