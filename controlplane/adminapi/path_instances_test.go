package adminapi

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const throughRouter = "from=i-a&to=198.51.100.7&protocol=tcp&port=443"

// routerWorld is probeWorld with a default route to i-c, whose groups have no outbound rule.
func routerWorld(t *testing.T, sourceDestCheck bool) store.DB {
	db := probeWorld(t)
	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		router := *store.Interfaces.Get(tx, "eni-c")
		router.SourceDestCheck = sourceDestCheck
		routes := []model.Route{{Destination: netip.MustParsePrefix("0.0.0.0/0"), Target: router.ID}}
		return errors.Join(
			store.Interfaces.Put(tx, &router),
			store.RouteTables.Put(tx, &model.RouteTable{ID: "rtb-1", VPC: "vpc-1", Main: true, Routes: routes}))
	}))
	return db
}

func livePath(t *testing.T, db store.DB, hosts *prober, query string) (p Path, notes string) {
	t.Helper()
	status, body := bench(t, &API{DB: db, Hosts: hosts})(http.MethodPost, "/v1/path?"+query, "")
	if err := json.Unmarshal([]byte(body), &p); err != nil || status != http.StatusOK {
		t.Fatalf("%s: %d %s", query, status, body)
	}
	return p, strings.Join(p.Notes, "\n")
}

func TestLivePathToAStoppedInstance(t *testing.T) {
	db := routerWorld(t, false)
	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		instance, boot := *store.Instances.Get(tx, "i-c"), *store.Boots.Get(tx, model.BootID("i-c", 1))
		instance.Desired, boot.Phase = model.WantStopped, model.PhaseEnded
		return errors.Join(store.Instances.Put(tx, &instance), store.Boots.Put(tx, &boot))
	}))

	for _, query := range []string{throughRouter, "from=i-a&to=i-c&protocol=tcp&port=443"} {
		hosts := &prober{}
		p, notes := livePath(t, db, hosts, query)
		if p.Result.Found || p.Live.Disagrees || len(hosts.calls) > 0 || !strings.Contains(notes, "instance i-c is stopped") {
			t.Errorf("%s: %+v, calls %q, notes %q", query, p.Live, hosts.calls, notes)
		}
	}

	_, body := bench(t, &API{DB: db, Hosts: &prober{}})(http.MethodPost, "/v1/path?from=i-c&to=i-a&protocol=icmp", "")
	if !strings.Contains(body, "cannot send a probe from interface eni-c: instance i-c is stopped") {
		t.Errorf("from a stopped instance: %s", body)
	}

	// The groups of i-b block this path before it gets to i-c, whose last host must not be asked.
	hosts := &prober{did: &agentpb.ProbeResult{}}
	if p, _ := livePath(t, db, hosts, "from=i-b&to=i-c&protocol=tcp&port=443"); p.Live.Far != nil {
		t.Errorf("a host watched for a stopped instance: %+v", p.Live.Far)
	}
}

func TestLivePathThroughARouter(t *testing.T) {
	delivered := func(rule string) *agentpb.WatchResult {
		moved := []*agentpb.Counter{{VpcId: "vpc-1", Table: "filter", Rule: rule}}
		return &agentpb.WatchResult{Arrived: "vx-1", Passed: true, Delivered: true, Moved: moved}
	}

	for _, c := range []struct {
		name              string
		checked, answered bool
		saw               *agentpb.WatchResult
		verdict           Verdict
		disagrees         bool
		router            string
	}{
		{name: "translated", answered: true, saw: delivered(""), verdict: VerdictReached, router: "eni-c"},
		{name: "its outbound rules", saw: delivered("-A from-c -j DROP"), verdict: VerdictDropped},
		{name: "another router's outbound rules", saw: delivered("-A from-d -j DROP"), verdict: VerdictUnknown},
		{name: "its check", checked: true, saw: &agentpb.WatchResult{Arrived: "vx-1"}, verdict: VerdictDropped},
		{name: "a reply despite its check", checked: true, answered: true, saw: delivered(""), verdict: VerdictReached, disagrees: true},
	} {
		hosts := &prober{did: &agentpb.ProbeResult{Passed: []string{"vpc-1"}, Answered: c.answered}, saw: c.saw}
		p, notes := livePath(t, routerWorld(t, c.checked), hosts, throughRouter)

		l := p.Live
		if l.Verdict != c.verdict || l.Disagrees != c.disagrees || l.Router != c.router || l.Far == nil || l.Far.Interface != "eni-c" {
			t.Errorf("%s: %+v at %+v", c.name, l, l.Far)
		}
		if strings.Contains(notes, "assumes that i-c forwards packets unchanged") == c.checked {
			t.Errorf("%s: notes %q", c.name, notes)
		}
	}
}

func TestPathSaysThatICMPIgnoresThePort(t *testing.T) {
	for port, want := range map[string]bool{"80": true, "": false} {
		hosts := &prober{did: &agentpb.ProbeResult{}, saw: &agentpb.WatchResult{}}
		_, notes := livePath(t, probeWorld(t), hosts, "from=i-a&to=i-b&protocol=icmp&port="+port)
		if strings.Contains(notes, "--port is ignored") != want {
			t.Errorf("port %q: notes %q", port, notes)
		}
	}
}
