package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func encryptionCommand() *cobra.Command {
	c := &cobra.Command{Use: "encryption", Short: "Encrypt guests' traffic between hosts with WireGuard"}
	on := changesEncryption(&cobra.Command{
		Use: "on", Short: "Encrypt the tunnels between hosts", Args: cobra.NoArgs,
		Long: "Encrypt the tunnels between hosts. Guests keep their connections. No host switches before all hosts have\n" +
			"reached each other on UDP port 7447 or 7448 (--wireguard-port).",
		Example: "  mica encryption on\n  mica encryption on --rotate-every 168h",
	}, adminapi.EncryptionChange{Enabled: new(true)})
	on.Flags().Duration("rotate-every", 0, "age at which the keys are replaced, at least 1h; 0 means never (initially 720h)")
	off := changesEncryption(&cobra.Command{Use: "off", Short: "Stop encrypting the tunnels between hosts", Args: cobra.NoArgs},
		adminapi.EncryptionChange{Enabled: new(false)})
	rotate := changesEncryption(&cobra.Command{Use: "rotate", Short: "Replace all hosts' tunnel keys now", Args: cobra.NoArgs},
		adminapi.EncryptionChange{Rotate: true})
	status := onAdmin(&cobra.Command{Use: "status", Short: "Show whether tunnels are encrypted, and each host's key", Args: cobra.NoArgs},
		func(cmd *cobra.Command, c *adminClient, _ []string) error {
			var e adminapi.Encryption
			if err := c.do(cmd.Context(), http.MethodGet, adminapi.PathEncryption, nil, &e); err != nil {
				return err
			}
			return printEncryption(cmd, &e)
		})
	c.AddCommand(withJSON(status), withJSON(on), withJSON(off), withJSON(rotate))
	return c
}

// changesEncryption makes a command send a change, and wait until the hosts have made it.
func changesEncryption(c *cobra.Command, in adminapi.EncryptionChange) *cobra.Command {
	f := c.Flags()
	f.BoolVar(&in.IgnoreDown, "ignore-down", false, "do not wait for hosts that are down; their guests cannot reach other hosts until the agent is back")
	wait := f.Duration("wait", time.Minute, "how long to wait for the hosts; 0 returns at once")
	return onAdmin(c, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		if every, err := f.GetDuration("rotate-every"); err == nil && f.Changed("rotate-every") {
			in.RotateEverySeconds = new(int64(every.Seconds()))
		}
		var e adminapi.Encryption
		if err := c.do(cmd.Context(), http.MethodPut, adminapi.PathEncryption, in, &e); err != nil {
			return err
		}
		for end := time.Now().Add(*wait); !e.Settled && time.Now().Before(end); {
			time.Sleep(250 * time.Millisecond)
			if err := c.do(cmd.Context(), http.MethodGet, adminapi.PathEncryption, nil, &e); err != nil {
				return err
			}
		}
		if err := printEncryption(cmd, &e); err != nil || e.Settled || *wait == 0 {
			return err
		}
		return fmt.Errorf("the hosts have not finished after %s; the change continues, and `mica encryption status` shows what it waits for", *wait)
	})
}

func encryptionText(e *adminapi.Encryption) string {
	text := "Encryption between hosts: " + e.State + "."
	if e.State == adminapi.EncryptionOn && e.RotateEverySeconds > 0 {
		next := e.Since.Add(time.Duration(e.RotateEverySeconds) * time.Second)
		text += " The keys will be replaced at " + next.UTC().Format(time.RFC3339) + "."
	}
	return text
}

func printEncryption(cmd *cobra.Command, e *adminapi.Encryption) error {
	if wantsJSON(cmd) {
		return printJSON(cmd, e)
	}
	fmt.Fprintln(cmd.OutOrStdout(), encryptionText(e))
	if e.State == adminapi.EncryptionOff || len(e.Hosts) == 0 {
		return nil
	}
	t := newTable(cmd)
	t.AppendHeader(table.Row{"host", "public key", "status"})
	for _, h := range e.Hosts {
		t.AppendRow(table.Row{h.Name, h.PublicKey, hostEncryptionText(h)})
	}
	t.Render()
	return nil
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

// encryptionChecks returns doctor's check of the tunnels' encryption, unless it is off.
func encryptionChecks(ctx context.Context, c *adminClient) []doctor.Check {
	var e adminapi.Encryption
	if c.do(ctx, http.MethodGet, adminapi.PathEncryption, nil, &e) != nil || e.State == adminapi.EncryptionOff {
		return nil
	}
	return []doctor.Check{encryptionCheck(&e)}
}

func encryptionCheck(e *adminapi.Encryption) doctor.Check {
	check, details := doctor.Check{Name: "tunnel encryption", Status: doctor.Pass}, []string{e.State}
	for _, h := range e.Hosts {
		switch {
		case h.Problem != "":
			details = append(details, h.Name+": "+h.Problem)
		case h.Userspace:
			details = append(details, h.Name+": its kernel lacks WireGuard, and wireguard-go is slow and can end with the agent's service")
		}
	}
	if check.Detail = strings.Join(details, "; "); len(details) > 1 || e.State != adminapi.EncryptionOn {
		check.Status, check.Fix = doctor.Warn, "see `mica encryption status`"
	}
	return check
}
