package daemon

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/console"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/docs"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PathLogin is where the operator's socket gives out links to the web console.
const PathLogin = "/v1/console-login"

// serveConsolePages puts the web console in front of the API, until ctx ends.
func (s *serverProcess) serveConsolePages(ctx context.Context) {
	dial := func(ctx context.Context) (net.Conn, error) {
		var d net.Dialer
		return d.DialContext(ctx, "unix", s.cfg.AdminSocket())
	}
	socket := &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return dial(ctx) }}}
	pages := console.New(console.Config{
		Manual: docs.Manual,
		API:    s.front, Gate: s.front, DB: s.node, Account: s.cfg.AccountID, Regions: s.cfg.RegionNames(), Until: ctx, Wall: s.cfg.Now, Log: s.log, Operator: dial,
		Catalog: s.catalog, Uploads: s.uploads, CA: func() ([]byte, error) { return os.ReadFile(s.ca.File()) },
		Preview: services.Preview{Registry: s.services.Registry}, IssuerReach: s.cfg.IssuerNetworks, EventReach: s.cfg.EventNetworks,
		Allows:      s.services.Allows,
		Selectors:   services.Selectors{Env: s.services},
		RuleWarning: services.RuleWarnings(s.services), Audit: s.auditOperator, TakeLinkElsewhere: s.takeLinkElsewhere,
		SignIn: func(ctx context.Context, in console.Login) (*action.Identity, error) {
			return askLeader(ctx, socket, in)
		},
	})
	s.admin.HandleFunc("POST "+PathLogin, pages.Link)
	s.admin.HandleFunc("POST "+console.PathSessions, pages.KeepSession)
	s.admin.Through(pages.AuditCommands)
	if s.cluster != nil {
		s.cluster.HandleServers("POST "+pathTakeLink, adminapi.PeerHandler(func(_ context.Context, code string) (bool, error) { return pages.TakeLink(code), nil }))
	}
	s.front.Through(func(api http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if s.front.IsS3(r) { // a key can look like one of the console's paths
				api.ServeHTTP(w, r)
			} else {
				pages.ServeHTTP(w, r)
			}
		})
	})
}

// pathTakeLink is where a server uses up a link that another server has created.
const pathTakeLink = "/v1/peer/take-link"

// takeLinkElsewhere asks all other servers at once, so that a server that is down delays no valid link.
func (s *serverProcess) takeLinkElsewhere(ctx context.Context, code string) bool {
	if s.cluster == nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()

	others := s.cluster.Others()
	answers := make(chan bool, len(others))
	for _, ask := range others {
		go func() {
			var valid bool
			err := ask(ctx, pathTakeLink, code, &valid)
			answers <- err == nil && valid
		}()
	}
	for range others {
		if <-answers {
			return true
		}
	}
	return false
}

// askLeader asks the leader to check a password. It uses the operator's socket, which forwards to the leader.
func askLeader(ctx context.Context, socket *http.Client, in console.Login) (*action.Identity, error) {
	body, _ := json.Marshal(in) // strings always encode
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://mica"+adminapi.PathPassword, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	resp, err := socket.Do(r)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	var out adminapi.PasswordCheck
	if err := json.NewDecoder(resp.Body).Decode(&out); err != nil || resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("read the leader's response: %s: %w", resp.Status, err)
	}
	if out.Who == nil {
		return nil, apierr.WithStatus(out.Status, out.Code, "%s", out.Message)
	}
	return out.Who, nil
}
