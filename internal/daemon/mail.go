package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/mail"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
)

// pathTestMail is not forwarded to the leader, because each server has its own --smtp.
const pathTestMail = "/v1/mail/test"

type testMailRequest struct {
	To string `json:"to"`
}

type testMailResult struct {
	Server string `json:"server"` // host and port of the mail server
}

// newMailer returns nil without a mail server.
func (c *config) newMailer() (*eventbus.Mailer, error) {
	server, err := secretText("smtp", c.SMTP)
	if err != nil || server == "" {
		return nil, c.blame("smtp", err)
	}
	m, err := eventbus.NewMailer(server, c.SMTPFrom)
	if errors.Is(err, eventbus.ErrSender) {
		return nil, c.named("smtp-from", err)
	}
	return m, c.named("smtp", err)
}

// sendTestMail sends one mail in the way that topics do, and answers with the outcome.
func (s *serverProcess) sendTestMail(w http.ResponseWriter, r *http.Request) {
	var in testMailRequest
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	to, err := mail.ParseAddress(in.To)
	if err != nil {
		http.Error(w, fmt.Sprintf("%q is not an address such as amy@example.org", in.To), http.StatusBadRequest)
		return
	}
	text := fmt.Sprintf("`mica mail test` sent this mail from the server %s. Alarms and topics use the same mail server.\n", s.id)
	if err := s.cfg.mailer.Send(r.Context(), to.Address, "Test mail from Mica", text); err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	_ = json.NewEncoder(w).Encode(testMailResult{s.cfg.mailer.Server()})
}

func mailCommand() *cobra.Command {
	c := &cobra.Command{Use: "mail", Short: "Check the mail server that alarms and topics use"}
	c.AddCommand(&cobra.Command{
		Use: "test ADDRESS", Short: "Send a test mail from the running server, and show why if that fails", Args: cobra.ExactArgs(1),
		Example: "  mica mail test amy@example.org",
		RunE: func(cmd *cobra.Command, args []string) error {
			admin, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var result testMailResult
			if err := admin.do(cmd.Context(), http.MethodPost, pathTestMail, testMailRequest{args[0]}, &result); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s accepted the mail for %s\n", result.Server, args[0])
			return nil
		},
	})
	return c
}
