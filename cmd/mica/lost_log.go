package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/daemon"
)

const beginAnewWarning = `This lets the server of %s begin an empty cloud, because its log is gone for good.

  - Instances, networks, images and accounts that the log knew are forgotten. If there is a backup,
    bring it back instead: mica cluster restore FILE.
  - Guests that still run are left alone; mica host list shows them.
  - Hosts on other machines follow it once told: mica host follow, on each.
  - If the cluster has other servers, join them instead: start this one with --join.

To go on, say --yes.
`

func beginAnewCommand() *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "begin-anew", Short: "Let a server whose log is lost for good begin an empty cloud", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			if err := daemon.RequireLostLog(cfg); err != nil {
				return err
			}
			if !yes {
				fmt.Fprintf(cmd.ErrOrStderr(), beginAnewWarning, cfg.DataDir)
				return errors.New("nothing was done")
			}
			if err := daemon.BeginAnew(cfg); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s begins an empty cloud at the next start: mica up, or mica server --bootstrap\n", cfg.DataDir)
			return nil
		},
	}
	daemon.ClusterFlags(c.Flags())
	c.Flags().BoolVar(&yes, "yes", false, "do it: the log is gone for good")
	return c
}

func followCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "follow", Short: "Let this host follow a cluster that knows less than it does", Args: cobra.NoArgs,
		Long: "Let this host follow the next server that answers, though that knows less than the host received before. A host\n" +
			"refuses such servers: mostly they lost their log. Its guests run on whatever the server knows.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err == nil {
				err = daemon.FollowNextServer(cfg)
			}
			if err == nil {
				fmt.Fprintln(cmd.OutOrStdout(), "the next server is followed, whatever it knows")
			}
			return err
		},
	}
	return c
}
