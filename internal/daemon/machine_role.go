package daemon

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/hostagent/serverlink"
)

// hostOf returns the servers of the cluster that `mica agent` made this machine a host of;
// none if it is no such host.
func (c *Config) hostOf() ([]string, error) {
	up, err := serverlink.Open(c.agentDir(), slog.Default())
	if err != nil || up == nil {
		return nil, err
	}
	return up.Servers(), nil
}

// UnreachableAdvice advises an operator whose command could not connect to the admin socket with the given error.
func (c *Config) UnreachableAdvice(err error) string {
	servers, hostErr := c.hostOf()
	switch {
	case errors.Is(err, fs.ErrPermission) || errors.Is(hostErr, fs.ErrPermission):
		return "Only root may: try sudo"
	case exists(filepath.Join(c.DataDir, "server-id")) && exists(c.raftDir()):
		return fmt.Sprintf("This machine is a server of a cluster, by %s, and `mica server` does not run, or has another --run-dir. Start it, or ask another server", c.DataDir)
	case exists(c.raftDir()):
		return fmt.Sprintf("This machine has a cloud in %s, and its `mica up` does not run, or has another --run-dir: start it, or see its log", c.DataDir)
	case len(servers) > 0:
		return fmt.Sprintf("This machine is a host of a cluster, by %s: run the command on one of its servers, %s. `mica up` does not belong here", c.DataDir, strings.Join(servers, ", "))
	case hostErr != nil:
		return hostErr.Error()
	}
	return fmt.Sprintf("There is no cloud in %s: for one of this machine alone start `mica up`; commands for a cluster are run on its servers", c.DataDir)
}

// noSecondCloud refuses to begin a cloud on a host of a cluster: both would work on the same
// guests and networks.
func (c *Config) noSecondCloud() error {
	if exists(c.raftDir()) {
		return nil
	}
	servers, err := c.hostOf()
	if err != nil || len(servers) == 0 {
		return err
	}
	return fmt.Errorf("this machine is a host of a cluster, by %s, whose servers are %s: `mica agent` runs it, and commands are run on a server. "+
		"For a cloud of its own remove the host from the cluster (`mica cluster remove` there), and then that folder", c.DataDir, strings.Join(servers, ", "))
}
