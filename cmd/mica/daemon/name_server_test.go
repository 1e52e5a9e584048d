package daemon

import (
	"testing"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/require"
)

// TestCertificateRequestsAreOptIn: the settings for the API's own certificate do not let accounts send orders to its CA.
func TestCertificateRequestsAreOptIn(t *testing.T) {
	const directory = "https://ca.invalid"
	for _, c := range []struct {
		cfg  *settings.Config
		want string
	}{
		{&settings.Config{Server: settings.Server{ListenDNS: ":5353", ACMEAcceptTerms: true}}, ""},
		{&settings.Config{Server: settings.Server{ListenDNS: ":5353", ACMEDirectory: directory}}, ""},
		{&settings.Config{Server: settings.Server{ACMEDirectory: directory, ACMEAcceptTerms: true}}, ""},
		{&settings.Config{Server: settings.Server{ListenDNS: ":5353", ACMEDirectory: directory, ACMEAcceptTerms: true}}, directory},
	} {
		if ca, err := acmConfig(c.cfg); err != nil || ca.Directory != c.want {
			t.Errorf("listener %q, directory %q, terms %v: the CA is %q, %v", c.cfg.ListenDNS, c.cfg.ACMEDirectory, c.cfg.ACMEAcceptTerms, ca.Directory, err)
		}
	}
}

func TestDoctorFindsTheDomainInAnotherAccount(t *testing.T) {
	db := store.NewMemory()
	ns.AddZone(t, db, model.HostedZone{ID: "Z1", Account: "operator", Name: "own.test."})
	ns.AddZone(t, db, model.HostedZone{ID: "Z2", Account: "tenant", Name: "taken.test."})
	for domain, want := range map[string]int{"": 0, "free.test": 0, "own.test": 0, "taken.test": 1, "cloud.taken.test": 1} {
		if got := domainOwnerChecks(&settings.Config{Server: settings.Server{AccountID: "operator", DNSDomain: domain}}, db.Stale()); len(got) != want {
			t.Errorf("%q: %+v", domain, got)
		}
	}
}

func TestDoctorAcceptsTheOtherSiteOfAZone(t *testing.T) {
	site := func(primary string, servers ...string) *nameserver.Server {
		db := store.NewMemory()
		ns.AddZone(t, db, model.HostedZone{ID: "Z", Name: "example.test."},
			ns.Set("example.test.", "SOA", primary+" hostmaster.test. 1 2 3 4 5"), ns.Set("example.test.", "NS", servers...))
		return &nameserver.Server{DB: db}
	}
	office := []string{ns.Serve(t, site("office.test.", "home.test.", "office.test."))}

	if got := delegationCheck(t.Context(), office, site("home.test.", "home.test.", "office.test."), "example.test."); got.Status != doctor.Pass {
		t.Errorf("a zone that lists the other site: %+v", got)
	}
	if got := delegationCheck(t.Context(), office, site("home.test.", "home.test."), "example.test."); got.Status != doctor.Warn {
		t.Errorf("a zone that does not: %+v", got)
	}
}

func TestDoctorReportsAListenerWithoutALeader(t *testing.T) {
	listening := &settings.Config{Server: settings.Server{ListenDNS: ":5353"}}
	started := &nameserver.Server{Watch: new(nameserver.LeaderWatch)}

	if got := leaderChecks(listening, started); len(got) != 1 {
		t.Errorf("before the first leader: %+v", got)
	}
	if got := leaderChecks(new(settings.Config), started); got != nil {
		t.Errorf("without a listener: %+v", got)
	}
	if got := leaderChecks(listening, new(nameserver.Server)); got != nil {
		t.Errorf("with a current state: %+v", got)
	}
}

func TestDoctorChecksTheGeolocationData(t *testing.T) {
	db, built := store.NewMemory(), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	if got := geolocationChecks(db.Stale(), built); got != nil {
		t.Errorf("without data: %+v", got)
	}

	prepared, err := geolocation.Prepare(ns.Encode(t, "10.0.0.0/8 DE"), []model.GeoSource{{File: "a.mmdb", Built: built}, {File: "list"}})
	require.NoError(t, err)
	ns.Update(t, db, prepared.Save)
	for months, want := range map[int]doctor.Status{11: doctor.Pass, 13: doctor.Warn} {
		if got := geolocationChecks(db.Stale(), built.AddDate(0, months, 0)); len(got) != 1 || got[0].Status != want {
			t.Errorf("after %d months: %+v", months, got)
		}
	}
}
