package imds

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

// TestConnectKeys: a guest finds keys that were sent to it as the package ec2-instance-connect looks for them.
func TestConnectKeys(t *testing.T) {
	asked, reply := 0, new(agentpb.ConnectKeysReply)
	s, guests := newServer(t, func(cfg *Config) {
		cfg.ConnectKeys = func(_ context.Context, instance string) (*agentpb.ConnectKeysReply, error) {
			asked++
			return reply, nil
		}
	})
	guests.set(testVPC, bootA())
	const at = "/latest/meta-data/managed-ssh-keys"
	expect := func(path, want string) {
		t.Helper()
		status, body := ask(s, addrA, "GET", at+path)
		if (want == "" && status != http.StatusNotFound) || (want != "" && (status != http.StatusOK || body != want)) {
			t.Errorf("%s: %d %q, want %q", path, status, body, want)
		}
	}
	for _, path := range []string{"", "/active-keys/", "/active-keys/admin/", "/signer-cert/", "/signer-ocsp/"} {
		expect(path, "")
	}
	reply = &agentpb.ConnectKeysReply{Keys: map[string]string{"admin": "#a\nssh-ed25519 A\n"}, Chain: "PEM", Staples: map[string]string{"0A": "b2s="}}
	before := asked
	for path, want := range map[string]string{"/active-keys/admin/": "#a\nssh-ed25519 A\n", "/active-keys/root/": ""} {
		expect(path, want)
	}
	if asked != before+2 {
		t.Errorf("%d questions for two looks at the keys", asked-before)
	}
	for path, want := range map[string]string{"/signer-cert/": "PEM", "/signer-ocsp/": "0A", "/signer-ocsp/0A": "b2s=", "/signer-ocsp/0B": "", "/other": ""} {
		expect(path, want)
	}
	if asked != before+2 {
		t.Errorf("the signer took %d questions more", asked-before-2)
	}
	if _, listing := ask(s, addrA, "GET", "/latest/meta-data/"); !strings.Contains(listing, "instance-id") || strings.Contains(listing, "managed-ssh-keys") {
		t.Errorf("cloud-init would read the keys: %q", listing)
	}
}
