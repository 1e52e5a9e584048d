package bgp

import (
	"net/netip"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func TestParsePeers(t *testing.T) {
	got, err := ParsePeers([]string{"198.51.100.1=4200000000", "2001:db8::1", "fe80::1%bond0.20=65000"}, 64512)
	want := []Peer{
		{netip.MustParseAddr("198.51.100.1"), 4200000000}, {netip.MustParseAddr("2001:db8::1"), 64512}, {netip.MustParseAddr("fe80::1%bond0.20"), 65000},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v", got, err)
	}
	for _, bad := range []string{
		"", "router", "0.0.0.0", "224.0.0.1", "::ffff:198.51.100.1", "198.51.100.1=", "198.51.100.1=0", "198.51.100.1=4294967296",
		"fe80::1", `fe80::1%a";b`, "2001:db8::1%eth0", "198.51.100.1 198.51.100.1=65000",
	} {
		if got, err := ParsePeers(strings.Split(bad, " "), 64512); err == nil {
			t.Errorf("%q was read as %v", bad, got)
		}
	}
}

func TestPasswordStaysText(t *testing.T) {
	s := Settings{PasswordFile: filepath.Join(t.TempDir(), "password")}
	for content, want := range map[string]string{
		"a b#;{}\n": "a b#;{}", "": "", `a"; include "x`: "", "a\nb": "", `a\`: "", strings.Repeat("a", 81): "",
	} {
		require.NoError(t, os.WriteFile(s.PasswordFile, []byte(content), 0o600))
		if got, err := s.password(); got != want || (err == nil) != (want != "") {
			t.Errorf("%q: got %q, %v", content, got, err)
		}
	}
}

// A restarted agent must not make its routes look newer than those of an address's real host.
func TestRestartKeepsTheAgeOfRoutes(t *testing.T) {
	s := Settings{AS: 64512, Port: DefaultPort, Peers: []Peer{{netip.MustParseAddr("198.51.100.1"), 64513}}}
	old, old6, added := netip.MustParsePrefix("203.0.113.5/32"), netip.MustParsePrefix("2001:db8::/80"), netip.MustParsePrefix("203.0.113.6/32")
	began := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	first := recoverConfiguration("", s)
	first.routerID, first.secret = netip.MustParseAddr("198.51.100.2"), "secret"
	first.setRoutes([]netip.Prefix{old, old6}, began)

	second := recoverConfiguration(first.text(), s)
	second.setRoutes([]netip.Prefix{old6, old}, began.Add(time.Hour))
	if second.text() != first.text() {
		t.Errorf("after a restart:\n%s\nbefore:\n%s", second.text(), first.text())
	}
	second.setRoutes([]netip.Prefix{old, added}, began.Add(time.Hour))
	if len(second.routes) != 2 || second.routes[added] >= second.routes[old] {
		t.Errorf("the later route must have the lower MED: %v", second.routes)
	}
}
