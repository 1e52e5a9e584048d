package healthcheck

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/internet"
)

// Route 53's limits, from "How Amazon Route 53 determines whether a health check is healthy".
const (
	tcpTimeout      = 10 * time.Second
	connectTimeout  = 4 * time.Second // of HTTP and HTTPS
	responseTimeout = 2 * time.Second // for the status, and again for the body
	searchBytes     = 5120
)

// maxResponse bounds what is read from an endpoint, headers included.
const maxResponse = 64 << 10

// probe makes one attempt. The account reads the observation, so its text has neither the endpoint's words nor internal
// addresses.
func (c *Checker) probe(ctx context.Context, r store.Reader, check *model.DNSHealthCheck) observation {
	conn, err := c.connect(ctx, r, check)
	if err != nil {
		return observation{text: describe(err, "The connection failed.")}
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	switch check.Type {
	case model.CheckTCP:
		return observation{true, "TCP connection established."}
	case model.CheckHTTPS, model.CheckHTTPSMatch:
		// Route 53 does not validate certificates, and the check sends no secret.
		config := &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS12}
		if check.SNI {
			config.ServerName = check.Host
		}
		secure := tls.Client(conn, config)
		_ = conn.SetDeadline(time.Now().Add(connectTimeout)) // if it fails, so does the handshake
		if err := secure.Handshake(); err != nil {
			return observation{text: describe(err, "The TLS handshake failed.")}
		}
		return request(secure, check)
	}
	return request(conn, check)
}

// errNoAddress says that a hosted zone contains the check's host name, but no address for it.
var errNoAddress = errors.New("no address")

// connect opens a connection through internet.Dialer. A check may also reach the public addresses of its own account, which
// are often in a private range. It may not reach the rest of the public pool, which can contain the hosts themselves.
func (c *Checker) connect(ctx context.Context, r store.Reader, check *model.DNSHealthCheck) (net.Conn, error) {
	timeout := connectTimeout
	if check.Type == model.CheckTCP {
		timeout = tcpTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	address := check.Address.Unmap()
	if !address.IsValid() {
		var err error
		if address, err = resolve(ctx, r, check); err != nil {
			return nil, err
		}
	}
	dialer := internet.Dialer{Allow: c.Reach}
	if ownedBy(r, address, check.Account) {
		dialer.Allow = append(slices.Clip(dialer.Allow), netip.PrefixFrom(address, address.BitLen()))
	}
	return dialer.DialContext(ctx, "tcp", netip.AddrPortFrom(address, uint16(check.Port)).String())
}

// ownedBy reports whether an address is a public address of one of an account's network interfaces.
func ownedBy(r store.Reader, address netip.Addr, account string) bool {
	eni := store.InterfacesByPublic.First(r, address.String())
	if address.Is6() {
		eni = store.InterfaceWithIPv6(r, address)
	}
	return eni != nil && eni.Account == account
}

// resolve returns an IPv4 address of the check's host, as Route 53 does. The cloud's own names need no outside resolver.
func resolve(ctx context.Context, r store.Reader, check *model.DNSHealthCheck) (netip.Addr, error) {
	addresses, outside := nameserver.Addresses(r, &model.VPC{Owned: model.Owned{Account: check.Account}}, check.Host, dns.TypeA)
	if outside != "" {
		addresses, _ = net.DefaultResolver.LookupNetIP(ctx, "ip4", outside) // its error names the server's resolver
	}
	if len(addresses) == 0 {
		return netip.Addr{}, errNoAddress
	}
	return addresses[0].Unmap(), nil
}

// request sends one GET request. It does not follow a redirect, which counts as success.
func request(conn net.Conn, check *model.DNSHealthCheck) observation {
	target, err := url.ParseRequestURI("/" + strings.TrimPrefix(check.Path, "/"))
	if err != nil {
		return observation{text: "The resource path is not valid in a URL."}
	}
	target.RawQuery = strings.ReplaceAll(target.RawQuery, " ", "%20")
	req := &http.Request{
		Method: http.MethodGet, URL: target, Host: hostHeader(check), Close: true,
		Header: http.Header{"User-Agent": {"Amazon-Route53-Health-Check-Service (ref " + check.ID + "; Mica)"}},
	}
	_ = conn.SetDeadline(time.Now().Add(responseTimeout)) // if it fails, so does the request
	if err := req.Write(conn); err != nil {
		return observation{text: describe(err, "The request could not be sent.")}
	}
	in := bufio.NewReader(io.LimitReader(conn, maxResponse))
	resp, err := http.ReadResponse(in, req)
	for err == nil && resp.StatusCode < http.StatusOK { // such as 103 Early Hints
		resp, err = http.ReadResponse(in, req)
	}
	if err != nil {
		return observation{text: describe(err, "The endpoint did not send a valid HTTP response.")}
	}
	status := fmt.Sprintf("HTTP Status Code %d, %s", resp.StatusCode, cmp.Or(http.StatusText(resp.StatusCode), "Unknown"))
	if resp.StatusCode >= http.StatusBadRequest || check.Search == "" {
		return observation{resp.StatusCode < http.StatusBadRequest, status}
	}
	_ = conn.SetDeadline(time.Now().Add(responseTimeout))
	body, _ := io.ReadAll(io.LimitReader(resp.Body, searchBytes)) // what has arrived in time is searched
	if !bytes.Contains(body, []byte(check.Search)) {
		return observation{text: status + ". The search string is not in the first 5,120 bytes of the body."}
	}
	return observation{true, status + ". The search string was found."}
}

// hostHeader omits the port if it is the protocol's default.
func hostHeader(check *model.DNSHealthCheck) string {
	host := net.JoinHostPort(cmp.Or(check.Host, check.Address.String()), strconv.Itoa(check.Port))
	if check.Type == model.CheckHTTPS || check.Type == model.CheckHTTPSMatch {
		return strings.TrimSuffix(host, ":443")
	}
	return strings.TrimSuffix(host, ":80")
}

// describe returns a fixed text for an error.
func describe(err error, otherwise string) string {
	if _, refused := errors.AsType[*internet.RefusedError](err); refused {
		return "The address is in a private network or in one of the cloud's own networks. Check a public address of your account, " +
			"or ask the operator to allow the network with --health-check-reach."
	}
	if timeout, ok := errors.AsType[net.Error](err); ok && timeout.Timeout() {
		return "Connection timed out. The endpoint is down, or a firewall or security group blocks the servers."
	}
	switch {
	case errors.Is(err, errNoAddress):
		return "DNS resolution failed: the host name has no IPv4 address."
	case errors.Is(err, syscall.ECONNREFUSED):
		return "The endpoint refused the connection."
	case errors.Is(err, syscall.EHOSTUNREACH), errors.Is(err, syscall.ENETUNREACH):
		return "The server has no route to the endpoint."
	}
	return otherwise
}
