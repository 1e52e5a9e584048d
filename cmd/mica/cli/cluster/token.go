package cluster

import (
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/units"
)

func tokenCommand() *cobra.Command {
	revoke := &cobra.Command{
		Use: "delete TOKEN", Aliases: []string{"revoke"}, Short: "Revoke a join token; members that already joined are not affected",
		Args:    cobra.ExactArgs(1),
		Example: "  mica token delete token-k3j5x2abcd",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Call(cmd, http.MethodDelete, cli.Path("/v1/tokens", args[0]), nil)
		},
	}
	return cli.Group(&cobra.Command{Use: "token", Short: "Manage join tokens for servers and hosts"},
		tokenCreateCommand(), tokenListCommand(), tokenShowCommand(), revoke)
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

			address, err := ensureClusterPort(cmd, in.Role)
			if err != nil {
				return err
			}
			if in.Host != "" {
				if in.Host, err = memberID(cmd, in.Host, "host"); err != nil {
					return err
				}
			}
			out, err := cli.Post[cluster.NewToken](cmd, "/v1/tokens", in)
			if err != nil {
				return err
			}

			cmd.PrintErrf("created token %s for a %s, valid until %s\n", out.ID, out.Role, cli.Local(out.Expires))
			cli.Println(cmd, out.Token)
			if address != "" && in.Role != "server" {
				cmd.PrintErrf("on the new host, run: mica init --start --join https://%s --token TOKEN\n", address)
			} else if address != "" {
				cmd.PrintErrf("on the new machine, run: mica init --start --join https://%s --token TOKEN --server\n"+
					"for a machine that only votes, replace --server with --witness\n", address)
			}
			warnOfClosedPorts(cmd)
			return nil
		},
	}
	c.Flags().StringVar(&in.Role, "role", "", "`role` of the new member: server or agent (required)")
	c.Flags().DurationVar(&in.TTL, "ttl", time.Hour, "how long the token is valid; at most 720h")
	c.Flags().BoolVar(&in.Reusable, "reusable", false, "let any number of servers use the token until it expires")
	c.Flags().StringVar(&in.Host, "host", "",
		"`name` or ID of the only host that may use the token; use it to let an existing host rejoin")
	c.Flags().StringVar(&in.Fixed.Zone, "zone", "", "availability `zone` of the host, overriding what the host reports")
	c.Flags().StringVar(&in.Fixed.Storage, "storage-name", "",
		"`name` of the host's shared storage, overriding what the host reports; none means local storage only")
	c.Flags().IntVar(&in.Fixed.VCPUs, "vcpus", 0,
		"maximum `number` of CPUs that the host provides to instances; 0 accepts what the host reports")
	c.Flags().StringVar(&memory, "memory", "",
		"maximum memory `size` that the host provides to instances, such as 64G (default: what the host reports)")
	c.Flags().String("cluster-listen", "", "if no other machine can join yet, "+
		"open the cluster port on this `ADDRESS[:PORT]` of this machine; Mica restarts, and instances keep running")
	return c
}

func tokenListCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List join tokens, without their secrets", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			all, err := cli.Get[[]model.JoinToken](cmd, "/v1/tokens")
			for n := range all {
				all[n].Hash = ""
			}
			return cli.Result(cmd, all, err, func() { printTokens(cmd, all) })
		},
	})
}

func printTokens(cmd *cobra.Command, all []model.JoinToken) {
	cli.Table(cmd, all, cli.Row{"token", "role", "expires", "state", "used by"}, func(k model.JoinToken) cli.Row {
		return cli.Row{k.ID, k.Role, cli.Local(k.Expires), tokenState(k), k.UsedBy}
	})
}

func tokenState(k model.JoinToken) string {
	switch {
	case k.Revoked:
		return "revoked"
	case !time.Now().Before(k.Expires):
		return "expired"
	case k.Spent():
		return "used"
	}
	return "open"
}

// shownToken is the output of `mica token show`.
type shownToken struct {
	ID      string    `json:"id"`
	Role    string    `json:"role"`
	State   string    `json:"state"`
	Host    string    `json:"host,omitempty"`
	Created time.Time `json:"created"`
	Expires time.Time `json:"expires"`
	UsedBy  string    `json:"used_by,omitempty"`
}

func tokenShowCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show TOKEN", Short: "Show a join token, without its secret", Args: cobra.ExactArgs(1),
		Example: "  mica token show token-k3j5x2abcd",
		RunE: func(cmd *cobra.Command, args []string) error {
			all, err := cli.Get[[]model.JoinToken](cmd, "/v1/tokens")
			if err != nil {
				return err
			}
			k, err := cli.Pick(all, args[0], "token", "mica token list", func(k model.JoinToken) []string { return []string{k.ID} })
			return cli.Fields(cmd, shownToken{k.ID, k.Role, tokenState(k), k.Host, k.Created, k.Expires, k.UsedBy}, err)
		},
	})
}

const pathJoining = "/v1/joining"

// joining is the part of daemon.Joining that the command reads. That type needs Linux.
type joining struct {
	Address, Failure string
	Choices          []struct{ Address netip.Addr }
	Firewall         *struct {
		Status, Detail, Fix string
		Commands            []any
	}
}

// warnOfClosedPorts tells the operator if the server's firewall would keep the new member out.
func warnOfClosedPorts(cmd *cobra.Command) {
	now, _ := cli.Get[joining](cmd, pathJoining+"?firewall") // an earlier release does not answer this
	if c := now.Firewall; c != nil && c.Status != "PASS" {
		cmd.PrintErrf("warning: on the server, %s\n%s: %s\n", c.Detail, cli.Either(len(c.Commands) > 0, "fix", "advice"), c.Fix)
	}
}

// ensureClusterPort returns the address at which other machines join. If the cluster port is closed, it opens the port
// on the address in --cluster-listen, or asks on a terminal.
func ensureClusterPort(cmd *cobra.Command, role string) (string, error) {
	if role != "agent" && role != "host" && role != "server" { // before anything is opened
		return "", fmt.Errorf("invalid role %q: expected server or agent", role)
	}
	now, err := cli.Get[joining](cmd, pathJoining)
	if err != nil {
		// An earlier release does not have this path; any other problem also fails the request for the token.
		return "", nil
	}

	address := cli.String(cmd, "cluster-listen")
	if address == "" && now.Address != "" {
		return now.Address, nil
	}
	if address == "" {
		address = "ADDRESS"
		if len(now.Choices) > 0 {
			address = now.Choices[0].Address.String()
		}
		question := "No other machine can join yet. Open the cluster port on " + address +
			"? Mica restarts, and instances keep running."
		if cli.AskToProceed(cmd, question) != nil {
			return "", fmt.Errorf("no other machine can join yet, because the cluster port is closed. To open it, "+
				"add --cluster-listen %s to this command; Mica then restarts, and instances keep running", address)
		}
	}

	// From another machine, the restart can cut off the response.
	err = cli.Call(cmd, http.MethodPost, pathJoining, struct{ Address string }{address})
	if refusal, ok := errors.AsType[*operator.Error](err); ok && refusal.Status != http.StatusBadGateway {
		return "", err
	}
	defer cli.Limit(cmd, 3*time.Minute)()
	err = cli.Poll(cmd, "Waiting for the server to restart with its cluster port", func() (bool, error) {
		now, _ = cli.Get[joining](cmd, pathJoining) // the server does not answer while it restarts
		return now.Address != "" || now.Failure != "", nil
	})

	if err != nil {
		return "", fmt.Errorf("the server has not restarted with its cluster port; check its log: %w", err)
	} else if now.Address == "" {
		return "", errors.New(now.Failure)
	}
	cmd.PrintErrf("Mica now listens for other machines on %s\n", now.Address)
	return now.Address, nil
}
