package daemon

import (
	"testing"

	"github.com/micacloud/mica/cmd/mica/settings"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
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
