package main

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/daemon"
	"github.com/micacloud/mica/internal/seal"
)

func sealKeysCommand() *cobra.Command {
	c := onAdmin(&cobra.Command{
		Use: "keys", Short: "Show the keys that secrets are sealed with, and make a new one", Args: cobra.NoArgs,
		Long: "Show the keys that the cluster's secrets and encrypted volumes are sealed with, by their ids. The keys themselves are\n" +
			"in the servers' key files alone (--key-file). All servers have the same: copy one to where no backup of a data\n" +
			"directory is, and copy it again after `mica cluster keys rotate`.",
	}, printSealKeys(http.MethodGet))
	c.AddCommand(onAdmin(&cobra.Command{
		Use: "rotate", Short: "Make a new key, which seals from now on", Args: cobra.NoArgs,
		Long: "Make a new key, which seals once most servers have it. The older ones stay in the key files: backups need them.\n" +
			"If the key file is lost for good, this lets the cluster go on; what was sealed before stays unreadable.",
	}, printSealKeys(http.MethodPost)))
	return c
}

func printSealKeys(method string) func(*cobra.Command, *adminClient, []string) error {
	return func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var all []cluster.SealKey
		if err := c.do(cmd.Context(), method, "/v1/seal-keys", nil, &all); err != nil {
			return explainOldLeader(err)
		}
		t := newTable(cmd)
		t.AppendHeader(table.Row{"key", "made", "state", "missing on"})
		for _, k := range all {
			state := "opens what it sealed"
			if k.Seals {
				state = "seals"
			} else if k.InForce.IsZero() {
				state = "on its way to the servers"
			}
			t.AppendRow(table.Row{k.ID, k.Made.Local().Format(time.DateTime), state, cmp.Or(strings.Join(k.Missing, " "), "-")})
		}
		t.Render()
		return nil
	}
}

// lackingKeys says which keys a restored state was sealed with that this machine's key file lacks.
func lackingKeys(cmd *cobra.Command, cfg *daemon.Config, v store.View) error {
	keys, err := seal.Load(cfg.KeyPath())
	if err != nil {
		return err
	}
	for k := range store.SealKeys.List(v) {
		if !slices.Contains(keys.Names(), k.ID) {
			fmt.Fprintf(cmd.OutOrStdout(), "Its secrets and encrypted volumes are sealed with the key %s, which %s lacks: copy the key file there before you start the server.\n", k.ID, keys.File())
		}
	}
	return nil
}
