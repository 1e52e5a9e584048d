// Package doctor has `mica doctor`, and its checks of the cloud. The checks of one machine are in
// hostagent/host/doctor.
package doctor

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// Command returns `mica doctor`.
func Command() *cobra.Command {
	c := local.OnConfig(&cobra.Command{
		Use: "doctor", Short: "Check this host for problems and suggest fixes", Args: cobra.NoArgs,
		Long: "Check that this machine can run Mica, and suggest a fix for each problem. If a server is running here, also\n" +
			"check the cluster's hosts, clocks, backups and permissions. Pass the same settings as to `mica up`.\n\n" +
			"A line that starts with \"fix\" has commands that root can run as they are, followed by notes in brackets. A line\n" +
			"that starts with \"advice\" needs your decision, or a change that no command makes.\n\n" +
			"The command fails if any check fails, except with --json.",
		Example: "  mica doctor\n" +
			"  mica doctor --config /etc/mica/mica.yaml --fix",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		if err := cfg.Check(); err != nil {
			return err
		}
		return diagnose(cmd, cfg)
	})
	settings.UpFlags(c.Flags())
	c.Flags().Bool("fix", false, "apply the automatic fixes without asking for confirmation")
	return cli.WithCompactJSON(c)
}

func diagnose(cmd *cobra.Command, cfg *settings.Config) error {
	checks := Checks(cmd, cfg)
	if cli.Bool(cmd, "fix") {
		for _, c := range checks {
			if c.Fixable && c.Status != doctor.Pass {
				cmd.PrintErrf("fixing %s: %s\n", c.Name, c.Fix)
				cli.SetActivity("Fixing %s", c.Name)
				if err := c.Apply(cmd.Context()); err != nil {
					cmd.PrintErrf("  failed: %v\n", err)
				}
			}
		}
		checks = Checks(cmd, cfg)
	}
	if cli.WantsJSON(cmd) {
		return cli.PrintJSON(cmd, checks)
	}

	failed := 0
	for _, c := range checks {
		cli.Printf(cmd, "%-4s  %-18s %s\n", c.Status, c.Name, c.Detail)
		if c.Status != doctor.Pass && c.Fix != "" {
			cli.Printf(cmd, "      %s: %s\n", c.FixKind(), c.Fix)
		}
		if c.Status == doctor.Fail {
			failed++
		}
	}
	if failed > 0 {
		return fmt.Errorf("%d of %d checks failed", failed, len(checks))
	}
	return nil
}

// How long a check waits for the server. Some responses require a search of the whole state.
const quick, slow = 5 * time.Second, 20 * time.Second

// Checks checks this machine and, if a server runs here, the whole cloud. The settings must have passed Check.
func Checks(cmd *cobra.Command, cfg *settings.Config) []doctor.Check {
	defer cli.BeginActivity("Checking this machine")()
	machine := daemon.HostChecks(cmd.Context(), cfg, func(number, total int) {
		cli.SetActivity("Checking this machine: %d of %d", number, total)
	})

	cli.SetActivity("Checking the cloud")
	return slices.Concat(
		machine,
		unknownGuests(cmd, cfg),
		certificateChecks(cmd, cfg),
		judge(cmd, quick, "/v1/hosts", hostsCheck),
		judge(cmd, quick, "/v1/hosts", swapChecks),
		judge(cmd, quick, "/v1/hosts", poolChecks),
		judge(cmd, quick, "/v1/hosts", driveChecks),
		judge(cmd, quick, adminapi.PathCeph, cephChecks),
		judge(cmd, quick, adminapi.PathLANs, checkLANs),
		judge(cmd, quick, adminapi.PathClientVPNs, vpnChecks),
		judge(cmd, quick, adminapi.PathVPNConnections, vpnConnectionChecks),
		balancerChecks(cmd),
		judge(cmd, quick, "/v1/hosts", checkBGPSessions),
		judge(cmd, quick, "/v1/devices?inventory=true", inventoryCheck),
		judge(cmd, slow, adminapi.PathCPUModels, cpuModelCheck),
		rebalancingCheck(cmd),
		judge(cmd, slow, adminapi.PathEncryption, encryptionCheck),
		judge(cmd, quick, adminapi.PathNameChecks, slices.Clone[[]doctor.Check]),
		judge(cmd, quick, "/v1/cluster", serverChecks),
		judge(cmd, slow, "/v1/backups", backupsCheck),
		judge(cmd, quick, adminapi.PathReplication, replicaChecks),
		judge(cmd, quick, adminapi.PathReplication, fencingChecks),
		judge(cmd, quick, adminapi.PathClock, cloudTimeChecks),
		judge(cmd, quick, adminapi.PathFileSystems, fileSystemChecks),
		judge(cmd, slow, adminapi.PathPeerCopies, peerCopyChecks),
		judge(cmd, quick, adminapi.PathCopies, checkCopies),
		judge(cmd, slow, "/v1/access/findings", permissionChecks),
		storeCopyChecks(cfg),
		daemon.TelemetryChecks(cfg.DataDir),
	)
}

// ask reads a path of the operator's API within a time limit.
func ask[T any](cmd *cobra.Command, limit time.Duration, path string) (T, error) {
	defer cli.Limit(cmd, limit)()
	return cli.Get[T](cmd, path)
}

// judge returns the checks of a path's response. A machine without a running server has no such checks.
func judge[T any](cmd *cobra.Command, limit time.Duration, path string, check func(T) []doctor.Check) []doctor.Check {
	response, err := ask[T](cmd, limit, path)
	if err != nil {
		return nil
	}
	return check(response)
}

// verdict returns one check. If there are problems, it is a warning that suggests fix. Otherwise it passes, with fine
// as its detail.
func verdict(name, fine string, problems []string, fix string) []doctor.Check {
	if len(problems) == 0 {
		return []doctor.Check{{Name: name, Status: doctor.Pass, Detail: fine}}
	}
	return []doctor.Check{warning(name, strings.Join(problems, "; "), fix)}
}

func warning(name, detail, fix string) doctor.Check {
	return doctor.Check{Name: name, Status: doctor.Warn, Detail: detail, Fix: fix}
}
