package server

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// scoped trusts the scope of a signature without verifying it.
type scoped struct{ trust }

func (scoped) Authenticate(r *http.Request, _ []byte) (action.Identity, error) {
	scope := strings.Split(r.Header.Get("Authorization"), "/")
	return action.Identity{Account: account, User: "root", Region: scope[2], Service: scope[3]}, nil
}

// follower forwards all changes to another server as JSON, as a cluster's followers do.
type follower struct {
	t      *testing.T
	leader *Server
}

func (follower) Leads() bool                   { return false }
func (follower) Settled(context.Context) error { return nil }

func (f follower) Forward(ctx context.Context, call Forwarded) ([]byte, error) {
	text, err := json.Marshal(call)
	require.NoError(f.t, err)
	var there Forwarded
	require.NoError(f.t, json.Unmarshal(text, &there))
	return f.leader.Run(ctx, there)
}

// REST binds members to different parts of an HTTP message. They keep their locations when another server produces the
// response.
func TestREST(t *testing.T) {
	blocks := map[string]string{}
	registry := wire.NewRegistry[*action.Call](wire.EC2, ebs.Service)
	wire.Handle(registry, wire.Spec{Service: "ebs", Name: "PutSnapshotBlock", Mutates: true}, func(_ *action.Call, in *ebs.PutSnapshotBlockRequest) (*ebs.PutSnapshotBlockResponse, error) {
		blocks[*in.SnapshotId] = string(in.BlockData)
		return &ebs.PutSnapshotBlockResponse{Checksum: in.Checksum}, nil
	})
	wire.Handle(registry, wire.Spec{Service: "ebs", Name: "GetSnapshotBlock"}, func(_ *action.Call, in *ebs.GetSnapshotBlockRequest) (*ebs.GetSnapshotBlockResponse, error) {
		data := blocks[*in.SnapshotId]
		return &ebs.GetSnapshotBlockResponse{BlockData: []byte(data), DataLength: new(int64(len(data))), Checksum: in.BlockToken}, nil
	})
	db := store.NewMemory()
	open := func(cfg Config) *Server {
		cfg.Regions, cfg.Log = []string{"eu-central-1"}, slog.New(slog.DiscardHandler)
		s, err := New(cfg, db, registry, scoped{})
		require.NoError(t, err)
		return s
	}
	s := open(Config{Cluster: follower{t, open(Config{})}})
	for _, c := range []struct {
		method, url, body string
		status            int
		says, checksum    string
	}{
		{"PUT", "/snapshots/snap%2F1/blocks/7", "a\n\nb\x00", 201, "{}", "sum"},
		{"GET", "/snapshots/snap%2F1/blocks/7?blockToken=t", "", 200, "a\n\nb\x00", "t"},
		{"GET", "/snapshots/snap%2F1/blocks/x?blockToken=t", "", 400, `"__type":"ValidationException"`, ""},
		{"GET", "/snapshots/snap%2F1/blocks/7", "", 400, "blockToken", ""},
		{"GET", "/snapshots/snap%2F1/blocks/7?blockToken=t&colour=red", "", 400, "colour is not recognized", ""},
		{"GET", "/snapshots/snap%2F1/blocks/7?blockToken=t&blockIndex=8", "", 400, "", ""},
		{"GET", "/snapshots/snap-1/blocks", "", 400, `"__type":"UnsupportedOperationException"`, ""},
		{"GET", "/coffee", "", 400, `"__type":"UnknownOperationException"`, ""},
		{"PATCH", "/snapshots", "", 405, "use GET or POST or PUT", ""},
	} {
		r := httptest.NewRequest(c.method, c.url, strings.NewReader(c.body))
		r.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential=AK/20261121/eu-central-1/ebs/aws4_request")
		if c.method == "PUT" {
			r.Header.Set("x-amz-Data-Length", "5")
			r.Header.Set("x-amz-Checksum", "sum")
			r.Header.Set("x-amz-Checksum-Algorithm", "SHA256")
		}
		w := httptest.NewRecorder()
		s.ServeHTTP(w, r)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.says) || w.Header().Get("x-amz-Checksum") != c.checksum {
			t.Errorf("%s %s: %d %v %q", c.method, c.url, w.Code, w.Header(), w.Body)
		}
	}
}
