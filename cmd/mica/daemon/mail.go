package daemon

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/mail"

	"github.com/micacloud/mica/controlplane/client/operator"
)

// sendTestMail sends one mail in the way that topics do, and answers with the outcome.
func (s *serverProcess) sendTestMail(w http.ResponseWriter, r *http.Request) {
	var in operator.TestMailRequest
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		operator.Refuse(w, http.StatusBadRequest, err)
		return
	}
	to, err := mail.ParseAddress(in.To)
	if err != nil {
		operator.Refuse(w, http.StatusBadRequest,
			fmt.Errorf("%q is not an email address such as amy@example.org", in.To))
		return
	}
	text := fmt.Sprintf("`mica mail test` sent this mail from the server %s. Alarms and topics use the same mail server.\n", s.id)
	if err := s.cfg.Mailer.Send(r.Context(), to.Address, "Test mail from Mica", text); err != nil {
		operator.Refuse(w, http.StatusBadGateway, err)
		return
	}
	_ = json.NewEncoder(w).Encode(operator.TestMailResult{Server: s.cfg.Mailer.Server()})
}
