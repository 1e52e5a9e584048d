package cluster

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/bench/raftbench"
	"github.com/micacloud/mica/internal/test/require"
)

// TestReplayedReplacementsChangeNothing: a starting server replays every CA rotation in its log. It used to fetch a
// dropped CA from a lagging server, and trust it.
func TestReplayedReplacementsChangeNothing(t *testing.T) {
	ca := authority(t)
	c := &Cluster{cfg: Config{CA: ca, Member: memberOf(t, ca, pki.RoleServer, "server-1"), CertificateLife: time.Hour, Log: slog.New(slog.DiscardHandler)}}
	var log []model.Authority
	for range 2 {
		if _, err := ca.MakeNext(); err != nil {
			t.Fatal(err)
		}
		begun := model.Authority{ID: ca.Next(), Old: ca.Digest()}
		ended := begun
		ended.Dropped = time.Now()
		require.NoError(t, c.succeedOnce(t.Context(), &ended))
		log = append(log, begun, ended)
	}
	newest := log[len(log)-1].ID
	for i, row := range log {
		// This cluster has no other servers: an attempt to ask them panics.
		if err := c.succeedOnce(t.Context(), &row); err != nil || ca.Digest() != newest || ca.Next() != "" || c.cfg.Member.Digest() != newest {
			t.Errorf("entry %d: authority %s, next %q, %v", i, ca.Digest(), ca.Next(), err)
		}
	}
}

// TestOnlyACurrentServerHearsOfAnAdoption: a host reports its new certificate only once. A server that may be lagging
// must not answer that no rotation is in progress, or the host's report is lost forever.
func TestOnlyACurrentServerHearsOfAnAdoption(t *testing.T) {
	n, err := raftbench.OpenNode(t.TempDir())
	require.NoError(t, err)
	c := new(Cluster)
	c.Attach(n)
	heard := func() bool {
		w := httptest.NewRecorder()
		c.adopted(w, httptest.NewRequest(http.MethodPost, "/", nil))
		return w.Code == http.StatusOK
	}
	if !heard() {
		t.Error("the leader refuses")
	}
	if err := n.Close(); err != nil || heard() {
		t.Errorf("a server without a leader accepts (%v)", err)
	}
}
