package conformance

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

// ofEC2 reports whether a service's resources have EC2's IDs, which Foreign covers by their prefixes.
func ofEC2(s *wire.Service) bool { return s.Protocols[0] == protocol.EC2Query }

// furnish creates the resources that Subject.Things lists for a service.
func (b *bench) furnish(service *wire.Service) {
	b.t.Helper()
	for _, thing := range b.Things[service.Name] {
		for name, value := range b.Plausible(b.db.Stale()) {
			thing.Parameters = strings.ReplaceAll(thing.Parameters, "{"+name+"}", value)
		}
		a, err := b.Registry.Find(service, thing.Action)
		if err != nil {
			b.t.Fatal(err)
		}
		if got := b.ask(a, b.signer(a), written(service, thing.Parameters)); got.status/100 != 2 {
			b.t.Fatalf("%s %s: %s", thing.Action, thing.Parameters, got.text)
		}
	}
}

// unseen checks that another account gets the same responses from a service whether or not the first account has
// resources there. CheckForeign is the equivalent for EC2.
func (s Subject) unseen(t *testing.T) {
	const stranger, rounds = "999999999999", 20
	for service := range s.Registry.Services() {
		if ofEC2(service) || service.Signs == protocol.S3 { // bucket names are public; package gateway tests all of S3's operations
			continue
		}
		changes := false
		for a := range s.Registry.Actions() {
			changes = changes || (a.Of == service && a.Mutates)
		}
		if changes && len(s.Things[service.Name]) == 0 {
			t.Errorf("%s: add the section create to its testdata/conformance.txt, so that another account can be shown not to see them", service.Name)
		}
		client, r := wiretest.Start(t, service, "11"), rand.New(rand.NewPCG(11, 11))
		full, empty := s.bench(t), s.bench(t)
		for other := range s.Registry.Services() { // roles are created in IAM but assumed through STS
			full.furnish(other)
		}
		for a := range s.Registry.Actions() {
			if a.Of != service || strings.HasPrefix(a.Name, "Put") || strings.HasPrefix(a.Name, "Create") || strings.HasPrefix(a.Name, "Request") || a.Name == "StartSnapshot" || a.Name == "GetSessionToken" || a.Name == "GetFederationToken" || a.Name == "GenerateRandom" || a.Name == "GetRandomPassword" {
				continue // the response has a time or a secret that differs in each call
			}
			as := &auth.Signer{AccessKey: accessKey + stranger, Secret: secret, Region: s.Region, Service: service.Signs}
			for i := range rounds {
				q := s.any(r, service, client.Request(a.Name), full.db.Stale())
				if i == 0 {
					q = smallest(a)
				}
				if got, want := full.ask(a, as, q), empty.ask(a, as, q); got.withoutID() != want.withoutID() || got.status != want.status {
					t.Errorf("%s %s: another account's things are seen:\n%s\n%s", a.Name, q, got.text, want.text)
				}
			}
		}
	}
}
