package cluster

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestADeposedLeaderRepeatsOnlyWhatIsSafe(t *testing.T) {
	node, err := consensus.Open(consensus.Config{
		ID: "a", Dir: t.TempDir(), Bootstrap: true, Heartbeat: 50 * time.Millisecond, Logger: slog.New(slog.DiscardHandler),
		Fatal: func(err error) { t.Error(err) },
	})
	require.NoError(t, err)
	defer node.Close()
	require.NoError(t, node.AwaitLeader(t.Context()))

	for name, c := range map[string]struct {
		method  string
		updates bool
		failure error
		want    string // the response; empty if the request is repeated
	}{
		"a change that did nothing": {method: http.MethodPost, failure: store.ErrNotLeader},
		"a read":                    {method: http.MethodGet, updates: true, failure: store.ErrNotLeader},
		"half of a change":          {method: http.MethodPost, updates: true, failure: store.ErrNotLeader, want: errPartlyDone.Error()},
		"an unknown outcome":        {method: http.MethodPost, failure: store.ErrUnknownOutcome, want: store.ErrUnknownOutcome.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			handler := func(w http.ResponseWriter, r *http.Request) {
				_, err := node.Read(r.Context())
				require.NoError(t, err)
				if c.updates {
					require.NoError(t, node.Update(r.Context(), store.Meta{}, func(*store.Tx) error { return nil }))
				}
				operator.Refuse(w, http.StatusInternalServerError, c.failure)
			}

			response := httptest.NewRecorder()
			answered := serveAsLeader(response, httptest.NewRequest(c.method, "/v1/hosts", nil), http.HandlerFunc(handler))

			if got := strings.TrimSpace(response.Body.String()); got != c.want || answered != (c.want != "") {
				t.Errorf("answered is %v with the response %q, want %q", answered, got, c.want)
			}
			if response.Header().Get(operator.CodeHeader) == operator.NotLeader {
				t.Error("the refusal's header was kept")
			}
		})
	}
}
