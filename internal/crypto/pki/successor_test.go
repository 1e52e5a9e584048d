package pki

import (
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// TestAnAuthorityTakesAnothersPlace checks that members trust each other at every stage of a CA rotation, except for a
// member that missed the whole rotation.
func TestAnAuthorityTakesAnothersPlace(t *testing.T) {
	dir := t.TempDir()
	a := open(t, dir)
	old := a.Digest()
	api, err := a.Server("mica.example")
	require.NoError(t, err)
	server, host, late := member(t, a, Identity{Role: RoleServer, ID: "server-1"}, time.Hour), member(t, a, Identity{Role: RoleHost, ID: "host-1"}, time.Hour), member(t, a, Identity{Role: RoleHost, ID: "host-2"}, time.Hour)
	accept := func(Identity) error { return nil }
	meet := func(when string, hosts map[*Member]bool) {
		t.Helper()
		for h, ok := range hosts {
			e1, e2 := shake(t, server.ServerConfig([]string{"p"}, everybody), h.ClientConfig("p", accept))
			if (e1 == nil && e2 == nil) != ok {
				t.Errorf("%s, %s: %v, %v", when, h.Identity(), e1, e2)
			}
		}
		if e1, e2 := shake(t, host.PeerServerConfig("p", accept), host.PeerClientConfig("p", accept)); e1 != nil || e2 != nil {
			t.Errorf("%s, hosts among each other: %v, %v", when, e1, e2)
		}
	}
	adopt := func(m *Member) {
		t.Helper()
		require.NoError(t, m.Adopt(func(csr []byte) (leaf, authority []byte, err error) { return a.SignNext(csr, m.Identity(), time.Hour) }))
		if again, err := OpenMember(filepath.Dir(m.file)); err != nil || len(again.Authorities()) != 2 || again.Identity() != m.Identity() {
			t.Errorf("on disk: %v, %v", again, err)
		}
	}
	all := map[*Member]bool{host: true, late: true}
	if _, err := a.MakeNext(); err != nil {
		t.Fatal(err)
	}
	next := a.Next()
	meet("nobody has it", all)
	adopt(host)
	meet("one host has it", all)
	adopt(server)
	meet("the server has it, too", all)
	text, err := os.ReadFile(a.File())
	require.NoError(t, err)
	clients := x509.NewCertPool()
	clients.AppendCertsFromPEM(text)
	require.NoError(t, a.Succeed())
	if a.Digest() != next || next == old || a.Next() != "" || open(t, dir).Digest() != next {
		t.Errorf("%s follows %s, not %s", a.Digest(), old, next)
	}
	if _, err := leaf(t, api).Verify(x509.VerifyOptions{Roots: clients, DNSName: "mica.example"}); err != nil || !a.now.Load().signed(leaf(t, api)) {
		t.Errorf("the API's certificate: %v", err)
	}
	require.NoError(t, server.Drop(next))
	meet("the old one is dropped", map[*Member]bool{host: true, late: false})
	if err := host.Drop(next); err != nil || host.Digest() != next || len(host.Authorities()) != 1 {
		t.Errorf("%v, %v", host.Authorities(), err)
	}
	meet("everywhere", map[*Member]bool{host: true, late: false})
}

// TestSucceedingSurvivesACrash simulates a crash between the two steps of a CA rotation, and while the next CA is
// written.
func TestSucceedingSurvivesACrash(t *testing.T) {
	dir := t.TempDir()
	a := open(t, dir)
	first := a.Digest()
	write(t, dir, "next-ca.key", []byte("half"))
	if got := open(t, dir); got.Digest() != first || got.Next() != "" {
		t.Error("half of the next authority counts")
	}
	if _, err := a.MakeNext(); err != nil {
		t.Fatal(err)
	}
	next := a.Next()
	if got := open(t, dir); got.Digest() != first || got.Next() != next {
		t.Errorf("%s and %s were kept", got.Digest(), got.Next())
	}
	write(t, dir, "ca.pem", a.PEM()) // the clients' file was not written yet
	open(t, dir)
	text, err := os.ReadFile(a.File())
	require.NoError(t, err)
	if _, rest := pem.Decode(text); len(rest) == 0 {
		t.Error("clients do not trust the next one")
	}
	require.NoError(t, os.Rename(filepath.Join(dir, "next-ca.key"), filepath.Join(dir, "ca.key")))
	for range 2 {
		if got := open(t, dir); got.Digest() != next || got.Next() != "" {
			t.Errorf("after the crash %s is in force, %q next", got.Digest(), got.Next())
		}
	}
}
