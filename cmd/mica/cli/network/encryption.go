package network

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
)

func encryptionCommand() *cobra.Command {
	on := changesEncryption(&cobra.Command{
		Use: "on", Short: "Encrypt the tunnels between hosts", Args: cobra.NoArgs,
		Long: "Encrypt the tunnels between hosts. Guests keep their connections. No host switches before all hosts have\n" +
			"reached each other on UDP port 7447 or 7448 (--wireguard-port).",
		Example: "  mica encryption on\n  mica encryption on --rotate-every 168h",
	}, adminapi.EncryptionChange{Enabled: new(true)})
	on.Flags().Duration("rotate-every", 0,
		"age at which the keys are replaced, at least 1h; 0 means never (initially 720h)")
	off := changesEncryption(&cobra.Command{
		Use: "off", Short: "Stop encrypting the tunnels between hosts", Args: cobra.NoArgs,
	},
		adminapi.EncryptionChange{Enabled: new(false)})
	rotate := changesEncryption(&cobra.Command{
		Use: "rotate", Short: "Replace all hosts' tunnel keys now", Args: cobra.NoArgs,
	},
		adminapi.EncryptionChange{Rotate: true})
	status := &cobra.Command{
		Use: "status", Short: "Show whether tunnels are encrypted, and each host's key", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Show(cmd, adminapi.PathEncryption, printEncryption)
		},
	}
	return cli.Group(&cobra.Command{Use: "encryption", Short: "Encrypt guests' traffic between hosts with WireGuard"},
		cli.WithJSON(status), cli.WithJSON(on), cli.WithJSON(off), cli.WithJSON(rotate))
}

// changesEncryption makes a command send a change, and wait until the hosts have made it.
func changesEncryption(c *cobra.Command, in adminapi.EncryptionChange) *cobra.Command {
	f := c.Flags()
	f.BoolVar(&in.IgnoreDown, "ignore-down", false,
		"do not wait for hosts that are down; their guests cannot reach other hosts until the agent is back")
	wait := f.Duration("wait", time.Minute, "how long to wait for the hosts; 0 returns at once")

	c.RunE = func(cmd *cobra.Command, _ []string) error {
		every, _ := f.GetDuration("rotate-every") // only `on` has the flag
		in.RotateEverySeconds = cli.Given(cmd, "rotate-every", int64(every.Seconds()))
		e, err := cli.Put[adminapi.Encryption](cmd, adminapi.PathEncryption, in)
		end := time.Now().Add(*wait)
		if err == nil && !e.Settled && *wait > 0 {
			what := "Waiting for the hosts to change their tunnels"
			err = cli.Watch(cmd, what, adminapi.PathEncryption, func(now adminapi.Encryption) (bool, error) {
				e = now
				return e.Settled || time.Now().After(end), nil
			})
		}

		if err := cli.Result(cmd, e, err, func() { printEncryption(cmd, e) }); err != nil || e.Settled || *wait == 0 {
			return err
		}
		return fmt.Errorf("the hosts have not finished after %s; the change continues, "+
			"and `mica encryption status` shows what it waits for", *wait)
	}
	return c
}

func encryptionText(e *adminapi.Encryption) string {
	text := "Encryption between hosts: " + e.State + "."
	if e.State == adminapi.EncryptionOn && e.RotateEverySeconds > 0 {
		next := e.Since.Add(time.Duration(e.RotateEverySeconds) * time.Second)
		text += " The keys will be replaced at " + next.UTC().Format(time.RFC3339) + "."
	}
	return text
}

func printEncryption(cmd *cobra.Command, e adminapi.Encryption) {
	cli.Println(cmd, encryptionText(&e))
	if e.State == adminapi.EncryptionOff || len(e.Hosts) == 0 {
		return
	}
	cli.Table(cmd, e.Hosts, cli.Row{"host", "public key", "status"}, func(h adminapi.HostEncryption) cli.Row {
		return cli.Row{h.Name, h.PublicKey, hostEncryptionText(h)}
	})
}

func hostEncryptionText(h adminapi.HostEncryption) string {
	switch {
	case h.Problem != "":
		return h.Problem
	case !h.Up:
		return "down"
	case h.Userspace:
		return "ok, with wireguard-go"
	}
	return "ok"
}
