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
	"github.com/micacloud/mica/internal/base/units"
)

func tokenCommand() *cobra.Command {
	c := &cobra.Command{Use: "token", Short: "Manage join tokens for servers and hosts"}
	c.AddCommand(tokenCreateCommand(), tokenListCommand(), &cobra.Command{
		Use: "revoke TOKEN-ID", Short: "Revoke a join token; members that already joined are not affected", Args: cobra.ExactArgs(1),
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
		Use: "create --role server|agent", Short: "Create a join token", Args: cobra.NoArgs,
		Long: "Create a token with which a server or a host can join the cluster. The token is printed only once, because the\n" +
			"cluster stores only a hash of its secret. It also identifies the cluster's CA, so that the new member can\n" +
			"verify the cluster. A token is valid for one host or server. With --reusable, any number of servers can use it\n" +
			"until it expires.\n\n" +
			"By default, a host reports its own zone, shared storage and size. Values that you set in the token override\n" +
			"what the host reports, now and later. To accept the host's values instead, run `mica host approve`.",
		Example: "  mica token create --role server\n" +
			"  mica token create --role agent --zone b --ttl 24h",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if memory != "" {
				mib, err := units.ParseMiB(memory)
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
			fmt.Fprintf(cmd.ErrOrStderr(), "created token %s for a %s, valid until %s\n", out.ID, out.Role, out.Expires.Local().Format(time.DateTime))
			fmt.Fprintln(cmd.OutOrStdout(), out.Token)
			return nil
		},
	}
	c.Flags().StringVar(&in.Role, "role", "", "`role` of the new member: server or agent (required)")
	c.Flags().DurationVar(&in.TTL, "ttl", time.Hour, "how long the token is valid; at most 720h")
	c.Flags().BoolVar(&in.Reusable, "reusable", false, "let any number of servers use the token until it expires")
	c.Flags().StringVar(&in.Host, "host", "", "`ID` of the only host that may use the token; use it to let an existing host rejoin")
	c.Flags().StringVar(&in.Fixed.Zone, "zone", "", "availability `zone` of the host, overriding what the host reports")
	c.Flags().StringVar(&in.Fixed.Storage, "storage-name", "", "`name` of the host's shared storage, overriding what the host reports; "+
		"none means local storage only")
	c.Flags().IntVar(&in.Fixed.VCPUs, "vcpus", 0, "maximum `number` of CPUs that the host provides to instances; 0 accepts what the host reports")
	c.Flags().StringVar(&memory, "memory", "", "maximum memory `size` that the host provides to instances, such as 64G (default: "+
		"what the host reports)")
	return c
}

func tokenListCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "list", Short: "List join tokens, without their secrets", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []model.JoinToken
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/tokens", nil, &all); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				for n := range all {
					all[n].Hash = ""
				}
				return printList(cmd, all)
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"token", "role", "expires", "state", "used by"})
			for _, k := range all {
				state := "open"
				switch {
				case k.Revoked:
					state = "revoked"
				case !time.Now().Before(k.Expires):
					state = "expired"
				case k.Spent():
					state = "used"
				}
				t.AppendRow(table.Row{k.ID, k.Role, k.Expires.Local().Format(time.DateTime), state, k.UsedBy})
			}
			t.Render()
			return nil
		},
	})
}

func clusterCommand() *cobra.Command {
	c := &cobra.Command{Use: "cluster", Short: "Manage the cluster's servers, membership and keys"}
	c.AddCommand(clusterStatusCommand(), clusterMembersCommand(), clusterRemoveCommand(), forgetKeyCommand(), authorityCommand(), clusterBackupCommand(), clusterRestoreCommand(), clusterRecoverCommand(), sealKeysCommand(), beginAnewCommand(), upgradeCommand())
	return c
}

func clusterStatusCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "status", Short: "Show the leader, the quorum and the health of each server", Args: cobra.NoArgs,
		Long: "Show the servers as the leader sees them. If there is no leader, the local server contacts the other servers\n" +
			"directly and reports which are unreachable and what to do. The command then fails.",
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
	c.Flags().Bool("json", false, "print the output as JSON")
	return c
}

func clusterMembersCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "members", Short: "List the servers and hosts that have joined, and whether they may connect", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []cluster.MemberView
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/members", nil, &all); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printList(cmd, all)
			}
			printMembers(cmd, all)
			return nil
		},
	})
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

const keepsAuthority = `%s still has the cluster's CA key. The servers accept only listed members, but anyone with that key
can impersonate a server to hosts and API clients. If you no longer control its disk, run:
    mica cluster authority replace
`

func clusterRemoveCommand() *cobra.Command {
	var force, lost, dryRun bool
	c := &cobra.Command{
		Use: "remove SERVER|HOST", Short: "Permanently remove a server or a host from the cluster", Args: cobra.ExactArgs(1),
		Long: "Remove a server or a host from the cluster. Its certificate is rejected immediately, including on open\n" +
			"connections, and a server loses its vote. A server that is needed for the quorum is removed only with --force.\n" +
			"A server that has the only copy of S3 buckets or images is removed only with --lost. They then return to their\n" +
			"last backup, or are lost.\n" +
			"To rejoin, the machine needs an empty data directory and a new token.\n\n" +
			"Instances on a removed host keep running, so stop or migrate them first. A removed server still has the CA key\n" +
			"on its disk. Run `mica cluster authority replace` to invalidate that key.",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var out cluster.Removal
			if dryRun {
				if err = c.do(cmd.Context(), http.MethodGet, "/v1/members/"+args[0]+"/removal", nil, &out); err == nil {
					printLoss(cmd.OutOrStdout(), dryRunHeading, out.Loss)
				}
				return err
			}

			for try := 0; ; try++ {
				err := c.do(cmd.Context(), http.MethodDelete, fmt.Sprintf("/v1/members/%s?force=%t&lost=%t", args[0], force, lost), nil, &out)
				if err == nil {
					printLoss(cmd.OutOrStdout(), "Removed "+args[0]+".", out.Loss)
				}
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
	c.Flags().BoolVar(&force, "force", false, "remove the server even if the cluster loses its quorum")
	c.Flags().BoolVar(&lost, "lost", false, "remove the server even if it has the only copy of S3 buckets or images")
	c.Flags().BoolVar(&dryRun, "dry-run", false, "only show what would be lost")
	return c
}

func forgetKeyCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "forget-key SERVER|HOST", Short: "Accept a new key from a member that lost its key", Args: cobra.ExactArgs(1),
		Long: "Forget a member's key and accept the next key that is presented for that member. Use this for a server that\n" +
			"lost its pki directory: the server creates a new certificate, which the other servers reject until you run\n" +
			"this command. Make sure that no other machine can connect as that member first.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		return c.do(cmd.Context(), http.MethodPost, "/v1/members/"+args[0]+"/forget-key", nil, &struct{}{})
	})
}

func printJSON(cmd *cobra.Command, v any) error {
	e := json.NewEncoder(cmd.OutOrStdout())
	e.SetIndent("", "  ")
	return e.Encode(v)
}
