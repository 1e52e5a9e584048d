package issuer

import (
	"context"
	"crypto/sha1"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/net/internet"
)

const (
	fetchTime = 5 * time.Second // for all requests of one fetch from an issuer
	maxAnswer = 256 << 10
)

// client speaks HTTPS to servers whose certificates the machine trusts, or that have a certificate with one of the
// thumbprints in their chain. It follows no redirects.
func (v *Verifier) client(thumbprints []string) *http.Client {
	dialer := internet.Dialer{Allow: v.Reach, Flag: "--issuer-reach"}
	c := dialer.Client()
	c.CheckRedirect = func(*http.Request, []*http.Request) error {
		return errors.New("the server returned a redirect, and redirects are not followed")
	}
	c.Transport.(*http.Transport).DialTLSContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		host, _, err := net.SplitHostPort(address)
		if err != nil {
			return nil, err
		}
		raw, err := dialer.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		conn := tls.Client(raw, &tls.Config{
			ServerName: host, MinVersion: tls.VersionTLS12,
			InsecureSkipVerify: true, // VerifyConnection does it, with the thumbprints
			VerifyConnection:   func(s tls.ConnectionState) error { return known(s.PeerCertificates, host, thumbprints) },
		})
		if err := conn.HandshakeContext(ctx); err != nil {
			return nil, errors.Join(err, raw.Close())
		}
		return conn, nil
	}
	return c
}

// logRefusal tells the operator about an issuer that the dialer refused. Earlier releases reached private networks
// without a setting, so this line is how an operator finds out why sign-ins fail after an upgrade.
func (v *Verifier) logRefusal(issuer string, err error) {
	if refused, ok := errors.AsType[*internet.RefusedError](err); ok && v.Log != nil {
		v.Log.Warn("sign-ins with an OpenID Connect issuer fail, because it is in a private network or in one of this machine's networks; "+
			"if you trust the issuer, add its address to --issuer-reach on every server (earlier releases did not require this)",
			"issuer", issuer, "host", refused.Host, "address", refused.Address)
	}
}

// known verifies a server's certificate chain against the system's CAs, or against a certificate in the chain that
// matches a thumbprint.
func known(chain []*x509.Certificate, name string, thumbprints []string) error {
	if len(chain) == 0 {
		return errors.New("the issuer's server has no certificate")
	}
	between := x509.NewCertPool()
	for _, c := range chain[1:] {
		between.AddCert(c)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{DNSName: name, Intermediates: between})
	for _, c := range chain {
		sum := sha1.Sum(c.Raw)
		if err == nil || !slices.Contains(thumbprints, hex.EncodeToString(sum[:])) {
			continue
		}
		roots := x509.NewCertPool()
		roots.AddCert(c)
		_, err = chain[0].Verify(x509.VerifyOptions{DNSName: name, Intermediates: between, Roots: roots})
	}
	return err
}

// get reads a JSON document.
func get(ctx context.Context, c *http.Client, url string, out any) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	req.Header.Set("Accept", "application/json")
	resp, err := c.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answers %s", url, resp.Status)
	}
	b, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswer+1))
	switch {
	case err != nil:
		return err
	case len(b) > maxAnswer:
		return fmt.Errorf("the response from %s exceeds %d bytes", url, maxAnswer)
	}
	if err := json.Unmarshal(b, out); err != nil {
		return fmt.Errorf("%s: %w", url, err)
	}
	return nil
}
