package main

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/daemon"
)

func doctorCommand() *cobra.Command {
	var asJSON, fix bool
	c := &cobra.Command{
		Use: "doctor", Short: "Check this host for problems and suggest fixes", Args: cobra.NoArgs,
		Long: "Check that this machine can run Mica, and suggest a fix for each problem. If a server is running here, also\n" +
			"check the cluster's hosts, clocks, backups and permissions. Pass the same settings as to `mica up`.\n\n" +
			"The command fails if any check fails, except with --json.",
		Example: "  mica doctor\n" +
			"  mica doctor --config /etc/mica/mica.yaml --fix",
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err == nil {
				err = cfg.Check()
			}
			if err != nil {
				return err
			}
			return diagnose(cmd, cfg, asJSON, fix)
		},
	}
	daemon.UpFlags(c.Flags())
	c.Flags().BoolVar(&asJSON, "json", false, "print the output as JSON")
	c.Flags().BoolVar(&fix, "fix", false, "apply the automatic fixes without asking for confirmation")
	return c
}

func diagnose(cmd *cobra.Command, cfg *daemon.Config, asJSON, fix bool) error {
	look := func() []doctor.Check {
		return slices.Concat(daemon.HostChecks(cmd.Context(), cfg), []doctor.Check{unknownGuests(cmd, cfg)}, certificateChecks(cmd, cfg),
			hostsPassedOver(cmd), lanChecks(cmd), vpnChecks(cmd), balancerChecks(cmd), edgeChecks(cmd), inventoryChecks(cmd), migrationChecks(cmd),
			nameChecks(cmd), serversClocks(cmd), backupsCheck(cmd), copiesChecks(cmd), permissionChecks(cmd),
			daemon.TelemetryChecks(cfg.DataDir))
	}
	checks := look()
	if fix {
		for _, c := range checks {
			if c.Fixable && c.Status != doctor.Pass {
				fmt.Fprintf(cmd.ErrOrStderr(), "fixing %s: %s\n", c.Name, c.Fix)
				if err := c.Apply(cmd.Context()); err != nil {
					fmt.Fprintf(cmd.ErrOrStderr(), "  failed: %v\n", err)
				}
			}
		}
		checks = look()
	}
	if asJSON {
		return json.NewEncoder(cmd.OutOrStdout()).Encode(checks)
	}
	failed := 0
	for _, c := range checks {
		fmt.Fprintf(cmd.OutOrStdout(), "%-4s  %-18s %s\n", c.Status, c.Name, c.Detail)
		if c.Status != doctor.Pass && c.Fix != "" {
			fmt.Fprintf(cmd.OutOrStdout(), "      fix: %s\n", c.Fix)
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
