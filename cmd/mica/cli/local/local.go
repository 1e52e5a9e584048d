// Package local connects the commands to this machine's settings and server. Only the operator's commands import it.
package local

import (
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/netplane/plan"
)

// Attach gives the command mica the flags that say where this machine's server is, and lets all commands find that server.
func Attach(root *cobra.Command) *cobra.Command {
	cli.FindServer = findServer
	settings.GlobalFlags(root.PersistentFlags())
	return root
}

func findServer(cmd *cobra.Command) (*cli.Server, error) {
	cfg, err := settings.Load(cmd.Flags())
	if err != nil {
		return nil, err
	}
	advice := func(err error) string { return daemon.UnreachableAdvice(cfg, err) }
	socket := operator.Client{Socket: cfg.AdminSocket(), Advice: advice}
	linkOf := func(vpc, eni string) (string, string) {
		return plan.NamespaceName(cfg.NamePrefix, vpc), plan.TapName(cfg.NamePrefix, eni)
	}
	return &cli.Server{Client: socket, Expected: daemon.ExpectsServer(cfg, cmd.Flags()), Catalog: cfg.Catalog, NamePrefix: cfg.NamePrefix, LinkOf: linkOf}, nil
}

// OnConfig makes a command run with the settings from its flags, the environment and the files.
func OnConfig(c *cobra.Command, run func(*cobra.Command, *settings.Config, []string) error) *cobra.Command {
	c.RunE = func(cmd *cobra.Command, args []string) error {
		cfg, err := settings.Load(cmd.Flags())
		if err != nil {
			return err
		}
		return run(cmd, cfg, args)
	}
	return c
}

// NameMissingKeys prints the keys that a restored state needs, and that this machine's key file lacks.
func NameMissingKeys(cmd *cobra.Command, cfg *settings.Config, v store.View) error {
	keys, err := seal.Load(cfg.KeyPath())
	if err != nil {
		return err
	}
	for k := range store.SealKeys.List(v) {
		if !slices.Contains(keys.Names(), k.ID) {
			cli.Printf(cmd, "The restored secrets and encrypted volumes require key %s, which is missing from %s. "+
				"Copy the key file there before you start the server.\n", k.ID, keys.File())
		}
	}
	return nil
}
