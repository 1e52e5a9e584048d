package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/daemon"
)

func tokenCommand() *cobra.Command {
	c := &cobra.Command{Use: "token", Short: "Make, list and revoke what servers and hosts join with"}
	c.AddCommand(tokenCreateCommand(), tokenListCommand(), &cobra.Command{
		Use: "revoke TOKEN-ID", Short: "Make a token useless; who joined with it stays", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			return c.do(cmd.Context(), http.MethodDelete, "/v1/tokens/"+args[0], nil, &struct{}{})
		},
	})
	return c
}

func tokenCreateCommand() *cobra.Command {
	var in cluster.TokenRequest
	var memory string
	c := &cobra.Command{
		Use: "create --role server|agent", Short: "Print a token; it is shown this once", Args: cobra.NoArgs,
		Long: "Print a token that lets its holder join. It names the cluster's authority, so that the joiner knows the\n" +
			"cluster, and has a secret, of which the cluster keeps a hash alone. It is good for one\n" +
			"host or server; with --reusable for any number of servers, until it expires.\n\n" +
			"A host says itself in which zone it is, whose storage it has, and how large it is. What is said here counts\n" +
			"instead, now and later: what the host says then waits for `mica host approve`.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if memory != "" {
				mib, err := daemon.ParseSize(memory)
				if err != nil {
					return fmt.Errorf("--memory: %w", err)
				}
				in.Fixed.MemoryMiB = int(mib)
			}
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var out cluster.NewToken
			if err := c.do(cmd.Context(), http.MethodPost, "/v1/tokens", in, &out); err != nil {
				return err
			}
			fmt.Fprintf(cmd.ErrOrStderr(), "%s, for a %s, until %s\n", out.ID, out.Role, out.Expires.Local().Format(time.DateTime))
			fmt.Fprintln(cmd.OutOrStdout(), out.Token)
			return nil
		},
	}
	c.Flags().StringVar(&in.Role, "role", "", "server or agent")
	c.Flags().DurationVar(&in.TTL, "ttl", time.Hour, "how long the token is good")
	c.Flags().BoolVar(&in.Reusable, "reusable", false, "good for any number of servers until it expires")
	c.Flags().StringVar(&in.Host, "host", "", "the one host that may use it, which may be a member already")
	c.Flags().StringVar(&in.Fixed.Zone, "zone", "", "the host's zone, whatever it says")
	c.Flags().StringVar(&in.Fixed.Storage, "storage-name", "", "the host's `NAME` of shared storage, whatever it says; none: its own disk alone")
	c.Flags().IntVar(&in.Fixed.VCPUs, "vcpus", 0, "the most processors that the host gives to guests")
	c.Flags().StringVar(&memory, "memory", "", "the most memory that the host gives to guests, such as 64G")
	return c
}

func tokenListCommand() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the tokens, without their secrets", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []model.JoinToken
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/tokens", nil, &all); err != nil {
				return err
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"token", "role", "expires", "state", "used by"})
			for _, k := range all {
				state := "open"
				if why := k.Shut(time.Now()); why != "" {
					state, _, _ = strings.Cut(strings.TrimPrefix(strings.TrimPrefix(why, "it was "), "it "), " at ")
				} else if k.Spent() {
					state = "used"
				}
				t.AppendRow(table.Row{k.ID, k.Role, k.Expires.Local().Format(time.DateTime), state, k.UsedBy})
			}
			t.Render()
			return nil
		},
	}
}

func clusterCommand() *cobra.Command {
	c := &cobra.Command{Use: "cluster", Short: "Look at the servers, and change which there are"}
	c.AddCommand(clusterStatusCommand(), clusterMembersCommand(), clusterRemoveCommand(), forgetKeyCommand(), authorityCommand(), clusterBackupCommand(), clusterRestoreCommand(), clusterRecoverCommand(), sealKeysCommand(), beginAnewCommand(), upgradeCommand())
	return c
}

func clusterStatusCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "status", Short: "Show the servers as the leader sees them", Args: cobra.NoArgs,
		Long: "Show the servers as the leader sees them. Without a leader the server of this machine asks the others itself\n" +
			"and says which are silent and what to do; the command then fails.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var o cluster.Overview
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/cluster", nil, &o); err != nil {
				return err
			}
			if asJSON, _ := cmd.Flags().GetBool("json"); asJSON {
				return errors.Join(printJSON(cmd, o), headless(&o))
			}
			printOverview(cmd, &o)
			return headless(&o)
		},
	}
	c.Flags().Bool("json", false, "as JSON")
	return c
}

func clusterMembersCommand() *cobra.Command {
	return &cobra.Command{
		Use: "members", Short: "List the servers and hosts that joined, and who is let in", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []cluster.MemberView
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/members", nil, &all); err != nil {
				return err
			}
			printMembers(cmd, all)
			return nil
		},
	}
}

func printMembers(cmd *cobra.Command, all []cluster.MemberView) {
	t := newTable(cmd)
	t.AppendHeader(table.Row{"member", "role", "name", "joined", "removed", "is let in"})
	for _, m := range all {
		removed := ""
		if !m.Removed.IsZero() {
			removed = m.Removed.Local().Format(time.DateTime)
		}
		t.AppendRow(table.Row{m.ID, m.Role, m.Name, m.Joined.Local().Format(time.DateTime), removed, m.LetIn})
	}
	t.Render()
}

const keepsAuthority = `%s still has the key of the cluster's authority. The servers let in nobody who is not listed, but
clients of the API, and hosts, may take who has that key for a server. If its disk is out of your hands:
    mica cluster authority replace
`

func clusterRemoveCommand() *cobra.Command {
	var force bool
	c := &cobra.Command{
		Use: "remove SERVER|HOST", Short: "Shut a server or a host out, for good", Args: cobra.ExactArgs(1),
		Long: "Shut a server or a host out: its certificate is refused from now on, on connections that are open too, and\n" +
			"a server loses its vote. A server that the quorum needs stays. To come back it joins again, with an empty\n" +
			"data directory. What runs on a host is not touched: stop or move it first.\n" +
			"A server keeps the key of the cluster's authority on its disk: `mica cluster authority replace` makes that useless.",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			for try := 0; ; try++ {
				var out cluster.Removal
				err := c.do(cmd.Context(), http.MethodDelete, fmt.Sprintf("/v1/members/%s?force=%t", args[0], force), nil, &out)
				if err == nil && out.KeepsAuthority {
					fmt.Fprintf(cmd.ErrOrStderr(), keepsAuthority, args[0])
				}
				// A leader that is to go lets another lead first.
				if err == nil || try == 20 || !strings.Contains(err.Error(), "not the leader") {
					return err
				}
				select {
				case <-cmd.Context().Done():
					return errors.Join(err, cmd.Context().Err())
				case <-time.After(200 * time.Millisecond):
				}
			}
		},
	}
	c.Flags().BoolVar(&force, "force", false, "even if the quorum needs it")
	return c
}

func forgetKeyCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "forget-key SERVER|HOST", Short: "Let a member in with a new key, as it lost its own", Args: cobra.ExactArgs(1),
		Long: "Let a member in with the next key that it shows. It is for a server whose pki folder was lost: it makes itself a new\n" +
			"certificate, which the others refuse. Be sure that it is that one which comes next.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		return c.do(cmd.Context(), http.MethodPost, "/v1/members/"+args[0]+"/forget-key", nil, &struct{}{})
	})
}

func printJSON(cmd *cobra.Command, v any) error {
	e := json.NewEncoder(cmd.OutOrStdout())
	e.SetIndent("", "  ")
	return e.Encode(v)
}
