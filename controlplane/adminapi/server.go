package adminapi

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/mail"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/importrun"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/upkeep"
)

// PathCertificateChecks is where the operator's socket reports on the certificates that the server uses.
const PathCertificateChecks = "/v1/certificate-checks"

// PathNameChecks is where the operator's socket reports on the DNS listener, delegations and requested certificates.
const PathNameChecks = "/v1/name-checks"

// Server answers the requests that depend on one server's process or machine. The daemon does that work, and provides it as
// functions. All fields are set before Register.
type Server struct {
	ID string
	DB store.DB
	// Events has the events of the updates that this server has committed.
	Events *eventbus.DB
	// LeadershipMoved returns a channel that is closed at the next change of the leader.
	LeadershipMoved func() <-chan struct{}
	// Stopping is closed when the server shuts down.
	Stopping <-chan struct{}
	// Mailer is nil if no mail server is set.
	Mailer *eventbus.Mailer
	// Upkeep stores the packages for upgrades.
	Upkeep *upkeep.Machine
	// Imports runs `mica import` for the console.
	Imports *importrun.Service

	// ConsoleAddress returns where browsers reach the web console.
	ConsoleAddress func() operator.ConsoleAddress
	// CertificateChecks and NameChecks return findings for `mica doctor`.
	CertificateChecks, NameChecks func(ctx context.Context) any

	// DescribeJoining describes how other machines join. It fails while the server is starting.
	DescribeJoining func(ctx context.Context, token string, firewall bool) (any, error)
	// OpenClusterPort stores the port's address, and returns it as HOST:PORT. It reports whether the server must restart.
	// If the port is open on another address, the error is a *PortOpenError.
	OpenClusterPort func(address string) (opened string, restart bool, err error)
	// Restart makes the server restart. The listeners first finish the responses that are under way.
	Restart func()

	// Member is nil if the server has no cluster port.
	Member *Member
}

// Register adds the handlers. handle is the admin socket's.
func (s *Server) Register(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/events", s.events)
	handle("POST "+operator.PathTestMail, s.sendTestMail)
	handle("POST "+PathPassword, s.checkPassword)
	handle("PUT "+PathPackage, s.receivePackage)
	handle("POST "+PathPackage, answer(s.acceptPackage))
	s.registerImports(handle)
	handle("GET "+operator.PathConsoleAddress, answer(func(*http.Request) (any, error) { return s.ConsoleAddress(), nil }))
	handle("GET "+PathCertificateChecks, answer(func(r *http.Request) (any, error) { return s.CertificateChecks(r.Context()), nil }))
	handle("GET "+PathNameChecks, answer(func(r *http.Request) (any, error) { return s.NameChecks(r.Context()), nil }))
	handle("GET "+PathJoining, s.describeJoining)
	handle("POST "+PathJoining, s.openClusterPort)

	if s.Member == nil {
		RefuseWithoutCluster(handle, PathRecover)
		handle(PathReaddress, refusal(ErrNoClusterPort))
		return
	}
	handle("POST "+PathRecover, s.requestRecovery)
	handle("POST "+PathReaddress, s.readdress)
	handle("GET "+PathReaddress, s.readdressStatus)
}

func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(v) // the caller may have left
}

// events streams events as JSON lines, or lists the deliveries that are waiting. The stream ends when the server stops. It also
// ends when the leader changes, because only the new leader has the later events.
func (s *Server) events(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	if r.FormValue("follow") == "" {
		for d := range store.DeliveriesByDue.Prefix(s.DB.Stale(), "") {
			row := map[string]any{
				"account": d.Account, "rule": strings.TrimPrefix(d.Rule, store.Key(d.Account, d.Region, "")), "target": d.Target,
				"tries": d.Tries, "next": d.Next, "event": json.RawMessage(d.Event),
			}
			if reason := s.Events.LastError(d.ID); reason != "" {
				row["error"] = reason
			}
			_ = json.NewEncoder(w).Encode(row)
		}
		return
	}
	moved := s.LeadershipMoved()
	all, stop := s.Events.Watch()
	defer stop()
	flush := http.NewResponseController(w)
	_ = flush.Flush() // the headers tell the caller that it will miss no later event
	for {
		select {
		case <-r.Context().Done():
			return
		case <-s.Stopping:
			return
		case <-moved:
			return
		case some := <-all:
			for _, e := range some {
				if a := r.FormValue("account"); a == "" || a == e.Account {
					_, _ = w.Write(append(eventbus.JSON(e), '\n')) // the request's context ends if the caller disconnects
				}
			}
			_ = flush.Flush()
		}
	}
}

// sendTestMail sends one mail in the way that topics do, and answers with the outcome.
func (s *Server) sendTestMail(w http.ResponseWriter, r *http.Request) {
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
	text := fmt.Sprintf("`mica mail test` sent this mail from the server %s. Alarms and topics use the same mail server.\n", s.ID)
	if err := s.Mailer.Send(r.Context(), to.Address, "Test mail from Mica", text); err != nil {
		operator.Refuse(w, http.StatusBadGateway, err)
		return
	}
	_ = json.NewEncoder(w).Encode(operator.TestMailResult{Server: s.Mailer.Server()})
}

func (s *Server) receivePackage(w http.ResponseWriter, r *http.Request) {
	if err := s.Upkeep.Receive(r.URL.Query().Get("sha256"), r.Body); err != nil {
		operator.Refuse(w, http.StatusBadRequest, err)
	}
}

func (s *Server) acceptPackage(r *http.Request) (any, error) {
	p, err := s.Upkeep.Accept(r.Context(), r.Body)
	if err != nil {
		return nil, apierr.New("InvalidParameterValue", "%v", err)
	}
	return p, nil
}

// PathPassword is where the leader checks passwords, so that it can count the failed attempts on all servers.
const PathPassword = "/v1/console-password"

// PasswordCheck is the leader's response at PathPassword. Who is nil if the sign-in was refused.
type PasswordCheck struct {
	Who           *action.Identity
	Code, Message string // of a refusal
	Status        int
}

func (s *Server) checkPassword(w http.ResponseWriter, r *http.Request) {
	var in iam.SignIn
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		operator.Refuse(w, http.StatusBadRequest, err)
		return
	}
	who, err := iam.EnterConsole(r.Context(), s.DB, in)
	out := PasswordCheck{Who: who}
	if err != nil {
		e := apierr.From(err)
		out = PasswordCheck{Code: e.Code, Message: e.Message, Status: e.Status}
	}
	writeJSON(w, out)
}
