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
	"net/netip"
	"slices"
	"syscall"
	"time"
)

const (
	fetchTime = 5 * time.Second // for all requests of one fetch from an issuer
	maxAnswer = 256 << 10
)

// client speaks HTTPS to servers whose certificates the machine trusts, or that have one with a thumbprint in their
// chain. It follows no redirects.
func client(thumbprints []string) *http.Client {
	dialer := &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error { return reachable(address) }}
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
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
	return &http.Client{
		CheckRedirect: func(*http.Request, []*http.Request) error { return errors.New("it redirects, which is not followed") },
		Transport:     &http.Transport{DialTLSContext: dial, MaxResponseHeaderBytes: 64 << 10},
	}
}

// reachable refuses addresses that are for a machine and its nearest alone, such as metadata services: anybody who may
// add an issuer has the servers ask it.
func reachable(address string) error {
	at, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	if ip := at.Addr().Unmap(); ip.IsLinkLocalUnicast() || ip.IsMulticast() || ip.IsUnspecified() {
		return fmt.Errorf("%s is no address of an issuer", ip)
	}
	return nil
}

// known checks a server's certificates: by the machine's authorities, or by one of the chain that has a thumbprint.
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
		return fmt.Errorf("%s answers more than %d bytes", url, maxAnswer)
	}
	if err := json.Unmarshal(b, out); err != nil {
		return fmt.Errorf("%s: %w", url, err)
	}
	return nil
}
