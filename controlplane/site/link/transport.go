package link

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"golang.org/x/time/rate"
)

const (
	// ownName is in every certificate that a Mica server issues for itself, and in no certificate of a host or an account.
	ownName = "localhost"
	// silenceLimit is how long a connection survives without any acknowledgement.
	silenceLimit = 30 * time.Second
	// chunk is how many bytes pass a rate limit at once.
	chunk = 16 << 10
)

// NewTransport returns a transport to a cloud whose CA certificates are given as PEM. All its connections together send and
// receive at most bitsPerSecond in each direction. Zero is no limit.
func NewTransport(ca []byte, bitsPerSecond int64) *http.Transport {
	d := &dialer{pinned: x509.NewCertPool()}
	d.pinned.AppendCertsFromPEM(ca)
	if bitsPerSecond > 0 {
		d.up = rate.NewLimiter(rate.Limit(bitsPerSecond/8), 2*chunk)
		d.down = rate.NewLimiter(rate.Limit(bitsPerSecond/8), 2*chunk)
	}

	// Several connections fill a long link better than one with HTTP/2.
	return &http.Transport{DialTLSContext: d.dial, MaxIdleConnsPerHost: 16, IdleConnTimeout: 90 * time.Second, DisableCompression: true}
}

type dialer struct {
	pinned   *x509.CertPool
	up, down *rate.Limiter // nil without a limit
}

// dial first asks for the cloud's own certificate, because a forwarded port or a dynamic name is in no certificate. A proxy in front
// of the cloud needs the real name, and has a certificate from a public CA.
func (d *dialer) dial(ctx context.Context, _, address string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}

	conn, err := d.handshake(ctx, address, ownName, host)
	if _, unreachable := errors.AsType[dialError](err); err == nil || unreachable {
		return conn, err
	}
	return d.handshake(ctx, address, host, host)
}

// dialError says that no TCP connection was made.
type dialError struct{ error }

func (e dialError) Unwrap() error { return e.error }

func (d *dialer) handshake(ctx context.Context, address, asked, host string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, silenceLimit)
	defer cancel()
	tcp := net.Dialer{
		Control:         limitSilence,
		KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: silenceLimit / 2, Interval: silenceLimit / 6, Count: 3},
	}
	raw, err := tcp.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, dialError{err}
	}
	if d.up != nil {
		raw = limitedConn{Conn: raw, dialer: d}
	}

	conn := tls.Client(raw, &tls.Config{
		ServerName: asked, MinVersion: tls.VersionTLS12, NextProtos: []string{"http/1.1"}, DynamicRecordSizingDisabled: true,
		InsecureSkipVerify: true, // VerifyConnection does it
		VerifyConnection:   func(state tls.ConnectionState) error { return d.verify(state.PeerCertificates, host) },
	})
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, errors.Join(err, raw.Close())
	}
	return conn, nil
}

// verify accepts the cloud's own certificate under any address, and a public certificate for the host.
func (d *dialer) verify(chain []*x509.Certificate, host string) error {
	intermediates := x509.NewCertPool()
	for _, c := range chain[1:] {
		intermediates.AddCert(c)
	}

	// Intermediates are not used here, because the cloud's CA signs only leaves.
	if _, err := chain[0].Verify(x509.VerifyOptions{Roots: d.pinned, DNSName: ownName}); err == nil {
		return nil
	}
	if _, err := chain[0].Verify(x509.VerifyOptions{Intermediates: intermediates, DNSName: host}); err != nil {
		return fmt.Errorf("its certificate is neither from the CA in the invitation nor from a public CA; "+
			"if that cloud was reinstalled, it must invite this one again: %w", err)
	}
	return nil
}

// limitedConn shares the dialer's rate limits.
type limitedConn struct {
	net.Conn
	dialer *dialer
}

// Write implements net.Conn.
func (c limitedConn) Write(p []byte) (written int, err error) {
	for len(p) > 0 && err == nil {
		part := p[:min(len(p), chunk)]
		time.Sleep(c.dialer.up.ReserveN(time.Now(), len(part)).Delay())

		var n int
		n, err = c.Conn.Write(part)
		written, p = written+n, p[n:]
	}
	return written, err
}

// Read implements net.Conn. Reading slowly makes TCP slow the sender down.
func (c limitedConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p[:min(len(p), chunk)])
	time.Sleep(c.dialer.down.ReserveN(time.Now(), n).Delay())
	return n, err
}
