package healthcheck

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const account = "111111111111"

var loopback = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}

// endpoint is a web server of the test's, and a check of it.
func endpoint(t *testing.T, start func(http.Handler) *httptest.Server, checkType string, handler http.HandlerFunc) model.DNSHealthCheck {
	server := start(handler)
	t.Cleanup(server.Close)
	at := netip.MustParseAddrPort(server.Listener.Addr().String())
	return model.DNSHealthCheck{ID: "check", Account: account, Type: checkType, Address: at.Addr(), Port: int(at.Port()), IntervalSeconds: 10, FailureThreshold: 2}
}

func TestProbes(t *testing.T) {
	site := func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/moved":
			http.Redirect(w, r, "/broken", http.StatusFound)
		case "/broken":
			http.Error(w, "secret", http.StatusServiceUnavailable)
		case "/late":
			fmt.Fprint(w, strings.Repeat(" ", searchBytes), "ready")
		default:
			fmt.Fprint(w, "ready ", r.Host, " ", r.URL.RawQuery)
			if r.TLS != nil {
				fmt.Fprint(w, " sni=", r.TLS.ServerName, ";")
			}
		}
	}
	plain, secure := endpoint(t, httptest.NewServer, "", site), endpoint(t, httptest.NewTLSServer, "", site)
	closed := endpoint(t, func(h http.Handler) *httptest.Server {
		server := httptest.NewServer(h)
		server.Close()
		return server
	}, "", site)
	db := store.NewMemory()
	ns.AddZone(t, db, model.HostedZone{ID: "Z", Account: account, Name: "example.test."}, ns.Set("www.example.test.", "A", "127.0.0.1"))
	byName := plain
	byName.Address = netip.Addr{}
	for _, c := range []struct {
		check                    model.DNSHealthCheck
		kind, host, path, search string
		sni                      bool
		want                     string
	}{
		{check: plain, kind: model.CheckTCP, want: "Success: TCP"},
		{check: closed, kind: model.CheckTCP, want: "Failure: The endpoint refused"},
		{check: plain, kind: model.CheckHTTP, want: "Success: HTTP Status Code 200, OK"},
		{check: plain, kind: model.CheckHTTP, path: "moved", want: "Success: HTTP Status Code 302"},
		{check: plain, kind: model.CheckHTTP, path: "/broken", want: "Failure: HTTP Status Code 503"},
		{check: plain, kind: model.CheckHTTP, path: "/ HTTP/1.1\r\nHost: x", want: "Failure: The resource path"},
		{check: plain, kind: model.CheckHTTPMatch, path: "/?a=b", search: "a=b", want: "Success"},
		{check: plain, kind: model.CheckHTTPMatch, path: "/late", search: "ready", want: "Failure: HTTP Status Code 200, OK. The search string is not"},
		{check: plain, kind: model.CheckHTTPMatch, path: "/broken", search: "secret", want: "Failure: HTTP Status Code 503"},
		{check: plain, kind: model.CheckHTTPS, want: "Failure: The TLS handshake"},
		{check: secure, kind: model.CheckHTTPSMatch, host: "a.test", sni: true, search: "sni=a.test;", want: "Success"},
		{check: secure, kind: model.CheckHTTPSMatch, host: "a.test", search: "sni=;", want: "Success"},
		{check: byName, kind: model.CheckHTTPMatch, host: "www.example.test", search: "ready www.example.test:", want: "Success"},
		{check: byName, kind: model.CheckHTTP, host: "none.example.test", want: "Failure: DNS resolution failed"},
	} {
		c.check.Type, c.check.Host, c.check.Path, c.check.Search, c.check.SNI = c.kind, c.host, c.path, c.search, c.sni
		if got := (&Checker{Reach: loopback}).probe(t.Context(), db.Stale(), &c.check).report(); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s %s %q: %s, want %s", c.kind, c.host, c.path, got, c.want)
		}
	}
}

// TestGuard: without the operator's exception, a check reaches the test's server on the loopback address only while that
// address counts as a public address of the check's own account.
func TestGuard(t *testing.T) {
	var requests atomic.Int64
	check := endpoint(t, httptest.NewServer, model.CheckHTTP, func(http.ResponseWriter, *http.Request) { requests.Add(1) })
	db := store.NewMemory()
	ns.AddZone(t, db, model.HostedZone{ID: "Z", Account: account, Name: "example.test."}, ns.Set("www.example.test.", "A", "127.0.0.1"))
	byName, mapped := check, check
	byName.Address, byName.Host, mapped.Address = netip.Addr{}, "www.example.test", netip.AddrFrom16(check.Address.As16())
	for _, holder := range []string{"", "222222222222", account} {
		if holder != "" {
			ns.Update(t, db, func(tx *store.Tx) error {
				return store.Interfaces.Put(tx, &model.Interface{ID: "eni-1", Owned: model.Owned{Account: holder}, PublicIP: check.Address})
			})
		}
		for _, c := range []model.DNSHealthCheck{check, byName, mapped} {
			got := new(Checker).probe(t.Context(), db.Stale(), &c)
			if got.ok != (holder == account) || (!got.ok && (requests.Load() > 0 || !strings.Contains(got.text, "--health-check-reach"))) {
				t.Errorf("%s%s, held by %q: %s, after %d requests", c.Address, c.Host, holder, got.report(), requests.Load())
			}
		}
	}
}

func put(t *testing.T, db store.DB, check model.DNSHealthCheck) {
	t.Helper()
	check.CallerReference = check.ID
	ns.Update(t, db, func(tx *store.Tx) error { return store.DNSHealthChecks.Put(tx, &check) })
}

func TestThresholdAndNewLeader(t *testing.T) {
	var status, requests atomic.Int64
	check := endpoint(t, httptest.NewServer, model.CheckHTTP, func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(int(status.Load()))
	})
	db, leader, now := store.NewMemory(), &Checker{Reach: loopback}, time.Now()
	put(t, db, check)
	run := func() {
		t.Helper()
		if _, err := leader.reconcile(t.Context(), db, check.ID, now); err != nil {
			t.Fatal(err)
		}
	}
	attempts := func(code int64, want ...bool) {
		t.Helper()
		status.Store(code)
		for i, healthy := range want {
			now = now.Add(10 * time.Second)
			before := requests.Load()
			run()
			run() // a hint is no reason for another attempt
			if got := nameserver.Healthy(db.Stale(), check.ID); got != healthy || requests.Load() != before+1 {
				t.Fatalf("attempt %d with status %d: healthy is %v, after %d requests", i+1, code, got, requests.Load()-before)
			}
		}
	}
	attempts(500, true)
	attempts(200, true)
	written := db.Stale().Version()
	attempts(200, true, true)
	if db.Stale().Version() != written {
		t.Error("an unchanged result was written again")
	}
	attempts(500, true)
	now = now.Add(time.Minute) // a late attempt still counts as the next one
	attempts(500, false, false)
	leader = &Checker{Reach: loopback}
	attempts(200, false, true)
	now = now.Add(time.Hour) // the whole site was down
	attempts(500, false)
	attempts(200, false, true)
	if got := Status(db.Stale(), &check, now); !strings.HasPrefix(got.Report, "Success") || !strings.Contains(got.Failure, "500") {
		t.Errorf("status: %+v", got)
	}
	ns.Update(t, db, func(tx *store.Tx) error { return store.DNSHealthChecks.Delete(tx, check.ID) })
	run()
	if store.DNSHealth.Get(db.Stale(), check.ID) != nil || len(leader.progress) > 0 {
		t.Error("the result of a deleted check is kept")
	}
}

func TestAlarmAndCalculatedChecks(t *testing.T) {
	db, owner := store.NewMemory(), model.Owned{Account: account, Region: "eu-1"}
	put(t, db, model.DNSHealthCheck{ID: "off", Type: model.CheckTCP, Disabled: true})
	put(t, db, model.DNSHealthCheck{ID: "never", Type: model.CheckTCP, Disabled: true, Inverted: true})
	put(t, db, model.DNSHealthCheck{ID: "two", Type: model.CheckCalculated, Children: []string{"off", "never", "alarm"}, HealthThreshold: 2})
	put(t, db, model.DNSHealthCheck{ID: "not", Type: model.CheckCalculated, Children: []string{"alarm"}, HealthThreshold: 1, Inverted: true})
	for _, c := range []struct {
		state, insufficient string
		want                bool
	}{
		{model.AlarmOK, "Unhealthy", true}, {model.AlarmNoData, "LastKnownStatus", true}, {model.AlarmFires, "Healthy", false},
		{model.AlarmNoData, "LastKnownStatus", false}, {model.AlarmNoData, "Healthy", true}, {model.AlarmNoData, "Unhealthy", false},
	} {
		put(t, db, model.DNSHealthCheck{ID: "alarm", Account: account, Type: model.CheckAlarm, Alarm: "hot", AlarmRegion: owner.Region, InsufficientData: c.insufficient})
		feed := db.Follow()
		ns.Update(t, db, func(tx *store.Tx) error {
			id := store.Key(account, owner.Region, "hot")
			return errors.Join(store.Alarms.Delete(tx, id), store.Alarms.Put(tx, &model.Alarm{ID: id, Owned: owner, Name: "hot", State: c.state}))
		})
		was := store.DNSHealth.Get(db.Stale(), "alarm")
		hinted := was != nil && strings.Contains(was.Report, c.state) // then only the check has changed
		wrote, _ := feed.Next()
		for _, w := range wrote {
			hint(db.Stale(), w, func(id string) { hinted = hinted || id == "alarm" })
		}
		if _, err := new(Checker).reconcile(t.Context(), db, "alarm", time.Now()); err != nil || !hinted {
			t.Fatalf("%v; hinted: %v", err, hinted)
		}
		for id, want := range map[string]bool{"alarm": c.want, "two": c.want, "not": !c.want} {
			if got := nameserver.Healthy(db.Stale(), id); got != want {
				t.Errorf("%s with %s: the check %s is healthy: %v", c.state, c.insufficient, id, got)
			}
		}
	}
}
