package main

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/hostagent/doctor"
	"github.com/micacloud/mica/internal/daemon"
)

func doctorCommand() *cobra.Command {
	var asJSON, fix bool
	c := &cobra.Command{
		Use: "doctor", Short: "Check this host, and say how to mend it", Args: cobra.NoArgs,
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
	c.Flags().BoolVar(&asJSON, "json", false, "as JSON")
	c.Flags().BoolVar(&fix, "fix", false, "mend what can be mended without asking")
	return c
}

func diagnose(cmd *cobra.Command, cfg *daemon.Config, asJSON, fix bool) error {
	look := func() []doctor.Check {
		return slices.Concat(daemon.HostChecks(cmd.Context(), cfg), []doctor.Check{unknownGuests(cfg)},
			hostsPassedOver(cmd), serversClocks(cmd), backupsCheck(cmd), permissionChecks(cmd), daemon.TelemetryChecks(cfg.DataDir))
	}
	checks := look()
	if fix {
		for _, c := range checks {
			if c.Fixable && c.Status != doctor.Pass {
				fmt.Fprintf(cmd.ErrOrStderr(), "mending %s: %s\n", c.Name, c.Fix)
				if err := c.Apply(cmd.Context()); err != nil {
					fmt.Fprintf(cmd.ErrOrStderr(), "  did not work: %v\n", err)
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
