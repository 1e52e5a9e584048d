package api

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"

	"github.com/micacloud/mica/hostagent/network/dns"
)

// maxResponse is the most bytes that Server.Put reads of the API's response, which contains at most an error message.
const maxResponse = 16 << 10

// Put sends a small, unsigned HTTPS PUT request to the API on behalf of the guest with the address from, and returns
// the response. It serves guests that cannot make the request themselves, because they do not trust Mica's certificate
// authority. The API server sees an ordinary connection from that guest.
func (s *Server) Put(ctx context.Context, vpcID string, from netip.Addr, path string, body []byte) (status int, response []byte, err error) {
	pem, err := s.cfg.FetchCAs(ctx)
	if err != nil {
		return 0, nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	// The HTTP client writes into an in-memory pipe, which is relayed like a guest's TCP connection.
	client, relay := net.Pipe()
	go func() {
		defer relay.Close()
		if err := s.relay(ctx, s.siteOf(vpcID), relay, netip.AddrPortFrom(from, 0)); err != nil && ctx.Err() == nil {
			s.cfg.Log.Debug("a guest's API connection failed", "at", vpcID, "from", from, "err", err)
		}
	}()

	transport := &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
		DialContext: func(context.Context, string, string) (net.Conn, error) { return client, nil },
	}

	target := url.URL{Scheme: "https", Host: dns.API, Path: path}
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, target.String(), bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}

	answer, err := transport.RoundTrip(request) // unlike http.Client, RoundTrip keeps the secret URL out of its errors
	if err != nil {
		return 0, nil, err
	}
	defer answer.Body.Close()

	response, err = io.ReadAll(io.LimitReader(answer.Body, maxResponse))
	return answer.StatusCode, response, err
}
