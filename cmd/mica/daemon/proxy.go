package daemon

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// trustedProxies are the networks whose X-Forwarded-* headers are believed.
type trustedProxies []netip.Prefix

func (p trustedProxies) contains(address netip.Addr) bool {
	return slices.ContainsFunc(p, func(network netip.Prefix) bool { return network.Contains(address.Unmap()) })
}

// wrap makes a request from a trusted proxy look as its client sent it. Policies, the audit log, throttling, cookies and
// signatures read only RemoteAddr, TLS and Host, so none of them needs to know about proxies.
func (p trustedProxies) wrap(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// A guest's address includes its VPC as a zone, so it is never in a trusted network.
		if peer, err := netip.ParseAddrPort(r.RemoteAddr); err == nil && p.contains(peer.Addr()) {
			r = r.WithContext(r.Context())
			if err := p.applyHeaders(r); err != nil {
				http.Error(w, err.Error(), http.StatusBadRequest)
				return
			}
			w.Header().Set("X-Accel-Buffering", "no") // nginx would hold back the console's live updates
		}
		next.ServeHTTP(w, r)
	})
}

// applyHeaders reads the headers from the right, because a client can send anything to the left of what a proxy appends.
func (p trustedProxies) applyHeaders(r *http.Request) error {
	for _, hop := range slices.Backward(headerItems(r, "X-Forwarded-For")) {
		address, err := netip.ParseAddr(hop)
		if withPort, portErr := netip.ParseAddrPort(hop); portErr == nil {
			address, err = withPort.Addr(), nil
		}
		if err != nil {
			return fmt.Errorf("the proxy sent %.64q in X-Forwarded-For, which is not an IP address", hop)
		}
		address = address.Unmap().WithZone("")
		r.RemoteAddr = netip.AddrPortFrom(address, 0).String()
		if !p.contains(address) {
			break
		}
	}
	if protocols := headerItems(r, "X-Forwarded-Proto"); len(protocols) > 0 {
		r.TLS = nil
		if last := strings.ToLower(protocols[len(protocols)-1]); last == "https" || last == "wss" {
			r.TLS = &tls.ConnectionState{HandshakeComplete: true}
		}
	}
	if hosts := headerItems(r, "X-Forwarded-Host"); len(hosts) > 0 {
		r.Host = hosts[len(hosts)-1]
	}
	return nil
}

// headerItems returns the comma-separated items of all headers with a name.
func headerItems(r *http.Request, name string) []string {
	return strings.FieldsFunc(strings.Join(r.Header.Values(name), ","), func(c rune) bool { return c == ',' || c == ' ' || c == '\t' })
}
