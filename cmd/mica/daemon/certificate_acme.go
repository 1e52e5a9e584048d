package daemon

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/net/acmehttp"
)

// acmeCertificates gets and renews a certificate for each name with the TLS-ALPN-01 challenge. Orders run in the background,
// so a client's handshake neither starts an order nor waits for one.
type acmeCertificates struct {
	manager *autocert.Manager
	log     *slog.Logger
	results sync.Map // by name: the error of the last attempt, or nil
}

// acmeTransport connects to the operator's ACME server.
func acmeTransport(c *settings.Config) (*http.Transport, error) {
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, IdleConnTimeout: time.Minute}
	if c.ACMECA != "" {
		roots, err := readCertificates(c.ACMECA)
		if err != nil {
			return nil, c.Named("acme-ca", err)
		}
		transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		transport.TLSClientConfig.RootCAs.AppendCertsFromPEM(roots)
	}
	return transport, nil
}

func newACME(c *settings.Config, log *slog.Logger) (*acmeCertificates, error) {
	transport, err := acmeTransport(c)
	if err != nil {
		return nil, err
	}
	// Each CA has its own cache, so that certificates from a staging server are not used after a switch to production.
	directory := sha256.Sum256([]byte(c.ACMEDirectory))
	return &acmeCertificates{log: log, manager: &autocert.Manager{
		Prompt:     func(string) bool { return c.ACMEAcceptTerms },
		Cache:      autocert.DirCache(filepath.Join(c.DataDir, "acme", fmt.Sprintf("%x", directory[:8]))),
		HostPolicy: autocert.HostWhitelist(c.ACMEName...),
		Email:      c.ACMEEmail,
		Client:     &acme.Client{DirectoryURL: c.ACMEDirectory, HTTPClient: acmehttp.Client(transport), UserAgent: "mica/" + Version},
	}}, nil
}

// get orders the certificate unless the manager has it. It always asks for ECDSA, so that each name needs only one order.
func (a *acmeCertificates) get(name string) (*tls.Certificate, error) {
	return a.manager.GetCertificate(&tls.ClientHelloInfo{ServerName: name, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256}})
}

var errNotIssuedYet = errors.New("the certificate has not been issued yet")

// current returns the certificate for a name without waiting, or the reason why there is none.
func (a *acmeCertificates) current(name string) (*tls.Certificate, error) {
	result, tried := a.results.Load(name)
	if !tried {
		return nil, errNotIssuedYet
	}
	if err, failed := result.(error); failed {
		return nil, err
	}
	return a.get(name)
}

// obtain tries until the name has a certificate, which the manager then renews. The pauses grow, because CAs limit failed attempts.
func (a *acmeCertificates) obtain(ctx context.Context, name string) {
	for failures := 1; ; failures++ {
		cert, err := a.get(name)
		a.results.Store(name, err)
		if err == nil {
			a.log.Info("using a certificate from the ACME server", "name", name, "expires", cert.Leaf.NotAfter)
			return
		}

		pause := backoff.Between(2*time.Minute, time.Hour).After(failures)
		a.log.Warn("cannot get a certificate by ACME; the CA must be able to reach this server on port 443 of the name",
			"name", name, "retry_in", pause, "err", err)
		if !backoff.Sleep(ctx, pause) {
			return
		}
	}
}
