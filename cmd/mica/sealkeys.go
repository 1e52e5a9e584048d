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
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/daemon"
)

func sealKeysCommand() *cobra.Command {
	c := onAdmin(&cobra.Command{
		Use: "keys", Short: "List or rotate the keys that encrypt secrets", Args: cobra.NoArgs,
		Long: "List the IDs of the keys that encrypt the cluster's secrets and encrypted volumes. The keys are stored only in\n" +
			"each server's key file (--key-file), and all servers have the same keys.\n\n" +
			"Keep a copy of the key file, separate from any backup of a data directory. Copy it again after\n" +
			"`mica cluster keys rotate`.",
	}, printSealKeys(http.MethodGet))
	c.AddCommand(onAdmin(&cobra.Command{
		Use: "rotate", Short: "Create a new encryption key", Args: cobra.NoArgs,
		Long: "Create a new encryption key. Mica starts to use it when a majority of the servers has it. Older keys stay in\n" +
			"the key files, because backups need them.\n\n" +
			"If the key file is permanently lost, this command lets the cluster continue, but data that was encrypted\n" +
			"earlier stays unreadable.",
	}, printSealKeys(http.MethodPost)))
	return withJSON(c)
}

func printSealKeys(method string) func(*cobra.Command, *adminClient, []string) error {
	return func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var all []cluster.SealKey
		if err := c.do(cmd.Context(), method, "/v1/seal-keys", nil, &all); err != nil {
			return explainOldLeader(err)
		}
		if wantsJSON(cmd) {
			return printList(cmd, all)
		}
		t := newTable(cmd)
		t.AppendHeader(table.Row{"key", "made", "state", "missing on"})
		for _, k := range all {
			state := "decrypts only"
			if k.Seals {
				state = "seals"
			} else if k.InForce.IsZero() {
				state = "being distributed"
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
			fmt.Fprintf(cmd.OutOrStdout(), "The restored secrets and encrypted volumes require key %s, which is missing from %s. "+
				"Copy the key file there before you start the server.\n", k.ID, keys.File())
		}
	}
	return nil
}
