package acm

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/acme"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/acmehttp"
)

// keyGenerators has the algorithms that ACM offers for requested certificates.
var keyGenerators = map[string]func() (crypto.Signer, error){
	defaultAlgorithm: func() (crypto.Signer, error) { return rsa.GenerateKey(rand.Reader, 2048) },
	"EC_prime256v1":  func() (crypto.Signer, error) { return ecdsa.GenerateKey(elliptic.P256(), rand.Reader) },
	"EC_secp384r1":   func() (crypto.Signer, error) { return ecdsa.GenerateKey(elliptic.P384(), rand.Reader) },
}

// propagationDelay lets every server apply the challenges before the CA asks one of them.
const propagationDelay = time.Second

var errNoDirectory = errors.New("this server lacks --acme-directory, --acme-accept-terms or --listen-dns")

// issued is a certificate from the CA, in PEM format.
type issued struct {
	leaf, chain, key    string
	notBefore, notAfter time.Time
}

// order gets a certificate by ACME (RFC 8555) with the dns-01 challenge. Each certificate has a new key.
func (s *issuer) order(ctx context.Context, db store.DB, req *model.CertificateRequest) (*issued, error) {
	ctx, cancel := context.WithTimeout(ctx, orderTimeout)
	defer cancel()
	client, err := s.login(ctx, db, req.Account)
	if err != nil {
		return nil, err
	}

	names := withoutCovered(req.Names)
	order, err := client.AuthorizeOrder(ctx, acme.DomainIDs(names...))
	if err != nil {
		return nil, err
	}
	if err := authorize(ctx, db, client, req, order.AuthzURLs); err != nil {
		return nil, err
	}
	if _, err := client.WaitOrder(ctx, order.URI); err != nil {
		return nil, err
	}
	key, err := keyGenerators[req.KeyAlgorithm]()
	if err != nil {
		return nil, err
	}
	template := &x509.CertificateRequest{DNSNames: names}
	if len(names[0]) <= 64 { // the limit of RFC 5280
		template.Subject.CommonName = names[0]
	}
	csr, err := x509.CreateCertificateRequest(rand.Reader, template, key)
	if err != nil {
		return nil, err
	}
	chain, _, err := client.CreateOrderCert(ctx, order.FinalizeURL, csr, true)
	if err != nil {
		return nil, err
	}
	return encodeIssued(chain, key, names)
}

// withoutCovered drops the names that a wildcard among them covers. Let's Encrypt refuses an order that has both.
func withoutCovered(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		label, parent, _ := strings.Cut(name, ".")
		return label != "*" && slices.Contains(names, "*."+parent)
	})
}

// login returns a client for an account's registration with the CA, and registers if necessary.
func (s *issuer) login(ctx context.Context, db store.DB, account string) (*acme.Client, error) {
	if s.Directory == "" {
		return nil, errNoDirectory
	}
	key, err := accountKey(ctx, db, account, s.Directory)
	if err != nil {
		return nil, err
	}
	client := &acme.Client{Key: key, DirectoryURL: s.Directory, HTTPClient: acmehttp.Client(s.Transport), RetryBackoff: retryBackoff}
	registration := new(acme.Account)
	if s.Email != "" {
		registration.Contact = []string{"mailto:" + s.Email}
	}
	if _, err := client.Register(ctx, registration, acme.AcceptTOS); err != nil && !errors.Is(err, acme.ErrAccountAlreadyExists) {
		return nil, err
	}
	return client, nil
}

// retryBackoff repeats a request a few times, mainly for a refused nonce. The pause between orders deals with rate limits.
func retryBackoff(attempt int, _ *http.Request, resp *http.Response) time.Duration {
	if attempt > 8 || resp.StatusCode == http.StatusTooManyRequests {
		return 0
	}
	return time.Duration(attempt) * 100 * time.Millisecond
}

// accountKey returns the key of an account's registration, which it creates on first use.
func accountKey(ctx context.Context, db store.DB, account, directory string) (crypto.Signer, error) {
	fresh, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	der, err := x509.MarshalPKCS8PrivateKey(fresh)
	if err != nil {
		return nil, err
	}
	var row *model.ACMEAccount
	err = db.Update(ctx, store.Meta{Action: "CreateACMEAccount", Actor: "control"}, func(tx *store.Tx) error {
		id := store.Key(account, directory)
		if row = store.ACMEAccounts.Get(tx, id); row != nil && !store.Closed(row.Key) { // a lost key costs only a new registration
			return nil
		}
		row = &model.ACMEAccount{ID: id, Account: account, Key: der}
		return store.ACMEAccounts.Put(tx, row)
	})
	if err != nil {
		return nil, err
	}
	key, err := x509.ParsePKCS8PrivateKey(row.Key)
	if err != nil {
		return nil, err
	}
	return key.(crypto.Signer), nil
}

// authorize publishes the answers to the open challenges, and waits until the CA has checked them.
func authorize(ctx context.Context, db store.DB, client *acme.Client, req *model.CertificateRequest, urls []string) error {
	var rows []*model.DNSChallenge
	open := map[string]*acme.Challenge{} // by the authorization's URL
	for _, url := range urls {
		authorization, err := client.GetAuthorization(ctx, url)
		if err != nil {
			return err
		}
		if authorization.Status == acme.StatusValid {
			continue
		}
		at := slices.IndexFunc(authorization.Challenges, func(c *acme.Challenge) bool { return c.Type == "dns-01" })
		if at < 0 {
			return &acme.Error{Detail: "It does not offer the dns-01 challenge for " + authorization.Identifier.Value}
		}
		open[url] = authorization.Challenges[at]
		value, err := client.DNS01ChallengeRecord(open[url].Token)
		if err != nil {
			return err
		}
		_, target := nameserver.ValidationRecord(req.Account, strings.ToLower(authorization.Identifier.Value))
		rows = append(rows, &model.DNSChallenge{ID: store.Key(req.ID, value), Certificate: req.ID, Name: target, Value: value})
	}
	if err := publish(ctx, db, req.ID, rows); err != nil {
		return err
	}
	for _, challenge := range open {
		if _, err := client.Accept(ctx, challenge); err != nil {
			return err
		}
	}
	for url := range open {
		if _, err := client.WaitAuthorization(ctx, url); err != nil {
			return err
		}
	}
	return nil
}

func publish(ctx context.Context, db store.DB, certificate string, rows []*model.DNSChallenge) error {
	err := db.Update(ctx, store.Meta{Action: "PublishChallenges", Actor: "control"}, func(tx *store.Tx) error {
		if store.CertificateRequests.Get(tx, certificate) == nil {
			return errors.New("the certificate was deleted")
		}
		for _, row := range rows {
			if err := store.DNSChallenges.Put(tx, row); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil || len(rows) == 0 {
		return err
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(propagationDelay):
		return nil
	}
}

// encodeIssued checks that the CA's answer is a certificate for the key and the names.
func encodeIssued(chain [][]byte, key crypto.Signer, names []string) (*issued, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	out := &issued{key: string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))}
	for i, der := range chain {
		block := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
		if i == 0 {
			out.leaf = block
		} else {
			out.chain += block
		}
	}
	pair, err := tls.X509KeyPair([]byte(out.leaf), []byte(out.key))
	if err != nil {
		return nil, fmt.Errorf("the CA's certificate: %w", err)
	}
	for _, name := range names {
		if !slices.ContainsFunc(pair.Leaf.DNSNames, func(has string) bool { return strings.EqualFold(has, name) }) {
			return nil, fmt.Errorf("the CA's certificate lacks the name %s", name)
		}
	}
	out.notBefore, out.notAfter = pair.Leaf.NotBefore, pair.Leaf.NotAfter
	return out, nil
}

// classify returns ACM's FailureReason for a failed order, a text for the account, and whether another order is pointless.
func classify(err error) (reason, problem string, final bool) {
	if errors.Is(err, errNoDirectory) {
		return "OTHER", noDirectory, false
	}
	if denied, ok := errors.AsType[*acme.AuthorizationError](err); ok && len(denied.Errors) > 0 {
		err = denied.Errors[0]
	}
	refusal, ok := errors.AsType[*acme.Error](err)
	if !ok { // such an error can name internal addresses
		return "OTHER", "The order did not complete. The server's log has the cause; the CA may be unreachable.", false
	}
	problem = fmt.Sprintf("The CA refused the order: %.500s.", strings.TrimRight(refusal.Detail, ". "))
	switch strings.TrimPrefix(refusal.ProblemType, "urn:ietf:params:acme:error:") {
	case "caa":
		return "CAA_ERROR", problem, true
	case "rejectedIdentifier":
		return "DOMAIN_NOT_ALLOWED", problem, true
	case "unsupportedIdentifier":
		return "INVALID_PUBLIC_DOMAIN", problem, true
	case "dns", "unauthorized", "incorrectResponse", "connection":
		return "DOMAIN_VALIDATION_DENIED", problem + " Check that the zone is delegated to this cloud's name servers.", false
	}
	return "OTHER", problem, false
}
