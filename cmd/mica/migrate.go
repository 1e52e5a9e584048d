package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

func instanceCommand() *cobra.Command {
	c := &cobra.Command{Use: "instance", Short: "Instance operations that the AWS CLI lacks, such as live migration"}
	c.AddCommand(migrateCommand(), adoptCommand(), endCommand())
	return c
}

func migrateCommand() *cobra.Command {
	var to string
	var wait bool
	c := onAdmin(&cobra.Command{
		Use: "migrate NAME|ID", Short: "Move a running or stopped instance to another host", Args: cobra.ExactArgs(1),
		Long: "Move a running instance to another host in the same zone without stopping it. Its network connections stay\n" +
			"open. Volumes on the host's local disk are copied, and volumes on shared storage are not.\n" +
			"A stopped instance stays stopped, and only its volumes move.\n\n" +
			"If either host fails during the migration, the instance either keeps running on one of them or reports why it\n" +
			"stopped.",
		Example: "  mica instance migrate web\n" +
			"  mica instance migrate i-0123456789abcdef0 --to h2",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		path := "/v1/instances/" + url.PathEscape(args[0]) + "/migrate"
		if to != "" {
			path += "?to=" + url.QueryEscape(to)
		}
		var m adminapi.Migration
		if err := c.do(cmd.Context(), http.MethodPost, path, nil, &m); err != nil {
			return err
		}
		if len(m.Volumes) > 0 {
			fmt.Fprintf(cmd.OutOrStdout(), "moving the volumes of %s from %s to %s\n", m.Instance, m.From, m.To)
			if !wait {
				return nil
			}
			return c.followVolumes(cmd, m.To, m.Volumes...)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "migrating %s from %s to %s, as boot %d (%s)\n", m.Instance, m.From, m.To, m.Epoch, m.Why)
		if !wait {
			return nil
		}
		return c.followMove(cmd, m)
	})
	c.Flags().StringVar(&to, "to", "", "name or ID of the destination `host` (default: chosen by the scheduler)")
	c.Flags().BoolVar(&wait, "wait", true, "show progress and wait until the migration finishes")
	return c
}

// followMove prints the steps of a migration until the guest runs on its new host.
func (c *adminClient) followMove(cmd *cobra.Command, m adminapi.Migration) error {
	shown := map[string]bool{}
	return poll(cmd.Context(), func() (bool, error) {
		boots, err := c.boots(cmd.Context(), m.Instance)
		if err != nil {
			return false, err
		}
		at := slices.IndexFunc(boots, func(b *model.Boot) bool { return b.Epoch == m.Epoch })
		if at < 0 {
			return false, fmt.Errorf("instance %s no longer has boot %d; see `mica explain instance %s`", m.Instance, m.Epoch, m.Instance)
		}

		b := boots[at]
		for _, s := range b.Steps {
			if !shown[s.Name] {
				shown[s.Name] = true
				fmt.Fprintf(cmd.OutOrStdout(), "  %+8.3fs  %-18s %s\n", s.At.Sub(b.Created).Seconds(), s.Name, s.Detail)
			}
		}
		if b.Phase >= model.PhaseEnded {
			return false, errors.New(b.Reason.Message)
		}
		return shown["resumed"], nil
	})
}

func (c *adminClient) boots(ctx context.Context, instance string) ([]*model.Boot, error) {
	var out []*model.Boot
	err := c.do(ctx, http.MethodGet, "/v1/instances/"+url.PathEscape(instance)+"/boots", nil, &out)
	return out, err
}
