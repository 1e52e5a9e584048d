package acm_test

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/acm"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	requestWith = `RequestCertificate {"DomainName":%q,"ValidationMethod":"DNS"%s}`
	describe    = `DescribeCertificate {"CertificateArn":"$arn"}`
	getIssued   = `GetCertificate {"CertificateArn":"$arn"}`
)

// unreachable is a CA that counts the attempts to reach it.
type unreachable struct{ attempts int }

func (u *unreachable) RoundTrip(*http.Request) (*http.Response, error) {
	u.attempts++
	return nil, errors.New("connect to 10.1.2.3: no route")
}

// requester is an account with the public zone example.test.
type requester struct {
	*servicetest.Caller
	t *testing.T
}

func newRequester(t *testing.T, ca acm.Config) requester {
	c := servicetest.NewCaller(t, "acm", func(cfg *services.Config) { cfg.ACM = ca })
	ns.AddZone(t, c.DB, model.HostedZone{ID: "Z", Account: servicetest.Account, Name: "example.test."})
	return requester{c, t}
}

func (c requester) request(name, more string) {
	c.t.Helper()
	c.Vars["arn"] = c.Do(requestWith, name, more).Get("CertificateArn")
}

// addRecord creates the validation record of the certificate's name with an index.
func (c requester) addRecord(zone, index string) {
	a, record := c.Do(describe), "Certificate.DomainValidationOptions."+index+".ResourceRecord."
	ns.Put(c.t, c.DB, zone, ns.Set(a.Get(record+"Name"), a.Get(record+"Type"), a.Get(record+"Value")))
}

// work runs the leader's loop for the certificate, as if some time had passed.
func (c requester) work(after time.Duration) {
	c.t.Helper()
	loops := c.Env.Loops()
	loop := loops[slices.IndexFunc(loops, func(l reconcile.Loop) bool { return l.Name == "certificate" })]
	for range 2 {
		if _, err := loop.Do(c.t.Context(), c.DB, c.Vars["arn"], time.Now().Add(after)); err != nil {
			c.t.Fatal(err)
		}
	}
}

func TestRequestRefusals(t *testing.T) {
	setup(t).Refused("ValidationException: --acme-directory", requestWith, "example.test", "")
	c := newRequester(t, acm.Config{Directory: "https://ca.invalid", Transport: new(unreachable)})
	for _, name := range []string{"test", "10.0.0.10", "a.*.example.test", "a_b.example.test", "example.test.", strings.Repeat("a.", 110) + "test"} {
		c.Refused("ValidationException: not a valid domain name", requestWith, name, "")
	}
	c.Refused("ValidationException: by EMAIL", `RequestCertificate {"DomainName":"example.test"}`)
	c.Refused("ValidationException: KeyAlgorithm", requestWith, "example.test", `,"KeyAlgorithm":"RSA_1024"`)
	c.Refused("ValidationException: Export", requestWith, "example.test", `,"Options":{"Export":"ENABLED"}`)
	limited := c.User(`{"Effect":"Allow","Action":"acm:*","Resource":"*","Condition":{"ForAllValues:StringLike":{"acm:DomainNames":"*.example.test"}}}`)
	limited.Do(requestWith, "a.example.test", "")
	limited.Denied(requestWith, "a.example.test", `,"SubjectAlternativeNames":["other.test"]`)
}

func TestPendingRequest(t *testing.T) {
	ca := new(unreachable)
	c := newRequester(t, acm.Config{Directory: "https://ca.invalid", Transport: ca})
	const more = `,"SubjectAlternativeNames":["*.Example.test","a.example.test"],"IdempotencyToken":"once"`
	c.request("example.test", more)
	c.Do(requestWith, "example.test", more).Want("CertificateArn", c.Vars["arn"])
	const options = "Certificate.DomainValidationOptions."
	a := c.Do(describe).Want("Certificate.Status", "PENDING_VALIDATION").Want("Certificate.Type", "AMAZON_ISSUED").
		Want(options+"1.DomainName", "*.example.test").Want(options+"1.ResourceRecord.Name", "_acme-challenge.example.test.")
	a.Want(options+"1.ResourceRecord.Value", a.Get(options+"0.ResourceRecord.Value"))
	c.Do(`ListCertificates {"CertificateStatuses":["PENDING_VALIDATION"]}`).Want("CertificateSummaryList.#", "1")
	c.Refused("RequestInProgressException", `RenewCertificate {"CertificateArn":"$arn"}`)

	c.addRecord("Z", "0")
	name, theirs := nameserver.ValidationRecord(servicetest.Operator, "a.example.test")
	ns.Put(t, c.DB, "Z", ns.Set(name, "CNAME", theirs)) // it permits another account
	c.work(0)
	c.Refused("RequestInProgressException: validation record of a.example.test", getIssued)
	c.Do(describe).Want(options+"1.ValidationStatus", "SUCCESS").Want(options+"2.ValidationStatus", "PENDING_VALIDATION")

	c.addRecord("Z", "2")
	for _, step := range []struct {
		after    time.Duration
		attempts int
	}{{0, 1}, {3 * time.Minute, 1}, {5 * time.Minute, 2}, {12 * time.Minute, 2}, {73 * time.Hour, 2}} {
		c.work(step.after)
		if ca.attempts != step.attempts {
			t.Errorf("after %s the CA was contacted %d times, want %d", step.after, ca.attempts, step.attempts)
		}
	}
	c.Do(describe).Want("Certificate.Status", "VALIDATION_TIMED_OUT")
	if why := acm.Explain(c.DB.Stale(), store.CertificateRequests.Get(c.DB.Stale(), c.Vars["arn"])); strings.Contains(why, "10.1.2.3") {
		t.Errorf("the account learns an internal address: %s", why)
	}
	c.Do(`DeleteCertificate {"CertificateArn":"$arn"}`)
	if store.CertificateRequests.Get(c.DB.Stale(), c.Vars["arn"]) != nil {
		t.Error("the request outlives its certificate")
	}
}

// TestOrderWithoutDirectory: the operator has removed the CA after a request. Package acme's default would be Let's Encrypt.
func TestOrderWithoutDirectory(t *testing.T) {
	ca := new(unreachable)
	c := newRequester(t, acm.Config{Transport: ca})
	owner := model.Owned{Account: servicetest.Account, Region: servicetest.Region}
	id := owner.ARNOf("acm", "certificate/00000000-0000-0000-0000-000000000000")
	c.Vars["arn"] = id
	c.Update(func(tx *store.Tx) error {
		return errors.Join(store.Certificates.Put(tx, &model.Certificate{ID: id, Owned: owner}), store.CertificateRequests.Put(tx,
			&model.CertificateRequest{ID: id, Owned: owner, Names: []string{"example.test"}, KeyAlgorithm: "RSA_2048", Requested: time.Now()}))
	})
	c.addRecord("Z", "0")
	c.work(0)
	if ca.attempts > 0 {
		t.Error("a CA was contacted")
	}
	c.Refused("RequestInProgressException: --acme-directory", getIssued)
}

// TestIssuedByPebble orders from a real ACME server, which asks the real DNS listener.
//
//testrun:covers internal/net/acmehttp
func TestIssuedByPebble(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	listener := &swappedDB{}
	pebble := testkit.StartPebble(t, ns.Serve(t, &nameserver.Server{DB: listener}))
	c := newRequester(t, acm.Config{Directory: pebble.Directory, Email: "owner@example.test", Transport: pebble.Client.Transport})
	verified := func() *x509.Certificate {
		t.Helper()
		x := store.Certificates.Get(c.DB.Stale(), c.Vars["arn"])
		pair, err := tls.X509KeyPair([]byte(x.Leaf), []byte(x.Key))
		if err != nil {
			t.Fatalf("%v: %+v", err, store.CertificateRequests.Get(c.DB.Stale(), x.ID))
		}
		issuers := x509.NewCertPool()
		issuers.AppendCertsFromPEM([]byte(c.Do(getIssued).Get("CertificateChain")))
		for _, name := range []string{"example.test", "www.example.test", "app.sub.example.test"} {
			if _, err := pair.Leaf.Verify(x509.VerifyOptions{DNSName: name, Roots: pebble.Roots, Intermediates: issuers}); err != nil {
				t.Error(err)
			}
		}
		return pair.Leaf
	}

	// The CA asks name servers that do not have the zone yet.
	listener.Store(store.NewMemory())
	c.request("example.test", `,"SubjectAlternativeNames":["*.example.test","app.sub.example.test","www.example.test"]`)
	c.addRecord("Z", "0")
	c.addRecord("Z", "2")
	c.addRecord("Z", "3")
	c.work(0)
	c.Do(describe).Want("Certificate.Status", "PENDING_VALIDATION").Want("Certificate.FailureReason", "DOMAIN_VALIDATION_DENIED")
	c.Refused("RequestInProgressException: delegated", getIssued)

	listener.Store(c.DB)
	c.work(5 * time.Minute)
	first := verified()
	if slices.Contains(first.DNSNames, "www.example.test") { // Pebble accepts such an order, but Let's Encrypt does not
		t.Errorf("the order had a name that its wildcard covers: %v", first.DNSNames)
	}
	c.Do(describe).Want("Certificate.Status", "ISSUED").Want("Certificate.FailureReason", "").Want("Certificate.KeyAlgorithm", "RSA_2048")
	life := first.NotAfter.Sub(first.NotBefore)
	c.work(life / 2)
	if !verified().Equal(first) {
		t.Error("the certificate was renewed after half of its life")
	}

	record := model.RecordSetID("Z", "_acme-challenge.example.test.", "CNAME", "")
	c.Update(func(tx *store.Tx) error { return store.RecordSets.Delete(tx, record) })
	c.work(life * 3 / 4)
	c.Do(describe).Want("Certificate.Status", "ISSUED").Want("Certificate.RenewalSummary.RenewalStatus", "PENDING_VALIDATION")
	c.addRecord("Z", "0")
	c.work(life * 3 / 4)
	c.Do(describe).Want("Certificate.RenewalSummary.RenewalStatus", "SUCCESS")
	if bytes.Equal(verified().RawSubjectPublicKeyInfo, first.RawSubjectPublicKeyInfo) {
		t.Error("the renewal kept the key")
	}
	if n := len(slices.Collect(store.DNSChallenges.List(c.DB.Stale()))); n > 0 {
		t.Errorf("%d challenges are still published", n)
	}

	c.request("example.test", `,"KeyAlgorithm":"EC_secp384r1"`) // the record of the first certificate is enough
	c.work(0)
	block, _ := pem.Decode([]byte(c.Do(getIssued).Get("Certificate")))
	if leaf, err := x509.ParseCertificate(block.Bytes); err != nil || leaf.PublicKeyAlgorithm != x509.ECDSA {
		t.Errorf("the second certificate is not for an ECDSA key: %v", err)
	}

	ns.AddZone(t, c.DB, model.HostedZone{ID: "Z2", Account: servicetest.Account, Name: "blocked.test."})
	c.request("blocked.test", "")
	c.addRecord("Z2", "0")
	c.work(0)
	c.Do(describe).Want("Certificate.Status", "FAILED").Want("Certificate.FailureReason", "DOMAIN_NOT_ALLOWED")
}

// swappedDB lets a test replace the state that a running listener reads.
type swappedDB struct {
	store.DB
	atomic.Pointer[store.Memory]
}

func (s *swappedDB) Stale() store.View { return s.Load().Stale() }
