package internet

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestPermitted(t *testing.T) {
	var interfaces []net.Addr
	for _, text := range []string{"203.0.113.5/32", "198.51.100.7/24", "2001:db8:1::5/128"} {
		ip, network, err := net.ParseCIDR(text)
		require.NoError(t, err)
		interfaces = append(interfaces, &net.IPNet{IP: ip, Mask: network.Mask})
	}
	allowed := []netip.Prefix{netip.MustParsePrefix("10.9.0.0/16"), netip.MustParsePrefix("198.51.100.9/32"), netip.MustParsePrefix("fd00:9::/64")}
	for _, c := range []struct {
		kind, addresses string
		want            bool
	}{
		{"public", "192.88.99.1 203.0.113.6 2001:db8:2::1", true},
		{"allowed", "10.9.1.1 ::ffff:10.9.1.1 198.51.100.9 fd00:9::1", true},
		{"loopback", "127.0.0.1 127.8.8.8 ::1 0.0.0.0 ::", false},
		{"private", "10.8.0.1 172.16.0.1 192.168.1.1 100.64.0.1 198.19.0.1 fd00:ec2::254 fec0::1", false},
		{"link-local", "169.254.169.254 fe80::1 fe80::1%eth0", false},
		{"not unicast", "224.0.0.1 255.255.255.255 ff02::1", false},
		{"IPv4 in IPv6", "::ffff:127.0.0.1 ::ffff:10.0.0.1 ::127.0.0.1 64:ff9b::7f00:1 2002:7f00:1::", false},
		{"the machine", "203.0.113.5 ::ffff:203.0.113.5 198.51.100.7 2001:db8:1::5 2001:db8:1::5%eth0", false},
		{"its networks", "198.51.100.200 2001:db8:1::6", false},
	} {
		for ip := range strings.FieldsSeq(c.addresses) {
			if got := permitted(netip.MustParseAddr(ip), allowed, networksOf(interfaces)); got != c.want {
				t.Errorf("%s (%s): permitted is %t", ip, c.kind, got)
			}
		}
	}
}

// The resolved address decides, and the refusal shows neither that address nor whether a port is open.
func TestDialerChecksResolvedAddresses(t *testing.T) {
	site := httptest.NewServer(http.RedirectHandler("/elsewhere", http.StatusFound))
	defer site.Close()
	_, port, _ := net.SplitHostPort(site.Listener.Addr().String())
	refusal := func() string {
		_, err := Dialer{Flag: "--some-reach"}.DialContext(t.Context(), "tcp4", "localhost:"+port)
		if refused, ok := errors.AsType[*RefusedError](err); !ok || !refused.Address.IsLoopback() {
			t.Fatalf("got %v, want a refusal of the loopback address", err)
		}
		return err.Error()
	}
	open := refusal()
	if !strings.Contains(open, "--some-reach") || strings.Contains(open, "127.") {
		t.Errorf("the refusal must name the flag and not the address: %s", open)
	}

	client := Dialer{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}}.Client()
	resp, err := client.Get("http://localhost:" + port)
	require.NoError(t, err)
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusFound || client.Transport.(*http.Transport).Proxy != nil {
		t.Errorf("the client follows redirects or uses a proxy: %s", resp.Status)
	}

	site.Close()
	if closed := refusal(); closed != open {
		t.Errorf("an open port gives %q, and a closed port %q", open, closed)
	}
}

func TestPublicError(t *testing.T) {
	refused := &net.OpError{Op: "dial", Err: &RefusedError{Host: "a.test"}}
	if _, ok := errors.AsType[*RefusedError](publicError(refused, "a.test:443", true)); ok {
		t.Error("a host whose permitted address is down counts as refused, so it would not be tried again")
	}
	lookup := &net.OpError{Op: "dial", Err: &net.DNSError{Name: "a.test", Server: "10.0.0.53:53", Err: "read udp 10.0.0.2:4000: timeout"}}
	if text := publicError(lookup, "a.test:443", false).Error(); strings.Contains(text, "10.0.0.") || !strings.Contains(text, "a.test") {
		t.Errorf("a failed lookup: %s", text)
	}
}
